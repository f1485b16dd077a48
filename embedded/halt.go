package embedded

import (
	"context"

	"juno/db/state"
	"juno/internal/storage/copymark"
	"juno/internal/storage/halt"
)

// Halted reports whether administrators have halted the ledger, and the number of their newest
// halt or resume. It reads the directory, so it also answers for a stopped node and for a copy.
func (l *Ledger) Halted(ctx context.Context) (halted bool, number uint64, err error) {
	var logged state.Mode
	if !l.logOnly() {
		logged, err = l.db().Mode(ctx)
	}
	s := halt.InDirectory(l.fsys, l.dir.Path, l.log.wal()).
		Or(halt.State{Number: logged.Nonce, Halted: logged.Halted})
	return s.Halted, s.Number, err
}

// inheritHalt stores the halt that a copy's mark or its archive records, before the first start
// removes the mark. A ledger without administrators was never halted.
func (l *Ledger) inheritHalt(prefix *state.Prefix) error {
	members := prefix.Config()
	if !copymark.IsSet(l.fsys, l.dir.Path) || members.AdminThreshold == 0 {
		return nil
	}
	logged := halt.State{Number: prefix.Mode().Nonce}
	s := logged.Or(halt.InDirectory(l.fsys, l.dir.Path, l.log.wal())).Or(l.guard.Last().Halt)
	return s.Store(l.log.wal(), members.Epoch)
}
