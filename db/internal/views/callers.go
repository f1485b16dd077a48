package views

import (
	"bytes"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/journal"
)

// cutAuthority moves the clauses by, plain and within of a journal command from its text to
// e.authority.
func (d *decoder) cutAuthority(e *decoded) error {
	a, rest := journal.CutAuthority(juno.RulesVersion(), e.command.Text)
	if a == (journal.Authority{}) {
		return nil
	}
	needs := uint8(juno.RulesShares)
	if a.Delegated() {
		needs = juno.RulesControls
	}
	// Earlier rules have refused a clause. A gateway of that time has signed it for anybody, so it
	// means nothing.
	if d.rules < needs || e.Index < d.rulesFrom {
		rules, err := state.Rules(d.l.store.StateAt(e.Index))
		if err != nil {
			return err
		}
		d.rules, d.rulesFrom = rules, e.Index
		a, rest = journal.CutAuthority(rules, e.command.Text)
	}
	e.authority, e.command.Text = a, rest
	return nil
}

// hasAuthority reports whether an entry is a journal command with the clause by, plain or within.
func hasAuthority(e *juno.Entry) bool {
	has := func(word string) bool { return bytes.Contains(e.Payload, []byte(word)) }
	if e.Type != juno.EntryCommand || !has("plain") && !has("by") && !has("within") {
		return false
	}
	c, malformed := juno.ParseCommand(e.Payload)
	if malformed != nil || c.Language != juno.LanguageJournal {
		return false
	}
	a, _ := journal.CutAuthority(juno.RulesVersion(), c.Text)
	return a != journal.Authority{}
}

// calledEntries returns a superset of the entries of a range that have a journal.Authority.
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

// callerRows is commandRows for the commands that have a journal.Authority.
func callerRows(rows []sql.CommandRow, e *decoded) ([]sql.CommandRow, error) {
	if e.authority == (journal.Authority{}) {
		return rows, nil
	}
	return commandRows(rows, e)
}
