//go:build !unix

package budget

import "time"

// CPUTime returns 0: the time for which the process has computed is not known.
func CPUTime() time.Duration { return 0 }
