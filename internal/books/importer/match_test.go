package importer

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// newShop returns books with two bank accounts.
func newShop(t testing.TB) *bench {
	b := newBench(t)
	b.do("CreateCurrency USD 2")
	for name := range strings.FieldsSeq("assets:bank assets:savings sales suspense") {
		b.do(fmt.Sprintf("Open %q floor none", name))
	}
	return b
}

// march returns a statement of March 2025. Semicolons separate its rows, which have a day, a memo,
// an amount and, if the first one does, a balance.
func march(rows string) string {
	all := strings.Split(rows, ";")
	columns := []string{"Date", "Memo", "Amount", "Balance"}[:strings.Count(all[0], ",")+1]
	return strings.Join(columns, ",") + "\n2025-03-" + strings.Join(all, "\n2025-03-") + "\n"
}

// booked returns the command of a payment into the bank on a day of 2025.
func booked(header, day string, amount int) string {
	sides := `debit "assets:bank" %d USD, credit "sales" %[3]d USD`
	if amount < 0 {
		sides, amount = `credit "assets:bank" %d USD, debit "sales" %[3]d USD`, -amount
	}
	return fmt.Sprintf("Post %s date 2025-%s "+sides, header, day, amount)
}

// wantBooks compares the balances that are not zero.
func (b *bench) wantBooks(want string) {
	b.t.Helper()
	b.wantCells("SELECT replace(account, 'assets:', ''), net_debit FROM balances('2199-01-01')",
		want)
}

const ofSavings = "create; account assets:savings"

