package state

import (
	"cmp"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/internal/command/journal"
	"juno/internal/command/payment"
)

// reverse executes a Reverse, the i-th statement. It books the postings of an earlier journal entry
// with debits and credits exchanged: all that is left of them, or the part that the statement
// gives.
func (j *journalRun) reverse(i int, st *effects.Applied) error {
	e := &st.Entry
	name := cmp.Or(e.Reverses, e.ReversesID)
	original, err := j.findReversed(st)
	if err != nil {
		return err
	}
	if err := j.checkReversible(name, original); err != nil {
		return err
	}
	if j.progress.follows(juno.RulesHold) {
		st.Refunded = original.name
	}
	if err := j.inheritDate(st); err != nil {
		return err
	}
	if e.HasPart() {
		e.Postings, err = j.reversePart(i, name, original, e)
	} else {
		e.Postings, err = j.reverseRest(i, name, original)
	}
	if err != nil {
		return err
	}
	for _, p := range e.Postings {
		// Under juno.RulesJournal a reversal may name no reserved account. Later rules allow the
		// ones that an ordinary payment may name.
		if reserved(p.Account) && (!j.unified() || payment.CheckAccount(p.Account, "") != nil) {
			if j.hides(original) {
				return concealed(juno.CodeReserved)
			}
			return refuse(juno.CodeReserved, "%q cannot be reversed: it moved money of %s, "+
				"which only a program can move back", name, p.Account)
		}
	}
	if err := j.checkReversalScope(name, e.Postings); err != nil {
		return err
	}
	// Only a debit needs anybody's authority. Without one, any client could reverse this entry.
	if !j.owns(original.name.Client) && !slices.ContainsFunc(e.Postings, isDebit) &&
		j.progress.follows(juno.RulesParties) {
		return refuse(juno.CodeAuth, "%q is the entry of another client, so its reversal must "+
			"debit an account", name)
	}
	j.chargeReversal(e.Postings)
	if err := j.record(i, st.Recorded()); err != nil {
		return err
	}
	if e.Force {
		return j.payForced(e.Postings)
	}
	return j.post(e.Postings)
}

func isDebit(p journal.Posting) bool { return p.Debit }

// checkReversalScope refuses postings outside the sender's scope. The postings may come from the
// state, so the refusal does not name them.
func (j *journalRun) checkReversalScope(name string, postings []journal.Posting) error {
	for _, p := range postings {
		// Later rules restrict only the debits. Under juno.RulesJournal the credits must be in the
		// scope too.
		if allowed, err := j.scopeAllows(&p); err != nil {
			return err
		} else if !allowed || !j.unified() && !j.scope.Covers(p.Account) {
			return refuse(juno.CodeAuth, "%q has postings outside the sender's scope", name)
		}
	}
	return nil
}

// hides reports whether a journal entry may have postings that the sender must not know of.
func (j *journalRun) hides(e *storedEntry) bool {
	return j.scope.Limited() && !j.owns(e.name.Client)
}

// codeNoEntry returns the error code of a Reverse that finds nothing to reverse.
func (j *journalRun) codeNoEntry() juno.Code {
	if j.progress.follows(juno.RulesHold) {
		return juno.CodeNoEntry
	}
	return juno.CodeReference
}

// checkReversible refuses an entry that is already reversed, whose refunds a contract counts
// (journal_contracted.go), or that has no postings to reverse.
func (j *journalRun) checkReversible(name string, e *storedEntry) error {
	if e.ReversedBy != 0 {
		return j.refuseReversed(name, e)
	}
	if err := j.checkUncontracted(name, e.Reference); err != nil {
		return err
	}
	if len(e.Reversible())+len(e.Members) == 0 {
		return j.refuseIrreversible(name, e.name)
	}
	return nil
}

func (j *journalRun) refuseReversed(name string, e *storedEntry) *Refusal {
	if e.ReversedBy == j.entry.Index {
		return refuse(juno.CodeReversed, "%q was reversed earlier in the group", name)
	}
	key := journal.AppendReferenceKey(nil, e.name.Reference, e.name.Client)
	return refuse(juno.CodeReversed, "%q was reversed by %s", name, j.writerOf(key, e.ReversedBy))
}

// refuseIrreversible returns the refusal of a reference that has no postings to reverse.
func (j *journalRun) refuseIrreversible(name string, q journal.Name) error {
	if j.unified() {
		p, err := j.pendingEntry(q)
		if err != nil {
			return err
		}
		if p != nil {
			return refuse(juno.CodeNoEntry, "%q is a pending entry, which moved no money itself; "+
				"a Capture is reversed by its own ref, if it has one", name)
		}
	}
	return refuse(j.codeNoEntry(), "%q has no postings to reverse: it moved no money, or it is "+
		"a group that is too large or from before rules version %d", name, juno.RulesAtomic)
}

