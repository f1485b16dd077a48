package types

import (
	"reflect"
	"testing"
)

func FuzzList(f *testing.F) {
	f.Add("1,25,3,0,2,ab", int64(-7))
	f.Fuzz(func(t *testing.T, text string, n int64) {
		_, _ = ParseList(text) // must not panic
		want := List{Lower: 0, Items: []Item{
			{Text, text, Str(text)},
			{Int8, "", Int(n)},
			{Float8, "f", Real(float64(n) / 3)},
			{Type: Bool},
		}}
		if got, err := ParseList(want.Value().Text); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%+v, %v; want %+v", got, err, want)
		}
	})
}
