package state

import (
	"regexp"
	"strings"
	"sync"
	"unicode"

	"juno"
)

// This file explains a malformed amount to the person who wrote it. Its functions return only the
// wording of a refusal. Nothing here decides what a command does.

// written returns the pattern of an amount as people write it: digits with any separators, and a
// currency code or symbol before or after them. Its groups are a sign, the currency before, another
// sign, the digits, a fraction bar, the denominator, and the currency after.
var written = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^([-+]?)(\pL*|\p{Sc}) ?([-+]?)([0-9.,'_ ]*[0-9][.,]?)` +
		`(?: ?([%/]) ?([0-9]+))? ?(\pL*|\p{Sc})$`)
})

// misreadBytesMax is the length of the longest text that is analysed, so that 64 KiB of separators
// cannot keep every node busy.
const misreadBytesMax = 100

// codeLettersMax is the length of the longest word in lower case that is taken for a currency code.
const codeLettersMax = 4

// signs maps the symbols of well-known currencies to their codes.
var signs = map[string]string{"$": "USD", "€": "EUR", "£": "GBP", "¥": "JPY"}

// notAmount explains why a text is not an amount. It quotes the text, and suggests what to write
// instead. If the text can be read in two ways, it suggests both and does not choose.
func notAmount(text string) string {
	text = strings.Trim(text, juno.Blanks)
	if text == "" {
		return "the amount is missing: " + amountForms
	}
	why, write := misread(text)
	if len(why) == 0 || len(write) == 0 {
		return notUnderstood(text)
	}
	return quoted(text) + " has " + strings.Join(why, ", ") + ": write " +
		strings.Join(write, " or ")
}

// misread returns the mistakes in a text that was meant as an amount, and what to write instead. It
// returns no suggestion if it cannot tell what was meant.
func misread(text string) (why, write []string) {
	if len(text) > misreadBytesMax {
		return nil, nil
	}
	plain := strings.TrimSpace(strings.Map(plainRune, text))
	if plain != text {
		why = append(why, "characters that are not ASCII")
	}
	if bare := strings.ReplaceAll(plain, `"`, ""); bare != plain {
		plain, why = bare, append(why, "quotes")
	}
	m := written().FindStringSubmatch(plain)
	if m == nil {
		return nil, nil
	}
	// See written for the seven groups of the pattern.
	sign, digits, code := m[1]+m[3], m[4], m[2]+m[7]
	if strings.HasPrefix(sign, "+") {
		sign, why = sign[1:], append(why, "a plus sign")
	}
	if m[2] != "" {
		why = append(why, "the currency before the number")
	}
	if signs[code] != "" {
		code, why = signs[code], append(why, "a sign in place of a currency's code")
	}
	if upper := strings.ToUpper(code); upper != code {
		if len(code) > codeLettersMax { // a word such as "dollars"
			return nil, nil
		}
		code, why = upper, append(why, "a currency in small letters")
	}
	numbers, how := readings(digits)
	if len(numbers) == 0 {
		return nil, nil
	}
	why = append(why, how...)
	if m[6] != "" {
		numbers[0] += "%" + m[6]
		if m[5] == "/" {
			why = append(why, "a slash in place of %")
		}
	}
	if code == "" && m[6] == "" {
		why = append(why, "no currency")
	}
	return why, suggestions(sign, numbers, code)
}

// amountForms shows how to write an amount.
const amountForms = "write it as 12.50 USD, or without a currency as a ratio, 25%2"

// quoted puts a text in quotes as it was written, and escapes only invisible characters. It
// shortens a long text.
func quoted(text string) string {
	if len(text) > misreadBytesMax {
		text = strings.ToValidUTF8(text[:misreadBytesMax], "") + "…"
	}
	if strings.Contains(text, `"`) {
		return "'" + juno.Clean(text) + "'"
	}
	return `"` + juno.Clean(text) + `"`
}

