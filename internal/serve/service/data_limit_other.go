//go:build !linux

package service

// fitDataLimit does nothing, because only Linux counts Go's heap against ulimit -d.
func fitDataLimit() error { return nil }
