package restore

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/admin/backup"
	"juno/internal/archive/statecopy"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/test/testenv"
	"juno/verify/files"
)

// aged is a running ledger with random payments, which has dropped entries if log_kept lets it.
type aged struct {
	*books
	vault string
	// past has some entries from all parts of the history.
	past []juno.Index
}

func newAged(t *testing.T, kept datadir.LogKept, seed uint64) *aged {
	path, random := filepath.Join(t.TempDir(), "books"), rand.New(rand.NewPCG(seed, 0))
	must(datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 100}))
	a, settings := &aged{}, fmt.Sprintln("log_kept =", kept)
	if kept == datadir.KeepUnarchived {
		a.vault = t.TempDir()
		settings += fmt.Sprintln("archive =", a.vault)
	}
	must(0, os.WriteFile(filepath.Join(path, "juno.conf"), []byte(settings), 0o600))
	start := func() {
		l := must(node.Open(path, node.Options{SegmentBytes: 4 << 10}))
		t.Cleanup(func() { _ = l.Close() })
		a.books = &books{l, t, path}
	}
	start()
	a.submit("CreateCurrency USD 2", `Open "a" floor none`, `Open "b"`, `Open "c"`)
	for range 8 {
		texts := make([]string, 60+random.IntN(40))
		for i := range texts {
			texts[i] = fmt.Sprintf(`Post memo "%x" debit "%c" %d USD, credit "%c" %[3]d USD`,
				random.Uint64(), 'a'+random.IntN(2), 1+random.IntN(99), 'b'+random.IntN(2))
		}
		a.submit(texts...)
		a.past = append(a.past, a.Head().Index)
		must(a.Snapshot(t.Context(), nil))
	}
	if a.vault != "" {
		a.archive(a.vault)
		must(0, a.Directory().SetArchived(datadir.Archived{To: a.Head().Pos}))
	}
	must(0, a.Close())
	start() // a start drops what it may
	a.submit(`Post debit "a" 1 USD, credit "c" 1 USD`)
	if (a.Dropped() >= a.past[0]) == (kept == datadir.KeepAll) {
		t.Fatalf("the log has dropped the entries up to %d", a.Dropped())
	}
	return a
}

func (a *aged) submit(texts ...string) {
	must(must(a.Client("operator")).SubmitEach(a.t.Context(), texts, juno.Batch, nil))
	must(a.Certified(a.t.Context()))
}

const balancesAsOf = "SELECT name, balance FROM accounts AS OF %d ORDER BY name"

// answers returns the rows or the error of some queries, for each entry of the past up to last.
func (a *aged) answers(l *node.Ledger, last juno.Index) map[string]string {
	all := map[string]string{}
	for _, at := range slices.Concat(a.past, []juno.Index{last}) {
		for _, format := range []string{
			balancesAsOf,
			"SELECT count(*), sum(amount) FROM transfers WHERE log_index <= %d",
			"SELECT count(*), min(log_index), max(log_index) FROM log WHERE log_index <= %d",
		} {
			if text := fmt.Sprintf(format, at); at <= last {
				all[text] = rowsOf(a.t, l, juno.Query{Text: text})
			}
		}
	}
	return all
}

func rowsOf(t *testing.T, l *node.Ledger, q juno.Query) string {
	rows, err := l.Query(t.Context(), q)
	if err != nil {
		return "error: " + err.Error()
	}
	defer rows.Close()
	var text strings.Builder
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		fmt.Fprintln(&text, row)
	}
	if rows.Err() != nil {
		return "error: " + rows.Err().Error()
	}
	return text.String()
}

// wantSame requires that a copy verifies, and answers like the original up to an entry.
func (a *aged) wantSame(kind, path string, last juno.Index) {
	a.t.Helper()
	v := must(files.Directory(a.t.Context(), path, anyLedgerAndState))
	if !v.Verified() {
		a.t.Errorf("%s: %s", kind, v.Problem())
	}
	l := must(node.OpenReader(path, node.Options{}))
	defer l.Close()
	got, want := a.answers(l, last), a.answers(a.Ledger, last)
	for _, query := range slices.Sorted(maps.Keys(want)) {
		if strings.Contains(query, "accounts") && strings.HasPrefix(want[query], "error") {
			a.t.Fatalf("the original fails %s: %s", query, want[query])
		}
		if got[query] != want[query] {
			a.t.Errorf("%s: %s: got %s, want %s", kind, query, got[query], want[query])
			return
		}
	}
}

func (a *aged) backup(source string) (string, error) {
	path := filepath.Join(a.t.TempDir(), "backup")
	_, _, err := backup.Run(a.t.Context(), source, path, nil, func(text string) { a.t.Log(text) })
	return path, err
}

func (a *aged) restore(source string, edit func(*Options)) (string, error) {
	path, o := filepath.Join(a.t.TempDir(), "copy"), from(source, 0)
	if edit != nil {
		edit(&o)
	}
	_, err := Run(a.t.Context(), path, o)
	return path, err
}

func TestEveryCopyAnswersLikeItsOriginal(t *testing.T) {
	testenv.Slow(t)
	for seed, kept := range []datadir.LogKept{
		datadir.KeepAll, datadir.KeepUncertified, datadir.KeepUnarchived,
	} {
		t.Run(string(kept), func(t *testing.T) {
			t.Parallel()
			a := newAged(t, kept, uint64(seed))
			a.checkCopies(kept == datadir.KeepUncertified)
		})
	}
}

// A node drops entries that its state has synced, but may not have moved to its tables yet.
func TestReaderOfARunningNodeHasItsHistory(t *testing.T) {
	testenv.Slow(t)
	a := newAged(t, datadir.KeepUncertified, 1)
	for flushed := a.Head().Index; a.Dropped() <= flushed; {
		a.submit(slices.Repeat([]string{`Post debit "a" 1 USD, credit "c" 1 USD`}, 100)...)
		must(a.Snapshot(t.Context(), nil))
	}
	a.wantSame("the running original", a.path, a.Head().Index)
}

