package journal

import (
	"strings"
	"testing"

	"juno"
)

var callerTexts = []string{
	`Post ref "r" debit "a" 1 USD, credit "b" 1 USD;`, `  Reverse"r"`, `Open "by"`,
	`Group{Open "a"}`, `Group key "k" { Void "h"; Do "ObserveAccounts" }`, `CloseBooks 2020-01-01`,
	`Post run (transfer! "a" "b" "USD" 1)`, `SetScope "shop" "a" "b"`, `Price 2020-01-01 EUR 1 USD`,
}

// The clause changes nothing else about a command, and comes off as it went on.
func TestCaller(t *testing.T) {
	for _, text := range callerTexts {
		for _, name := range []string{"ben", `a "b" \ ##CODE`, strings.Repeat("n", 256)} {
			signed := WithCaller(text, name)
			got, invalid := Parse(signed)
			if invalid != nil || got.Caller != name || CallerOf(signed) != name {
				t.Fatalf("%s: %+v, %v", signed, got, invalid)
			}
			if again, _ := Parse(got.String()); again == nil || again.Caller != name {
				t.Errorf("%s is written as %s", signed, got)
			}
			want, _ := Parse(text)
			if string(got.AppendContent(nil)) != string(want.AppendContent(nil)) {
				t.Errorf("%s has the content %s", signed, got.AppendContent(nil))
			}
			if _, rest := CutCaller(signed); rest != text {
				t.Errorf("%s without its caller is %s", signed, rest)
			}
			if new(Command).ParseUnder(juno.RulesParties, signed) == nil {
				t.Errorf("rules version 6 accepts %s", signed)
			}
		}
	}
}

func TestCallerOfOtherLanguages(t *testing.T) {
	const text = `Post by "ann" today##CODEtransfer(a->b, 1 USD)`
	if got := CallerOf(text); got != "" {
		t.Errorf("a memo names the caller %q", got)
	}
	c, invalid := Parse(WithCaller(text, "ben"))
	if invalid != nil || c.Caller != "ben" || len(c.Statements) != 1 ||
		c.Statements[0].Text != text {
		t.Errorf("got %+v, %v", c, invalid)
	}
}

func TestCallerStandsOnlyOnce(t *testing.T) {
	for _, text := range []string{
		`Void by "ben" by "ann" "h"`, `Void "h" by "ann"`, `Group { Void by "ann" "h" }`,
		`Group ref "r" by "ann" { Void "h" }`, `Void by "" "h"`,
	} {
		if c, invalid := Parse(text); invalid == nil {
			t.Errorf("%s is read as %s", text, c)
		}
	}
}

// A gateway refuses a claim by CutCaller, which must therefore see every caller that Parse sees.
func FuzzCutCaller(f *testing.F) {
	for _, text := range callerTexts {
		f.Add(WithCaller(text, "ben"))
	}
	f.Add("Post\n\tby\"\\u{61}nn\"run (x)")
	f.Fuzz(func(t *testing.T, text string) {
		c, invalid := Parse(text)
		if invalid != nil {
			return
		}
		caller, rest := CutCaller(text)
		without, invalid := Parse(rest)
		if invalid != nil || caller != c.Caller {
			t.Fatalf("%q has the caller %q and the rest %q: %v", text, caller, rest, invalid)
		}
		if c.Caller = ""; without.String() != c.String() {
			t.Errorf("%q has the rest %q", text, rest)
		}
	})
}
