package db

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	sqlquery "juno/internal/query"
	"juno/internal/test/testenv"
)

var holders = []string{"ann", "bob", "cy", "shop", "shop", "shop", "unused"}

// holdBooks returns an open ledger in which pending entries are placed and ended in every way, soon
// or long afterwards, and in which accounts are made and changed. Bob is a limited reader.
func holdBooks(seed uint64, entries int) *writer {
	w, r := newWriter(), rand.New(rand.NewPCG(seed, 0))
	w.genesis.Open, w.genesis.Contracts = true, juno.RulesVersion()
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	w.text("CreateCurrency USD 2")
	w.text(`Group { Open "ann" floor none; Open "cy" floor none; Open "shop" floor none; ` +
		`Open "bob" owner "bob" floor -99999 USD; SetScope "bob" "bob" }`)
	account := func() string { return holders[r.IntN(len(holders)-1)] }
	name := func(n int) string { return fmt.Sprint(n*7919%1000, "-", n) }
	hold := func(n int, payer string) string {
		return fmt.Sprintf(`Post ref %q pending %s debit %q 5 USD, credit %q 5 USD`, name(n),
			[]string{"", "for 1 seconds", "for 2 seconds then capture", "for 9 days"}[r.IntN(4)],
			payer, account())
	}
	for n := 0; len(w.log.entries) < entries; n++ {
		switch n % 50 {
		case 10:
			w.text(`(emit! "seen" (tuple %d "%s"))`, n, strings.Repeat("x", n%300))
		case 20:
			w.asBob(`Group by "eve" { Open "bob:%d"; Do "(emit! \"opened\" %[1]d)" }`, n)
		case 30:
			w.text(`Void by "eve" %q`, name(n-1))
		}
		earlier := name(n - r.IntN(1+[]int{10, n}[r.IntN(2)]))
		switch kind := r.IntN(24); kind {
		case 0:
			w.text("Group { %s; %s; Void %q }", hold(n, "ann"), hold(-n, "cy"), name(n))
		case 1:
			w.text("%s", hold(n, "cy"))
			w.asBob("%s", hold(n, "bob"))
		case 2:
			void := fmt.Sprintf("Void %q", earlier)
			w.atomic([]string{hold(n, "ann"), `SetAccount "cy" kind asset`, void})
		case 3:
			w.time += 300
			w.log.append(w.entry(juno.EntryNoop, nil))
		case 4:
			w.text(`Group { SetAccount %q status frozen; SetAccount %[1]q status open }`, account())
		case 5:
			w.text(`Post debit "ann" 1 USD, credit "new%d" 1 USD`, n)
		case 6, 7, 8, 9, 10, 11, 12, 13:
			w.text([]string{
				"Capture %q", "Capture %q force", "Void %q", "Capture %q amount 1 USD keep",
				"Capture %q amount 1 USD keep force", "Adjust %q amount 3 USD",
			}[kind%6], earlier)
		default:
			w.text("%s", hold(n, account()))
		}
	}
	return w
}

// indexedQueries have $t for AS OF, and $a for an account. $s and $n follow a text and a number;
// they are empty, or keep the planner from using an index. $g is a table of some numbers.
const indexedQueries = `SELECT * FROM pending_entries $t WHERE source $s = $a
SELECT * FROM pending_entries $t WHERE target $s = $a AND state $s = 'pending'
SELECT * FROM pending_entries $t WHERE state $s = 'pending'
SELECT * FROM pending_entries $t WHERE state $s = 'pending' AND reference LIKE '1%'
SELECT * FROM pending_postings $t WHERE account $s = $a AND reference > '2' AND reference <= '7'
SELECT * FROM pending_postings $t WHERE account $s = $a LIMIT 7
SELECT * FROM pending_entries $t ORDER BY log_index $n DESC LIMIT 41
SELECT * FROM pending_entries $t ORDER BY log_index $n LIMIT 9 OFFSET 30
SELECT * FROM pending_entries $t WHERE state $s = 'pending' ORDER BY log_index $n DESC LIMIT 50
SELECT * FROM pending_entries $t WHERE state = 'voided' ORDER BY log_index $n DESC, 2 DESC LIMIT 999
SELECT * FROM pending_entries $t WHERE state = 'expired' ORDER BY log_index $n LIMIT 999
SELECT * FROM pending_postings $t WHERE account $s = $a ORDER BY log_index $n DESC LIMIT 3
SELECT * FROM pending_entries $t WHERE log_index $n BETWEEN 620 AND 660
SELECT * FROM pending_entries $t WHERE log_index $n > last_index() - 40.5 AND state $s = 'pending'
SELECT * FROM pending_entries $t WHERE log_index $n IN (699, 5, 6, 7, 698, 697, 8)
SELECT * FROM pending_entries $t WHERE log_index $n < 650 ORDER BY log_index $n DESC LIMIT 41
SELECT * FROM pending_postings $t WHERE log_index $n >= 333 ORDER BY log_index $n LIMIT 5
SELECT n, (SELECT count(*) FROM pending_postings $t WHERE log_index $n = n) FROM $g
SELECT n, (SELECT max(log_index $n) FROM pending_entries $t WHERE log_index $n < n) FROM $g
SELECT * FROM pending_changes $t WHERE account $s = $a
SELECT * FROM pending_changes $t WHERE account $s = $a ORDER BY log_index DESC LIMIT 20
SELECT * FROM account_changes $t WHERE account $s = $a
SELECT * FROM events $t
SELECT * FROM events $t ORDER BY log_index DESC, op DESC LIMIT 5
SELECT * FROM callers $t`

