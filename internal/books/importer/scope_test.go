package importer

import (
	"strings"
	"testing"

	"juno/internal/books/bookfile"
)

func TestALimitedClientImportsItsBooks(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "acme"`, `SetScope "ann" "acme" "ann"`)
	for _, name := range []string{`"ann:bank"`, `"ann:other"`} {
		b.do(`(create-account! `+name+` (any-of (client-guard "ann") (client-guard "bank")))`,
			`SetAccount `+name+` floor none`)
	}
	const options = "account ann:bank; counter-account ann:other"
	b.want(rows("5", "-2"), options, "2 added")
	ann, _ := b.Client("ann")
	ctx, err := b.AsReader(t.Context(), ann.KeyID())
	if err != nil {
		t.Fatal(err)
	}
	var o Options
	for item := range strings.SplitSeq("currency USD; "+options, "; ") {
		if name, value, _ := strings.Cut(item, " "); o.Set(name, value) != nil {
			t.Fatalf("option %q", item)
		}
	}
	file, err := bookfile.Read(ctx, strings.NewReader(rows("5", "-2", "7")), o.File)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	plan, err := Check(ctx, signed{b, "ann"}, file, "ann", Options{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	// What the bank has imported is not posted again.
	if r, err := plan.Apply(ctx, nil); err != nil || r.Added != 1 || plan.Known != 2 {
		t.Errorf("%+v, %d known, %v", r, plan.Known, err)
	}
}

func TestAHiddenPaymentIDIsRefused(t *testing.T) {
	b := newWallets(t)
	b.do(pay(`id "p"`, 5), `Open "ann" owner "ann"`, "AdjustAccount ann 9 USD",
		`SetScope "ann" "ann"`)
	ann, _ := b.Client("ann")
	ctx, err := b.AsReader(t.Context(), ann.KeyID())
	if err != nil {
		t.Fatal(err)
	}
	for id, refused := range map[string]bool{"p": true, "q": false} {
		text := "date,source,target,amount,currency,payment_id\n2026-01-09,ann,b,5,USD," + id
		file, err := bookfile.Read(ctx, strings.NewReader(text), bookfile.Options{})
		if err != nil {
			t.Fatal(err)
		}
		defer file.Close()
		_, err = Check(ctx, signed{b, "ann"}, file, "ann", Options{}, nil)
		if (err != nil) != refused || refused && !strings.Contains(err.Error(), "E-ID") {
			t.Errorf("%s: %v", id, err)
		}
	}
}
