package calltag

import (
	"math"
	"testing"
)

func TestTags(t *testing.T) {
	const one, other = math.MaxUint64, 7
	for _, c := range []struct {
		name         string
		first, again uint64
		repeats      bool
	}{
		{"the same call", Automatic(one), Automatic(one), true},
		{"another session's call", Automatic(one), Automatic(other), false},
		{"a call after a chosen number", Chosen(other), Automatic(one), false},
		{"a call that its own retry has overtaken", Chosen(one), Automatic(one), true},
		{"a call after an untagged command", 0, Automatic(one), false},
		{"a retry by number", Automatic(one), Chosen(other), true},
		{"a retry without a tag", Automatic(one), 0, true},
		{"another expiry", 100, 200, true},
		{"just below the calls", 0, 1<<52 - 1, true},
		{"the first call", 0, 1 << 52, false},
		{"the last call", 0, 1<<53 - 1, false},
		{"just above the calls", 0, 1 << 53, true},
	} {
		if got := Repeats(c.first, c.again); got != c.repeats {
			t.Errorf("%s: repeats is %t, want %t", c.name, got, c.repeats)
		}
	}
	for _, tag := range []uint64{Automatic(one), Chosen(one)} {
		if a := AudienceOf(tag); !a.Includes(one) || a.Includes(other) {
			t.Errorf("tag %x has audience %x", tag, a)
		}
	}
	for _, expires := range []uint64{0, 1<<51 - 1, 1 << 53, math.MaxUint64} {
		if !AudienceOf(expires).Includes(other) {
			t.Errorf("expiry %x is taken for a tag", expires)
		}
	}
}
