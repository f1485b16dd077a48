package embedded

import (
	"time"

	"juno"
	"juno/datadir"
	"juno/db/state"
)

// dueBy reports whether a deadline up to a time may not be worked off yet.
func (l *Ledger) dueBy(t juno.Millis) bool {
	at, pending := l.db().Due()
	return pending && at <= t
}

// Overdue reports whether a ledger from [OpenReader] has pending entries past their deadline that
// [Open] would expire or capture. It is false for a cluster's node and for a halted ledger.
func (l *Ledger) Overdue() (bool, error) {
	now := max(juno.Millis(time.Now().UnixMilli()), l.Head().Time)
	if l.reader == nil || !l.dueBy(now) || l.settings.Engine != datadir.OwnEngine {
		return false, nil
	}
	if m := l.Membership(); len(m.Voters) > 1 || m.Voters[0].ID != l.id {
		return false, nil
	}
	prefix, err := state.LoadPrefix(l.db().State())
	if err != nil {
		return false, err
	}
	return !prefix.Mode().Halted, nil
}
