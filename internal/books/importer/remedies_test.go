package importer

import (
	"fmt"
	"testing"
)

func TestAClosedOpeningBalanceIncludesOlderRows(t *testing.T) {
	const (
		included = "E-PERIOD…on 2025-03-12 includes this row already…only the rows after "
		rest     = "12,Pay,1000,1600;15,Rent,-400,1200;22,Tea,-5,1195"
	)
	for _, byHand := range []bool{false, true} {
		b := newShop(t)
		if byHand {
			b.book("start", "Capital", "03-10", 600)
		}
		b.want(middle, ofBank, "books agree")
		b.do("CloseBooks 2025-03-03")
		b.want(early, ofBank, included+"2025-03-03")
		if !byHand {
			b.want(march("05,Rent,-400,600"), ofBank, "2 added")
			b.wantOn("05", "600")
			b.wantOn("15", "1200")
			continue
		}
		b.do("CloseBooks 2025-03-20")
		b.want(early, ofBank, included+"that balance")
	}
	b := newShop(t)
	b.want(middle, ofBank, "3 added")
	b.do("CloseBooks 2025-03-20")
	for _, older := range []string{
		early, march("02,Pay,900;05,Rent,-400"), march("05,Rent,-400,600;" + rest),
		march("12,Fee,-7,600;" + rest),
	} {
		b.want(older, ofBank, included+"that balance")
	}
	b.want(march("18,Fee,-7,1193"), ofBank, "by hand on an open day")
	b.want(march(rest), ofBank, "1 added…books agree")
	b.wantOn("12", "1600")
	b.wantOn("31", "1195")
}

func TestBalancesTellWhichEqualRowsTwoDownloadsShare(t *testing.T) {
	const (
		first  = "20,Metro,-3,197;20,Metro,-3,194"
		second = "20,Metro,-3,194;20,Metro,-3,191"
		third  = "20,Metro,-3,191;20,Metro,-3,188"
		pay    = "14,Pay,100,200;"
	)
	for _, c := range []struct {
		files          []string
		onDay, closing string
	}{
		{[]string{pay + first, second + ";22,Shop,-10,181"}, "191", "181"},
		{[]string{second + ";22,Shop,-10,181", pay + first}, "191", "181"},
		{[]string{second, pay + first}, "191", "191"},
		{[]string{second, first}, "191", "191"},
		{[]string{first, second, third}, "188", "188"},
		{[]string{first, third}, "188", "188"},
	} {
		b := newShop(t)
		for _, rows := range c.files {
			if c.onDay == c.closing { // An unedited plan must lead to the same books.
				b.decide(b.plan(march(rows), ofBank))
			}
			b.want(march(rows), ofBank, " added, ")
		}
		b.decisions = ""
		for _, rows := range c.files {
			b.want(march(rows), ofBank, "0 added")
		}
		b.wantOn("20", c.onDay)
		b.wantOn("31", c.closing)
		b.wantOpen("03-31", "")
	}
}

func TestAnUndecidedOverlapAsksForTheWholeDay(t *testing.T) {
	const (
		start = "20,Metro,-3,197;"
		rest  = "20,Metro,-3,194;20,Metro,-3,191;20,Refund,3,194;22,Shop,-10,184"
	)
	b := newShop(t)
	b.want(march("14,Pay,100,200;"+start+"20,Metro,-3,194"), ofBank, "4 added")
	b.want(march(rest), ofBank, "all rows of 2025-03-20")
	b.want(march(start+rest), ofBank, "3 added…books agree")
	b.wantOn("20", "194")
	b.wantOn("31", "184")
}

