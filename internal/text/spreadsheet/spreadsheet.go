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
// evaluate it. A formula that follows apostrophes gets a further one, so that [Unescape] can tell
// the text '=1 from the escaped text =1. A lone sign is no formula, and stays as it is.
func (e *Escaper) Text(text string) string {
	if text == "-" || text == "+" || !Evaluated(strings.TrimLeft(text, "'")) {
		return text
	}
	e.Count++
	return "'" + text
}

// Unescape returns a cell without the apostrophe that [Escaper.Text] has put before it, and reports
// whether it had one. Any other apostrophe is part of the text, as in 's-Hertogenbosch.
func Unescape(cell string) (text string, escaped bool) {
	if cell == "" || cell[0] != '\'' || !Evaluated(strings.TrimLeft(cell, "'")) {
		return cell, false
	}
	return cell[1:], true
}

// Evaluated reports whether a spreadsheet may take a text for a formula. A leading tab or line end
// counts too, and other blanks and invisible characters before the formula are skipped.
func Evaluated(text string) bool {
	if text != "" && strings.IndexByte("\t\r\n", text[0]) >= 0 {
		return true
	}
	visible := strings.TrimLeftFunc(text, func(r rune) bool {
		return unicode.IsSpace(r) || unicode.In(r, unicode.Cc, unicode.Cf)
	})
	first, _ := utf8.DecodeRuneInString(visible)
	return strings.ContainsRune(formulaStarts, first) && !negativeAmount.MatchString(text)
}
