package successor

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/recovery/logswap"
	"juno/snapshot"
	"juno/vfs"
	"juno/wal"
)

// seedName is the folder of a node's directory in which its history is put together.
const seedName = "seed"

// Seed gives a node of a successor that has never run the history of the predecessor, from a source
// that reaches the head of the recovery. After an error or a crash the node's log is empty or
// complete.
func Seed(ctx context.Context, dir *datadir.Directory, from *Source) (err error) {
	g := dir.Genesis
	r := &g.Recoveries[len(g.Recoveries)-1]
	if from.Pos.Index < r.Change.Head.Index {
		return fmt.Errorf("%s ends at entry %d, and the recovery continues entry %d: start the "+
			"node without a source, and it fetches the history from a node that has it",
			from.Source, from.Pos.Index, r.Change.Head.Index)
	}
	lock, err := dir.Lock()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	scratch := filepath.Join(dir.Path, seedName)
	if err := errors.Join(checkUnused(dir), os.RemoveAll(scratch)); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	c := &continuation{genesis: g, recovery: r, key: dir.NodeKey}
	if c.node, err = dir.NodeID(); err != nil {
		return err
	}
	_, err = embedded.ImportFrom(ctx, scratch, embedded.ImportOptions{Pinned: g.ID()},
		func(to snapshot.Receiver) error {
			c.Receiver = to
			return from.read(ctx, c)
		})
	if err != nil {
		return fmt.Errorf("%s: %w", from.Source, err)
	}
	made, err := datadir.Open(scratch)
	if err != nil {
		return err
	}
	if c.checkpoint != nil {
		if err := recordCheckpoint(made, c.checkpoint); err != nil {
			return err
		}
	}
	return install(made, dir)
}

// recordCheckpoint lets a node offer the state that its log begins after to nodes without one.
func recordCheckpoint(dir *datadir.Directory, k *juno.CheckpointCertificate) error {
	log, err := wal.Open(wal.Options{FS: vfs.OS{}, Dir: dir.LogPath()})
	if err != nil {
		return err
	}
	b := wal.Batch{Tip: log.Tip(), Records: []juno.Record{k.Record()}}
	return errors.Join(log.AppendSync(&b), log.Close())
}

// checkUnused requires an empty log: a node must not forget what it has signed.
func checkUnused(dir *datadir.Directory) error {
	if err := logswap.Finish(vfs.OS{}, dir.LogPath()); err != nil {
		return err
	}
	log, err := openLog(dir)
	if err != nil {
		return fmt.Errorf("%s: %w", dir.Path, err)
	}
	defer log.Close()
	if damage := log.Damage(); len(damage) > 0 {
		return fmt.Errorf("%s: %w: %s", dir.Path, wal.ErrCorrupt, damage[0])
	}
	if n := log.LastIndex(); n > 0 {
		return fmt.Errorf("%s holds entries up to %d already: only a node with an empty log can "+
			"be seeded", dir.Path, n)
	}
	return nil
}

// install moves the snapshots, the log and the state of one directory into another.
func install(from, to *datadir.Directory) error {
	fsys := vfs.OS{}
	// What a start with the empty log, or an interrupted call, has left.
	err := errors.Join(os.RemoveAll(to.StatePath()), os.RemoveAll(to.SnapshotsPath()))
	if _, missing := fsys.Stat(from.SnapshotsPath()); err == nil && missing == nil {
		err = os.Rename(from.SnapshotsPath(), to.SnapshotsPath())
	}
	if err == nil {
		err = os.Rename(from.LogPath(), to.LogPath()+logswap.NextSuffix)
	}
	if err == nil {
		err = fsys.SyncDir(to.Path)
	}
	if err == nil {
		err = logswap.Swap(fsys, to.LogPath())
	}
	if err = errors.Join(err, logswap.Finish(fsys, to.LogPath())); err != nil {
		return err
	}
	return os.Rename(from.StatePath(), to.StatePath()) // last, because it must not know more
}

