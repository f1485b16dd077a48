package scope

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
)

func must(t *testing.T, prefixes ...string) Scope {
	t.Helper()
	s, err := New(prefixes)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestCovers(t *testing.T) {
	s := must(t, "alice", "alice:savings", "shared:bob", "alice 2", "v:hold")
	inside := []string{"alice", "alice:savings:1", "shared:bob", "alice 2:x", "v:hold/1", "alice:"}
	outside := []string{"", "alice2", "alic", "shared", "shared:bobby", "alice/x", "v:holder/1"}
	for _, name := range slices.Concat(inside, outside) {
		want := slices.Contains(inside, name)
		ranged := slices.ContainsFunc(s.Ranges(),
			func(r Range) bool { return r.From <= name && name < r.To })
		if s.Covers(name) != want || ranged != want || !(Scope{}).Covers(name) {
			t.Errorf("%q: covered %v, in a range %v, want %v", name, s.Covers(name), ranged, want)
		}
	}
	if !s.CoversModule("hold") || s.CoversModule("hold/sub") || s.CoversModule("escrow") {
		t.Error("wrong modules")
	}
}

func TestWithOnlyNarrows(t *testing.T) {
	bob := must(t, "bob", "shared").For("bob")
	for want, other := range map[string]Scope{
		`"bob" "shared" as "bob"`: {},
		`"bob:x" as "bob"`:        must(t, "bob:x", "ann").For("bob"),
		`"shared:ann"`:            must(t, "shared:ann").For("ann"),
		`"bob"`:                   must(t, "bob"),
		`nothing`:                 must(t, "bob2"),
	} {
		ctx := With(With(t.Context(), bob), other)
		if got := From(ctx); got.Encode() != want || got != other.Intersect(bob) {
			t.Errorf("with %s: %s, want %s", other, got, want)
		}
		if err := Refuse(ctx, "x"); !errors.Is(err, ErrForbidden) || Refuse(Lift(ctx), "x") != nil {
			t.Errorf("with %s: %v", other, err)
		}
	}
}

func TestLimits(t *testing.T) {
	var most []string
	for i := range PrefixesMax {
		most = append(most, fmt.Sprintf("%0*d", juno.NameBytesMax, i))
	}
	must(t, most...)
	for _, bad := range [][]string{
		nil, {""}, {"a:"}, {"a:*"}, {"a\nb"}, {"\xff"}, {most[0] + "x"}, append(most, "x"),
	} {
		if s, err := New(bad); err == nil {
			t.Errorf("%.40q is the scope %s", bad, s)
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, text := range []string{
		"", "nothing", `"b" "a"`, `"a\"\\" as "c"`, `"a" as`, `"a\n"`, `nothing as "c"`, `a`, " ",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		s, err := Decode(text)
		if err != nil {
			return
		}
		again, err := Decode(s.Encode())
		if err != nil || again != s || s.Limited() != (text != "") ||
			strings.Contains(s.Encode(), "\n") {
			t.Fatalf("%q is %s, and then %s, %v", text, s, again, err)
		}
	})
}
