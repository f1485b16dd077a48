package importer

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

func (b *bench) wantOpen(day, want string) {
	b.t.Helper()
	b.wantCells("SELECT amount FROM open_items('assets:bank', '2025-"+day+"')", want)
}

func TestOpenItems(t *testing.T) {
	b := newShop(t)
	b.do(booked("", "01-01", 100), booked(`ref "inv-1"`, "03-02", 50),
		booked(`ref "chk-1"`, "03-09", -7), booked(`ref "wrong"`, "03-10", 3),
		`Reverse "wrong" date 2025-03-12`, booked(`ref "inv-2"`, "03-22", 20))
	b.wantOpen("03-31", "100 50 -7 20")
	b.want(march("01,Fee,-1;04,inv-1,50;20,inv-2,20"), ofBank, "1 added…2 matched")
	b.wantOpen("03-03", "50")
	b.wantOpen("03-10", "-7 3")
	b.wantOpen("03-21", "-7 -20")
	b.wantOpen("03-31", "-7")
	b.wantCells("SELECT reference, cleared_on FROM open_items('assets:bank', '2025-03-03')",
		"inv-1 2025-03-04")
	b.undo(b.last, "2 unlinked")
	b.wantOpen("03-31", "100 50 -7 20")
}

func TestAnOpenItemHasNoTimeLimit(t *testing.T) {
	b := newShop(t)
	b.do(booked("", "01-01", 100), byHand("a", "Cheque 1041, Smith", "02-20", -7)[0],
		booked("", "02-21", -30), byHand("b", "Deposit", "02-27", 11)[0])
	b.want(march("10,Fee,-1,69"), ofBank, "1 added…apart from 2 open items of 4.00 USD")
	b.wantOpen("03-31", "-7 11")
	b.want("Date,Memo,Amount\n2027-06-01,CHECK 001041,-7\n", ofBank, "0 added…1 matched")
	b.wantCells("SELECT amount FROM open_items('assets:bank', '2027-06-01')", "11")
}

func TestABalanceClearsAMonthThatWasBookedByHand(t *testing.T) {
	b := newShop(t)
	b.want(march("01,Pay,100,100"), ofBank, "1 added")
	b.do(booked("", "03-05", -7), booked("", "03-10", -30), booked("", "03-11", -20))
	b.want(march("25,Fee,-1,49"), ofBank, "1 added…1 open item of -7.00")
	b.wantOpen("03-31", "-7")
}

func TestAnUnclearedChequeDoesNotStopMatchingByBalances(t *testing.T) {
	b := newShop(t)
	b.do(booked("", "03-01", -7), booked("", "03-02", 1), booked("", "03-03", 2),
		booked("", "03-04", 4))
	b.want(march("03,A,1,1;04,B,2,3"), ofBank, "line 2 may be entry")
	b.want(march("03,A,1,1;04,B,2,3;05,C,4,7"), ofBank, "0 added…3 matched")
	b.do(booked("", "03-10", 9))
	b.want(march("11,D,9,16"), ofBank, "0 added…1 matched")
}

func TestADerivedOpeningBalanceIsNoAgreement(t *testing.T) {
	b, file := newShop(t), march("02,Tea,-2")
	b.want(file, ofBank+"; post-opening; balance 98", "2 added…confirms nothing")
	if got := b.objection(file, ofBank+"; balance 98"); !strings.Contains(got, assumedNote) {
		t.Errorf("the objection is %q", got)
	}
	b.want(march("09,Tea,-3"), ofBank+"; post-opening; balance 95", "1 added…books agree")
}

func TestTheSearchForSumsIsBounded(t *testing.T) {
	testenv.Slow(t)
	var lines []*line
	var items []*item
	for i := range int64(3000) { // no even amounts add up to an odd one
		it := &item{Item: imports.Item{Day: 2025_03_01, Amount: juno.NewAmount(1e6 + 2*i + 1)}}
		lines = append(lines, postedLine(it, int(i)))
		it.Amount = juno.NewAmount(2*i + 2)
		items = append(items, it)
	}
	for size, want := range map[int]bool{100: false, 3000: true} {
		c := &checker{Plan: new(Plan), books: new(books)}
		found, err := c.pairAll(new(register), lines[:size], items[:size])
		if len(found) > 0 || err != nil || c.unsearched != want {
			t.Errorf("%d rows: %d found, %v, stopped: %t", size, len(found), err, c.unsearched)
		}
	}
}

func (b *bench) wantAssert(clauses string, want juno.Code) {
	b.t.Helper()
	r := b.submit("bank", []string{`Assert "assets:bank" ` + clauses}, juno.Batch)[0].Result
	if r.Code != want {
		b.t.Errorf("%s: %s %s, want %q", clauses, r.Code, r.Message, want)
	}
}

func TestAssertCleared(t *testing.T) {
	const file = "Date,Memo,Amount\n2025-03-02,Pay,100\n2025-04-03,Fee,-1\n"
	const atMonthEnd = "100 USD on 2025-03-31 cleared"
	b := newShop(t)
	b.do(`SetAccount "assets:bank" kind asset`, booked("", "03-20", -7))
	b.wantAssert(atMonthEnd, journal.CodeUndated)
	b.want(file, ofBank, "2 added")
	first := b.last
	b.wantAssert(atMonthEnd, "")
	b.wantCells("SELECT asserted, actual FROM assertions", "93 93")
	b.wantAssert("93 USD on 2025-03-31 cleared", journal.CodeAssert)
	b.wantAssert("100 USD on 2025-04-01 cleared", journal.CodeUndated)
	b.do(booked("", "04-20", -5))
	b.wantAssert(`99 USD cleared on 2025-04-30 ref "april"`, "")
	b.do(booked("", "03-25", -3))
	b.wantAssert(atMonthEnd, journal.CodeAssert)
	for range 2 {
		b.want(file, ofBank+"; balance 100; on 2025-04-01", "0 added")
	}
	b.wantCells("SELECT count(*) FROM imports", "2")
	b.wantAssert(atMonthEnd, "")
	b.wantAssert("100 USD on 2025-04-01 cleared", "")
	b.undo(first, "2 reversed")
	b.wantAssert(atMonthEnd, journal.CodeAssert)
	b.undo(b.cells("SELECT id FROM imports WHERE added = 0"), "0 reversed")
	b.wantAssert(atMonthEnd, journal.CodeUndated)
	newBenchWithRules(t, juno.RulesAtomic).wantAssert(atMonthEnd, juno.CodeSyntax)
}
