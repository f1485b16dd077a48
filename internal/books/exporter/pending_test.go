package exporter

import (
	"regexp"
	"testing"
	"time"

	"juno"
	"juno/internal/node"
)

// The books have captures and refunds with their current tags, and nothing that is only reserved.
func TestPendingEntries(t *testing.T) {
	const pay = ` debit "a" 50 USD, credit "b" 50 USD`
	b := newBooks(t)
	b.do([]string{
		"CreateCurrency USD 2", `Group { Open "a" floor none; Open "b" }`,
		`Post ref "auth" memo "Hotel" tag "k" "old" pending` + pay,
		`Group { Post ref "x" pending for 1 hour` + pay +
			`; Capture "auth" ref "c" amount 30 USD }`,
		`Reverse "c" amount 10 USD`, `Tag "c" "k" "new"`,
		`Post ref "rent" memo "Rent" pending for 1 hour then capture` + pay,
	})
	path, later := b.Directory().Path, juno.Millis(time.Now().Add(2*time.Hour).UnixMilli())
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{Clock: func() juno.Millis { return later }})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	const want = "account a account b account sys:issuance " +
		"commodity USD ; scale: 2 commodity XXX ; scale: any " +
		"tag actor tag exact tag log_index tag memo tag ref tag reverses tag k " +
		"Hotel ; actor: bank ; ref: c ; k: new a 30.00 USD b -30.00 USD " +
		"; actor: bank ; reverses: c a -10.00 USD b 10.00 USD " +
		"Rent ; actor: bank ; ref: rent a 50.00 USD b -50.00 USD "
	blanks := regexp.MustCompile(`(\s|; log_index: \d+|\d{4}-\d\d-\d\d)+`)
	if got := blanks.ReplaceAllString(books{ledger, t}.export(), " "); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
