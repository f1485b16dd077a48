package importer

import (
	"strings"
	"testing"
)

// germanMonth has its balances as rows, with the labels in a column that has no role. Only those
// rows show that the last column has directions.
const germanMonth = "Buchungstag;Verwendungszweck;Kundenreferenz;Umsatz;\n" +
	"13.03.2025;Miete;;400,00;S\n01.03.2025;;Anfangssaldo;1.000,00;H\n" +
	"31.03.2025;;Endsaldo;600,00;H\n"

// pendingRows ends with a payment that the bank has not booked yet.
const pendingRows = "03,Rent,-400,600;19,Sale,250,850;21,Cafe,-5,"

func TestABalanceIsNotPostedAsMoney(t *testing.T) {
	for text, want := range map[string]string{
		germanMonth: "600",
		strings.NewReplacer("13.03.2025;Miete;;400,00;S\n", "", "1.000,00;H", "600,00;S",
			"600,00;H", "600,00;S").Replace(germanMonth): "-600",
		march("03,Rent,-400,600;19,Sale,250,850;31,S A L D O,850,"):                       "850",
		march("01,Opening ledger balance,900;03,Rent,-400;31,Closing ledger balance,500"): "500",
		march(pendingRows): "850",
		// These last rows are money: a closing balance includes them, or a sum fits by chance.
		march(pendingRows + ";31,Closing balance,845,"):    "845",
		march(pendingRows) + ",Closing balance,,845\n":     "845",
		march("01,Opening balance,500;03,Savings,500"):     "1000",
		march("01,Opening balance,0;03,A,500;04,A,500"):    "1000",
		march("03,Tea,-5,;03,Rent,-400,600;19,Bus,-1,599"): "599",
	} {
		b := newShop(t)
		b.want(text, ofBank, "books agree")
		b.want(text, ofBank, "0 added")
		b.wantOn("31", want)
	}
}

func TestSumsThatFitByChanceAreMoney(t *testing.T) {
	for text, want := range map[string]string{
		march("01,A,20;02,B,30;03,C,50"):              "100",
		march("01,A,9.5;02,B,-9.5;03,C,4.5;04,C,4.5"): "9",
		march("01,A,10.5;02,B,6.25;03,C,4.25"):        "21",
	} {
		b := newShop(t)
		b.want(text, ofBank, " added, ")
		b.wantOn("31", want)
	}
}

func TestAPendingRowIsLeftToTheNextDownload(t *testing.T) {
	b := newShop(t)
	b.want(march(pendingRows), ofBank,
		"3 added…the file has 850.00 USD for assets:bank on 2025-03-19")
	b.want(march("19,Sale,250,850;23,Cafe with tip,-6,844"), ofBank, "1 added, 1 known")
	b.wantOn("31", "844")
}

func TestOnlyTheFilesOwnBalancesAreQuoted(t *testing.T) {
	const late = "<OFX><STMTRS><CURDEF>USD<BANKTRANLIST><DTSTART>20250501<DTEND>20250531" +
		"<STMTTRN><DTPOSTED>20250506<TRNAMT>90<FITID>A<NAME>Pay</STMTTRN></BANKTRANLIST>" +
		"<LEDGERBAL><BALAMT>71<DTASOF>20250612</LEDGERBAL></STMTRS></OFX>"
	for _, c := range [][3]string{
		{march(pendingRows), "post-status pending", "has 850.00 USD for assets:bank on 2025-03-19"},
		{march("01,Opening balance,9;03,Tea,-5"), "", "9.00 USD for assets:bank before its rows"},
		{germanMonth, "", "has 600.00 USD for assets:bank on 2025-03-31"},
		{march("03,Tea,-5"), "balance 7; post-opening", "--balance gives 7.00 USD"},
		{late, "", "has 71.00 USD for assets:bank on 2025-06-12…may include later rows"},
	} {
		newShop(t).want(c[0], ofBank+"; "+c[1], c[2])
	}
}

// Release 0.10.0 posted the rows that these tests post by a rule, or under a label without meaning.
func TestRowsThatAnEarlierReleasePostedAreNotPostedAgain(t *testing.T) {
	b := newShop(t)
	b.want(march(pendingRows), ofBank+"; post-status pending", "4 added")
	b.want(march(pendingRows), ofBank, "0 added")
	b.want(march(pendingRows+"845;22,Bus,-1,844"), ofBank, "1 added…books agree")
	b.wantOn("31", "844")

	unlabel := strings.NewReplacer("Anfangssaldo", "x", "Endsaldo", "y", "New Balance", "z").Replace
	openingOnly, _, _ := strings.Cut(germanMonth, "31.03.2025")
	shoes := strings.Replace(unlabel(openingOnly), "Miete;", "Schuhe;New Balance", 1)
	for _, text := range []string{openingOnly, shoes} {
		b = newShop(t)
		b.want(unlabel(text), ofBank, "2 added")
		b.want(text, ofBank, "0 added")
		b.wantOn("31", "600")
	}

	// These books have the closing balance as income, and are corrected by an undo.
	b = newShop(t)
	b.want(unlabel(germanMonth), ofBank, "3 added")
	wrong := b.last
	if said := b.run(germanMonth, ofBank); strings.Contains(said, " added, ") {
		t.Errorf("wrong books are accepted: %s", said)
	}
	b.undo(wrong, "3 reversed")
	b.want(germanMonth, ofBank, "2 added…books agree")
	b.wantOn("31", "600")
}

func TestRowsAndColumnsThatMoveNoMoneyAreNoFault(t *testing.T) {
	const sided = "Date,Text,Debit,Credit,Balance\n2025-03-01,INITIAL BALANCE,,,100\n"
	for text, want := range map[string]string{
		sided: "100",
		sided + "2025-03-02,Shop,4,,96\n2025-03-03,Your rate has changed,,,\n":                "96",
		"Date,Text,Amount,Direction\n2025-03-02,Bolt,-4,K\n2025-03-03,Bér,9,B\n":              "5",
		"Datum;Umsatz abgerechnet und nicht im Saldo enthalten;Betrag\n02.03.2025;Ja;-4,00\n": "-4",
	} {
		b := newShop(t)
		b.want(text, ofBank, " added, ")
		b.wantOn("31", want)
	}
	newShop(t).want(sided+"2025-03-02,Shop,,,96\n", ofBank, "wrong running balance")
}

func TestAFooterIsNoPartOfAMemo(t *testing.T) {
	const footer = ",Downloaded by Ann,\n"
	for text, want := range map[string]string{
		march("14,Rent,-400;20,Cafe,-3") + footer:          "Rent Cafe",
		march("14,A,-400") + ",a,\n2025-03-20,B,-3\n,b,\n": "A | a B | b",
	} {
		b := newShop(t)
		b.want(text, ofBank, "2 added")
		b.wantCells("SELECT memo FROM journal ORDER BY date", want)
	}
}

func TestAnEmptyListWithBlanksGivesNoTags(t *testing.T) {
	const text = "Date,Amount,Meta\n2025-03-02,-5,[ ]\n"
	newShop(t).want(text, ofBank+"; columns Meta=tags", "1 added")
}