func TestMatching(t *testing.T) {
	testenv.Slow(t)
	// A step is the rows, the options and the outcome of an import, or else a command.
	type step [3]string
	for name, c := range map[string]struct {
		steps []step
		books string
	}{
		"the balance agrees only with the match": {[]step{
			{booked(`ref "p"`, "03-08", 50)},
			{"10,Ann,50,50", "", "0 added, 1 known…1 matched…books agree"},
			{"10,Ann,50,50;11,Ann,50,100", "", "1 added, 1 known…0 matched…books agree"},
		}, "bank 100 sales -50 suspense -50"},
		"a row that the bank has given another date is reported": {[]step{
			{"01,A,-1;02,Fuel,-20", "", "2 added"},
			{"01,A,-1;04,Fuel,-20;05,B,-2", "", "line 3 may be entry"},
			{"01,A,-1;04,Fuel,-20;05,B,-2", "; match all", "1 added, 2 known…1 matched"},
		}, "bank -23 suspense 23"},
		"a payment that clears late is reported": {[]step{
			{booked(`ref "p"`, "02-20", -5)},
			{"01,Pay,20,20;02,Rent,-5,15", "match-days 5", "line 3 may be entry"},
		}, "bank -5 sales 5"},
		"a payment that repeats the last one of a download is not dropped": {[]step{
			{"01,Pay,100,100;02,ATM,-20,80", "", "2 added"},
			{"02,ATM,-20,60;02,Y,20,80;02,X,-5,75", "", "has all rows of"},
			{"02,ATM,-20,60;03,X,-5,55", "", "2 added…books agree"},
			{"02,ATM,-20,80;02,ATM,-20,60;03,X,-5,55", "", "0 added…books agree"},
			{"02,ATM,-20,60;03,X,-5,55", "", "0 added…books agree"},
		}, "bank 55 suspense -55"},
		"without balances, a payment that clears late is reported": {[]step{
			{booked(`ref "p"`, "03-01", -9)},
			{"09,Rent,-9", "", "line 2 may be entry"},
		}, "bank -9 sales 9"},
		"a batch that the bank books later is reported": {[]step{
			{booked(`ref "p"`, "03-01", -1)},
			{booked(`ref "q"`, "03-01", -2)},
			{"02,Wages,-3", "", "may be the sum of…(p) and…(q)"},
		}, "bank -3 sales 3"},
		"the text names the entry": {[]step{
			{booked(`ref "INV-18"`, "02-09", 50)},
			{booked(`ref "INV-17"`, "02-10", 50)},
			{"10,for inv 17.,50;10,INV-181,50;11,inv-18,51", "", "2 added…days away…1 matched"},
		}, "bank 201 sales -100 suspense -101"},
		"a short number names only a near entry": {[]step{
			{booked(`ref "2025-03"`, "03-01", -9)},
			{booked(`ref "101"`, "02-01", -7)},
			{booked(`ref "102"`, "03-20", -5)},
			{"22,Check 102,-5;29,ATM 101 Main St,-7;30,Card 2025-03-28,-9", "", "line 3 may be…" +
				"(101)…further doubts: 1"},
			{"22,Check 102,-5", "", "1 matched"},
		}, "bank -21 sales 21"},
		"the opening balance has the named entry": {[]step{
			{booked(`ref "inv-17"`, "02-01", 50)},
			{"10,INV-17 again,50,100", "", "1 added…0 matched…books agree"},
		}, "bank 100 sales -50 suspense -50"},
		"a row without a rule is taken for a transfer": {[]step{
			{"10,To savings,-30", "match savings -> assets:savings", "1 added"},
			{"12,Deposit,30", ofSavings, "0 added…line 2 is taken for…fits no rule"},
		}, "bank -30 savings 30"},
		"a transfer is slow, or loses a fee": {[]step{
			{"02,To savings,-30;20,To savings,-8", "match savings -> assets:savings", "2 added"},
			{
				"09,From,30;21,From,7", ofSavings + "; match from -> assets:bank",
				"line 2 may be a transfer…further doubts: 1",
			},
		}, "bank -38 savings 38"},
		"no row is moved onto a transfer": {[]step{
			{"10,To savings,-30", "match savings -> sales", "1 added"},
			{"12,From,30", ofSavings + "; match from -> assets:bank", "to a third one"},
			{"12,From,30", ofSavings + "; match from -> assets:bank; match none", "1 added"},
			{"10,To savings,-30", "match savings -> assets:savings; recategorize", "repeat…--undo"},
		}, "bank -60 savings 30 sales 30"},
		"a row that has left suspense is not met there": {[]step{
			{"10,To savings,-30", "", "1 added"},
			{"10,To savings,-30", "match savings -> sales; recategorize", "1 moved"},
			{"12,From,30", ofSavings + "; match from -> assets:bank", "to a third one"},
		}, "bank -30 sales 30"},
		"a batch is one row or several": {[]step{
			{booked("", "03-08", -30)},
			{"08,Fee,-1;08,Ann,-10;08,Bob,-20", "", "one of 2 rows…--plan"},
			{"30,Ann,-10;30,Bob,-20", "", "2 added"},
			{"30,Payroll,-30", "match-days 0", "line 2 may be the sum"},
		}, "bank -60 sales 30 suspense 30"},
		"it may be a second payment": {[]step{
			{booked(`ref "p"`, "03-08", 50)},
			{"10,Ann,50", "", "line 2 may be entry…(p)…--plan"},
			{"10,Ann,50", "match none", "1 added"},
			{"11,Bob,50", "match none", "1 added"},
		}, "bank 150 sales -50 suspense -100"},
		"all are linked, also without a reference, and stay so": {[]step{
			{booked("", "03-08", 50)},
			{"10,Ann,50;10,Ann,50", "match all", "1 added, 1 known…1 matched"},
			{"10,Ann,50;10,Ann,50", "match none", "0 added, 2 known…0 matched"},
			{"11,Bob,50", "match all", "1 added, 0 known"},
		}, "bank 150 sales -50 suspense -100"},
		"none is linked": {[]step{
			{booked(`ref "inv-1"`, "03-10", 50)},
			{"10,inv-1,50,50", "match none", "50.00 USD more…2025-03-10…twice…(inv-1)"},
			{"10,inv-1,50,50", "match none; columns balance=-", "1 added"},
		}, "bank 100 sales -50 suspense -50"},
		"the rules choose among equal rows": {[]step{
			{booked("", "03-09", 50)},
			{"09,Gift,50,50;10,Sale,50,100", "match sale -> sales", "1 added…1 matched"},
		}, "bank 100 sales -50 suspense -50"},
		"the nearest entry is that of a later row": {[]step{
			{booked("", "03-06", 50)},
			{booked("", "03-10", 50)},
			{"02,Fee,-1,-1;10,Ann,50,49;13,Bob,50,99", "", "1 added…2 matched…books agree"},
		}, "bank 99 sales -100 suspense 1"},
		"a pair of the rules makes way": {[]step{
			{booked("", "03-08", 50)},
			{booked("", "03-12", 50)},
			{"04,Ann,50,50;08,Sale,50,100;20,Fee,-1,99", "match sale -> sales", "2 matched…agree"},
		}, "bank 99 sales -100 suspense 1"},
		"a transfer makes no way": {[]step{
			{"10,To savings,-30", "match savings -> assets:savings", "1 added"},
			{`Post date 2025-03-06 debit "assets:savings" 30 USD, credit "sales" 30 USD`},
			{
				"10,From,30;14,Gift,30", ofSavings + "; match from -> assets:bank",
				"line 3 may be entry…on 2025-03-06",
			},
		}, "bank -30 savings 60 sales -30"},
		"the nearest of equal rows is the entry": {[]step{
			{booked("", "03-08", 50)},
			{"04,Ann,50;09,Bob,50", "", "line 3 may be"},
		}, "bank 50 sales -50"},
		"a nearer entry is outstanding": {[]step{
			{booked("", "03-04", 50)},
			{booked("", "03-09", 50)},
			{"02,Fee,-1,-1;08,Ann,50,49;10,Fee,-1,48", "", "2 added…1 matched…1 open item"},
		}, "bank 98 sales -100 suspense 2"},
		"the days are too many": {[]step{
			{booked("", "03-04", 50)},
			{"10,Ann,50,50", "match-days 5", "line 2 may be entry"},
			{"10,Ann,50,50", "match-days 6", "1 matched"},
		}, "bank 50 sales -50"},
		"the opening balance has the entry": {[]step{
			{booked("", "03-08", 50)}, {"10,Ann,50,100", "match all", "1 added…books agree"},
		}, "bank 100 sales -50 suspense -50"},
		"a check is outstanding": {[]step{
			{booked("", "03-02", 50)},
			{booked(`ref "check"`, "03-20", -7)},
			{"03,Ann,50,50;25,Fee,-1,49", "", "1 added…1 matched…1 open item of -7.00 USD"},
			{"29,Check,-7,42", "match-days 10", "1 matched…books agree"},
		}, "bank 42 sales -43 suspense 1"},
		"a reversed entry is no payment, and a refund is one": {[]step{
			{booked(`ref "a"`, "03-09", 50)},
			{`Reverse "a" date 2025-03-09`},
			{booked(`ref "b"`, "03-09", 30)},
			{`Reverse "b" date 2025-03-10 amount 5 USD`},
			{"10,A,50;10,B,-50;10,C,30;11,D,-5", "match all", "2 added…2 matched"},
		}, "bank 25 sales -25"},
		"a link ends with its entry": {[]step{
			{booked(`ref "inv-1"`, "03-09", 50)},
			{"10,inv-1,50", "", "1 matched"},
			{`Reverse "inv-1" date 2025-03-09`},
			{"10,inv-1,50", "", "linked with the reversed"},
			{"10,inv-1,50", "repost", "1 added"},
		}, "bank 50 suspense -50"},
		"a transfer is booked once": {[]step{
			{"10,To savings,-30", "match savings -> assets:savings", "1 added"},
			{"12,Gift,30;12,From,30", ofSavings + "; match from -> assets:bank", "1 matched"},
			{"20,To savings,-4", "match savings -> assets:savings", "1 added"},
			{"20,Interest,4", ofSavings + "; match interest -> sales", "line 2 may be entry"},
		}, "bank -34 savings 64 suspense -30"},
		"a transfer meets in suspense": {[]step{
			{"10,To savings,-30", "", "1 added"},
			{"12,From,30", ofSavings + "; match from -> assets:bank", "1 added…posted to suspense"},
			{"12,From,30", ofSavings + "; match from -> assets:bank; recategorize", "0 moved"},
		}, "bank -30 savings 30"},
		"the bank has another format": {[]step{
			{"02,A,1;03,B,2;04,C,3", "", "3 added"},
			{"03,Card b,2;04,Card c,3;05,Card d,3", "", "1 added, 2 known…2 matched"},
			{"04,Card c,3;05,Card d,3", "", "0 added, 2 known…0 matched"},
			{"02,A,1;03,B,2;04,C,3", "", "0 added, 3 known"},
		}, "bank 9 suspense -9"},
		"one row of another format has a balance": {[]step{
			{"02,A,1,1;03,B,2,3", "", "2 added"},
			{"03,b,2,3;04,C,2,5", "", "1 added…1 matched…agree"},
		}, "bank 5 suspense -5"},
		"a download begins and ends within a day": {[]step{
			{"02,Tea,2,2", "", "1 added"},
			{"02,Cake,2,4", "", "1 added…books agree"},
			{"02,Tea,2,2", "", "1 known…books agree"},
		}, "bank 4 suspense -4"},
		"a month is missing": {[]step{
			{"02,A,100,100", "", "books agree"},
			{"20,C,-4,66", "", "30.00 USD more…2025-03-20…import the missing statement"},
			{"10,B,-30,70", "", "1 added"},
			{"20,C,-4,66", "", "1 added…books agree"},
		}, "bank 66 suspense -66"},
		"the opening balance is posted": {[]step{
			{"20,C,-4,66", "", "2 added…books agree"},
			{"20,C,-4,66", "", "2 known…books agree"},
		}, "bank 66 suspense -66"},
		"the opening balance cannot be posted": {[]step{
			{booked("", "03-25", 50)},
			{"20,C,-4,66", "", "is missing…run: Post ref"},
		}, "bank 50 sales -50"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newShop(t)
			b.paymentsOnly = true
			for _, s := range c.steps {
				if s[2] == "" {
					b.do(s[0])
				} else {
					b.want(march(s[0]), ofBank+"; "+s[1], s[2])
				}
			}
			b.wantBooks(c.books)
		})
	}
}

