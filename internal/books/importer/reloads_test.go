package importer

import (
	"testing"

	"juno/internal/test/testenv"
)

func TestAReloadWithRespelledIDsPaysOnce(t *testing.T) {
	testenv.Slow(t)
	for _, c := range [][4]string{
		{"payment_id", "4,pay-a 5,pay-b", "4,PAY-A 5,PAY-B", "0 added, 2 known…another case"},
		{"id", "4,00417 5,00533", "4,417 5,533", "0 added, 2 known"},
		{"reference", "4,417 5,533", "4,00417 5,00533", "0 added, 2 known"},
		{"payment_id", "4,812345678901234567 5,x", "4,8.12346E+17 5,x", "has rounded this id"},
		{"id", "4,1 5,2", "6,1 5,2", "line 2 may be entry"},
	} {
		b := newWallets(t)
		b.want(list(c[0], c[1]), "", "2 added")
		b.want(list(c[0], c[2]), "", c[3])
		b.wantCells(received, "9")
	}
	b := newWallets(t)
	b.want(list("id", "4,pay-a"), "", "1 added")
	b.restored().want(list("id", "4,PAY-A"), "", "0 added")
	b.want(list("id", "4,pay-b 5,PAY-A"), "", "2 added")
}

func TestPaymentIDsThatCountAreReferences(t *testing.T) {
	b := newWallets(t)
	b.want(list("payment_id", "4,1 5,2"), "", "2 added")
	b.wantCells("SELECT reference FROM entry_references WHERE length(reference) = 1 ORDER BY 1",
		"1 2")
}

func TestEqualFaresAreNoExchangedDatesAndNoCorrections(t *testing.T) {
	b := newShop(t)
	b.want("Date,Memo,Amount\n02/01/2025,Fare,-2\n03/01/2025,Fare,-2\n20/01/2025,Fare,-2\n", ofBank,
		"3 added")
	b.want("Date,Memo,Amount\n01/02/2025,Fare,-2\n20/02/2025,Fare,-2\n", ofBank, "2 added")
	const fare = " Fare\n  sales  3.00 USD\n  assets:savings\n"
	b.want("2025-03-31"+fare, "", "1 added")
	b.want("2025-04-01"+fare, "", "1 added")
}

func TestEqualRowsWithOtherIDsAreOtherPayments(t *testing.T) {
	const header = "ID,Date,Memo,Amount\n"
	b := newShop(t)
	b.paymentsOnly = true
	b.want(header+"T7,2025-03-02,Fare,-2\n", ofBank, "1 added")
	b.want(header+"T8,2025-03-02,Fare,-2\n", ofBank, "1 added")
	b.want(header+"X1,2025-03-02,CARD TRAM,-2\n", ofBank, "line 2 may be entry")
}

func TestAnAccountInAnotherCaseIsRefused(t *testing.T) {
	b := newShop(t)
	b.want(march("02,Tea,-2"), ofBank, "1 added")
	b.want(march("02,Tea,-2;03,Ink,-4"), "create; account assets:Bank", "went to assets:bank")
}

func TestARowThatHasFailedSinceIsReversedFirst(t *testing.T) {
	const row = "Transaction ID,Date,Amount,Status\nT8,2025-03-06,20,Completed\nT7,2025-03-05,80,"
	b := newShop(t)
	b.want(row+"Completed\n", ofBank, "2 added")
	b.want(row+"Pending\n", ofBank, "0 added")
	b.runRemedy(row+"Failed\n", ofBank)
	b.want(row+"Failed\n", ofBank, "0 added")
	b.wantBooks("bank 20 suspense -20")
}

// Each case is a file, its refusal, the options of the remedy, and the balance that they lead to.
func TestAFileThatContradictsItselfNamesItsRemedy(t *testing.T) {
	testenv.Slow(t)
	const (
		head  = "Date,Memo,Amount,"
		entry = "J7,2025-03-02,assets:bank,9\nJ7,2025-03-02,sales,-9\n"
	)
	for _, c := range [][4]string{
		{
			head + "Flag\n2025-03-05,Shop,18,\n2025-03-06,Pay,200,CR\n", `"CR=in,=out"`,
			"directions CR=in,=out", "182",
		},
		{
			head + "Stage\n2025-03-05,Shop,-18,Posted\n2025-03-06,Hotel,-200,Pending\n",
			`"Stage=status"`, "columns Stage=status", "-18",
		},
		{
			head + "Account Number\n2025-03-05,Shop,-18,11\n2025-03-06,Hotel,-200,22\n",
			`"Account Number=-"`, "columns Account Number=-", "-218",
		},
		{
			head + "Status\n2025-03-05,Order,18,Paid\n2025-03-06,Order,20,Refunded\n",
			`"skip-status Refunded"`, "skip-status Refunded", "18",
		},
		{
			"Pending\n" + head + "\n2025-03-07,Hotel,-200\nCard of Ann\n2025-03-05,Shop,-18\n",
			"post-status pending", "post-status pending", "-218",
		},
		{
			"Entry,Date,Account,Amount\n" + entry + entry, `"Entry=entry"`, "columns Entry=entry",
			"18",
		},
	} {
		b, options := newShop(t), ofBank
		if c[2] == "columns Entry=entry" {
			options = ""
		}
		b.want(c[0], options, c[1])
		b.wantOn("31", "0")
		b.want(c[0], options+"; "+c[2], " added")
		b.wantOn("31", c[3])
	}
}

func TestASectionOfPendingRowsIsSkipped(t *testing.T) {
	const pending = "Pending transactions (1)\nDate,Memo,Amount\n2025-03-07,Hotel,-200\n\n"
	const booked = "Posted transactions\nDate,Memo,Amount\n2025-03-05,Shop,-18\n\n"
	b := newShop(t)
	b.want(pending+booked, ofBank, "1 added")
	b.want(booked+pending, ofBank, "0 added, 1 known")
	b.wantOn("31", "-18")
}
