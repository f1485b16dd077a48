package views

import "testing"

func FuzzParseTransferID(f *testing.F) {
	for _, id := range []string{"4711.0", "0.0", "1.", "\x80\x00"} {
		f.Add(id)
	}
	f.Fuzz(func(_ *testing.T, id string) {
		parseTransferID(id) // never panics
	})
}
