package verify

import (
	"bytes"
	"os"
	"testing"

	"juno"
	"juno/internal/query/reading"
)

// FuzzQueryReceipt: what is parsed has one canonical text, and only the signed values verify.
func FuzzQueryReceipt(f *testing.F) {
	sound, err := os.ReadFile("testdata/query-receipt.json")
	if err != nil {
		f.Fatal(err)
	}
	original, err := juno.ParseQueryReceipt(sound)
	if err != nil {
		f.Fatal(err)
	}
	want, _ := reading.Of(original)
	f.Add(sound)
	f.Add([]byte(`{"format":"juno query receipt 1","rows":[[null]],"columns":[{"type":"any"}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		r, err := juno.ParseQueryReceipt(text)
		if err != nil {
			return
		}
		canonical, _ := juno.FormatQueryReceipt(r)
		again, err := juno.ParseQueryReceipt(canonical)
		if err != nil {
			t.Fatal(err)
		}
		if twice, _ := juno.FormatQueryReceipt(again); !bytes.Equal(twice, canonical) {
			t.Fatalf("%s\nis written again as\n%s", canonical, twice)
		}
		if _, err := QueryReceipt(r, original.Genesis.ID()); err == nil {
			if got, _ := reading.Of(r); got != want {
				t.Fatalf("verified:\n%s", text)
			}
		}
	})
}
