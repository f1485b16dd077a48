package bench

import (
	"encoding/binary"
	"fmt"
	"os"
	"strconv"
	"strings"
	"unsafe"

	"golang.org/x/sys/unix"
)

// callsEvent is the file with the id of the kernel's tracepoint at the start of every system call.
const callsEvent = "/sys/kernel/tracing/events/raw_syscalls/sys_enter/id"

// callCounter counts the system calls of a process: the kernel adds one for each, which costs less
// than a thousandth of one. It needs rights that often only root has (perf_event_paranoid).
type callCounter struct{ threads []*os.File }

// countCalls begins to count. Without the rights there is nothing to read.
func countCalls(pid int) *callCounter {
	c := &callCounter{}
	text, err := os.ReadFile(callsEvent)
	if err != nil {
		return c
	}
	event, err := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 64)
	if err != nil {
		return c
	}
	threads, err := threadsOf(pid)
	if err != nil {
		return c
	}
	for _, id := range threads {
		fd, err := unix.PerfEventOpen(&unix.PerfEventAttr{
			Type: unix.PERF_TYPE_TRACEPOINT, Config: event, Bits: unix.PerfBitInherit,
			Size: uint32(unsafe.Sizeof(unix.PerfEventAttr{})),
		}, id, -1, -1, unix.PERF_FLAG_FD_CLOEXEC)
		if err != nil {
			continue
		}
		c.threads = append(c.threads, os.NewFile(uintptr(fd), "system calls of "+fmt.Sprint(id)))
	}
	return c
}

// read returns the calls so far, of the threads that there were, and of those that they started.
func (c *callCounter) read() (calls float64, ok bool) {
	for _, t := range c.threads {
		var count [8]byte
		if _, err := t.Read(count[:]); err != nil {
			return 0, false
		}
		calls += float64(binary.NativeEndian.Uint64(count[:]))
	}
	return calls, len(c.threads) > 0
}

func (c *callCounter) close() {
	for _, t := range c.threads {
		_ = t.Close() // it was only read
	}
}

// threadsOf returns the numbers of the threads of a process.
func threadsOf(pid int) ([]int, error) {
	names, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid))
	if err != nil {
		return nil, err
	}
	var all []int
	for _, name := range names {
		if id, err := strconv.Atoi(name.Name()); err == nil {
			all = append(all, id)
		}
	}
	return all, nil
}

// waitsOf returns how often the threads of a process gave up a processor to wait. See
// proc_pid_status(5).
func waitsOf(pid int) (waits float64, err error) {
	threads, err := threadsOf(pid)
	for _, id := range threads {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/status", pid, id))
		if err != nil {
			continue // it has just ended
		}
		_, rest, _ := strings.Cut(string(text), "\nvoluntary_ctxt_switches:")
		word, _, _ := strings.Cut(strings.TrimSpace(rest), "\n")
		count, err := strconv.ParseUint(word, 10, 64)
		if err != nil {
			return 0, fmt.Errorf("switches of thread %d of process %d: %w", id, pid, err)
		}
		waits += float64(count)
	}
	return waits, err
}
