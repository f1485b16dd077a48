//go:build !linux

package db

// preferHugePages does nothing outside Linux.
func preferHugePages[T any]([]T) {}
