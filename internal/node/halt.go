package node

import (
	"context"
	"fmt"

	"juno"
	"juno/db/state"
	"juno/internal/archive/halt"
)

// Halted reports whether administrators have halted the ledger, and the number of their newest
// halt or resume. It reads the directory, so it also answers for a stopped node and for a copy.
func (l *Ledger) Halted(ctx context.Context) (halted bool, number uint64, err error) {
	var logged state.Mode
	if !l.logOnly() {
		logged, err = l.db().Mode(ctx)
	}
	// A halt takes effect without a vote, and so before it is an entry of the log. The directory
	// may therefore have a newer one than the state. Or picks the one with the higher number, but
	// ignores a recovery's permanent halt in the state.
	s := halt.InDirectory(l.fsys, l.dir.Path, l.log.wal()).
		Or(halt.State{Number: logged.Nonce, Halted: logged.Halted})
	return s.Halted, s.Number, err
}

// inheritHalt keeps a ledger halted if its log lacks the halt, for example because the disk was
// rolled back. It lets the guard store that halt before the node starts; see
// takeover.Guard.InheritHalt.
func (l *Ledger) inheritHalt(prefix *state.Prefix) error {
	members := prefix.Config()
	// A ledger without administrators cannot be halted, and other engines log their halts.
	if members.AdminThreshold == 0 || !l.log.ownEngine {
		return nil
	}
	return l.guard.InheritHalt(l.derived.ctx, l.log.wal(), members, prefix.Mode().Nonce, l.warn)
}

// KeepHalt implements cluster.Log. It stores the signed order of a halt in a file, from which
// the archiver copies it to the archive. A failure is only a warning: the hard state still has the
// halt, and the archiver then records it without the signatures.
func (l *clusterLog) KeepHalt(order *juno.ModeChange) {
	s := halt.State{Number: order.Nonce, Halted: true, Order: string(order.Payload())}
	if err := halt.Note(l.options.FS, l.dir.Path, s); err != nil {
		l.warn(fmt.Sprintf("keep the order of the halt for the log and the archive: %v", err))
	}
}

// KeptHalt implements cluster.Log.
func (l *clusterLog) KeptHalt() *juno.ModeChange { return halt.Order(l.options.FS, l.dir.Path) }
