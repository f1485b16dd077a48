package views

import (
	"bytes"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/journal"
)

// cutCaller moves the clause "by" of a journal command from its text to e.caller.
func (d *decoder) cutCaller(e *decoded) error {
	caller, rest := journal.CutCaller(e.command.Text)
	if caller == "" {
		return nil
	}
	// Earlier rules have refused the clause. A gateway of that time has signed it for anybody, so
	// the name means nothing.
	if d.callersFrom == 0 || e.Index < d.callersFrom {
		rules, err := state.Rules(d.l.store.StateAt(e.Index))
		if rules < juno.RulesShares || err != nil {
			return err
		}
		d.callersFrom = e.Index
	}
	e.caller, e.command.Text = caller, rest
	return nil
}

var callerWord = []byte("by")

// namesCaller reports whether an entry is a journal command with the clause "by".
func namesCaller(e *juno.Entry) bool {
	if e.Type != juno.EntryCommand || !bytes.Contains(e.Payload, callerWord) {
		return false
	}
	c, malformed := juno.ParseCommand(e.Payload)
	if malformed != nil || c.Language != juno.LanguageJournal {
		return false
	}
	caller, _ := journal.CutCaller(c.Text)
	return caller != ""
}

// calledEntries returns a superset of the entries of a range that name a caller.
func (v *View) calledEntries(in span) (spans, error) {
	indexed, err := v.indexedUnderShares()
	if err != nil {
		return nil, err
	}
	// The entries before the index need not be read if their rules know no callers.
	if end := min(in.to, indexed.from); in.from < end {
		rules, _, err := v.rulesAt(end - 1)
		if err != nil {
			return nil, err
		}
		if rules < juno.RulesShares {
			in.from = end
		}
	}
	if in.from == in.to {
		return nil, nil
	}
	return v.rareEntries(store.IndexPrefix(store.IndexCalled), indexed.from, in)
}

// callerRows is commandRows for the commands that name a caller.
func callerRows(rows []sql.CommandRow, e *decoded) ([]sql.CommandRow, error) {
	if e.caller == "" {
		return rows, nil
	}
	return commandRows(rows, e)
}
