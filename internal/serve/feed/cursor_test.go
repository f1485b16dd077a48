package feed

import (
	"context"
	"os"
	"strings"
	"testing"

	"juno/internal/sys/vfs"
)

// TestCursorAfterFailedWrite: the cursor that a feed resumes from survives a power failure, or the
// same entries would go out again as another message.
func TestCursorAfterFailedWrite(t *testing.T) {
	for n, failed := 1, true; failed; n++ {
		mem := vfs.NewMem()
		fault := vfs.NewFault(mem)
		fault.FailAt(n)
		failed = (&cursor{Ledger: "l", Next: 5, Until: 9}).write(fault, "/cursor") != nil
		resumed, err := readCursor(mem, "/cursor", 1)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := readCursor(mem.CrashClone(0), "/cursor", 1); err != nil || *got != *resumed {
			t.Errorf("operation %d failed: got %+v, %v, want %+v", n, got, err, resumed)
		}
	}
}

// received is a sink that keeps the lines of all messages.
type received struct{ strings.Builder }

func (r *received) Send(_ context.Context, m *Message) error {
	_, err := r.Write(m.Lines)
	return err
}

func (r *received) Close() error { return nil }

func TestCursorKeepsItsJournal(t *testing.T) {
	for name, c := range map[string]struct {
		cursor  string
		want    int // of the 6 lines, those with journal=all
		changes int // and those with pending=all
	}{
		"new":        {want: 6, changes: 6},
		"of 64830f6": {cursor: `{"ledger":"aaaa","next":1,"journal":"all"}`, want: 6},
		"released":   {cursor: `{"ledger":"aaaa","next":1,"until":3}`},
	} {
		b, got := newBooks(t), &received{}
		if c.cursor != "" {
			if err := os.WriteFile(b.cursor, []byte(c.cursor), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		for range 2 {
			b.grow(3)
			b.run(got)
		}
		text := got.String()
		if strings.Count(text, `"pending_changes"`) != c.changes {
			t.Errorf("%s: want %d lines with pending_changes in\n%s", name, c.changes, text)
		}
		if strings.Count(text, "\n") != 6 || strings.Count(text, `"journal"`) != c.want {
			t.Errorf("%s: want %d lines with journal in\n%s", name, c.want, text)
		}
	}
}

// The option applies to an existing cursor, except to a message that is sent again.
func TestBalancesCanBeTurnedOnAndOff(t *testing.T) {
	b, got := newBooks(t), &received{}
	run := func(balances, crashes bool) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		o := b.options(got)
		if crashes {
			o.To = &crash{got, stop, 0}
		}
		o.Balances = balances
		b.grow(1)
		if err := Run(ctx, o); err != nil {
			t.Fatal(err)
		}
	}
	run(false, true)
	run(true, false)
	run(true, true)
	run(false, false)
	var lines []string
	for line := range strings.Lines(got.String()) {
		index, _, _ := strings.Cut(strings.TrimPrefix(line, `{"index":`), ",")
		lines = append(lines, index+strings.Repeat("b", strings.Count(line, `"balances"`)))
	}
	if got, want := strings.Join(lines, " "), "1 1 2b 3b 3b 4"; got != want {
		t.Errorf("got the lines %s, want %s", got, want)
	}
}
