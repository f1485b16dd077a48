package db

import (
	"errors"
	"fmt"
	"iter"
	"math"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/db/state"
)

// rotatedRequests returns a valid log in which alice rotates her key halfway. Her request ids are
// out of order, span several anchors, and end with some that the column request_id cannot tell
// apart.
func rotatedRequests(t *testing.T) *writer {
	w := newWriter()
	send := func(ids ...juno.RequestID) {
		for _, id := range ids {
			w.request = id - 1
			w.transfer("a", "b", 1)
		}
	}
	for id := juno.RequestID(100); id < 700; id += 40 {
		send(id, id-70)
	}
	old, fresh := w.client, testKey(9)
	rotate := juno.KeyOp{
		Action: juno.KeyRotate, Request: 700, Subject: "alice", Role: juno.RoleOperator,
		Ends: old.Public().ID(),
	}
	rotate.Sign(old, &fresh, w.genesis.ID())
	w.log.append(w.entry(juno.EntryKeyOp, rotate.Payload()))
	w.client = fresh
	for id := juno.RequestID(701); id < 1300; id += 40 {
		send(id, id-670)
	}
	send(math.MaxInt64+1, math.MaxInt64, math.MaxInt64-1)
	prefix, err := state.NewPrefix(w.genesis)
	for i := 0; i < len(w.log.entries) && err == nil; i++ {
		err = prefix.Append(&w.log.entries[i])
	}
	if err != nil {
		t.Fatal(err)
	}
	// A command with the old key would have a row without an anchor, but no log can hold one.
	stale := juno.Command{
		Key: old.Public().ID(), Request: math.MaxInt64 + 2, Language: juno.LanguageHoplite,
		Text: "transfer(a->b, 1%1)",
	}
	e := w.entry(juno.EntryCommand, stale.Payload())
	if err := prefix.Append(&e); !errors.Is(err, juno.ErrKeyNotValid) {
		t.Fatalf("a command with an ended key: %v", err)
	}
	return w
}

// forgettingLog fails to read a range that begins with a dropped entry.
type forgettingLog struct{ droppingLog }

func (l *forgettingLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	return l.suffix(l.Start().Index).Entries(from, to)
}

func TestLookupsByRequestIDAgreeWithAScan(t *testing.T) {
	t.Parallel()
	const cut = 5
	w := rotatedRequests(t)
	o := w.options(t.TempDir())
	log := &forgettingLog{droppingLog{memoryLog: w.log}}
	o.Log = log
	whole := mustOpen(t, o)
	mustApply(t, whole, w.log.entries...)
	ids := query(t, mustEngine(t, whole), "SELECT DISTINCT request_id FROM commands")
	check := func(name string, e *sql.Engine, first int) {
		from := fmt.Sprintf("SELECT request_id, log_index FROM commands "+
			"WHERE client = 'alice' AND log_index >= %d ", first)
		all := query(t, e, from)
		if len(all) != len(w.log.entries)-first+1 {
			t.Fatalf("%s: the scan has %d rows", name, len(all))
		}
		for _, id := range append(ids, "99") {
			want := slices.DeleteFunc(slices.Clone(all),
				func(row string) bool { return !strings.HasPrefix(row, id+"|") })
			if got := query(t, e, from+"AND request_id = "+id); !slices.Equal(got, want) {
				t.Errorf("%s: request %s: %q, want %q", name, id, got, want)
			}
		}
		// query compares these pages with those of the reference executor, which scans.
		for last := first; last <= len(w.log.entries); last += 3 {
			query(t, e, fmt.Sprintf("%sAND log_index <= %d ORDER BY request_id DESC LIMIT 3",
				from, last))
		}
	}
	check("whole", mustEngine(t, whole), 1)
	check("restored", mustEngine(t, restored(t, w, cut)), cut+1)
	// The anchor of the first remaining commands is among the dropped entries.
	log.start.Store(new(w.log.suffix(cut).Start()))
	check("pruned", mustEngine(t, whole), cut+1)
	// A retry must not be told that a dropped request was never made.
	if _, _, err := whole.Find("alice", 100); err == nil {
		t.Error("the search for a dropped request has no error")
	}
}
