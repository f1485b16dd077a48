package successor

import (
	"context"
	"errors"
	"os"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/recovery"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/copymark"
	"juno/snapshot"
	"juno/vfs"
	"juno/wal"
)

// ModeOf returns the mode in which the sources say that a successor after the best one should
// begin. A halt takes effect without consensus, so it is in no log, and only directories know of
// it.
func ModeOf(best *Source, all []*Source) recovery.Mode {
	mode, newest := recovery.Mode{}, uint64(0)
	for _, s := range all {
		if s.modeNonce > newest && s.modeNonce != juno.FinalNonce {
			mode.Halted, newest = s.mode.Halted, s.modeNonce
		}
		if s.Pos == best.Pos && s.mode.Rewound {
			mode.Rewound, mode.HoldDeadlines = true, mode.HoldDeadlines || s.mode.HoldDeadlines
		}
	}
	return mode
}

// modeOfDirectory returns what a directory says of its mode, and the number of its newest halt or
// resume.
func modeOfDirectory(dir *datadir.Directory, log *wal.Log) (recovery.Mode, uint64) {
	notes := copymark.Read(vfs.OS{}, dir.Path)
	hard := consensus.HardState{Halted: notes.Halt != 0, ModeNonce: notes.Halt}
	if r, ok := log.Newest(juno.RecordHardState); ok && !hard.Halted {
		hard, _ = consensus.ParseHardState(r.Bytes) // one that cannot be read knows of no halt
	}
	return recovery.Mode{
		Halted: hard.Halted, HoldDeadlines: notes.HoldDeadlines, Rewound: notes.Rewound,
	}, hard.ModeNonce
}

// HaltOf returns the number of the halt that is in force in a directory; 0 if none is.
func HaltOf(dir *datadir.Directory) uint64 {
	log, err := salvage.OpenLogEnd(dir)
	if err != nil {
		return 0
	}
	defer log.Close()
	if mode, nonce := modeOfDirectory(dir, log); mode.Halted {
		return nonce
	}
	return 0
}

// Inspect calls f with the committed state of a source. An export or an archive is restored to a
// temporary directory for that.
func (s *Source) Inspect(ctx context.Context, f func(*embedded.Ledger) error) error {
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
