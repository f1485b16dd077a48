package bench

import (
	"io/fs"
	"os"
	"syscall"
	"time"
)

// allocatedBytes returns the length of a file, since Windows does not report its size on disk here.
func allocatedBytes(info fs.FileInfo) int64 { return info.Size() }

// cpuTime returns the time that this process has used on all cores.
func cpuTime() time.Duration {
	var created, ended, kernel, user syscall.Filetime
	self, err := syscall.GetCurrentProcess()
	if err == nil {
		err = syscall.GetProcessTimes(self, &created, &ended, &kernel, &user)
	}
	if err != nil {
		return 0 // then cpu times are small and wrong, and nothing else
	}
	// In units of 100 ns. Filetime.Nanoseconds counts from 1970, and these are no dates.
	units := func(t syscall.Filetime) int64 {
		return int64(t.HighDateTime)<<32 | int64(t.LowDateTime)
	}
	return time.Duration(100 * (units(kernel) + units(user)))
}

// voluntarySwitches is not known here.
func voluntarySwitches(*os.ProcessState) float64 { return 0 }
