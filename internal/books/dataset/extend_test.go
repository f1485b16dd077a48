package dataset

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// meter counts the entries and the rows of pending entries that queries ask a ledger for, where
// each entry is a hold.
type meter struct {
	*books
	entries, holds atomic.Int64
}

func (m *meter) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if strings.HasSuffix(q.Text, "log_index < ?") {
		m.entries.Add(q.Args[1].Value.Integer - q.Args[0].Value.Integer)
	}
	if q.Text == "SELECT * FROM pending_entries" {
		m.holds.Add(int64(q.At))
	}
	return m.books.Query(ctx, q)
}

// metered updates a dataset with files of some entries.
func (b *books) metered(to objects.Store, entries uint64) (*Manifest, *meter) {
	b.t.Helper()
	o, used := b.options(to), &meter{books: b}
	o.Ledger, o.EntriesPerFile = used, entries
	m, err := Update(b.t.Context(), o)
	if err != nil {
		b.t.Fatal(err)
	}
	return m, used
}

// post makes n entries with a clause, in one batch.
func (b *books) post(n int, clause string) {
	b.t.Helper()
	texts := make([]string, n)
	for i := range texts {
		texts[i] = fmt.Sprintf(`Post ref "%d/%d" %s debit "alice" 1 XXX, credit "bob" 1 XXX`,
			b.Head().Index, i, clause)
	}
	all, err := b.bank.SubmitEach(b.t.Context(), texts, juno.Batch, nil)
	if err != nil || all[n-1].Result.Status != juno.StatusOK {
		b.t.Fatal(all, err)
	}
}

func TestUpdatesQueryOnlyNewEntriesAndGiveTheSameBytes(t *testing.T) {
	testenv.Slow(t)
	if testing.Short() {
		t.Skip("the others notice each rule")
	}
	const entries = 1000
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	var head juno.Index
	// Holds leave ranges of most tables without a row.
	for _, step := range []struct {
		n      int
		clause string
	}{{300, `memo "m"`}, {2, ""}, {250, "pending"}, {2, "pending"}, {250, ""}, {300, ""}, {2, ""}} {
		b.post(step.n, step.clause)
		got, used := b.metered(to, entries)
		const optional = 1 // the table callers
		tables := int64(len(Tables) + optional)
		if want := int64(got.Head.Index-head) * tables; used.entries.Load() != want {
			t.Errorf("after entry %d, %d were queried; want %d", head, used.entries.Load(), want)
		}
		head = got.Head.Index
		want, _ := b.metered(storeOf(t, vfs.NewMem()), entries)
		if !slices.Equal(got.Files, want.Files) {
			t.Fatalf("updated:\n%v\nwritten at once:\n%v", got.Files, want.Files)
		}
		if wrong := problem(t, to, Checks{Against: b}); wrong != "" {
			t.Fatal(wrong)
		}
	}
}

func TestAnUpdateSignsNoChangedFile(t *testing.T) {
	const name, entries = "log/000000000001.parquet", 100
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.tables = []string{"log"}
	b.metered(to, entries)
	shorter := content(t, to, name)
	for _, change := range []func(){
		func() {},
		func() { replace(t, to, name, shorter) },
		func() { replace(t, to, name, make([]byte, 1<<16)) },
		func() { _ = to.Remove(t.Context(), name) },
	} {
		change()
		b.pay(1)
		b.metered(to, entries)
		if wrong := problem(t, to, Checks{}); wrong != "" {
			t.Fatal(wrong)
		}
	}
}

func TestAFirstRunWritesEachHoldAFewTimes(t *testing.T) {
	testenv.Slow(t)
	const holds = 300
	b := openBooks(t)
	b.tables = []string{"log"}
	b.post(holds, "pending")
	to := storeOf(t, vfs.NewMem())
	if _, used := b.metered(to, 10); used.holds.Load() > 3*holds {
		t.Errorf("%d rows were written for %d holds", used.holds.Load(), holds)
	}
	if wrong := problem(t, to, Checks{Against: b}); wrong != "" {
		t.Error(wrong)
	}
}