// notUnderstood names the part of a text that is not understood, and the part before it.
func notUnderstood(text string) string {
	s := scanner{rest: text}
	if _, ok := s.number(true); ok {
		s.skip()
		s.currency()
		if rest := strings.Trim(s.rest, juno.Blanks); rest != "" && len(rest) < len(text) {
			before := strings.TrimRight(text[:len(text)-len(s.rest)], juno.Blanks)
			return quoted(rest) + " after " + quoted(before) + " is not understood: " + amountForms
		}
	}
	return quoted(text) + " is not an amount: " + amountForms
}

// plainRune maps a character from a word processor, a web page or another script to the ASCII
// character that it stands for. It returns -1 for an invisible formatting character.
func plainRune(r rune) rune {
	switch {
	case r < 0x80:
		return r
	case unicode.IsDigit(r):
		// Unicode has the digits of a script consecutively from 0 to 9, and such sets may follow
		// each other directly.
		n := rune(0)
		for unicode.IsDigit(r - n - 1) {
			n++
		}
		return '0' + n%10
	case r >= 0xff01 && r <= 0xff5e: // the full-width forms of ASCII
		return r - 0xff01 + '!'
	case unicode.Is(unicode.Pd, r), r == 0x2212: // hyphens, dashes, the minus sign
		return '-'
	case unicode.IsSpace(r):
		return ' '
	case unicode.In(r, unicode.Pi, unicode.Pf), r == '„':
		return '"'
	case r == '٫':
		return '.'
	case r == '٬':
		return ','
	case unicode.Is(unicode.Cf, r):
		return -1
	}
	return r
}

// readings returns the numbers that digits with separators can stand for, and the mistakes in how
// they are written. It returns no number if they make no sense.
func readings(digits string) (numbers, why []string) {
	plain := strings.Trim(strings.NewReplacer(" ", "", "'", "", "_", "").Replace(digits), " ")
	grouped := plain != digits
	point, comma := strings.LastIndexByte(plain, '.'), strings.LastIndexByte(plain, ',')
	last := max(point, comma)
	without := strings.NewReplacer(".", "", ",", "").Replace
	number := plain
	switch {
	// The last point or comma decides. If there is none, the number is whole. If that character
	// occurs several times, it separates thousands. Otherwise it is the decimal point, but "1,000"
	// gets both readings below.
	case last < 0:
	case strings.Count(plain, plain[last:last+1]) > 1: // 1,000,000
		if len(plain)-last != len(",000") {
			return nil, nil // 1.2.3
		}
		grouped, number = true, without(plain)
	default:
		if point >= 0 && comma >= 0 {
			grouped = true
		}
		number = without(plain[:last]) + "." + plain[last+1:]
	}
	if grouped {
		why = append(why, "separators between digits")
	}
	if comma == last && strings.Contains(number, ".") {
		why = append(why, "a comma as its decimal point")
		if !grouped && len(plain)-last == len(",000") { // 1,000
			return []string{without(plain), number}, []string{"a comma"}
		}
	}
	if strings.HasPrefix(number, ".") {
		number, why = "0"+number, append(why, "no digit before the point")
	}
	if whole, ends := strings.CutSuffix(number, "."); ends {
		number, why = whole, append(why, "no digit after the point")
	}
	return []string{number}, why
}

// suggestions returns the correct spellings of some numbers as amounts, or nil if one of them is
// not a valid amount. If there is no currency code, it gives each number that is not already a
// ratio both with USD, as an example, and as a ratio.
func suggestions(sign string, numbers []string, code string) (write []string) {
	for _, text := range numbers {
		s := scanner{rest: sign + text}
		n, ok := s.number(true)
		if !ok || !s.end() || (code != "" && !juno.ValidCurrency(code)) {
			return nil
		}
		if _, r := n.amount(); r != nil {
			return nil
		}
		switch {
		case code != "":
			write = append(write, n.text()+" "+code)
		case n.kind == '%':
			write = append(write, n.text())
		default:
			write = append(write, n.text()+" USD", n.ratio())
		}
	}
	return write
}
