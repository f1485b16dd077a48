package embedded

import (
	"bytes"

	"juno"
	"juno/db/state"
	"juno/snapshot"
)

// A release that does not know the rules of a ledger would replay its log to other balances. The
// log is fenced (wal.Log.Fence) so that such a release refuses it: when it is created for a genesis
// with new rules, before an entry that raises them, and when a state that has them is opened.

// fenceForState fences a log that continues a state whose rules were raised, by entries that it
// does not hold or that an earlier release appended.
func (l *Ledger) fenceForState() error {
	rules, err := state.Rules(l.db().State())
	if err != nil || rules == l.dir.Genesis.Contracts && !l.log.options.Fenced {
		return err
	}
	return l.log.wal().Fence()
}

// showsRaisedRules is fenceForState's condition, for a state that is read element by element.
func showsRaisedRules(g *juno.Genesis, e snapshot.Element) bool {
	if state.KindOf(e.Key) == state.KindProgress {
		progress, _ := state.ParseProgress(e.Value) // the audit reports a bad one
		return progress.Journal()
	}
	return g.Contracts == 0 && bytes.Equal(e.Key, state.AppendParamKey(nil, state.ParamContracts))
}