func TestAFirstStatementFollowsATransfer(t *testing.T) {
	const toSavings = "; match savings -> assets:savings"
	funded := func() *bench {
		b := newShop(t)
		b.want(march("02,To checking,-500,100"), ofSavings+"; match checking -> assets:bank",
			"2 added")
		return b
	}
	b, file := funded(), march("10,Fee,-1,5499;28,Interest,6,5505")
	b.want(file, ofBank, "3 added…is 5500.00 USD on 2025-03-10; 5000.00 USD is posted, because "+
		"the books already have 500.00 USD of earlier transfers")
	b.want(file, ofBank, "0 added…books agree")
	b.wantOn("10", "5499")
	b.wantOn("31", "5505")
	b.wantOpen("03-31", "")
	b.want(march("01,Fee,-2,5000;02,From savings,500,5500"), ofBank+toSavings, "books agree")
	b.wantOn("01", "5000")
	b.wantOn("31", "5505")

	// A recent transfer may have arrived before the file, or may arrive after it.
	b, file = funded(), march("04,Fee,-1,5499")
	b.want(file, ofBank, "may still be in transit…a row after 2025-03-23…if it had arrived")
	b.runRemedy(file, ofBank)
	b.want(file, ofBank, "1 added…books agree")
	b.wantOn("31", "5499")
	b, file = funded(), march("04,Fee,-1,5499;05,From savings,500,5999;24,Fee,-1,5998")
	b.want(file, ofBank+toSavings, "3 added…books agree")
	b.wantOn("31", "5998")
	funded().want(march("04,Fee,-1,5499;28,From savings,500,5999"), ofBank+toSavings, "may be")
}

// Formats can date one payment differently, so only the user knows whether these are two fares.
func TestEqualFaresAtTheEdgeOfTwoFormatsCanBeDecided(t *testing.T) {
	const ofx = "<OFX><STMTRS><CURDEF>USD<BANKTRANLIST><DTSTART>20250311<DTEND>20250320" +
		"<STMTTRN><DTPOSTED>20250311<TRNAMT>-3<FITID>A<NAME>Metro</STMTTRN></BANKTRANLIST>" +
		"<LEDGERBAL><BALAMT>194<DTASOF>20250320</LEDGERBAL></STMTRS></OFX>"
	b, table := newShop(t), march("02,Pay,100;10,Metro,-3")
	b.want(table, ofBank, "2 added")
	b.want(ofx, ofBank, "may be…--plan")
	b.decide(b.plan(ofx, ofBank), "post", "post")
	b.runRemedy(ofx, ofBank)
	b.want(ofx, ofBank, "1 added…books agree")
	b.wantOn("10", "197")
	b.wantOn("31", "194")

	for _, files := range [][2]string{{table, ofx}, {ofx, table}} {
		b = newShop(t)
		for _, file := range files {
			options := map[string]string{table: "; balance 197; post-opening"}[file]
			b.want(file, ofBank+options, " added, 0 known")
		}
		b.wantOn("10", "197")
		b.wantOn("31", "194")
	}
}

func TestARedatedRowIsNotBookedTwice(t *testing.T) {
	for _, files := range [][2]string{
		// The old date is the first day of the second file, its last day, or long before the new
		// one.
		{"02,Pay,100;10,Tea,-2;10,Shop,-20", "10,Tea,-2;11,Shop,-20"},
		{"02,Pay,100;10,Tea,-2;11,Shop,-20;11,Bus,-1", "10,Tea,-2;10,Shop,-20;11,Bus,-1"},
		{"02,Pay,100;09,Tea,-2;10,Shop,-20", "09,Tea,-2;20,Shop,-20"},
		// The old date is before the second file, but the first file covers the new one.
		{"02,Pay,100;10,Shop,-20;12,Tea,-2", "11,Shop,-20;12,Tea,-2"},
	} {
		old, moved := march(files[0]), march(files[1])
		for flag, want := range map[string]string{"all": "0 added", "none": "1 added"} {
			b := newShop(t)
			b.paymentsOnly = true
			b.want(old, ofBank, " added")
			b.want(moved, ofBank, `may be entry…"Shop"…--match all if…--match none if`)
			b.want(moved, ofBank+"; match "+flag, want)
			b.want(moved, ofBank, "0 added")
			b.want(old, ofBank, "0 added")
		}
	}
	// Fares at the ends of two downloads are different payments.
	for _, files := range [][2]string{
		{"02,Pay,100;10,Metro,-3", "11,Metro,-3"},
		{"02,Pay,100;10,Metro,-3", "10,Tea,-2;11,Metro,-3"},
		{"09,Metro,-3;10,Tea,-2", "10,Tea,-2;10,Metro,-3"},
		{"02,Pay,100;10,Metro,-3", "10,Metro,-3;11,Metro,-3"},
	} {
		b := newShop(t)
		b.paymentsOnly = true
		b.want(march(files[0]), ofBank, "2 added")
		b.want(march(files[1]), ofBank, " added")
	}
}