func TestAnotherDownloadWithACorrectedAmountIsRefused(t *testing.T) {
	const file = "Date,Text,Town,Gross price,Amount\n2025-03-02,Ink,Ulm,-119,-100\n" +
		"2025-03-03,Pen,Bonn,-238,-200\n"
	const right = ofBank + "; columns Gross price=amount,Amount=-,Text=-,Town=memo"
	b := newShop(t)
	b.want(file, ofBank+"; columns Gross price=-,Town=-", "2 added")
	id := b.last
	b.want(file+"2025-03-04,Tea,Kiel,-1,-1\n", right, "contradicts…--undo "+id)
	b.want(file, right, "--undo "+id)
	b.undo(id, "2 reversed")
	b.want(file, right, "2 added")
	b.wantBooks("bank -357 suspense 357")
}

func TestAnotherDownloadInAnotherDateOrderIsRefused(t *testing.T) {
	const file = "Date,Text,Amount\n03/04/2025,Ink,-40\n"
	b := newShop(t)
	b.want(file, ofBank+"; date-order mdy", "1 added")
	id := b.last
	b.want(file+"13/04/2025,Pen,-5\n", ofBank, "line 3…has stored --date-order mdy")
	b.undo(id, "1 reversed")
	b.want(file+"13/04/2025,Pen,-5\n", ofBank, "2 added")
	b.wantBooks("bank -45 suspense 45")
}

