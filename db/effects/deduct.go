package effects

import (
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// Deduct subtracts a part from the postings of an entry, and returns what is left. Both whole and
// part balance. ok is false if the part exceeds the entry on some side, or if a difference is not
// representable as an amount.
//
// An account can have several lines on one side. Each payment of the part is then subtracted from
// the lines of a payment between the same accounts, so that the rest still says who pays whom. Any
// other amount is subtracted from the first lines of its side. This order is part of
// juno.RulesHold.
func Deduct(whole, part []journal.Posting) (left []journal.Posting, ok bool) {
	d := deduction{left: slices.Clone(whole), part: slices.Clone(part)}
	places := make(map[journal.Side][]int, len(whole))
	for i := range whole {
		places[whole[i].Side()] = append(places[whole[i].Side()], i)
	}
	// Matching by payments matters only if some side has several lines.
	if len(places) < len(whole) {
		d.takePayments()
	}
	// Subtract what remains of the part from the lines of each side, in their order.
	for i := range d.part {
		p := &d.part[i]
		rest := places[p.Side()]
		for len(rest) > 0 && p.Amount.Sign() > 0 && !d.failed {
			line := &d.left[rest[0]]
			d.lower(&p.Amount, &line.Amount)
			if line.Amount.Sign() == 0 {
				rest = rest[1:]
			}
		}
		places[p.Side()] = rest
	}
	return d.left, !d.failed && journal.AllZero(d.part)
}

// deduction has what is left of an entry, and what is still to be taken off it.
type deduction struct {
	left, part []journal.Posting
	failed     bool
}

// lower subtracts the smallest of the amounts from each of them.
func (d *deduction) lower(amounts ...*juno.Amount) {
	least := *slices.MinFunc(amounts, func(a, b *juno.Amount) int { return a.Cmp(*b) })
	for _, a := range amounts {
		var err error
		*a, err = a.Sub(least)
		d.failed = d.failed || err != nil
	}
}

// takePayments deducts each payment of the part from the payments that the entry makes between the
// same two sides, as far as their amounts go.
func (d *deduction) takePayments() {
	payments := make(map[[2]journal.Side][]share)
	for _, s := range sharesOf(d.left) {
		ends := [2]journal.Side{d.left[s.debit].Side(), d.left[s.credit].Side()}
		payments[ends] = append(payments[ends], s)
	}
	for _, s := range sharesOf(d.part) {
		debit, credit := &d.part[s.debit], &d.part[s.credit]
		ends := [2]journal.Side{debit.Side(), credit.Side()}
		for len(payments[ends]) > 0 && s.amount.Sign() > 0 && !d.failed {
			from := &payments[ends][0]
			d.lower(&s.amount, &debit.Amount, &credit.Amount,
				&from.amount, &d.left[from.debit].Amount, &d.left[from.credit].Amount)
			if from.amount.Sign() == 0 {
				payments[ends] = payments[ends][1:]
			}
		}
	}
}

// sharesOf divides the debits of balanced postings among their credits.
func sharesOf(postings []journal.Posting) []share {
	m := Movements{lines: make([]Line, len(postings))}
	var debits, credits []int
	for i, p := range postings {
		m.lines[i].Posting = p
		switch {
		case p.Amount.Sign() == 0:
		case p.Debit:
			debits = append(debits, i)
		default:
			credits = append(credits, i)
		}
	}
	return m.shares(debits, credits)
}
