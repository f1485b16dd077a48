package bookfile

import (
	"slices"
	"strconv"
	"strings"

	"juno"
)

// Rounded is a reference under which release eb8a9c4 may have imported an entry from a workbook,
// whose numbers it rounds to 15 digits.
type Rounded struct {
	Reference string
	Derived   bool // from the content
}

// roundedText returns a number with 15 significant digits.
func roundedText(x float64) string {
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'e', 14, 64), 64)
	return strconv.FormatFloat(x, 'f', -1, 64)
}

// isLong reports a number with more than 15 digits before its decimal point.
func isLong(text string) bool {
	if len(text) <= 15 {
		return false
	}
	whole, fraction, _ := strings.Cut(strings.TrimPrefix(text, "-"), ".")
	return len(whole) > 15 && whole[0] != '0' && allDigits(whole+fraction)
}

// isLongNumber is isLong for a cell that a workbook stores as a number.
func isLongNumber(cell string) bool {
	text, numeric := strings.CutPrefix(cell, typedMark)
	return numeric && isLong(text)
}

// looksRounded reports whether a text could be an integer that was rounded to 15 digits.
func looksRounded(text string) bool {
	return isLong(text) && strings.Trim(strings.TrimPrefix(text, "-")[15:], "0") == ""
}

// roundedForms returns the references that the entry has if some of its long numbers are rounded.
// Any of them may have been a text, so the first few are tried in every combination.
func (b *builder) roundedForms(h *hasher) (forms []Rounded) {
	const combined = 4
	var long []string
	b.mapValues(func(text string) string {
		if isLong(text) && !looksRounded(text) && !slices.Contains(long, text) {
			long = append(long, text)
		}
		return text
	}, nil)
	for set := 1; set < 1<<min(len(long), combined) && !b.Exported; set++ {
		other := &builder{File: b.File, entry: Entry{Date: b.entry.Date}}
		b.mapValues(func(text string) string {
			if at := slices.Index(long, text); at < 0 || set>>min(at, combined-1)&1 == 0 {
				return text
			}
			x, _ := strconv.ParseFloat(text, 64)
			return roundedText(x)
		}, other)
		// A ledger that has any occurrence of an id or of some content has the first.
		forms = append(forms, Rounded{h.derivedReference(h.content(other), 1), true})
		if other.id != "" && other.idReference() != b.idReference() {
			forms = append(forms, Rounded{strings.Clone(other.idReference()), false})
		}
	}
	return forms
}

// longAmount is the least amount of more than 15 digits.
var longAmount, _ = juno.ParseAmount("1000000000000000")

// mapValues calls change with the values that references depend on, except for short amounts. It
// stores the results in a builder, if there is one.
func (b *builder) mapValues(change func(string) string, into *builder) {
	id := change(b.id)
	for text := range strings.SplitSeq(b.description, textSeparator) {
		if text = change(text); into != nil {
			into.id, into.description = id, joined(into.description, text)
		}
	}
	for _, p := range b.entry.Postings {
		if p.AccountCell.column != noColumn {
			p.Account = change(p.Account)
		}
		if size := p.Amount.Abs(); size.Cmp(longAmount) >= 0 {
			if a, err := juno.ParseAmount(change(size.String())); err == nil {
				if p.Amount.Sign() < 0 {
					a = a.Neg()
				}
				p.Amount = a
			}
		}
		if into != nil {
			into.entry.Postings = append(into.entry.Postings, p)
		}
	}
}