// reverseRest takes back all that is left of a journal entry, or of a group and its members. It
// returns the postings of the Reverse, which is the i-th statement.
func (j *journalRun) reverseRest(i int, name string, e *storedEntry) ([]journal.Posting, error) {
	own := e.rest()
	all := swapped(own)
	j.noteRefund(i, e.name, 0, len(all))
	for _, reference := range e.Members {
		member, err := j.linkedEntry(journal.Name{Reference: reference, Client: e.name.Client})
		switch {
		case err != nil:
			return nil, err
		case member.ReversedBy != 0:
			continue
		case len(member.Postings) == 0 && journal.VisibleName(reference) == "":
			// keepByID has dropped the postings of this member, because they were too large.
			return nil, j.refuseIrreversible(name, e.name)
		}
		rest := member.rest()
		j.noteRefund(i, member.name, len(all), len(all)+len(rest))
		all = append(all, swapped(rest)...)
		if err := j.takeBack(member, rest, nil); err != nil {
			return nil, err
		}
	}
	if len(all) == 0 {
		return nil, refuse(juno.CodeReversed, "every entry of the group %q was reversed", name)
	}
	return all, j.takeBack(e, own, nil)
}

// reversePart takes back the part of a journal entry that the i-th statement gives. It returns the
// postings of that statement.
func (j *journalRun) reversePart(
	i int, name string, e *storedEntry, given *journal.Entry,
) ([]journal.Posting, error) {
	if err := j.chargeElement(e.before); err != nil {
		return nil, err
	}
	// This is a group, and a part of it could pair accounts of different journal entries.
	if len(e.Postings) == 0 {
		return nil, refuse(juno.CodeAmount, "%q is a group: reverse it whole, or a part of one "+
			"of its entries by the reference of that", name)
	}
	if err := j.checkReversalScope(name, given.Postings); err != nil && j.hides(e) {
		// Refuse now. Otherwise a refusal for too large an amount could reveal the amount of a
		// hidden debit.
		return nil, err
	}
	j.cost += int64(scannedCost * len(e.Reversible()))
	left, err := journal.Summed(swapped(e.Reversible()))
	if err != nil {
		return nil, refuseSum
	}
	// For the same reason, first check every account that prorata may debit.
	if given.Prorata {
		if err := j.checkReversalScope(name, journal.WithoutZeros(left)); err != nil {
			return nil, err
		}
	}
	// Even the sender's own entry may have amounts that it has not seen, as a capture does.
	of := &earlierEntry{name: name, sides: left, state: "left", proportions: e.proportions(left)}
	part, err := j.partOf(of, given)
	if err != nil {
		return nil, err
	}
	e.Weights = of.weights
	if err := j.deduct(name, left, part, "left"); err != nil {
		// The refusal of deduct quotes an amount that is left. With two postings, that is an amount
		// which the sender can see. With more, it may be a hidden one.
		if j.hides(e) && len(left) > 2 {
			return nil, refuse(juno.CodeExcess, "a posting is more than is left of %q", name)
		}
		return nil, err
	}
	lines := j.linesOf(part, given)
	j.noteRefund(i, e.name, 0, len(lines))
	return lines, j.takeBack(e, swapped(lines), swapped(left))
}

// swapped returns a copy of postings with debits and credits exchanged.
func swapped(postings []journal.Posting) []journal.Posting {
	postings = slices.Clone(postings)
	for i := range postings {
		postings[i].Debit = !postings[i].Debit
	}
	return postings
}

// keepGroup stores under the reference of a group what a reversal of the group needs. A statement
// that is stored under a name of its own is only listed as a member, so that it can be reversed
// only once, alone or with the group. The postings of the other statements are stored with the
// group.
func (j *journalRun) keepGroup() error {
	if j.parsed.Reference == "" || !j.unified() {
		return nil
	}
	ref, before, err := j.reference(j.parsed.Reference)
	if err != nil {
		return err
	}
	var latest journal.Date
	for _, e := range j.fx.movements.Of(j.fx.statements) {
		ref.Contracted = ref.Contracted || isContracted(&j.fx.statements[e.Place])
		latest = max(latest, cmp.Or(e.Date, j.today()))
		// A refund of an earlier statement of this group has already lowered what is left of that
		// statement, so a reversal of the group leaves it out.
		if effects.RefundsWithin(j.fx.statements, e.Place, j.client) {
			continue
		}
		name := e.Reference
		if j.progress.follows(juno.RulesHold) {
			name = j.fx.statements[e.Place].StoredName()
		}
		if name != "" && e.PostingCount() > 0 {
			ref.Members = append(ref.Members, name)
			continue
		}
		for _, of := range j.refunds[e.Place] {
			of.From, of.To = of.From+len(ref.Left), of.To+len(ref.Left)
			ref.Refunds = append(ref.Refunds, of)
		}
		for l := range e.Postings() {
			ref.Left = append(ref.Left, l.Posting)
		}
	}
	if latest != j.today() {
		ref.Date = latest
	}
	// A group that is too large to store applies all the same, but cannot be reversed as a whole.
	// The test leaves space for the value and the notice that keepValue adds, with 8 bytes for
	// their encoding.
	if len(journal.AppendReference(nil, ref))+len(j.value)+len(j.notice)+8 <= referenceBytesMax {
		j.rewriteReference(j.parsed.Reference, j.client, before, ref)
	}
	return nil
}
