package oracle

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"juno"
)

// shop has twenty sales of 100 and twenty rents of 30, and three claims of which one is approved.
func shop() []string {
	all := []string{
		"CreateCurrency EUR 2", "CreateCurrency USD 2", "Price 2025-01-01 USD 0.8 EUR",
		"Price 2025-06-01 USD 0.9 EUR", `Open "bank" floor none`, `Open "sales" kind income`,
		`Open "rent" kind expense floor none`, `Open "due"`,
	}
	for day := 1; day <= 20; day++ {
		post := fmt.Sprintf("Post date 2025-01-%02d ", day)
		all = append(all, post+`debit "bank" 100 EUR, credit "sales" 100 EUR`,
			post+`debit "rent" 30 EUR, credit "bank" 30 EUR`)
	}
	for n, flag := range []string{"1", "0", "false"} {
		all = append(all, fmt.Sprintf(`Post ref "c%d" memo "Claim" tag "approved" %q `+
			`debit "bank" 5 EUR, credit "due" 5 EUR`, n, flag))
	}
	return all
}

// TestCorrected holds the right rows of the queries that a release has got wrong.
func TestCorrected(t *testing.T) {
	ledger := openWith(t, shop())
	text, err := os.ReadFile("testdata/corrected.txt")
	check(t, err)
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		want, isAnswer := strings.CutPrefix(line, "\t")
		if !isAnswer {
			continue
		}
		o, warned := cells(t, ledger, juno.Query{Text: lines[i-1]})
		got := cmp.Or(o.message, fmt.Sprint(o.rows))
		if warned {
			got += " with a warning"
		}
		if got != want {
			t.Errorf("%s\n got %s\nwant %s", lines[i-1], got, want)
		}
	}
}

func TestAsOfInsideBatch(t *testing.T) {
	ledger := openWith(t, shop()[:8])
	client, err := ledger.Client("operator")
	check(t, err)
	pay := `Post memo "` + strings.Repeat("x", 200) + `" debit "bank" 1 EUR, credit "due" 1 EUR`
	_, err = client.SubmitEach(t.Context(), slices.Repeat([]string{pay}, 600), juno.Atomic, nil)
	check(t, err)
	for _, from := range []string{
		"accounts AS OF 50 WHERE as_of = 50", "accounts WHERE as_of IN (50, 51)",
		"accounts a JOIN accounts b USING (name, balance, as_of) WHERE b.as_of = 50",
	} {
		o, _ := cells(t, ledger,
			juno.Query{Text: "SELECT balance FROM " + from + " AND name = 'due'"})
		if got, want := fmt.Sprint(o.rows), "[[600]]"; got != want {
			t.Errorf("%s: got %s %s, want %s", from, got, o.message, want)
		}
	}
}
