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

func TestADebtIsReversedOnce(t *testing.T) {
	const card = "account liabilities:card; currency USD; create; negate"
	text := march("01,Previous Balance,380;05,Zoom,15.99;21,Payment,-380;31,New Balance,15.99")
	for _, options := range []string{card, card + "; positive-balance owed"} {
		newShop(t).want(text, options, "is -380.00 USD…has -15.99 USD…books agree")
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

// cardMonths has a closing balance with a known label, and an opening balance with an unknown one.
const cardMonths = "Date,Text,Amount¶{2025-03-01~OPENS},Saldo Vormonat,{379.99~389.68}¶" +
	"2025-MM-03,Hosting,{311.49~290.10}¶2025-MM-09,Taxi,{78.19~140}¶" +
	"2025-MM-22,Payment received,-{379.99~389.68}¶2025-MM-28,Neuer Saldo,{389.68~430.10}"

func TestBalanceRowsOverTwoMonths(t *testing.T) {
	const (
		sided = "Date,Text,Debit,Credit¶2025-MM-01,Balance b/d,,{1000.25~850.25}¶" +
			"2025-MM-05,Rent,400,¶2025-MM-09,Sale,,250¶2025-MM-28,Balance c/d,{850.25~700.25},"
		ofCard = "account liabilities:card; create; negate"
	)
	card := strings.Replace(cardMonths, "OPENS", "2025-04-01", 1)
	turkish := strings.NewReplacer("Balance b/d", "Devir", "Balance c/d", "Kapanış").Replace(sided)
	for _, c := range [][3]string{
		{card, ofCard, "-389.68 -430.1"},
		{strings.Replace(cardMonths, "OPENS", "2025-03-28", 1), ofCard, "-389.68 -430.1"},
		{strings.Replace(card, "2025-MM-28,Neuer", ",Neuer", 1), ofCard, "-389.68 -430.1"},
		{
			strings.Replace(card, "Neuer Saldo", "New balance", 1), ofCard + "; balance-rows skip",
			"-389.68 -430.1",
		},
		{sided, ofBank, "850.25 700.25"},
		{strings.Replace(sided, "Balance b/d", "Devir", 1), ofBank, "850.25 700.25"},
		{turkish, ofBank + "; balance-label ^Devir|^Kapanış", "850.25 700.25"},
		// Nothing moves in April.
		{
			"Date,Text,Amount¶2025-MM-01,Devir,{90~85}¶{2025-03-02,Tea,-5¶~}" +
				"2025-MM-28,Endsaldo,85",
			ofBank, "85 85",
		},
		// This account is emptied in March, so April's oldest row is money.
		{
			"Date,Text,Amount¶2025-MM-02,Sale,70¶2025-MM-09,Payout,-{70~20}¶" +
				"2025-MM-28,Endsaldo,{0~50}",
			ofBank, "0 50",
		},
	} {
		b := newShop(t)
		const sum = "SELECT ifnull(sum(net_debit), 0) FROM balances('2199-01-01') " +
			"WHERE account IN ('assets:bank', 'liabilities:card')"
		for month, want := range strings.Fields(c[2]) {
			b.want(monthFile(c[0], month), c[1], " added, ")
			b.wantCells(sum, want)
		}
		for month := range 2 {
			b.want(monthFile(c[0], month), c[1], "0 added")
		}
	}
}

func TestAClosingRowRevealsWrongBooks(t *testing.T) {
	const rows = "Date,Text,Amount\n2025-04-01,Devir,80\n2025-04-02,Tea,-5\n" +
		"2025-04-28,Endsaldo,75\n"
	b := newShop(t)
	b.want(march("01,Devir,90;02,Tea,-5;28,Endsaldo,85"), ofBank, "2 added…books agree")
	b.want(rows, ofBank, "the file has 75.00 USD for assets:bank on 2025-04-28…a gap")

	// Without a closing row, only the user's balance shows that the oldest row is no money.
	b.want("Date,Text,Amount\n2025-04-01,Devir,85\n2025-04-02,Tea,-5\n", ofBank+"; balance 80",
		"1 added…books agree")
}

// Release 0.10.0 compared no dated closing balance with the books, as if a rule had skipped it.
func TestAnOpeningRowThatWasPostedTwiceCanBeUndone(t *testing.T) {
	const ofCard = "account liabilities:card; create; negate"
	b, card := newShop(t), strings.Replace(cardMonths, "OPENS", "2025-04-01", 1)
	for month := range 2 {
		b.want(monthFile(card, month), ofCard+"; skip ^Neuer; balance-rows post", "4 added")
	}
	wrong := b.last
	b.want(monthFile(card, 1), ofCard, "the books have 389.68 USD less")
	b.undo(wrong, "4 reversed")
	b.want(monthFile(card, 1), ofCard, "3 added…has -430.10 USD…books agree")
}

func TestAFirstRowThatEqualsTheBalanceByChanceIsMoney(t *testing.T) {
	for _, c := range [][2]string{
		{"2025-MM-01,Savings,99.95{~¶2025-04-15,Savings,99.95}", "99.95 299.85"},
		{"2025-MM-01,{Ann,20¶2025-03-09,Bob,30~Cid,50}", "50 100"},
		{"2025-MM-02,Sale,70.25¶2025-MM-09,Payout,-70.25", "0 0"},
		{"2025-MM-02,Sale,{70~80}¶2025-MM-09,Payout,-{70~80}", "0 0"},
	} {
		b := newShop(t)
		for month, want := range strings.Fields(c[1]) {
			text := monthFile("Date,Text,Amount¶"+c[0], month)
			_, answer, _ := strings.Cut(b.run(text, ofBank), `transaction, add the line "`)
			answer, _, _ = strings.Cut(answer, `"`)
			b.want(text, ofBank+"; "+answer, " added, ")
			b.wantCells("SELECT ifnull(sum(net_debit), 0) FROM balances('2199-01-01') "+
				"WHERE account = 'assets:bank'", want)
		}
	}
}

func TestASummaryBelowTheTableIsNotPosted(t *testing.T) {
	const table = "Date,Narration,Chq./Ref.No.,Value Dt,Withdrawal Amt.,Deposit Amt.," +
		"Closing Balance\n********,****,****,****,****,****,****\n" +
		"13/03/25,Rent,001,13/03/25,400.00,,44600.00\n" +
		"19/03/25,Sale,002,19/03/25,,250.00,44850.00\n" +
		"\n********,,,,,,\nSTATEMENT SUMMARY  :-\nOpening Balance,,,,Debits,Credits,Closing Bal\n" +
		"45000.00,,,,400.00,250.00,44850.00\n\n,,,,Dr Count,Cr Count\n,,,,1,1\n" +
		"Generated On:,02-Apr-2025 10:00,Generated By:,1234\n---  End Of Statement ---\n"
	for _, text := range []string{table, strings.ReplaceAll(table, "45000.00", `"45,000.00"`)} {
		b := newShop(t)
		b.want(text, ofBank+"; date-order dmy", "3 added…books agree")
		b.wantOn("31", "44850")
	}
}
