package statekey

import "testing"

func FuzzKeys(f *testing.F) {
	f.Add("a: b\t\"c\"\n\xff")
	f.Fuzz(func(t *testing.T, text string) {
		Key(text).Describe()
		row, element := OfRow("m/n", text), OfElement([]byte(text))
		if kind, name, part := row.Parts(); kind != Row || name != "m/n" || part != text {
			t.Errorf("%q has the parts %q, %q and %q", row, kind, name, part)
		}
		if kind, name, _ := element.Parts(); kind != Element || name != text {
			t.Errorf("%q has the parts %q and %q", element, kind, name)
		}
		for _, k := range []Key{row, element, OfBalance(text, "USD"), Reference.Key(text), "a:b"} {
			name, state, _ := k.Expect("00")
			if again, digest := Expected(name, state); again != k || digest != "00" {
				t.Errorf("%q became %q and %q", k, again, digest)
			}
		}
	})
}
