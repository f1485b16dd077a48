package node

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	sqlquery "juno/internal/query"
	"juno/internal/sys/vfs"
	"juno/internal/test/awstest"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/verify"
	"juno/verify/files"
)

var services = flag.Bool("services", false, "archive to the MinIO in PATH (make test-services)")

// newVault returns the address of an empty archive: a directory, or with -services a bucket.
func newVault(t testing.TB) string {
	if !*services {
		return filepath.Join(t.TempDir(), "vault")
	}
	awstest.Isolate()
	address, stop, err := awstest.StartMinIO("vault")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	t.Setenv("AWS_ENDPOINT_URL", address.String())
	return "s3://vault/ledgers"
}

// tiered are the options of a node that drops what is archived, and reads it from an address.
func tiered(t testing.TB, address string) Options {
	settings := map[string]string{"JUNO_LOG_KEPT": "archived", "JUNO_ARCHIVE": address}
	return Options{
		SegmentBytes: 4 << 10, Warn: func(text string) { t.Log("warning:", text) },
		Lookup: func(name string) (string, bool) { return settings[name], settings[name] != "" },
	}
}

// archiveTo does what juno archive does.
func archiveTo(t testing.TB, l *Ledger, address string) {
	t.Helper()
	store, err := objects.Open(address, vfs.OS{})
	if err != nil {
		t.Fatal(err)
	}
	o := &archive.Options{Ledger: l, ID: l.cluster, To: store}
	if _, err := archive.Update(t.Context(), o); err != nil && !errors.Is(err, archive.ErrAhead) {
		t.Fatal(err)
	}
	after, to, err := archive.Held(t.Context(), o)
	if err == nil {
		err = l.dir.SetArchived(datadir.Archived{After: after, To: to})
	}
	if err != nil {
		t.Fatal(err)
	}
}

// ask returns the rows of a query, or its error. Rows that lack entries end with a note.
func ask(t testing.TB, l *Ledger, q juno.Query) (string, error) {
	rows, err := l.Query(t.Context(), q)
	if err != nil {
		return "", err
	}
	defer rows.Close()
	var b strings.Builder
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		fmt.Fprintln(&b, row)
	}
	if last := sqlquery.Wrap(rows).Lacks(); last > 0 {
		fmt.Fprintln(&b, "without entries up to", last)
	}
	return b.String(), rows.Err()
}

// questions are queries with the answers of a node that has dropped nothing.
type questions struct {
	all     []juno.Query
	answers []string
}

func (qs *questions) add(t testing.TB, l *Ledger, q juno.Query) {
	t.Helper()
	q.At = l.Head().Index
	answer, err := ask(t, l, q)
	if err != nil || answer == "" || l.Dropped() > 0 {
		t.Fatalf("%s: %q, %v, with %d entries dropped", q.Text, answer, err, l.Dropped())
	}
	qs.all, qs.answers = append(qs.all, q), append(qs.answers, answer)
}

func (qs *questions) check(t testing.TB, l *Ledger) {
	t.Helper()
	for i, q := range qs.all {
		if got, err := ask(t, l, q); got != qs.answers[i] || err != nil {
			t.Errorf("%s: %s:\n%.300s%v, want\n%.300s", l.id, q.Text, got, err, qs.answers[i])
		}
	}
}

// historyQueries read each table that has history.
var historyQueries = []string{
	"SELECT * FROM journal", "SELECT * FROM postings", "SELECT * FROM transfers",
	"SELECT * FROM commands", "SELECT * FROM log", "SELECT * FROM accounts_history",
	"SELECT * FROM accounts", "SELECT * FROM accounts AS OF 30",
	"SELECT * FROM journal ORDER BY log_index DESC",
	"SELECT count(*), max(amount * 1) FROM postings",
}

// checkReceipt requires a receipt of an entry that verifies and has its result.
func checkReceipt(t testing.TB, l *Ledger, index juno.Index) {
	t.Helper()
	r, err := l.Receipt(t.Context(), index)
	if err != nil || r.Result == nil {
		t.Fatalf("%s: receipt of entry %d: %+v, %v", l.id, index, r, err)
	}
	if l.Membership().Faulty() > 0 {
		r.Result, r.Answers = nil, nil // one voter of several does not prove it
	}
	if _, err := verify.ReceiptAnyResult(r, l.cluster); err != nil {
		t.Errorf("%s: receipt of entry %d: %v", l.id, index, err)
	}
}

