package state

import (
	"cmp"
	"slices"

	"juno"
	"juno/internal/command/effects"
	"juno/internal/command/journal"
	"juno/internal/command/payment"
)

// reverse executes a Reverse, the i-th statement.
func (j *journalRun) reverse(i int, st *effects.Applied) (err error) {
	name := st.Entry.Reverses
	if st.Entry.Postings, err = j.reversed(name, &st.Entry); err != nil {
		return err
	}
	for _, p := range st.Entry.Postings {
		if reserved(p.Account) && (!j.unified() || payment.CheckAccount(p.Account, "") != nil) {
			return refuse(juno.CodeReserved, "%q cannot be reversed: it moved money of %s, "+
				"which only a program can move back", name, p.Account)
		}
	}
	for _, p := range st.Entry.Postings { // they come from the state, so the refusal names none
		if !j.scope.Covers(p.Account) && (p.Debit || !j.unified()) {
			return refuse(juno.CodeAuth, "%q has postings outside the sender's scope", name)
		}
	}
	j.chargeReversal(st.Entry.Postings)
	if err := j.record(i, st.Recorded()); err != nil {
		return err
	}
	return j.post(st.Entry.Postings)
}

// reversed notes in the reference of an entry what e takes back of it, and returns those postings
// with debit and credit swapped.
func (j *journalRun) reversed(name string, e *journal.Entry) ([]journal.Posting, error) {
	ref, before, err := j.reference(name)
	switch {
	case err != nil:
		return nil, err
	case ref == nil:
		return nil, refuse(juno.CodeReference, "%s has no entry with the reference %q", j.client,
			name)
	case ref.ReversedBy != 0:
		return nil, j.refuseReversed(name, ref.ReversedBy)
	}
	if err := j.checkUncontracted(name, ref); err != nil {
		return nil, err
	}
	if len(ref.Reversible())+len(ref.Members) == 0 {
		return nil, j.refuseIrreversible(name)
	}
	var postings []journal.Posting
	if !e.HasPart() {
		postings, err = j.reverseRest(name, ref)
	} else if err = j.chargeElement(before); err == nil {
		postings, err = j.reversePart(name, ref, e)
	}
	if err == nil {
		j.rewriteReference(name, j.client, before, ref)
	}
	return postings, err
}

func (j *journalRun) refuseReversed(name string, by juno.Index) *Refusal {
	if by == j.entry.Index {
		return refuse(juno.CodeReversed, "%q was reversed earlier in the group", name)
	}
	return refuse(juno.CodeReversed, "%q was reversed by entry %d", name, by)
}

func (j *journalRun) refuseIrreversible(name string) error {
	if j.unified() {
		p, err := j.pendingEntry(journal.Name{Reference: name, Client: j.client})
		if err != nil {
			return err
		}
		if p != nil {
			return refuse(juno.CodeNoEntry, "%q is a pending entry, which moved no money itself; "+
				"a Capture is reversed by its own ref, if it has one", name)
		}
	}
	return refuse(juno.CodeReference, "%q has no postings to reverse: it moved no money, or it is "+
		"a group that is too large or from before rules version %d", name, juno.RulesAtomic)
}

// reverseRest takes back all that is left of an entry, or of a group and its members.
func (j *journalRun) reverseRest(name string, ref *journal.Reference) ([]journal.Posting, error) {
	all := j.takeBack(ref)
	for _, name := range ref.Members {
		member, before, err := j.reference(name)
		if err == nil {
			err = j.chargeElement(before)
		}
		if err != nil {
			return nil, err
		}
		if member.ReversedBy == 0 {
			all = append(all, j.takeBack(member)...)
			j.rewriteReference(name, j.client, before, member)
		}
	}
	if len(all) == 0 {
		return nil, refuse(juno.CodeReversed, "every entry of the group %q was reversed", name)
	}
	return all, nil
}

// takeBack marks an entry as reversed, and returns what was left of it, swapped.
func (j *journalRun) takeBack(ref *journal.Reference) []journal.Posting {
	left := swapped(ref.Reversible())
	if len(ref.Left) > 0 {
		left = journal.WithoutZeros(left)
	}
	ref.ReversedBy, ref.Left = j.entry.Index, nil
	return left
}

// reversePart takes back the part of an entry that e gives.
func (j *journalRun) reversePart(
	name string, ref *journal.Reference, e *journal.Entry,
) ([]journal.Posting, error) {
	if len(ref.Postings) == 0 { // a part could pair accounts of different entries
		return nil, refuse(juno.CodeAmount, "%q is a group: reverse it whole, or a part of one "+
			"of its entries by the reference of that", name)
	}
	j.cost += int64(scannedCost * len(ref.Reversible()))
	left, err := journal.Summed(swapped(ref.Reversible()))
	if err != nil {
		return nil, refuseSum
	}
	part, err := j.partOf(name, left, e)
	if err == nil {
		err = deduct(name, left, part, "left")
	}
	if ref.Left = swapped(left); journal.AllZero(left) {
		ref.ReversedBy, ref.Left = j.entry.Index, nil
	}
	return journal.WithoutZeros(part), err
}

func swapped(postings []journal.Posting) []journal.Posting {
	postings = slices.Clone(postings)
	for i := range postings {
		postings[i].Debit = !postings[i].Debit
	}
	return postings
}

// keepGroup stores under the reference of a group what its reversal needs. A statement with a
// reference is only named, so that it is reversed once, alone or with the group.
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
		if effects.RefundsWithin(j.fx.statements, e.Place) {
			continue
		}
		if e.Reference != "" && e.PostingCount() > 0 {
			ref.Members = append(ref.Members, e.Reference)
			continue
		}
		for l := range e.Postings() {
			ref.Left = append(ref.Left, l.Posting)
		}
	}
	if latest != j.today() {
		ref.Date = latest
	}
	// A group that is too large for this applies all the same, and its value still has room.
	if len(journal.AppendReference(nil, ref))+len(j.value)+len(j.notice)+8 <= referenceBytesMax {
		j.rewriteReference(j.parsed.Reference, j.client, before, ref)
	}
	return nil
}
