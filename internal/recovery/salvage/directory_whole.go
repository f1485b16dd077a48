package salvage

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/recovery"
	"juno/snapshot"
)

// Shortened reports whether the source is a directory whose log does not begin with entry 1.
func (s *Source) Shortened() bool { return s.log != nil && s.log.Start().Index > 0 }

// Empty reports whether the source is an intact directory that has never had an entry.
func (s *Source) Empty() bool {
	return s.log != nil && max(s.log.LastIndex(), s.held, s.had) == 0 && len(s.log.Damage()) == 0
}

// IncludeBase makes a Shortened source begin with its oldest provable snapshot, as an export does.
func (s *Source) IncludeBase() {
	read := s.read
	s.read = func(ctx context.Context, want Wanted, to snapshot.Receiver) error {
		if want(1, 1) {
			if err := s.showBase(ctx, to); err != nil {
				return err
			}
		}
		return read(ctx, want, to)
	}
}

func (s *Source) showBase(ctx context.Context, to snapshot.Receiver) error {
	epochs, err := s.dir.Epochs()
	if err != nil {
		return err
	}
	base, err := Base(ctx, s.dir, History{s.log}, recovery.Alone(s.dir.Genesis))
	if err != nil {
		return fmt.Errorf("its log begins after entry %d, and %w", s.log.Start().Index, err)
	}
	defer base.Close()
	err = to.Genesis(s.dir.Genesis)
	for i := 0; err == nil && i < len(epochs); i++ {
		err = to.Epoch(&epochs[i])
	}
	if err == nil {
		err = to.Manifest(base.Manifest)
	}
	if err != nil {
		return err
	}
	for e, err := range base.Elements() {
		if err == nil {
			err = to.Element(snapshot.Element{Key: bytes.Clone(e.Key), Value: bytes.Clone(e.Value)})
		}
		if err != nil {
			return err
		}
	}
	if err := to.ManifestEnd(); err != nil {
		return err
	}
	at := base.Manifest.Pos.Index
	return showRecords(s.log, juno.RecordProof, at, at+1, to)
}

// Base opens the oldest intact snapshot of a directory that a history continues. It must have a
// checkpoint certificate, unless the node's own signature is enough.
func Base(
	ctx context.Context, dir *datadir.Directory, log juno.History, signatureIsEnough bool,
) (*snapshot.Snapshot, error) {
	all, err := snapshot.List(dir.SnapshotsPath(), nil)
	if err != nil {
		return nil, err
	}
	for _, l := range all {
		if l.Err != nil || len(l.Manifest.Checkpoint) == 0 && !signatureIsEnough {
			continue
		}
		if hash, held := log.HashAt(l.Index); !held || hash != l.Manifest.Pos.Hash {
			continue
		}
		if s, err := snapshot.Open(ctx, l, nil); err == nil || ctx.Err() != nil {
			return s, err
		}
	}
	return nil, errors.New("it has no intact, certified snapshot of that entry or a later one")
}
