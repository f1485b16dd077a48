package salvage

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/storage/held"
	"juno/internal/storage/relay"
	"juno/internal/storage/walport"
	"juno/snapshot"
	"juno/verify"
	"juno/vfs"
	"juno/wal"
)

// OpenLog opens the log of a directory for reading, whatever is damaged in it, and verifies its
// chain.
func OpenLog(dir *datadir.Directory) (*wal.Log, error) { return openLog(dir, juno.Pos{}) }

// OpenLogEnd is OpenLog for a reader of the newest records. It does not verify again what the
// directory's node has verified.
func OpenLogEnd(dir *datadir.Directory) (*wal.Log, error) {
	return openLog(dir, held.Read(vfs.OS{}, dir.Path, dir.Genesis.ID()))
}

// openLog verifies only the chain after a position, if the log has it.
func openLog(dir *datadir.Directory, after juno.Pos) (*wal.Log, error) {
	log, err := wal.OpenReadOnly(wal.Options{
		FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: dir.Genesis.ID(), Origin: dir.Genesis.Origin(),
		Tolerant: true, Held: after,
	})
	if errors.Is(err, wal.ErrDiverged) && after != (juno.Pos{}) {
		return OpenLog(dir)
	}
	if errors.Is(err, wal.ErrNoLog) {
		err = errors.New("it has no log: name a node's directory, a backup of one, an export or " +
			"an archive")
	}
	return log, err
}

func (s *Source) openDirectory(dir *datadir.Directory, after juno.Pos) error {
	if id := dir.Genesis.ID(); id != s.ledger {
		return fmt.Errorf("%w: it is of ledger %s, expected %s", verify.ErrPin, id, s.ledger)
	}
	// This is read before the log, which a running node has written up to there.
	verified := held.Read(vfs.OS{}, dir.Path, s.ledger)
	s.held = verified.Index
	if after.Index == 0 || after.Index > verified.Index {
		verified = after
	}
	log, err := openLog(dir, verified) // the receiver verifies the new entries in any case
	if err != nil {
		return err
	}
	proof, _, err := walport.Newest(log, juno.RecordProof, 0)
	if err != nil {
		return errors.Join(err, log.Close())
	}
	s.dir, s.log, s.proven = dir, log, max(proof.Index, log.Start().Index)
	s.closer, s.had = log, lastUnproven(log)
	s.read = func(ctx context.Context, want Wanted, to snapshot.Receiver) error {
		for _, d := range log.Damage() {
			s.warnf("%s", d)
		}
		if err := to.Genesis(dir.Genesis); err != nil {
			return err
		}
		if err := showRecords(log, juno.RecordEpoch, 0, 0, to); err != nil {
			return err
		}
		for _, k := range walport.Checkpoints(log, after.Index+1, 0) {
			relay.Of(to).Checkpoint(k)
		}
		return showLog(ctx, log, want, to)
	}
	return nil
}

// lastUnproven returns the last entry of a log whose bytes or whose certificate damage has taken.
// It may have been acknowledged, so a history that ends before it is not whole.
func lastUnproven(log *wal.Log) (last juno.Index) {
	if log.TailLost() {
		return log.LastIndex() + 1
	}
	for _, g := range walport.Gaps(log) {
		if g.HasEntries() || g.Kind == juno.RecordProof {
			last = max(last, g.Last)
		}
	}
	return last
}

const (
	// stepEntries is how many entries of a log are passed over at a time if none is wanted.
	stepEntries = 1024
	// showBytes is how much of them is shown at a time.
	showBytes = 1 << 20
)

// showLog shows the entries of a log that can be read, each before its proof.
func showLog(ctx context.Context, log *wal.Log, want Wanted, to snapshot.Receiver) error {
	for next, end := log.FirstIndex(), log.LastIndex()+1; next < end; {
		if err := ctx.Err(); err != nil {
			return err
		}
		from, stop := next, min(next+stepEntries, end)
		if !want(from, stop-1) {
			next = stop
			continue
		}
		var all []juno.Entry
		size := 0
		for e, err := range log.Entries(from, stop) {
			if err != nil && !errors.Is(err, wal.ErrCorrupt) {
				return err
			}
			if err != nil {
				next++
				break
			}
			all, next, size = append(all, e), e.Index+1, size+len(e.Payload)
			if size >= showBytes {
				break
			}
		}
		if len(all) > 0 {
			if err := to.Entries(all); err != nil {
				return err
			}
		}
		if err := showRecords(log, juno.RecordProof, from, next, to); err != nil {
			return err
		}
	}
	return nil
}

func showRecords(log *wal.Log, k juno.RecordKind, lo, hi juno.Index, to snapshot.Receiver) error {
	for r, err := range walport.Records(log, k, lo, hi) {
		if err == nil {
			err = to.Record(r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
