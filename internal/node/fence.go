package node

import (
	"bytes"

	"juno"
	"juno/db/state"
	"juno/snapshot"
)

// A release that does not know the rules of a ledger would replay its log to other balances. So the
// log is marked with wal.Log.Fence, which makes such a release refuse it. That happens when the log
// is created for a genesis with new rules, before an entry that raises the rules version, and when
// a state with raised rules is opened. This fence has nothing to do with the fencing of a replaced
// primary (guard.go).

// fenceForState fences the log if the state has another rules version than the genesis, or if the
// log's options ask for a fence. The entry that raised the version may not be in this log, or an
// earlier release may have appended it without fencing the log.
func (l *Ledger) fenceForState() error {
	rules, err := state.Rules(l.db().State())
	if err != nil || rules == l.dir.Genesis.Contracts && !l.log.options.Fenced {
		return err
	}
	return l.log.wal().Fence()
}

// showsRaisedRules reports whether one element of a snapshot shows that the log needs the fence. An
// import uses it, because it sees the state only element by element. Two elements can show it: the
// progress record and the parameter that holds the rules version.
func showsRaisedRules(g *juno.Genesis, e snapshot.Element) bool {
	if state.KindOf(e.Key) == state.KindProgress {
		progress, _ := state.ParseProgress(e.Value) // the audit reports a bad one
		// The progress record shows whether the ledger has juno.RulesJournal or later rules.
		return progress.Journal()
	}
	// A ledger that began with rules version 0 has this parameter only if an entry has raised the
	// version.
	return g.Contracts == 0 && bytes.Equal(e.Key, state.AppendParamKey(nil, state.ParamContracts))
}
