package importer

import (
	"strings"
	"testing"
)

func TestAPaymentIDIsUniqueBesideRefunds(t *testing.T) {
	const header = "payment_id,date,source,target,amount,description,refund_of\n"
	const first = "p1,2025-03-02,ann,shop,40,order,\n"
	const again = "p1,2025-03-02,ann,shop,40,order shipped,\n"
	const refusal = "line 3, column 1…line 2 has this payment id too"
	b := newBench(t)
	b.want(header+first+again, withRefunds, refusal)
	b.want(header+first, withRefunds, "1 added")
	b.want(header+again, withRefunds, "0 added, 1 known")

	// Another column gives the references.
	b.want("id,"+header+"a,p2,2025-03-03,ann,shop,1,x,\nb,p2,2025-03-03,ann,shop,2,y,\n",
		withRefunds, "line 3, column 2…E-ID")
	b.want("id,"+header+"c,p1,2025-03-04,ann,shop,3,z,\n", withRefunds, "line 2, column 2…E-ID")
	b.wantCells(standingSQL, "ann -40 shop 40")

	newBench(t).want(header+first+again, withoutRole, "line 2 has this payment id too")
}

func TestJoinedExportsOfPostings(t *testing.T) {
	const header = "payment_id,date,account,amount,refund_of\n"
	const t1 = "t1,2025-03-02,ann,10,\nt1,2025-03-02,shop,-9,\nt1,2025-03-02,fees,-1,\n"
	const t2 = "t2,2025-03-02,bob,4,\nt2,2025-03-02,shop,-2,\nt2,2025-03-02,shop,-2,\n"
	const corrected = "t1,2025-03-02,ann,10,\nt1,2025-03-02,shop,-10,\n"
	const twice = "entry t…has each of its postings more than once"
	b := newBench(t)
	b.want(header+t1+t2+t1+t2, withRefunds, "as if two exports were joined")
	b.want(header+t2+t1+t1, withRefunds, twice)
	b.want(header+t1+t2+corrected, withRefunds, "line 8…entry t1 is complete on line 4")
	b.want(header+t1+t2, withRefunds, "2 added")

	// The rows of a file that is sorted by account still form their entries.
	b.want(header+"t3,2025-03-03,ann,1,\nt4,2025-03-03,ann,2,\n"+
		"t3,2025-03-03,shop,-1,\nt4,2025-03-03,shop,-2,\n", withRefunds, "2 added")
	b.wantCells(standingSQL, "ann -13 bob -4 fees 1 shop 16")

	newBench(t).want(header+t1+t2+t1+t2, withoutRole, twice)
}

func TestAmountsThatASpreadsheetHasChanged(t *testing.T) {
	const minor = "; unit minor; decimal ."
	for cell, want := range map[string]string{
		"1.23457E+11": "a spreadsheet may have rounded",
		"25.000":      "may separate thousands",
	} {
		b, text := newBench(t), paymentList("p1,ann,shop,7,", "p2,ann,shop,"+cell+",")
		b.want(text, withRefunds+minor, "line 3, column 4…"+want)
		b.want(text, withoutRole+minor, "line 3, column 4…"+want)
	}
	newBench(t).want(paymentList("p1,ann,shop,25.00,", `p2,ann,shop,"25,000",`,
		"p3,ann,shop,1.25E+2,", "p4,ann,shop,0.000,"), withRefunds+minor, "4 added")
}

func TestAdviceFitsAMovedLedger(t *testing.T) {
	b := newBench(t)
	wantWithout := func(text, want, unwanted string) {
		t.Helper()
		got := b.run(text, withRefunds)
		if !strings.Contains(got, want) || strings.Contains(got, unwanted) {
			t.Errorf("got %s, want %q without %q", got, want, unwanted)
		}
	}
	wantWithout("payment_id,date,account,amount,refund_of\nt1,2025-03-02,ann,1,\n"+
		"t1,2025-03-02,shop,-1,\n", "1 added", "kind asset")
	b.want(paymentList("p1,ann,shop,40,"), withRefunds, "1 added")
	wantWithout(paymentList("p1,bob,shop,40,"), "other accounts or amounts", "time zone")
	wantWithout(paymentList("r1,shop,ann,1,p9"), "E-NOENTRY", "rules version")
	b.want(paymentList("p2,bob,shop,5,"), withRefunds, "1 added")
	b.want(paymentList("r1,shop,bob,1,p1"), withRefunds, "E-EXCESS…check the account")
}
