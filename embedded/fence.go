package embedded

import (
	"bytes"
	"strings"

	"juno"
	"juno/db/state"
	"juno/snapshot"
	"juno/wal"
)

// A release that does not know the rules of a ledger would replay its log to other balances. The
// log is fenced (wal.Log.Fence) so that such a release refuses it: when it is created for a genesis
// with new rules, before an entry that raises them, and when a state that has them is opened.

// fenceBefore fences a log if one of the entries that are about to be appended may raise the rules.
func fenceBefore(log *wal.Log, g *juno.Genesis, entries []juno.Entry) error {
	if log.Fenced() {
		return nil
	}
	for i := range entries {
		if raisesRules(g, &entries[i]) {
			return log.Fence()
		}
	}
	return nil
}

// raisesRules reports whether an entry is an upgrade, or enables contracts where the genesis has
// none. Whether its signer may do so is known only when it is executed, which is too late.
func raisesRules(g *juno.Genesis, e *juno.Entry) bool {
	switch {
	case e.Type == juno.EntryMode:
		m, err := juno.ParseModeChange(e.Payload)
		return err == nil && m.Rules != 0
	case e.Type == juno.EntryCommand && g.Contracts == 0 &&
		bytes.Contains(e.Payload, []byte(juno.VerbContracts)):
		c, err := juno.ParseCommand(e.Payload)
		return err == nil && strings.Trim(c.Text, juno.Blanks) == juno.VerbContracts
	}
	return false
}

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
