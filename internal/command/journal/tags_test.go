package journal

import (
	"slices"
	"testing"
)

func FuzzCutTagJSON(f *testing.F) {
	f.Add("k", "v", "other", "")
	f.Add(`"`, "\\", "\x00\n", `a":"b\u0041`)
	f.Fuzz(func(t *testing.T, a, b, c, d string) {
		want := []Tag{{Key: a, Value: b}, {Key: c, Value: d}}
		var got []Tag
		key, value, rest, ok := CutTagJSON(AppendTagsJSON(nil, want))
		for ; ok; key, value, rest, ok = CutTagJSON(rest) {
			got = append(got, Tag{Key: string(key), Value: string(value)})
		}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
		CutTagJSON([]byte(a)) // which must not panic
	})
}
