// Package launch runs juno server and juno gateway as child processes, for the demo, the benchmarks
// and the tests. It waits for events, never for a fixed time, and gives up after Timeout.
//
// The caller composes the command, Start runs it, and Ready waits for the line that says that it
// accepts connections. If a process fails or hangs, the error includes the end of its output. The
// package creates no ledger and chooses no port: juno init and package ports do.
package launch

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"sync"
	"syscall"
	"time"
)

// Timeout limits the waits of Ready, Wait and Stop. The waits normally take moments, and on a busy
// machine minutes, so only a process that hangs exceeds it.
const Timeout = 3 * time.Minute

// tailBytes is how much of the end of a process's output an error shows.
const tailBytes = 2000

// readyLine is what a node and a gateway of every release print once they accept connections.
var readyLine = regexp.MustCompile(` listens on | is served at `)

// Process is a child process. It is safe for concurrent use.
type Process struct {
	cmd          *exec.Cmd
	ready, ended chan struct{}
	err          error // the result of cmd.Wait, once ended is closed

	mu   sync.Mutex
	tail []byte
}

// Start starts cmd, and appends its output to the file log unless that is empty. On Linux the
// process ends with this one, however that ends.
func Start(cmd *exec.Cmd, log string) (*Process, error) {
	if log == "" {
		log = os.DevNull
	}
	file, err := os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	p := &Process{cmd: cmd, ready: make(chan struct{}), ended: make(chan struct{})}
	cmd.Stdout = &output{p: p, log: file, ready: sync.OnceFunc(func() { close(p.ready) })}
	cmd.Stderr = &output{p: p, log: file}
	endWithParent(cmd)
	started := make(chan error)
	go func() {
		// Linux kills the child when the thread that started it ends, so that thread must live on.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		defer close(p.ended)
		defer file.Close()
		err := cmd.Start()
		started <- err
		if err == nil {
			p.err = cmd.Wait()
		}
	}()
	if err := <-started; err != nil {
		return nil, err
	}
	return p, nil
}

// output receives one stream of a process.
type output struct {
	p     *Process
	log   io.Writer
	ready func() // nil for standard error
}

func (o *output) Write(b []byte) (int, error) {
	o.p.mu.Lock()
	defer o.p.mu.Unlock()
	o.p.tail = append(o.p.tail, b...)
	o.p.tail = o.p.tail[max(0, len(o.p.tail)-tailBytes):]
	_, _ = o.log.Write(b) // a full disk must not break the process's pipe
	if o.ready != nil && readyLine.Match(b) {
		o.ready()
	}
	return len(b), nil
}

// Ready waits until the process says that it accepts connections.
func (p *Process) Ready() error {
	select {
	case <-p.ready:
		return nil
	case <-p.ended:
		return p.Failure()
	case <-time.After(Timeout):
		return fmt.Errorf("%s does not listen after %v; it wrote:\n%s", p.cmd, Timeout, p.Tail())
	}
}

// Pid returns the process id.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Signal sends a signal to the process.
func (p *Process) Signal(s os.Signal) error { return p.cmd.Process.Signal(s) }

// Running reports whether the process has not ended. A nil Process is not running.
func (p *Process) Running() bool {
	if p == nil {
		return false
	}
	select {
	case <-p.ended:
		return false
	default:
		return true
	}
}

// Wait waits until the process has ended, and returns nil for exit code 0. A process that outlasts
// Timeout is killed.
func (p *Process) Wait() error {
	select {
	case <-p.ended:
	case <-time.After(Timeout):
		p.Kill()
		return fmt.Errorf("%s does not end after %v; it wrote:\n%s", p.cmd, Timeout, p.Tail())
	}
	if p.err != nil {
		return p.Failure()
	}
	return nil
}

// Stop asks the process to end, as an operator would, and waits for it.
func (p *Process) Stop() error {
	if err := p.Signal(syscall.SIGTERM); err != nil && !errors.Is(err, os.ErrProcessDone) {
		p.Kill()
		return fmt.Errorf("stop %s: %w", p.cmd, err)
	}
	return p.Wait()
}

// Kill ends the process at once if it is running, and waits until it is gone.
func (p *Process) Kill() {
	if p.Running() {
		_ = p.cmd.Process.Kill() // it may have ended just now
		<-p.ended
	}
}

// Failure waits until the process has ended, and says how, with the end of its output. The error
// wraps an *exec.ExitError unless the exit code was 0.
func (p *Process) Failure() error {
	<-p.ended
	err := p.err
	if err == nil {
		err = errors.New("exit code 0")
	}
	return fmt.Errorf("%s ended: %w; it wrote:\n%s", p.cmd, err, p.Tail())
}

// Tail returns the end of the process's output.
func (p *Process) Tail() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return string(bytes.TrimSpace(p.tail))
}
