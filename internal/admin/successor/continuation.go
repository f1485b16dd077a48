package successor

import (
	"cmp"
	"context"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/db/executor"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/snapshot"
	"juno/snapshot/relay"
	"juno/verify"
)

// continuation is a receiver that turns a predecessor's history into its successor's. It replaces
// the genesis, cuts the history at the head, and appends the recovery's entry.
type continuation struct {
	*relay.Tracer
	// genesis is the successor's genesis.
	genesis *juno.Genesis
	// node is the successor's node that gets the history.
	node juno.NodeID
	// key returns the private key of that node.
	key func() (juno.PrivateKey, error)
	// recovery is the last recovery in genesis.
	recovery *juno.Recovery
	// old is a directory of the predecessor that may have the key of its only voter. It may be
	// nil.
	old *datadir.Directory
	// members has the memberships that genesis proves.
	members *verify.Memberships
	// checkpoints has the source's checkpoint certificates, one of which may prove its
	// snapshot.
	checkpoints executor.Checkpoints
	// ends are the ends of epochs whose records the new log has not got yet.
	ends []juno.EpochChange
}

// importInto makes a directory of the successor in path, from the history of a source.
func (c *continuation) importInto(
	ctx context.Context, path string, from *Source, o node.ImportOptions,
) (info node.ImportInfo, err error) {
	err = from.history.Use(ctx, func(read relay.Reader) error {
		info, err = node.ImportFrom(ctx, path, o, func(to snapshot.Receiver) error {
			// With a Visit function the tracer hashes the entries, so that End can compare c.At.
			c.Tracer = &relay.Tracer{Receiver: to, Visit: func(juno.Pos, *juno.Entry) {}}
			return read(c)
		})
		return err
	})
	return info, err
}

// Checkpoint implements snapshot.Receiver.
func (c *continuation) Checkpoint(k *juno.CheckpointCertificate) {
	c.checkpoints.Add(k)
	c.Tracer.Checkpoint(k)
}

// Genesis implements snapshot.Receiver.
func (c *continuation) Genesis(*juno.Genesis) error {
	g := c.genesis
	c.ends = g.Epochs(nil)
	c.members, _ = verify.FromGenesis(g, juno.ClusterID{}) // the receiver refuses a bad one
	return c.Tracer.Genesis(g)
}

// Epoch implements snapshot.Receiver. It drops the source's ends of epochs, because the
// successor's genesis has all the ends that remain valid.
func (*continuation) Epoch(*juno.EpochChange) error { return nil }

// Manifest implements snapshot.Receiver. The new node signs the snapshot as its own, as it does
// with a state that it has fetched from a peer.
func (c *continuation) Manifest(m *snapshot.Manifest) error {
	k, err := salvage.CertifyState(c.old, c.members, m)
	if err != nil {
		return err
	}
	own := *m
	if k = cmp.Or(k, c.checkpoints.At(m.Pos.Index)); k != nil {
		own.Checkpoint = juno.AppendCheckpointCertificate(nil, k)
	}
	// A checkpoint certificate must prove the state, except in a sandbox. And a state after the
	// head would include entries that the recovery has not kept.
	if k == nil && !c.recovery.Change.Sandbox || m.Pos.Index > c.recovery.Change.Head.Index {
		return fmt.Errorf("it begins with the state at entry %d: want a source that begins with "+
			"entry 1, or with a certified state not after entry %d, or the directory with the "+
			"only voter's key", m.Pos.Index,
			c.recovery.Change.Head.Index)
	}
	key, err := c.key()
	if err != nil {
		return err
	}
	own.Node, own.Cluster = c.node, c.genesis.ID()
	e := juno.Seal(key, own.Cluster, juno.KindSnapshot, own.Body())
	own.Key, own.Signature = e.Key, e.Signature
	// The snapshot covers these epochs, so the new log gets no records for them. The last end is
	// the recovery itself, which is after the snapshot and stops the loop.
	for c.ends[0].Entry.Index <= m.Pos.Index {
		c.ends = c.ends[1:]
	}
	return c.Tracer.Manifest(&own)
}

// Entries implements snapshot.Receiver.
func (c *continuation) Entries(all []juno.Entry) error {
	all = all[:min(juno.Index(len(all)), c.recovery.Change.Head.Index-c.At.Index)]
	if len(all) == 0 {
		return nil
	}
	return c.Tracer.Entries(all)
}

// Record implements snapshot.Receiver. It passes on the proofs up to the head. The ends of epochs
// are taken from the successor's genesis instead of the source.
func (c *continuation) Record(r juno.Record) error {
	if r.Kind != juno.RecordProof || r.Index > c.At.Index {
		return nil
	}
	if err := c.endEpochs(r.Index); err != nil {
		return err
	}
	return c.Tracer.Record(r)
}

// endEpochs writes the records of the epochs that end before an entry.
func (c *continuation) endEpochs(before juno.Index) error {
	for ; len(c.ends) > 0 && c.ends[0].Entry.Index < before; c.ends = c.ends[1:] {
		if err := c.Tracer.Record(salvage.RecordOf(&c.ends[0])); err != nil {
			return err
		}
	}
	return nil
}

// End implements snapshot.Receiver. It checks that the history has reached the head, and
// appends the recovery's entry with its proof and the end of its epoch.
func (c *continuation) End() error {
	if head := c.recovery.Change.Head; c.At != head {
		return fmt.Errorf("it has %s, and the recovery continues %s", c.At, head)
	}
	end := c.recovery.End()
	if err := c.Tracer.Entries([]juno.Entry{end.Entry}); err != nil {
		return err
	}
	if err := c.Record(end.Certificate.Record()); err != nil {
		return err
	}
	if err := c.endEpochs(c.At.Index + 1); err != nil {
		return err
	}
	return c.Tracer.End()
}
