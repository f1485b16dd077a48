package imports

import (
	"reflect"
	"strings"
	"testing"

	"juno"
)

func TestRecordRoundTrips(t *testing.T) {
	amount, _ := juno.ParseAmount("-1%3")
	want := Record{
		ID: "3f", Part: "1", Account: "assets:my bank", File: `a "b"\c&ü.csv`, Digest: "00",
		Commands: 3, Added: 2, Known: 1, Links: []Link{
			{Date: 2026_01_02, Amount: amount, Currency: "EUR", Text: "x", EntryDate: 2026_01_03},
			{
				Date: 2026_01_02, Amount: amount, Currency: "EUR", ID: "y", LogIndex: 7, Entry: 1,
				Reference: `a, "b"`, EntryDate: 2025_12_31, Tagged: true,
			},
		},
	}
	c := want.Command()
	value := strings.TrimSuffix(strings.TrimPrefix(c.Statements[0].Text, "(do "), ")")
	if got, ok := Parse(c.Reference, value); !ok || !reflect.DeepEqual(got, want) {
		t.Errorf("%s: %+v", value, got)
	}
}

func TestOtherValuesAreNoRecords(t *testing.T) {
	for _, value := range []string{
		"", "7", `"`, `"added=-1"`, `"added=x"`, `"file=%zz"`, `" 2026-01-02,1"`,
		`" 2026-01-02,x,EUR,,,1,0,,2026-01-02,"`, `" 2026-01-02,1,eur,,,1,0,,2026-01-02,"`,
	} {
		if r, ok := Parse(Prefix+"a:1", value); ok {
			t.Errorf("%s: %+v", value, r)
		}
	}
}
