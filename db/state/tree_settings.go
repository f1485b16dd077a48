package state

import (
	"cmp"
	"errors"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

// This file has what juno.RulesControls adds to the creation and the settings of accounts. A
// setting that would have no effect, or the opposite of its apparent one, is refused.

// These costs are part of juno.RulesControls.
const (
	// treeScanCost is the cost of asking for the accounts below a name. It is less than cost.Scan,
	// because a ledger rarely has to wait for its store to answer that.
	treeScanCost = 250
	// memberCost is the cost of each account that is found, which includes reading its sums.
	memberCost = 100
)

// member is an account below another.
type member struct {
	name string
	Account
}

// members returns up to most accounts below a name, or all of them if most is 0.
func (r *run) members(root string, most int) (all []member, failed error) {
	if reserved(root + ":") {
		return nil, nil
	}
	if err := r.chargeTree(root, treeScanCost); err != nil {
		return nil, err
	}
	err := r.view.Scan(AppendAccountKey(nil, root+":"), nil, func(key, value []byte) bool {
		a, err := ParseAccount(slices.Clone(value))
		all = append(all, member{string(key[1:]), a})
		failed = cmp.Or(err, r.chargeTree(root, memberCost))
		return failed == nil && len(all) != most
	})
	return all, cmp.Or(err, failed)
}

// chargeTree charges for reading the accounts below a name, and refuses the command beyond the
// budget.
func (r *run) chargeTree(root string, gas int64) error {
	if r.cost += gas; r.cost > cost.Budget {
		return refuse(hopper.CodeGas, "reading the accounts below %s needs more than %d gas: set "+
			"the min or max of a large tree before it is filled, and close it in parts", root,
			cost.Budget)
	}
	return nil
}

// sumBelow returns the total of the accounts below a name, and those accounts.
func (r *run) sumBelow(root, currency string) (total journal.Total, _ []member, _ error) {
	all, err := r.members(root, 0)
	var sum sums
	for i := 0; i < len(all) && err == nil; i++ {
		var own journal.Total
		own, err = r.totalOf(&all[i].Account, all[i].name, currency)
		total.Balance = sum.add(total.Balance, own.Balance)
		total.Debits = sum.add(total.Debits, own.Debits)
		total.Credits = sum.add(total.Credits, own.Credits)
	}
	return total, all, cmp.Or(err, sum.err())
}

// totalOf returns the sums of one account.
func (r *run) totalOf(a *Account, name, currency string) (journal.Total, error) {
	balance, err := r.view.Get(AppendBalanceKey(r.m.key[:0], name, currency))
	if err != nil {
		return journal.Total{}, err
	}
	return r.ownTotal(a, name, currency, balance)
}

// admitSettings checks the settings s, which give the account a the terms t, and sums its tree in
// the currencies that get their first bound. operator is true if an operator has signed.
func (j *journalRun) admitSettings(
	a *Account, t *journal.Terms, s *journal.Settings, operator bool,
) error {
	if err := j.checkEffect(a, t, s, operator); err != nil {
		return err
	}
	if err := j.checkStoredLimits(t, s); err != nil {
		return err
	}
	closes := s.Status == journal.StatusClosed
	if closes || !operator && len(s.Mins)+len(s.Maxes) > 0 {
		if err := j.checkMembers(a, s.Name, closes, operator); err != nil {
			return err
		}
	}
	if err := j.admitBounds(a, t, s); err != nil {
		return err
	}
	// The trees that were read have the old terms.
	j.configured, j.readTrees = true, false
	return nil
}

// checkEffect refuses the settings that would not do what they say.
func (j *journalRun) checkEffect(
	a *Account, t *journal.Terms, s *journal.Settings, operator bool,
) error {
	old := a.terms
	isNew := a.Created == j.entry.Index && !old.Bounded()
	// lifts is true if the settings remove the bound that limits debits.
	lifts, word := s.MinNone && len(s.Mins) == 0, journal.Min
	if t.Kind.DebitsRaise() {
		lifts, word = s.MaxNone && !t.Bounded(), journal.Max
	}
	switch {
	case t.Bounded() && t.Kind == 0:
		return refuse(juno.CodeRange, "min and max have the sign of an account's kind, and %s has "+
			"none: add a kind, such as kind asset or kind liability", s.Name)
	case old.Kind.DebitsRaise() != t.Kind.DebitsRaise() &&
		(len(old.Mins) > 0 && !s.MinNone || len(old.Maxes) > 0 && !s.MaxNone):
		return refuse(juno.CodeRange, "the kind %s would reverse the min and the max of %s: add "+
			"min none max none, and state them again", t.Kind, s.Name)
	case lifts && a.Floor && t.Unlimited == nil && !s.FloorZero && (isNew || word == journal.Max):
		return refuse(juno.CodeRange, "%s none would leave %s the default floor, so that its "+
			"debits could not exceed its credits: add floor none or a min to allow that, or "+
			"floor 0", word, s.Name)
	case s.FloorNone && !operator:
		if err := j.checkIssuesAny(t.Unlimited); err != nil {
			return err
		}
	}
	if s.Status != journal.StatusOpen || old.Status != journal.StatusOpen {
		return nil
	}
	return j.eachAbove(s.Name, func(parent string, p *Account) error {
		switch {
		case p.terms.Status == journal.StatusOpen:
			return nil
		case !j.scope.Covers(parent):
			return refuse(juno.CodeStatus, "account %s has the status of an account outside the "+
				"sender's scope", s.Name)
		}
		return refuse(juno.CodeStatus, "account %s is %s only because %s is: an operator runs "+
			"SetAccount %s status open", s.Name, p.terms.Status, parent, journal.Quote(parent))
	})
}

// checkIssuesAny refuses "floor none" from a signer who may issue no currency.
func (j *journalRun) checkIssuesAny(by *journal.Signer) error {
	var guarded []string
	j.cost += cost.Scan
	err := scan(j.view, KindCurrency, func(key, value []byte) error {
		j.cost += scannedCost
		c, err := ParseCurrency(value)
		if c.Guard != nil {
			guarded = append(guarded, string(key[1:]))
		}
		return err
	})
	for _, code := range guarded {
		j.guardGas += postingCost
		if ok, err := j.issues(by, code); ok || err != nil {
			return err
		}
	}
	if err != nil {
		return err
	}
	return refuse(juno.CodeAuth, "floor none applies to the currencies that its sender may issue, "+
		"and %s may issue none: leave it out, or let an operator set it", j.client)
}

// checkStoredLimits refuses a floor or a ceiling where the sender probably means a min or a max.
func (j *journalRun) checkStoredLimits(t *journal.Terms, s *journal.Settings) error {
	for _, c := range []struct {
		word, meant string
		given, all  []journal.Limit
	}{
		{"floor", journal.Min, s.Floors, t.Floors},
		{"ceiling", journal.Max, s.Ceilings, t.Ceilings},
	} {
		for _, l := range c.all {
			if _, both := t.Bounds(l.Currency); both {
				return refuse(juno.CodeRange, "account %s would have a %s in %s beside a min or a "+
					"max: use only min and max; floor 0 and ceiling none remove the others", s.Name,
					c.word, l.Currency)
			}
			stated := s.Kind != 0 || slices.Contains(c.given, l)
			if stated && t.Kind.DebitsRaise() && l.Amount.Sign() > 0 {
				return j.refuseIn(l.Currency, juno.CodeRange, "a %s limits credits less debits, "+
					"and the %s %s shows debits less credits: write %s %s %s", c.word, t.Kind,
					s.Name, c.meant, l.Amount, l.Currency)
			}
		}
	}
	if len(s.Floors)+len(s.Ceilings) == 0 {
		return nil
	}
	below, err := j.members(s.Name, 1)
	if len(below) == 0 || err != nil {
		return err
	}
	return refuse(juno.CodeRange, "a floor or a ceiling of %s would not count the accounts below "+
		"it, such as %s: write min and max", s.Name, below[0].name)
}

// checkMembers refuses settings for the tree of the account a if they would bind the money of
// another owner without an operator, or would close a tree that is not empty.
func (j *journalRun) checkMembers(a *Account, root string, closes, operator bool) error {
	all, err := j.members(root, 0)
	if len(all) > 0 && err == nil {
		err = j.checkDelegated("limit the accounts that exist below " + root)
	}
	for i := 0; i < len(all) && err == nil; i++ {
		m := &all[i]
		if !operator && (m.Owner != a.Owner || m.Guard != nil) {
			j.guardGas += postingCost
			if owns, err := j.authorized(m.DebitGuard()); err != nil {
				return err
			} else if !owns {
				return refuse(juno.CodeAuth, "the settings of %s would bind %s, which has another "+
					"owner: only an operator may set them", root, m.name)
			}
		}
		if closes && (m.terms == nil || m.terms.Status != journal.StatusClosed) {
			err = cmp.Or(j.checkEmpty(m.name), j.checkNothingHeld(&m.Account, m.name))
			if refusal, ok := errors.AsType[*Refusal](err); ok {
				return refuse(refusal.Code, "closing %s closes the accounts below it: %s", root,
					refusal.Message)
			}
			err = cmp.Or(err, j.chargeTree(root, 0))
		}
	}
	return err
}

// admitBounds checks the bounds that the account a has with the terms t, currency by currency.
func (j *journalRun) admitBounds(a *Account, t *journal.Terms, s *journal.Settings) error {
	var done []string
	for _, l := range slices.Concat(t.Mins, t.Maxes) {
		if slices.Contains(done, l.Currency) {
			continue
		}
		done = append(done, l.Currency)
		b, _ := t.Bounds(l.Currency)
		old, summed := a.terms.Bounds(l.Currency)
		switch {
		case b.HasMin && b.HasMax && b.Min.Cmp(b.Max) > 0:
			return j.refuseIn(l.Currency, juno.CodeRange, "the min of %s %s is above the max of %s",
				b.Min, l.Currency, b.Max)
		case s.FloorZero && b.ReplacesFloor() && !s.ChangesBounds():
			return refuse(juno.CodeRange, "floor 0 would have no effect in %s, where the min and "+
				"the max of %s replace its floor: change those", l.Currency, s.Name)
		case lendsMore(&b, &old):
			if err := j.checkMayLend(l.Currency); err != nil {
				return err
			}
		}
		if !summed {
			if err := j.beginSums(s.Name, l.Currency); err != nil {
				return err
			}
		}
	}
	return nil
}

// lendsMore reports whether new bounds let the stored balance of an account fall further below zero
// than the old ones did, which creates money that can be spent.
func lendsMore(b, old *journal.Bounds) bool {
	if !b.ReplacesFloor() || !old.ReplacesFloor() {
		return b.ReplacesFloor()
	}
	lowest, limited := b.Lowest()
	was, wasLimited := old.Lowest()
	return wasLimited && (!limited || lowest.Cmp(was) < 0)
}

// checkMayLend refuses signers who may not issue a currency.
func (j *journalRun) checkMayLend(currency string) error {
	c, err := j.readCurrency(currency)
	if err != nil {
		return err
	}
	if ok, err := j.authorized(c.IssueGuard()); ok || err != nil {
		return err
	}
	return refuse(juno.CodeAuth, "a min or a max that lets debits exceed credits needs the "+
		"authority to issue %s%s", currency, j.guardText(c.IssueGuard()))
}

// beginSums stores the sums below an account. An element that an earlier bound has left is out of
// date. An account without any below it gets the element too: the table accounts finds the bounds
// in a currency without a balance by it.
func (j *journalRun) beginSums(root, currency string) error {
	below, _, err := j.sumBelow(root, currency)
	if err != nil {
		return err
	}
	stored, err := j.view.Get(j.belowKey(root, currency))
	j.putBelow(root, currency, stored, &below)
	return err
}

// eachAbove calls visit for each account above a name that controls the accounts below it, until
// visit returns an error.
func (r *run) eachAbove(name string, visit func(parent string, a *Account) error) error {
	if r.progress.rules < juno.RulesControls {
		return nil
	}
	for parent := r.above(name); parent != ""; parent = r.above(parent) {
		a, err := r.account(parent)
		if a != nil && err == nil && a.terms.Controls() {
			err = visit(parent, a)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// admitMember refuses a new account of an owner below a closed account, or below bounds that
// another owner has set without an operator.
func (r *run) admitMember(name, owner string) error {
	return r.eachAbove(name, func(parent string, a *Account) error {
		if !r.scope.Covers(parent) {
			parent = "an account outside the sender's scope"
		}
		switch {
		case a.terms.Status == journal.StatusClosed:
			return refuse(juno.CodeStatus, "%s would be below %s, which is closed", name, parent)
		case a.terms.Bounded() && !a.terms.Managed && a.Owner != owner:
			return refuse(juno.CodeAuth, "%s would be below %s, whose min or max another owner "+
				"has set: an operator must set them first", name, parent)
		}
		return nil
	})
}

// liftTrees lets a forced payment from a slot ignore the status blocked and the lowest amount of
// each of its trees for which the signers could lift them.
func (j *journalRun) liftTrees(s *slot) error {
	for t := s.tree; t != nil; t = t.up {
		err := j.checkMayLift(t.name, t.currency)
		if _, refused := errors.AsType[*Refusal](err); err == nil {
			t.forced = true
			j.m.trees.note(t)
		} else if !refused {
			return err
		}
	}
	return nil
}
