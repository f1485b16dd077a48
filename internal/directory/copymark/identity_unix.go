//go:build unix

package copymark

import (
	"os"
	"syscall"
)

// inodeOf returns the identity of a file without its birth time.
func inodeOf(path string) (identity, error) {
	info, err := os.Stat(path)
	if err != nil {
		return identity{}, err
	}
	return identity{Inode: info.Sys().(*syscall.Stat_t).Ino}, nil
}
