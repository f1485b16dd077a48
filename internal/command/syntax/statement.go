package syntax

import (
	"iter"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Any line can be a memo, as in "Ann's rent##CODEtransfer(ann->bob, 5 USD)". This file
// distinguishes such a line from a statement that has the Mark inside a string. A third party may
// have written that string, so it must never run as a program.

// sqlWords are the first words of SQL statements. The list includes statements that the ledger does
// not support, so that they are refused as a whole.
var sqlWords = strings.Fields(`abort alter analyze attach begin call commit copy create delete
	detach drop end explain insert lock merge pragma reindex release replace reset rollback
	savepoint select set start table truncate update vacuum values with`)

// lineWords begin the shell's other statements, or the further lines of a statement.
var lineWords = strings.Fields(`adjustaccount createaccount createcurrency observeaccount show desc
	describe declare execute prepare from where and or amount ceiling credit currencies date debit
	do expect floor for force holder id if key kind max memo min nonce owner pending ref run
	status then until`)

// valueWords may touch the quote that follows them, as in LIKE'a%' and E'\n'.
var valueWords = strings.Fields(`e x all and any as between by case date distinct else escape from
	glob having ilike in interval is like match memo not of on open or ref regexp select tag then
	time timestamp timestamptz to when where zone`)

// codeBeforeQuote matches the text before a quote if it can only belong to a statement, even one
// whose first word is mistyped: it ends with =, || or <>, with memo or ref, or inside the list
// after VALUES or IN. It also matches a command of the shell that begins with a dot, and a row of
// VALUES that a stray semicolon has cut off.
var codeBeforeQuote = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?i)(^\.[a-z].*|^[,\s]*\((.*,)?|=|\|\||<>|\b(memo|ref)|` +
		`\b(values|in)\s*\(.*)\s*$`)
})

// parenthesizedQuery matches the beginning of (SELECT …) UNION (SELECT …). A program has no such
// functions, and its form (with RECORD …) has no AS.
var parenthesizedQuery = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?i)^[(\s]+((select|values|table)([\s(*'"]|$)|` +
		`with\s+(recursive\s+)?[^\s()]+\s*(\([^()]*\)\s*)?\bas\b)`)
})

// BeginsSQL reports whether a text begins as a statement of SQL does.
func BeginsSQL(text string) bool {
	if strings.HasPrefix(text, "(") {
		return parenthesizedQuery().MatchString(text)
	}
	start := strings.ToLower(text[:min(len(text), len("show juno."))])
	// Most statements that begin with SHOW are the shell's own, so that word is not in sqlWords.
	for _, prefix := range []string{"--", "/*", "show juno.", "show time"} {
		if strings.HasPrefix(start, prefix) {
			return true
		}
	}
	return slices.Contains(sqlWords, firstWord(text))
}

// MarkIsText reports whether the first Mark of a text is in a string, and so ends no memo, and
// whether that string is closed.
//
// A quote at the start of a token opens a string. The next quote closes it, unless a word follows
// that quote directly. If the string is not closed, the Mark is text only if the line resembles a
// statement. Otherwise the quote is taken for an apostrophe, as in "Rent Jan '26".
func MarkIsText(text string) (is, closed bool) {
	start, end := stringAround(text, strings.Index(text, Mark))
	switch {
	case start < 0:
		return false, false
	case end >= 0 && (end == len(text) || !isWordByte(text[end])):
		return true, true
	}
	word := firstWord(strings.TrimLeft(text, "("+blanks))
	return slices.Contains(sqlWords, word) || slices.Contains(lineWords, word) ||
		RelaxedVerb(word) != "" || codeBeforeQuote().MatchString(text[:start]), false
}

// MarkIsTextBefore is MarkIsText for a line that other lines follow. The Mark is also text if one
// of them closes the string, as when "mmeo 'x##CODE…", with its mistyped keyword, precedes
// "thanks';". If following is nil, the lines are not known yet, and one of them is assumed to close
// the string.
func MarkIsTextBefore(line string, following iter.Seq[string]) bool {
	if is, _ := MarkIsText(line); is {
		return true
	}
	start, end := stringAround(line, strings.Index(line, Mark))
	if start < 0 || end >= 0 || line[0] == '(' { // in a program, ' quotes a form
		return false
	}
	if following == nil {
		return true
	}
	rest, found := afterNextQuote(line, start, following)
	// The quote on the later line closes the string only if it has no other explanation. It may be
	// an apostrophe, or open a string of its own, if a word follows it or another quote pairs with
	// it. It may also be part of another memo, if a Mark follows it.
	return found && firstWord(rest) == "" && strings.Count(rest, line[start:start+1])%2 == 0 &&
		!strings.Contains(rest, Mark)
}

