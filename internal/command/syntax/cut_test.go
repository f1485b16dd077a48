package syntax

import "testing"

func TestCut(t *testing.T) {
	for _, c := range []struct {
		source, text, rest string
		open               bool
	}{
		{`Open "a;'\"--"; x`, `Open "a;'\"--"`, "; x", false},
		{`Open "a\\" ; x`, `Open "a\\"`, "; x", false},
		{"Open \"a\" -- it's; x##CODE\n;", `Open "a"`, ";", false},
		{"Open /*;\n*/ \"a\"", "Open    \n   \"a\"", "", false},
		{`Group{Open "}"; Open "b"};x`, `Group{Open "}"; Open "b"}`, ";x", false},
		{"Post run (- --a ; \")##CODE\n); x", "Post run (- --a ; \")##CODE\n)", "; x", false},
		{`Post memo "x";`, `Post memo "x"`, ";", false},
		{`Post memo "debit"`, `Post memo "debit"`, "", true},
		{`Post debit "a" 1 USD, -- more`, `Post debit "a" 1 USD,`, "", true},
		{`Post run (f`, `Post run (f`, "", true},
		{`Group ref "r"`, `Group ref "r"`, "", true},
		{`Group { Open "a";`, `Group { Open "a";`, "", true},
		{`Open "a\`, `Open "a\`, "", true},
		{`Open "a" /* x`, `Open "a" /* x`, "", true},
	} {
		got, ok := Cut(c.source)
		if !ok || got.Text != c.text || c.source[got.End:] != c.rest || got.Open != c.open {
			t.Errorf("%q: got %+v, %v", c.source, got, ok)
		}
	}
	for _, source := range []string{
		"", "open a", "Opened", "SetAccounts x", "Post office##CODEtransfer(a->b, 1 USD)",
		`Post 5" disk##CODEtransfer(a->b, 1 USD)`,
	} {
		if got, ok := Cut(source); ok {
			t.Errorf("%q: got %+v, want no command", source, got)
		}
	}
}
