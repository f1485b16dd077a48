package importer

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/test/testenv"
)

// unsigned is a table that shows nothing by itself. It is in windows-1252, has the month first and
// no known column name, and its amounts are cents that are positive if they go out.
func (x extract) unsigned() string {
	text := "Nap,K\xf6zlem\xe9ny,\xd6sszeg\n"
	for _, r := range x.rows[x.lo:x.hi] {
		text += fmt.Sprintf("%s,%s \xe9,%d\n", bankDate(r.day, "01/02/2006"), r.text, -r.cents)
	}
	return text
}

// marked is a table that marks only the credits, and has the day first.
func (x extract) marked() string {
	text := "Date;Description;Amount\n"
	for _, r := range x.rows[x.lo:x.hi] {
		size, mark := marked(r.cents, " CR", "")
		text += fmt.Sprintf("%s;%s;%s%s\n", bankDate(r.day, "02/01/2006"), r.text,
			strings.Replace(size, ".", ",", 1), mark)
	}
	return text
}

func (x extract) qif() string {
	text := "!Type:Bank\n"
	for _, r := range x.rows[x.lo:x.hi] {
		text += fmt.Sprintf("D%s\nT%s\nP%s\n^\n", bankDate(r.day, "01/02/2006"), centsText(r.cents),
			r.text)
	}
	return text
}

// Every other month ends on its second day, so that it shows neither the order of its dates nor,
// mostly, what its signs mean. Each month keeps other flags of the first import.
func TestOnlyTheFirstOf24MonthsNeedsFlags(t *testing.T) {
	testenv.Slow(t)
	const usd = "currency USD"
	for _, c := range []struct {
		name       string
		text       func(extract) string
		flags      []string
		hasOpening bool
	}{
		{"csv", extract.csv, []string{usd}, true},
		{"spreadsheet", extract.spreadsheet, []string{usd}, true},
		{"ofx", extract.ofx, nil, true},
		{"camt", extract.camt, nil, true},
		{"mt940", extract.mt940, nil, true},
		{"qif", extract.qif, []string{usd}, false},
		{"marked", extract.marked, []string{usd}, false},
		{"unsigned", extract.unsigned, []string{
			usd, "encoding windows-1252", "columns date,memo,amount", "unit minor", "negate",
			"date-order mdy",
		}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			dayOf := func(month int) int {
				start := time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
				return int(start.AddDate(0, month, 0).Sub(start).Hours() / 24)
			}
			random := rand.New(rand.NewPCG(1, 145))
			bank := generateDays(random, dayOf(24))
			b := newShop(t)
			b.verbatim = true
			for month, from := 0, 0; month < 24; month++ {
				through := dayOf(month+1) - 1
				if month%2 == 1 {
					through = dayOf(month) + 1
				}
				flags := slices.DeleteFunc(slices.Clone(c.flags), func(string) bool {
					return month > 0 && (month < 12 || random.IntN(2) == 0)
				})
				x := bank.extract(from, through, "")
				b.want(c.text(x), "account assets:bank; "+strings.Join(flags, "; "), " added, ")
				want := bank.before(x.hi)
				if from = through + 1; !c.hasOpening {
					want -= bank.opening
				}
				b.wantCells("SELECT sum(net_debit) * 100 FROM balances('2199-01-01') "+
					"WHERE account = 'assets:bank' AND currency = 'USD'", fmt.Sprint(want))
				b.wantCells("SELECT count(*) FROM journal WHERE date > '"+
					bankDate(through, time.DateOnly)+"' OR memo LIKE '%Ã%'", "0")
			}
		})
	}
}

const (
	ofCardAlone = "account liabilities:card; create"
	cardSum     = "SELECT sum(net_debit) FROM balances('2199-01-01') " +
		"WHERE account = 'liabilities:card'"
)

// newCard returns books with a card's February, whose charges are positive and sum to 72.19.
func newCard(t *testing.T) *bench {
	b := newShop(t)
	b.verbatim = true
	b.want("Date,Text,Amount\n18/02/2025,Software,24.19\n19/02/2025,Fuel,48\n",
		ofCardAlone+"; currency USD; negate", "2 added")
	return b
}

const cardMarch = "Date,Text,Amount\n08/03/2025,Software,24.19\n09/03/2025,Direct debit,-72.19\n"

