// Package spreadsheet keeps text in a CSV file from being evaluated as a formula when a spreadsheet
// opens the file (CSV injection, CWE-1236). Any client can choose an account name or a memo, and
// another person opens the export. Quoting a field does not help: a spreadsheet removes the quotes
// first.
//
// The package is pure. It escapes the content of cells, and leaves quoting to the CSV writer.
package spreadsheet

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// formulaStarts begin a formula: = + - @, and their full-width and small forms, which spreadsheets
// in East Asian locales convert.
const formulaStarts = "=+-@" + "＝＋－＠" + "﹦﹢﹣﹫"

// negativeAmount is a negative number as Juno prints it. SQL functions such as fixed return one as
// text, and it can compute nothing.
var negativeAmount = regexp.MustCompile(`^-[0-9]+([.%][0-9]+)?$`)

// Escaper escapes the text cells of one file. The zero value is ready for use.
type Escaper struct {
	Count int // the number of cells that were changed
}

// Text returns the content of a text or header cell, after an apostrophe if a spreadsheet would
// evaluate it.
func (e *Escaper) Text(text string) string {
	if !evaluated(text) {
		return text
	}
	e.Count++
	return "'" + text
}

// evaluated reports whether a spreadsheet may take a text for a formula. A leading tab or line end
// counts too, and other blanks and invisible characters before the formula are skipped.
func evaluated(text string) bool {
	if text != "" && strings.IndexByte("\t\r\n", text[0]) >= 0 {
		return true
	}
	visible := strings.TrimLeftFunc(text, func(r rune) bool {
		return unicode.IsSpace(r) || unicode.In(r, unicode.Cc, unicode.Cf)
	})
	first, _ := utf8.DecodeRuneInString(visible)
	return strings.ContainsRune(formulaStarts, first) && !negativeAmount.MatchString(text)
}
