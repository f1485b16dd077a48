package store

import (
	"errors"
	"fmt"
	"io/fs"
	"syscall"
	"testing"
)

func TestOpenErrorClasses(t *testing.T) {
	for cause, want := range map[syscall.Errno]struct{ damaged, denied, failed bool }{
		syscall.EMFILE: {}, syscall.ENFILE: {}, syscall.ENOMEM: {},
		syscall.EACCES: {damaged: true, denied: true},
		syscall.EIO:    {damaged: true, failed: true},
	} {
		typed := &fs.PathError{Op: "open", Path: "000001.sst", Err: cause}
		for _, err := range []error{typed, fmt.Errorf("badger: %s", typed.Error())} {
			got := openError("state", err)
			log := newStoreLog(&Store{dir: t.TempDir()})
			log.Errorf("Received err: %v. Cleaning up...", err)
			if errors.Is(got, ErrDamaged) != want.damaged || (log.err() != nil) != want.failed ||
				errors.Is(got, fs.ErrPermission) != want.denied || !errors.Is(got, err) {
				t.Errorf("got %v, logged %v, want %+v", got, log.err(), want)
			}
		}
	}
}
