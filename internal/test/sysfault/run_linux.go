//go:build amd64 || arm64

package sysfault

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// hangAfter is when a process counts as hanging. It is generous, for a busy machine.
const hangAfter = 3 * time.Minute

// Place is a kind of call on a kind of file, in a phase.
type Place struct {
	Phase, Call string
	File        string // relative to the directory, with # for each number
}

// Fault makes one call fail: the call with that Number, counted from 1, among the calls at a Place.
// The zero Fault fails none.
type Fault struct {
	Place
	Number int
	// Lasting also fails all later calls of that kind, on every file, as a broken disk does.
	Lasting bool
	// Kill ends the process with SIGKILL instead, before the call has an effect.
	Kill bool
}

// String returns a name for a subtest.
func (f Fault) String() string {
	file := strings.ReplaceAll(f.File, "/", ":")
	name := fmt.Sprintf("%s,%s,%s,%d", f.Phase, f.Call, file, f.Number)
	if f.Lasting {
		name += ",lasting"
	}
	if f.Kill {
		name += ",kill"
	}
	return name
}

// Outcome describes how a process ended.
type Outcome struct {
	Fault
	Injected bool   // the process came to the call of the fault
	Output   string // standard output and error
	Err      error  // of its exit status

	calls map[Place]int
}

// Run runs a Test function of this binary, which calls Attach, with a fault below a directory. The
// error says that it could not be run, or did not end.
func Run(test, dir string, fault Fault) (*Outcome, error) {
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	defer unix.Close(pair[0])
	ctx, cancel := context.WithTimeout(context.Background(), hangAfter)
	defer cancel()
	var output bytes.Buffer
	c := exec.CommandContext(ctx, os.Args[0], "-test.run=^"+test+"$")
	// A signal restarts a call that waits for its answer, which would be counted twice.
	c.Env = append(os.Environ(), dirVariable+"="+dir, "GODEBUG=asyncpreemptoff=1")
	c.Stdout, c.Stderr = &output, &output
	c.ExtraFiles = []*os.File{os.NewFile(uintptr(pair[1]), "socket")}
	c.Cancel = func() error { return c.Process.Signal(unix.SIGQUIT) } // prints the goroutines
	c.WaitDelay = hangAfter
	if err := errors.Join(c.Start(), c.ExtraFiles[0].Close()); err != nil {
		return nil, err
	}
	s := &supervisor{dir: dir, process: c.Process}
	s.Outcome = Outcome{Fault: fault, calls: make(map[Place]int)}
	served := make(chan error, 1)
	go func() { served <- s.serve(pair[0]) }()
	s.Err = c.Wait()
	err = errors.Join(<-served, ctx.Err())
	s.Output = output.String()
	if err != nil {
		return nil, fmt.Errorf("%w\n%s", err, s.Output)
	}
	return &s.Outcome, nil
}

// supervisor answers the calls of one process.
type supervisor struct {
	Outcome
	dir, phase string
	process    *os.Process
}

// serve returns when the process has ended.
func (s *supervisor) serve(socket int) error {
	listener, err := receiveDescriptor(socket)
	if err != nil {
		return err
	}
	defer unix.Close(listener)
	for {
		ready := []unix.PollFd{{Fd: int32(listener), Events: unix.POLLIN}}
		if _, err := unix.Poll(ready, -1); err != nil && err != unix.EINTR {
			return err
		}
		if ready[0].Revents&unix.POLLHUP != 0 {
			return nil
		}
		var n notification
		if ready[0].Revents&unix.POLLIN == 0 ||
			!control(listener, unix.SECCOMP_IOCTL_NOTIF_RECV, unsafe.Pointer(&n)) {
			continue // interrupted, or the thread has ended
		}
		r := response{id: n.id, flags: unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE}
		if k := kinds[n.call]; s.fails(k.name, k.file(&n)) {
			r.errno, r.flags = -int32(k.errno), 0
			if s.Kill {
				_ = s.process.Kill() // an error only says that it has ended
			}
		}
		control(listener, unix.SECCOMP_IOCTL_NOTIF_SEND, unsafe.Pointer(&r))
	}
}

var numbers = regexp.MustCompile(`[0-9a-f]{8,}|[0-9]+`)

// fails counts a call, and reports whether it is to fail.
func (s *supervisor) fails(call, path string) bool {
	file, err := filepath.Rel(s.dir, path)
	if err != nil || !filepath.IsLocal(file) {
		return false
	}
	if filepath.Dir(file) == phaseDir {
		s.phase = filepath.Base(file)
		return false
	}
	p := Place{s.phase, call, numbers.ReplaceAllString(file, "#")}
	s.calls[p]++
	if p == s.Place && s.calls[p] == s.Number {
		s.Injected = true
		return true
	}
	return s.Injected && s.Lasting && call == s.Call
}

func control(listener int, request uintptr, argument unsafe.Pointer) (ok bool) {
	for {
		_, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(listener), request, uintptr(argument))
		if errno != unix.EINTR {
			return errno == 0
		}
	}
}

func receiveDescriptor(socket int) (int, error) {
	b := make([]byte, unix.CmsgSpace(4))
	_, n, _, _, err := unix.Recvmsg(socket, make([]byte, 1), b, unix.MSG_CMSG_CLOEXEC)
	if err != nil {
		return 0, err
	}
	messages, err := unix.ParseSocketControlMessage(b[:n])
	if err != nil || len(messages) == 0 {
		return 0, errors.Join(errors.New("the process did not attach"), err)
	}
	descriptors, err := unix.ParseUnixRights(&messages[0])
	if err != nil {
		return 0, err
	}
	return descriptors[0], nil
}