const uncommittedHolds = `Group { Post ref "u1" pending debit "bob" 1 USD, credit "shop" 1 USD; ` +
	`Post ref "1u" pending debit "ann" 1 USD, credit "cy" 1 USD; Void "1u"; ` +
	`Do "(emit! \"uncommitted\" 1)"; ` +
	`SetAccount "shop" kind income; SetAccount "ann" kind income }`

// checkIndexedQueries compares each query with one that scans: at the head, at an earlier entry, in
// a transaction, and for a limited reader.
func checkIndexedQueries(t *testing.T, l *Ledger, r *rand.Rand) {
	t.Helper()
	e, head := mustEngine(t, l), l.Applied()
	defer e.Close()
	limited, _ := l.AsReader(t.Context(), testKey(3).Public().ID())
	earlier := fmt.Sprint("AS OF ", head-juno.Index(r.IntN(int(head-l.FirstEntry()))))
	rows := 0
	for pattern := range strings.Lines(indexedQueries) {
		for _, c := range []struct {
			ctx                     context.Context
			moment, account, writes string
		}{
			{t.Context(), "", "shop", ""},
			{t.Context(), earlier, holders[r.IntN(len(holders))], ""},
			{t.Context(), "", holders[r.IntN(4)], uncommittedHolds},
			{limited, []string{"", earlier}[r.IntN(2)], "bob", ""},
		} {
			ask := func(text, number string, fromLog bool) string {
				q := sqlquery.Request{FromLog: fromLog, Query: juno.Query{Text: strings.NewReplacer(
					"$t", c.moment, "$a", "'"+c.account+"'", "$s", text, "$n", number,
					"$g", "(SELECT 4 + 97 * value AS n FROM generate_series(0, 7))",
				).Replace(pattern)}}.Encode()
				if c.writes != "" {
					q = attach(q, "alice", c.writes)
				}
				return rowsOfQuery(c.ctx, t, e, q)
			}
			got, want := ask("", "", false), ask("|| ''", "+ 0", true)
			if rows += strings.Count(want, "\n"); got != want {
				t.Fatalf("%s%+v\n got %.999s\nwant %.999s", pattern, c, got, want)
			}
		}
	}
	if rows < 500 {
		t.Errorf("only %d rows were compared", rows)
	}
}

func rowsOfQuery(ctx context.Context, t *testing.T, e *sql.Engine, q juno.Query) string {
	t.Helper()
	rows, err := e.Query(ctx, q)
	if err != nil {
		t.Fatalf("%s: %v", q.Text, err)
	}
	defer rows.Close()
	var b strings.Builder
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		for _, v := range row {
			b.WriteString(v.Plain() + "|")
		}
		b.WriteString("\n")
	}
	if rows.Err() != nil {
		t.Fatalf("%s: %v", q.Text, rows.Err())
	}
	return b.String()
}

var secondaryIndexes = []byte{
	store.IndexAltered, store.IndexCosigned, store.IndexCreated, store.IndexOpen, store.IndexPlaced,
	store.IndexReversed, store.IndexCalled, store.IndexEvents,
}

// secondaryRecords returns every version of every record of the secondary indexes.
func secondaryRecords(t *testing.T, l *Ledger) (all []store.Record) {
	t.Helper()
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, index := range secondaryIndexes {
		all = append(all, changesUnder(t, l, store.IndexPrefix(index))...)
	}
	return all
}

// closeUnindexed closes a ledger, and removes what release 010412a would not have written after an
// entry.
func closeUnindexed(t *testing.T, l *Ledger, after juno.Index) {
	t.Helper()
	kept := append(secondaryRecords(t, l), changesUnder(t, l, store.KeyComplete)...)
	kept = slices.DeleteFunc(kept, func(r store.Record) bool {
		return after == 0 || r.Version > store.Version(after)
	})
	errClose := l.Close()
	s, err := store.Open(l.options.Dir, l.options.memTableBytes, nil, nil)
	if err = cmp.Or(errClose, err); err != nil {
		t.Fatal(err)
	}
	err = errors.Join(s.DropPrefixes(store.KeyComplete[:2]), s.Write(kept), s.Close())
	if err != nil {
		t.Fatal(err)
	}
}

