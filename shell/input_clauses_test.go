package shell

import (
	"io"
	"strings"
	"testing"
)

func TestClausesOnFurtherLines(t *testing.T) {
	for _, c := range []struct {
		lines, want string
		ahead       bool
	}{
		{
			`Capture "r"|  debit "a" 1 USD,|  credit "b" 1 USD|keep|Void "r"`,
			`command@1 Capture "r"⏎  debit "a" 1 USD,⏎  credit "b" 1 USD⏎keep|command@5 Void "r"`,
			false,
		},
		{
			`Reverse "r"||--|amount 1 USD|-- x|SELECT 1`,
			`command@1 Reverse "r"⏎⏎  ⏎amount 1 USD|sql@6 SELECT 1`, true,
		},
		{`Adjust "r"|for 1 day|\d`, `command@1 Adjust "r"⏎for 1 day|backslash@3 d`, true},
		{
			`Adjust "r" for 1 day|for x##CODEtransfer(a->b, 1)`,
			`command@1 Adjust "r" for 1 day|command@2 for x##CODEtransfer(a->b, 1)`, true,
		},
		{`Reverse "r"|1 USD|Void "v"`, `command@1 Reverse "r"⏎1 USD|command@3 Void "v"`, true},
		{
			`Post debit "a" 1 USD, credit "b" 1 USD|pending|SELECT 1`,
			`command@1 Post debit "a" 1 USD, credit "b" 1 USD⏎pending|sql@3 SELECT 1`, true,
		},
		{`Capture "r";|Capture "s"`, `command@1 Capture "r"|command@2 Capture "s"`, true},
	} {
		a := &assembler{reader: journalReader{newFakeLedger()}, ahead: c.ahead}
		got := units(a, strings.Split(c.lines, "|")...)
		if want := strings.ReplaceAll(c.want, "|", "\n"); got != want {
			t.Errorf("%s:\n%s\nwant:\n%s", c.lines, got, want)
		}
	}
}

func TestCommandsDoNotWaitForLinesThatAreNotThere(t *testing.T) {
	for text, prompt := range map[string]bool{
		`Reverse "r"`: false, `Open "a"`: false, `Capture "r";`: false, `Capture "r"`: true,
	} {
		a := &assembler{reader: journalReader{newFakeLedger()}, escapes: prompt}
		if got, err := a.add(text); len(got) != 1 || err != nil {
			t.Errorf("%s: %v, %v", text, got, err)
		}
	}
	pipe := newLookahead(io.MultiReader(strings.NewReader("first\nsecond\n")))
	in := newLines(pipe)
	for _, want := range []bool{true, false} {
		if line, err := in.next(); err != nil || pipe.more() != want {
			t.Errorf("after %q: %v, more is %t", line, err, pipe.more())
		}
	}
}

func TestTrailingClausesInAPipe(t *testing.T) {
	a := &assembler{reader: journalReader{newFakeLedger()}, piped: true}
	got := units(a, "post ref r debit a 1 USD", "pending")
	if want := `command@1 Post ref "r" pending debit "a" 1 USD`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	a.ahead = true
	got = units(a, `Post ref "r" debit "a" 1 USD`, "pending")
	if !strings.Contains(got, "neither was sent") || strings.Contains(got, "command@") {
		t.Errorf("a clause that a slower pipe would lose gives %s", got)
	}
}
