package store

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"syscall"

	"juno/internal/sys/vfs"
)

// openError classifies why the files of a store could not be opened. A lack of descriptors, memory
// or disk space says nothing about the files. Any other cause counts as damage, for which a rebuild
// of the store helps.
func openError(dir string, err error) error {
	switch {
	case lacksResources(err):
		return fmt.Errorf("db: open %s: %w; raise the limit of open files or memory, and start "+
			"again", dir, err)
	case lacksSpace(err):
		return fmt.Errorf("%w: open %s: %w; free space and restart", ErrFull, dir, err)
	case isDenied(err):
		return deniedError{fmt.Errorf("db: open %s: %w", dir, err)}
	}
	return Damaged(dir, err)
}

// deniedError means that the store has a file that this user may not access. A rebuild helps, as it
// does with damage.
type deniedError struct{ error }

// Unwrap returns the cause and the classes of the error.
func (e deniedError) Unwrap() []error { return []error{e.error, ErrDamaged, fs.ErrPermission} }

func lacksResources(err error) bool { return vfs.IsShortage(err) || causedBy(err, syscall.ENOMEM) }

func lacksSpace(err error) bool {
	return causedBy(err, syscall.ENOSPC) || causedBy(err, syscall.EDQUOT)
}

func isDenied(err error) bool {
	return errors.Is(err, fs.ErrPermission) || causedBy(err, syscall.EACCES) ||
		causedBy(err, syscall.EPERM)
}

// causedBy reports whether an error has a cause. It also searches the error's text, which is often
// all that badger keeps of a cause.
func causedBy(err error, cause syscall.Errno) bool {
	return errors.Is(err, cause) || strings.Contains(err.Error(), cause.Error())
}

// openFailed begins the message with which badger logs most failures of its Open.
const openFailed = "Received err"

// isRefusedOpen reports whether an error in badger's log is a failure to open that says nothing
// about the store's contents. Such an error must not mark the store as failed.
func (l *storeLog) isRefusedOpen(format string, err error) bool {
	// Badger creates the first memtable before its Open returns, so while l.s.badger is still nil.
	// If that fails, no write is lost.
	opening := strings.HasPrefix(format, openFailed) ||
		strings.HasPrefix(format, memTableFailed) && l.s.badger == nil
	return opening && (lacksResources(err) || lacksSpace(err) || isDenied(err))
}
