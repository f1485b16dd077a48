package journal

import (
	"testing"
	"unicode/utf8"

	"juno"
	"juno/internal/replay"
)

func TestStatements(t *testing.T) {
	for text, want := range map[string]string{
		`transfer(a->b, 1 USD)`:                    `Group { Do "transfer(a->b, 1 USD)" }`,
		`Post it##CODE(f)`:                         `Group { Do "Post it\u{23}#CODE(f)" }`,
		`Open  "a";`:                               `Group { Open "a" }`,
		`Group nonce "n" { Open "a"; Do "(f)" }`:   `Group { Open "a"; Do "(f)" }`,
		`Open a`:                                   "",
		`Group ref "g" { Open "a" }`:               "",
		`Group key "k" { Open "a" }`:               "",
		`Group expect unchanged since 1 { Do "" }`: "",
	} {
		got := ""
		if all, err := Statements(text); err == nil {
			got = (&Command{Group: true, Statements: all}).String()
		}
		if got != want {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

// FuzzWithKey: whatever a text is, it stays inside its group, and unchanged if it is a Do.
func FuzzWithKey(f *testing.F) {
	for _, text := range append([]string{
		"", "a\x00\r\n##CODE(f)", `" }; Do "x`, `\`, `Open a`, `Post run (f "##CODE")`,
		"Post run (f) ; ##CODEtransfer(a->b, 1%1)",
	}, canonical...) {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if !utf8.ValidString(text) {
			return
		}
		keyed := WithKey(text, "key")
		c, err := Parse(keyed)
		if err != nil || c.Key != "key" || !HasKey(keyed) {
			t.Fatalf("%q became %q: %v", text, keyed, err)
		}
		_, invalid := Parse(text)
		if (invalid != nil || juno.CommandLanguage(text) != juno.LanguageJournal) &&
			(c.Sole() == nil || c.Sole().Text != text) {
			t.Fatalf("%q became %q", text, keyed)
		}
	})
}

func TestRefused(t *testing.T) {
	if i, own, ok := Refused(Locate(11, "no account a")); i != 11 || own != "no account a" || !ok {
		t.Errorf("got %d, %q, %v", i, own, ok)
	}
	for _, message := range []string{"no account a", "statement x of the group: y", ""} {
		if _, own, ok := Refused(message); ok || own != message {
			t.Errorf("%q: got %q, %v", message, own, ok)
		}
	}
}

func TestResolveRefusal(t *testing.T) {
	first := Reference{Index: 17, Time: 1_700_000_000_123, Code: juno.CodeFunds}
	o := juno.Outcome{Index: 99, Result: first.Replay()}
	replay.Resolve(&o)
	if r := o.Result; o.Index != 17 || !o.Replayed || r.Status != juno.StatusRefused ||
		r.Code != juno.CodeFunds || r.Value != "" {
		t.Errorf("got %+v", o)
	}
}
