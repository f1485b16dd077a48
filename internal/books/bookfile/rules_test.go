package bookfile

import (
	"strings"
	"testing"
)

func TestBadRulesAreRefused(t *testing.T) {
	for line, want := range map[string]string{
		"when out":                            "want CONDITION -> ACCOUNT",
		"when text ~ fish and chips -> food":  `"chips" is no condition`,
		"when amount < 1,5 -> a":              "is no condition",
		"when text ~ ( -> a":                  "missing closing )",
		"when out -> vat, rest":               `"vat" has no share`,
		"when out -> vat = 19%":               "the last account gets the rest",
		"when out -> vat = 119/19, rest":      "more than the whole",
		"when out -> vat = 0/0, rest":         "more than the whole",
		"when out -> vat = 1,":                "0 bytes",
		"subaccount Savings":                  "want VALUE -> ACCOUNT",
		"directions D":                        "want VALUE=in",
		"directions D=out,K=somewhere-beyond": "want VALUE=in",
	} {
		name, value, _ := strings.Cut(line, " ")
		err := new(Options).Set(name, value)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", line, err, want)
		}
	}
}
