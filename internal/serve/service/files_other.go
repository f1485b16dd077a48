//go:build !unix

package service

import "math"

// dataBytesMax returns how much memory this process may allocate.
func dataBytesMax() uint64 { return math.MaxUint64 }
