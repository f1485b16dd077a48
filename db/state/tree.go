package state

import (
	"cmp"

	"juno"
	"juno/internal/command/journal"
)

// Since juno.RulesControls, the status, the min and the max of an account bind its tree: the
// account and all accounts below it. The accounts of the system, of vaults and of keys belong to no
// tree.
//
// Whatever changes a balance or a pending sum calls run.count, and each statement ends with
// settleTrees. So there is one check for all ways of moving money, which sees the statement's net
// effect. The cost does not depend on the size of a tree, because the state keeps the sums below
// each account that has bounds (journal.BelowPrefix).

// tree is the working copy of an account whose terms control the accounts below it, for one
// currency. A nil tree stands for no such account.
type tree struct {
	name, currency string
	// up is the nearest such account above this one.
	up     *tree
	status journal.Status
	bounds journal.Bounds
	// bounded is true if there are bounds in the currency. Only then are the sums filled in.
	bounded bool

	// total has the sums of the whole tree before the current statement, and after has them with
	// the changes that were counted since.
	total, after journal.Total
	// below has the current sums without the account itself, and stored is their element.
	below  journal.Total
	stored []byte

	// The remaining fields hold for the current statement. moved is true if the tree is in
	// trees.moved, and movedBelow if below was changed.
	moved, movedBelow bool
	// forced is true if a forced payment may ignore the status blocked and the lowest amount.
	forced bool
	// internal is true if the statement only reserves money for a payment within the tree.
	internal bool
}

// trees holds the trees that the current command has read. Its memory is reused.
type trees struct {
	// read has the trees, followed by unused ones up to its capacity.
	read []*tree
	// index has the trees of read, except for the first treesFew.
	index map[[2]string]*tree
	// moved has the trees that settleTrees must visit.
	moved []*tree
}

// treesFew is the number of trees that are searched without a map.
const treesFew = 8

func (all *trees) reset() { all.read, all.index, all.moved = all.read[:0], nil, all.moved[:0] }

func (all *trees) find(name, currency string) *tree {
	for _, t := range all.read[:min(len(all.read), treesFew)] {
		if t.name == name && t.currency == currency {
			return t
		}
	}
	return all.index[[2]string{name, currency}]
}

// add returns a new, empty tree.
func (all *trees) add(name, currency string) *tree {
	n := len(all.read)
	if n == cap(all.read) || all.read[:n+1][n] == nil {
		all.read = append(all.read, new(tree))
	}
	all.read = all.read[:n+1]
	t := all.read[n]
	*t = tree{name: name, currency: currency}
	if n == treesFew {
		all.index = make(map[[2]string]*tree)
	}
	if n >= treesFew {
		all.index[[2]string{name, currency}] = t
	}
	return t
}

// note makes settleTrees visit a tree.
func (all *trees) note(t *tree) {
	if !t.moved {
		t.moved, all.moved = true, append(all.moved, t)
	}
}

// treeOf returns the smallest tree that an account belongs to, given its terms, which may be nil.
// Its own status makes no tree, because checkStatus covers that. The trees must be read before the
// command changes the account's balance.
func (r *run) treeOf(name, currency string, terms *journal.Terms) (*tree, error) {
	if r.progress.rules < juno.RulesControls {
		return nil, nil
	}
	if _, bounded := terms.Bounds(currency); !bounded {
		if name = r.above(name); name == "" {
			return nil, nil
		}
	}
	return r.treeFrom(name, currency)
}

// above returns the nearest name above a name whose account may control it, or "".
func (r *run) above(name string) (parent string) {
	// The view does not know the settings that this command has written.
	if r.slots != nil && !r.configured {
		parent = r.slots.Above(name)
	} else {
		parent = journal.Parent(name)
	}
	if parent == "" || reserved(name) {
		return ""
	}
	return parent
}

// treeFrom returns the tree of the nearest account at or above a name that controls the accounts
// below it.
func (r *run) treeFrom(name, currency string) (*tree, error) {
	if !r.readTrees {
		r.readTrees = true
		r.m.trees.reset()
	}
	for ; name != ""; name = r.above(name) {
		if t := r.m.trees.find(name, currency); t != nil {
			return t, nil
		}
		a, balance, err := r.readSlot(name, currency)
		if err != nil {
			return nil, err
		}
		if a == nil || !a.terms.Controls() {
			continue
		}
		t := r.m.trees.add(name, currency)
		t.status = a.terms.Status
		if t.bounds, t.bounded = a.terms.Bounds(currency); t.bounded {
			err = r.readTotal(t, a, balance)
		}
		if err == nil {
			t.up, err = r.treeFrom(r.above(name), currency)
		}
		return t, err
	}
	return nil, nil
}

