package importer

import (
	"testing"

	"juno/internal/test/testenv"
)

func (b *bench) book(reference, memo, day string, amount int) {
	b.t.Helper()
	b.do(byHand(reference, memo, day, amount)[0])
}

// newOpenedShop returns a shop whose first statement ends with 100 on 1 March.
func newOpenedShop(t *testing.T) *bench {
	b := newShop(t)
	b.want(march("01,Capital,100,100"), ofBank, "1 added")
	return b
}

func TestAnEntryIsCorrectedBeforeItsStatement(t *testing.T) {
	testenv.Slow(t)
	for typed, open := range map[int]string{-76: "", -67: "-67 76"} {
		for _, day := range []string{"03-21", "03-30", "04-20"} {
			b, file := newOpenedShop(t), march("05,Paid inv-47,-76,24;31,Fee,-1,23")
			b.book("inv-47", "Dairy", "03-04", typed)
			b.do(`Reverse "inv-47" date 2025-` + day)
			b.book("right", "Dairy", day, -76)
			if open == "" {
				b.wantNothingListed(march("05,Paid inv-47,-76,24"))
			}
			b.want(file, ofBank, "1 added…1 matched…books agree")
			b.want(file, ofBank, "0 added, 2 known…0 matched")
			b.wantObjection(file, "")
			b.wantOpen("03-20", open)
			b.wantOpen("04-30", "")
		}
	}
}

func TestADecisionLinksAnEntryThatWasReversedLater(t *testing.T) {
	b, file := newOpenedShop(t), march("04,Dues Ann,30,130")
	b.book("a", "Dues Ann", "03-03", 30)
	b.do(`Reverse "a" date 2025-03-20 memo "Returned"`)
	b.want(file, ofBank, "may be the reversed entry")
	both := march("04,Dues Ann,30,130;20,Returned,-30,100")
	b.decide(b.plan(both, ofBank), "link", "link")
	b.want(both, ofBank, "0 added…2 matched")
	b.undo(b.last, "2 unlinked")
	b.decide(b.plan(file, ofBank), "link")
	b.want(file, ofBank, "0 added…1 matched")
	b.decisions = ""
	b.wantNothingListed(file)
	b.want(both, ofBank, "0 added…1 matched")
	b.wantNothingListed(both)
}

func TestAReversedPartDoesNotHideItsBatch(t *testing.T) {
	b, file := newOpenedShop(t), march("26,SEPA batch,-805,-705")
	b.book("a", "Wage Ida", "03-25", -420)
	b.book("b", "Wage Jon", "03-25", -358)
	b.decide(b.plan(file, ofBank), "post")
	b.do(`Reverse "b" date 2025-03-25`)
	b.want(file, ofBank, "have changed since the plan")
	b.decisions = ""
	b.want(file, ofBank, "the sum of…(a) and the reversed")
	b.book("c", "Wage Jon", "04-03", -385)
	b.want(file, ofBank, "the sum of…(a) and…(c)")
	b.wantOfRelease9(file, ofBank, "1 added")
	b.wantObjection(file, "booked twice")
	b.undo(b.last, "1 reversed")
	b.decide(b.plan(file, ofBank), "link")
	b.want(file, ofBank, "0 added…1 matched")
	b.wantOpen("04-30", "")
}

func TestAReturnedPaymentHasNoCorrection(t *testing.T) {
	for _, memo := range []string{"Dues Eva", "Falk", "Dues Ann"} {
		b := newOpenedShop(t)
		b.book("a", "Dues Ann", "03-03", 30)
		b.want(march("04,Dues Ann,30,130"), ofBank, "1 matched")
		b.do(`Reverse "a" ref "back" date 2025-03-20 memo "Returned"`)
		b.book("b", memo, "03-20", 30)
		file := march("20,Returned,-30,100;21," + memo + ",30,130")
		b.want(file, ofBank, "0 added…2 matched")
		b.wantNothingListed(file)
		b.wantOpen("03-20", "30")
	}
}

func TestAnotherDownloadKeepsACorrectionInPlace(t *testing.T) {
	b := newOpenedShop(t)
	b.do(booked(`ref "a"`, "03-04", -10), booked(`ref "b"`, "03-04", -20))
	b.want(march("05,EREF batch,-30,70;09,Fee,-1,69"), ofBank, "1 matched")
	b.do("CloseBooks 2025-03-10", `Reverse "a" date 2025-03-20`, booked("", "03-20", -10))
	file := march("05,Batch,-30,70;09,Fee,-1,69;30,Fee,-1,68")
	b.want(file, ofBank, "1 added…1 matched")
	b.wantOpen("03-10", "")
	b.want(file, ofBank, "0 added…0 matched")
}

func TestChequesOfSeveralWeeksAreOneDeposit(t *testing.T) {
	b := newOpenedShop(t)
	b.do(booked("", "03-03", 45), booked("", "03-10", 60), booked("", "03-19", 32))
	b.want(march("24,Deposit,137,237"), ofBank, "may be the sum of")
}

