package explorer_test

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
)

func TestFind(t *testing.T) {
	r := servePending(t, gateway.Options{})
	r.site.submit(t, "bank", `Post ref "7" id "pay-1" debit "ann" 1 USD, credit "shop" 1 USD`)
	last := fmt.Sprint("/entries/", r.site.ledger.Head().Index)
	for query, want := range map[string]string{
		"top": "/entries/4", "auth": "/entries/5", "m": "/entries/15", "pay-1": last,
		"4.0": "/entries/4", "%237": "/entries/7", "HO": "/account?name=shop",
		"7": "/find?q=7", "pay-1&at=9": "/find?q=pay-1&at=9",
	} {
		if status, _, led := r.get("/find?q=" + query); status != http.StatusOK || led != want {
			t.Errorf("%s: status %d at %s, want %s", query, status, led, want)
		}
	}
	r.says(map[string][]string{
		"/find?q=7":    {fmt.Sprint("Entry 7 7 Reference 7 ", r.site.ledger.Head().Index)},
		"/find?q=sh":   {"Account cash Account shop"},
		"/find?q=a%25": {"No entry, reference", "Search in memos"},
	})
}

func TestFindHidesNoAccount(t *testing.T) {
	r := servePending(t, gateway.Options{})
	r.site.submit(t, "bank", `Group { Open "Room 12"; Open "petty cash"; Open "ΟΔΟΣ"; `+
		`Post ref "hop" debit "ann" 1 USD, credit "shop" 1 USD }`)
	r.says(map[string][]string{
		"/find?q=hop":                        {"Reference hop", "Account shop"},
		"/find?q=12":                         {"Entry 12 12 Account Room 12"},
		"/find?q=cash":                       {"Account cash Account petty cash"},
		"/find?q=" + url.QueryEscape("οδος"): {"ΟΔΟΣ"},
	})
}

func TestFindMemoOfPendingEntry(t *testing.T) {
	r := servePending(t, gateway.Options{})
	const lines = ` pending debit "ann" 1 USD, credit "shop" 1 USD`
	others := make([]string, 120) // more than a page, with earlier references
	for i := range others {
		others[i] = fmt.Sprintf(`Post ref "a%d"`, i) + lines
	}
	r.site.submit(t, "bank", "Group { "+strings.Join(others, "; ")+" }")
	r.site.submit(t, "bank", `Post ref "zoo" memo "An Okapi"`+lines)
	const search = "/pending?state=all&text=okapi"
	if _, page, _ := r.get("/find?q=okapi"); !strings.Contains(page, "state=all&amp;text=okapi") {
		t.Errorf("no link to %s in\n%s", search, page)
	}
	want := []string{"zoo An Okapi pending", "!a0 pending"}
	r.says(map[string][]string{search: want, search + "&account=shop": want})
	if rows := r.download(search); len(rows) != 2 {
		t.Errorf("the file has %q, want the two postings of zoo", rows)
	}
}

func TestFindInAnyCase(t *testing.T) {
	r := servePending(t, gateway.Options{})
	post := func(clauses string) string {
		r.site.submit(t, "bank", "Post "+clauses+` debit "ann" 1 USD, credit "shop" 1 USD`)
		return fmt.Sprint("/entries/", r.site.ledger.Head().Index)
	}
	invoice, coded := post(`ref "INV-2001" id "Pay-Ü7"`), post(`tag "code" "Chq.88"`)
	other := post(`ref "Inv-2001"`)
	for query, want := range map[string]string{
		"INV-2001": invoice, "Inv-2001": other, "pay-%C3%BC7": invoice, "Chq.88": coded,
		"CHQ.88": coded, "chqx88": "/find?q=chqx88", "inv-200": "/find?q=inv-200",
	} {
		if _, _, led := r.get("/find?q=" + query); led != want {
			t.Errorf("%s leads to %s, want %s", query, led, want)
		}
	}
	r.says(map[string][]string{"/find?q=inv-2001": {"Reference INV-2001", "Reference Inv-2001"}})
}
