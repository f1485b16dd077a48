package backend

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"

	"juno"
)

// payoutBooks gives ann two equal sales of 30, the first with two tags and two refunds by bob.
const payoutBooks = `CreateCurrency GBP 2
Open "ann"
Open "bob" floor none
Price 2025-03-01 USD 0.4 GBP
Price 2025-03-02 USD 0.5 GBP
Post ref "s1" date 2025-03-03 tag "order" "1" tag "via" "w" debit "cash" 30 USD, credit "ann" 30 USD
Post ref "s2" date 2025-03-04 tag "order" "2" debit "cash" 30 USD, credit "ann" 30 USD
Post ref "r1" memo "s1" debit "bob" 20 USD, credit "other" 20 USD
Post ref "r2" memo "s1" debit "bob" 5 USD, credit "other" 5 USD
Post ref "g1" debit "cash" 7 GBP, credit "other" 7 GBP
Group { Post tag "seller" "x" debit "cash" 1 USD, credit "other" 1 USD; ` +
	`Post debit "cash" 2 USD, credit "other" 2 USD }`

// TestPayouts runs the statements of testdata/payouts.txt, which describes its format.
func TestPayouts(t *testing.T) {
	b := newPayoutBooks(t)
	text, err := os.ReadFile("testdata/payouts.txt")
	mustSucceed(t, err)
	expand := strings.NewReplacer(
		"PAY ", "INSERT INTO transfers (source, currency, target, amount) ",
		"SHOP", "'cash', 'USD', 'shop'",
		"SALES", "(SELECT * FROM transfers WHERE target = 'ann') t",
		"TAGS", "JOIN journal_tags g USING (log_index, entry)",
		"BOTH", "(VALUES ('shop'), ('other')) v (payee)",
		"TWICE", "(VALUES ('ann'), ('ann')) v (seller)")
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		want, isResult := strings.CutPrefix(line, "\t")
		if !isResult {
			continue
		}
		dialects := []string{juno.DialectJuno, juno.DialectPostgres}
		statement, onlyJuno := strings.CutPrefix(expand.Replace(lines[i-1]), "juno: ")
		if onlyJuno {
			dialects = dialects[:1]
		}
		wantPaid, wantShown, _ := strings.Cut(want, " ")
		for n, dialect := range dialects {
			script, shown := strings.ReplaceAll(statement, "@", fmt.Sprint(dialect, i)), ""
			if (i/2+n)%2 == 0 {
				script = afterAWrite(script)
			}
			paid := b.paidToShop(func() { shown = b.run(script, dialect) })
			if paid != wantPaid || !strings.Contains(shown, wantShown) ||
				(paid == "0") != strings.Contains(shown, "nothing was written") {
				t.Errorf("%s: %s\npays %s, want %s, and shows %s",
					dialect, script, paid, want, shown)
			}
		}
	}
}

// afterAWrite puts a statement into a transaction, in which it reads an uncommitted entry too.
func afterAWrite(statement string) string {
	return "BEGIN; INSERT INTO transfers (source, target, amount, currency) " +
		"VALUES ('cash', 'other', 1, 'USD'); " + statement + "; COMMIT"
}

func TestStoredSumIsChecked(t *testing.T) {
	b := newPayoutBooks(t)
	const (
		due = "SELECT sum(amount) AS due FROM transfers JOIN journal_tags " +
			"USING (log_index, entry) WHERE target = 'ann'"
		pay = " \\gset\nINSERT INTO transfers (source, target, amount, currency) " +
			"VALUES ('cash', 'shop', :due, 'USD');\n"
	)
	for _, c := range []struct{ query, shown, paid string }{
		{due, "no variable was set", "0"},
		{due + " -- a comment\n", "enters sum twice", "0"},
		{due + " AND", "error", "0"},
		{due + " AND key = 'order'", "", "60"},
		{"SET STATEMENT warnings = 'accept' FOR " + due, "enters sum twice", "90"},
	} {
		var shown string
		paid := b.paidToShop(func() { shown = b.pipe(c.query + pay) })
		if paid != c.paid || !strings.Contains(shown, c.shown) ||
			strings.Contains(shown, "rows to write") {
			t.Errorf("%s\npays %s, want %s, and shows %s", c.query, paid, c.paid, shown)
		}
	}
}

func newPayoutBooks(t *testing.T) quotedBooks {
	b := newQuotedBooks(t)
	for command := range strings.Lines(payoutBooks) {
		b.run(command, "")
	}
	return b
}

// paidToShop returns the dollars that the shop receives from some work.
func (b quotedBooks) paidToShop(work func()) string {
	const cents = "SELECT to_integer(coalesce(sum(balance), 0) * 100) FROM accounts " +
		"WHERE name = ? AND currency = 'USD'"
	before := b.count(cents, "shop")
	work()
	return strconv.FormatFloat(float64(b.count(cents, "shop")-before)/100, 'f', -1, 64)
}
