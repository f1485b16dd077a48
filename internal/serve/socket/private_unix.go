//go:build unix

package socket

import (
	"fmt"
	"os"
	"syscall"
)

// makePrivate sets the socket's mode before it is bound, so that others can never open it. Linux
// gives the file this mode. Other systems refuse the call, and use the umask.
func makePrivate(_, _ string, c syscall.RawConn) error {
	return c.Control(func(fd uintptr) { _ = syscall.Fchmod(int(fd), 0o600) })
}

// checkPrivate refuses a socket that others can open, as on a file system without modes.
func checkPrivate(path string) error {
	info, err := os.Lstat(path)
	if err == nil && info.Mode().Perm()&0o077 != 0 {
		err = fmt.Errorf("%s has mode %04o, so others than its owner could open it", path,
			info.Mode().Perm())
	}
	return err
}
