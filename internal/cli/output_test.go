package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
)

type failingWriter struct{ err error }

func (w failingWriter) Write([]byte) (int, error) { return 0, w.err }

func TestFailedOutput(t *testing.T) {
	full := &os.PathError{Op: "write", Path: "stdout", Err: syscall.ENOSPC}
	closed := &os.PathError{Op: "write", Path: "stdout", Err: syscall.EPIPE}
	unknown := errors.New("outcome unknown")
	for name, c := range map[string]struct {
		write, returned error
		code            ExitCode
		lines           int
	}{
		"ignored":              {full, nil, ExitFailed, 1},
		"returned":             {full, errors.Join(fmt.Errorf("rows: %w", full)), ExitFailed, 1},
		"not verified":         {full, ExitVerify, ExitVerify, 1},
		"unknown outcome":      {full, errors.Join(full, unknown), ExitUnknown, 3},
		"closed pipe":          {closed, nil, exitBrokenPipe, 0},
		"closed pipe returned": {closed, closed, exitBrokenPipe, 0},
	} {
		p := Program{Name: "p", Unknown: []error{unknown}, Verbs: []Verb{{
			Name: "v", Setup: NoFlags(func(_ context.Context, to Console, _ []string) error {
				fmt.Fprintln(to.Out, "text")
				return c.returned
			}),
		}}}
		var says strings.Builder
		code := p.Run(t.Context(), Console{Out: failingWriter{c.write}, Err: &says}, []string{"v"})
		if code != c.code || strings.Count(says.String(), "\n") != c.lines {
			t.Errorf("%s: exit code %d, want %d and %d lines:\n%s", name, code, c.code, c.lines,
				&says)
		}
	}
}
