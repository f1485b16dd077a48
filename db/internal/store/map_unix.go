//go:build unix

package store

import (
	"os"
	"syscall"
)

// mapsLazily is true because mapFile maps a file, which takes no memory until it is read.
const mapsLazily = true

// mapFile returns the bytes of a file. They are read from the disk only when they are accessed.
func mapFile(f *os.File, size int) (b []byte, unmap func() error, err error) {
	b, err = syscall.Mmap(int(f.Fd()), 0, size, syscall.PROT_READ, syscall.MAP_SHARED)
	return b, func() error { return syscall.Munmap(b) }, err
}