// applyInParts applies the log up to an entry, with restarts and crashes.
func applyInParts(t *testing.T, l *Ledger, to juno.Index, r *rand.Rand) *Ledger {
	t.Helper()
	for done := l.Applied(); ; {
		done = min(to, max(done, l.Applied())+1+juno.Index(r.IntN(500)))
		if err := l.Replay(t.Context(), max(done, l.Applied()), nil); err != nil {
			t.Fatal(err)
		}
		if done == to {
			return restart(t, l, false)
		}
		if o := l.options; r.IntN(2) == 0 {
			crash(t, t, l, &o)
			l = mustOpen(t, o)
		} else {
			l = restart(t, l, false)
		}
	}
}

func TestSecondaryIndexesAgreeWithScans(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w, r := holdBooks(1, 4500), rand.New(rand.NewPCG(1, 1))
	o := w.options(t.TempDir())
	o.PointEvery = 150
	l := applyInParts(t, mustOpen(t, o), 700, r)
	checkIndexedQueries(t, l, r)
	l = applyInParts(t, l, w.log.LastIndex(), r)
	checkIndexedQueries(t, l, r)
	checkQueries(t, mustEngine(t, l), []queryCase{
		{"SELECT count(*) > 1200 FROM pending_postings WHERE account = 'shop'", "1"},
		{"SELECT count(DISTINCT name) FROM events", "2"},
		{"SELECT count(DISTINCT actor) FROM callers", "2"},
		{"SELECT count(DISTINCT event) FROM pending_changes", "5"},
		{
			"SELECT count(*) > 3 FROM pending_changes c JOIN pending_entries e " +
				"USING (reference, actor) WHERE event = 'expired' AND e.state = 'captured'", "1",
		},
	})
	want := secondaryRecords(t, l)
	if f := compared(t, l.options); !f.OK {
		t.Errorf("after restarts: %+v", f)
	}
	reader := mustOpen(t, asReader(t, l.options))
	checkIndexedQueries(t, applyAll(t, reader), r)

	closeUnindexed(t, l, 0)
	if reader = mustOpen(t, asReader(t, l.options)); len(secondaryRecords(t, reader)) > 0 {
		t.Error("a reader has built the indexes")
	}
	checkIndexedQueries(t, reader, r)
	for _, continued := range []juno.Index{2000, 0} { // an earlier release has written since then
		l = mustOpen(t, l.options)
		if got := secondaryRecords(t, l); !sameRecords(got, want) {
			t.Fatalf("%d records were built, want %d others", len(got), len(want))
		}
		closeUnindexed(t, l, continued)
	}
}

func applyAll(t *testing.T, l *Ledger) *Ledger {
	t.Helper()
	if err := l.Replay(t.Context(), l.options.Log.LastIndex(), nil); err != nil {
		t.Fatal(err)
	}
	return l
}

// baseAt returns the options of a ledger whose log begins after an entry, or at the end of its
// atomic batch.
func baseAt(t *testing.T, w *writer, at juno.Index) Options {
	t.Helper()
	l := mustOpen(t, w.options(t.TempDir()))
	errReplay := l.Replay(t.Context(), at, nil)
	point, err := l.Checkpoint(t.Context())
	if err = cmp.Or(errReplay, err); err != nil {
		t.Fatal(err)
	}
	o := w.options(t.TempDir())
	o.Log = w.log.suffix(point.Pos.Index)
	o.Base = func() (*Base, error) {
		return &Base{point.Pos, point.StateHash, l.Elements(point.Pos.Index)}, nil
	}
	return o
}

func TestSecondaryIndexesAfterASnapshot(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w, r := holdBooks(2, 1300), rand.New(rand.NewPCG(2, 1))
	whole := applyAll(t, mustOpen(t, w.options(t.TempDir())))
	if err := whole.Close(); err != nil {
		t.Fatal(err)
	}
	for _, base := range []juno.Index{511, 512, 600} {
		o := baseAt(t, w, base)
		l := applyInParts(t, mustOpen(t, o), w.log.LastIndex(), r)
		checkIndexedQueries(t, l, r)
		want := secondaryRecords(t, l)
		closeUnindexed(t, l, 0)
		if got := secondaryRecords(t, mustOpen(t, l.options)); !sameRecords(got, want) {
			t.Errorf("base %d: %d records were built, want %d others", base, len(got), len(want))
		}
		if o.Dir = whole.options.Dir; !compared(t, o).OK {
			t.Errorf("base %d: a store with the whole history: %+v", base, compared(t, o))
		}
	}
}

