package logqueue

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
)

// TestBlockedDestination fills the queue to the byte, and drops what comes after.
func TestBlockedDestination(t *testing.T) {
	r, w := io.Pipe()
	l := New(w, false)
	line := strings.Repeat("x", 1023) + "\n"
	for range bytesMax / len(line) {
		fmt.Fprint(l, line)
	}
	fmt.Fprint(l, "\n")
	l.Logger().Info("dropped too")
	go func() {
		l.Close()
		w.Close()
	}()
	b, _ := io.ReadAll(r)
	rest, whole := strings.CutPrefix(string(b), strings.Repeat(line, bytesMax/len(line)))
	if !whole || !strings.HasSuffix(rest, " event=log_dropped lines=2\n") ||
		strings.Count(rest, "\n") != 1 {
		t.Errorf("all lines that fit: %t; then %.200q", whole, rest)
	}
}

func TestCloseGivesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, w := io.Pipe()
		l := New(w, false)
		fmt.Fprintln(l, "nobody reads this")
		l.Close()
		select {
		case <-l.done:
			t.Error("the line was written")
		default:
		}
		r.Close()
	})
}

// flaky fails its first write.
type flaky struct {
	failed bool
	text   strings.Builder
}

func (f *flaky) Write(b []byte) (int, error) {
	if !f.failed {
		f.failed = true
		return 0, io.ErrShortWrite
	}
	return f.text.Write(b)
}

func TestJSONAfterAFailedWrite(t *testing.T) {
	var to flaky
	l := New(&to, true)
	fmt.Fprintln(l, "lost")
	fmt.Fprintln(l, `warning: a "b"`)
	l.Logger().Info("c", "event", "ready")
	fmt.Fprintln(l, "d")
	l.Fail("e")
	l.Close()
	got := ""
	for line := range strings.Lines(to.text.String()) {
		var e struct {
			Level, Msg, Event string
			Lines             int
		}
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			t.Fatal(err)
		}
		got += fmt.Sprintf("%s %s %.5s %d|", e.Level, e.Event, e.Msg, e.Lines)
	}
	want := `WARN log_dropped log l 1|WARN warning a "b" 0|INFO ready c 0|INFO message d 0|` +
		`ERROR failed e 0|`
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
