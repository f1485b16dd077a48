package vfs

import (
	"errors"
	"strings"
	"syscall"
	"time"
)

const (
	// shortagePause is how long Patiently waits before it tries again.
	shortagePause = 5 * time.Millisecond
	// shortageMax is how long Patiently tries. Connections that take descriptors away are closed
	// within seconds; a shortage that lasts longer is a limit that is too low, or a leak.
	shortageMax = time.Minute
)

// Patiently calls f, and retries for up to a minute while the process or the machine is out of file
// descriptors. Such a shortage is temporary and says nothing about the disk, so unlike a failed
// write it is no reason to stop. f must have no effect when it fails for lack of a descriptor, as
// is true of open(2).
func Patiently(f func() error) error {
	for end := time.Now().Add(shortageMax); ; time.Sleep(shortagePause) {
		if err := f(); !IsShortage(err) || time.Now().After(end) {
			return err
		}
	}
}

// IsShortage reports whether an error is a lack of file descriptors. It also checks the error's
// text, because some libraries keep only that.
func IsShortage(err error) bool {
	if err == nil {
		return false
	}
	return errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE) ||
		strings.Contains(err.Error(), syscall.EMFILE.Error())
}
