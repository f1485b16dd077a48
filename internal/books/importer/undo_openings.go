package importer

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
)

// This file plans what an undo does to opening entries. Each refusal names a later import, so a
// user who follows the refusals always comes to an end.

// correction is the amount that other imports and undos have added to the opening entry of the
// import that is being undone, for transfers before its statement.
type correction struct {
	flowKey
	amount juno.Amount
}

// addWithdrawals adds to an undo the withdrawals of its opening entries, which later imports have
// posted. They would otherwise take back money that the books lack. An opening entry that the
// import or undo of another account has put in the place of such an entry goes too.
func (u *undoing) addWithdrawals() error {
	own := slices.Clone(u.entries)
	for _, s := range own {
		key := flowKey{s.postings[0].Account, s.postings[0].Currency}
		if !isOpening(s.reference) || s.isWithdrawal(key) {
			continue
		}
		stored, _, err := u.books.loadOpenings(key)
		if err != nil {
			return err
		}
		later, statement, err := u.replacements(key, s, stored)
		revives := slices.ContainsFunc(own, func(e *entry) bool { return e.isWithdrawal(key) })
		switch {
		case err != nil:
			return err
		// The undo would bring back a second opening entry, beside the older statement's.
		case statement != nil && revives:
			return fmt.Errorf(replacedBy, statement.id, key.account)
		case statement == nil && u.run.isOf(key.account):
			u.corrections = append(u.corrections, correction{key, sumOwn(later)})
		}
		u.entries = append(u.entries, later...)
	}
	return nil
}

const replacedBy = "import %s has replaced its opening entry of %s: undo that first"

// replacements returns the withdrawal of the opening entry s, the entry that stands in its place,
// the withdrawal of that entry, and so on. The series ends early with a withdrawal by an older
// statement of the account, whose import is returned too.
func (u *undoing) replacements(
	key flowKey, s *entry, stored []*entry,
) (later []*entry, statement *run, err error) {
	for s != nil {
		at := slices.IndexFunc(stored, func(w *entry) bool {
			return w.reversedBy == 0 && w.isWithdrawal(key) && w.cancels(s) &&
				(w.actor == u.books.client || u.books.runAt(w.index, w.actor) != nil)
		})
		if at < 0 {
			break
		}
		// r is nil if an undo has posted the withdrawal.
		w := stored[at]
		r := u.books.runAt(w.index, w.actor)
		if w.actor != u.books.client {
			return nil, nil, fmt.Errorf(replacedBy+", with --as %s", r.id, key.account,
				signerOf(w.actor))
		}
		later = append(later, w)
		if r != nil && r.isOf(key.account) {
			return later, r, nil
		}
		s = nil
		for _, next := range stored[at+1:] {
			if next.reversedBy == 0 && !next.isWithdrawal(key) &&
				u.books.runAt(next.index, next.actor) == r &&
				(r != nil || next.index == w.index+1) {
				later, s = append(later, next), next
				break
			}
		}
	}
	return later, nil, nil
}

// planOpenings adds to an undo the corrections of the opening entries that remain.
func (u *undoing) planOpenings() error {
	if u.closed {
		return nil
	}
	c := blankChecker(u.books, new(bookfile.File), Options{Create: true})
	c.undone = map[usedAt]bool{}
	for _, s := range u.entries {
		c.undone[s.usedAt] = true
		for _, p := range s.postings {
			if !u.run.isOf(p.Account) && !isOpening(s.reference) {
				c.earlier = append(c.earlier, earlierPosting{
					flowKey: flowKey{p.Account, p.Currency}, date: s.date, amount: p.Change(),
					takesBack: []*entry{s},
				})
			}
		}
	}
	for _, k := range u.corrections {
		if err := u.passOn(c, k); err != nil {
			return err
		}
	}
	// These commands come first, and so share an atomic batch with the reversals of the
	// corrections. A repetition of an interrupted undo could not compute them again.
	first := len(c.withdrawals)
	// A person, or an interrupted undo, may have reversed some of the entries.
	if err := inTurn(func() error { return c.recheck(u.run) }, c.planOtherOpenings); err != nil {
		return err
	}
	clear(c.flows) // they lack the reversals, so only the ledger can check the limits
	err := c.planAccounts()
	u.texts = slices.Concat(c.Accounts, c.withdrawals[:first], u.texts, c.withdrawals[first:])
	u.Notes = append(u.Notes, c.Notes...)
	return err
}

// passOn adds a correction to the opening entry of the account's next statement, if that was
// imported earlier. It becomes the oldest statement, and the transfers precede it as well.
func (u *undoing) passOn(c *checker, k correction) (err error) {
	a := &openedAccount{flowKey: k.flowKey, postings: []earlierPosting{{amount: k.amount}}}
	for r, s := range u.books.standingStatements {
		if r.index < u.run.index && didAgree(s) && (flowKey{s.Account, s.Currency}) == k.flowKey {
			a.from = min(cmp.Or(a.from, s.From), s.From)
		}
	}
	if a.stored, _, err = u.books.loadOpenings(k.flowKey); err != nil {
		return err
	}
	standing := c.standingAfterUndo(a)
	// Of a statement that was imported without being recorded, only the opening entry tells.
	if len(standing) > 0 {
		a.from = standing[0].date
	}
	if a.from == 0 || k.amount.Sign() == 0 {
		return nil
	}
	return c.correctOpening(a, sumOwn(standing), k.amount.Neg())
}
