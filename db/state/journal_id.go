package state

import (
	"juno"
	"juno/internal/command/journal"
)

// claimID records the id of the i-th statement, if it has one, and refuses one that is in use.
func (j *journalRun) claimID(i int, id string) error {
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
		j.m.staged.put(key, nil, journal.AppendIDUse(j.m.value[:0], use))
		return nil
	}
	// The first use may be another client's, so the refusal does not say where it is.
	return refuse(juno.CodeID, "the id %q is in use", id)
}
