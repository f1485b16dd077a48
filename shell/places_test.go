package shell

import (
	"fmt"
	"testing"

	"juno"
)

func TestWithPlaces(t *testing.T) {
	for _, row := range []struct {
		amount string
		places int
		want   string
	}{
		{"12.5", 2, "12.50"},
		{"-3", 2, "-3.00"},
		{"0", 1, "0.0"},
		{"12.345", 2, "12.345"},
		{"12.34", 2, "12.34"},
		{"1%3", 2, "1%3"},
		{"7", 0, "7"},
		{"7", 8, "7.00000000"},
		{"7", 18, "7"},
		{"7.5", -1, "7.5"},
	} {
		if got := withPlaces(row.amount, row.places); got != row.want {
			t.Errorf("%s with %d places: %s, want %s", row.amount, row.places, got, row.want)
		}
	}
}

func TestMinorUnitsAreNotPadded(t *testing.T) {
	p := places{of: map[string]int{"USD": 2}}
	columns, row := []juno.Column{{Name: "currency"}}, []juno.Value{{Kind: juno.Text, Text: "USD"}}
	for _, name := range []string{"amount_minor", "balance_cents", "feeCents", "percent"} {
		columns = append(columns, juno.Column{Name: name})
		row = append(row, juno.Value{Kind: juno.Exact, Text: "25"})
	}
	var got []string
	for _, v := range p.fill(row, p.currencyColumn(columns)) {
		got = append(got, v.Text)
	}
	if got, want := fmt.Sprint(got), "[USD 25 25 25 25.00]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
