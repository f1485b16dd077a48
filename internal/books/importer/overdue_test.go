package importer

import (
	"fmt"
	"strings"
	"testing"
)

func TestAnOverdueItemIsReported(t *testing.T) {
	b, text := newOpenedShop(t), march("05,Direct debit,-76,24;31,Fee,-1,23")
	b.book("wrong", "Dairy", "03-04", -19)
	b.book("slow", "Cheque 501", "03-04", -40)
	b.book("recent", "Sale", "03-29", 33)
	imported := b.run(text, strictly)
	file, o := b.read(text, ofBank)
	defer file.Close()
	all, err := Reconcile(t.Context(), signed{b, o.As}, file, o.As, o)
	if err != nil || all[0].Objection != "" {
		t.Fatal(all, err)
	}
	for _, got := range []string{imported, fmt.Sprint(all)} {
		if strings.Count(got, "open for") != 1 || !strings.Contains(got, "open for 27 days") {
			t.Error(got)
		}
	}
	b.want("Date,Memo,Amount\n2025-06-01,Fee,-2\n", strictly, "(wrong)…(slow)…(recent)")
}

func TestADecisionToPostReportsTheEntriesThatStayOpen(t *testing.T) {
	b, file := newOpenedShop(t), march("26,SEPA batch,-805,-705")
	b.book("a", "Wage Ida", "03-25", -420)
	b.book("b", "Wage Jon", "03-25", -358)
	b.decide(b.plan(file, ofBank), "post")
	b.want(file, strictly, "1 added…(a)…(b)…booked twice")
}

func TestALinkOfDifferentTextsIsReported(t *testing.T) {
	for _, rule := range []string{"", "; match berg -> sales"} {
		for _, text := range []string{"Carl Berg", "Berg dues"} {
			b := newOpenedShop(t)
			b.book("a", "Dues Ann", "03-03", 30)
			b.want(march("04,"+text+",30,130"), strictly+rule, "0 added…(a)…texts differ")
		}
	}
}

func TestANameCountsMoreThanAWordOfMostRows(t *testing.T) {
	b := newOpenedShop(t)
	b.book("a", "Dues Dorn", "03-03", 30)
	b.want(march("03,Berg dues,30,130;04,Falk dues,30,160;05,Tom Dorn,30,190"), strictly,
		"2 added…line 4 is taken for")
}

func TestBalancesDoNotProveWhoPaidAUsualAmount(t *testing.T) {
	b, file := newOpenedShop(t), march("04,Tom Berg tuition,30,130;28,Sam Cole tuition,30,160")
	b.book("tom", "Lessons Tom Berg", "03-03", 30)
	b.book("eva", "Lessons Eva Roth", "03-27", 30)
	b.want(file, strictly, "line 3 may be…(eva)…other rows have that amount")
	b.want(file, ofBank, "0 added…line 3 is taken for…(eva)…line 2 is taken for…(tom)")
}

func TestBalancesLinkEqualPaymentsWhoseEntriesNameNobody(t *testing.T) {
	b := newOpenedShop(t)
	b.book("a", "Web shop", "03-03", 30)
	b.book("b", "Web shop", "03-27", 30)
	b.want(march("04,Tom Berg,30,130;28,Sam Cole,30,160"), strictly, "0 added")
}

func TestAnUnclearedChequeDoesNotDoubleAUsualAmount(t *testing.T) {
	b := newOpenedShop(t)
	b.book("slow", "Cheque 501", "03-01", -40)
	b.want(march("02,Fee,-1,99"), ofBank, "1 added")
	b.book("a", "Web shop", "03-27", 30)
	b.want(march("04,Tom Berg,30,129;28,Sam Cole,30,159"), ofBank, "1 added…line 3 is taken for")
}
