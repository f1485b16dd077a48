package state

import (
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// partOf returns the postings of an entry, which has one for each side, with the amounts that a
// Reverse, a Capture or an Adjust gives them. What it does not list has the amount zero. name is
// the reference of that entry.
func (r *run) partOf(
	name string, whole []journal.Posting, e *journal.Entry,
) ([]journal.Posting, error) {
	given := e.Postings
	if a := e.Amount; a != nil {
		if len(whole) != 2 || whole[0].Debit == whole[1].Debit {
			return nil, refuse(juno.CodeAmount, "%q is not one debit and one credit, so an amount "+
				"does not say enough: list the postings", name)
		}
		if whole[0].Currency != a.Currency || whole[1].Currency != a.Currency {
			return nil, refuse(juno.CodeCurrency, "%q is not in %s", name, a.Currency)
		}
		given = slices.Clone(whole)
		given[0].Amount, given[1].Amount = a.Amount, a.Amount
	}
	if err := checkBalanced(given); err != nil {
		return nil, err
	}
	part, places := slices.Clone(whole), make(map[journal.Side]int, len(whole))
	for i := range part {
		part[i].Amount, places[part[i].Side()] = juno.Amount{}, i
	}
	var sum sums
	moves := !journal.AllZero(given)
	for _, p := range given {
		if err := r.currency(p.Currency, p.Amount, false); err != nil {
			return nil, err
		}
		at, known := places[p.Side()]
		if !known && p.Amount.Sign() == 0 && moves && r.progress.follows(juno.RulesHold) {
			continue // linesOf drops it, as it has dropped that of the capture which this refunds
		}
		if !known {
			return nil, refuse(juno.CodeExcess, "%q has no %s of %s in %s left", name,
				sideName(p.Debit), p.Account, p.Currency)
		}
		part[at].Amount = sum.add(part[at].Amount, p.Amount)
	}
	return part, sum.err()
}

// linesOf returns the postings of a Reverse, a Capture or an Adjust whose result of partOf is part.
// Their order says who pays whom, so since juno.RulesHold those that it lists stay as written.
func (r *run) linesOf(part []journal.Posting, e *journal.Entry) []journal.Posting {
	if len(e.Postings) > 0 && r.progress.follows(juno.RulesHold) {
		part = e.Postings
	}
	return journal.WithoutZeros(part)
}

// deduct takes a result of partOf off the postings that it is a part of. state says what those are.
func deduct(name string, whole, part []journal.Posting, state string) error {
	for _, debit := range []bool{true, false} { // an amount is refused as its debit
		for i := range whole {
			if whole[i].Debit != debit {
				continue
			}
			left, err := whole[i].Amount.Sub(part[i].Amount)
			if err != nil || left.Sign() < 0 {
				return refuse(juno.CodeExcess, "a %s of %s %s is more than the %s %s of %q",
					sideName(debit), part[i].Amount, part[i].Currency, whole[i].Amount, state, name)
			}
			whole[i].Amount = left
		}
	}
	return nil
}

func sideName(debit bool) string {
	if debit {
		return "debit"
	}
	return "credit"
}
