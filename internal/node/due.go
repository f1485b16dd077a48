package node

import (
	"context"
	"time"

	"juno"
	"juno/datadir"
	"juno/db/state"
	"juno/internal/directory/copymark"
)

// dueBy reports whether a pending entry may have to be ended at or before the time t. It is false
// while deadlines are held, or hidden by machine.Due.
func (l *Ledger) dueBy(t juno.Millis) bool {
	at, pending := machine{l}.Due()
	return pending && at <= t
}

// Overdue reports whether a ledger from [OpenReader] has pending entries past their deadline that
// [Open] would expire or capture. It is false for a cluster's node, for a halted ledger, and while
// deadlines are held.
func (l *Ledger) Overdue() (overdue bool, err error) {
	err = l.rehearseDeadlines(func(writes []state.Write) bool {
		overdue = len(writes) > 0
		return !overdue
	})
	return overdue, err
}

// rehearseDeadlines calls visit with the writes of each entry that Open would append now to end
// overdue pending entries, until visit returns false. It changes nothing. It visits nothing unless
// the ledger is a reader of the only voter's directory, on Juno's own engine, and not halted.
func (l *Ledger) rehearseDeadlines(visit func([]state.Write) bool) error {
	head := l.Head()
	now := max(juno.Millis(time.Now().UnixMilli()), head.Time)
	if l.reader == nil || !l.dueBy(now) || l.settings.Engine != datadir.OwnEngine {
		return nil
	}
	if m := l.Membership(); len(m.Voters) > 1 || m.Voters[0].ID != l.id {
		return nil
	}
	if halted, _, err := l.Halted(context.Background()); halted || err != nil {
		return err
	}
	// These entries have no sender, so the rehearsal needs no real key and no commands.
	h, err := state.NewMachine().Rehearse(l.db().State(), &juno.KeyRecord{}, 0)
	if err != nil {
		return err
	}
	// The caller may keep the values of the writes.
	h.ForReading()
	// A node appends a term start first, and then no-op entries while deadlines are due. Execute
	// refuses a no-op entry when nothing more is due, which ends the loop.
	for index, kind := head.Index+1, juno.EntryTermStart; ; index, kind = index+1, juno.EntryNoop {
		result, err := h.Execute(&juno.Entry{Index: index, Time: now, Type: kind}, nil)
		if err != nil || result.Status != juno.StatusOK || !visit(h.Writes()) {
			return err
		}
	}
}

// stateAfterDeadlines is the committed state with the writes of rehearseDeadlines on top. It is the
// state that the next Hopper program would see. Programs scan only the rows of contracts, which no
// deadline changes, so Scan reads the committed state.
type stateAfterDeadlines struct {
	state.View
	// changed has the new values by key, and err is the error of the rehearsal.
	changed map[string][]byte
	err     error
}

func (l *Ledger) stateAfterDeadlines() state.View {
	s := &stateAfterDeadlines{View: l.db().State(), changed: map[string][]byte{}}
	s.err = l.rehearseDeadlines(func(writes []state.Write) bool {
		for _, w := range writes {
			s.changed[string(w.Key)] = w.After
		}
		return true
	})
	return s
}

// Get implements state.View.
func (s *stateAfterDeadlines) Get(key []byte) ([]byte, error) {
	if value, ok := s.changed[string(key)]; ok || s.err != nil {
		return value, s.err
	}
	return s.View.Get(key)
}

// overdueHint returns advice for an entry that queries may show before the log has it, because its
// deadline has passed while no node ran. Otherwise it returns "". A copy gets no advice, because
// its queries show no such entry, and a write would fork the ledger.
func (l *Ledger) overdueHint(index juno.Index) string {
	if index <= l.Head().Index || copymark.IsSet(l.fsys, l.dir.Path) {
		return ""
	}
	if overdue, err := l.Overdue(); err != nil || !overdue {
		return ""
	}
	return "; deadlines of pending entries have passed, and the log does not have their outcome " +
		"yet. To record it, " + internals{l}.OverdueRemedy()
}
