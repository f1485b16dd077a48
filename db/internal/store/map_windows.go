package store

import (
	"io"
	"os"
)

// mapsLazily is false because mapFile reads the whole file into memory.
const mapsLazily = false

// mapFile reads a file.
func mapFile(f *os.File, size int) (b []byte, unmap func() error, err error) {
	b = make([]byte, size)
	_, err = io.ReadFull(f, b)
	return b, func() error { return nil }, err
}
