package iso4217

import "testing"

func TestPlaces(t *testing.T) {
	for code, want := range map[string]int{"USD": 2, "JPY": 0, "KWD": 3, "XAU": NoMinorUnit} {
		if got, ok := Places(code); !ok || got != want {
			t.Errorf("%s: %d, %v, want %d", code, got, ok, want)
		}
	}
	for _, code := range []string{"", "US", "usd", "BTC", "D A", "USDC"} {
		if _, ok := Places(code); ok {
			t.Errorf("%q counts as a code", code)
		}
	}
}
