package importer

import (
	"path/filepath"
	"slices"
	"testing"

	"juno/datadir"
	"juno/embedded"
)

// Such a node still has the balances of every date, so they do not show that entries are missing.
func TestRowsWhoseEntriesTheLogHasDropped(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}, CheckpointEvery: 100})
	if err != nil {
		t.Fatal(err)
	}
	shorten := func(name string) (string, bool) { return "certified", name == "JUNO_LOG_KEPT" }
	ledger, err := embedded.Open(path, embedded.Options{SegmentBytes: 4 << 10, Lookup: shorten})
	if err != nil {
		t.Fatal(err)
	}
	b := &bench{Ledger: ledger, t: t}
	defer func() { _ = b.Close() }()
	b.do("CreateCurrency USD 2", "CreateAccount a", "CreateAccount b", "AdjustAccount a 99 USD")
	b.want(list("id,memo", "5,k,tram"), "", "1 added")
	for imported := b.Head().Index; b.Dropped() < imported; {
		b.do(slices.Repeat([]string{"AdjustAccount a 1 USD"}, 100)...)
	}
	// With the default setting, no more is dropped while the import reads.
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	if ledger, err = embedded.Open(path, embedded.Options{}); err != nil {
		t.Fatal(err)
	}
	b.Ledger = ledger
	b.want(list("memo", "5,tram 6,bus"), "", "1 added, 1 known")
	b.wantCells(received, "11")
	b.want("date,amount,memo\n2026-01-09,5,Fare\n", "account a; match all", "0 added…1 matched")
}
