package successor

import (
	"context"
	"errors"

	"juno/internal/admin/unpack"
	"juno/internal/archive/halt"
	"juno/internal/directory/copymark"
	"juno/internal/directory/recovery"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
)

// ModeOf returns the mode in which a successor after the best source should begin, according to all
// sources. A resume that is recorded only among a source's entries counts once Inspect has been
// called on that source.
func ModeOf(best *Source, all []*Source) recovery.Mode {
	mode := recovery.Mode{Halted: HaltOf(all).Halted}
	for _, s := range all {
		if s.Pos == best.Pos && s.notes.Rewound {
			mode.Rewound, mode.HoldDeadlines = true, mode.HoldDeadlines || s.notes.HoldDeadlines
		}
	}
	return mode
}

// HaltOf returns the newest halt or resume of some sources.
func HaltOf(all []*Source) (newest halt.State) {
	for _, s := range all {
		newest = newest.Or(s.halt)
	}
	return newest
}

// UnknownHalt returns why the ledger may be halted although HaltOf does not say so, or nil.
func UnknownHalt(best *Source, all []*Source) error {
	// Without administrators, nobody can have ordered a halt.
	if best.Members.AdminThreshold == 0 {
		return nil
	}
	cause := errors.New("every source is an export or a copy without the node's key, which need " +
		"not record a halt")
	for _, s := range all {
		if s.haltErr != nil {
			return s.haltErr
		} else if s.showsHalt() {
			cause = nil
		}
	}
	return cause
}

// showsHalt reports whether a source would have recorded a halt that is not in the log. An export
// would not, and neither would a copy that was restored from one or from a running cluster. Such a
// copy does not record its origin, so every restored copy without the node's key counts, unless it
// names an archive or ends at a chosen point in time.
func (s *Source) showsHalt() bool {
	dir := s.history.Dir
	if dir == nil {
		return s.history.Kind != salvage.Export
	}
	return !copymark.IsMarked(vfs.OS{}, dir.Path) || HasNodeKey(dir) || s.notes.Backup ||
		s.notes.Rewound || s.Archive != ""
}

// Inspect calls inspect with the committed state of a source. spare is as for unpack.With.
func (s *Source) Inspect(
	ctx context.Context, spare string, inspect func(*node.Ledger) error,
) error {
	o := node.ImportOptions{Open: node.Options{Lookup: unpack.Unlimited}}
	return unpack.With(ctx, s.history, o, spare, func(l *node.Ledger) error {
		// Only the number of a logged halt or resume is kept, so that it overrules older halts.
		// A logged halt needs no flag in the recovery, because the successor inherits it with
		// the entries.
		_, number, err := l.Halted(ctx) // a successor inherits a logged halt without being told
		if err != nil {
			return err
		}
		s.halt = s.halt.Or(halt.State{Number: number})
		return inspect(l)
	})
}