// OpenApostrophe returns the offset of a single quote that MarkIsText takes for the start of a
// string only because the line's first word is a journal verb or in lineWords, as in "Credit note
// Jan '26##CODE…". It returns -1 if there is no such quote, or if one of the following lines may
// close it. following must yield all the rest of the input.
func OpenApostrophe(line string, following iter.Seq[string]) int {
	start, end := stringAround(line, strings.Index(line, Mark))
	if start < 0 || end >= 0 || line[start] != '\'' || line[0] == '(' {
		return -1
	}
	word := firstWord(line)
	if !slices.Contains(lineWords, word) && RelaxedVerb(word) == "" ||
		codeBeforeQuote().MatchString(line[:start]) {
		return -1
	}
	rest, found := afterNextQuote(line, start, following)
	// This line resembles a statement, so assume that a later quote closes its string. The
	// exception is a quote that a word follows, if the rest of its line has a Mark too or has
	// another quote to pair with it.
	if found && (firstWord(rest) == "" ||
		strings.Count(rest, "'")%2 == 0 && !strings.Contains(rest, Mark)) {
		return -1
	}
	return start
}

// afterNextQuote finds the first of the following lines with a quote that could close the string
// that begins at an offset of a line. It returns the part of that line after the quote.
func afterNextQuote(line string, start int, following iter.Seq[string]) (rest string, found bool) {
	quote := line[start : start+1]
	escapes := quote == `"` || lastWord(line[:start]) == "e"
	for next := range following {
		if end := stringEnd(quote+next, 0, escapes); end >= 0 {
			return next[end-1:], true
		}
	}
	return "", false
}

// EndsInString reports whether a text has a quote at the start of a token that nothing closes.
func EndsInString(text string) bool {
	start, end := stringAround(text, len(text))
	return start >= 0 && end < 0
}

// stringAround returns the bounds of the string that contains an offset. start is -1 if there is no
// such string, and end is -1 if the string is not closed.
func stringAround(text string, offset int) (start, end int) {
	// A comment that begins after the last end of its kind is not closed. Searching for an end at
	// each of many such comments would take quadratic time.
	lastBlockEnd := strings.LastIndex(text[:max(offset, 0)], "*/")
	lastLineEnd := strings.LastIndexByte(text[:max(offset, 0)], '\n')
	for i := 0; i < offset; i++ {
		switch rest := text[i:offset]; {
		case i < lastBlockEnd && strings.HasPrefix(rest, "/*"):
			i += strings.Index(rest, "*/") + 1
		case i < lastLineEnd && strings.HasPrefix(rest, "--"):
			i += strings.IndexByte(rest, '\n')
		case rest[0] == '\'' || rest[0] == '"':
			word := lastWord(text[:i])
			if word != "" && !slices.Contains(valueWords, word) {
				continue // an apostrophe, or inches
			}
			end := stringEnd(text, i, word == "e" || rest[0] == '"')
			if end < 0 || end > offset {
				return i, end
			}
			i = end - 1
		}
	}
	return -1, -1
}

// stringEnd returns the offset after the string that begins at start, or -1 if it is not closed. A
// doubled quote does not close it. With escapes, a backslash escapes the next byte, as in E'…' and
// in double quotes.
func stringEnd(text string, start int, escapes bool) int {
	for i := start + 1; i < len(text); i++ {
		quote := text[i] == text[start]
		switch {
		case escapes && text[i] == '\\', quote && i+1 < len(text) && text[i+1] == text[i]:
			i++
		case quote:
			return i + 1
		}
	}
	return -1
}

// WithoutApostrophes returns a text without the quotes that follow a letter or a digit.
func WithoutApostrophes(text string) string {
	var b strings.Builder
	for i := range len(text) {
		if c := text[i]; c != '\'' && c != '"' || i == 0 || !isWordByte(text[i-1]) {
			b.WriteByte(c)
		}
	}
	return b.String()
}

// firstWord returns the word that a text begins with, in lower case.
func firstWord(text string) string {
	n := 0
	for n < len(text) && isWordByte(text[n]) {
		n++
	}
	return strings.ToLower(text[:n])
}

// lastWord returns the word that a text ends with, in lower case.
func lastWord(text string) string {
	n := len(text)
	for n > 0 && isWordByte(text[n-1]) {
		n--
	}
	return strings.ToLower(text[n:])
}

func isWordByte(c byte) bool { return isLetter(c) || c >= '0' && c <= '9' || c == '_' || c >= 0x80 }
