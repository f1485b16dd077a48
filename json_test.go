package juno

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestAmountJSON(t *testing.T) {
	huge := `"` + strings.Repeat("9", 150) + `.5"`
	for given, want := range map[string]string{
		`"12.50"`: `"12.5"`, `"-1%3"`: `"-1%3"`, `"\u0030"`: `"0"`, huge: huge, `null`: `"7"`,
		`9007199254740993.01`: `"9007199254740993.01"`,
	} {
		a := NewAmount(7)
		err := json.Unmarshal([]byte(given), &a)
		if got, _ := json.Marshal(a); err != nil || string(got) != want {
			t.Errorf("%s: got %s, %v, want %s", given, got, err, want)
		}
	}
	for _, given := range []string{`{}`, `{ }`, `[]`, `""`, `true`, `1e3`, `"1%0"`, `"1,5"`} {
		a := NewAmount(7)
		if err := json.Unmarshal([]byte(given), &a); err == nil || a.String() != "7" {
			t.Errorf("%s: got %s, %v, want an error and no change", given, a, err)
		}
	}
}
