package node

import (
	"errors"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
)

func TestCallReadsBackItsArguments(t *testing.T) {
	const name, memo = `a'"\;}$1`, "\"\n##CODE(f) ;"
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx, dir := t.Context(), filepath.Join(t.TempDir(), "books")
	check(datadir.Create(dir, datadir.Options{Clients: []string{"shop"}}))
	ledger, err := Open(dir, Options{})
	check(ledger, err)
	defer ledger.Close()
	shop, err := ledger.Client("shop")
	check(shop, err)
	check(shop.Call(ctx, "Group { Open ?1 floor none; Open 'b'; "+
		"Post ref ?1 memo ?2 run transfer!(?1, 'b', 'XXX', ?3) }",
		juno.TextValue(name), juno.TextValue(memo), juno.IntegerValue(2)))
	found, err := shop.LookupAll(ctx, name)
	if err != nil || len(found) != 1 || found[0].Memo != memo ||
		found[0].Postings[0].Account != name {
		t.Fatalf("got %+v, %v", found, err)
	}
	check(shop.Call(ctx, "transfer!(?, 'b', 'XXX', 1)", juno.TextValue(name)))
	o, err := shop.Call(ctx, "SetAccount 'b' status ?", juno.TextValue("frozen floor none"))
	if _, refused := errors.AsType[*juno.RefusalError](err); !refused || o.Index != 0 {
		t.Errorf("an invalid status: %+v, %v", o, err)
	}
	entry := juno.JournalEntry{ID: "p-1", Postings: found[0].Postings}
	if o, err = shop.Post(ctx, entry); err != nil {
		t.Fatalf("an entry with an id: %+v, %v", o, err)
	}
	entry.ID = "17.0"
	if _, err := shop.Post(ctx, entry); err == nil {
		t.Error("a position was accepted as an id")
	}
}
