package importer

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"juno"
)

const (
	withoutRole = "create; payments wallets"
	withRefunds = withoutRole + "; columns refund_of=reverses"
	refundedSQL = "SELECT reference, refunded FROM journal WHERE refunded <> 0 ORDER BY reference"
	standingSQL = "SELECT name, balance FROM accounts WHERE balance <> 0 ORDER BY name"
)

// paymentList returns a file whose rows are written "payment_id,source,target,amount,refund_of".
func paymentList(rows ...string) string {
	text := "payment_id,source,target,amount,refund_of,date\n"
	for _, row := range rows {
		text += row + ",2025-03-02\n"
	}
	return text
}

func (b *bench) wantRefusal(command string, want juno.Code) {
	b.t.Helper()
	if got := b.submit("bank", []string{command}, juno.Batch)[0].Result; got.Code != want {
		b.t.Errorf("%s: got %+v, want %s", command, got, want)
	}
}

func TestRefundsCountAgainstTheirPayment(t *testing.T) {
	b := newBench(t)
	first := []string{
		`p1,ann,shop,40,\N`, "p2,ann,shop,45,NULL", "r1,shop,ann,40,p1",
		"r2,shop,ann,15,p2", "r0,shop,ann,0,p2",
	}
	b.want(paymentList(first...), withRefunds, "5 added, 0 known")
	b.want(paymentList(first...), withRefunds+"; repost", "0 added, 5 known, 0 changed; ;")
	b.wantRefusal(`Reverse id "p1"`, juno.CodeReversed)
	b.want(paymentList(append(first, "r3,shop,ann,20,p2")...), withRefunds, "1 added, 5 known")
	b.want(paymentList("r4,shop,ann,4,p2"), withRefunds, "1 added")
	b.wantCells(refundedSQL, "p1 40 p2 39")
	b.wantCells(standingSQL, "ann -6 shop 6")
	b.wantRefusal(`Reverse id "p2" amount 6.01 USD`, juno.CodeExcess)
	b.wantRefusal(`Post id "r4" debit "shop" 4 USD, credit "ann" 4 USD`, juno.CodeID)

	// Other exports of the same rows are known too.
	b.want(paymentList(first...), withoutRole, "0 added, 5 known")
	b.want("date,source,target,amount\n2025-03-02,shop,ann,15\n", withoutRole, "0 added, 1 known")
	b.want(paymentList(first...), withRefunds+",date=tag", "0 added, 5 known, 5 changed")

	// A table of refunds names the payment in its column payment_id.
	refunds := "id,payment_id,date,source,target,amount\nr5,p2,2025-03-03,shop,ann,6\n"
	b.want(refunds, withoutRole+"; columns payment_id=reverses", "1 added")
	b.want(refunds, withoutRole+"; columns payment_id=reverses", "0 added, 1 known")
	b.wantCells(refundedSQL, "p1 40 p2 45")
}

func TestRefundsInAJournal(t *testing.T) {
	b := newBench(t)
	const options = "create; columns refund_of=reverses"
	const sale = "payment_id,date,account,amount,refund_of\n" +
		"t1,2025-03-02,ann,100,\nt1,2025-03-02,shop,-97,\nt1,2025-03-02,fees,-3,\n"
	const part = "t2,2025-03-03,shop,50,\nt2,2025-03-03,ann,-50,t1\n"
	const rest = "t3,2025-03-04,shop,47,t1\nt3,2025-03-04,fees,3,t1\nt3,2025-03-04,ann,-50,t1\n"
	b.want(sale+part+strings.ReplaceAll(part, "t2", "t4"), options,
		"line 8, column 5…E-EXCESS…100.00 USD back from shop, and the payment has moved 97.00 USD")
	b.want(sale+part+rest, options, "3 added")
	b.want(sale+part+rest, options+"; repost", "0 added, 3 known, 0 changed; ;")
	b.wantCells(refundedSQL, "t1 100")
}