// readTotal fills in the sums of a tree, given its account and the value of that account's balance.
func (r *run) readTotal(t *tree, a *Account, balance []byte) error {
	own, err := r.ownTotal(a, t.name, t.currency, balance)
	if err != nil {
		return err
	}
	t.stored, err = r.view.Get(r.belowKey(t.name, t.currency))
	if err == nil {
		t.below, err = journal.ParseTotal(t.stored)
	}
	t.total = t.below
	addTotal(&t.total, &own)
	t.after = t.total
	return err
}

func (r *run) belowKey(name, currency string) []byte {
	return journal.AppendPairKey(r.m.key[:0], journal.BelowPrefix, name, currency)
}

// ownTotal returns the sums of one account, given the value of its balance.
func (r *run) ownTotal(a *Account, name, currency string, balance []byte) (journal.Total, error) {
	b, errBalance := balanceOf(balance)
	held, err := r.heldOf(a, name, currency)
	if held == nil {
		return journal.Total{Balance: b.Amount}, cmp.Or(errBalance, err)
	}
	return journal.Total{Balance: b.Amount, Held: *held}, cmp.Or(errBalance, err)
}

// addTotal adds to t. It cannot fail, so that a deadline can always release or pay its money. No
// sequence of payments makes the sums too large (see run.movable and journalRun.sumBelow).
func addTotal(t, more *journal.Total) {
	t.Balance = beyond(t.Balance, more.Balance)
	if more.Held != (journal.Held{}) {
		t.Debits, t.Credits = beyond(t.Debits, more.Debits), beyond(t.Credits, more.Credits)
	}
}

func isZeroTotal(t *journal.Total) bool {
	return t.Balance.Sign() == 0 && t.Debits.Sign() == 0 && t.Credits.Sign() == 0
}

// count adds a change of an account's sums to t and to the trees above it.
func (r *run) count(t *tree, account string, change *journal.Total) {
	for ; t != nil; t = t.up {
		if !t.bounded {
			continue
		}
		r.m.trees.note(t)
		addTotal(&t.after, change)
		if len(account) > len(t.name) {
			addTotal(&t.below, change)
			t.movedBelow = true
		}
	}
}

// countChange is like count, for an account whose tree has not been looked up.
func (r *run) countChange(account, currency string, change *journal.Total) error {
	if r.progress.rules < juno.RulesControls {
		return nil
	}
	t, err := r.treeFrom(account, currency)
	r.count(t, account, change)
	return err
}

// settleTrees ends a statement. It refuses one that has taken a total beyond its bounds, and
// otherwise calls writeTrees.
func (r *run) settleTrees() error {
	if !r.readTrees {
		return nil
	}
	for _, t := range r.m.trees.moved {
		if err := r.checkTotal(t, &t.after); err != nil {
			return err
		}
	}
	r.writeTrees()
	return nil
}

// writeTrees writes the sums that were counted, without checking them.
func (r *run) writeTrees() {
	if !r.readTrees {
		return
	}
	for _, t := range r.m.trees.moved {
		if t.movedBelow {
			r.putBelow(t.name, t.currency, t.stored, &t.below)
		}
		t.total, t.moved, t.movedBelow, t.forced, t.internal = t.after, false, false, false, false
	}
	r.m.trees.moved = r.m.trees.moved[:0]
}

// putBelow writes the sums below an account, whose element had the value stored. A payment within
// the tree leaves them as they are, and writes nothing.
func (r *run) putBelow(name, currency string, stored []byte, below *journal.Total) {
	r.stage()
	key, value := r.belowKey(name, currency), journal.AppendTotal(r.m.value[:0], below)
	if string(value) != string(stored) || r.m.staged.find(key) != nil {
		r.m.staged.put(key, stored, value)
	}
}

// checkTotal refuses new sums of a tree that are beyond its bounds. A total that is already beyond
// a bound may move towards it. So a capture always passes: it was counted while it was pending.
func (r *run) checkTotal(t *tree, after *journal.Total) error {
	// r.ceilings covers all accounts, except in a rehearsal for a limited reader (see
	// Rehearsal.Add).
	if !t.bounded || t.internal || !r.ceilings.Covers(t.name) {
		return nil
	}
	b := t.bounds
	if t.forced && b.Kind.DebitsRaise() {
		b.HasMax = false
	} else if t.forced {
		b.HasMin = false
	}
	e := excess{root: t.name, currency: t.currency, whose: "its"}
	e.below = t.movedBelow || !isZeroTotal(&t.below)
	if !e.find(&b, after, &t.total) {
		return nil
	}
	if !r.scope.Covers(t.name) {
		return refuse(e.code(),
			"a limit of an account outside the sender's scope stops the payment")
	}
	return r.refuseBeyond(e.code(), &e)
}

