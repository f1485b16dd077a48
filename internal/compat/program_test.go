package compat

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno/internal/ports"
)

// patience ends a wait that would otherwise last for ever.
const patience = 2 * time.Minute

// program is the path of a juno binary: current(t), or release.program(t).
type program string

// result is how a command ended. err is nil for exit code 0, and otherwise has the output.
type result struct {
	stdout, stderr string
	code           int
	err            error
}

func capture(cmd *exec.Cmd) result {
	var stdout, stderr strings.Builder
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err := cmd.Run()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%.4000s%.4000s", cmd, err, &stdout, &stderr)
	}
	return result{stdout.String(), stderr.String(), cmd.ProcessState.ExitCode(), err}
}

// try runs the program to its end.
func (p program) try(t *testing.T, args ...string) result {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	return capture(exec.CommandContext(ctx, string(p), args...))
}

// run runs the program, requires exit code 0, and returns the standard output.
func (p program) run(t *testing.T, args ...string) string {
	t.Helper()
	r := p.try(t, args...)
	check(t, r.err)
	return r.stdout
}

// shell runs commands or queries in one juno shell, and returns the rows of each. at names the
// ledger, as in {dir} or {"--connect", dir, "--as", "alice"}.
func (p program) shell(t *testing.T, at []string, texts ...string) [][]row {
	t.Helper()
	args := append([]string{"shell", "--format", "json"}, at...)
	for _, text := range texts {
		args = append(args, "-c", text)
	}
	results := decodeAll[[]row](t, p.run(t, args...))
	if len(results) != len(texts) {
		t.Fatalf("%d results for %q", len(results), texts)
	}
	return results
}

// decodeAll decodes a sequence of JSON values. Numbers stay exact.
func decodeAll[T any](t *testing.T, text string) (all []T) {
	t.Helper()
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	for d.More() {
		var value T
		if err := d.Decode(&value); err != nil {
			t.Fatalf("%v in %.500s", err, text)
		}
		all = append(all, value)
	}
	return all
}

// process is a running server.
type process struct {
	cmd   *exec.Cmd
	ended chan struct{}
}

// serve starts a server and waits until it listens at address. The server ends with the test; if
// that has failed, its output is logged.
func (p program) serve(t *testing.T, address string, args ...string) *process {
	t.Helper()
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	check(t, err)
	defer log.Close()
	s := &process{exec.Command(string(p), args...), make(chan struct{})}
	s.cmd.Args = append(s.cmd.Args, "--listen", address)
	s.cmd.Stdout, s.cmd.Stderr, s.cmd.Env = log, log, ports.Share(4)
	check(t, s.cmd.Start())
	go func() {
		_ = s.cmd.Wait() // stop looks at the exit code
		close(s.ended)
	}()
	t.Cleanup(func() {
		_ = s.cmd.Process.Kill() // it may have ended
		<-s.ended
		if text, _ := os.ReadFile(log.Name()); t.Failed() {
			t.Logf("%s:\n%s", s.cmd, text[max(0, len(text)-1500):])
		}
	})
	eventually(t, func() error {
		select {
		case <-s.ended:
			t.Fatalf("%s: %s", s.cmd, s.cmd.ProcessState)
		default:
		}
		conn, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})
	return s
}

// stop shuts the server down cleanly.
func (s *process) stop(t *testing.T) {
	t.Helper()
	check(t, s.cmd.Process.Signal(syscall.SIGTERM))
	select {
	case <-s.ended:
	case <-time.After(patience):
		t.Fatalf("%s ignores SIGTERM", s.cmd)
	}
	if !s.cmd.ProcessState.Success() {
		t.Fatalf("%s: %s", s.cmd, s.cmd.ProcessState)
	}
}

// gateway starts juno gateway with these arguments, and returns its URL.
func (p program) gateway(t *testing.T, args ...string) string {
	t.Helper()
	address := freeAddress(t, 1)
	p.serve(t, address, append([]string{"gateway"}, args...)...)
	return "http://" + address
}

// request sends an HTTP request, with a JSON body unless that is empty.
func request(t *testing.T, method, url, body string) (status int, response string) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	check(t, err)
	if body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	resp, err := (&http.Client{Timeout: patience}).Do(req)
	check(t, err)
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	check(t, err)
	return resp.StatusCode, string(text)
}

// freeAddress returns a loopback address with the first of n consecutive free ports.
func freeAddress(t *testing.T, n int) string {
	t.Helper()
	address, err := ports.Free(n)
	check(t, err)
	return address
}

// eventually polls another process until f succeeds.
func eventually(t *testing.T, f func() error) {
	t.Helper()
	tick, deadline := time.Tick(50*time.Millisecond), time.After(patience)
	for err := f(); err != nil; err = f() {
		select {
		case <-tick:
		case <-deadline:
			t.Fatal(err)
		}
	}
}
