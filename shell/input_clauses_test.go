package shell

import (
	"strings"
	"testing"
)

func TestClausesOnFurtherLines(t *testing.T) {
	for _, c := range []struct{ lines, want string }{
		{
			`Capture "r"|  debit "a" 1 USD,|  credit "b" 1 USD|keep|Void "r"`,
			`command@1 Capture "r"⏎  debit "a" 1 USD,⏎  credit "b" 1 USD⏎keep|command@5 Void "r"`,
		},
		{
			`Reverse "r"||--|amount 1 USD|-- x|SELECT 1`,
			`command@1 Reverse "r"⏎⏎  ⏎amount 1 USD|sql@6 SELECT 1`,
		},
		{`Adjust "r"|for 1 day|\d`, `command@1 Adjust "r"⏎for 1 day|backslash@3 d`},
		{
			`Adjust "r" for 1 day|for x##CODEtransfer(a->b, 1)`,
			`command@1 Adjust "r" for 1 day|command@2 for x##CODEtransfer(a->b, 1)`,
		},
		{`Reverse "r"|1 USD|Void "v"`, `command@1 Reverse "r"⏎1 USD|command@3 Void "v"`},
		{
			`Post debit "a" 1 USD, credit "b" 1 USD|pending|SELECT 1`,
			`command@1 Post debit "a" 1 USD, credit "b" 1 USD⏎pending|sql@3 SELECT 1`,
		},
		{`Capture "r";|Capture "s"`, `command@1 Capture "r"|command@2 Capture "s"`},
	} {
		a := &assembler{reader: journalReader{newFakeLedger()}}
		got := units(a, strings.Split(c.lines, "|")...)
		if want := strings.ReplaceAll(c.want, "|", "\n"); got != want {
			t.Errorf("%s:\n%s\nwant:\n%s", c.lines, got, want)
		}
	}
}

func TestCommandsAreSentAtASemicolonOrAtThePrompt(t *testing.T) {
	for text, prompt := range map[string]bool{
		`Reverse "r";`: false, `Group { Open "a" }`: false, `CreateAccount a`: false,
		`Capture "r"`: true,
	} {
		a := &assembler{reader: journalReader{newFakeLedger()}, escapes: prompt}
		if got, err := a.add(text); len(got) != 1 || err != nil {
			t.Errorf("%s: %v, %v", text, got, err)
		}
	}
}

func TestTrailingClausesOfAPostInTheSpellingOfSQL(t *testing.T) {
	a := &assembler{reader: journalReader{newFakeLedger()}}
	got := units(a, "post ref r debit a 1 USD", "pending")
	if want := `command@1 Post ref "r" pending debit "a" 1 USD`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