func TestAnOptionThatContradictsTheReadingIsRefused(t *testing.T) {
	b := newCard(t)
	for option, want := range map[string]string{
		"negate false":             "--negate=false contradicts…with --negate:",
		"unmarked out":             "--new-reading --date-order dmy…--currency USD --unmarked out",
		"currency EUR":             "with --currency USD…--currency EUR --negate",
		"date-order mdy":           "with --date-order dmy",
		"decimal ,":                "with --decimal .",
		"unit minor":               "with --unit 1",
		"columns Text=-":           `the role "memo" for the column "text"`,
		"columns amount,memo,date": "--columns contradicts import " + b.last,
	} {
		b.want(cardMarch, ofCardAlone+"; "+option, want)
	}
	b.want(cardMarch, ofCardAlone+"; currency usd; negate; unit 1; columns date,memo,amount",
		"2 added")
	b.wantCells(cardSum, "-24.19")
}

func TestANewReadingReplacesTheStoredOne(t *testing.T) {
	const april = "Date,Text,Amount\n04/18/2025,Tea,-3\n"
	b := newCard(t)
	b.want(april, ofCardAlone, "no such day…has stored --date-order dmy…--new-reading")
	b.want(april, ofCardAlone+"; new-reading", "names no currency")
	b.want(april, ofCardAlone+"; new-reading; currency USD", "1 added")
	replacing := b.last
	b.want("Date,Text,Amount\n05/06/2025,Tea,-4\n", ofCardAlone, "1 added")
	b.wantCells("SELECT max(date) FROM journal", "2025-05-06")
	b.wantCells(cardSum, "-79.19")

	b.undo(b.last, "1 reversed")
	b.undo(replacing, "1 reversed")
	b.want(cardMarch, ofCardAlone, "2 added")
	b.wantCells(cardSum, "-24.19")

	// A file that adds nothing can change the reading too.
	const changed = ofCardAlone + "; new-reading; currency USD; date-order dmy; negate; unit 1"
	for range 2 {
		b.want(cardMarch, changed, "0 added")
		b.wantCells("SELECT count(*) FROM imports", "5")
	}
}

func TestUndoingTheOnlyImportForgetsItsReading(t *testing.T) {
	b := newCard(t)
	b.undo(b.last, "2 reversed")
	b.want(cardMarch, ofCardAlone, "the dates are ambiguous")
}

func TestAnotherLayoutIsAFirstFile(t *testing.T) {
	b := newCard(t)
	wider := strings.ReplaceAll(strings.Replace(cardMarch, "Text", "Text,Note", 1), "e,2", "e,,2")
	wider = strings.Replace(wider, "debit,", "debit,,", 1)
	for _, text := range []string{wider, strings.ReplaceAll(cardMarch, ",", ";")} {
		b.want(text, ofCardAlone, "the dates are ambiguous")
		b.want(text, ofCardAlone+"; date-order dmy; currency USD", "go out in other downloads")
	}
	b.want(cardMarch, "account assets:bank", "the dates are ambiguous")
	b.want(wider, ofCardAlone+"; date-order dmy; currency USD; negate", "2 added")
	b.want("Date,Text,Amount\n01/04/2025,Tea,1\n", ofCardAlone, "1 added")
	b.want("Date,Text,Note,Amount\n02/04/2025,Bus,,2\n", ofCardAlone, "1 added")
	b.wantCells(cardSum, "-27.19")

	// The roles of a list by position are never applied to other columns.
	const byPosition = "account assets:bank; currency USD; columns date,memo,amount"
	for _, files := range [][2]string{
		{"Data,Opis,Kwota\n2025-03-02,A,-5\n", "Data,Opis,Stan\n2025-04-02,A,95\n"},
		{"2025-03-02,A,-5\n", "2025-04-02,A,95,-5\n"},
	} {
		b = newShop(t)
		b.verbatim = true
		b.want(files[0], byPosition, "1 added")
		b.want(files[1], "account assets:bank", "found no header")
	}
}

