package store

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"syscall"

	"juno/vfs"
)

// openError classifies why the files of a store could not be opened.
func openError(dir string, err error) error {
	switch {
	case lacksResources(err):
		return fmt.Errorf("db: open %s: %w; raise the limit of open files or memory, and start "+
			"again", dir, err)
	case lacksRoom(err):
		return fmt.Errorf("%w: open %s: %w; free space and restart", ErrFull, dir, err)
	case isDenied(err):
		return deniedError{fmt.Errorf("db: open %s: %w", dir, err)}
	}
	return Damaged(dir, err)
}

// deniedError is a store with a file that this user may not use. A rebuild helps, as with damage.
type deniedError struct{ error }

// Unwrap returns the cause and the classes of the error.
func (e deniedError) Unwrap() []error { return []error{e.error, ErrDamaged, fs.ErrPermission} }

func lacksResources(err error) bool { return vfs.IsShortage(err) || causedBy(err, syscall.ENOMEM) }

func lacksRoom(err error) bool {
	return causedBy(err, syscall.ENOSPC) || causedBy(err, syscall.EDQUOT)
}

func isDenied(err error) bool {
	return errors.Is(err, fs.ErrPermission) || causedBy(err, syscall.EACCES) ||
		causedBy(err, syscall.EPERM)
}

// causedBy also looks at the text, which is all that badger keeps of a cause.
func causedBy(err error, cause syscall.Errno) bool {
	return errors.Is(err, cause) || strings.Contains(err.Error(), cause.Error())
}

// openFailed begins the message with which badger logs the error that its Open returns.
const openFailed = "Received err"

// isRefusedOpen reports whether a message of badger's is a failure to open that says nothing about
// the store's contents, and so must not mark it as failed.
func (l *storeLog) isRefusedOpen(format string, err error) bool {
	// No write is lost with the first memtable, which badger creates before its Open returns.
	opening := strings.HasPrefix(format, openFailed) ||
		strings.HasPrefix(format, memTableFailed) && l.s.badger == nil
	return opening && (lacksResources(err) || lacksRoom(err) || isDenied(err))
}
