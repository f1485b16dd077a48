package journal

import (
	"encoding/hex"
	"strings"
	"testing"

	"juno"
)

func TestBoundsHaveOneText(t *testing.T) {
	for _, c := range [][2]string{
		{
			`Open "a" max 5.0 USD min -1 EUR kind asset max 7 EUR`,
			`Open "a" kind asset min -1 EUR max 7 EUR max 5 USD`,
		},
		{`SetAccount "a" max 1 USD max none`, `SetAccount "a" max none max 1 USD`},
		{`Group expect "a" max 1.50 USD { Open "b" }`, `Group expect "a" max 1.5 USD { Open "b" }`},
		{`SetAccount "a" min 1 USD min 2 USD`, "the min in USD is given twice"},
		{`Group expect "a" min none { }`, "none"},
	} {
		text, want := c[0], c[1]
		c, err := Parse(text)
		if err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", text, err, want)
		} else if err == nil && c.String() != want {
			t.Errorf("%s: got %s, want %s", text, c, want)
		}
	}
}

func TestEncodingsOfBounds(t *testing.T) {
	five := juno.NewAmount(5)
	terms := &Terms{Kind: Asset, Status: StatusOpen, Maxes: []Limit{{"USD", five}}}
	got := hex.EncodeToString(AppendTerms(nil, terms))
	if want := "010100000000000000000103555344010005"; got != want {
		t.Errorf("terms: got %s, want %s", got, want)
	}
	got = hex.EncodeToString(AppendTotal(nil, &Total{five.Neg(), Held{Credits: five}}))
	if want := "018100050000010005"; got != want {
		t.Errorf("sums: got %s, want %s", got, want)
	}
}

// FuzzBounds checks that the terms and the sums below an account have only one encoding.
func FuzzBounds(f *testing.F) {
	one := juno.NewAmount(1)
	f.Add(AppendTerms(nil, &Terms{Status: StatusOpen, Mins: []Limit{{"USD", one}}}))
	f.Add(append(AppendTerms(nil, &Terms{Status: StatusOpen, Currencies: []string{"USD"}}), 0, 0))
	f.Add(AppendTotal(nil, &Total{Balance: one}))
	f.Fuzz(func(t *testing.T, b []byte) {
		if terms, err := ParseTerms(b); err == nil && string(AppendTerms(nil, terms)) != string(b) {
			t.Errorf("the terms %x have a second encoding", b)
		}
		total, err := ParseTotal(b)
		if err == nil && len(b) > 0 && string(AppendTotal(nil, &total)) != string(b) {
			t.Errorf("the sums %x have a second encoding", b)
		}
	})
}