func TestWrongRefundsWriteNothing(t *testing.T) {
	b := newBench(t)
	b.want(paymentList("p1,ann,shop,40,", "p2,ann,shop,9,", "r1,shop,ann,10,p1",
		"r2,shop,ann,9,p2"), withRefunds, "4 added")
	for _, c := range []struct{ rows, want string }{
		{"r,shop,ann,1,p9", `line 3, column 5 (refund_of), value "p9": E-NOENTRY…earlier line`},
		{"r,shop,ann,1,r", "line 3, column 5…E-NOENTRY"},
		{"r,shop,ann,1,p3 p3,ann,shop,5,", "line 3, column 5…E-NOENTRY…earlier line"},
		{"a,shop,ann,1,b b,ann,shop,1,a c,shop,ann,1,b", "line 3, column 5…E-NOENTRY"},
		{"r,shop,ann,31,p1", "line 3, column 5…E-EXCESS…more than the 30.00 left"},
		{"r,shop,ann,20,p1 s,shop,ann,11,p1", "line 4, column 5…E-EXCESS…on earlier lines"},
		{"r,shop,ann,1,p2", "line 3, column 5…E-REVERSED"},
		{"r,shop,ben,1,p1", "line 3, column 5…E-EXCESS"},
		{"r,ann,shop,1,p1", "line 3, column 5…E-EXCESS"},
		{"r,shop,ann,6,new", "line 3, column 5…E-EXCESS…6.00 USD back to ann…moved 5.00 USD"},
		{"r,shop,ben,1,new", "line 3, column 5…E-EXCESS…back to ben…moved 0.00 USD"},
		{"r,shop,ann,1,p9 s,shop,ann,6,new", "line 3, column 5…E-NOENTRY"},
	} {
		rows := append([]string{"new,ann,shop,5,"}, strings.Fields(c.rows)...)
		b.want(paymentList(rows...), withRefunds, c.want)
	}
	b.want(strings.Replace(paymentList("p5,ann,shop,5,", "r5,shop,ann,1,p5"), "_", " ", 1),
		withRefunds,
		"line 3, column 5…E-NOENTRY…a column payment_id, spelled exactly so")
}

// TestRefundNeedsOnlyTheFundsOfItsTurn has a refund that only an earlier row makes affordable.
func TestRefundNeedsOnlyTheFundsOfItsTurn(t *testing.T) {
	b := newBench(t)
	b.want(paymentList("p1,ann,shop,40,", "p2,shop,ben,40,"), withRefunds, "2 added")
	b.do(`SetAccount "shop" floor 0`)
	b.want(paymentList("r1,shop,ann,40,p1"), withRefunds, "line 2, column 4…E-FUNDS")
	b.want(paymentList("p3,ben,shop,40,", "r1,shop,ann,40,p1"), withRefunds, "2 added")
}

func TestColumnNamedReversesHasNoRole(t *testing.T) {
	b := newBench(t)
	text := strings.Replace(paymentList("p1,ann,shop,40,", "r1,shop,ann,50,p1"), "refund_of",
		"reverses", 1)
	b.want(text, withoutRole, "2 added")
	b.wantCells(refundedSQL, "")
	b.wantCells(standingSQL, "ann 10 shop -10")
}

func TestKnownRefundMustCountAgainstItsPayment(t *testing.T) {
	b := newBench(t)
	b.want(paymentList("p1,ann,shop,40,", "p2,ann,shop,40,", "r1,shop,ann,10,p1"), withoutRole,
		"3 added")
	b.want(paymentList("r1,shop,ann,10,p1"), withRefunds, `line 2, column 5…no refund of "p1"`)
	b.do(`Group ref "link-r1" { Reverse id "p1" amount 10 USD; ` +
		`Post debit "ann" 10 USD, credit "shop" 10 USD }`) // the remedy of MIGRATION.md
	b.want(paymentList("r1,shop,ann,10,"), withRefunds, "0 added, 1 known")
	b.wantCells(refundedSQL, "p1 10")
	b.wantCells(standingSQL, "ann -70 shop 70")
	b.want(paymentList("r2,shop,ann,10,p1"), withRefunds, "1 added")
	b.want(paymentList("r2,shop,ann,10,p2"), withRefunds, `line 2, column 5…no refund of "p2"`)
	b.do(`Reverse id "p2" id "r3" date 2025-03-02 amount 5 USD`)
	b.want(paymentList("r3,shop,ann,5,p2"), withRefunds, "0 added, 1 known")
}

