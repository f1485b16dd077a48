package juno

import (
	"encoding/json"
	"os"
	"testing"
)

func TestDetectLanguage(t *testing.T) {
	for _, row := range []struct {
		text string
		want Language
	}{
		{"CreateAccount a", LanguageAdmin},
		{"  AdjustAccount a 1%1", LanguageAdmin},
		{"ObserveAccounts", LanguageAdmin},
		{"ObserveAccount\ta", LanguageAdmin},
		{"CreateCurrency USD 2", LanguageAdmin},
		{"CommandInputQuery 7", LanguageAdmin},
		{"CreateAccount a##CODEtransfer(a->b, 1%1)", LanguageAdmin},
		{"CreateAccounts", LanguageHopper},
		{"createaccount a", LanguageHopper},
		{"transfer(", LanguageHoplite},
		{" \ttransfer(a->b, 1%1)", LanguageHoplite},
		{"data##CODEtransfer(a->b, 1%1)", LanguageHoplite},
		{"data##CODEanything", LanguageHoplite},
		{"transfer (a->b, 1%1)", LanguageHopper},
		{"transfer! (a->b, 1%1)", LanguageHopper},
		{`(#transfer "a" "b" (% 1 1) "x")`, LanguageHoplite},
		{`(let ((x ( #+ 1 2))) x)`, LanguageHoplite},
		{`(transfer! "a" "(#b" "USD" 1)`, LanguageHopper},
		{`(transfer! "a\"(#b" 1) (#+ 1 2)`, LanguageHoplite},
		{`(f "a\"" "(#b")`, LanguageHopper},
		{"; (#transfer\n(f 1)", LanguageHopper},
		{"; nothing\n(#transfer 1)", LanguageHoplite},
		{`(f "open`, LanguageHopper},
		{"SELECT 1", LanguageHopper},
		{"", LanguageHopper},
	} {
		if got := DetectLanguage(row.text); got != row.want {
			t.Errorf("%q is in language %d, want %d", row.text, got, row.want)
		}
	}
}

// The clients in other languages are tested with the same vectors.
func TestLanguageVectors(t *testing.T) {
	var vectors []struct {
		Text     string
		Language Language
	}
	data, err := os.ReadFile("testdata/languages.json")
	if err == nil {
		err = json.Unmarshal(data, &vectors)
	}
	if err != nil || len(vectors) == 0 {
		t.Fatalf("%d vectors, %v", len(vectors), err)
	}
	for _, v := range vectors {
		if got := CommandLanguage(v.Text); got != v.Language {
			t.Errorf("%q is in language %d, want %d", v.Text, got, v.Language)
		}
	}
}
