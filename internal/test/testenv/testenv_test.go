package testenv

import (
	"errors"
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
	for _, c := range []struct {
		name string
		test func(testing.TB)
		want [3]string // in the modes quick, strict and unset
	}{
		{"long", long, [3]string{"skip", "run", "run"}},
		{"sized", sized, [3]string{"small", "run", "run"}},
		{"long in a helper", long, [3]string{"fail", "fail", "fail"}},
		{"sized in a helper", sized, [3]string{"fail", "fail", "fail"}},
		{"present", func(t testing.TB) { Need(t, "sh") }, [3]string{"fail", "run", "run"}},
		{
			"absent", func(t testing.TB) { Need(t, "sh", "juno-no-such-program") },
			[3]string{"fail", "fail", "skip"},
		},
		{
			"allowed", func(t testing.TB) { Privileged(t, "mount", nil) },
			[3]string{"run", "run", "run"},
		},
		{
			"denied", func(t testing.TB) { Privileged(t, "mount", errors.New("denied")) },
			[3]string{"skip", "skip", "skip"},
		},
	} {
		for i, mode := range []string{"quick", "strict", ""} {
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
