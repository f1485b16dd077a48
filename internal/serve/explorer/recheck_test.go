package explorer_test

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"juno"
	"juno/internal/serve/gateway"
)

const (
	marchSQL   = "SELECT account, currency, net_debit FROM balances('2020-03-31')"
	marchEntry = `Post ref "late" date 2020-03-30 debit "cash" 7 USD, credit "sales" 7 USD`
)

// serveMarch serves books, and returns the receipt of their balances in March.
func serveMarch(t *testing.T) (*reader, []byte) {
	r := serveCommands(t, gateway.Options{}, `Open "cash" floor none`, `Open "sales"`,
		`Post date 2020-03-01 debit "cash" 100 USD, credit "sales" 100 USD`)
	receipt, err := r.site.ledger.QueryReceipt(t.Context(), juno.Query{Text: marchSQL})
	if err != nil {
		t.Fatal(err)
	}
	text, err := juno.FormatQueryReceipt(receipt)
	if err != nil {
		t.Fatal(err)
	}
	return r, text
}

func TestRecheck(t *testing.T) {
	r, receipt := serveMarch(t)
	post := func(body []byte) string {
		answer, err := r.Post(r.site.URL+"/verify", "application/json", bytes.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		defer answer.Body.Close()
		page, _ := io.ReadAll(answer.Body)
		_, section, _ := strings.Cut(string(page), `id="recheck">`)
		return section
	}
	r.site.submit(t, "bank", `Post date 2020-04-01 debit "cash" 5 USD, credit "sales" 5 USD`)
	if page := post(receipt); !strings.Contains(page, "Still true") {
		t.Errorf("after an entry of April:\n%s", page)
	}
	r.site.submit(t, "bank", marchEntry)
	r.site.submit(t, "bank", `Open "later"`)
	page := post(receipt)
	for _, want := range []string{"Changed", "- cash USD 100", "+ cash USD 107", "late"} {
		if !strings.Contains(words(page), want) {
			t.Errorf("%q is not in %s", want, words(page))
		}
	}
	_, entries, _ := strings.Cut(page, "<h3>Entries that")
	if strings.Count(entries, `href="/entries/`) != 1 || !strings.Contains(entries, "/entries/7") {
		t.Errorf("want one link, to entry 7:\n%s", entries)
	}
	page = post(bytes.Replace(receipt, []byte(`"100"`), []byte(`"107"`), 1))
	if !strings.Contains(page, "Not confirmed") || strings.Contains(page, "<table") {
		t.Errorf("a forged receipt:\n%s", page)
	}
}
