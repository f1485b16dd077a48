package node

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/recovery/takeover"
	"juno/internal/test/oldrules"
)

func resumeOf(t *testing.T, dir *datadir.Directory, nonce uint64, hold bool) *juno.ModeChange {
	t.Helper()
	key, err := dir.NodeKey()
	if err != nil {
		t.Fatal(err)
	}
	change := &juno.ModeChange{Nonce: nonce, HoldDeadlines: hold}
	change.Approve(key, dir.Genesis.ID())
	return change
}

func TestHeldDeadlines(t *testing.T) {
	var clock testClock
	l, path := withHolds(t, &clock, 2, 2)
	reopen := func(at juno.Millis, resume *juno.ModeChange) {
		err := l.Close()
		if err == nil {
			clock.set(at)
			l, err = Open(path, Options{Clock: clock.now, Resume: resume})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	defer func() { _ = l.Close() }()
	must(t, l, "alice", "AdjustAccount a 9 XXX", holds("early", 1, "for 1 second")[0])
	lastCommand := l.Head().Time
	reopen(1000*day+5000, nil) // the deadline of early-0 passes after the last command
	reopen(1001*day, resumeOf(t, l.dir, 1, true))
	reopen(1002*day, nil)
	until := func(at juno.Millis) string { return fmt.Sprintf("until %q", at) }
	alice, err := l.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]juno.Code{
		`Capture "h-0"`: "", `Void "s-0"`: "", `Capture "early-0"`: juno.CodeDeadline,
		holds("lost", 1, until(1000*day+2000))[0]: "",
		holds("past", 1, until(999*day))[0]:       juno.CodeDeadline,
	} {
		got, err := alice.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		if err != nil || got[0].Result.Code != want {
			t.Errorf("%s: %+v, %v; want %q", text, got, err, want)
		}
	}
	reopen(1003*day, resumeOf(t, l.dir, 2, true)) // a second hold keeps the time
	const setting = "SELECT value FROM settings WHERE name = 'deadlines_held_at'"
	const states = "SELECT string_agg(state, ' ' ORDER BY reference) FROM pending_entries"
	want := lastCommand.String() + "\nexpired captured pending pending voided pending\n"
	if got := query(t, l, setting) + query(t, l, states); got != want {
		t.Errorf("held: %q, want %q", got, want)
	}
	if overdue, err := openReader(t, path).Overdue(); overdue || err != nil {
		t.Errorf("a reader would show the deadlines as passed: %t, %v", overdue, err)
	}
	reopen(1004*day, resumeOf(t, l.dir, 3, false))
	awaitNothingDue(t, l)
	want = "expired captured expired expired voided captured\n"
	if got := query(t, l, setting) + query(t, l, states); got != want {
		t.Errorf("resumed: %q, want %q", got, want)
	}
}

func TestHoldNeedsItsRules(t *testing.T) {
	dir, err := oldrules.Create(filepath.Join(t.TempDir(), "books"),
		datadir.Options{}, juno.RulesAtomic)
	if err != nil {
		t.Fatal(err)
	}
	_, err = Open(dir.Path, Options{Resume: resumeOf(t, dir, 1, true)})
	if err == nil || !strings.Contains(err.Error(), "needs rules version 5") {
		t.Fatal(err)
	}
	if head := openReader(t, dir.Path).Head(); head.Index > 0 {
		t.Errorf("the refused start has appended %d entries", head.Index)
	}
	l := openAt(t, dir.Path, nil)
	for _, hold := range []bool{true, false} {
		o, err := l.Propose(t.Context(), juno.EntryMode, resumeOf(t, dir, 1, hold).Payload())
		if err == nil && o.Err == nil {
			t.Errorf("hold %t: the log takes a resume that its rules do not know", hold)
		}
	}
}

// resumeCopy lets a copy take over as juno promote does, and returns its path.
func resumeCopy(t testing.TB, path string) string {
	t.Helper()
	l, err := OpenFor(takeover.Promote, path, Options{DeferDeadlines: true})
	if err == nil {
		err = l.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	return path
}
