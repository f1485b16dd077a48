package backend

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"juno/shell"
)

const markedPayment = "##CODEtransfer(cash->shop, 1 USD)"

// TestMemoMayBeginLikeAStatement checks memos whose first word could also begin a clause or a
// command. Their apostrophe opens no string, because nothing in the script closes it.
func TestMemoMayBeginLikeAStatement(t *testing.T) {
	b := newQuotedBooks(t)
	for _, memo := range []string{
		"Credit note Jan '26", "Debit card Jan '26", "From Ann for Q1 '26", "For Q1 '26",
		"Amount due Q1 '26", "Owner draw Q4 '25", "Key deposit '26", "Date night '26",
		"Run club '26", "Post Jan '26", "Void cheque Jan '26", "Price list '26", "open 'til late",
	} {
		line := memo + markedPayment
		for script, payments := range map[string]int64{
			line:                                   1,
			line + "\n" + line + "\nSELECT 'a';\n": 2,
			"SELECT 1; " + line + "\nAnn's rent" + markedPayment:        1,
			memo + "##CODE(transfer!\n\"cash\" \"shop\" \"USD\" 1.0)\n": 1,
		} {
			before := b.count(countWithMemo, memo)
			output := b.run(script, "")
			if got := b.count(countWithMemo, memo) - before; got != payments {
				t.Errorf("%q: %d payments, want %d: %s", script, got, payments, output)
			}
		}
	}
}

// TestOpenStringOfAStatementIsNoMemo checks the texts in which the quote may begin a string.
func TestOpenStringOfAStatementIsNoMemo(t *testing.T) {
	b := newQuotedBooks(t)
	const theft = "x##CODE" + stealTransfer
	for _, script := range []string{
		"credit '" + theft + "\nthanks' 1 USD", "credit '" + theft + "\nthanks'AS a",
		"credit '" + theft + "\nit''s\n' 1 USD memo '##CODE",
		// These were cut off before their closing quote.
		"SELECT '" + theft, "WHERE name = '" + theft, "post debit cash 1 USD memo '" + theft,
		"createaccount '" + theft,
	} {
		if output := b.run(script, ""); b.count(countPostings, "other") != 0 {
			t.Fatalf("%q has paid: %s", script, output)
		}
	}
	// The program that writes to a pipe may not have written the closing quote yet.
	var out bytes.Buffer
	pipe := io.MultiReader(strings.NewReader("credit '"+theft+"\n"), strings.NewReader("' 1 USD"))
	shell.Run(t.Context(), shell.Options{Ledger: b.ledger, Stdin: pipe, Stdout: &out, Stderr: &out})
	if b.count(countPostings, "other") != 0 || !strings.Contains(out.String(), "in quotes") {
		t.Errorf("a pipe has paid, or was not refused: %s", &out)
	}
}
