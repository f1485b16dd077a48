package successor

import (
	"context"
	"errors"
	"os"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/recovery"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/halt"
	"juno/objects"
	"juno/snapshot"
	"juno/vfs"
)

// ModeOf returns the mode in which the sources say that a successor after the best one should
// begin. It knows of a resume that only the entries have once their source is inspected.
func ModeOf(best *Source, all []*Source) recovery.Mode {
	mode, newest := recovery.Mode{}, halt.State{}
	for _, s := range all {
		newest = newest.Or(s.halt)
		if s.Pos == best.Pos && s.notes.Rewound {
			mode.Rewound, mode.HoldDeadlines = true, mode.HoldDeadlines || s.notes.HoldDeadlines
		}
	}
	mode.Halted = newest.Halted
	return mode
}

// HaltOf returns what a directory or an archive records of a ledger's halts. An export records
// nothing, and the reader of a source's entries reports its failures.
func HaltOf(ctx context.Context, source string, ledger juno.ClusterID) (s halt.State) {
	dir, err := datadir.Open(source)
	if err != nil {
		if store, err := objects.Open(source, vfs.OS{}); err == nil {
			s, _ = halt.InArchive(ctx, store, ledger)
		}
		return s
	}
	if dir.Genesis.ID() != ledger {
		return s
	}
	log, err := salvage.OpenLogEnd(dir)
	if err != nil {
		return s
	}
	defer log.Close()
	return halt.InDirectory(vfs.OS{}, dir.Path, log)
}

// Inspect calls inspect with the committed state of a source. An export or an archive is restored
// to a temporary directory for that.
func (s *Source) Inspect(ctx context.Context, inspect func(*embedded.Ledger) error) error {
	f := func(l *embedded.Ledger) error {
		_, number, err := l.Halted(ctx) // a successor inherits a logged halt without being told
		if err != nil {
			return err
		}
		s.halt = s.halt.Or(halt.State{Number: number})
		return inspect(l)
	}
	if _, err := datadir.Open(s.Source); err == nil {
		l, err := embedded.OpenReader(s.Source, embedded.Options{Context: ctx})
		if err != nil {
			return err
		}
		return errors.Join(f(l), l.Close())
	}
	scratch, err := os.MkdirTemp("", "juno-recover-")
	if err != nil {
		return err
	}
	o := embedded.ImportOptions{
		Prepare: func(l *embedded.Ledger) (*juno.ModeChange, error) { return nil, f(l) },
	}
	_, err = embedded.ImportFrom(ctx, scratch, o, func(to snapshot.Receiver) error {
		return s.read(ctx, to)
	})
	return errors.Join(err, os.RemoveAll(scratch))
}
