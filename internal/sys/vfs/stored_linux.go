package vfs

import (
	"errors"
	"io"
	"os"
	"syscall"
	"unsafe"
)

// directBytes is a multiple of the alignment that direct I/O wants of addresses, offsets and
// lengths.
const directBytes = 64 << 10

// ReadStoredAt is ReadAt from the device, past the page cache. The two differ after a failed sync.
// The error is errors.ErrUnsupported where the file system has no direct I/O.
func (f osFile) ReadStoredAt(p []byte, offset int64) (int, error) {
	direct, err := openFile(f.Name(), os.O_RDONLY|syscall.O_DIRECT)
	if errors.Is(err, syscall.EINVAL) {
		return 0, errors.ErrUnsupported
	}
	if err != nil {
		return 0, err
	}
	defer direct.Close()
	// Widen the range to multiples of directBytes, and read it into an aligned part of a larger
	// buffer. skip is the number of bytes that are read before offset.
	skip := int(offset % directBytes)
	length := (skip + len(p) + directBytes - 1) / directBytes * directBytes
	b := make([]byte, length+directBytes)
	b = b[directBytes-uintptr(unsafe.Pointer(&b[0]))%directBytes:][:length]
	n := 0
	// One call: a second one, after the end of the file has cut it short, would not be aligned.
	err = osFile{direct}.control("read", func(fd int) (err error) {
		n, err = syscall.Pread(fd, b, offset-int64(skip))
		return err
	})
	if errors.Is(err, syscall.EINVAL) {
		return 0, errors.ErrUnsupported
	}
	if err != nil {
		return 0, err
	}
	if n = copy(p, b[min(skip, n):n]); n < len(p) {
		return n, io.EOF
	}
	return n, nil
}
