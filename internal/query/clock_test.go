package query

import (
	"testing"

	"juno"
)

func TestMayReadClock(t *testing.T) {
	for text, want := range map[string]bool{
		"SELECT now()":                               true,
		"SELECT date()":                              true,
		"SELECT date(memo) FROM transfers":           true,
		"SELECT memo :: date FROM transfers":         true,
		"SELECT CAST(memo AS timestamp) FROM t":      true,
		"SELECT date, known FROM transfers":          false,
		"SELECT 1 FROM journal WHERE date > updated": false,
	} {
		if got := MayReadClock(juno.Query{Text: text}); got != want {
			t.Errorf("%s: got %t, want %t", text, got, want)
		}
	}
}
