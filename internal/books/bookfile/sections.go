package bookfile

import (
	"slices"
	"strings"
)

// Some banks list their pending payments in the same file, under a heading such as "Pending
// transactions". Those rows have no status of their own.

// headingWords can stand in a heading beside the word that gives its status.
var headingWords = keywords(`transactions, transaction, payments, activity, items, charges, card,
	account, recent, umsätze, buchungen, opérations, movimientos, transacties`)

// pendingHeadings and postedHeadings are the inflected statuses that only headings have.
var (
	pendingHeadings = keywords(`vorgemerkte, ausstehende, offene, pendientes, upcoming`)
	postedHeadings  = keywords(`gebuchte, comptabilisées, contabilizados, geboekte`)
)

// sections follows the headings of a statement from top to bottom.
type sections struct {
	pending bool  // the last heading with a known meaning announces pending rows
	unclear *Cell // a later row of text, which may or may not end that section
}

// headingStatus returns the status that a row announces, if the row is a heading.
func headingStatus(r *row) status {
	texts := slices.DeleteFunc(slices.Clone(r.cells), func(cell string) bool { return cell == "" })
	if len(texts) != 1 || len(texts[0]) > 60 {
		return unknownStatus
	}
	all := words(texts[0])
	// A heading can count its rows, as in "Pending transactions (2)".
	rest := slices.DeleteFunc(slices.Clone(all), func(word string) bool {
		return headingWords()[fold(word)] || allDigits(word)
	})
	switch name := fold(strings.Join(rest, "")); {
	case pendingWords()[name], pendingHeadings()[name]:
		return pendingStatus
	case postedWords()[name], postedHeadings()[name],
		name == "" && slices.ContainsFunc(all, func(w string) bool { return !allDigits(w) }):
		return postedStatus
	}
	return unknownStatus
}

// addText notes a row that is no data.
func (s *sections) addText(f *File, r *row) {
	switch status := headingStatus(r); {
	case status != unknownStatus:
		*s = sections{pending: status == pendingStatus}
	case s.pending && s.unclear == nil && !slices.Equal(r.cells, f.header):
		s.unclear = new(r.cell(noColumn))
	}
}

// kindOf returns the kind of a row of data, which is skipped in a section of pending rows. A status
// column takes precedence, and so does the rule "post-status pending".
func (s *sections) kindOf(f *File, r *row) rowKind {
	if !s.pending || f.options.account == "" || r.raw(f.at[roleStatus]) != "" ||
		f.statusOf("pending") == postedStatus {
		return dataRow
	}
	if s.unclear != nil {
		f.recordAmbiguity(f.Errorf(*s.unclear, "the line may or may not end the pending rows "+
			"above it: add \"post-status pending\" to --rules if all rows are booked, or else "+
			"remove the pending rows and their heading"))
		return dataRow
	}
	return skippedRow
}
