package consensus_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cockroachdb/datadriven"

	"juno"
	"juno/cluster/consensus"
)

// idOf returns the identity under which an epoch signs.
func (w *world) idOf(epoch uint32) juno.ClusterID {
	if w.ledger == nil {
		return w.cluster
	}
	return w.ledger.IDOf(epoch)
}

// newest returns the newest record of a kind on a disk, or nil.
func (d *disk) newest(kind juno.RecordKind) []byte {
	for _, r := range slices.Backward(d.stored(nil).Records) {
		if r.Kind == kind {
			return r.Bytes
		}
	}
	return nil
}

// recover from=1 seed=1/2 [byz=4]: the ledger continues after the highest certificate of a node,
// with as many new nodes. The seeded ones have that node's log and no hard state, the others
// nothing.
func (s *script) recover(d *datadriven.TestData) error {
	w := s.world
	from := w.node(number(d, "from", 1))
	high, err := consensus.ParseHighQC(from.disk.newest(juno.RecordHighQC))
	if err != nil {
		return err
	}
	next := *w.genesis
	next.Epoch++
	r := juno.Recovery{Term: high.Rank.Term, Time: from.now, Change: juno.ConfigChange{
		Previous: w.genesis.Hash(), Next: next, Predecessor: w.cluster, Head: high.Pos,
	}}
	w.ledger = &juno.Genesis{Config: *w.genesis, Recoveries: []juno.Recovery{r}}
	w.cluster, w.old, w.nodes, w.wire = r.Pos().Hash, w.nodes, nil, nil
	clear(w.cuts)
	clear(w.golden)
	clear(w.oracle.votes)
	w.log("head %d of term %s", high.Pos.Index, r.Term)
	named := func(key string, id int) bool {
		return slices.Contains(strings.Split(arg(d, key, ""), "/"), strconv.Itoa(id))
	}
	for _, old := range w.old {
		n := w.addNode(old.id)
		if n.now, n.byz = old.now, named("byz", n.id); named("seed", n.id) {
			n.seedFrom(from, &r)
		}
		if n.byz {
			continue
		}
		if err := n.start(); err != nil {
			return err
		}
	}
	return nil
}

// seedFrom gives a node the log of another up to the head of a recovery, and the recovery.
func (n *node) seedFrom(from *node, r *juno.Recovery) {
	end, start := r.End(), from.disk.start
	rd := &consensus.Ready{Reset: &start, Tip: r.Pos()}
	rd.Append = append(slices.Clone(from.disk.entries[:r.Change.Head.Index-start.Index]), end.Entry)
	for _, record := range from.disk.history {
		if record.Index <= r.Change.Head.Index {
			rd.Records = append(rd.Records, record)
		}
	}
	epoch := juno.EpochRecord{Payload: end.Entry.Payload, Certificate: end.Certificate}
	rd.Records = append(rd.Records, epoch.Record())
	n.disk.write(rd)
	n.disk.sync()
	n.snapshot, n.applied = from.snapshot, r.Pos().Index
	for i, e := range n.disk.entries {
		n.world.golden[e.Index] = n.disk.hashes[i]
	}
}

// checkWanted checks that a node asks for a state of the ledger's own chain.
func (n *node) checkWanted(r *consensus.SnapshotRequest) {
	w, k := n.world, r.Checkpoint
	if w.ledger == nil {
		return
	}
	if head := w.ledger.Recoveries[0].Pos(); !w.oracle.extends(head, k.Pos()) &&
		!w.oracle.extends(k.Pos(), head) {
		w.fault("node %d wants the state at %s: the genesis has another chain", n.id, k.Pos())
	}
}

// replyFromDisk answers the newest request of a node from the disk of a node, after a recovery of
// one of the predecessor's: with entries up to a commit certificate, with links, or with
// its newest checkpoint.
func (s *script) replyFromDisk(
	node juno.NodeID, d *datadriven.TestData,
) (_ consensus.Message, err error) {
	asked, nodes := s.world.asked[[2]int{number(d, "to", 0), int(node)}], s.world.nodes
	if asked == nil {
		return nil, fmt.Errorf("%s was asked for nothing", node)
	}
	if s.world.old != nil {
		nodes = s.world.old
	}
	disk := nodes[number(d, "of", 1)-1].disk
	reply := &consensus.SyncReply{Node: node, Nonce: asked.Nonce}
	switch {
	case d.HasArg("offer"):
		if reply.Snapshot, err = disk.offer(); err == nil && s.world.old != nil {
			s.world.signAgain(reply.Snapshot)
		}
	case asked.Want != nil:
		reply.Links = &consensus.Links{Prev: juno.Pos{Index: asked.From - 1}}
		reply.Links.Prev.Hash, _ = disk.HashAt(asked.From - 1)
		last := min(asked.Want.Index, disk.tip().Index)
		for _, e := range disk.Entries(asked.From, last+1, 1<<20) {
			reply.Links.Headers = append(reply.Links.Headers, e.Header())
		}
	default:
		reply.Proof, _ = disk.Certificate(juno.Index(number(d, "upto", 1)))
		reply.Entries = disk.Entries(asked.From, reply.Proof.Pos.Index+1, 1<<20)
	}
	return reply, err
}

// signAgain signs the checkpoint and the certificate of an offer under the identity that their
// epoch has now, as whoever has the keys of a predecessor's voters can.
func (w *world) signAgain(o *consensus.SnapshotOffer) {
	k := o.Checkpoint
	for i := range k.Votes {
		v := &k.Votes[i]
		p := k.Checkpoint(v)
		v.Signature = seal(w.idOf(k.Epoch), fakeKey('n', int(v.Node)), juno.KindSnapshot, p.Body())
	}
	for i := range o.Proof.Votes {
		v := &o.Proof.Votes[i]
		v.Signature = seal(w.idOf(k.Epoch), fakeKey('n', int(v.Node)), juno.KindVote, v.Body())
	}
}

// offer returns the offer of the newest checkpoint on a disk, to a node in epoch 0.
func (d *disk) offer() (*consensus.SnapshotOffer, error) {
	k, err := juno.ParseCheckpointCertificate(d.newest(juno.RecordCheckpoint))
	if err != nil {
		return nil, err
	}
	o := &consensus.SnapshotOffer{Checkpoint: k}
	o.Proof, _ = d.Certificate(k.Index)
	for _, r := range d.history {
		if r.Kind == juno.RecordEpoch {
			e, err := juno.ParseEpochRecord(r.Bytes)
			if err != nil {
				return nil, err
			}
			o.Epochs = append(o.Epochs, e)
		}
	}
	return o, nil
}