func TestConflictingTextsAreDoubtful(t *testing.T) {
	for _, row := range []string{"04,Dues Carl Dorn", "28,Dues Dorn"} {
		b := newOpenedShop(t)
		b.book("a", "Dues Anna Berg", "03-03", 30)
		b.wantNothingListed(march("04,Transfer Berg,30,130"))
		b.want(march(row+",30,130"), ofBank, "may be…the texts conflict")
		b.want(march(row+",30,130"), ofBank+"; match all", "0 added…the texts conflict")
	}
}

func TestAnEntryOfAnotherYearIsReported(t *testing.T) {
	b := newOpenedShop(t)
	b.book("inv-47", "Dairy", "03-03", -76)
	const header = "Date,Memo,Amount,Balance\n2026-03-04,"
	b.want(header+"Dairy,-76,24\n", ofBank, "may be entry…on 2025-03-03")
	b.want(header+"inv-47,-76,24\n", ofBank, "0 added…days away")
}

func TestAnyLaterEntryCanCorrectAReversedOne(t *testing.T) {
	testenv.Slow(t)
	for name, c := range map[string]struct {
		typed         int
		reversed, day string
		parts         []int
	}{
		"another memo and day": {-67, "04-03", "04-04", []int{-76}},
		"months later":         {-67, "03-04", "07-01", []int{-76}},
		"another account":      {-76, "03-04", "04-04", []int{-76}},
		"split":                {-19, "04-03", "04-03", []int{-50, -26}},
		"split, same amount":   {-76, "04-03", "04-05", []int{-50, -26}},
		"wrong side":           {76, "04-03", "04-04", []int{-76}},
	} {
		t.Run(name, func(t *testing.T) {
			b, file := newOpenedShop(t), march("05,Direct debit,-76,24;31,Fee,-1,23")
			b.book("a", "Dairy", "03-04", c.typed)
			b.do(`Reverse "a" date 2025-` + c.reversed)
			for i, amount := range c.parts {
				b.book([]string{"b", "c"}[i], "Milk", c.day, amount)
			}
			b.want(file, ofBank, "line 2 may be…(b)…corrects a reversed entry")
			b.wantOfRelease9(file, ofBank, "2 added")
			b.wantObjection(file, "booked twice")
			b.wantObjection("Date,Memo,Amount,Balance\n2025-08-01,Fee,-2,21\n", "booked twice")
			b.undo(b.last, "2 reversed")
			b.decide(b.plan(file, ofBank), "link")
			b.want(file, ofBank, "1 added…1 matched")
			b.wantObjection(file, "")
			b.wantOpen("08-01", "")
		})
	}
}

func TestAReturnIsReversedAfterItsImport(t *testing.T) {
	for _, undoes := range []bool{false, true} {
		b, file := newOpenedShop(t), march("11,Jones,777,877;25,Returned,-777,100")
		b.book("j", "Jones", "03-10", 777)
		b.want(file, ofBank, "1 added…1 matched")
		id, row := b.last, b.cells("SELECT reference FROM journal WHERE memo = 'Returned'")
		b.do(`Reverse "j" date 2025-03-25`)
		b.wantObjection(file, "booked twice if it is line 3")
		b.want(file, ofBank, "0 added, 2 known")
		if undoes {
			b.undo(id, "1 reversed")
			b.decide(b.plan(file, ofBank), "link", "link")
			b.want(file, ofBank, "0 added…2 matched")
		} else {
			b.do(`Reverse "` + row + `" date 2025-03-25`)
		}
		b.wantObjection(file, "")
		b.wantOpen("03-31", "")
		b.wantBooks("bank 100 suspense -100")
	}
}

func TestAReturnIncludesACharge(t *testing.T) {
	b := newOpenedShop(t)
	file := march("11,Dues Hahn,45,145;16,Return Dues Hahn incl charges,-48,97")
	b.book("a", "Dues Hahn", "03-10", 45)
	b.do(`Reverse "a" date 2025-03-16`)
	b.decide(b.plan(file, ofBank), "link", "link")
	b.want(file, ofBank, "the books have -45.00…book the difference")
	b.book("f", "Return charges", "03-16", -3)
	b.decide(b.plan(file, ofBank), "link", "link")
	b.want(file, ofBank, "0 added…2 matched")
	b.wantOpen("03-31", "")
}

func TestASettledCorrectionTakesNoLaterEntry(t *testing.T) {
	b, file := newOpenedShop(t), march("26,Dairy,-18,6")
	b.book("a", "Dairy", "03-02", -67)
	b.do(`Reverse "a" date 2025-03-08`)
	b.book("b", "Dairy", "03-08", -76)
	b.want(march("03,Dairy,-76,24"), ofBank, "0 added…1 matched")
	b.book("c", "Dairy", "03-25", -81)
	b.want(file, ofBank, "(c)…mistyped amount")
	b.do(`Reverse "c" date 2025-04-25`)
	b.book("d", "Dairy", "04-25", -18)
	b.want(file, ofBank, "0 added…1 matched…-81.00 USD, and -18.00 USD that are booked on")
}

func TestACorrectionCanNameThePayee(t *testing.T) {
	b := newShop(t)
	b.want("Date,ID,Memo,Amount\n2025-03-02,T7,FPO TIMBER YARD AC 55,-450\n", ofBank, "1 added")
	b.do(`Reverse "assets:bank/T7" date 2025-04-20`)
	b.book("a", "Timber Yard, February account", "04-20", -450)
	b.wantOpen("04-30", "")
}
