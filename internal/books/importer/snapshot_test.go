package importer

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/command/journal"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

// withDropped returns a ledger whose log has dropped the entries that a function has added.
func withDropped(t *testing.T, add func(*bench)) *bench {
	path := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}, CheckpointEvery: 100})
	if err != nil {
		t.Fatal(err)
	}
	shorten := func(name string) (string, bool) { return "certified", name == "JUNO_LOG_KEPT" }
	ledger, err := node.Open(path, node.Options{SegmentBytes: 4 << 10, Lookup: shorten})
	if err != nil {
		t.Fatal(err)
	}
	b := &bench{Ledger: ledger, t: t}
	t.Cleanup(func() { _ = b.Close() })
	b.do("CreateCurrency USD 2", "CreateAccount a", "CreateAccount b", "AdjustAccount a 99 USD")
	add(b)
	for imported := b.Head().Index; b.Dropped() < imported; {
		b.do(slices.Repeat([]string{"AdjustAccount a 1 USD"}, 100)...)
	}
	// With the default setting, no more is dropped while the import reads.
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	if ledger, err = node.Open(path, node.Options{}); err != nil {
		t.Fatal(err)
	}
	b.Ledger = ledger
	return b
}

func TestDroppedEntriesAfterAStatementAreNotInItsBookBalance(t *testing.T) {
	testenv.Slow(t)
	text := march("04,Dues,30,30;05,Sale,45,75")
	for _, later := range []string{
		`Reverse "x" date 2025-04-02`, `Reverse "x" ref "y" date 2025-04-02`,
		`Post date 2025-04-02 debit "assets:bank" 7 USD, credit "sales" 7 USD`,
	} {
		b := withDropped(t, func(b *bench) {
			b.do(`Open "assets:bank" kind asset floor none`, `Open "sales" kind income floor none`)
			b.book("x", "Dues", "03-04", 30)
			b.want(text, ofBank, "1 added")
			b.do(later)
		})
		file, o := b.read(text, ofBank)
		all, err := Reconcile(t.Context(), signed{b, o.As}, file, o.As, o)
		if errors.Join(err, file.Close()) != nil || all[0].Books.String() != "75" {
			t.Errorf("%s: %v, %v", later, all, err)
		}
	}
}

// Such a node still has the balances of every date, so they do not show that entries are missing.
func TestRowsWhoseEntriesTheLogHasDropped(t *testing.T) {
	b := withDropped(t, func(b *bench) { b.want(list("id,memo", "5,k,tram"), "", "1 added") })
	b.want(list("memo", "5,tram 6,bus"), "", "1 added, 1 known")
	b.wantCells(received, "11")
	b.want("date,amount,memo\n2026-01-09,5,Fare\n", "account a; match all", "0 added…1 matched")
}

// withoutReports is a ledger that has too many balances for a report.
type withoutReports struct{ Ledger }

func (w withoutReports) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if strings.Contains(q.Text, "trial_balance_for") {
		return nil, errors.New("too many balances")
	}
	return w.Ledger.Query(ctx, q)
}

func TestDaysThatARestoredLedgerLacks(t *testing.T) {
	b := newWallets(t)
	b.do("CloseBooks ahead none")
	b.do(`Post ref "ahead" date 2999-01-09 debit "a" 5 USD, credit "b" 5 USD`)
	export, path := filepath.Join(t.TempDir(), "books.juno"), filepath.Join(t.TempDir(), "copy")
	if _, err := b.Export(t.Context(), export, false); err != nil {
		t.Fatal(err)
	}
	if _, err := node.Import(t.Context(), export, path, node.ImportOptions{}); err != nil {
		t.Fatal(err)
	}
	restored, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = restored.Close() }()
	reporting := signed{bench: &bench{Ledger: restored, t: t}}
	for _, ledger := range []Ledger{reporting, withoutReports{reporting}} {
		read := &books{
			ctx: t.Context(), ledger: ledger, at: restored.Head().Index, rules: juno.RulesAtomic,
		}
		for date, want := range map[journal.Date]bool{
			20200101: true, 29990109: true, 29990110: false,
		} {
			if got := read.mayLack(date); got != want {
				t.Errorf("%T may lack entries from %s on: %t, want %t", ledger, date, got, want)
			}
		}
	}
}
