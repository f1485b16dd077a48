package importer

import (
	"fmt"
	"strings"
	"testing"

	"juno/internal/books/bookfile"
	"juno/internal/test/testenv"
)

const ofBank = "create; account assets:bank"

func TestCorrectedTextColumnsAddNothing(t *testing.T) {
	testenv.Slow(t)
	const file = "Date,Booking text,Town,Amount\n" +
		"2026-04-03,Paper,Bonn,-40\n2026-04-03,Tea,Ulm,-40\n"
	readings := []string{
		"", "columns Booking text=memo", "columns Town=memo", "columns Booking text=-",
		"columns date,memo,-,amount", "columns Booking text=memo,Town=memo",
	}
	b := newBench(t)
	for i, first := range readings {
		options := fmt.Sprintf("create; new-reading; account assets:bank%d; ", i)
		b.want(file+strings.Repeat("\n", i+1), options+first, "2 added")
		for _, second := range readings {
			b.want(file, options+second, "0 added, 2 known")
		}
		b.want(file+"2026-04-03,Ink,Kiel,-40\n"+strings.Repeat("\n", i), options+readings[1],
			"1 added, 2 known")
	}
}

// The commands are those of release eb8a9c4, which drops the text.
func TestReleasedFormIsKnownToEveryClient(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "assets:bank" floor none`, `Open "suspense" floor none`,
		`Post ref "assets:bank/T1" date 2026-04-03 credit "assets:bank" 40 USD, `+
			`debit "suspense" 40 USD`)
	const file = "ID,Date,Booking text,Amount\nT1,2026-04-03,Paper,-40\n"
	b.want(file, ofBank+"; as ann; match paper -> office", "0 added, 1 known, 0 changed")
}

func TestRowThatWasReadFromOtherColumnsIsRefused(t *testing.T) {
	b := newBench(t)
	for i, c := range [][3]string{
		{"Date,Amount,D/K\n2026-04-03,40,D\n2026-04-04,9,K\n", "columns D/K=-", ""},
		{"Date,Amount\n2026-04-03,40\n", "", "unmarked out"},
		{"Date,Total,Net\n2026-04-03,-119,-100\n", "columns Total=-", "columns Total=amount"},
		{"Date,Amount,Extra\n2026-04-03,-9,1.50\n", "columns Extra=-", "columns Extra=fee"},
		{"Date,Amount,Pot\n2026-04-03,-9,x\n", "", "columns Pot=subaccount"},
	} {
		options := fmt.Sprintf("create; new-reading; account assets:bank%d; ", i)
		b.want(c[0], options+c[1], " added, 0 known")
		b.want(c[0], options+c[2], "line 2…E-REFERENCE…reverse the entry if it is wrong")
	}
}

func TestImpliedOpeningIsPostedOnce(t *testing.T) {
	const (
		header  = "Date,Memo,Amount,Balance\n"
		march   = header + "2026-03-05,Tea,-40,660\n"
		april   = header + "2026-04-05,Tea,-10,650\n"
		options = ofBank + "; match opening -> equity:opening"
	)
	b := newBench(t)
	b.want(march, options, "2 added, 0 known")
	b.want(march, options, "0 added, 2 known")
	b.want(april, options, "1 added, 0 known")
	b.want(march+"\n", options+"; account liabilities:card; match tea -> x; "+
		"positive-balance owed", "2 added")
	b.want(header+"2026-03-05,Tea,-40,140\n2026-03-06,Tea,-5,145\n",
		options+"; account liabilities:owed", "3 added")
	got := b.cells("SELECT sum(net_debit) FROM balances('2027-01-01') " +
		"WHERE account IN ('assets:bank', 'liabilities:owed')")
	if !strings.HasPrefix(got, "505") {
		t.Errorf("650 less 145 owed is %s", got)
	}
	b.want(march+"\n\n", ofBank+"; account assets:old; columns balance=-", "1 added")
	b.want(march+"\n\n", options+"; account assets:old", `run: Post ref "assets:old/opening USD"`)
	b.want(march+"\n\n", options+"; account assets:old; post-opening",
		"1 added, 1 known…700.00 USD…books agree")
}

func TestRowsAreCountedByRule(t *testing.T) {
	var o Options
	for _, option := range [][2]string{
		{"account", "Checking"},
		{"currency", "USD"},
		{"match", "rent -> expenses:rent"},
		{"when", "in -> Tips"},
	} {
		if err := o.Set(option[0], option[1]); err != nil {
			t.Fatal(err)
		}
	}
	const text = "Date,Memo,Amount\n2026-04-01,Rent,-9\n2026-04-02,Current interest,1\n" +
		"2026-04-03,Tea,-2\n2026-04-04,Ann,3\n"
	file, err := bookfile.Read(t.Context(), strings.NewReader(text), o.File)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	plan, err := Check(t.Context(), signed{newBench(t), "bank"}, file, "bank",
		Options{Create: true}, nil)
	if err != nil {
		t.Fatal(err)
	}
	got := fmt.Sprint(plan.Categories, plan.Notes, plan.Accounts)
	for _, want := range []string{
		"[{match rent -> expenses:rent 2} {when in -> Tips 1} {no rule -> suspense 1}]",
		`line 3 matches only inside the word "Current"`,
		`the name of the new account "Tips" implies no kind:`,
		`Open "Checking" kind asset`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%s lacks %s", got, want)
		}
	}
}
