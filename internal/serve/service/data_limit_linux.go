package service

import (
	"math"
	"os"
	"strings"
	"syscall"
)

// unmapFreed is the setting of Go's runtime that removes the write permission of the pages that it
// returns to the operating system.
const unmapFreed = "harddecommit"

// fitDataLimit makes ulimit -d count only the memory that the process uses.
//
// That limit counts every writable page, and Go leaves the pages that it has freed writable. Large
// responses leave gaps in the heap, so a process that never used more than half of the limit would
// reach it in the end. The runtime reads the setting against that only when it starts, so under
// such a limit the program executes itself again with it. An operator's own value stands.
func fitDataLimit() error {
	settings := os.Getenv("GODEBUG")
	if dataBytesMax() == math.MaxUint64 || strings.Contains(settings, unmapFreed+"=") {
		return nil
	}
	program, err := os.Executable()
	if err != nil {
		return err
	}
	if err := os.Setenv("GODEBUG", strings.Trim(settings+","+unmapFreed+"=1", ",")); err != nil {
		return err
	}
	return syscall.Exec(program, os.Args, os.Environ())
}
