package lookalike

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"unicode"

	"github.com/mtibben/confusables"
)

// The results are part of the rules. If this fails after an update of Go or of a module, nodes
// would disagree: keep the earlier tables, do not change the hash.
func TestTablesArePinned(t *testing.T) {
	h := sha256.New()
	for r := rune(0); r <= unicode.MaxRune; r++ {
		if !invisible(r) {
			fmt.Fprintf(h, "%x %s\n", r, Skeleton("x"+string(r)+"\u0323"))
		}
	}
	const want = "078027254e1116025f33f3bf05e027bee13f5f4391bd0b7f43b95a3076841359"
	if got := fmt.Sprintf("%x", h.Sum(nil)); got != want {
		t.Errorf("hash %s, want %s", got, want)
	}
}

func TestHiddenCoversUnicode(t *testing.T) {
	for r := rune(0x80); r <= unicode.MaxRune; r++ {
		if unicode.In(r, unicode.Cf, unicode.Co, unicode.Z, unicode.Variation_Selector,
			unicode.Other_Default_Ignorable_Code_Point) && !invisible(r) {
			t.Errorf("%U counts as visible", r)
		}
	}
}

func TestSkeleton(t *testing.T) {
	for _, row := range []struct {
		a, b  string
		alike bool
	}{
		{"alice", "\u0430lice", true},
		{"paypal", "paypaI", true},
		{"a b", "a  b ", true},
		{"a b", "a\u00a0b\u200b", true},
		{"Zürich", "Zu\u0308rich", true},
		{"Zürich", "Zurich", false},
		{"alice", "Alice", false},
		{"a b", "ab", false},
	} {
		if got := Skeleton(row.a) == Skeleton(row.b); got != row.alike {
			t.Errorf("%+q and %+q look alike: %v", row.a, row.b, got)
		}
	}
}

func TestPrototypesOfASCIIPairs(t *testing.T) {
	for pair := range 128 * 128 {
		name := string([]byte{byte(pair / 128), byte(pair % 128)})
		if got, want := prototypes(name), confusables.Skeleton(name); got != want {
			t.Fatalf("%q: got %q, want %q", name, got, want)
		}
	}
}