// The second client plans before the first one writes.
func TestTwoStatementsAtOnce(t *testing.T) {
	for _, c := range [][6]string{
		{
			"10,To,-30", "match to -> assets:savings", "10,From,30",
			ofSavings + "; match from -> assets:bank", "0 added", "bank -25 savings 30 sales -5",
		},
		{
			"02,Ann,5", "match all", "03,Bob,5", "match all", "1 added",
			"bank 10 sales -5 suspense -5",
		},
		{"02,Ann,5", "match all", "02,Ann,5", "match all", "0 added", "bank 5 sales -5"},
	} {
		b := newShop(t)
		b.paymentsOnly = true
		b.do(booked(`ref "p"`, "03-01", 5))
		b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
			b.send = nil
			b.want(march(c[0]), ofBank+"; "+c[1], " added")
			return submit(texts)
		}
		b.want(march(c[2]), ofBank+"; "+c[3], c[4])
		b.wantBooks(c[5])
	}
}

func TestImportIntoABusyAccount(t *testing.T) {
	b := newShop(t)
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		b.do(booked("", "01-01", 1))
		return submit(texts)
	}
	b.want(march("10,Ann,50"), ofBank, "1 added")
	b.wantBooks("bank 53 sales -3 suspense -50")
}

func TestReconcile(t *testing.T) {
	b := newShop(t)
	b.do(booked(`ref "old"`, "01-10", -3), booked(`ref "inv-1"`, "03-01", 50),
		booked(`ref "check"`, "03-09", -7), booked(`ref "inv-2"`, "03-12", 20))
	for rows, want := range map[string]string{
		"02,inv-1,50,50;09,Fee,-1,49;10,inv-2,20,69": "69 40 0 [-1 20] [-3 -7]",
		"02,inv-1,50,47": "47 47 0 [] []",
		"02,inv-1,50,60": "60 47 -13 [] []",
		"02,Fee,-1":      "<nil> 47 0 [-1] []",
	} {
		file, o := b.read(march(rows), ofBank)
		all, err := Reconcile(t.Context(), signed{bench: b}, file, "bank", o)
		if file.Close(); err != nil {
			t.Fatal(err)
		}
		var open [2][]juno.Amount
		for i, items := range [][]OpenItem{all[0].OnlyAtBank, all[0].OnlyInBooks} {
			for _, item := range items {
				open[i] = append(open[i], item.Amount)
			}
		}
		got := fmt.Sprintf("%v %v %v %v %v", all[0].Bank, all[0].Books, all[0].Unexplained, open[0],
			open[1])
		if got != want {
			t.Errorf("%s: %s, want %s", rows, got, want)
		}
	}
}

func TestACheckNumberNamesItsEntry(t *testing.T) {
	b := newShop(t)
	b.do(booked(`ref "1042"`, "02-03", -9), booked(`ref "CHK-1043"`, "02-04", -7),
		booked(`ref "1044"`, "02-04", -5))
	const file = "Date,Memo,Check number,Amount\n2025-03-14,CHECK,001042,-9\n" +
		"2025-03-15,CHECK,1043,-7\n2025-03-16,CHECK,1045,-5\n"
	b.want(file, ofBank, "1 added…2 matched")
	b.wantBooks("bank -26 sales 21 suspense 5")
}

func TestARowOfAnotherFormatWithAnotherDateIsReported(t *testing.T) {
	b := newShop(t)
	b.paymentsOnly = true
	b.want(march("02,Shop,-45"), ofBank, "1 added")
	b.want("Date,ID,Memo,Amount\n2025-03-03,T7,Shop,-45\n", ofBank, "may be entry")
	b.want("2025-03-01 Shop\n  sales  45.00 USD\n  assets:bank\n", "", "may be entry")
	b.want(march("03,Shop,-45"), ofBank, "1 added")
}
