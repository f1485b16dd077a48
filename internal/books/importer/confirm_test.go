package importer

import (
	"fmt"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

func TestEveryInferredLinkIsNamed(t *testing.T) {
	testenv.Slow(t)
	for name, c := range map[string]struct{ memo, rows, want string }{
		"no memo": {"", "04,Berg dues,30,130;05,Dorn,45,175", "line 2 …(a)…line 3 …(b)"},
		"no text": {"Dues", "04,,30,130;05,,45,175", "line 2 …(a)…line 3 …(b)"},
		"distant": {"Dues", "24,Berg,30,130;25,Dorn,45,175", "line 2 …(a)…line 3 …(b)"},
		"a sum":   {"Dues", "04,Berg,75,175", "line 2 is taken for the sum of…(a)…(b)"},
		"parts":   {"Dues", "04,Berg,10,110;04,Dorn,20,130;05,Dues,45,175", "one of 2 rows…(a)"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newOpenedShop(t)
			b.want(march("01,Fee,-1,99;01,Refund,1,100"), ofBank, "2 added")
			b.book("a", c.memo, "03-03", 30)
			b.book("b", c.memo, "03-03", 45)
			file, o := b.read(march(c.rows), ofBank)
			defer file.Close()
			all, err := Reconcile(t.Context(), signed{b, o.As}, file, o.As, o)
			if got := fmt.Sprint(all); err != nil || !strings.Contains(got, "(a)") {
				t.Error(got, err)
			}
			b.want(march(c.rows), ofBank, "0 added…"+c.want)
			b.undo(b.last, "unlinked")
			b.decide(b.plan(march(c.rows), ofBank))
			b.want(march(c.rows), ofBank, "0 added…"+c.want)
		})
	}
}

func TestALinkOfDifferentTextsIsReported(t *testing.T) {
	for _, rule := range []string{"", "; match berg -> sales"} {
		for _, text := range []string{"Carl Berg", "Berg dues"} {
			b := newOpenedShop(t)
			b.book("a", "Dues Ann", "03-03", 30)
			b.want(march("04,"+text+",30,130"), ofBank+rule, "0 added…(a)…balances then agree")
		}
	}
}

func TestANameCountsMoreThanAWordOfMostRows(t *testing.T) {
	b := newOpenedShop(t)
	b.book("a", "Dues Dorn", "03-03", 30)
	b.want(march("03,Berg dues,30,130;04,Falk dues,30,160;05,Tom Dorn,30,190"), ofBank,
		"2 added…line 4 is taken for")
}

func TestBalancesDoNotProveWhoPaidAUsualAmount(t *testing.T) {
	b, file := newOpenedShop(t), march("04,Tom Berg tuition,30,130;28,Sam Cole tuition,30,160")
	b.book("tom", "Lessons Tom Berg", "03-03", 30)
	b.book("eva", "Lessons Eva Roth", "03-27", 30)
	b.want(file, ofBank, "line 3 may be…(eva)…other rows have that amount")
	b.want(file, ofBank+"; match all",
		"0 added…line 3 is taken for…(eva)…line 2 is taken for…(tom)")
}

func TestBalancesLinkEqualPaymentsWhoseEntriesNameNobody(t *testing.T) {
	b := newOpenedShop(t)
	b.book("a", "Web shop", "03-03", 30)
	b.book("b", "Web shop", "03-27", 30)
	b.want(march("04,Tom Berg,30,130;28,Sam Cole,30,160"), ofBank, "0 added")
}

func TestAnUnclearedChequeDoesNotDoubleAUsualAmount(t *testing.T) {
	b := newOpenedShop(t)
	b.book("slow", "Cheque 501", "03-01", -40)
	b.want(march("02,Fee,-1,99"), ofBank, "1 added")
	b.book("a", "Web shop", "03-27", 30)
	b.want(march("04,Tom Berg,30,129;28,Sam Cole,30,159"), ofBank, "line 3 may be…(a)")
}

func TestAnUneditedPlanKeepsTheNoteOfAPostedRow(t *testing.T) {
	b, file := newOpenedShop(t), march("04,Dues Ann,30,130")
	b.book("a", "Dues Ann", "04-04", 30)
	b.decide(b.plan(file, ofBank))
	b.want(file, ofBank, "1 added…an entry after the statement")
}

func TestAReferenceIsFoundWithAndWithoutItsHyphen(t *testing.T) {
	b := newOpenedShop(t)
	b.book("INV-103", "Harbour retainer", "03-03", 30)
	b.book("INV104", "Harbour retainer", "03-03", 40)
	b.want(march("04,Harbour INV1030,30,130"), ofBank, "may be")
	b.want(march("04,Harbour INV103,30,130;05,Harbour INV-104,40,170"), ofBank, "0 added")
}

func TestATextThatMayFitAnotherPaymentIsReported(t *testing.T) {
	testenv.Slow(t)
	for _, c := range [][4]string{
		{"a", "Dues", "04,Sam Cole dues", "0 added…is taken for"},
		{"a", "Referee Jones", "30,Referee Jones", "0 added…is taken for"},
		{"chq-101", "Referee Jones", "04,Online Referee Jones", "0 added…is taken for"},
		{"chq-101", "Referee Jones", "30,Online Referee Jones", "may be…is a cheque"},
		{"a", "Membership dues", "04,Sam Cole membership dues", "0 added…is taken for"},
		{"a", "Referee Jones", "04,Online Referee Jones", "0 added…is taken for"},
		{"chq-101", "Jones contract 4711", "30,Online contract 4711", "0 added…is taken for"},
		{"a", "Referee Jones", "04,Jones referee", "0 changed; ; 1 matched"},
		{"a", "Order 4711", "30,Paid 4711", "0 changed; ; 1 matched"},
	} {
		b := newOpenedShop(t)
		b.book(c[0], c[1], "03-03", -60)
		b.want(march(c[2]+",-60,40"), ofBank, c[3])
	}
}
