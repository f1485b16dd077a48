//go:build !unix

package datadir

// watchesMax is 0 on systems where an open file would keep its directory from being moved or
// removed.
func watchesMax() int64 { return 0 }
