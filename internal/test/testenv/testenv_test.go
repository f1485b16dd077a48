package testenv

import (
	"errors"
	"flag"
	"runtime"
	"testing"
)

// recorder notes how a test would have ended.
type recorder struct {
	testing.TB
	name, outcome string
}

func (r *recorder) Name() string          { return r.name }
func (r *recorder) Fatalf(string, ...any) { r.end("fail") }
func (r *recorder) Skipf(string, ...any)  { r.end("skip") }
func (r *recorder) Skip(...any)           { r.end("skip") }

func (r *recorder) end(outcome string) {
	r.outcome = outcome
	runtime.Goexit()
}

func slow(t testing.TB) { Slow(t) }
func long(t testing.TB) { Long(t) }

func sized(t testing.TB) {
	if Size(t, 1, 2) == 1 {
		t.(*recorder).end("small")
	}
}

func TestModes(t *testing.T) {
	if testing.Short() {
		t.Skip("-short overrides the modes")
	}
	setPattern(t, "Test")
	for _, c := range []struct {
		name string
		test func(testing.TB)
		want [4]string // in the modes quick, slow and strict, and unset with -run
	}{
		{"slow", slow, [4]string{"skip", "run", "run", "run"}},
		{"slow in a helper", slow, [4]string{"fail", "fail", "fail", "fail"}},
		{"long", long, [4]string{"skip", "skip", "run", "run"}},
		{"sized", sized, [4]string{"small", "small", "run", "run"}},
		{"long in a helper", long, [4]string{"fail", "fail", "fail", "fail"}},
		{"sized in a helper", sized, [4]string{"fail", "fail", "fail", "fail"}},
		{"present", func(t testing.TB) { Need(t, "sh") }, [4]string{"fail", "fail", "run", "run"}},
		{
			"absent", func(t testing.TB) { Need(t, "sh", "juno-no-such-program") },
			[4]string{"fail", "fail", "fail", "skip"},
		},
		{
			"allowed", func(t testing.TB) { Privileged(t, "mount", nil) },
			[4]string{"run", "run", "run", "run"},
		},
		{
			"denied", func(t testing.TB) { Privileged(t, "mount", errors.New("denied")) },
			[4]string{"skip", "skip", "skip", "skip"},
		},
	} {
		for i, mode := range []string{"quick", "slow", "strict", ""} {
			t.Setenv(variable, mode)
			r, done := &recorder{TB: t, name: c.name, outcome: "run"}, make(chan struct{})
			go func() {
				defer close(done)
				c.test(r)
			}()
			<-done
			if got, want := r.outcome, c.want[i]; got != want {
				t.Errorf("%s in mode %q: %s, want %s", c.name, mode, got, want)
			}
		}
	}
}

func setPattern(t *testing.T, pattern string) {
	run := flag.Lookup("test.run").Value
	before := run.String()
	t.Cleanup(func() { _ = run.Set(before) })
	_ = run.Set(pattern) // a string takes any value
}

func TestPlainGoTestIsQuick(t *testing.T) {
	t.Setenv(variable, "")
	setPattern(t, "")
	if got := mode(); got != modeQuick {
		t.Errorf("mode %q, want %q", got, modeQuick)
	}
}
