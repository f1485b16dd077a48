package operator

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"juno/internal/archive/storefault"
	"juno/internal/cli"
)

// result is how a subcommand has ended.
type result struct {
	t    *testing.T
	code cli.ExitCode
	said string
}

type transcript struct {
	mu   sync.Mutex
	text strings.Builder
}

// Write implements io.Writer.
func (t *transcript) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.text.Write(p)
}

func (l *life) runIn(ctx context.Context, args []string) result {
	<-time.After(time.Millisecond) // halts and resumes are numbered by the clock
	var out transcript
	code := l.program.Run(ctx, cli.Console{In: strings.NewReader(""), Out: &out, Err: &out}, args)
	text := fmt.Sprintf("$ juno %s [%d]\n%s", strings.Join(args, " "), int(code), &out.text)
	l.Log(strings.TrimSpace(strings.ReplaceAll(text, l.root+"/", "")))
	return result{l.T, code, out.text.String()}
}

func (l *life) run(args ...string) result { return l.runIn(l.Context(), args) }

func (l *life) must(args ...string) result {
	l.Helper()
	return l.run(args...).exits(0)
}

func (r result) exits(want cli.ExitCode) result {
	r.t.Helper()
	if r.code != want {
		r.t.Fatalf("exit code %d, want %d", int(r.code), int(want))
	}
	return r
}

// find returns the first match of a regular expression in the output.
func (r result) find(pattern string) string {
	return regexp.MustCompile(pattern).FindString(r.said)
}

func (r result) says(pattern string) result {
	r.t.Helper()
	if r.find(pattern) == "" {
		r.t.Fatalf("it does not say %q", pattern)
	}
	return r
}

func (r result) lacks(pattern string) {
	r.t.Helper()
	if r.find(pattern) != "" {
		r.t.Fatalf("it says %q", pattern)
	}
}

// follow runs the remedy that a subcommand has printed.
func (l *life) follow(r result, pattern string) {
	l.Helper()
	l.must(strings.Fields(r.says(pattern).find(pattern))[1:]...)
}

// fault is what happens at a call to the archive.
type fault int

const (
	failsOnce fault = iota
	failsFromThen
	interrupts
	faults
)

// runFailing runs a subcommand whose n-th call to the archive meets a fault. It returns the calls
// up to that one, such as "open LEDGER/FILE". They are fewer than n if it has met none.
func (l *life) runFailing(n int, f fault, args ...string) (_ result, calls []string) {
	ctx, cancel := context.WithCancel(l.Context())
	defer cancel()
	var mu sync.Mutex
	remove := storefault.Set(l.vault, func(call, name string) error {
		mu.Lock()
		defer mu.Unlock()
		past := len(calls) == n
		if !past {
			calls = append(calls, call+" "+name)
		}
		switch {
		case len(calls) < n, past && f != failsFromThen:
			return nil
		case f == interrupts:
			cancel()
			return nil
		}
		return syscall.EIO
	})
	l.Logf("fault %d at call %d", f, n)
	r := l.runIn(ctx, args)
	remove()
	mu.Lock()
	defer mu.Unlock()
	return r, slices.Clone(calls)
}

// persist is must, but at times some calls fail in turn first. Whichever attempt succeeds counts.
func (l *life) persist(args ...string) result {
	l.Helper()
	const callsMax = 12
	first, f := 1+l.IntN(callsMax), fault(l.IntN(int(faults)))
	for n := range oneOf(l.Rand, 0, 0, 1, 3) {
		if r, _ := l.runFailing(first+n, f, args...); r.code == 0 {
			return r
		}
	}
	return l.must(args...)
}
