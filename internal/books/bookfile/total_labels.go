package bookfile

import (
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// This file reads the labels of totals, for an import and for read_csv.

// totalName says how surely a text names a total; a greater value is surer. The word alone is not
// proof, since Total is also a company that sells fuel.
type totalName uint8

const (
	noTotal      totalName = iota
	unnamedTotal           // has no label of a total, but a sum in it would hardly be chance
	maybeTotal
	turnover // means a total after the last row, but a day's takings before it
	surelyTotal
)

// isTotalQualifier reports whether a word can accompany a word for a total, as in "Grand total",
// "Total March" and "Total debits".
func isTotalQualifier(word string) bool {
	return totalQualifiers()[word] || invoiceQualifiers()[word] || months()[word] > 0 ||
		outWords()[word] || inWords()[word]
}

// invoiceQualifiers accompany the total of an invoice or of a list of open items.
var invoiceQualifiers = keywords(`due, payable, outstanding, owed, gross, incl, excl, including,
	excluding, vat, brutto, netto, inkl, mwst`)

// totalNameOf classifies a text such as "Total", "Sum of debits" or "Credit turnover".
func totalNameOf(cell string) (name totalName) {
	if cell == "" || len(cell) > 60 {
		return noTotal
	}
	// Setting the bit of ' ' makes an ASCII letter lower case. Folding is slow, so most texts are
	// ruled out by their first word.
	end := strings.IndexFunc(cell, func(r rune) bool { return r|' ' < 'a' || r|' ' > 'z' })
	if end < 0 {
		end = len(cell)
	}
	first := umlauts.Replace(strings.ToLower(cell[:end]))
	if end > 0 && isASCII(cell) && !totalWords()[first] &&
		!turnoverWords()[first] && !isTotalQualifier(first) {
		return noTotal
	}
	qualified := false
	for _, word := range words(cell) {
		switch word = fold(word); {
		case sureTotalWords()[word]:
			name = surelyTotal
		case turnoverWords()[word]:
			name = max(name, turnover)
		case totalWords()[word]:
			name = max(name, maybeTotal)
		case isTotalQualifier(word):
			qualified = qualified || len(word) > 2 && months()[word] == 0
		case !allDigits(word):
			return noTotal
		}
	}
	// "Total debits" and "Grand total" are no names of shops. A month or a word as short as "de"
	// does not count as such a qualifier.
	if name == maybeTotal && qualified {
		return surelyTotal
	}
	return name
}

// totalLabel is what a text says about a total.
type totalLabel struct {
	name totalName
	// group is the rest of a text that begins or ends with a word for a total, in lower case. It is
	// "north" for "North total", but also "energies" for the supplier "Total Energies".
	group string
}

// groupEdge matches the words that join a word for a total with the name of a group.
var groupEdge = lazy.Regexp(`^(for|of|für|de) |^[ :-]+|[ :-]+$`)

func totalLabelOf(text string) totalLabel {
	label := totalLabel{name: totalNameOf(text)}
	if len(text) > 60 {
		return label
	}
	first, after, ok := strings.Cut(text, " ")
	if before, last, _ := strings.CutLast(text, " "); ok && isTotalWord(first) {
		label.group = groupEdge().ReplaceAllString(strings.ToLower(after), "")
	} else if ok && isTotalWord(last) {
		label.group = groupEdge().ReplaceAllString(strings.ToLower(before), "")
	}
	// The label of a total in one currency names no group.
	if label.group != "" && isKnownUnit(strings.ToUpper(strings.Trim(label.group, "()"))) {
		label.name = max(label.name, maybeTotal)
	}
	if rowCount().MatchString(label.group) {
		label.name = max(label.name, maybeTotal)
	}
	return label
}

// rowCount matches the number of rows that follows a word for a total, as in "Total (2 items)".
var rowCount = lazy.Regexp(`^\(\d+( \pL+)?\)$`)

// isTotalWord reports whether a word, with the punctuation around it, can mean a total. It is
// called for every row, so it avoids folding where it can.
func isTotalWord(word string) bool {
	if isASCII(word) {
		return totalWords()[umlauts.Replace(strings.ToLower(strings.Trim(word, ":.,-*()[]")))]
	}
	return totalWords()[fold(word)]
}

// namesTotal reports whether a cell of a row is the label of a total, or of the total of a group.
func namesTotal(cells []string) bool {
	return slices.ContainsFunc(cells, func(cell string) bool {
		label := totalLabelOf(cell)
		return label.name >= maybeTotal && label.name != turnover || label.group != ""
	})
}
