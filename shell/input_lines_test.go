package shell

import (
	"strings"
	"testing"

	"juno"
)

// TestLineEndsInStringsStay: a line end is LF between tokens, and as written in a string.
func TestLineEndsInStringsStay(t *testing.T) {
	for _, text := range []string{
		"SELECT 'a~b', -- it's|/* \" */|'c''~~d'",
		`(do ; a "|(f "a\"~b" 'c)|1)`,
		`Post memo "it's~b"|debit "a" 1 USD,|credit "b" 1 USD`,
	} {
		for _, end := range []string{"\n", "\r\n", "\r"} {
			ledger := journalReader{newFakeLedger()}
			a := assembler{reader: ledger}
			in := newLines(strings.NewReader(strings.NewReplacer("~", end, "|", end).Replace(text)))
			var all []unit
			for line, err := in.next(); err == nil; line, err = in.next() {
				a.lineEnd = in.Before()
				units, err := a.add(line)
				if err != nil {
					t.Fatal(err)
				}
				all = append(all, units...)
			}
			units, err := a.end()
			all = append(all, units...)
			want := strings.NewReplacer("~", end, "|", "\n").Replace(text)
			if err != nil || len(all) != 1 || all[0].text != want {
				t.Errorf("got %+v, %v; want %q", all, err, want)
			}
		}
	}
}

// journalReader also recognizes journal commands, which the fake ledger does not know.
type journalReader struct{ *fakeLedger }

func (r journalReader) Detect(text string) Detection {
	if juno.CommandLanguage(text) == juno.LanguageJournal {
		return Detection{Command: true, Language: juno.LanguageJournal}
	}
	return r.fakeLedger.Detect(text)
}
