package views

import (
	"cmp"
	"slices"

	"juno/db/effects"
)

// masker rewrites journal entries as a limited reader sees them, with "" for the accounts outside
// the scope. It copies amounts, and never computes with them, which paymentMask relies on.
type masker struct {
	l     *limitedView
	entry decoded

	lines    []effects.Line       // memory for the postings of entry
	payments []effects.Payment    // and for its payments
	whole    []effects.Line       // the postings of the journal entry that is being masked
	parts    map[string]partLines // by currency, for the journal entry that is being masked
}

// partLines counts the postings of a journal entry in one currency, and how many of them are
// outside the scope.
type partLines struct{ all, hidden int }

// shown returns a log entry with only the journal entries, postings and payments that the reader
// sees. The result is valid until the next call. Its actor is not hidden here, because looking up
// what is tagged or reversed needs that client's references.
func (q *lookup) shown(e *decoded) *decoded {
	if q.reader == nil {
		return e
	}
	if q.masker == nil {
		q.masker = &masker{l: q.reader}
	}
	s := q.masker
	moves := s.entry.moves[:0]
	s.reset()
	for i := range e.moves {
		if s.touches(&e.moves[i]) {
			moves = append(moves, s.mask(e.moves[i]))
		}
	}
	s.entry = *e
	s.entry.moves = moves
	return &s.entry
}

// reset reuses the memory of the entries that mask has returned.
func (s *masker) reset() { s.lines, s.payments = s.lines[:0], s.payments[:0] }

// touches reports whether a journal entry has a posting in the scope.
func (s *masker) touches(e *effects.Entry) bool {
	for l := range e.Postings() {
		if s.l.scope.Covers(l.Account) {
			return true
		}
	}
	return false
}

// mask keeps the postings in the scope, and their payments, in which it hides the other accounts.
//
// If more than two postings in a currency are paired into payments and one of them is hidden, the
// payments would reveal its amount. For example, if a visible account pays 100, and two hidden ones
// get 97 and 3, the payments would show that split. Each such posting of the scope then stands for
// one payment with a hidden counterparty: here one payment of 100.
func (s *masker) mask(e effects.Entry) effects.Entry {
	s.whole = slices.AppendSeq(s.whole[:0], e.Postings())
	s.countParts(s.whole)
	lines, payments := len(s.lines), len(s.payments)
	var replaced []int // the operations whose payments are replaced, ascending
	for i, line := range s.whole {
		part := s.parts[line.Currency]
		replace := !isTransferLine(s.whole, i) && part.all > 2 && part.hidden > 0
		if replace {
			replaced, line.Payment = append(replaced, line.Op), line.Op
		}
		if !s.l.scope.Covers(line.Account) {
			continue
		}
		if s.lines = append(s.lines, line); replace {
			s.payments = append(s.payments, e.AsPayment(&line))
		}
	}
	for _, p := range e.Payments {
		p.Source, p.Target = s.l.account(p.Source), s.l.account(p.Target)
		// found is true if this payment is replaced, and before counts the replaced operations that
		// precede it.
		before, found := slices.BinarySearch(replaced, p.Op)
		// The number in the id would reveal how many payments the hidden amounts made.
		if before > 0 {
			p.ID = ""
		}
		if !found && (p.Source != "" || p.Target != "") {
			s.payments = append(s.payments, p)
		}
	}
	e.Lines, e.Payments = s.lines[lines:], s.payments[payments:]
	slices.SortFunc(e.Payments, func(a, b effects.Payment) int { return cmp.Compare(a.Op, b.Op) })
	return e
}

// countParts fills s.parts for the postings of one journal entry. The two postings of a transfer
// are not counted, because they are paired with each other.
func (s *masker) countParts(lines []effects.Line) {
	if s.parts == nil {
		s.parts = make(map[string]partLines)
	}
	clear(s.parts)
	for i := range lines {
		if isTransferLine(lines, i) {
			continue
		}
		part := s.parts[lines[i].Currency]
		if part.all++; !s.l.scope.Covers(lines[i].Account) {
			part.hidden++
		}
		s.parts[lines[i].Currency] = part
	}
}

// isTransferLine reports whether a posting is one of the two that a transfer makes. These are
// adjacent, and have the same operation number.
func isTransferLine(lines []effects.Line, i int) bool {
	return i > 0 && lines[i-1].Op == lines[i].Op || i+1 < len(lines) && lines[i+1].Op == lines[i].Op
}
