package cometbft

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/p2p"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/db/state"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

// incoming is a snapshot that comes from peers.
type incoming struct {
	*offer
	*bootstrap
	path    string
	file    *os.File
	senders []string // of its chunks
}

// incomingName is the file, in the node's home, of a snapshot that is being received.
const incomingName = "incoming"

// OfferSnapshot implements abci.Application. CometBFT has called provider.AppHash for that height
// before, so the finder already has the bootstrap if there is one.
func (n *Node) OfferSnapshot(
	_ context.Context, r *abci.RequestOfferSnapshot,
) (*abci.ResponseOfferSnapshot, error) {
	if r.Snapshot == nil || r.Snapshot.Format != snapshotFormat {
		return &abci.ResponseOfferSnapshot{
			Result: abci.ResponseOfferSnapshot_REJECT_FORMAT,
		}, nil
	}
	if err := n.consider(r.Snapshot); err != nil {
		n.log.Warn("a snapshot is refused", "height", r.Snapshot.Height, "err", err)
		return &abci.ResponseOfferSnapshot{
			Result: abci.ResponseOfferSnapshot_REJECT_SENDER,
		}, nil
	}
	return &abci.ResponseOfferSnapshot{Result: abci.ResponseOfferSnapshot_ACCEPT}, nil
}

// consider begins to receive a snapshot, if its manifest matches the proven state and it fits on
// the disk.
func (n *Node) consider(s *abci.Snapshot) error {
	n.dropIncoming()
	b := n.finder.proven(int64(s.Height))
	if b == nil {
		return errors.New("nothing is proven of that block")
	}
	o, err := parseOffer(s.Metadata)
	if err != nil {
		return err
	}
	m, k := o.manifest, b.checkpoint
	if m.Pos != k.Pos() || m.StateHash != k.StateRoot {
		return fmt.Errorf("%s says that it is of state %s at %s, a quorum says %s at %s", m.Node,
			m.StateHash.Short(), m.Pos, k.StateRoot.Short(), k.Pos())
	}
	chunks := uint64(len(o.hashes))
	if chunks != uint64(s.Chunks) || chunks == 0 || m.FileBytes > chunks*chunkBytes ||
		m.FileBytes <= (chunks-1)*chunkBytes {
		return fmt.Errorf("%d bytes in %d chunks", m.FileBytes, chunks)
	}
	// The state is written to the file incoming, to a snapshot of this node and into the tables,
	// and CometBFT keeps its chunks too.
	free, err := vfs.OS{}.FreeBytes(n.home)
	if err != nil {
		return err
	}
	if m.FileBytes > uint64(free)/copiesOfState {
		return fmt.Errorf("it has %d bytes, and %d are free: want %d times as much", m.FileBytes,
			free, copiesOfState)
	}
	in := &incoming{offer: o, bootstrap: b, path: filepath.Join(n.home, incomingName)}
	if in.file, err = os.OpenFile(in.path, os.O_CREATE|os.O_TRUNC|os.O_RDWR, 0o600); err != nil {
		return err
	}
	n.incoming = in
	return nil
}

// copiesOfState is the free disk space that installing a state requires, as a multiple of the
// snapshot's size.
const copiesOfState = 5

func (n *Node) dropIncoming() {
	if n.incoming != nil {
		n.warn(errors.Join(n.incoming.file.Close(), os.Remove(n.incoming.path)))
		n.incoming = nil
	}
}

