package db

import (
	"syscall"
	"unsafe"
)

// preferHugePages asks the kernel to back a slice with huge pages. In a virtual machine that halves
// the time of a random access. The slice must contain only zeros, because its content may be
// discarded. If the kernel refuses, nothing changes.
func preferHugePages[T any](zeros []T) {
	const hugeBytes = 2 << 20
	start := unsafe.Pointer(unsafe.SliceData(zeros))
	b := unsafe.Slice((*byte)(start), len(zeros)*int(unsafe.Sizeof(zeros[0])))
	// Only the part of the slice that consists of whole, aligned huge pages can get them.
	b = b[min(int(-uintptr(start)%hugeBytes), len(b)):]
	if b = b[:len(b)/hugeBytes*hugeBytes]; syscall.Madvise(b, syscall.MADV_HUGEPAGE) == nil {
		// Drop the small pages that the slice may already have.
		_ = syscall.Madvise(b, syscall.MADV_DONTNEED)
	}
}