// shortened returns a ledger that has dropped entries that are in an archive, and what it answered
// before. The receipt of a command in a batch needs that batch.
func shortened(t *testing.T, vault string) (l *Ledger, qs *questions, batched juno.Index) {
	path := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 50})
	if err != nil {
		t.Fatal(err)
	}
	l = openWith(t, path, tiered(t, vault))
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1",
		"CreateCurrency USD 2", `Open "c" floor none`,
		`Post ref "old" date 2020-01-01 tag "k" "v" debit "c" 1 USD, credit "b" 1 USD`,
		`Post ref "hold" pending debit "c" 1 USD, credit "b" 1 USD`, `Capture "hold"`)
	batched = submitTexts(t, l, "operator", juno.Batch, pay(100)...)[99].Index
	for range 8 {
		must(t, l, "operator", pay(100)...)
	}
	qs = &questions{}
	for _, text := range append(historyQueries, "SELECT * FROM pending_entries",
		"SELECT * FROM entry_references",
		"SELECT * FROM proofs WHERE log_index < 800", "SELECT * FROM balances('2020-01-01')",
		"SELECT * FROM journal WHERE tags->>'k' = 'v'",
		"SELECT * FROM journal WHERE reference = 'old'") {
		qs.add(t, l, juno.Query{Text: text})
	}
	archiveTo(t, l, vault)
	testcluster.Await(t, "the log to shrink", func() bool {
		must(t, l, "operator", pay(10)...)
		return l.Dropped() > batched
	})
	archiveTo(t, l, vault)
	return l, qs, batched
}

