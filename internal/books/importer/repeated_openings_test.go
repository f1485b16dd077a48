package importer

import (
	"fmt"
	"testing"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A statement opens with 7 and has a credit of 30. If it lists the payments of that credit, only
// matching finds them in the books.
func TestMatchedRowsRepeatAStatementWithoutItsOpeningBalance(t *testing.T) {
	const iban = "<Acct><Id><IBAN>DE77</IBAN></Id></Acct>"
	const balance = `<Bal><Tp><Cd>%s</Cd></Tp><Amt Ccy="USD">%d</Amt>` +
		`<CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2025-03-02</Dt></Dt></Bal>`
	const day journal.Date = 20250302
	amount := func(text string) juno.Amount {
		a, err := juno.ParseAmount(text)
		if err != nil {
			t.Fatal(err)
		}
		return a
	}
	// Release 0.5.0 posted the total of a batch, and only warned of the missing opening balance.
	old := imports.Record{ID: "old", Part: "1", Account: "assets:bank", Commands: 1}
	old.Statements = []journal.BankStatement{{
		Account: "assets:bank", Currency: "USD", BankAccount: "DE77", From: day, Through: day,
		HasBalance: true, Opening: amount("7"), Closing: amount("37"),
		Cleared: []journal.ClearedBalance{{Date: day, Book: amount("30"), Cleared: amount("30")}},
	}}
	head := old.Command()
	for _, row := range []string{
		camtBooking("A", "", 30, 10, 20), camtBooking("", "Credit", 30),
	} {
		statement := "<Document><BkToCstmrStmt><Stmt>" + iban +
			fmt.Sprintf(balance+balance, "OPBD", 7, "CLBD", 37) + row +
			"</Stmt></BkToCstmrStmt></Document>"
		b := newShop(t)
		b.submit("bank", []string{head.String(), `Post ref "assets:bank/A" date 2025-03-02 ` +
			`memo "Credit" debit "assets:bank" 30 USD, credit "suspense" 30 USD`}, juno.Atomic)
		b.want(statement, ofBank, "the account has no opening balance")
		b.wantOn("02", "30")
		b.want(statement, ofBank+"; post-opening", "1 added…books agree")
		b.wantOn("02", "37")

		// A notification has no balance, so the statement after it is the account's first.
		b = newShop(t)
		b.want("<Document><BkToCstmrDbtCdtNtfctn><Ntfctn>"+iban+camtBooking("N", "Advice", 30)+
			"</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>", ofBank, "1 added")
		b.want(statement, ofBank, "1 added…books agree")
		b.wantOn("02", "37")
	}
}
