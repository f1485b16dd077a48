package state

import (
	"errors"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// balanceChange is the change that one journal entry makes to one balance, with the limits of its
// account.
type balanceChange struct {
	account, currency string
	before, after     juno.Amount
	floor             bool           // Account.Floor
	pays              bool           // pay or reserve has debited it, whatever the net change is
	terms             *journal.Terms // may be nil
	held              *journal.Held  // may be nil
	tree              *tree          // may be nil
}

// checkChange refuses a change that the status or the limits of the account forbid. A balance that
// is already beyond a limit may move towards that limit.
func (r *run) checkChange(c *balanceChange) error { return r.conceal(c.account, r.checkTerms(c)) }

// conceal replaces a refusal about an account outside the scope by one that has only its code. It
// returns any other error unchanged.
func (r *run) conceal(account string, err error) error {
	if err != nil && !r.scope.Covers(account) {
		if refusal, ok := errors.AsType[*Refusal](err); ok {
			return concealed(refusal.Code)
		}
	}
	return err
}

// checkTerms does the work of checkChange, without concealing the refusal.
func (r *run) checkTerms(c *balanceChange) error {
	direction := c.after.Cmp(c.before)
	if err := r.checkStatus(c.account, c.terms, c.tree, c.pays || direction < 0); err != nil {
		return err
	}
	if err := checkTakes(c, direction); err != nil {
		return err
	}
	if direction < 0 {
		// Since juno.RulesAtomic, the floor of zero was checked at each debit (see checkFunds and
		// move). Only a floor in the terms remains to be checked.
		c.floor = c.floor && !r.unified()
		return r.checkFloor(c)
	}
	// r.ceilings covers all accounts, except in a rehearsal for a limited reader (see
	// Rehearsal.Add).
	if direction == 0 || c.terms == nil || !r.ceilings.Covers(c.account) {
		return nil
	}
	ceiling, ok := c.terms.Ceiling(c.currency)
	if ok && expected(c.after, c.held).Cmp(ceiling) > 0 {
		return r.refuseIn(c.currency, juno.CodeCeiling,
			"%s would hold %s %s%s, above its ceiling of %s", c.account, c.after, c.currency,
			pendingSum{c.held, false}, ceiling)
	}
	return nil
}

// checkStatus refuses an account whose status does not let it pay or, if pays is false, receive.
// The accounts above it, in the tree t, have the same effect.
func (r *run) checkStatus(account string, terms *journal.Terms, t *tree, pays bool) error {
	if terms != nil && !terms.Status.Allows(pays) {
		return refuse(juno.CodeStatus, "account %s is %s", account, terms.Status)
	}
	return r.checkAbove(t, account, pays)
}

// checkTakes refuses a currency that an account does not take, unless the change brings the balance
// closer to zero, and would not take it past zero even with the pending sum in the same direction.
// The argument direction is the sign of the change.
func checkTakes(c *balanceChange, direction int) error {
	if c.terms == nil || c.terms.Takes(c.currency) {
		return nil
	}
	spendsRest := direction < 0 && available(c.after, c.held).Sign() >= 0
	repaysDebt := direction > 0 && expected(c.after, c.held).Sign() <= 0
	if spendsRest || repaysDebt {
		return nil
	}
	return refuse(juno.CodeCurrency, "account %s takes only %s, not %s", c.account,
		strings.Join(c.terms.Currencies, ", "), c.currency)
}

// checkFloor refuses a balance that, less its pending debits, falls below the floor of its account.
// A floor in the account's terms takes precedence over the floor of zero.
func (r *run) checkFloor(c *balanceChange) error {
	if b, _ := c.terms.Bounds(c.currency); b.ReplacesFloor() {
		return r.checkOverdraft(c, &b)
	}
	left := available(c.after, c.held)
	if c.terms != nil {
		if floor, ok := c.terms.Floor(c.currency); ok && left.Cmp(floor) < 0 {
			return r.refuseIn(c.currency, juno.CodeFunds,
				"%s would hold %s %s%s, below its floor of %s", c.account, c.after, c.currency,
				pendingSum{c.held, true}, floor)
		} else if ok {
			return nil
		}
	}
	if !c.floor || left.Sign() >= 0 {
		return nil
	}
	why := ""
	// The setting "floor none" applies only to the currencies that the client who set it may issue.
	if c.terms != nil && c.terms.Unlimited != nil {
		if ok, err := r.issues(c.terms.Unlimited, c.currency); ok || err != nil {
			return err
		}
		why = "; floor none was set by " + c.terms.Unlimited.Client + ", who may not issue " +
			c.currency
	} else if c.terms != nil && c.terms.Kind != 0 && r.unified() {
		why = "; to book it all the same, an operator runs SetAccount " + journal.Quote(c.account) +
			" " + r.settingThatAllows(c, left)
	}
	paid, _ := c.before.Sub(c.after)
	if r.progress.follows(juno.RulesShares) {
		return r.refuseIn(c.currency, juno.CodeFunds,
			"insufficient funds: account %q has %s %s%s and needs %s %s%s", c.account, c.before,
			c.currency, pendingSum{c.held, true}, paid, c.currency, why)
	}
	return r.refuseIn(c.currency, juno.CodeFunds, "%s holds %s %s%s, %s too little to pay %s%s",
		c.account, c.before, c.currency, pendingSum{c.held, true}, left.Neg(), paid, why)
}

// settingThatAllows returns the setting with which an account that has a kind and the default floor
// can have the negative stored amount left.
func (r *run) settingThatAllows(c *balanceChange, left juno.Amount) string {
	b, _ := c.terms.Bounds(c.currency)
	_, stops := b.Lowest()
	switch kind := c.terms.Kind; {
	// "floor none" would not lift such a bound.
	case stops && kind.DebitsRaise():
		return journal.Max + " " + left.Neg().String() + " " + c.currency
	case stops:
		return journal.Min + " " + left.String() + " " + c.currency
	// "floor none" would also let the asset become negative.
	case kind == journal.Asset && len(c.terms.Ceilings) == 0 && c.before.Sign() <= 0 &&
		r.progress.follows(juno.RulesControls):
		return journal.Min + " 0 " + c.currency
	// "floor none" would let a customer overdraw the account without limit.
	case kind == journal.Liability && len(c.terms.Ceilings) == 0 &&
		r.progress.follows(juno.RulesControls):
		return journal.Min + " " + left.String() + " " + c.currency
	}
	return "floor none"
}

// issues reports whether one signer, without cosigners, may issue a currency now.
func (r *run) issues(s *journal.Signer, currency string) (bool, error) {
	c, err := r.readCurrency(currency)
	if err != nil || c.Guard == nil {
		return s.Operator, err
	}
	signer := hopper.Signer{Key: hopper.Key(s.Key), Client: s.Client, Operator: s.Operator}
	return r.passes(c.Guard, []hopper.Signer{signer})
}

// authorized reports whether the signers of the command satisfy a guard.
func (r *run) authorized(g *hopper.Guard) (bool, error) {
	env, err := r.env()
	if err != nil {
		return false, err
	}
	ok, err := r.passes(g, env.Signers)
	if r.plain && !ok && err == nil {
		err = r.notePlainFailure(g)
	}
	return ok, err
}

// checkSlots calls checkChange for each balance that a transfer or an adjustment has changed. It
// skips an account without terms and outside all trees, whose only limit is the floor of zero that
// move has checked.
func (r *run) checkSlots() error {
	for i := range r.m.slots {
		if err := r.checkSlot(&r.m.slots[i]); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) checkSlot(s *slot) error {
	if s.terms == nil && s.tree == nil {
		return nil
	}
	return r.checkChange(s.change(s.initial, s.balance.Amount))
}

// termsCache holds parsed terms by their encoding, because most accounts of a ledger share a few.
// The terms in it must not be changed. A nil cache stores nothing.
type termsCache map[string]*journal.Terms

const (
	termsCachedMax      = 1024
	termsCachedBytesMax = 512
)

func (c termsCache) parse(b []byte) (*journal.Terms, error) {
	if t := c[string(b)]; t != nil {
		return t, nil
	}
	t, err := journal.ParseTerms(b)
	if err == nil && c != nil && len(b) <= termsCachedBytesMax {
		if len(c) == termsCachedMax {
			clear(c)
		}
		c[string(b)] = t
	}
	return t, err
}
