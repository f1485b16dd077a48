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

// inheritHalt stores a halt that the log lacks. A copy's mark has it until the first start. The
// archive has it for a volume that was put back, which nothing tells from the original.
func (l *Ledger) inheritHalt(prefix *state.Prefix) error {
	members := prefix.Config()
	if members.AdminThreshold == 0 || !l.log.ownEngine { // other engines log their halts
		return nil
	}
	logged := halt.State{Number: prefix.Mode().Nonce}
	s := logged.Or(halt.InDirectory(l.fsys, l.dir.Path, l.log.wal()))
	if copymark.IsSet(l.fsys, l.dir.Path) {
		s = s.Or(l.guard.Last().Halt)
	}
	s = s.Or(halt.InSetting(l.derived.ctx, l.settings.Archive, l.cluster))
	return s.Store(l.log.wal(), members.Epoch)
}
