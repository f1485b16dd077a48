package db

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/command/journal"
)

// rebuiltLog begins after a position, and reads earlier entries from the embedded log. That log
// is the whole one while the archive is reachable, and otherwise has no earlier entries.
type rebuiltLog struct {
	*memoryLog
	start juno.Pos
}

func (a rebuiltLog) Start() juno.Pos { return a.start }
func (a rebuiltLog) Archived() bool  { return true }

// rebuiltBooks is a state with the whole history, whose log begins within its incomplete block.
type rebuiltBooks struct {
	*bookDraw
	options Options
}

const rebuiltStart, rebuiltHead = store.TimeBlock + 60, store.TimeBlock + 70

// newRebuiltBooks stores the state. Without keeps it has no copies of entries, as in 0.10.0.
func newRebuiltBooks(t *testing.T, keeps bool) rebuiltBooks {
	d := randomBooks(1, store.TimeBlock+10)
	// The store divides the copy of this entry into chunks.
	d.text(`Post memo %q debit "plain" 1 USD, credit "income" 1 USD`, strings.Repeat("x", 60_000))
	for d.log.LastIndex() < 2*store.TimeBlock+20 {
		d.command()
	}
	b := rebuiltBooks{d, d.options(t.TempDir())}
	l := mustOpen(t, b.options)
	mustApply(t, l, d.log.entries[:rebuiltHead]...)
	var err error
	if keeps {
		err = l.KeepEntries(rebuiltStart)
	}
	if err := errors.Join(err, l.Close()); err != nil {
		t.Fatal(err)
	}
	return b
}

// with returns the options with the shortened log, and an archive that is "reachable",
// "unreachable" or "none".
func (b rebuiltBooks) with(archive string) Options {
	o, short := b.options, b.log.suffix(rebuiltStart)
	o.Log = map[string]Log{
		"reachable":   rebuiltLog{b.log, short.Start()},
		"unreachable": rebuiltLog{short, short.Start()},
		"none":        short,
	}[archive]
	return o
}

// check opens the state, and compares it with one that has the whole log, before and after the
// block is complete.
func (b rebuiltBooks) check(t *testing.T, archive string) {
	l, whole := mustOpen(t, b.with(archive)), mustOpen(t, b.bookDraw.options(t.TempDir()))
	texts := []string{"SELECT * FROM accounts ORDER BY name, currency"}
	for _, days := range []juno.Millis{-10, 0, 3, 12} {
		texts = append(texts, fmt.Sprintf("SELECT * FROM balances('%s') ORDER BY account, currency",
			journal.DateOf(b.genesis.Created+days*86_400_000)))
	}
	texts = append(texts, "SELECT * FROM accounts AS OF 300 ORDER BY name, currency")
	rebuilt, model := mustEngine(t, l), mustEngine(t, whole)
	for _, head := range []juno.Index{rebuiltHead, b.log.LastIndex()} {
		for _, one := range []*Ledger{l, whole} {
			if at := one.Applied(); at < head {
				mustApply(t, one, b.log.entries[at:head]...)
			}
		}
		for _, text := range texts {
			got, want := linesOf(t, rebuilt, text), linesOf(t, model, text)
			if !slices.Equal(got, want) {
				t.Errorf("%s at %d:\n got %q\nwant %q", text, head, got, want)
			}
		}
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	f, err := CompareWithReplay(t.Context(), b.options.Dir, t.TempDir(), b.log.LastIndex(),
		func() (Options, error) { return b.options, nil })
	if err != nil || !f.OK {
		t.Errorf("the store differs from a replay: %+v, %v", f, err)
	}
}

// linesOf is like query, without the reference executor, which would read all entries.
func linesOf(t *testing.T, e *sql.Engine, text string) (lines []string) {
	t.Helper()
	rows, err := e.Query(t.Context(), juno.Query{Text: text})
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	defer rows.Close()
	for row, more := rows.Next(); more; row, more = rows.Next() {
		lines = append(lines, fmt.Sprint(row))
	}
	if err := rows.Err(); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return lines
}

func TestRebuiltStateNeedsNoArchive(t *testing.T) {
	for _, archive := range []string{"unreachable", "none"} {
		t.Run(archive, func(t *testing.T) { newRebuiltBooks(t, true).check(t, archive) })
	}
}

func TestStateWithoutCopiesFetchesThemOnce(t *testing.T) {
	b := newRebuiltBooks(t, false)
	for _, archive := range []string{"none", "unreachable"} {
		_, err := Open(b.with(archive))
		if !errors.Is(err, ErrBehind) || errors.Is(err, ErrIncomplete) != (archive != "none") {
			t.Fatalf("with the archive %s: %v", archive, err)
		}
	}
	if err := mustOpen(t, b.with("reachable")).Close(); err != nil {
		t.Fatal(err)
	}
	b.check(t, "unreachable")
}

func TestForgedCopyIsDamage(t *testing.T) {
	b := newRebuiltBooks(t, true)
	l := mustOpen(t, b.with("none"))
	e := b.log.entries[rebuiltStart-2]
	e.Time++
	key := juno.AppendU64([]byte{store.SpaceKept}, uint64(e.Index))
	forged := store.RecordAt(key, juno.AppendEntry(nil, &e), e.Index)
	if err := errors.Join(l.store.Write([]store.Record{forged}), l.Close()); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(b.with("none")); !errors.Is(err, ErrDamaged) {
		t.Errorf("got %v, want %v", err, ErrDamaged)
	}
}
