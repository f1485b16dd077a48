package bookfile

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// A spreadsheet keeps 15 significant digits of a number, so it changes a long id or amount. This
// file computes the references that an entry gets after such rounding, so that the importer can
// recognize the entry if it was imported in that form.

// shownDigits is how many significant digits of a number a spreadsheet shows.
const shownDigits = 15

// JoinedPostingsMin is the fewest postings that two entries have together. An entry with fewer
// cannot be two that were joined.
const JoinedPostingsMin = 4

const causeLongNumber = "holds a number of more than 15 digits, which a spreadsheet may have " +
	"rounded: store it as text"

// Rounded is a reference under which release eb8a9c4 may have imported an entry from a workbook,
// whose numbers it rounds to 15 digits.
type Rounded struct {
	Reference string
	Derived   bool // from the content
	Unchanged bool // the id looks like a result of rounding, so it may stand for another id
}

// roundedText returns a number with 15 significant digits.
func roundedText(x float64) string {
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'e', shownDigits-1, 64), 64)
	return strconv.FormatFloat(x, 'f', -1, 64)
}

// wholeDigits returns the digits before the decimal point of a text that a workbook could store as
// a number, and 0 for any other text.
func wholeDigits(text string) int {
	whole, fraction, _ := strings.Cut(strings.TrimPrefix(text, "-"), ".")
	if !allDigits(whole) || fraction != "" && !allDigits(fraction) ||
		whole[0] == '0' && whole != "0" {
		return 0
	}
	return len(whole)
}

// Round returns a number with at most 15 significant digits, and any other text as it is.
func Round(text string) string {
	if len(text) <= shownDigits || wholeDigits(text) == 0 {
		return text
	}
	x, _ := strconv.ParseFloat(text, 64)
	return roundedText(x)
}

func roundAmount(a juno.Amount) juno.Amount {
	if rounded, err := juno.ParseAmount(Round(a.String())); err == nil {
		return rounded
	}
	return a
}

// isLong reports a number with more than 15 digits before its decimal point.
func isLong(text string) bool { return len(text) > shownDigits && wholeDigits(text) > shownDigits }

// isLongNumber is isLong for a cell that a workbook stores as a number.
func isLongNumber(cell string) bool {
	text, numeric := strings.CutPrefix(cell, typedMark)
	return numeric && isLong(text)
}

// looksRounded reports whether a text could be an integer that was rounded to 15 digits.
func looksRounded(text string) bool { return isLong(text) && Round(text) == text }

// noteRow adds r to the rows of the current entry, and records the cells of r that rounding
// changes.
func (b *builder) noteRow(r *row) {
	b.indexes = append(b.indexes, int32(r.index))
	for i, cell := range r.cells {
		if len(cell) > shownDigits && b.roundingChanges(r, i) && !slices.Contains(b.long, cell) {
			b.long = append(b.long, cell)
		}
	}
}

// roundingChanges reports whether rounding to 15 digits would change a cell that an entry can
// depend on. Ignored columns and the running balance do not count.
func (f *File) roundingChanges(r *row, column int) bool {
	of := f.columns[column].role
	if !isMoney(of) {
		return of != roleNone && Round(r.text(column)) != r.text(column)
	}
	a, err := f.amountAt(r, column, column)
	return err == nil && of != roleBalance && !roundAmount(a.Amount).Equal(a.Amount)
}

// round edits r so that it reads as if the cells with the given values were rounded. Amounts have
// too many spellings to be rounded as text, so amountAt rounds them after reading them.
func (f *File) round(r *row, cells []string) {
	r.rounded = cells
	for i := 0; len(cells) > 0 && i < len(r.cells); i++ {
		if slices.Contains(cells, r.cells[i]) && !isMoney(f.columns[i].role) {
			r.cells[i] = Round(r.text(i))
		}
	}
}

// roundedForms builds the entry again with its long numbers rounded, and returns the references
// that it has then. Any of those numbers may have been stored as a text, which is not rounded, so
// the first few are tried in every combination. Only the reference of the first occurrence is
// returned: a ledger that has any occurrence has the first.
func (b *builder) roundedForms(h *hasher) (forms []Rounded, err error) {
	if b.Exported {
		return nil, nil
	}
	if looksRounded(b.id) {
		forms = append(forms, Rounded{Reference: strings.Clone(b.idReference()), Unchanged: true})
	}
	for _, cells := range subsets(b.long) {
		round := func(r *row) { b.round(r, cells) }
		err := b.buildRows(b.indexes, round, func(other *builder) error {
			if content := h.content(other); content != h.content(b) || other.id != b.id {
				reference := h.derivedReference(content, 1)
				forms = append(forms, Rounded{Reference: reference, Derived: true})
			}
			if other.id != "" && other.idReference() != b.idReference() {
				forms = append(forms, Rounded{Reference: strings.Clone(other.idReference())})
			}
			return nil
		})
		// If the rounded rows are refused, no release can have imported them.
		if _, refused := errors.AsType[*Error](err); err != nil && !refused {
			return nil, err
		}
	}
	return forms, nil
}
