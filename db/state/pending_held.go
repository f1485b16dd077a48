package state

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"juno"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

// The pending sums of an account are the totals of its debits and of its credits in open pending
// entries. They count against the account's limits in other payments. So when a pending entry is
// captured, the payer still has the money, and the payee is still below its ceiling, unless the
// debit is unfunded (see reserve), a forced payment has ignored the floor, or the limits were
// changed.

// heldOf returns the pending sums of an account in a currency, or nil if it never had any.
func (r *run) heldOf(a *Account, name, currency string) (*journal.Held, error) {
	if !a.holds {
		return nil, nil
	}
	value, err := r.view.Get(journal.AppendPairKey(r.m.key[:0], journal.HeldPrefix, name, currency))
	if value == nil || err != nil {
		return nil, err
	}
	held, err := journal.ParseHeld(value)
	return &held, err
}

// available returns a balance less its pending debits. held may be nil.
func available(balance juno.Amount, held *journal.Held) juno.Amount {
	if held == nil {
		return balance
	}
	return beyond(balance, held.Debits.Neg())
}

// expected returns a balance plus its pending credits. held may be nil.
func expected(balance juno.Amount, held *journal.Held) juno.Amount {
	if held == nil {
		return balance
	}
	return beyond(balance, held.Credits)
}

// beyond returns a+b. If that sum is too large for an amount, it returns the term with the larger
// magnitude, which has the sign of the sum.
func beyond(a, b juno.Amount) juno.Amount {
	sum, err := a.Add(b)
	switch {
	case err == nil:
		return sum
	case a.Abs().Cmp(b.Abs()) > 0:
		return a
	}
	return b
}

// reserve adds postings of a pending entry to the pending sums. It refuses them unless the signers
// could make each posting now by itself. So a debit cannot count on a credit of this or another
// pending entry.
//
// Since juno.RulesHold there is one exception: money may pass through an account without funds, as
// it may in a Post. If a pays b and b pays c in the same entry, the debit of b is called unfunded,
// and is checked again at the capture.
func (r *run) reserve(entry *pendingEntry, postings []journal.Posting) error {
	r.m.slots = r.m.slots[:0]
	for i := range postings {
		if _, err := r.admitPosting(&postings[i], false); err != nil {
			return err
		}
	}
	unfunded := false
	for _, p := range postings {
		s := &r.m.slots[r.findSlot(p.Account, p.Currency)]
		after, err := s.initial.Add(p.Change())
		if err != nil {
			return refuseRange(p.Account, &Op{Currency: p.Currency})
		}
		c := s.change(s.initial, after)
		if c.pays = p.Debit; p.Debit {
			err = r.checkFunds(c)
		}
		if err == nil && (c.terms != nil || c.tree != nil) {
			err = r.checkChange(c)
		}
		if refusal, ok := errors.AsType[*Refusal](err); ok && refusal.Code == juno.CodeFunds &&
			r.progress.follows(juno.RulesHold) && passesThrough(p, postings) {
			entry.noteUnfunded(p.Side())
			unfunded, err = true, nil
		}
		if err == nil {
			err = r.addHeld(&p, p.Amount, s.holds)
		}
		if err != nil {
			return err
		}
	}
	r.noteInternal(entry.Postings)
	if !unfunded {
		return nil
	}
	// Money may pass through an account without funds, but must not originate there. To check that,
	// try the whole payment on the slots, which are not written.
	if err := r.pay(postings); err != nil {
		return err
	}
	return r.checkPayments()
}

// passesThrough reports whether summed postings credit the account of a debit with at least the
// debit's amount.
func passesThrough(debit journal.Posting, postings []journal.Posting) bool {
	return slices.ContainsFunc(postings, func(p journal.Posting) bool {
		return !p.Debit && p.Account == debit.Account && p.Currency == debit.Currency &&
			p.Amount.Cmp(debit.Amount) >= 0
	})
}