func TestALateBalanceHidesNoMissingMoney(t *testing.T) {
	titled := func(balance, rows string) string {
		return "Balance as of 2025-04-09," + balance + "\n" + march(rows)
	}
	b, first := newShop(t), titled("700", "02,Pay,100")
	b.want(first, ofBank, "the file has 700.00 USD for assets:bank on 2025-04-09…"+
		"line 1 may include later rows…"+
		"--balance 700 --on 2025-04-09 --post-opening…--columns balance=-")
	b.want(first, ofBank+"; balance 600; on 2025-03-02; post-opening", "2 added")
	b.wantOn("02", "600")
	b.want(first, ofBank, "0 added")
	b.want(titled("700", "28,Tea,-5"), ofBank, "a statement or the opening balance may be missing")
	b.want(titled("700", "02,Pay,100;09,Shop,-20"), ofBank, "1 added…is not compared")
	// The file is then examined like any other without a balance.
	b.want(titled("700", "02,Pay,100;09,Shop,-25"), ofBank, "may be…another date, account, amount")
	b.want(titled("575", "28,Tea,-5"), ofBank, "1 added…books agree")

	b = newShop(t)
	b.want(first, ofBank+"; balance 700; on 2025-04-09; post-opening", "2 added")
	b.wantOn("02", "700")
	newShop(t).want(first, ofBank+"; columns balance=-", "1 added")
}

func TestAStatementCoversItsStatedPeriod(t *testing.T) {
	// ofx returns a statement of a month of 2025 with one deposit of 500.
	ofx := func(month, day, balance int, balanceOn string) string {
		return fmt.Sprintf("<OFX><STMTRS><CURDEF>USD<BANKTRANLIST><DTSTART>2025%02d01"+
			"<DTEND>2025%02[1]d28<STMTTRN><DTPOSTED>2025%02[1]d%02[2]d<TRNAMT>500<FITID>T%[1]d"+
			"<NAME>Savings</STMTTRN></BANKTRANLIST><LEDGERBAL><BALAMT>%[3]d<DTASOF>2025%[4]s"+
			"</LEDGERBAL></STMTRS></OFX>", month, day, balance, balanceOn)
	}
	b := newShop(t)
	b.want(ofx(1, 2, 1500, "0128"), ofBank, "2 added")
	later := []string{ofx(2, 27, 2100, "0305"), ofx(3, 1, 2600, "0405"), ofx(4, 27, 3100, "0505")}
	for _, want := range []string{"1 added…is not compared", "0 added"} {
		for _, text := range later {
			b.want(text, ofBank, want)
		}
	}
	b.want(ofx(6, 2, 4100, "0705"), ofBank, "a statement or the opening balance may be missing")

	const rows = "Kontostand vom 31.03.2025:;89,00\n\n" +
		"Buchungstag;Text;Betrag\n14.02.2025;Miete;-6,00\n"
	newShop(t).want("Von:;01.01.2025\nBis:;31.03.2025\n"+rows, ofBank, "2 added")
	newShop(t).want("Eröffnet:;01.01.2025\nDruck:;31.03.2025\n"+rows, ofBank, "include later rows")
}
