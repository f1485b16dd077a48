//go:build linux

package chaos

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"unsafe"

	"juno"
	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
)

// instance is one member: its directory, and the process that runs it, if any. It is not in a
// testcluster.Cluster, because here a node may fail to start, end by itself or run twice, and
// proxies ask for its process meanwhile.
type instance struct {
	t       *testing.T
	id      juno.NodeID
	path    string
	listen  string // behind the proxy
	journal string // file that the processes' output goes to
	binary  string
	gateway string   // address of its HTTP port; empty: it has none
	flags   []string // of the binary, before the directory
	// words, if not nil, are all arguments of a process that is a gateway instead of a member.
	words []string
	// descriptors is how many files and connections its processes may have open; 0: as many as the
	// test.
	descriptors int
	// memoryKiB is how much memory its processes may allocate; 0: as much as the test.
	memoryKiB int

	// turn is held by the fault that has the node; the nemesis asks with TryLock.
	turn sync.Mutex
	lost bool // it is faulty for good, and left alone. Under turn.

	process atomic.Pointer[launch.Process] // the last one
}

// start runs the node's process, and returns once it listens, or has ended.
func (n *instance) start() error {
	cmd := exec.Command(n.binary,
		slices.Concat([]string{"server", "--listen", n.listen}, n.flags, []string{n.path})...)
	if n.gateway != "" {
		cmd.Args = append(cmd.Args, "--gateway", n.gateway)
	}
	if n.words != nil {
		cmd = exec.Command(n.binary, n.words...)
	}
	if n.descriptors > 0 {
		limited := fmt.Sprintf(`ulimit -n %d && exec "$0" "$@"`, n.descriptors)
		cmd = exec.Command("sh", append([]string{"-c", limited}, cmd.Args...)...)
	}
	if n.memoryKiB > 0 {
		limited := fmt.Sprintf(`ulimit -d %d && exec "$0" "$@"`, n.memoryKiB)
		cmd = exec.Command("sh", append([]string{"-c", limited}, cmd.Args...)...)
	}
	p, err := testcluster.Spawn(n.t, cmd, n.journal)
	if err != nil {
		return err
	}
	n.process.Store(p) // the proxy needs it for the first connection
	return p.Ready()
}

// exit returns how the last process ended.
func (n *instance) exit() error { return n.process.Load().Failure() }

// wait waits until the process has ended, and returns nil for exit code 0.
func (n *instance) wait() error { return n.process.Load().Wait() }

// pid returns the process, 0 if there is none.
func (n *instance) pid() int {
	if p := n.process.Load(); p.Running() {
		return p.Pid()
	}
	return 0
}

func (n *instance) signal(s syscall.Signal) error {
	p := n.process.Load()
	if !p.Running() {
		return fmt.Errorf("%s has ended by itself: %w", n.id, n.exit())
	}
	return p.Signal(s)
}

// kill ends the process at once. It is an error if there is none.
func (n *instance) kill() error {
	err := n.signal(syscall.SIGKILL)
	n.process.Load().Kill()
	return err
}

// limitFiles lets the process write no file beyond so many bytes: 0 is as good as a full disk.
func (n *instance) limitFiles(bytes uint64) error {
	limit := syscall.Rlimit{Cur: bytes, Max: syscall.RLIM_INFINITY & (1<<64 - 1)}
	_, _, errno := syscall.RawSyscall6(syscall.SYS_PRLIMIT64, uintptr(n.pid()),
		syscall.RLIMIT_FSIZE, uintptr(unsafe.Pointer(&limit)), 0, 0, 0)
	if errno != 0 {
		return fmt.Errorf("limit the files of %s: %w", n.id, errno)
	}
	return nil
}

// said returns what the node's processes wrote since from.
func (n *instance) said(from int64) string {
	b, err := os.ReadFile(n.journal)
	if err != nil || int64(len(b)) < from {
		return ""
	}
	return string(b[from:])
}

// saidBytes is how much the node has said.
func (n *instance) saidBytes() int64 {
	info, err := os.Stat(n.journal)
	if err != nil {
		return 0
	}
	return info.Size()
}
