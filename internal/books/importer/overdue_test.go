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
	imported := b.run(text, ofBank)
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
	b.want("Date,Memo,Amount\n2025-06-01,Fee,-2\n", ofBank, "(wrong)…(slow)…(recent)")
}

func TestADecisionToPostReportsTheEntriesThatStayOpen(t *testing.T) {
	b, file := newOpenedShop(t), march("26,SEPA batch,-805,-705")
	b.book("a", "Wage Ida", "03-25", -420)
	b.book("b", "Wage Jon", "03-25", -358)
	b.decide(b.plan(file, ofBank), "post")
	b.want(file, ofBank, "1 added…(a)…(b)…booked twice")
}

func TestARecentItemIsReportedIfAPostedRowMayIncludeIt(t *testing.T) {
	b, text := newOpenedShop(t), march("30,Branch,135,235")
	b.book("berg", "Dues Berg", "03-29", 45)
	b.book("nets", "Nets", "03-29", -20)
	file, o := b.read(text, ofBank)
	defer file.Close()
	reconcile := func() {
		all, err := Reconcile(t.Context(), signed{b, o.As}, file, o.As, o)
		if got := fmt.Sprint(all); err != nil || strings.Count(got, "check that") != 1 {
			t.Error(got, err)
		}
	}
	reconcile()
	b.want(text, ofBank, "1 added…still lacks…(berg) of 45.00 USD; if")
	reconcile()
}
