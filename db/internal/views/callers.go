package views

import (
	"juno"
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

// calledEntries returns a superset of the entries of a range that name a caller. That leaves out
// the history from before the ledger had rules that know callers.
func (v *View) calledEntries(in span) (spans, error) {
	rules, err := state.Rules(v.l.store.StateAt(min(in.to-1, v.at)))
	if rules < juno.RulesShares {
		return nil, err
	}
	return spans{in}, err
}

// callerRows is commandRows for the commands that name a caller.
func callerRows(rows []sql.CommandRow, e *decoded) ([]sql.CommandRow, error) {
	if e.caller == "" {
		return rows, nil
	}
	return commandRows(rows, e)
}
