package state

import (
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// partOf returns the part of an earlier entry that e, a Reverse, a Capture or an Adjust, names. e
// gives postings, or an amount with the word prorata, or, for an entry with one debit and one
// credit, just an amount.
//
// The result has the sides of the earlier entry, with the amounts that e gives them, and zero for a
// side that e does not list. For example, if the entry debits a with 10 and credits b with 8 and c
// with 2, the part "debit a 2, credit c 2" gives the amounts 2, 0 and 2.
func (r *run) partOf(of *earlierEntry, e *journal.Entry) ([]journal.Posting, error) {
	if e.Prorata {
		return r.prorated(of, e.Amount)
	}
	// The next part with prorata takes its proportions from what this part leaves.
	of.proportions = proportions{}
	name, whole, given := of.name, of.sides, e.Postings
	if a := e.Amount; a != nil {
		if !isPair(whole) {
			remedy := "list the postings"
			if r.advisesProrata(of, a.Currency) {
				remedy = "add prorata to divide it, or list the postings"
			}
			return nil, refuse(juno.CodeAmount, "%q is not one debit and one credit, so an amount "+
				"does not say enough: %s", name, remedy)
		}
		if whole[0].Currency != a.Currency || whole[1].Currency != a.Currency {
			return nil, refuse(juno.CodeCurrency, "%q is not in %s", name, a.Currency)
		}
		given = slices.Clone(whole)
		given[0].Amount, given[1].Amount = a.Amount, a.Amount
	}
	if err := r.checkBalanced(given); err != nil {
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
		// Tolerate a posting of zero on an unknown side, if the statement also moves money. linesOf
		// drops such a posting. It has also dropped it from the capture that e may be refunding, so
		// the same text must work for the refund.
		if !known && p.Amount.Sign() == 0 && moves && r.progress.follows(juno.RulesHold) {
			continue
		}
		if !known {
			return nil, refuse(juno.CodeExcess, "%q has no %s of %s in %s left", name,
				sideName(p.Debit), p.Account, p.Currency)
		}
		part[at].Amount = sum.add(part[at].Amount, p.Amount)
	}
	if err := sum.err(); err != nil {
		return nil, err
	}
	return part, r.checkPartVisible(of, part)
}

// advisesProrata reports whether a refusal names prorata as a way to divide an amount. Since
// juno.RulesControls it does so only if the postings allow it.
func (r *run) advisesProrata(of *earlierEntry, currency string) bool {
	if !r.progress.follows(juno.RulesControls) {
		return r.progress.follows(juno.RulesShares)
	}
	return r.checkSharesVisible(of, currency) == nil &&
		checkDivisible(of.name, of.sides, currency) == nil
}

// isPair reports whether postings are one debit and one credit.
func isPair(postings []journal.Posting) bool {
	return len(postings) == 2 && postings[0].Debit != postings[1].Debit
}

// linesOf returns the postings to book for a Reverse, a Capture or an Adjust, given its result of
// partOf. The order of postings determines who pays whom. Since juno.RulesHold, the postings that
// the statement lists therefore stay as they were written, apart from the zeros that
// journal.WithoutZeros drops.
func (r *run) linesOf(part []journal.Posting, e *journal.Entry) []journal.Posting {
	if len(e.Postings) > 0 && r.progress.follows(juno.RulesHold) {
		part = e.Postings
	}
	return journal.WithoutZeros(part)
}

// deduct subtracts a result of partOf from the postings whole, in place, and refuses a part that is
// too large. The word state describes whole in the refusal, such as "pending".
func (r *run) deduct(name string, whole, part []journal.Posting, state string) error {
	// Check the debits first, so that the refusal of too large an amount names its debit.
	for _, debit := range []bool{true, false} {
		for i := range whole {
			if whole[i].Debit != debit {
				continue
			}
			left, err := whole[i].Amount.Sub(part[i].Amount)
			if err != nil || left.Sign() < 0 {
				named := r.progress.follows(juno.RulesShares) && r.scope.Covers(part[i].Account)
				return r.refuseExcess(name, &part[i], named, whole[i].Amount, state)
			}
			whole[i].Amount = left
		}
	}
	return nil
}

// refuseExcess returns the refusal of a posting that is more than is left of its side. If named is
// true, the refusal names the posting's account.
func (r *run) refuseExcess(
	name string, p *journal.Posting, named bool, left juno.Amount, state string,
) error {
	account := ""
	if named && p.Debit {
		account = " from " + p.Account
	} else if named {
		account = " to " + p.Account
	}
	return r.refuseIn(p.Currency, juno.CodeExcess, "a %s of %s %s%s is more than the %s %s of %q",
		sideName(p.Debit), p.Amount, p.Currency, account, left, state, name)
}

func sideName(debit bool) string {
	if debit {
		return "debit"
	}
	return "credit"
}