func TestRefundOfAPaymentBeforeTheSnapshot(t *testing.T) {
	b := withDropped(t, func(b *bench) {
		b.want(paymentList("p1,ann,shop,40,", "r1,shop,ann,10,p1"), withRefunds, "2 added")
	})
	b.want(paymentList("r1,shop,ann,10,p1", "r2,shop,ann,31,p1"), withRefunds, "line 3…E-EXCESS")
	b.want(paymentList("r1,shop,ann,10,p1", "r2,shop,ann,30,p1"), withRefunds, "1 added, 1 known")
	b.wantRefusal(`Reverse id "p1"`, juno.CodeReversed)
}

func TestUndoOfRefunds(t *testing.T) {
	b := newBench(t)
	b.want(paymentList("p1,ann,shop,40,", "p2,ann,shop,9,", "r1,shop,ann,40,p1",
		"p3,ann,shop,7,", "r3,shop,ann,7,p3", "back,ann,shop,7,r3"), withRefunds, "6 added")
	payments := b.last
	b.want(paymentList("r2,shop,ann,4,p2"), withRefunds, "1 added")
	refunds := b.last
	b.undo(payments, "import "+refunds+" has refunded its payments: undo that first")
	b.undo(refunds, "1 reversed, 0 unlinked; [] <nil>")
	b.wantCells(standingSQL, "ann -16 shop 16")
	b.undo(payments, "6 reversed, 0 unlinked; [] <nil>")
	b.wantCells(standingSQL, "")
}

// TestCheckOfRefundsAgreesWithTheLedger imports random refunds, also of refunds, in small files. A
// second ledger gets the same rows as commands, and decides which line is the first wrong one.
func TestCheckOfRefundsAgreesWithTheLedger(t *testing.T) {
	b, judge, random := newBench(t), newBench(t), rand.New(rand.NewPCG(1, 2))
	judge.do("CreateCurrency USD 2", `Open "a" floor none`, `Open "b" floor none`)
	type payment struct{ id, source, target string }
	var booked []payment
	accepted := 0
	const files = 60
	for file := range files {
		var rows, commands []string
		all := booked
		for n := range 1 + random.IntN(4) {
			p, amount, of := payment{fmt.Sprintf("p%d-%d", file, n), "a", "b"}, 5, ""
			verb := "Post"
			if len(all) > 0 && random.IntN(6) > 0 {
				earlier := all[len(all)-1-random.IntN(min(len(all), 5))]
				p.source, p.target, of = earlier.target, earlier.source, earlier.id
				verb, amount = fmt.Sprintf("Reverse id %q", of), 1+random.IntN(2)
			}
			all = append(all, p)
			rows = append(rows, fmt.Sprintf("%s,%s,%s,%d,%s", p.id, p.source, p.target, amount, of))
			commands = append(commands, fmt.Sprintf("%s id %q ref %[2]q debit %q %d USD, "+
				"credit %q %[4]d USD", verb, p.id, p.source, amount, p.target))
		}
		want := fmt.Sprintf("%d added", len(rows))
		for n, o := range judge.submit("bank", commands, juno.Atomic) {
			if code := o.Result.Code; code != "" && code != juno.CodeAtomic {
				want, all = fmt.Sprintf("line %d, column 5", n+2), booked
			}
		}
		if len(all) > len(booked) {
			booked, accepted = all, accepted+1
		}
		b.want(paymentList(rows...), withRefunds, want)
	}
	if accepted < files/4 || accepted > files*3/4 {
		t.Errorf("%d of %d files were accepted, want about half", accepted, files)
	}
	b.wantCells(refundedSQL, judge.cells(refundedSQL))
}
