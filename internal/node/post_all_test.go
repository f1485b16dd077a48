package node

import (
	"errors"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
)

func TestPostAll(t *testing.T) {
	path := t.TempDir()
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}}); err != nil {
		t.Fatal(err)
	}
	ledger, err := Open(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	bank, err := ledger.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	_, err = bank.SubmitEach(t.Context(), []string{
		"CreateCurrency USD 2", `Open "a"`, `Open "b"`, "AdjustAccount a 3 USD",
	}, juno.Batch, nil)
	if err != nil {
		t.Fatal(err)
	}
	one, _ := juno.ParseAmount("1")
	for _, c := range []struct {
		references, message string
		code                juno.Code
		replayed            bool
	}{
		{references: "p,q,r,s", code: juno.CodeFunds, message: "entries[3]: "},
		{references: "p,\x00", code: juno.CodeSyntax, message: "entries[1]: reference"},
		{references: "p,q"},
		{references: "p,q", replayed: true},
		{references: "r,q", code: juno.CodeReference, message: "entries[1]: "},
		{references: ""},
		{references: "", code: juno.CodeFunds, message: "entries[0]: "},
	} {
		var entries []juno.JournalEntry
		for reference := range strings.SplitSeq(c.references, ",") {
			entries = append(entries, juno.JournalEntry{
				Reference: reference, NoReference: true,
				Postings: []juno.Posting{
					{Account: "a", Side: juno.Debit, Amount: one, Currency: "USD"},
					{Account: "b", Side: juno.Credit, Amount: one, Currency: "USD"},
				},
			})
		}
		outcomes, err := bank.PostAll(t.Context(), entries)
		r, refused := errors.AsType[*juno.RefusalError](err)
		if c.code != "" && (!refused || r.Code != c.code ||
			!strings.HasPrefix(r.Message, c.message)) {
			t.Errorf("%q: %v, want %s %s", c.references, err, c.code, c.message)
		}
		if c.code == "" && (err != nil || outcomes[0].Replayed != c.replayed) {
			t.Errorf("%q: %+v, %v", c.references, outcomes, err)
		}
	}
}
