//go:build unix

package store

import (
	"os"
	"syscall"
)

// mapsLazily says that the result of mapFile takes no memory.
const mapsLazily = true

// mapFile returns the bytes of a file without reading those that nobody looks at.
func mapFile(f *os.File, size int) (b []byte, unmap func() error, err error) {
	b, err = syscall.Mmap(int(f.Fd()), 0, size, syscall.PROT_READ, syscall.MAP_SHARED)
	return b, func() error { return syscall.Munmap(b) }, err
}
