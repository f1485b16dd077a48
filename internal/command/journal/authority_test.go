package journal

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/access/scope"
)

var callerTexts = []string{
	`Post ref "r" debit "a" 1 USD, credit "b" 1 USD;`, `  Reverse"r"`, `Open "by"`,
	`Group{Open "a"}`, `Group key "k" { Void "h"; Do "ObserveAccounts" }`, `CloseBooks 2020-01-01`,
	`Post run (transfer! "a" "b" "USD" 1)`, `SetScope "shop" "a" "b"`, `Price 2020-01-01 EUR 1 USD`,
}

func authorities() []Authority {
	desk, _ := scope.New([]string{"goodwill", `a "b" ##CODE`})
	return []Authority{
		{Caller: "ben"},
		{Caller: `a "b" \ ##CODE`},
		{Caller: strings.Repeat("n", 256)},
		{Plain: true},
		{Within: desk},
		{Caller: "desk", Plain: true, Within: desk},
	}
}

// The clauses change nothing else about a command, and come off as they went on.
func TestAuthority(t *testing.T) {
	for _, text := range callerTexts {
		for _, a := range authorities() {
			signed := WithAuthority(text, a)
			got, invalid := Parse(signed)
			if invalid != nil || got.Authority != a || AuthorityOf(signed) != a {
				t.Fatalf("%s: %+v, %v", signed, got, invalid)
			}
			if again, _ := Parse(got.String()); again == nil || again.Authority != a {
				t.Errorf("%s is written as %s", signed, got)
			}
			want, _ := Parse(text)
			if string(got.AppendContent(nil)) != string(want.AppendContent(nil)) {
				t.Errorf("%s has the content %s", signed, got.AppendContent(nil))
			}
			if _, rest := CutAuthority(juno.RulesControls, signed); rest != text {
				t.Errorf("%s without its caller is %s", signed, rest)
			}
			before := uint8(juno.RulesShares)
			if a == (Authority{Caller: a.Caller}) {
				before = juno.RulesParties
			}
			if new(Command).ParseUnder(before, signed) == nil {
				t.Errorf("rules version %d accepts %s", before, signed)
			}
		}
	}
}

func TestCallerOfOtherLanguages(t *testing.T) {
	const text = `Post by "ann" today##CODEtransfer(a->b, 1 USD)`
	if got := AuthorityOf(text).Caller; got != "" {
		t.Errorf("a memo names the caller %q", got)
	}
	c, invalid := Parse(WithAuthority(text, Authority{Caller: "ben"}))
	if invalid != nil || c.Caller != "ben" || len(c.Statements) != 1 ||
		c.Statements[0].Text != text {
		t.Errorf("got %+v, %v", c, invalid)
	}
}

func TestCallerStandsOnlyOnce(t *testing.T) {
	for _, text := range []string{
		`Void by "ben" by "ann" "h"`, `Void "h" by "ann"`, `Group { Void by "ann" "h" }`,
		`Group ref "r" by "ann" { Void "h" }`, `Void by "" "h"`,
		`Void plain plain "h"`, `Void plain by "ann" "h"`, `Void within "a" plain "h"`,
		`Void within "" "h"`, `Void within "a:" "h"`, `Void within "a", "b" "h"`,
		`Group { Void plain "h" }`, `Void` + strings.Repeat(` within "a"`, 33) + ` "h"`,
	} {
		if c, invalid := Parse(text); invalid == nil {
			t.Errorf("%s is read as %s", text, c)
		}
	}
}

func TestPlainIsANameInTheRelaxedSpelling(t *testing.T) {
	if got, invalid := Respell("open plain"); invalid != nil || got != `Open "plain"` {
		t.Errorf("got %s, %v", got, invalid)
	}
}

// A gateway refuses a text whose clauses AuthorityOf sees, and inserts its own into any other. The
// text must not be able to change those.
func FuzzAuthority(f *testing.F) {
	for _, text := range callerTexts {
		f.Add(text)
		f.Add(WithAuthority(text, authorities()[5]))
	}
	f.Add("Post\n\tby\"\\u{61}nn\"run (x)")
	f.Add(`Void, "b" "h"`)
	f.Fuzz(func(t *testing.T, text string) {
		if AuthorityOf(text) == (Authority{}) {
			for _, a := range authorities() {
				if c, invalid := Parse(WithAuthority(text, a)); invalid == nil && c.Authority != a {
					t.Fatalf("%q makes %+v of %+v", text, c.Authority, a)
				}
			}
		}
		c, invalid := Parse(text)
		if invalid != nil {
			return
		}
		a, rest := CutAuthority(juno.RulesVersion(), text)
		without, invalid := Parse(rest)
		if invalid != nil || a != c.Authority {
			t.Fatalf("%q has %+v and the rest %q: %v", text, a, rest, invalid)
		}
		if c.Authority = (Authority{}); without.String() != c.String() {
			t.Errorf("%q has the rest %q", text, rest)
		}
	})
}
