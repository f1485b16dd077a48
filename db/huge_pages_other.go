//go:build !linux

package db

func preferHugePages[T any]([]T) {}
