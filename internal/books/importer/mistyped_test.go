package importer

import (
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

func TestACloseAmountOfTheSamePartyIsDoubtful(t *testing.T) {
	testenv.Slow(t)
	for row, want := range map[string]string{
		"SMITH LTD,985,1085": "may be entry", "SMITH LTD,100,200": "may be entry",
		"Webshop,985,1085":  "may be entry", // by its rule
		"SMITH LTD,640,740": "1 added", "Jones payment,985,1085": "1 added",
	} {
		b := newOpenedShop(t)
		b.book("a", "Smith payment", "03-24", 1000)
		b.want(march("25,"+row), ofBank+"; match webshop -> sales", want)
	}
}

func TestALegalFormIsNoConflict(t *testing.T) {
	b := newOpenedShop(t)
	b.book("a", "Smith payment", "03-24", 1000)
	b.want(march("25,SMITH LTD,1000,1100"), ofBank, "0 added…1 matched")
}

func TestAPlanNamesTheBookedDifference(t *testing.T) {
	b, file := newOpenedShop(t), march("11,Dairy,-67,33")
	b.book("a", "Dairy", "03-10", -76)
	b.do(`Reverse "a" ref "part" date 2025-03-20 amount 9 USD`)
	b.decide(b.plan(file, ofBank), "link")
	b.want(file, ofBank, "0 added…1 matched")
	b.wantOpen("03-31", "")
}

func TestAMistypedMonthIsReported(t *testing.T) {
	const april = "Date,Memo,Amount,Balance\n2025-04-"
	b, file := newOpenedShop(t), march("02,Timber,-43,57")
	b.book("a", "Timber", "04-02", -43)
	b.want(file+"\n2025-04-30,Fee,-1,56\n", ofBank, "with a mistyped date")
	b.want(file, ofBank, "1 added…an entry after the statement")
	b.wantObjection(file, "")
	b.wantObjection(april+"03,Timber,-43,14\n", "")
	b.wantObjection(april+"30,Fee,-1,56\n", "booked twice")
}

func TestEachRowThatMayBeAMistypedSumIsDoubtful(t *testing.T) {
	b := newOpenedShop(t)
	b.book("a", "Salary Ann", "03-24", -2101)
	b.book("b", "Salary Bob", "03-24", -1085)
	file := march("20,Card,-3187;25,SEPA batch,-3286")
	b.want(file, ofBank, "further doubts: 1")
	b.do(`Reverse "b" date 2025-03-24`)
	b.want(file, ofBank, "line 2 may be…the reversed…further doubts: 1")
}

func TestAResemblanceHidesNoBetterEvidence(t *testing.T) {
	b := newOpenedShop(t)
	b.book("a", "Salary Clark", "03-23", -615)
	b.book("b", "Salary Young", "03-23", -1230)
	b.book("c", "Order Evans", "03-02", -514)
	b.do(`Reverse "c" date 2025-03-30`)
	b.book("d", "Order Evans", "03-30", -505)
	file := march("02,Order Evans,-505;20,Card Clark,-620;23,SEPA batch,-1844;30,Card Evans,-516")
	plan := b.plan(file, ofBank)
	if plan[1][verdictColumn] != "link" || len(strings.Fields(plan[3][verdictColumn+1])) != 2 {
		t.Errorf("want a link, and the sum of two entries for the batch: %q", plan)
	}
}

func TestASharedNameChoosesAmongEqualPayments(t *testing.T) {
	for _, memo := range []string{"Dues Tom Dorn", "Dorn, for the club"} {
		b := newOpenedShop(t)
		b.book("a", memo, "03-05", 45)
		b.want(march("06,Anna Berg Membership,45,145;07,Tom Dorn Membership,45,190"),
			ofBank+"; match membership -> sales", "1 added…1 matched")
		b.wantCells("SELECT date FROM import_links", "2025-03-07")
	}
}

func TestADepositThatIsPartlyBookedIsDoubtful(t *testing.T) {
	b, file := newOpenedShop(t), march("30,Deposit,135,235")
	b.book("berg", "Dues Berg", "03-28", 45)
	b.book("roth", "Dues Roth", "03-29", 45)
	b.want(file, ofBank, "may be the sum of…(berg)…(roth)…not booked")
	b.wantOfRelease9(file, ofBank, "1 added")
	b.wantObjection(file, "booked twice")
	b.undo(b.last, "1 reversed")
	b.book("cole", "Dues Cole", "03-29", 45)
	b.want(file, ofBank, "0 added…1 matched")
}
