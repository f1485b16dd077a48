package importer

import (
	"fmt"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// Three consecutive statements, of which the first opens with 100.
var (
	early  = march("02,Pay,900,1000;05,Rent,-400,600")
	middle = march("12,Pay,1000,1600;15,Rent,-400,1200")
	late   = march("22,Tea,-5,1195")
)

// runRemedy runs the commands that a refusal ends with.
func (b *bench) runRemedy(text, options string) {
	b.t.Helper()
	said := b.run(text, options)
	_, commands, found := strings.Cut(said, "run: ")
	if !found {
		b.t.Fatalf("no command in %s", said)
	}
	b.do(strings.Split(commands, "; ")...)
}

func (b *bench) wantOn(day, want string) {
	b.t.Helper()
	b.wantCells("SELECT ifnull(sum(net_debit), 0) FROM balances('2025-03-"+day+"') "+
		"WHERE account = 'assets:bank'", want)
}

func TestAnOlderStatementMovesTheOpeningBalance(t *testing.T) {
	b := newShop(t)
	b.want(late, ofBank, "2 added…books agree")
	b.want(early, ofBank, "would change its balances by -600.00 USD…missing statements")
	b.want(middle, ofBank, "3 added…1200.00 USD on 2025-03-22 is taken back")
	b.want(early, ofBank, "3 added…books agree")
	for day, want := range map[string]string{"01": "0", "08": "600", "18": "1200", "31": "1195"} {
		b.wantOn(day, want)
		b.wantOpen("03-"+day, "")
	}
	for _, file := range []string{early, middle, late} {
		b.want(file, ofBank, "0 added…books agree")
		b.wantObjection(file, "")
	}
}

func TestAStatementWithoutMovementsHasItsBalance(t *testing.T) {
	const dormant = "%s,Balance brought forward,,%d;%s,Balance carried forward,,%d"
	b, first := newShop(t), march(fmt.Sprintf(dormant, "01", 600, "10", 600))
	b.want(first, ofBank, "1 added…books agree")
	b.wantOn("01", "600")
	b.want(first, ofBank, "0 added…books agree")
	b.want(march(fmt.Sprintf(dormant, "16", 1200, "20", 1200)), ofBank, "gap")
	b.want(middle, ofBank, "2 added…books agree")
	b.want(march(fmt.Sprintf(dormant, "15", 1200, "20", 1200)), ofBank, "0 added…books agree")
	b.want(late, ofBank, "1 added…books agree")
	b.wantOn("31", "1195")
}

func TestTheOrderOfRowsThatCancelIsNotGuessed(t *testing.T) {
	day := march("20,Refund,50,200;20,Shop,-50,150")
	for _, closing := range []string{"150", "200"} {
		b := newShop(t)
		b.want(day, ofBank, "either order…--balance "+closing+" --post-opening")
		b.want(day, ofBank+"; balance "+closing+"; post-opening", "3 added")
		b.wantOn("20", closing)
	}
	b := newShop(t)
	b.want(march("02,Pay,100,150"), ofBank, "2 added")
	b.want(day, ofBank, "2 added…books agree")
	newShop(t).want("Balance on 2025-03-20,200\n"+day, ofBank, "3 added…is 200.00 USD")
}

func TestUndoKeepsOneOpeningBalance(t *testing.T) {
	testenv.Slow(t)
	for undone, want := range []string{"600", "1200"} {
		b, files, ids := newShop(t), []string{middle, early}, []string{}
		for _, file := range files {
			b.want(file, ofBank, "3 added")
			ids = append(ids, b.last)
		}
		b.undo(ids[undone], "4 reversed")
		b.wantOn("31", want)
		b.want(files[undone], ofBank, " added…books agree")
		b.wantOn("08", "600")
		b.wantOn("31", "1200")
		b.wantOpen("03-31", "")
	}
}

func TestAnOpeningBalanceByHandIsNotDoubled(t *testing.T) {
	testenv.Slow(t)
	for _, day := range []string{"03-10", "03-12"} {
		b := newShop(t)
		b.book("start", "Capital", day, 600)
		b.want(middle, ofBank, "2 added…books agree")
		b.want(early, ofBank, "reverse…by hand")
		b.do(`Reverse "start" date 2025-` + day)
		b.want(early, ofBank, "3 added")
		b.wantOn("31", "1200")
	}
}

func TestTheRemedyForAMissingOpeningBalanceHasItsAmount(t *testing.T) {
	b := newShop(t)
	b.want(early, ofBank+"; columns balance=-", "2 added")
	b.runRemedy(middle, ofBank)
	b.want(middle, ofBank, "2 added…books agree")
	b.wantOn("02", "1000")
	b.wantOn("31", "1200")
}

func TestAnOlderStatementNeedsABalance(t *testing.T) {
	b, bare := newShop(t), march("02,Pay,900;05,Rent,-400")
	b.want(middle, ofBank, "3 added")
	b.want(bare, ofBank, "--balance AMOUNT")
	b.want(bare, ofBank+"; balance 600", "3 added")
	b.wantOn("31", "1200")
}

func TestWhichBalancesGiveAnOpeningBalance(t *testing.T) {
	testenv.Slow(t)
	const (
		rows    = "Date,Memo,Amount\n2025-03-05,Pay,1000\n2025-03-20,Rent,-400\n"
		running = "Date,Memo,Amount,%s\n2025-03-05,Pay,1000,3000\n2025-03-20,Rent,-400,2600\n"
		ofx     = "<OFX><STMTRS><CURDEF>USD<BANKTRANLIST><DTEND>20250320080000<STMTTRN>" +
			"<DTPOSTED>20250320<TRNAMT>600<FITID>A</STMTTRN></BANKTRANLIST><LEDGERBAL><BALAMT>550" +
			"<DTASOF>20250320%s0000</LEDGERBAL></STMTRS></OFX>"
		period = "Period:,01.03.2025 - 28.03.2025\n"
		both   = "2025-03-01,Opening balance,7\n2025-03-31,Closing balance,607\n"
		qif    = "!Type:Bank\nD2025-03-01\nT100\nPOpening Balance\nL[Checking]\n^\n"
	)
	with := func(text, word string) string { return strings.Replace(text, "%s", word, 1) }
	for _, c := range [][4]string{
		{with(running, "Running balance (USD)"), "", "3 added", "2600"},
		{with(running, "Available balance"), "", "credit line…Available balance=balance", "0"},
		{with(running, "Available bal"), "columns Available bal=balance", "3 added", "2600"},
		{with(running, "Available balance"), "columns Available balance=-", "2 added", "600"},
		{with(running, "Saldo"), "columns balance=-", "2 added", "600"},
		{
			"Date,Amount,Saldo disponible,Saldo contable\n2025-03-05,600,2700,700\n", "", "2 added",
			"700",
		},
		{"Balance (USD),2600,2025-03-20\n" + rows, "", "3 added", "2600"},
		{"Balance (USD),2600,2025-03-20\n" + rows, "columns balance=-", "2 added", "600"},
		{"Balance incl. overdraft (USD),2600,2025-03-20\n" + rows, "", "2 added", "600"},
		{rows + "Closing balance incl. overdraft,,2600\n", "", "2 added", "600"},
		{"Balance on 31.03.2025,2600\n" + rows, "", "3 added", "2600"},
		{"Balance on 28.03.2025,2600\n" + rows, "", "later rows…--balance 2600", "0"},
		{period + "Balance on 28.03.2025,2600\n" + rows, "", "3 added…on 2025-03-01", "2600"},
		{period + "Balance on 31.03.2025,2600\n" + rows, "", "later rows…--balance 2600", "0"},
		{"Opening balance as of 02.03.2025,,7\n" + rows, "", "3 added…on 2025-03-02", "607"},
		{rows + both, "", "3 added…on 2025-03-01", "607"},
		{strings.Replace(rows, "\n", "\n"+both, 1), "", "3 added…on 2025-03-01", "607"},
		{with(ofx, "08"), "", "2 added", "550"},
		{with(ofx, "19"), "", "later rows…--balance 550 --on 2025-03-20 --post-opening", "0"},
		{with(ofx, "19"), "balance 550; on 2025-03-20; post-opening", "2 added", "550"},
		{rows, "balance 700", "add --post-opening", "0"},
		{qif, "", "1 added", "100"},
		{qif + "D2025-03-02\nT-5\nPCafe\n^\n", "", "2 added", "95"},
		{mt940("1", "02USD70", "04USD70"), "", "1 added", "70"},
	} {
		b := newShop(t)
		b.want(c[0], ofBank+"; "+c[1], c[2])
		b.wantOn("31", c[3])
	}
}

func TestARepeatedStatementIsHarmlessAfterALaterRowOfItsDay(t *testing.T) {
	b, statement := newShop(t), mt940("1", "02USD0", "02USD20", "02C20,NTRFNONREF")
	b.want(statement, ofBank, "1 added")
	b.want(":20:R\n:25:22\n:34F:USD0,\n:61:250302C17,NTRFNONREF\n", ofBank, "1 added")
	b.want(statement, ofBank, "0 added, 1 known")

	// A statement that comes after both reports shows that one of them is wrong.
	b = newShop(t)
	b.want(":20:R\n:25:22\n:34F:USD0,\n:61:250302C20,NTRFNONREF\n:86:Dues\n", ofBank, "1 added")
	b.want(":20:R\n:25:22\n:34F:USD0,\n:61:250302C17,NTRFNONREF\n", ofBank, "1 added")
	b.want(statement, ofBank, "17.00 USD more")
}

func TestATableOfAnotherBankAccountIsRefused(t *testing.T) {
	const column = "Auftragskonto,Date,Amount\nDE02120300000000202051,2025-03-12,-5\n"
	b := newShop(t)
	b.want("Account,DE89 3704 0044 0532 0130 00\n"+early, ofBank, "3 added")
	b.want("Account,DE02120300000000202051\n"+middle, ofBank, "check --account")
	b.want(column, ofBank, "check --account")
	b.want(column, ofBank+"; bank-account DE02120300000000202051", "1 added")
}

func TestARowThatTheBankHasMovedIsReversedFirst(t *testing.T) {
	b, moved := newShop(t), march("06,Rent,-400,600;09,Tea,-5,595")
	b.want(early, ofBank, "3 added")
	b.runRemedy(moved, ofBank)
	b.want(moved, ofBank, "2 added…books agree")
	b.wantOn("05", "1000")
	b.wantOn("31", "595")
}
