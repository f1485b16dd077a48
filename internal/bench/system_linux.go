package bench

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// dataSync makes the contents and the length of a file durable, but not its times.
func dataSync(file *os.File) error { return syscall.Fdatasync(int(file.Fd())) }

// processorTicks returns the busy time and the total time of all processors, in ticks of the
// kernel, or zeros if the system does not report them. See proc_stat(5).
func processorTicks() (used, all uint64) {
	text, err := os.ReadFile("/proc/stat")
	if err != nil {
		return 0, 0
	}
	line, _, _ := strings.Cut(string(text), "\n")
	for i, word := range strings.Fields(line)[1:] {
		ticks, _ := strconv.ParseUint(word, 10, 64)
		if i >= 8 { // guests are counted as users, too
			break
		}
		all += ticks
		if i != 3 && i != 4 { // idle, and idle while a disk works
			used += ticks
		}
	}
	return used, all
}

// ticksPerSecond is the unit of processor times in /proc, whatever the kernel's own clock is.
const ticksPerSecond = 100

// processTime returns the processor time that another process has used. See proc_pid_stat(5).
func processTime(pid int) (time.Duration, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, err
	}
	_, rest, _ := strings.Cut(string(text), ") ") // behind the name of the program
	words := strings.Fields(rest)
	if len(words) < 13 {
		return 0, fmt.Errorf("/proc/%d/stat has %d fields", pid, len(words))
	}
	user, err := strconv.ParseInt(words[11], 10, 64)
	system, errSystem := strconv.ParseInt(words[12], 10, 64)
	return time.Duration(user+system) * time.Second / ticksPerSecond, errors.Join(err, errSystem)
}
