package bookfile

import (
	"encoding/csv"
	"slices"
	"strings"
	"unicode/utf8"
)

// NewTableReader returns a lenient reader of a table with the separator that an import would find.
// The lines of text end with LF.
func NewTableReader(text string) *csv.Reader {
	separator := new(File).findSeparator(text[:min(len(text), separatorBytes)])
	return newCSV(strings.NewReader(text), separator, true)
}

// separatorBytes is how much of the beginning of a text decides its separator.
const separatorBytes = 4 * csvBuffer

// findSeparator returns the separator that a first line "sep=" names, or else the one under which
// the beginning of the text looks most like a table. The comma loses a tie, because it also stands
// in names and numbers.
func (f *File) findSeparator(head string) rune {
	if separator, ok := declaredSeparator(head); ok {
		return separator
	}
	best, bestScore := ',', 0
	for _, separator := range "\t;|," {
		if score := f.separatorScore(head, separator); score > bestScore {
			best, bestScore = separator, score
		}
	}
	return best
}

// declaredSeparator reads a first line such as "sep=;".
func declaredSeparator(head string) (separator rune, ok bool) {
	first, _, _ := strings.Cut(head, "\n")
	named, ok := strings.CutPrefix(strings.ToLower(strings.Trim(first, `"`)), "sep=")
	separator, _ = utf8.DecodeRuneInString(named)
	return separator, ok && strings.ContainsRune(",;\t|:~^", separator)
}

// separatorScore rates the rows that a separator gives. A row scores if it has the most common
// number of cells, and again if one of its cells is a date. A header with known names outweighs all
// other rows.
func (f *File) separatorScore(head string, separator rune) (score int) {
	isDate := func(cell string) bool {
		_, ok := lexDate(cell)
		return ok && !allDigits(cell) && !strings.ContainsAny(cell, ";\t|")
	}
	in := newCSV(unpadded(strings.NewReader(head), separator), separator, true)
	var widths []int
	for range headRowsMax {
		cells, err := in.Read()
		if err != nil {
			break
		}
		if len(cells) < 2 {
			continue
		}
		widths = append(widths, len(cells))
		switch cells = cleanRow(cells); {
		case f.headerScore(cells) > 0:
			score += 2 * headRowsMax
		case len(cells) > 1 && slices.ContainsFunc(cells, isDate):
			score++
		}
	}
	_, times := mostCommon(widths)
	return score + times
}

// mostCommon returns the number that occurs most often, the greatest of several, and how often.
func mostCommon(numbers []int) (number, times int) {
	counts := map[int]int{}
	for _, n := range numbers {
		counts[n]++
		if counts[n] > times || counts[n] == times && n > number {
			number, times = n, counts[n]
		}
	}
	return number, times
}
