//go:build !unix

package main

import "math"

// filesMax returns how many files this process may have open: there is no limit here.
func filesMax() uint64 { return math.MaxUint64 }

// dataBytesMax returns how much memory this process may allocate.
func dataBytesMax() uint64 { return math.MaxUint64 }
