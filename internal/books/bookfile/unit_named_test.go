package bookfile

import (
	"fmt"
	"strings"
	"testing"
)

func TestNamedUnits(t *testing.T) {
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
		{"Date,Description,Amount in ct (EUR)\n", "minor"},
		{"Amounts in thousands of EUR\n" + header, "1000"},
		{"Alle Beträge in TEUR\n" + header, "1000"},
		{"Sales (EUR '000)\n" + header, "1000"},
		{"Unit:,euro cents\n" + header, "minor"},
		{"Stated in minor units\n" + header, "minor"},
		{header + sale + "\nAll amounts are in pence.\n", "minor"},
		{header, ""},
		{"Thousand Oaks Credit Union\nBranch in Thousand Oaks\n" + header, ""},
		{"Minor savings\nAnn Lee (minor)\nBranch: 000\nMicro Systems (P) Ltd\n" + header, ""},
		{"Date,Description,Amount (P&L)\n", ""},
		{header + sale + ",paid in cents\n" + sale, ""},
		{"Account 000-123 of P Smith\n\"Limit 5,000\"\n" + header, ""},
		{"Date,Description,Amount,Cents per mile\n", ""},
	} {
		options := "currency USD; account bank"
		if strings.Contains(c.above, "AMOUNTCENTS") {
			options += "; columns AMOUNTCENTS=amount"
		}
		text := c.above
		if !strings.Contains(text, sale) {
			text += sale
		}
		f, err := openText(t, text, options)
		if err != nil {
			t.Fatalf("%q: %v", c.above, err)
		}
		got := ""
		if f.UnitAmbiguity != nil {
			got = f.UnitAmbiguity.Fault.Error()
		}
		named := strings.Contains(got, "--unit "+c.unit+" ")
		if c.unit == "" && got != "" || c.unit != "" && !named {
			t.Errorf("%q: got %q, want the unit %q", c.above, got, c.unit)
		}
	}
}

func TestCamelCaseIsTheLastAttempt(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"date,amountCents,itemDescription\n2026-03-14,2550,Sale\n", `amount = "amountCents"`},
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