func TestALaterFileInheritsWhatTheFirstHasShown(t *testing.T) {
	for _, c := range [][4]string{
		{"Date;Amount\n2025-03-02;-5,50\n", "", "Date;Amount\n2025-04-02;-1.000\n", "-1005.5"},
		{"Date,Amount\n2025-03-02,9\n2025-03-03,4 CR\n", "", "Date,Amount\n2025-04-02,1\n", "-6"},
		{
			"Date,Debit,Credit\n2025-03-02,9,\n2025-03-03,,4\n", "",
			"Date,Debit,Credit\n2025-04-02,-2,\n", "-3",
		},
		{
			"Date,Amount,\n2025-03-02,9,S\n2025-03-03,4,H\n", "",
			"Date,Amount,\n2025-04-02,2,S\n", "-7",
		},
		{
			"Date,Amount,Status\n2025-03-02,-9,Odd\n2025-03-03,-3,Posted\n", "skip-status odd",
			"Date,Amount,Status\n2025-04-02,-2,Odd\n2025-04-03,-1,Posted\n", "-4",
		},
		{
			"Date,Text,Amount\n2025-03-01,Devir,90\n2025-03-02,Tea,-5\n", "balance-label ^Devir$",
			"Date,Text,Amount\n2025-04-01,Devir,85\n2025-04-02,Tea,-5\n", "80",
		},
		{
			"Date,Text,Amount\n2025-03-01,Ann,90.25\n", "balance-rows post",
			"Date,Text,Amount\n2025-04-01,Ann,10\n2025-04-02,Bob,1.25\n2025-04-03,Cid,11.25\n",
			"112.75",
		},
		{
			"Date,Amount,Balance\n2025-03-02,-5,n.a.\n", "columns Balance=-",
			"Date,Amount,Balance\n2025-04-02,-1,n.a.\n", "-6",
		},
	} {
		b := newShop(t)
		b.want(c[0], ofBank+"; "+c[1], " added, ")
		b.want(c[2], ofBank, " added, ")
		b.wantCells("SELECT sum(net_debit) FROM balances('2199-01-01') WHERE account = "+
			"'assets:bank'", c[3])
	}
}

func TestAnAnswerForOneFileSwitchesNoCheckOff(t *testing.T) {
	b := newShop(t)
	b.want(march("02,Pay,100,100"), ofBank+"; columns balance=-", "1 added")
	b.want(march("09,Tea,-5,1"), ofBank+"; columns balance=-", "1 added")
	b.want(march("19,Bus,-5,1"), ofBank, "the books have 89.00 USD more")

	b = newShop(t)
	b.want(march("03,Tea,-1;04,New Balance,-80"), ofBank+"; balance-rows post", "2 added")
	b.want(march("11,Opening balance,-81;12,Bus,-1;28,Closing balance,-90"), ofBank,
		"wrong balance")
}

func TestAStoredEncodingIsNotAppliedToUTF8(t *testing.T) {
	b := newShop(t)
	b.paymentsOnly = true
	b.want(march("02,Caf\xe9,-1"), ofBank+"; encoding latin1", "1 added")
	b.want(march("03,Thé,-2"), ofBank, "1 added")
	b.want(march("04,P\xe2t\xe9,-3"), ofBank, "1 added")
	b.want(march("05,Bl\xe9,-4"), ofBank+"; encoding windows-1252", "1 added")
	b.want(march("06,Bl\xe9,-4"), ofBank+"; encoding windows-1250", "contradicts")
	b.wantCells("SELECT memo FROM journal ORDER BY date", "Café Thé Pâté Blé")
}

func TestOnlyWhoSpeaksForAnAccountStoresItsReading(t *testing.T) {
	b := newCard(t)
	selection := b.cells("SELECT selection FROM imports")
	forged := imports.Record{
		ID: "forged", Part: "1", Account: "liabilities:card",
		Selection: strings.Replace(selection, "negate true", "negate false", 1),
	}
	command := forged.Command()
	b.submit("ann", []string{command.String()}, juno.Batch)
	b.wantCells("SELECT count(*) FROM imports", "2")
	b.want(cardMarch, ofCardAlone, "2 added")
	b.wantCells(cardSum, "-24.19")
}

func TestReadingSizeBoundary(t *testing.T) {
	const february = "Date,Text,Amount\n18/02/2025,Software,24.19\n19/02/2025,Fuel,48\n"
	// A blank takes three bytes in the record's command, which is the most that any byte does.
	flags := func(blanks int) string {
		return ofCardAlone + "; currency USD; negate; balance-label x" +
			strings.Repeat(" ", blanks) + "x"
	}
	stored := func(b *bench) string {
		_, text, _ := strings.Cut(b.cells("SELECT selection FROM imports"), readingMark)
		return text
	}
	small, b := newShop(t), newShop(t)
	small.verbatim, b.verbatim = true, true
	small.want(february, flags(0), "2 added")
	spare := readingsBytesMax - len(stored(small))
	b.want(february, flags(spare+1), "have 8193 bytes, and at most 8192 fit")
	b.want(february, flags(spare), "2 added")
	if got := len(stored(b)); got != readingsBytesMax {
		t.Errorf("the stored reading has %d bytes, want %d", got, readingsBytesMax)
	}
	b.want(cardMarch, ofCardAlone, "2 added")
	b.wantCells(cardSum, "-24.19")
}

