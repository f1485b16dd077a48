//go:build !unix

package datadir

// watchesMax limits the files of request numbers that are kept open between reads. It is 0 on
// systems where an open file would keep its directory from being moved or removed.
func watchesMax() int64 { return 0 }