// checkCopies makes every kind of copy. unlogged says that only the state has the early history.
func (a *aged) checkCopies(unlogged bool) {
	last, monday := a.Head().Index, must(a.backup(a.path))
	updates := func(o *Options) { o.Import.Update = true }
	copies := map[string]string{
		"backup":                 monday,
		"backup of a backup":     must(a.backup(monday)),
		"restore of the backup":  must(a.restore(monday, nil)),
		"restore of the running": must(a.restore(a.path, nil)),
		"first update":           must(a.restore(a.path, updates)),
	}
	copies["restore of a restore"] = must(a.restore(copies["first update"], nil))
	if a.vault != "" {
		copies["restore of the archive"] = must(a.restore(a.archive(a.vault), nil))
	} else if !unlogged {
		copies["restore of an archive"] = must(a.restore(a.archive(a.t.TempDir()), nil))
	}
	export := filepath.Join(a.t.TempDir(), "export")
	if _, err := a.Export(a.t.Context(), export, true); (err != nil) != unlogged {
		a.t.Errorf("export of the whole history: %v", err)
	} else if err == nil {
		copies["restore of an export"] = must(a.restore(export, nil))
	}
	for kind, path := range copies {
		a.wantSame(kind, path, last)
	}

	// The state of the source fits neither an earlier point nor another identity.
	point := a.past[len(a.past)-1]
	for kind, edit := range map[string]func(*Options){
		"point":   func(o *Options) { o.To.Index = point },
		"sandbox": func(o *Options) { o.Sandbox = true },
	} {
		path, err := a.restore(monday, edit)
		if lacks := errors.As(err, new(*lacksHistory)); lacks != unlogged || err != nil && !lacks {
			a.t.Errorf("%s: %v", kind, err)
		} else if lacks {
			must(a.restore(monday, func(o *Options) { edit(o); o.AcceptLoss = true }))
		} else {
			a.wantSame(kind, path, point)
		}
	}

	// Older copies get the newer entries, and keep their history.
	a.submit(`Post debit "a" 2 USD, credit "b" 2 USD`)
	for _, kind := range []string{"backup of a backup", "first update"} {
		o := from(a.path, 0)
		updates(&o)
		must(Run(a.t.Context(), copies[kind], o))
		a.wantSame("update of the "+kind, copies[kind], a.Head().Index)
	}
	newer := func(o *Options) { o.Sources = append(o.Sources, a.path) }
	a.wantSame("restore with newer entries", must(a.restore(monday, newer)), a.Head().Index)

	// A backup does not depend on the archive, and a restored ledger goes on with its history.
	if a.vault != "" {
		must(0, os.Rename(a.vault, a.vault+".away"))
	}
	path := must(a.restore(monday, nil))
	must(0, os.WriteFile(filepath.Join(path, "juno.conf"), nil, 0o600))
	resumed := must(node.OpenFor(takeover.Promote, path, node.Options{}))
	defer resumed.Close()
	q := juno.Query{Text: fmt.Sprintf(balancesAsOf, a.past[0])}
	if got, want := rowsOf(a.t, resumed, q), rowsOf(a.t, a.Ledger, q); got != want {
		a.t.Errorf("the restored ledger has %s, want %s", got, want)
	}
}

func TestCopiesOfAnUnusableState(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	a := newAged(t, datadir.KeepUncertified, 7)
	foreign := must(a.backup(newAged(t, datadir.KeepUncertified, 8).path))
	for name, spoil := range map[string]func(state string) error{
		"missing": os.RemoveAll,
		"of another ledger": func(state string) error {
			return errors.Join(os.RemoveAll(state), os.CopyFS(state, os.DirFS(foreign+"/state")))
		},
		"damaged": func(state string) error {
			table := must(filepath.Glob(state + "/*.sst"))[0]
			content := must(os.ReadFile(table))
			content[len(content)/3] ^= 1
			return os.WriteFile(table, content, 0o600)
		},
	} {
		source := must(a.backup(a.path))
		must(0, spoil(filepath.Join(source, "state")))
		if _, err := a.backup(source); err == nil || !strings.Contains(err.Error(), "would lack") {
			t.Errorf("%s: backup: %v", name, err)
		}
		if _, err := a.restore(source, nil); !errors.As(err, new(*lacksHistory)) {
			t.Errorf("%s: restore: %v", name, err)
		}
		must(a.restore(source, func(o *Options) { o.AcceptLoss = true }))
		other := func(o *Options) { o.Sources = append(o.Sources, a.path) }
		a.wantSame(name+", with another source", must(a.restore(source, other)), a.Head().Index)
	}

	// A backup of an earlier release has neither a state nor the mark.
	old := must(a.backup(a.path))
	must(0, errors.Join(os.RemoveAll(old+"/state"), os.Remove(old+"/"+statecopy.MarkName)))
	must(a.restore(must(a.backup(old)), nil))
}

func TestCopiesHaveTheRetainedLogs(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	a := &aged{books: newBooks(t)}
	retained := must(a.backup(a.path))
	a.pay(30)
	node := must(a.restore(a.export(false), nil))
	must(0, os.CopyFS(node+"/history/1-4", os.DirFS(retained)))
	monday := must(a.backup(node))
	for _, path := range []string{monday, must(a.restore(monday, nil))} {
		v := must(files.Directory(t.Context(), path+"/history/1-4", anyLedger))
		if !v.Verified() {
			t.Errorf("%s: %s", path, v.Problem())
		}
	}
}