// The indexes of commands then begin after the entries that an archive may still have.
func TestSecondaryIndexesOfAShortenedLog(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w, r := holdBooks(3, 1300), rand.New(rand.NewPCG(3, 1))
	o := baseAt(t, w, 700)
	closeUnindexed(t, applyAll(t, mustOpen(t, w.options(o.Dir))), 0)
	l := mustOpen(t, o)
	checkIndexedQueries(t, l, r)
	if f := compared(t, o); l.Close() != nil || !f.OK {
		t.Errorf("%+v", f)
	}
	o.Log = archivedLog{w.log, o.Log.Start()}
	checkIndexedQueries(t, mustOpen(t, o), r)
}

// unreadableLog cannot read its first entry.
type unreadableLog struct{ *memoryLog }

func (u unreadableLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	if from > 1 {
		return u.memoryLog.Entries(from, to)
	}
	return func(yield func(juno.Entry, error) bool) { yield(juno.Entry{}, io.ErrUnexpectedEOF) }
}

func TestAnUnreadableLogPostponesSecondaryIndexes(t *testing.T) {
	w := holdBooks(6, 600)
	want := secondaryRecords(t, applyAll(t, mustOpen(t, w.options(t.TempDir()))))
	o, warnings := w.options(t.TempDir()), 0
	l := mustOpen(t, o)
	if err := l.Replay(t.Context(), 300, nil); err != nil {
		t.Fatal(err)
	}
	closeUnindexed(t, l, 0)
	o.Log, o.Warn, o.noColumns = unreadableLog{w.log}, func(string) { warnings++ }, true
	if err := applyAll(t, mustOpen(t, o)).Close(); err != nil || warnings != 1 {
		t.Fatalf("%v, and %d warnings", err, warnings)
	}
	if got := secondaryRecords(t, mustOpen(t, w.options(o.Dir))); !sameRecords(got, want) {
		t.Errorf("%d records were built, want %d others", len(got), len(want))
	}
}

func TestProcessBuildingSecondaryIndexes(t *testing.T) {
	migrateInSteps(t, func(dir string) Options { return holdBooks(4, 900).options(dir) })
}

func TestBuildingSecondaryIndexesSurvivesKill(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const process = "TestProcessBuildingSecondaryIndexes"
	w := holdBooks(4, 900)
	old := applyAll(t, mustOpen(t, w.options(t.TempDir())))
	want := secondaryRecords(t, old)
	closeUnindexed(t, old, 0)
	for writes, opened := 0, false; !opened; writes++ {
		o := w.options(t.TempDir())
		copyFiles(t, old.options.Dir, o.Dir)
		opened = killMigration(t, process, o.Dir, writes, false)
		killMigration(t, process, o.Dir, max(1, writes-1), true)
		if got := secondaryRecords(t, mustOpen(t, o)); !sameRecords(got, want) {
			t.Errorf("after %d writes: %d records, want %d others", writes, len(got), len(want))
		}
		if opened && writes < 4 {
			t.Errorf("only %d writes", writes)
		}
	}
}

// Every kind of record is compared, also where the log begins after it.
func TestCompareSecondaryIndexes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w := holdBooks(5, 700)
	l := applyAll(t, mustOpen(t, w.options(t.TempDir())))
	all, last := secondaryRecords(t, l), l.Applied()
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	whole, shortened := l.options, baseAt(t, w, 300)
	shortened.Dir = whole.Dir
	found := func(o Options, r store.Record) bool {
		forged, s := forgedCopy(t, o, r)
		return s.Close() == nil && !compared(t, forged).OK
	}
	for _, index := range secondaryIndexes {
		key := juno.AppendU64(store.IndexPrefix(index), uint64(last))
		added := store.RecordAt(key, []byte{2}, last)
		if !found(whole, added) || !found(shortened, added) {
			t.Errorf("a record added to %c is not found", index)
		}
	}
	for _, index := range []byte{store.IndexOpen, store.IndexPlaced} {
		r := all[slices.IndexFunc(all, func(r store.Record) bool {
			return store.SecondaryIndexOf(r.Key) == index && r.Version <= 2*store.TimeBlock
		})]
		if r.Value = make([]byte, 8); !found(whole, r) || !found(shortened, r) {
			t.Errorf("the changed record %q is not found", r.Key)
		}
	}
	closeUnindexed(t, mustOpen(t, whole), 0)
	if f := compared(t, whole); !f.OK {
		t.Errorf("a store without the indexes: %+v", f)
	}
	if !found(whole, store.CompleteRecord(1, last)) {
		t.Error("a store that lacks the indexes and calls them complete is not found")
	}
}
