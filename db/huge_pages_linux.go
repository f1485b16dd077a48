package db

import (
	"syscall"
	"unsafe"
)

// preferHugePages asks the kernel to back memory that holds only zeros with huge pages. In a
// virtual machine that halves the time of a random access. A refusal changes nothing.
func preferHugePages[T any](zeros []T) {
	const hugeBytes = 2 << 20
	start := unsafe.Pointer(unsafe.SliceData(zeros))
	b := unsafe.Slice((*byte)(start), len(zeros)*int(unsafe.Sizeof(zeros[0])))
	b = b[min(int(-uintptr(start)%hugeBytes), len(b)):]
	if b = b[:len(b)/hugeBytes*hugeBytes]; syscall.Madvise(b, syscall.MADV_HUGEPAGE) == nil {
		_ = syscall.Madvise(b, syscall.MADV_DONTNEED) // the small pages that it may have already
	}
}
