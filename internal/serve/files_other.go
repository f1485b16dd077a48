//go:build !unix

package serve

import "math"

// filesMax returns how many files this process may have open: there is no limit here.
func filesMax() uint64 { return math.MaxUint64 }
