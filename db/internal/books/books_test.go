package books

import "testing"

func TestPrefixEnd(t *testing.T) {
	for prefix, want := range map[string]string{ // order: each by itself
		"": "", "ab": "ac", "a\x7f": "a\x80", "a\xff\xff": "b", "\xff": "",
	} {
		if got := PrefixEnd(prefix); got != want {
			t.Errorf("PrefixEnd(%q) = %q, want %q", prefix, got, want)
		}
	}
}
