package journal

import (
	"encoding/base64"
	"fmt"
	"testing"

	"juno"
)

var sampleStatement = BankStatement{
	Account: "a", Currency: "EUR", BankAccount: "22", FirstNumber: "1", LastNumber: "2",
	From: 2026_01_01, Through: 2026_01_31, HasBalance: true, NewReviewed: true,
	Closing: juno.NewAmount(5),
	Cleared: []ClearedBalance{{2026_01_31, juno.NewAmount(5), juno.NewAmount(-2)}},
}

func TestBankStatementBytes(t *testing.T) {
	const golden = "AQFhA0VVUgIyMgExATKFytQJo8rUCQEAAQAAAAABAAUBo8rUCQEABYEAAg"
	if got := FormatBankStatements(sampleStatement); got != golden {
		t.Errorf("got %s, want %s", got, golden)
	}
	got := fmt.Sprint(BankStatementsIn(`"account=a&statements=` + golden + `"`))
	if want := fmt.Sprint([]BankStatement{sampleStatement}); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	for n := range len(golden) {
		if got := ParseBankStatements(golden[:n]); got != nil {
			t.Errorf("%d characters give %v", n, got)
		}
	}
}

func FuzzBankStatements(f *testing.F) {
	sample, _ := base64.RawURLEncoding.DecodeString(FormatBankStatements(sampleStatement))
	f.Add(sample)
	f.Fuzz(func(t *testing.T, b []byte) {
		text := base64.RawURLEncoding.EncodeToString(b)
		if all := ParseBankStatements(text); all != nil && FormatBankStatements(all...) != text {
			t.Errorf("%s is not canonical", text)
		}
	})
}