// noteUnfunded marks the debit of a side as unfunded.
func (p *pendingEntry) noteUnfunded(side journal.Side) {
	at := slices.IndexFunc(p.Postings, func(l journal.Posting) bool { return l.Side() == side })
	if !slices.Contains(p.Unfunded, at) {
		p.Unfunded = append(p.Unfunded, at)
	}
}

// release subtracts postings from the pending sums. They were reserved before, so their accounts
// have the flag accountHolds.
func (r *run) release(postings []journal.Posting) error {
	for i := range postings {
		if err := r.addHeld(&postings[i], postings[i].Amount.Neg(), true); err != nil {
			return err
		}
	}
	return nil
}

// addHeld adds an amount to the pending sum on the side of a posting. The argument marked is true
// if the account is known to have the flag accountHolds.
func (r *run) addHeld(p *journal.Posting, amount juno.Amount, marked bool) error {
	if amount.Sign() == 0 {
		return nil
	}
	var change journal.Total
	*change.Of(p.Debit) = amount
	var before []byte
	had, err := true, r.countChange(p.Account, p.Currency, &change)
	if !marked && err == nil {
		had, err = r.mark(p.Account, accountHolds)
	}
	key := journal.AppendPairKey(r.m.key[:0], journal.HeldPrefix, p.Account, p.Currency)
	// An account that did not have the flag has no pending sums to read.
	if had && err == nil {
		before, err = r.view.Get(key)
	}
	if err != nil {
		return err
	}
	held, err := journal.ParseHeld(before)
	if err != nil {
		return err
	}
	sum := held.Of(p.Debit)
	if *sum, err = sum.Add(amount); err != nil {
		return refuseSum
	}
	r.m.staged.put(key, before, journal.AppendHeld(r.m.value[:0], held))
	return nil
}

// mark sets the flag accountHolds or accountDaily of an account, and reports whether it was already
// set.
func (r *run) mark(name string, flag byte) (bool, error) {
	key := AppendAccountKey(r.m.key[:0], name)
	before, err := r.view.Get(key)
	if err != nil || before[accountFlagsAt]&flag != 0 {
		return true, err
	}
	after := append(r.m.value[:0], before...)
	after[accountFlagsAt] |= flag
	r.m.staged.put(key, before, after)
	return false, nil
}

// accountFlagsAt is the offset of the flags in the element of an account.
const accountFlagsAt = 1

// hasHolds returns Account.holds for the encoded value of an account, which may be nil.
func hasHolds(account []byte) bool {
	return len(account) > accountFlagsAt && account[accountFlagsAt]&accountHolds != 0
}

// onlyMarks reports whether a write changes nothing but the flags that mark sets.
func onlyMarks(w *Write) bool {
	if KindOf(w.Key) != KindAccount || w.Before == nil {
		return false
	}
	changed := w.Before[accountFlagsAt] ^ w.After[accountFlagsAt]
	return changed != 0 && changed&^(accountHolds|accountDaily) == 0 &&
		bytes.Equal(w.Before[accountFlagsAt+1:], w.After[accountFlagsAt+1:])
}

// checkNothingHeld refuses to close an account that has a pending sum other than zero.
func (r *run) checkNothingHeld(a *Account, name string) error {
	if !a.holds {
		return nil
	}
	r.cost += cost.Scan
	prefix := journal.AppendPairKey(nil, journal.HeldPrefix, name, "")
	var failed error
	var h journal.Held
	currency := ""
	err := r.view.Scan(prefix, nil, func(key, value []byte) bool {
		h, failed = journal.ParseHeld(value)
		if h.Debits.Sign() != 0 || h.Credits.Sign() != 0 {
			currency = string(key[len(prefix):])
		}
		return failed == nil && currency == ""
	})
	if err = cmp.Or(err, failed); err != nil || currency == "" {
		return err
	}
	return r.refuseIn(currency, juno.CodeStatus, "account %s has pending debits of %s and credits "+
		"of %s %s, and cannot be closed", name, h.Debits, h.Credits, currency)
}