func openWith(t testing.TB, path string, o Options) *Ledger {
	t.Helper()
	l, err := Open(path, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l
}

func reopen(t testing.TB, l *Ledger, o Options) *Ledger {
	t.Helper()
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	return openWith(t, l.dir.Path, o)
}

func TestTierAnswersAsTheLogDid(t *testing.T) {
	testenv.Slow(t)
	vault := newVault(t)
	l, qs, batched := shortened(t, vault)
	check := func(l *Ledger) {
		t.Helper()
		qs.check(t, l)
		checkReceipt(t, l, 2)
		checkReceipt(t, l, batched)
		q := juno.Query{Text: "SELECT name FROM accounts", At: 3}
		if _, err := l.QueryReceipt(t.Context(), q); err != nil {
			t.Error(err)
		}
		whole := filepath.Join(t.TempDir(), "whole.juno")
		if _, err := l.Export(t.Context(), whole, true); err != nil {
			t.Fatal(err)
		}
		v, err := files.Export(t.Context(), whole, anyLedger)
		if err != nil || !v.Verified() {
			t.Errorf("the export: %v, %+v", err, v)
		}
	}
	check(l)
	reader, err := OpenReader(l.dir.Path, tiered(t, vault))
	if err != nil {
		t.Fatal(err)
	}
	check(reader)
	if err := errors.Join(reader.Close(), l.Close()); err != nil {
		t.Fatal(err)
	}
	// Without its state and anchors it is like a new node.
	for _, name := range []string{"state", anchorsName} {
		if err := os.RemoveAll(filepath.Join(l.dir.Path, name)); err != nil {
			t.Fatal(err)
		}
	}
	l = openWith(t, l.dir.Path, tiered(t, vault))
	check(l)
	must(t, l, "operator", pay(60)...)
	l = reopen(t, l, tiered(t, vault))
	qs.check(t, l)
	if left, _ := filepath.Glob(filepath.Join(l.dir.Path, "state*")); len(left) != 1 {
		t.Errorf("the directory has %q", left)
	}
}

func TestTierWithoutItsArchive(t *testing.T) {
	testenv.Slow(t)
	vault := filepath.Join(t.TempDir(), "vault")
	l, qs, _ := shortened(t, vault)
	const asOf = "SELECT balance FROM accounts AS OF 4 WHERE name = 'a'"
	refuses := func(code, words string, texts ...string) {
		t.Helper()
		_, err := l.Receipt(t.Context(), 2)
		errs := []error{err}
		for _, text := range texts {
			_, err := ask(t, l, juno.Query{Text: text})
			errs = append(errs, err)
		}
		for i, err := range errs {
			q, ok := errors.AsType[*juno.QueryError](err)
			if !ok || q.Code != code || !strings.Contains(q.Error(), words) {
				t.Errorf("read %d: %v, want %s with %q", i, err, code, words)
			}
		}
		last := must(t, l, "operator", pay(1)...)[0].Index
		checkReceipt(t, l, last)
		if got := query(t, l, fmt.Sprint("SELECT count(*) FROM journal WHERE log_index >= ",
			last)); got != "1\n" {
			t.Errorf("%s new entries, want 1", got)
		}
	}
	l = reopen(t, l, tiered(t, ""))
	refuses(sqlquery.StateNotHeld, "the setting archive", "SELECT * FROM log WHERE log_index = 2")
	if got := query(t, l, asOf); got != "1000000\n" {
		t.Errorf("without the setting: %s", got)
	}
	if err := os.Rename(vault, vault+".away"); err != nil {
		t.Fatal(err)
	}
	l = reopen(t, l, tiered(t, vault))
	refuses(sqlquery.StateUnavailable, "no file of this ledger", "SELECT * FROM journal")
	if got := query(t, l, asOf); got != "1000000\n" {
		t.Errorf("without the archive: %s", got)
	}
	const opened = "SELECT name, opened_index, opened_at FROM accounts"
	openedBefore := query(t, l, opened)
	if err := errors.Join(l.Close(), os.RemoveAll(l.dir.StatePath())); err != nil {
		t.Fatal(err)
	}
	l = openWith(t, l.dir.Path, tiered(t, vault))
	refuses(sqlquery.StateUnavailable, "being rebuilt", asOf, "SELECT * FROM journal",
		"SELECT count(*) FROM postings", "SELECT * FROM log ORDER BY log_index DESC",
		"SELECT * FROM balances('2020-01-01')", "SELECT max(updated_at) FROM accounts",
		"SELECT * FROM accounts_history", "SELECT * FROM accounts AS OF TIMESTAMP '2001-01-01'")
	if got := query(t, l, opened); got != openedBefore {
		t.Errorf("while the history is rebuilt: %s, want %s", got, openedBefore)
	}
	for _, from := range []string{"accounts ORDER BY name", "verify_all()"} {
		shown, err := ask(t, l, juno.Query{Text: "SELECT * FROM " + from, Whole: true})
		if err != nil || !strings.Contains(shown, "without entries up to") {
			t.Errorf("%s while the history is rebuilt: %s%v, want a note", from, shown, err)
		}
	}
	// A statement that runs while the states change places finishes on the old one.
	rows, err := l.Query(t.Context(), juno.Query{Text: "SELECT name FROM accounts"})
	if err == nil {
		err = os.Rename(vault+".away", vault)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	testcluster.Await(t, "the history", func() bool {
		must(t, l, "operator", pay(3)...)
		return l.FirstEntry() == 1
	})
	for _, more := rows.Next(); more; _, more = rows.Next() {
		continue
	}
	if err := rows.Err(); err != nil {
		t.Errorf("the statement that was running: %v", err)
	}
	qs.check(t, l)
}

func TestTierThatBeginsWithASnapshot(t *testing.T) {
	testenv.Slow(t)
	l, _, _ := shortened(t, filepath.Join(t.TempDir(), "vault"))
	late := filepath.Join(t.TempDir(), "late")
	l = reopen(t, l, tiered(t, late))
	archiveTo(t, l, late)
	_, err := l.Receipt(t.Context(), 2)
	if !sqlquery.Unavailable(err) || !strings.Contains(err.Error(), "begins with a snapshot") {
		t.Errorf("receipt of entry 2: %v", err)
	}
}

func TestTierResumesAfterARestart(t *testing.T) {
	testenv.Slow(t)
	vault := filepath.Join(t.TempDir(), "vault")
	l, qs, _ := shortened(t, vault)
	l = withoutHistory(t, l, vault, tiered(t, vault))
	ctx, cancel := context.WithCancel(t.Context())
	if err := l.backfill.attempt(ctx, func(int, int) { cancel() }); !errors.Is(err, ctx.Err()) {
		t.Fatalf("the first attempt: %v", err)
	}
	reached, o := int(l.backfill.reached.Load()), tiered(t, vault)
	o.Progress = func(done, total int) {
		if total > reached && done <= reached {
			t.Errorf("entry %d is executed again, after %d", done, reached)
		}
	}
	l = reopen(t, l, o)
	if reached == 0 {
		t.Error("the first attempt has executed nothing")
	}
	qs.check(t, l)
}

// A scrub does not call a node intact whose history cannot be rebuilt.
func TestScrubAwaitsTheRebuildOfTheHistory(t *testing.T) {
	testenv.Slow(t)
	vault := filepath.Join(t.TempDir(), "vault")
	l, _, _ := shortened(t, vault)
	if err := errors.Join(l.Close(), os.RemoveAll(l.dir.StatePath())); err != nil {
		t.Fatal(err)
	}
	l = openWith(t, l.dir.Path, tiered(t, vault+".away"))
	l.backfill.control.Lock()
	l.backfill.stop()
	l.backfill.control.Unlock()
	l.backfill.problem.Store(nil) // as during a first attempt
	polls := 0
	_, err := l.backfill.awaitHistory(t.Context(), nil, func(int64) error {
		if polls++; polls == 3 {
			l.backfill.noteOutcome(errors.New("the archive is gone"))
		}
		return nil
	})
	if damage := l.storageReport().Damage; err != nil || !strings.Contains(damage, "is gone") {
		t.Errorf("after %d polls: %q, %v", polls, damage, err)
	}
}

// A rebuilt state that differs from the node's does not serve.
func TestTierChecksTheStateHash(t *testing.T) {
	testenv.Slow(t)
	vault := filepath.Join(t.TempDir(), "vault")
	l, _, _ := shortened(t, vault)
	if err := errors.Join(l.Close(), os.RemoveAll(l.dir.StatePath())); err != nil {
		t.Fatal(err)
	}
	o := tiered(t, vault+".away")
	l = openWith(t, l.dir.Path, o)
	l.backfill.control.Lock()
	defer l.backfill.control.Unlock()
	l.backfill.stop()
	err := errors.Join(os.Rename(vault, vault+".away"), os.RemoveAll(l.wholePath()))
	if err != nil {
		t.Fatal(err)
	}
	log := &backfillLog{l.history(t.Context())}
	other, err := l.openWhole(l.wholePath(), log)
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	for e, err := range log.Entries(1, 5) {
		e.Payload = bytes.Replace(e.Payload, []byte("1000000%1"), []byte("2000000%1"), 1)
		if err == nil {
			_, err = other.Apply([]juno.Entry{e})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	done, err := l.backfill.tryPromote(t.Context(), other, log)
	if done || !errors.Is(err, errOtherState) {
		t.Errorf("promoted: %t, %v", done, err)
	}
}

func TestTierReplacesStateAndSnapshots(t *testing.T) {
	testenv.Slow(t)
	vault := newVault(t)
	l, qs, _ := shortened(t, vault)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), "zero")
	spoilFiles(t, filepath.Join(l.dir.SnapshotsPath(), "*.state"), "zero")
	qs.check(t, openWith(t, l.dir.Path, tiered(t, vault)))
}

func TestRebuildWaitsForEntriesFromTheArchive(t *testing.T) {
	const past = "SELECT name, balance FROM accounts AS OF 40 ORDER BY name"
	vault := newVault(t)
	l, _ := ledgerWithTables(t)
	l = reopen(t, l, tiered(t, vault))
	archiveTo(t, l, vault)
	want := query(t, l, past)
	e, err := l.log.Entry(3)
	if err != nil {
		t.Fatal(err)
	}
	segment := filepath.Join(l.dir.LogPath(), "00000001.wal")
	b, err := os.ReadFile(segment)
	if err == nil {
		err = vfs.FlipBit(vfs.OS{}, segment, 8*int64(bytes.Index(b, e.Payload)))
	}
	if err != nil {
		t.Fatal(err)
	}
	spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), "flip")
	scrubDerived(t, l)
	if got := query(t, l, past); got != want {
		t.Errorf("the past is\n%swant\n%s", got, want)
	}
	// The rebuild goes on as soon as the log has the archive's entries in memory. The repairer
	// rewrites the segment in its own goroutine, and until then the log is rightly called damaged.
	testcluster.Await(t, "the repairs of the state and the log", func() bool {
		return l.storageReport().Repaired >= 2
	})
	if r := l.storageReport(); r.Damage != "" || r.Found != 2 || r.Repaired != 2 {
		t.Errorf("%+v", r)
	}
}
