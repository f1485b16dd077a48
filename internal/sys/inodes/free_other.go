//go:build !(linux || darwin || dragonfly || freebsd)

package inodes

// Free reports that the number of files is not limited.
func Free(string) (n int64, limited bool) { return 0, false }
