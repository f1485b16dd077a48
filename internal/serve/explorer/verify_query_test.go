//go:build integration

package explorer_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/serve/gateway"
)

// TestBrowserVerifiesQueries: the page shows the rows of a query receipt, as text, only if they are
// proven.
func TestBrowserVerifiesQueries(t *testing.T) {
	b := openBrowser(t)
	site := serve(t, gateway.Options{})
	r, err := site.ledger.QueryReceipt(t.Context(), juno.Query{
		Text: "SELECT :note AS note, NULL AS missing, 412 AS n",
		Args: []juno.Arg{juno.Named("note", juno.TextValue("<b>x</b>\u202e"))},
	})
	if err != nil {
		t.Fatal(err)
	}
	text, err := juno.FormatQueryReceipt(r)
	if err != nil {
		t.Fatal(err)
	}
	b.open(site.URL + "/verify")
	b.drop(string(text))
	b.await(`!!document.querySelector("#verdict .badge.good")`)
	got := eval[string](b,
		`[...document.querySelectorAll("#verdict td:not(#recheck *)")].map(c => c.textContent)+""`)
	if want := `<b>x</b>\u202e,NULL,412`; got != want {
		t.Errorf("the cells are %q, want %q", got, want)
	}
	b.drop(strings.Replace(string(text), `"412"`, `"912"`, 1))
	b.await(`!!document.querySelector("#verdict .badge.bad") &&
		!document.querySelector("#verdict table")`)
}

// TestBrowserRechecks follows the link from a receipt to the entry that has changed its rows.
func TestBrowserRechecks(t *testing.T) {
	b := openBrowser(t)
	r, receipt := serveMarch(t)
	b.open(r.site.URL + "/verify")
	b.drop(string(receipt))
	b.await(`document.querySelector("#recheck .badge")?.textContent === "Still true"`)
	r.site.submit(t, "bank", marchEntry)
	b.drop(string(receipt))
	b.await(`document.querySelector("#recheck .badge")?.textContent === "Changed"`)
	// A click would let the next expression run in a page that is still loading.
	b.open(eval[string](b, `document.querySelector("#recheck td.index a").href`))
	b.await(`location.pathname === "/entries/6" && document.body.textContent.includes("late")`)
}

// drop chooses a file with a text on the page Verify.
func (b *browser) drop(receipt string) {
	quoted, _ := json.Marshal(receipt)
	eval[any](b, fmt.Sprintf(`(() => {
		const given = new DataTransfer(), input = document.querySelector("#evidence");
		given.items.add(new File([%s], "receipt.json"));
		input.files = given.files;
		input.dispatchEvent(new Event("change", {bubbles: true}));
	})()`, quoted))
}
