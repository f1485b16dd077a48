package shell

import (
	"strings"
	"testing"
)

func TestSplitArguments(t *testing.T) {
	b := newBindings()
	b.set(binding{name: "v", value: textValue("a :v")})
	for _, c := range []struct{ text, want string }{
		{"", ""},
		{"d accounts", "d|accounts"},
		{"  d\taccounts ; ", "d|accounts"},
		{`i 'a file.sql'`, "i|a file.sql"},
		{`i "it's"`, "i|it's"},
		{`i 'it''s'`, "i|it's"},
		{`echo :v :'v' ':v' x=:v/y x:v ::v :30`, "echo|a :v|a :v|:v|x=a :v/y|x:v|::v|:30"},
		{`echo :w`, "there is no variable w; for the text itself, write ':w'"},
		{`o ''`, "o|"},
		{`i 'a`, "the quote in 'a is not closed"},
	} {
		args, err := b.splitArguments(c.text)
		var texts []string
		for _, a := range args {
			texts = append(texts, a.text)
		}
		got := strings.Join(texts, "|")
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%q: %q, want %q", c.text, got, c.want)
		}
	}
}
