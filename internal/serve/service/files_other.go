//go:build !unix

package service

import "math"

// dataBytesMax returns how many bytes this process may allocate: there is no limit here.
func dataBytesMax() uint64 { return math.MaxUint64 }
