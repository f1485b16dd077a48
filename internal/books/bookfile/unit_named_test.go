package bookfile

import (
	"fmt"
	"strings"
	"testing"
)

func TestHintedUnitOnlyGetsANote(t *testing.T) {
	const header, sale = "Date,Description,Amount\n", "2026-03-14,Sale,2550\n"
	for _, c := range []struct{ above, unit string }{
		{"Amounts in cents\n" + header, "minor"},
		{"Acme Ltd\n(in thousands)\n" + header, "1000"},
		{"Figures for 2026 in $000\n" + header, "1000"},
		{"Amounts in cents\n", "minor"},
		{header + ",,(ct)\n", "minor"},
		{"Date,Description,Amount (p)\n", "minor"},
		{"Date,Description,Amount (öre)\n", "minor"},
		{"Date,Description,Amount (øre)\n", "minor"},
		{"Date,Description,AMOUNTCENTS\n", "minor"},
		{header, ""},
		{"Account 000-123 of P Smith\n\"Limit 5,000\"\n" + header, ""},
		{"Date,Description,Amount,Cents per mile\n", ""},
	} {
		options := "currency USD; account bank"
		if strings.Contains(c.above, "AMOUNTCENTS") {
			options += "; columns AMOUNTCENTS=amount"
		}
		f, err := openText(t, c.above+sale, options)
		if err != nil {
			t.Fatalf("%q: %v", c.above, err)
		}
		notes, want := strings.Join(f.Notes, "; "), "--unit "+c.unit
		if strings.Contains(notes, want) != (c.unit != "") || f.UnitAmbiguity != nil {
			t.Errorf("%q: got the notes %q and %v, want the unit %q", c.above, notes,
				f.UnitAmbiguity, c.unit)
		}
		err = f.Each(func(e *Entry) error {
			if got := e.Postings[0].Amount.String(); got != "2550" {
				t.Errorf("%q: the amount is %s, want it as written", c.above, got)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestCamelCaseIsTheLastAttempt(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"date,amountCents,itemDescription\n2026-03-14,2550,Sale\n", "give --unit minor"},
		{"date,amountPaid,itemDescription\n2026-03-14,25.50,Sale\n", `amount = "amountPaid"`},
		{"date,cost,itemDescription\n2026-03-14,25.50,Sale\n", "found no header"},
		// This file can be read as it is, so cardBalance does not become its balance.
		{"date,amount,cardBalance\n2026-03-14,5,x\n2026-03-15,-5,x\n", `ignored "cardBalance"`},
	} {
		f, err := openText(t, c.text, "currency USD; account bank")
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(f.Interpretation())
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%q: got %s, want %s", c.text, got, c.want)
		}
	}
}
