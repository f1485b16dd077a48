package shell

import "testing"

// A line break in a string stays as it is, and a backslash after it begins no shell command.
func TestOpenStrings(t *testing.T) {
	for text, want := range map[string]bool{
		`SELECT $$a`: true, `SELECT $m$ $$ 'a'`: true, `SELECT $$it's$$`: false,
		`SELECT $1, $2`: false, `SELECT a$b$`: false, `SELECT E'it\'s`: true,
		`SELECT E'a''\'`: true, `SELECT date'\'`: false, `SELECT E'a', '\'`: false,
	} {
		if got := new(quoteState).scan(text, syntaxSQL); got != want {
			t.Errorf("%s: in a string is %v, want %v", text, got, want)
		}
	}
}
