//go:build linux || darwin || dragonfly || freebsd

package inodes

import "syscall"

// Free returns how many files can still be created below dir. limited is false if the file system
// has no fixed number of inodes, or does not say.
func Free(dir string) (n int64, limited bool) {
	var st syscall.Statfs_t
	if syscall.Statfs(dir, &st) != nil || st.Files == 0 || int64(st.Ffree) < 0 {
		return 0, false
	}
	return int64(st.Ffree), true
}
