package state

import (
	"cmp"
	"errors"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
	"juno/internal/command/payment"
)

// Since juno.RulesAtomic, a transfer, a Post and a Reverse move money through pay and
// checkPayments, which make their checks in the order that package payment defines. A program gets
// the same checks through paymentView. An AdjustAccount (ledger.go) and the capture of a pending
// entry (pending_capture.go) have code of their own.

// unified reports whether the ledger follows juno.RulesAtomic or later rules. A transfer, a Post, a
// Reverse and a program then follow the same rules for a payment.
func (r *run) unified() bool { return r.progress.rules >= juno.RulesAtomic }

// refusalOf converts a refusal of package payment, which must not be nil.
func refusalOf(e *payment.Refusal) *Refusal { return refuse(e.Code, "%s", e.Message) }

// dip is the lowest point to which the payments of a statement take a balance, if less than zero is
// available at that point. For example, in the route a->b->a a balance ends where it began, but a
// must still be able to pay the first hop.
type dip struct {
	// before and after are the balance before and after the payment that reaches that point.
	before, after juno.Amount
	found         bool
}

// noteDip records a payment from the slot's balance, if it leaves less than zero available and is
// the lowest so far.
func (s *slot) noteDip(before, after juno.Amount) {
	if available(after, s.held).Sign() < 0 && after.Cmp(before) < 0 &&
		(!s.dip.found || after.Cmp(s.dip.after) < 0) {
		s.dip = dip{before, after, true}
	}
}

// pay applies the balanced postings of one journal entry, or of one hop of a route, to the slots.
// It checks the authority for each posting. The caller must then call checkPayments for the limits.
func (r *run) pay(postings []journal.Posting) error {
	for i := range r.m.slots {
		s := &r.m.slots[i]
		s.start, s.debited, s.credited = s.balance.Amount, false, false
	}
	// circular is true if a balance is both debited and credited.
	circular := false
	for i := range postings {
		p := &postings[i]
		// A debit and its credit usually have the same amount, which need not be checked twice.
		checked := i > 0 && p.Currency == postings[i-1].Currency &&
			p.Amount == postings[i-1].Amount
		s, err := r.admitPosting(p, checked)
		if err != nil {
			return err
		}
		if s.balance.Amount, err = s.balance.Amount.Add(p.Change()); err != nil {
			return refuseRange(p.Account, &Op{Currency: p.Currency})
		}
		s.debited, s.credited = s.debited || p.Debit, s.credited || !p.Debit
		circular = circular || s.debited && s.credited
	}
	for i := range r.m.slots {
		if s := &r.m.slots[i]; s.debited {
			s.pays = true
			s.noteDip(s.start, s.balance.Amount)
		}
	}
	if circular {
		return r.noteSelfPayments(postings)
	}
	return nil
}

// admitPosting checks that the signers may make a posting, and returns the slot of its balance. The
// argument checked is true if the same currency and amount were already checked.
func (r *run) admitPosting(p *journal.Posting, checked bool) (*slot, error) {
	if e := payment.CheckAccount(p.Account, ""); e != nil {
		return nil, refusalOf(e)
	}
	if allowed, err := r.scopeAllows(p); !allowed {
		return nil, cmp.Or(err, within(r.scope, "debit account", p.Account))
	}
	if !checked {
		if err := r.currency(p.Currency, p.Amount, false); err != nil {
			return nil, err
		}
	}
	i, err := r.slot(p.Account, p.Currency)
	if err != nil {
		return nil, err
	}
	s := &r.m.slots[i]
	if !s.exists {
		err = r.openParty(s)
	}
	if err == nil && p.Debit {
		err = r.checkDebit(s)
	}
	return s, err
}

// openParty handles a posting to a missing account. It creates the account if the ledger is open
// and the name is allowed, and otherwise refuses the posting.
func (r *run) openParty(s *slot) error {
	switch open, err := r.open(); {
	case err != nil:
		return err
	case !open || reserved(s.name):
		return r.missing(s.name, "")
	case strings.Contains(s.name, juno.CodeMark):
		return refuseMarkedName
	}
	s.exists, s.public, s.owner = true, true, r.client
	// The account may have postings in other currencies, which must see that it exists.
	r.stage()
	return r.createAccount(s.name)
}

// noteSelfPayments makes sure that an account on both sides of a journal entry has the funds for
// what it pays to itself. That is the part of its credits that the funds of the other payers cannot
// explain. For example, "debit a 100, credit a 100" leaves the balance unchanged, so without this
// check an empty account could book any turnover.
func (r *run) noteSelfPayments(postings []journal.Posting) error {
	var sum sums
	// debits has the total debit of each slot, and funded the part of it that the slot could pay
	// from its own funds.
	debits, funded := make([]juno.Amount, len(r.m.slots)), make([]juno.Amount, len(r.m.slots))
	for i := range postings {
		if p := &postings[i]; p.Debit {
			at := r.findSlot(p.Account, p.Currency)
			debits[at] = sum.add(debits[at], p.Amount)
		}
	}
	totals := make(map[string]juno.Amount)
	for i := range r.m.slots {
		s := &r.m.slots[i]
		unlimited, err := r.hasNoFloor(s)
		if err != nil {
			return err
		}
		funded[i] = debits[i]
		if !unlimited {
			funded[i] = s.funds(debits[i], &sum)
		}
		totals[s.currency] = sum.add(totals[s.currency], funded[i])
	}
	for i := range r.m.slots {
		s := &r.m.slots[i]
		if !s.debited || !s.credited {
			continue
		}
		credits := sum.add(sum.sub(s.balance.Amount, s.start), debits[i])
		others := sum.sub(totals[s.currency], funded[i])
		if own := sum.sub(credits, others); own.Sign() > 0 {
			// The account receives what the others can pay, and then pays itself the rest.
			highest := sum.add(s.start, others)
			s.noteDip(highest, sum.sub(highest, own))
		}
	}
	return sum.err()
}