// ApplySnapshotChunk implements abci.Application. Chunks come in their order.
//
// CometBFT takes a chunk from any peer, asked or not, and the first one counts. So a wrong chunk
// says nothing about the snapshot: it is fetched again, and its sender is banned. If the complete
// state is not the one that a quorum has signed, all its senders are rejected.
func (n *Node) ApplySnapshotChunk(
	ctx context.Context, r *abci.RequestApplySnapshotChunk,
) (*abci.ResponseApplySnapshotChunk, error) {
	in := n.incoming
	if in == nil || int64(r.Index) >= int64(len(in.hashes)) {
		return refuseSnapshot(), nil
	}
	if sha256.Sum256(r.Chunk) != in.hashes[r.Index] {
		n.log.Warn("a chunk is not what was offered", "chunk", r.Index, "by", r.Sender)
		n.ban(p2p.ID(r.Sender))
		return &abci.ResponseApplySnapshotChunk{
			Result:        abci.ResponseApplySnapshotChunk_ACCEPT,
			RefetchChunks: []uint32{r.Index}, RejectSenders: []string{r.Sender},
		}, nil
	}
	if _, err := in.file.WriteAt(r.Chunk, int64(r.Index)*chunkBytes); err != nil {
		return nil, err
	}
	in.senders = append(in.senders, r.Sender)
	if int(r.Index)+1 < len(in.hashes) {
		return &abci.ResponseApplySnapshotChunk{
			Result: abci.ResponseApplySnapshotChunk_ACCEPT,
		}, nil
	}
	// That was the last chunk. A node that joins prefers the whole history, and uses the snapshot
	// only if it gets none.
	defer n.dropIncoming()
	n.installing.Lock()
	defer n.installing.Unlock()
	done, err := n.installHistory(in.bootstrap)
	if !done && err == nil {
		prefix, refusal := n.receive(ctx, in)
		if refusal != nil {
			n.log.Warn("a snapshot is refused", "of", in.manifest.Node, "err", refusal)
			return refuseSnapshot(in.senders...), nil
		}
		err = n.install(in.bootstrap, func() error { return n.replaceState(in.bootstrap, prefix) })
	}
	if err != nil {
		err = fmt.Errorf("take over the state at %s: %w", in.manifest.Pos, err)
		n.failUnlessStopped(err)
		return nil, err
	}
	return &abci.ResponseApplySnapshotChunk{Result: abci.ResponseApplySnapshotChunk_ACCEPT}, nil
}

func refuseSnapshot(senders ...string) *abci.ResponseApplySnapshotChunk {
	return &abci.ResponseApplySnapshotChunk{
		Result: abci.ResponseApplySnapshotChunk_REJECT_SNAPSHOT, RejectSenders: senders,
	}
}

// receive stores the received file as a snapshot of this node, if it has the proven state.
func (n *Node) receive(ctx context.Context, in *incoming) (*state.Prefix, error) {
	s, err := snapshot.Open(ctx, snapshot.Listed{
		Index: in.manifest.Pos.Index, Path: in.path, Manifest: in.manifest,
	}, nil)
	if err != nil {
		return nil, err
	}
	defer func() { _ = s.Close() }() // only read from
	to, err := n.options.States.Receive(&consensus.SnapshotRequest{
		From: in.manifest.Node, Checkpoint: in.checkpoint, Epochs: n.notary.missing(in.ends),
	})
	if err != nil {
		return nil, err
	}
	defer to.Abort()
	for e, err := range s.Elements() {
		if err == nil {
			err = to.Put(cluster.Element(e))
		}
		if err != nil {
			return nil, err
		}
	}
	prefix, err := to.Finish()
	if err != nil {
		return nil, err
	}
	return prefix.(*state.Prefix), nil
}

// install continues from the state after a block. The function reach brings the ledger to that
// state. The file of heights is written before reach runs: while the log has no entries,
// application.height learns from that file which block the state belongs to.
func (n *Node) install(b *bootstrap, reach func() error) error {
	at, height := b.checkpoint.Pos(), b.state.LastBlockHeight
	n.mu.Lock()
	defer n.mu.Unlock()
	// Resetting noted forces the write, even if the file has a later height.
	n.committed.reached, n.committed.noted = height, 0
	if err := errors.Join(n.keep(b), n.committed.write()); err != nil {
		return err
	}
	if err := reach(); err != nil {
		return err
	}
	// The order that halted the ledger for its move is in no entry, so the prefix must be given it.
	n.options.Prefix.HaltedBy(n.chain.halt)
	n.txChecker = newTxChecker(n.options.Prefix, at, juno.Millis(b.state.LastBlockTime.UnixMilli()),
		n.chain.rounds)
	n.finalized = height
	n.done.Store(height)
	if err := n.findTurn(); err != nil {
		return err
	}
	n.setStatus(height)
	return n.publishKeys()
}

// replaceState restarts the log at a received state.
func (n *Node) replaceState(b *bootstrap, prefix *state.Prefix) error {
	if err := n.notary.restart(b, prefix.Config()); err != nil {
		return err
	}
	prefix.Committed(b.checkpoint.Index)
	n.options.Prefix, n.options.Validator = prefix, prefix
	return n.options.States.Install(b.checkpoint.Pos())
}
