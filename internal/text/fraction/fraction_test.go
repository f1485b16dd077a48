package fraction

import "testing"

func TestReadable(t *testing.T) {
	for amount, want := range map[string]string{
		"2912097%2200": "≈1323.680455", "-2%3": "≈-0.666667", "-1%30": "≈-0.0333333",
		"1%3000000000": "≈0.000000000333333", "12.50": "12.50", "1%0": "1%0", "5%": "5%",
	} {
		if got := Readable(amount); got != want {
			t.Errorf("%s: %s, want %s", amount, got, want)
		}
	}
}