// hasNoFloor reports whether a slot's balance may fall without limit. The setting "floor none"
// applies only to the currencies that the client who set it may issue. The rules before
// juno.RulesShares do not check that here, so that any client can book turnover between two of its
// empty accounts.
func (r *run) hasNoFloor(s *slot) (bool, error) {
	if b, _ := s.terms.Bounds(s.currency); b.ReplacesFloor() {
		_, limited := b.Lowest()
		return !limited, nil
	}
	if !s.floor || s.terms == nil || s.terms.Unlimited == nil {
		return !s.floor, nil
	}
	if _, limited := s.terms.Floor(s.currency); limited {
		return false, nil
	}
	// Only a debit needs funds, and testing the guard of a currency costs gas.
	if !s.debited || !r.progress.follows(juno.RulesShares) {
		return true, nil
	}
	return r.issues(s.terms.Unlimited, s.currency)
}

// funds returns how much of an amount an account with a floor could pay before the journal entry,
// counting any overdraft that its terms allow.
func (s *slot) funds(amount juno.Amount, sum *sums) juno.Amount {
	funds := available(s.start, s.held)
	if s.terms != nil {
		floor, _ := s.terms.Floor(s.currency)
		if b, bounded := s.terms.Bounds(s.currency); bounded {
			floor, _ = b.Lowest()
		}
		if floor.Sign() < 0 {
			funds = sum.sub(funds, floor)
		}
	}
	switch {
	case funds.Cmp(amount) >= 0:
		return amount
	case funds.Sign() < 0:
		return juno.Amount{}
	}
	return funds
}

// sums adds amounts and remembers whether any result was too large, so that the caller checks only
// once.
type sums struct{ overflowed bool }

func (s *sums) add(a, b juno.Amount) juno.Amount {
	c, err := a.Add(b)
	s.overflowed = s.overflowed || err != nil
	return c
}

func (s *sums) sub(a, b juno.Amount) juno.Amount { return s.add(a, b.Neg()) }

var refuseSum = refuse(juno.CodeNumSize, "a sum of the postings needs more than %d bits",
	juno.AmountBitsMax)

func (s *sums) err() error {
	if s.overflowed {
		return refuseSum
	}
	return nil
}

// checkPayments refuses the changes that pay has made to the slots, if the status, the funds or the
// limits of an account forbid them.
func (r *run) checkPayments() error {
	for i := range r.m.slots {
		s := &r.m.slots[i]
		if s.dip.found {
			if err := r.checkFunds(s.change(s.dip.before, s.dip.after)); err != nil {
				return err
			}
		}
		if err := r.checkSlot(s); err != nil {
			return err
		}
	}
	return nil
}

// checkFunds refuses a debit of an account whose status does not allow it, or that lacks the money
// at that moment. A floor above zero and a ceiling apply only after the whole journal entry (see
// checkChange).
func (r *run) checkFunds(c *balanceChange) error {
	err := r.checkStatus(c.account, c.terms, c.tree, true)
	if err == nil && c.floor && available(c.after, c.held).Sign() < 0 && c.after.Cmp(c.before) < 0 {
		err = r.checkFloor(c)
	}
	refusal, refused := errors.AsType[*Refusal](err)
	if refused && !r.scope.Covers(c.account) && r.progress.follows(juno.RulesParties) {
		return refuse(refusal.Code, "an account outside the sender's scope cannot make the payment")
	}
	return err
}

// payRoute pays each hop of a transfer in turn, and then checks the limits.
func (r *run) payRoute(st *Statement) error {
	r.fx.Ops = st.AppendOps(r.fx.Ops)
	for i := 1; i < len(st.Accounts); i++ {
		hop := [...]journal.Posting{
			{Account: st.Accounts[i-1], Debit: true, Amount: st.Amount, Currency: st.Currency},
			{Account: st.Accounts[i], Amount: st.Amount, Currency: st.Currency},
		}
		if err := r.pay(hop[:]); err != nil {
			return err
		}
	}
	return r.checkPayments()
}

// payEntry pays the postings of a journal entry, checks the limits, and writes the balances.
func (r *run) payEntry(postings []journal.Posting) error {
	r.m.slots = r.m.slots[:0]
	if err := r.pay(postings); err != nil {
		return err
	}
	if err := r.checkPayments(); err != nil {
		return err
	}
	return r.writeSlots()
}

// refuseSigners returns the refusal for signers who do not satisfy the guard of an account.
func (r *run) refuseSigners(account string, g *hopper.Guard) *payment.Refusal {
	return g.RefuseDebit(account, r.client, r.scope.Limited())
}
