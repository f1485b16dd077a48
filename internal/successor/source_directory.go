package successor

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/recovery"
	"juno/snapshot"
	"juno/verify"
	"juno/vfs"
	"juno/wal"
)

// history is a log as certificates see it.
type history struct{ *wal.Log }

// HashAt implements juno.History.
func (h history) HashAt(index juno.Index) (juno.Hash, bool) {
	p, err := h.Pos(index)
	return p.Hash, err == nil
}

// HeaderAt implements juno.History.
func (h history) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	e, err := h.Entry(index)
	return e.Header(), err == nil
}

// openLog opens the log of a directory for reading, and verifies its chain.
func openLog(dir *datadir.Directory) (history, error) {
	log, err := wal.OpenReadOnly(wal.Options{
		FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: dir.Genesis.ID(),
	})
	if errors.Is(err, wal.ErrNoLog) {
		err = errors.New("it has no log: name a node's directory, a backup of one, an export or " +
			"an archive")
	}
	return history{log}, err
}

// openDirectory reads the directory of a node, or a backup of one.
func openDirectory(
	ctx context.Context, g *juno.Genesis, dir *datadir.Directory, warn func(string),
) (*Source, error) {
	if dir.Genesis.ID() != g.ID() {
		return nil, fmt.Errorf("%w: it is of ledger %s, expected %s", verify.ErrPin,
			dir.Genesis.ID(), g.ID())
	}
	log, err := openLog(dir)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	claim := &recovery.Source{Name: dir.Path}
	if claim.Epochs, err = epochsOf(dir, log); err != nil {
		return nil, err
	}
	if claim.Certificates, err = certificatesOf(dir.Path, log, warn); err != nil {
		return nil, err
	}
	s := &Source{Start: log.Start().Index, Held: log.LastIndex()}
	if s.Head, err = recovery.Prove(g, claim); err != nil {
		return nil, err
	}
	if hash, held := log.HashAt(s.Pos.Index); !held || hash != s.Pos.Hash {
		return nil, fmt.Errorf("its log does not hold %s", s.Pos)
	}
	base, err := baseOf(ctx, dir, log, s.Pos.Index)
	if base != nil {
		s.Start, err = base.Manifest.Pos.Index, base.Close()
	}
	s.read = func(ctx context.Context, to snapshot.Receiver) error {
		return readDirectory(ctx, dir, s.Head, to)
	}
	return s, err
}

// epochsOf returns the ends of the epochs that a log has come to. The file of epochs may be
// another node's, and know more.
func epochsOf(dir *datadir.Directory, log history) ([]juno.EpochChange, error) {
	var all []juno.EpochChange
	if start := log.Start().Index; start > 0 {
		known, err := dir.Epochs()
		if err != nil {
			return nil, err
		}
		all = slices.DeleteFunc(known, func(e juno.EpochChange) bool {
			return e.Entry.Index > start
		})
	}
	for r, err := range log.Records(juno.RecordEpoch, 0, 0) {
		if err != nil {
			return nil, err
		}
		e, err := juno.ParseEpochRecord(r.Bytes)
		if err != nil {
			return nil, err
		}
		all = extend(all, []juno.EpochChange{e.Change()})
	}
	return all, nil
}

// certificatesOf returns the newest commit certificate and the highest prepare certificate of a
// log, as far as it holds their entries.
func certificatesOf(
	name string, log history, warn func(string),
) (all []*juno.QuorumCertificate, err error) {
	add := func(c *juno.QuorumCertificate) {
		if hash, held := log.HashAt(c.Pos.Index); held && hash == c.Pos.Hash {
			if detached, err := c.Detach(log); err == nil {
				all = append(all, detached)
				return
			}
		}
		if c.Pos.Index > log.Start().Index {
			warn(fmt.Sprintf("%s has a %s certificate for entry %d, but not its entries: look for "+
				"a source that has them", name, c.Kind, c.Pos.Index))
		}
	}
	var newest []byte
	for r, err := range log.Records(juno.RecordProof, 0, 0) {
		if err != nil {
			return nil, err
		}
		newest = append(newest[:0], r.Bytes...)
	}
	if newest != nil {
		c, err := juno.ParseProof(newest)
		if err != nil {
			return nil, err
		}
		add(c)
	}
	if r, ok := log.Newest(juno.RecordHighQC); ok {
		high, err := consensus.ParseHighQC(r.Bytes)
		if err != nil {
			return nil, err
		}
		if high.Certificate != nil {
			add(high.Certificate)
		}
	}
	return all, nil
}

// baseOf opens the oldest certified snapshot that a shortened log continues; nil if the log begins
// with entry 1.
func baseOf(
	ctx context.Context, dir *datadir.Directory, log history, head juno.Index,
) (*snapshot.Snapshot, error) {
	start := log.Start().Index
	if start == 0 {
		return nil, nil
	}
	all, err := snapshot.List(dir.SnapshotsPath(), nil)
	if err != nil {
		return nil, err
	}
	for _, l := range all {
		if l.Err != nil || len(l.Manifest.Checkpoint) == 0 || l.Index > head {
			continue
		}
		if hash, held := log.HashAt(l.Index); !held || hash != l.Manifest.Pos.Hash {
			continue
		}
		if s, err := snapshot.Open(ctx, l, nil); err == nil || ctx.Err() != nil {
			return s, err
		}
	}
	return nil, fmt.Errorf("its log begins after entry %d, and it has no intact, certified "+
		"snapshot of that entry or a later one", start)
}

// readDirectory shows a receiver the history of a directory up to a head, as an export would.
func readDirectory(
	ctx context.Context, dir *datadir.Directory, head *recovery.Head, to snapshot.Receiver,
) error {
	log, err := openLog(dir)
	if err != nil {
		return err
	}
	defer log.Close()
	c := snapshot.Cargo{Genesis: dir.Genesis, Epochs: head.Epochs}
	if c.Snapshot, err = baseOf(ctx, dir, log, head.Pos.Index); err != nil {
		return err
	}
	after, end := juno.Index(0), head.Pos.Index+1
	if c.Snapshot != nil {
		defer c.Snapshot.Close()
		after = c.Snapshot.Manifest.Pos.Index
	}
	c.Entries, c.Records = log.Entries(after+1, end), log.Records(juno.RecordProof, after, end)
	r, w := io.Pipe()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = w.CloseWithError(snapshot.Export(ctx, w, c)) // never fails
	}()
	err = snapshot.Import(ctx, r, to, nil)
	_ = r.Close()
	<-done
	return err
}
