//go:build amd64 || arm64

package sysfault

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"unsafe"

	"golang.org/x/sys/unix"
)

const (
	// dirVariable names the directory whose files are subject to faults.
	dirVariable = "JUNO_TEST_FAULT_DIR"
	// unsupported is what the process says where the kernel or a sandbox refuses the filter.
	unsupported = "seccomp notifications are not available"
	// socketFD is where the process sends the descriptor that receives its calls.
	socketFD = 3
	// phaseDir is below that directory. A phase begins with an attempt to open a file in it.
	phaseDir = ".phase"
)

// Attach hands the calls of this process to the test that started it, and returns the directory to
// work in. It returns "" in any other process.
func Attach() (dir string, err error) {
	dir = os.Getenv(dirVariable)
	if dir == "" {
		return "", nil
	}
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return "", err
	}
	rules := filter()
	program := unix.SockFprog{Len: uint16(len(rules)), Filter: &rules[0]}
	const flags = unix.SECCOMP_FILTER_FLAG_NEW_LISTENER | unix.SECCOMP_FILTER_FLAG_TSYNC |
		unix.SECCOMP_FILTER_FLAG_TSYNC_ESRCH
	// A raw call does not enter the scheduler, which could write to a descriptor before anybody
	// answers.
	listener, _, errno := unix.RawSyscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, flags,
		uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return "", fmt.Errorf("%s: %w", unsupported, errno)
	}
	return dir, unix.Sendmsg(socketFD, []byte{0}, unix.UnixRights(int(listener)), nil, 0)
}

// Phase names what the process does from here on. Calls are counted in each phase anew.
func Phase(name string) {
	_, _ = os.Open(filepath.Join(os.Getenv(dirVariable), phaseDir, name))
}

// filter returns a program that hands over the calls in the table kinds, except anonymous mappings.
func filter() []unix.SockFilter {
	const (
		load  = unix.BPF_LD | unix.BPF_W | unix.BPF_ABS
		equal = unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K
		set   = unix.BPF_JMP | unix.BPF_JSET | unix.BPF_K
		// Offsets in struct seccomp_data.
		number, fourthArgument = 0, 16 + 3*8
	)
	allow := unix.SockFilter{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW}
	notify := unix.SockFilter{Code: unix.BPF_RET, K: unix.SECCOMP_RET_USER_NOTIF}
	rules := []unix.SockFilter{
		{Code: load, K: number},
		{Code: equal, K: unix.SYS_MMAP, Jf: 3},
		{Code: load, K: fourthArgument},
		{Code: set, K: unix.MAP_ANONYMOUS, Jf: 1},
		allow,
		{Code: load, K: number},
	}
	for _, call := range slices.Sorted(maps.Keys(kinds)) {
		rules = append(rules, unix.SockFilter{Code: equal, K: uint32(call), Jf: 1}, notify)
	}
	return append(rules, allow)
}
