package backend

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"time"

	"juno/datadir"
)

// A shell that writes steadily would hold the lock for ever, and keep a service from
// restarting. So the service asks for the lock through a file, which the shell checks before
// each command.
const (
	// wantedName is a file that a service keeps rewriting while it waits for the lock. The request
	// is valid for restartWithin after the file's last change.
	wantedName = "wanted.tmp"
	// yieldWithin is how long the service waits for the end of a shell's current command.
	yieldWithin = 5 * time.Second
)

// AskForLock asks the sessions that hold a directory to release it, and waits at most yieldWithin.
// They then write through the caller, who opens the directory next. It returns no error, because
// that opening reports any problem.
func AskForLock(path string) {
	dir, err := datadir.Open(path)
	wanted := filepath.Join(path, wantedName)
	for began := time.Now(); err == nil && time.Since(began) < yieldWithin; {
		var lock io.Closer
		if lock, err = dir.Lock(); err == nil {
			_ = lock.Close()
			break
		} else if errors.Is(err, datadir.ErrLocked) {
			err = os.WriteFile(wanted, []byte("\n"), 0o600)
			<-time.After(holderPause)
		}
	}
	// The file stays for a while, so that no session takes the lock before the caller has.
	time.AfterFunc(restartWithin, func() { _ = os.Remove(wanted) })
}

// isWanted reports whether a service has asked for the directory's lock within restartWithin.
func isWanted(path string) bool {
	info, err := os.Stat(filepath.Join(path, wantedName))
	return err == nil && time.Since(info.ModTime()).Abs() < restartWithin
}
