package state

import (
	"cmp"

	"juno"
	"juno/db/effects"
	"juno/internal/command/journal"
)

// claimID records the payment id of the i-th statement, if it has one. It refuses an id that is in
// use. Since juno.RulesHold the record also identifies the stored statement, so that Reverse can
// find it by the id.
func (j *journalRun) claimID(i int, st *effects.Applied) error {
	id := st.Entry.ID
	if id == "" {
		return nil
	}
	key := journal.AppendIDKey(j.m.key[:0], id)
	value, err := j.view.Get(key)
	if err != nil {
		return err
	}
	if value == nil {
		use := journal.IDUse{Index: j.entry.Index, Statement: i}
		if j.progress.follows(juno.RulesHold) {
			use.Reference, use.Client = cmp.Or(st.Entry.Reference, st.Stored), j.client
		}
		j.m.staged.put(key, nil, journal.AppendIDUse(j.m.value[:0], use))
		return nil
	}
	// The first use may be another client's, so the refusal does not tell where it is.
	return refuse(juno.CodeID, "the id %q is in use", id)
}

// keepByID stores the i-th statement, which has no reference, so that a Reverse can find it by its
// id or through the pending entry that it captures. It stores nothing before juno.RulesHold, or if
// the statement has no stored name.
func (j *journalRun) keepByID(i int, st *effects.Applied) error {
	if st.StoredName() == "" || !j.progress.follows(juno.RulesHold) {
		return nil
	}
	ref := j.newReference(i, st)
	ref.Index, ref.Time = j.entry.Index, j.entry.Time
	for n := 0; n < len(st.Ops) && st.Verb == journal.Do; n++ {
		ref.Postings = effects.AppendPostings(ref.Postings, &st.Ops[n])
	}
	// A statement whose postings are too large to store applies all the same, but cannot be
	// reversed.
	if len(journal.AppendReference(j.m.value[:0], &ref)) > referenceBytesMax {
		ref.Postings, ref.Refunds = nil, nil
	}
	return j.writeReference(st.StoredName(), &ref)
}

// entryWithID returns the journal entry with an id, or nil. It finds only entries that were applied
// under juno.RulesHold or later rules.
func (j *journalRun) entryWithID(id string) (*storedEntry, error) {
	value, err := j.view.Get(journal.AppendIDKey(j.m.key[:0], id))
	if value == nil || err != nil {
		return nil, err
	}
	use, err := journal.ParseIDUse(value)
	if use.Client == "" || err != nil {
		return nil, err
	}
	// A statement that has neither a reference nor a capture name is stored under a name that is
	// made from its id.
	use.Reference = cmp.Or(use.Reference, journal.IDMark+id)
	return j.storedEntry(use.Name)
}
