package effects

import (
	"iter"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// Entry is a journal entry with the money that it moved. It comes from a Post that is not pending,
// a Reverse or a Capture, or from a command or a Do of another language that moved money.
//
// The operations of a command (Applied.Operations) are numbered from 0 across all its statements.
// Each payment and posting has such a number in its field Op, and they ascend by it.
type Entry struct {
	Place           int          // the index of its statement in the command
	Date            journal.Date // 0 stands for the commit day
	Reference, Memo string
	Tags            []journal.Tag // as it was posted
	// Reverses and Captures are the references of the entries that it reverses and captures.
	Reverses, Captures string
	Mark               Mark
	Payments           []Payment
	// Lines are the postings. If it is empty, the postings are the debit and the credit of each
	// payment, so that a plain transfer needs no memory for them.
	Lines []Line
}

// Mark is a set of rare properties of an entry. The numbers are part of the format of column
// blocks, in which the tables are stored. They must remain bytes with which no name can begin.
type Mark uint8

// The marks.
const (
	Forced Mark = 1 << iota
	// ReversesOther marks a Reverse whose original entry may be stored under another name than the
	// reference Reverses and the sender. An example is a Reverse of another client's entry, or one
	// by payment id.
	ReversesOther
)

// Has reports whether a mark is in the set.
func (m Mark) Has(mark Mark) bool { return m&mark != 0 }

// Postings yields the postings in order.
func (e *Entry) Postings() iter.Seq[Line] {
	return func(yield func(Line) bool) {
		for i := range e.PostingCount() {
			if !yield(e.posting(i)) {
				return
			}
		}
	}
}

// PostingCount returns the number of postings.
func (e *Entry) PostingCount() int {
	if len(e.Lines) > 0 {
		return len(e.Lines)
	}
	return 2 * len(e.Payments)
}

// posting returns posting i. Without Lines, the even postings are the debits of the payments, and
// the odd ones their credits.
func (e *Entry) posting(i int) Line {
	if len(e.Lines) > 0 {
		return e.Lines[i]
	}
	p := &e.Payments[i/2]
	l := Line{Op: p.Op, Payment: p.Op}
	l.Account, l.Debit, l.Amount, l.Currency = p.Target, i%2 == 0, p.Amount, p.Currency
	if l.Debit {
		l.Account = p.Source
	}
	return l
}

// Clone returns a copy of entries that shares no payments or lines with the original.
func Clone(entries []Entry) []Entry {
	entries = slices.Clone(entries)
	for i := range entries {
		e := &entries[i]
		e.Payments, e.Lines = slices.Clone(e.Payments), slices.Clone(e.Lines)
	}
	return entries
}

// Line is a posting with its place in the command.
type Line struct {
	journal.Posting
	Op int
	// Payment is the Op of the payment that the posting belongs to, or NoPayment.
	Payment int
}

// NoPayment is the Payment of a posting that is split over several payments, or is part of none.
const NoPayment = -1

// Payment is money that one account paid to another.
type Payment struct {
	Op             int
	Kind           uint8 // a state.OpKind
	Source, Target string
	Amount         juno.Amount
	Currency       string
	// Label is the label of a Hoplite transfer. It serves as the reference if the entry has none.
	Label string
	ID    string // empty if its statement has none

	Matched bool // several accounts paid several others, and these two were paired by order
}

// kindOf returns 0 for a transfer, 1 if the payment issues money, and 2 if it redeems money.
func kindOf(source, target string) uint8 {
	switch {
	case source == target: // what a program mints and burns again changes no supply
	case source == hopper.Issuance:
		return 1
	case target == hopper.Issuance:
		return 2
	}
	return 0
}

// AsPayment returns a posting as one payment without a counterparty, for a reader who may see only
// the posting's account.
//
// The payment is an issue or a redemption if the account is hopper.Issuance. It is one too if all
// of the entry's payments on the posting's side are of such kinds, and none is Matched. The kind of
// a Matched payment would reveal the order and the amounts of other postings.
func (e *Entry) AsPayment(l *Line) Payment {
	one := Payment{Op: l.Op, Target: l.Account, Amount: l.Amount, Currency: l.Currency}
	if l.Debit {
		one.Source, one.Target = one.Target, ""
	}
	for i := range e.Payments {
		p := &e.Payments[i]
		if p.Currency != l.Currency ||
			l.Debit && p.Source != l.Account || !l.Debit && p.Target != l.Account {
			continue
		}
		one.Kind = p.Kind
		if p.Matched || p.Kind == 0 {
			one.Kind = 0
			break
		}
	}
	if one.Kind == 0 {
		one.Kind = kindOf(one.Source, one.Target)
	}
	return one
}