// checkAbove refuses a payment that the status of an account above the given one forbids. t is the
// tree of the account, and pays is false if the account only receives.
func (r *run) checkAbove(t *tree, account string, pays bool) error {
	for ; t != nil; t = t.up {
		switch {
		case t.name == account, t.status.Allows(pays && !t.forced):
		case !r.scope.Covers(t.name):
			return refuse(juno.CodeStatus, "the status of an account outside the sender's scope "+
				"stops the payment")
		default:
			return refuse(juno.CodeStatus, "account %s is %s, which includes %s", t.name, t.status,
				account)
		}
	}
	return nil
}

// noteInternal exempts from their bounds the trees within which a pending entry would stay. Its
// debits count against one bound and its credits against the other, although no capture can change
// the total.
func (r *run) noteInternal(postings []journal.Posting) {
	for i := 0; r.readTrees && i < len(r.m.trees.moved); i++ {
		t := r.m.trees.moved[i]
		t.internal = true
		for _, p := range postings {
			if p.Currency == t.currency && !journal.InTree(t.name, p.Account) {
				t.internal = false
			}
		}
	}
}

// excess describes a total that is beyond a bound.
type excess struct {
	root, currency string
	// whose precedes the word of the bound in the refusal.
	whose string
	// below is true if the total includes other accounts than the root.
	below bool

	// find fills in the remaining fields. word is journal.Min or journal.Max.
	word         string
	bound, total juno.Amount
	pending      bool
}

// find reports whether sums are beyond a bound, in the worst case of their pending entries. If
// before is not nil, they must also be further beyond it than those earlier sums were.
func (e *excess) find(b *journal.Bounds, sums, before *journal.Total) bool {
	for _, isMax := range [...]bool{false, true} {
		word, bound, has, outward := journal.Min, b.Min, b.HasMin, -1
		if isMax {
			word, bound, has, outward = journal.Max, b.Max, b.HasMax, 1
		}
		if !has {
			continue
		}
		total := extreme(b.Kind, sums, isMax)
		if total.Cmp(bound) == outward &&
			(before == nil || total.Cmp(extreme(b.Kind, before, isMax)) == outward) {
			e.word, e.bound, e.total = word, bound, total
			e.pending = !total.Equal(b.Kind.Book(sums.Balance))
			return true
		}
	}
	return false
}

// extreme returns the highest or the lowest total that the pending entries can lead to, in the sign
// of a kind.
func extreme(kind journal.Kind, sums *journal.Total, highest bool) juno.Amount {
	if highest == kind.DebitsRaise() {
		return kind.Book(available(sums.Balance, &sums.Held))
	}
	return kind.Book(expected(sums.Balance, &sums.Held))
}

// code returns the code with which a setting refuses the excess.
func (e *excess) code() juno.Code {
	if e.word == journal.Max {
		return juno.CodeCeiling
	}
	return juno.CodeFunds
}

func (r *run) refuseBeyond(code juno.Code, e *excess) error {
	with, side := "", "below"
	switch {
	case e.below && e.pending:
		with = " with the accounts below it and what is pending"
	case e.below:
		with = " with the accounts below it"
	case e.pending:
		with = " with what is pending"
	}
	if e.word == journal.Max {
		side = "above"
	}
	return r.refuseIn(e.currency, code, "%s would hold %s %s%s, %s %s %s of %s", e.root, e.total,
		e.currency, with, side, e.whose, e.word, e.bound)
}

// checkOverdraft is checkFloor for an account whose bounds replace its floor. The account's own
// balance must stay within them too, whatever the accounts below it hold.
func (r *run) checkOverdraft(c *balanceChange, b *journal.Bounds) error {
	if lowest, ok := b.Lowest(); !ok || available(c.after, c.held).Cmp(lowest) >= 0 {
		return nil
	}
	sums := journal.Total{Balance: c.after}
	if c.held != nil {
		sums.Debits = c.held.Debits
	}
	b.HasMin, b.HasMax = !b.Kind.DebitsRaise(), b.Kind.DebitsRaise()
	e := excess{root: c.account, currency: c.currency, whose: "its"}
	e.find(b, &sums, nil)
	return r.refuseBeyond(e.code(), &e)
}
