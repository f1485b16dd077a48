package explorer_test

import (
	"fmt"
	"net/http"
	"testing"

	"juno/gateway"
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
		"/find?q=7":    {"Entry 7 Reference 7"},
		"/find?q=sh":   {"Account cash Account shop"},
		"/find?q=a%25": {"No entry, reference", "Search in memos"},
	})
}