func TestFilesOfSeveralAccountsKeepTheirOrderOfDates(t *testing.T) {
	for head, entry := range map[string]string{
		"Entry,Date,Account,Amount\n": "N,DAY,assets:bank,N\nN,DAY,sales,-N\n",
		"Date,From,To,Amount\n":       "DAY,assets:bank,assets:savings,N\n",
	} {
		file := func(days ...string) string {
			text := head
			for _, day := range days {
				text += strings.NewReplacer("DAY", day+"/2025", "N", day[3:]).Replace(entry)
			}
			return text
		}
		const dmy, mdy = "payments books; date-order dmy", "payments books; date-order mdy"
		b := newShop(t)
		b.want(file("03/04"), dmy, "1 added")
		wrong := b.last
		b.want(file("03/05"), "payments books", "the dates are ambiguous")
		b.want(file("03/04", "03/05"), mdy, "the order mdy, but import "+wrong)
		b.want(file("03/04", "03/25"), "payments books", "read its file with dmy…--undo "+wrong)
		b.undo(wrong, "1 reversed")
		b.want(file("03/04", "03/25"), "payments books", "2 added")
		b.want(file("04/06"), dmy, "read its file with mdy")
		b.want(file("27/06"), "payments books", "1 added")
		b.want(file("07/08"), mdy+"; new-reading", "1 added")
		b.wantCells("SELECT max(date) FROM journal", "2025-07-08")
	}
}

func TestABankThatReversesItsSignsGetsANewReading(t *testing.T) {
	const reversed = "Date,Text,Amount\n08/03/2025,Software,-24.19\n" +
		"09/03/2025,Payment received,72.19\n"
	b := newCard(t)
	b.want(reversed, ofCardAlone, "give --new-reading --date-order dmy --decimal . --currency USD "+
		"--negate=false if every sign is reversed, or give --negate --unmarked in if")
	b.want(reversed, ofCardAlone+"; unmarked in", "--unmarked in contradicts…with --negate:")
	b.want(reversed, ofCardAlone+"; new-reading; date-order dmy; decimal .; currency USD; "+
		"negate false", "2 added")
	b.want("Date,Text,Amount\n08/04/2025,Tea,-1\n09/04/2025,Bus,3\n", ofCardAlone, "2 added")
	b.wantCells(cardSum, "-22.19")
}

func TestAnotherLayoutKeepsTheOrderOfDates(t *testing.T) {
	const wider = "Date,Text,Amount,Group\n08/03/2025,Software,24.19,x\n"
	b := newCard(t)
	first := b.last
	b.want(cardMarch, ofCardAlone, "2 added")
	b.want(cardMarch, ofCardAlone+"; date-order mdy", "--undo "+b.last+", then "+first+";")
	const flags = ofCardAlone + "; currency USD; negate; date-order "
	b.want(wider, flags+"mdy", "the order mdy, but import "+b.last+" read its file with dmy")
	b.want(wider, flags+"dmy", "0 added, 1 known")
}

func TestUndoingAnImportForgetsItsReadingAfterARecategorization(t *testing.T) {
	b := newShop(t)
	b.want(march("02,Tea,-2"), ofBank+"; negate", "1 added")
	id := b.last
	b.want(march("02,Tea,-2"), ofBank+"; recategorize; match tea -> sales", "1 moved")
	b.undo(id, "2 reversed")
	b.want(march("02,Tea,-2"), ofBank+"; negate false", "1 added")
	b.wantCells(bankSum, "-2")
}

func TestMessagesNameTheStoredSigns(t *testing.T) {
	newCard(t).want(cardMarch, ofCardAlone+"; unmarked out", "with --negate:")

	b := newShop(t)
	b.want(march("02,Tea,2"), ofCardAlone+"; unmarked out", "1 added")
	refund := march("13,Bus,5;14,Refund,-2")
	b.want(refund, ofCardAlone+"; negate", "with --unmarked out:")
	b.want(refund, ofCardAlone, "give --new-reading --currency USD --negate if this money comes in")
	b.want(refund, ofCardAlone+"; new-reading; negate", "2 added")
	b.wantCells(cardSum, "-5")
}
