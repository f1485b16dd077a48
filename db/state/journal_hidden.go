package state

import (
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// A limited sender sees only the postings of an earlier entry that are in its scope. A command for
// a part of that entry could reveal the hidden amounts in two ways. The sender's share of prorata
// is in proportion to them. And a part is applied or refused according to whether it exceeds them,
// which a few dry runs would turn into their value.
//
// Since juno.RulesShares, the sender can therefore name only a part whose outcome follows from the
// amounts that it sees. The checks in this file read no hidden amount.

// earlierEntry is the journal entry or pending entry of which a statement names a part.
type earlierEntry struct {
	name string // the reference, for refusals
	// sides has what is left or pending, with one posting for each side. It balances.
	sides []journal.Posting
	// state describes sides in the refusal of too large a part, such as "pending". If it is empty,
	// the part may be larger.
	state string
	// known is true if the sender knows all amounts, whatever its scope.
	known bool
	// adjusts is true if the part is a new pending amount, and so takes nothing from the entry.
	adjusts bool
	// partOf updates the proportions, and its caller stores them.
	proportions
}

// earlier returns a pending entry as the argument of partOf.
func (r *run) earlier(p *pendingEntry, state string) *earlierEntry {
	return &earlierEntry{
		name: p.name.Reference, sides: p.Postings, state: state,
		known:       p.Authored && r.owns(p.name.Client),
		proportions: proportions{p.Weights, p.Shared},
	}
}

// mayHide reports whether an entry can have amounts that the sender must not learn.
func (r *run) mayHide(of *earlierEntry) bool {
	return r.scope.Limited() && !of.known && r.progress.follows(juno.RulesShares)
}

// visibility describes the debits, or the credits, of an entry in one currency.
type visibility struct {
	shown, hidden int         // how many are in the sender's scope, and outside it
	sum           juno.Amount // of the shown ones
}

// direction names the debits, or the credits, in one currency.
type direction struct {
	currency string
	debit    bool
}

func (r *run) visibilityOf(sides []journal.Posting) map[direction]visibility {
	all := make(map[direction]visibility)
	for _, p := range sides {
		d := direction{p.Currency, p.Debit}
		v := all[d]
		if r.scope.Covers(p.Account) {
			v.shown, v.sum = v.shown+1, beyond(v.sum, p.Amount)
		} else {
			v.hidden++
		}
		all[d] = v
	}
	return all
}

// hidesAmounts reports whether the sender cannot tell every amount of an entry. The only hidden
// posting in a currency is the difference of the others.
func (r *run) hidesAmounts(of *earlierEntry) bool {
	if !r.mayHide(of) {
		return false
	}
	seen := r.visibilityOf(of.sides)
	return slices.ContainsFunc(of.sides, func(p journal.Posting) bool {
		debits, credits := seen[direction{p.Currency, true}], seen[direction{p.Currency, false}]
		return debits.hidden+credits.hidden > 1
	})
}

// checkSharesVisible refuses prorata if the shares that the sender sees depend on a hidden amount.
// The sender must see the total, which is the sum of either the debits or the credits. If it sees
// some of the opposite postings too, only one of those may be hidden, because the rounding of a
// share depends on all other shares.
func (r *run) checkSharesVisible(of *earlierEntry, currency string) error {
	if !r.mayHide(of) {
		return nil
	}
	seen := r.visibilityOf(of.sides)
	for _, debit := range []bool{true, false} {
		total, opposite := seen[direction{currency, debit}], seen[direction{currency, !debit}]
		if total.hidden == 0 && (opposite.shown == 0 || opposite.hidden <= 1) {
			return nil
		}
	}
	return refuseHiddenPart(of)
}

// checkPartVisible refuses a result of partOf that takes more of a hidden posting than the sender
// knows to be there. For example, a seller who sees its credit of 90 knows that the only debit has
// at least 90. It knows nothing of a hidden fee, or of either of two hidden debits.
func (r *run) checkPartVisible(of *earlierEntry, part []journal.Posting) error {
	if !r.mayHide(of) {
		return nil
	}
	seen := r.visibilityOf(of.sides)
	probes := func(p journal.Posting) bool {
		if p.Amount.Sign() == 0 || r.scope.Covers(p.Account) {
			return false
		}
		own, opposite := seen[direction{p.Currency, p.Debit}], seen[direction{p.Currency, !p.Debit}]
		// The only hidden posting in a currency is the difference of the others, and so no secret.
		return own.hidden > 1 ||
			opposite.hidden > 0 && p.Amount.Cmp(beyond(opposite.sum, own.sum.Neg())) > 0
	}
	if !slices.ContainsFunc(part, probes) {
		return nil
	}
	// A part that exceeds a visible posting is simply too large.
	for i := range part {
		p, left := &part[i], of.sides[i].Amount
		if of.state != "" && r.scope.Covers(p.Account) && p.Amount.Cmp(left) > 0 {
			return r.refuseExcess(of.name, p, true, left, of.state)
		}
	}
	return refuseHiddenPart(of)
}

func refuseHiddenPart(of *earlierEntry) *Refusal {
	return refuse(juno.CodeAuth, "this part of %q depends on amounts outside the sender's scope: "+
		"capture or reverse the entry whole, or let a client that sees them send the command",
		of.name)
}