// continuation turns the history of a predecessor into that of its successor: it ends it at the
// head, and appends the recovery.
type continuation struct {
	snapshot.Receiver
	genesis  *juno.Genesis
	node     juno.NodeID                     // that gets the history
	key      func() (juno.PrivateKey, error) // of that node
	recovery *juno.Recovery
	tip      juno.Pos
	// checkpoint certifies the state that the history begins with; nil if it begins with entry 1.
	checkpoint *juno.CheckpointCertificate
	// ends are the ends of epochs that the log is still to get a record of.
	ends []juno.EpochChange
}

// Genesis implements snapshot.Receiver.
func (c *continuation) Genesis(*juno.Genesis) error {
	g := c.genesis
	c.tip, c.ends = juno.Pos{Hash: g.Origin()}, g.Epochs(nil)
	return c.Receiver.Genesis(g)
}

// Epoch implements snapshot.Receiver. The successor's genesis has all that count.
func (*continuation) Epoch(*juno.EpochChange) error { return nil }

// Manifest implements snapshot.Receiver. The snapshot becomes this node's, as a fetched state does.
func (c *continuation) Manifest(m *snapshot.Manifest) error {
	certified := len(m.Checkpoint) > 0
	if !certified && !c.recovery.Change.Sandbox || m.Pos.Index > c.recovery.Change.Head.Index {
		return fmt.Errorf("it begins with the state at entry %d: want a source that begins with "+
			"entry 1, or with a certified state not after entry %d", m.Pos.Index,
			c.recovery.Change.Head.Index)
	}
	key, err := c.key()
	if err != nil {
		return err
	}
	if certified {
		if c.checkpoint, err = juno.ParseCheckpointCertificate(m.Checkpoint); err != nil {
			return err
		}
	}
	own := *m
	own.Node, own.Cluster = c.node, c.genesis.ID()
	e := juno.Seal(key, own.Cluster, juno.KindSnapshot, own.Body())
	own.Key, own.Signature = e.Key, e.Signature
	for c.tip = m.Pos; c.ends[0].Entry.Index <= m.Pos.Index; {
		c.ends = c.ends[1:]
	}
	return c.Receiver.Manifest(&own)
}

// Entries implements snapshot.Receiver.
func (c *continuation) Entries(all []juno.Entry) error {
	all = all[:min(juno.Index(len(all)), c.recovery.Change.Head.Index-c.tip.Index)]
	if len(all) == 0 {
		return nil
	}
	for i := range all {
		c.tip = juno.Pos{Index: all[i].Index, Hash: all[i].ChainHash(c.tip.Hash)}
	}
	return c.Receiver.Entries(all)
}

// Record implements snapshot.Receiver.
func (c *continuation) Record(r juno.Record) error {
	if r.Kind != juno.RecordProof || r.Index > c.tip.Index {
		return nil
	}
	if err := c.endEpochs(r.Index); err != nil {
		return err
	}
	return c.Receiver.Record(r)
}

// endEpochs writes the records of the epochs that end before an entry.
func (c *continuation) endEpochs(before juno.Index) error {
	for ; len(c.ends) > 0 && c.ends[0].Entry.Index < before; c.ends = c.ends[1:] {
		r := juno.EpochRecord{Payload: c.ends[0].Entry.Payload, Certificate: c.ends[0].Certificate}
		if err := c.Receiver.Record(r.Record()); err != nil {
			return err
		}
	}
	return nil
}

// End implements snapshot.Receiver.
func (c *continuation) End() error {
	if head := c.recovery.Change.Head; c.tip != head {
		return fmt.Errorf("it has %s, and the recovery continues %s", c.tip, head)
	}
	end := c.recovery.End()
	if err := c.Receiver.Entries([]juno.Entry{end.Entry}); err != nil {
		return err
	}
	c.tip = end.Certificate.Pos
	if err := c.Record(end.Certificate.Record()); err != nil {
		return err
	}
	if err := c.endEpochs(c.tip.Index + 1); err != nil {
		return err
	}
	return c.Receiver.End()
}
