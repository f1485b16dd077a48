package explorer_test

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

func serveJournal(t *testing.T) *site {
	s := serveEmpty(t, gateway.Options{})
	var many []string
	for i := range 60 {
		many = append(many, fmt.Sprintf(`Post ref "n%d" debit "assets:bank" 0 USD`, i))
	}
	for _, text := range []string{
		"CreateCurrency USD 2",
		`Group { Open "assets:bank" kind asset floor none; Open "income:sales" kind income; ` +
			`Open "tax" kind liability ceiling 500 USD tag "form" "VAT" }`,
		"Group { " + strings.Join(many, "; ") + " }",
		`Post ref "inv-17" date 2025-12-31 memo "<b>Repairs" tag "order" "17" ` +
			`debit "assets:bank" 108 USD, credit "income:sales" 100 USD, credit "tax" 8 USD`,
		`Post by "ben" ref "inv-18" debit "assets:bank" 5 USD, credit "income:sales" 5 USD`,
		`Reverse "inv-18" memo "Billed twice"`,
		`SetAccount "tax" status frozen`,
	} {
		s.submit(t, "bank", text)
	}
	return s
}

func TestJournalPages(t *testing.T) {
	s := serveJournal(t)
	for path, wants := range map[string][]string{
		"/entries/5": {
			"Date 2025-12-31 Reference inv-17 Memo &lt;b&gt;Repairs",
			"assets:bank 108.00 USD income:sales 100.00 USD tax 8.00 USD",
		},
		"/entries/6":                {"Reversed in entry 7", "Client bank Caller ben"},
		"/entries/7":                {"Reverses 6", "income:sales 5.00 USD"},
		"/entries/4":                {"n19 ", "All postings"},
		"/journal":                  {"2025-12-31 &lt;b&gt;Repairs order: 17 Entry 5", "n13 "},
		"/journal?before=4.13":      {"n12 ", "n0 "},
		"/journal?reference=inv-18": {"by entry 7 Entry 6 by bank for ben , reference inv-18"},
		"/accounts":                 {"assets:bank USD 108.00 asset open", "liability frozen"},
		"/account?name=assets:bank": {"USD 108.00 -108.00", "-5.00 108.00 USD", "Billed twice"},
		"/account?name=tax":         {"500.00", "Kind liability"},
		"/chart?name=assets:bank&currency=USD&from=7": {"[108,108]"},
	} {
		answer, err := s.Client().Get(s.URL + path)
		if err != nil {
			t.Fatal(err)
		}
		page, err := io.ReadAll(answer.Body)
		answer.Body.Close()
		text := words(string(page))
		for _, want := range wants {
			if err != nil || !strings.Contains(text, want) {
				t.Errorf("%s: %v, want %q in\n%s", path, err, want, text)
			}
		}
	}
}

// TestPagesOfDo compares the pages of two ledgers with the same payment: plain, and made by Do.
func TestPagesOfDo(t *testing.T) {
	testenv.Slow(t)
	const pay = "rent##CODEtransfer(ann->bob, 12.50 USD)"
	own := regexp.MustCompile(`[0-9a-f]{16,}|Bytes \d+`) // keys, hashes and sizes differ
	pages := func(text string) map[string]string {
		s, all := serveEmpty(t, gateway.Options{}), make(map[string]string)
		for _, text := range []string{
			"CreateCurrency USD 2", `Group { Open "ann" floor none; Open "bob" }`, text,
		} {
			s.submit(t, "bank", text)
		}
		for _, path := range []string{
			"/entries/4", "/journal", "/accounts", "/account?name=ann", "/account?name=bob",
		} {
			answer, err := s.Client().Get(s.URL + path)
			if err != nil {
				t.Fatal(err)
			}
			page, err := io.ReadAll(answer.Body)
			if answer.Body.Close(); err != nil {
				t.Fatal(err)
			}
			_, content, _ := strings.Cut(string(page), "<main")
			content, _, _ = strings.Cut(content, "</main>")
			all[path] = own.ReplaceAllString(words(content), "")
		}
		return all
	}
	keyed, group := pages(`Group key "k" { Do "`+pay+`" }`), pages(`Group { Do "`+pay+`" }`)
	for path, want := range pages(pay) {
		if !strings.Contains(want, "12.50") && !strings.Contains(want, "rent") {
			t.Errorf("%s does not show the plain payment: %s", path, want)
		}
		if keyed[path] != want {
			t.Errorf("%s with a key:\n got %s\nwant %s", path, keyed[path], want)
		}
		if path == "/entries/4" { // shows a group without a key as it was sent, with its postings
			want = "Memo rent Postings Account Debit Credit Currency ann 12.50 USD bob 12.50 USD"
		}
		if !strings.Contains(group[path], want) {
			t.Errorf("%s in a group:\n got %s\nwant %s", path, group[path], want)
		}
	}
}
