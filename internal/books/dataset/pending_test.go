package dataset

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/node"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// reopenAt opens the ledger on a clock that stands still, which ends what is due by then.
func (b *books) reopenAt(now time.Time) {
	b.t.Helper()
	if err := b.Close(); err != nil {
		b.t.Fatal(err)
	}
	clock := func() juno.Millis { return juno.Millis(now.UnixMilli()) }
	ledger, err := node.Open(b.dir.Path, node.Options{Clock: clock})
	if err != nil {
		b.t.Fatal(err)
	}
	b.t.Cleanup(func() { _ = ledger.Close() })
	b.Ledger = ledger
	if b.bank, err = ledger.Client("bank"); err != nil {
		b.t.Fatal(err)
	}
}

// A dataset that is continued after each command has the rows of one that is written at the end.
func TestPendingEntries(t *testing.T) {
	testenv.Slow(t)
	b, stepwise := openBooks(t), storeOf(t, vfs.NewMem())
	const pay = ` debit "alice" 50 XXX, credit "bob" 50 XXX`
	for _, text := range []string{
		`Post ref "a" tag "k" "old" pending` + pay,
		`Capture "a" ref "c" amount 30 XXX keep`,
		`Tag "c" "k" "same file"`,
		`Post ref "rent" pending for 1 hour then capture` + pay,
		`Post ref "x" pending for 1 hour` + pay,
		`Reverse "c" ref "back" amount 10 XXX`,
		`Tag "c" "k" "later file"`,
		"",
		`Group { Reverse "rent" ref "undo"; Adjust "a" amount 5 XXX }`,
	} {
		if text == "" {
			b.reopenAt(time.Now().Add(2 * time.Hour))
		} else {
			b.submit(text)
		}
		b.update(stepwise)
	}
	atOnce := storeOf(t, vfs.NewMem())
	for _, c := range []struct{ table, columns, want string }{
		{
			"journal", "reference tags captures_reference captures_actor",
			`[c {"k":"old"} a bank] [back <null> <null> <null>] [rent <null> rent bank] ` +
				`[undo <null> <null> <null>]]`,
		},
		{"transfers", "reference amount", "[c 30] [back 10] [rent 50] [undo 50]]"},
		{
			"pending_entries", "reference state scheduled amount captured released",
			"[[a pending 0 5 30 0] [rent captured 1 0 50 0] [x expired 0 0 0 50]]",
		},
		{"pending_postings", "reference side released", "[x D 50] [x C 50]]"},
	} {
		columns := strings.Fields(c.columns)
		got := fmt.Sprint(cells(t, stepwise, b.update(stepwise), c.table, columns...))
		whole := fmt.Sprint(cells(t, atOnce, b.update(atOnce), c.table, columns...))
		if !strings.HasSuffix(got, c.want) || got != whole {
			t.Errorf("%s has %s, or written at once %s; want %s", c.table, got, whole, c.want)
		}
	}
	if got := problem(t, stepwise, Checks{Against: b}); got != "" {
		t.Error(got)
	}

	// Nobody can leave the pending entries out of a dataset that is not signed.
	o := b.options(storeOf(t, vfs.NewMem()))
	o.Ledger, o.Key = withoutPending{b, false}, nil
	if _, err := Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	got := problem(t, o.To, Checks{Against: b})
	if !strings.Contains(got, "lacks the table pending_entries") {
		t.Errorf("got %q", got)
	}
}

// withoutPending is a ledger whose pending entries are empty. If released is set, its journal also
// has only the columns of release 0.3.0, so that it yields the files of that release.
type withoutPending struct {
	*books
	released bool
}

func (b withoutPending) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	switch {
	case b.released && strings.Contains(q.Text, "captures_reference"):
		q.Text = beforeAtomic[journalTable]
	case strings.Contains(q.Text, "FROM pending_entries"):
		q.Text = "SELECT 1 WHERE FALSE"
	}
	return b.books.Query(ctx, q)
}

// Full files of the journal without the columns of captures verify and stay, also after an update.
func TestJournalWithoutCaptures(t *testing.T) {
	b := openBooksWithRules(t, juno.RulesJournal)
	b.submit(`Post tag "k" "v" debit "alice" 1 XXX, credit "bob" 1 XXX`)
	o := b.options(storeOf(t, vfs.NewMem()))
	o.Ledger = withoutPending{b, true}
	old, err := Update(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	for _, against := range []Ledger{o.Ledger, b} {
		if got := problem(t, o.To, Checks{Against: against}); got != "" {
			t.Error(got)
		}
	}
	b.pay(1)
	m := b.update(o.To)
	if !slices.Contains(m.Files, old.Files[old.find("journal/000000000001.parquet")]) {
		t.Error("a full file was written again")
	}
	if got := problem(t, o.To, Checks{Against: b}); got != "" {
		t.Error(got)
	}
}
