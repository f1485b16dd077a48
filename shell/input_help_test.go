package shell

import "testing"

func TestHelpIsAWord(t *testing.T) {
	for line, want := range map[string]string{"help": "?", "HELP;": "?", "help post": "? post"} {
		units, err := (&assembler{reader: noCommands{}}).take(line, false)
		if err != nil || len(units) != 1 || units[0].kind != unitBackslash ||
			units[0].text != want {
			t.Errorf("%s: got %+v, %v, want \\%s", line, units, err, want)
		}
	}
}

type noCommands struct{ Text }

func (noCommands) Detect(string) Detection { return Detection{} }
