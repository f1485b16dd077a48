package importer

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

const (
	rentWithID    = "Date,ID,Memo,Amount\n2025-03-02,T7,Rent,-450\n"
	rentWithoutID = "Date,Memo,Amount\n2025-03-02,Rent,-450\n"
)

func (b *bench) reverseFirst() {
	b.t.Helper()
	b.do(fmt.Sprintf("Reverse %q date 2025-03-02",
		b.cells("SELECT reference FROM journal LIMIT 1")))
}

func TestARowThatWasCorrectedByHandStaysKnown(t *testing.T) {
	testenv.Slow(t)
	for _, rules := range []uint8{juno.RulesJournal, juno.RulesVersion()} {
		for _, first := range []string{rentWithID, rentWithoutID} {
			b := newBenchWithRent(t, rules, first)
			b.reverseFirst()
			b.do(`Open "sales" floor none`, booked(`ref "right"`, "03-02", -450))
			for _, next := range []string{rentWithID, rentWithoutID} {
				b.want(next, ofBank, "0 added, 1 known…was reversed")
				b.want(next, ofBank+"; match rent -> sales", "0 added, 1 known")
			}
			b.want(march("02,Rent,-450,-450;03,Tea,-2,-452"), ofBank,
				"1 added, 1 known…books agree")
			b.wantBooks("bank -452 sales 450 suspense 2")
		}
	}
}

func TestACancelledJournalEntryStaysKnown(t *testing.T) {
	const file = "2025-03-02 Shop\n  sales  20.00 USD\n  assets:bank\n"
	b := newShop(t)
	b.want(file, "", "1 added")
	id := b.last
	b.reverseFirst()
	b.want(file, "", "0 added, 1 known")
	b.undo(id, "0 reversed")
	b.want(file, "", "1 added")
}

func TestAReversedEntryAccountsForNoOtherRow(t *testing.T) {
	b := newShop(t)
	b.want(rentWithID, ofBank, "1 added")
	b.reverseFirst()
	b.want(march("02,Rent,-450,-450"), ofBank, "the books have 450.00 USD more")
	b.want(strings.Replace(rentWithID, "450", "45", 1), ofBank, "1 added")
	b.want(march("02,Rent,-450;02,Rent,-450"), ofBank+"; match none", "1 added, 1 known")
}

func TestARepostedRowIsKnownByItsNewEntry(t *testing.T) {
	for _, file := range []string{rentWithID, rentWithoutID} {
		b := newShop(t)
		b.want(file, ofBank, "1 added")
		b.reverseFirst()
		b.want(file, ofBank+"; recategorize; match rent -> sales", "0 added…0 moved")
		b.want(file, ofBank+"; repost; match rent -> sales", "1 added")
		b.want(file, ofBank+"; recategorize", "0 added…1 moved")
		b.wantBooks("bank -450 suspense 450")
	}
}

func TestACorrectionIsNotTakenForAnotherRow(t *testing.T) {
	testenv.Slow(t)
	for _, dates := range []struct{ reversal, correction string }{
		{"", "03-02"},
		{"", "03-03"},
		{" date 2025-03-02", "03-02"},
		{" date 2025-03-20", "03-01"},
		{" date 2025-03-20", "03-02"},
	} {
		for _, overlap := range []string{"", "02,Rent,-450,-450;"} {
			b := newShop(t)
			b.want(march("02,Rent,-450,-450"), ofBank, "1 added")
			first := b.cells("SELECT reference FROM journal LIMIT 1")
			b.do(fmt.Sprintf("Reverse %q%s", first, dates.reversal),
				booked(`ref "right"`, dates.correction, -450))
			b.want(march(overlap+"03,Deposit,-450,-900"), ofBank, "1 added")
			b.wantBooks("bank -900 sales 450 suspense 450")
		}
	}
}

