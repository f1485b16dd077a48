package importer

import "testing"

const (
	ofTwoDates = ofBank + "; columns Transaction Date=date"
	twoDates   = "Transaction Date,Post Date,Text,Amount\n"
	hotel      = "2025-03-22,2025-03-23,Hotel,-412\n"
	software   = "2025-04-03,2025-04-04,Software,-60\n"
	oneDate    = "Date,Text,Amount\n2025-03-03,Software,-60\n2025-03-22,Hotel,-412\n"
	bankSum    = "SELECT sum(net_debit) FROM balances('2199-01-01') " +
		"WHERE account = 'assets:bank'"
)

func TestANewLayoutAsksWhichColumnContinuesTheDates(t *testing.T) {
	b := newShop(t)
	b.want(oneDate, ofBank, "2 added")
	b.want(twoDates+software, ofBank, "which of them continues")
	b.want(twoDates+hotel+software, ofBank, "which of them continues")
	b.want(twoDates+hotel+software, ofTwoDates, "1 added, 1 known")
	b.want(twoDates+software+"2025-04-04,2025-04-05,Software,-60\n", ofBank, "1 added, 1 known")
	b.wantCells(bankSum, "-592")
}

func TestFactsChooseTheDateColumnOfANewLayout(t *testing.T) {
	const balances = "Transaction Date,Post Date,Text,Amount,Balance\n"
	for text, want := range map[string]string{
		twoDates + "2025-03-21,2025-03-22,Hotel,-412\n" + software: "1 added, 1 known",
		"Date,Value Date,Text,Amount\n" + software:                 "1 added",
		twoDates + "2025-04-03,2025-04-03,Software,-60\n":          "1 added",
		balances + "2025-04-03,2025-04-04,Software,-60,-532\n":     "1 added",
		balances + "2025-03-22,2025-03-23,Hotel,-412,-472\n" +
			"2025-04-03,2025-04-04,Software,-60,-532\n": "which of them continues",
		"Date,Booking Date,Text,Amount\n" + software: `with --columns "Date=date" or`,
	} {
		b := newShop(t)
		b.want(oneDate, ofBank, "2 added")
		b.want(text, ofBank, want)
	}
}

func TestARowThatANewLayoutDatesOtherwiseIsDoubtful(t *testing.T) {
	const later = "Date,Text,Amount\n2025-03-22,Hotel,-412\n2025-04-03,Software,-60\n"
	b := newShop(t)
	b.want(twoDates+"2025-03-23,2025-03-23,Tea,-1\n"+hotel, ofBank, "2 added")
	b.want("Date,Text,Amount\n2025-03-22,Hotel,-412\n", ofBank, "--match all")
	b.want(later, ofBank+"; match all", "1 added, 1 known")
	b.want(later, ofBank, "0 added, 2 known")
	b.wantCells(bankSum, "-473")
}

const (
	postedHotel = "Post Date,Text,Amount\n2025-03-23,Hotel,-412\n2025-04-04,Software,-60\n"
	postedMay   = "Post Date,Text,Amount\n2025-05-04,Software,-60\n"
)

// What counts is the layout of the import that has the equal row, and not the account's last one.
func TestARedatedRowIsDoubtfulInAnyOrderOfFiles(t *testing.T) {
	for _, files := range [][3]string{
		{oneDate, postedMay, postedHotel},
		{postedMay, oneDate, postedHotel},
		{postedHotel, "Date,Text,Amount\n2025-01-03,Tea,-3\n", oneDate},
	} {
		b := newShop(t)
		b.want(files[0], ofBank, " added, 0 known")
		b.want(files[1], ofBank, " added, 0 known")
		b.want(files[2], ofBank, "--match all")
		b.want(files[2], ofBank+"; match all", "1 added, 1 known")
	}
}

func TestAStatementThatNamesItsAccountHasALayoutToo(t *testing.T) {
	const header = "Date,Account,Other,Text,Amount\n"
	const options = "create; columns Other=counter-account"
	b := newShop(t)
	b.want(header+"21/03/2025,assets:bank,expenses:bus,Fare,-3\n", options, "1 added")
	b.want(header+"22/03/2025,assets:bank,expenses:bus,Fare,-3\n", options, "1 added")
	b.want("Post "+header+"23/03/2025,assets:bank,expenses:bus,Fare,-3\n", options, "--match all")
}

func TestNearFilesWithOtherDateColumnsAreImportedApart(t *testing.T) {
	b := newShop(t)
	b.want("-- a.csv\n"+oneDate+"-- b.csv\n"+twoDates+hotel+software, ofBank, "one after the other")
	b.want("-- a.csv\n"+oneDate+"-- b.csv\n"+twoDates+software, ofBank, "3 added")
	b = newShop(t)
	b.want("-- a.csv\n"+oneDate+"-- b.csv\n"+postedHotel, ofBank, "one after the other")
	b.want("-- a.csv\n"+oneDate+"-- b.csv\n"+postedMay, ofBank, "3 added")
}