func TestARebookingClearsInThePlaceOfItsEntry(t *testing.T) {
	testenv.Slow(t)
	const first = "10,Timber,-300,-300;15,Fee,-1,-301"
	for _, linked := range []bool{true, false} {
		for _, closed := range []bool{true, false} {
			b := newShop(t)
			if linked {
				b.do(byHand("a", "Timber", "03-09", -300)[0])
			}
			b.want(march(first), ofBank, "books agree")
			if closed {
				b.do("CloseBooks 2025-03-15")
			}
			last := b.cells("SELECT reference FROM journal LIMIT 1")
			for _, days := range [][2]string{{"03-20", "03-20"}, {"06-01", "06-04"}} {
				b.do(fmt.Sprintf("Reverse %q date 2025-%s", last, days[0]))
				b.wantOpen("03-15", "")
				last = "again " + days[1]
				b.do(byHand(last, "Timber", days[1], -300)[0])
				b.wantOpen("03-15", "")
				b.wantOpen("12-31", "")
				b.want(march(first), ofBank, "0 added, 2 known")
				b.wantNothingListed(march(first))
				b.want(march(first+";31,Fee,-1,-302"), ofBank, "books agree")
				b.wantBooks("bank -302 sales 300 suspense 2")
			}
		}
	}
}

func (b *bench) wantNothingListed(text string) {
	b.t.Helper()
	file, o := b.read(text, ofBank)
	defer file.Close()
	all, err := Reconcile(b.t.Context(), signed{b, o.As}, file, o.As, o)
	if err != nil || len(all[0].OnlyAtBank)+len(all[0].OnlyInBooks) > 0 || all[0].Objection != "" {
		b.t.Errorf("%+v, %v", all, err)
	}
}

func TestAPartOfALinkedSumIsRebooked(t *testing.T) {
	b, file := newShop(t), march("02,Deposit,30,30")
	b.do(booked(`ref "a"`, "03-01", 10), booked(`ref "b"`, "03-01", 20))
	b.want(file, ofBank, "1 matched")
	b.do(`Reverse "a" date 2025-04-20`)
	b.want(file, ofBank, "was linked with the reversed")
	b.do(booked("", "04-20", 10))
	b.want(file, ofBank, "0 added, 1 known")
	b.wantNothingListed(file)
}

func TestALinkedRowIsNotPostedAgainInSilence(t *testing.T) {
	file := march("10,Timber,-300,-300")
	reversed := func() *bench {
		b := newShop(t)
		b.do(byHand("a", "Timber", "03-09", -300)[0])
		b.want(file, ofBank, "1 matched")
		b.do(`Reverse "a" date 2025-03-20`)
		return b
	}
	b := reversed()
	b.want(file, ofBank, "line 2 may be…was linked with the reversed")
	b.wantOfRelease9(file, ofBank, "1 added")
	b.want(file, ofBank, "0 added…books agree")
	b.do(byHand("b", "Timber", "03-20", -300)[0])
	b.wantOpen("03-31", "-300")
	reversed().want(file, ofBank+"; repost", "1 added")
	b = reversed()
	b.do("CloseBooks 2025-03-15")
	b.want(file, ofBank, "0 added, 1 known")
	b.wantNothingListed(file)
	b.want(march("25,Fee,-1,-301"), ofBank, "has reversed the row")
}

func TestAReversedRowFollowsEachNewRule(t *testing.T) {
	testenv.Slow(t)
	for _, file := range []string{rentWithID, rentWithoutID, march("02,Rent,-450,-450")} {
		b := newShop(t)
		for _, rule := range []string{"", "; match rent -> sales", "; counter-account rent"} {
			b.decide(b.plan(file, ofBank+rule))
			b.want(file, ofBank+rule, "1 added")
			b.decisions = ""
			b.want(file, ofBank+rule, "0 added")
			b.do(fmt.Sprintf("Reverse %q date 2025-03-02",
				b.cells("SELECT reference FROM journal ORDER BY log_index DESC LIMIT 1")))
			b.want(file, ofBank+rule+"; columns balance=-", "0 added…stays known")
		}
	}
}
