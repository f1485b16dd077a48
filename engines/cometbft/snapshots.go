package cometbft

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"sync"

	abci "github.com/cometbft/cometbft/abci/types"
	sm "github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/store"

	"juno"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

const (
	// snapshotFormat identifies the format: a file of package snapshot, cut into chunks.
	snapshotFormat = 1
	// chunkBytes is the size of all chunks but the last one.
	chunkBytes = 4 << 20
	// chunksMax keeps the list of chunk hashes within CometBFT's limit for a message. It allows a
	// state of about 400 GB.
	chunksMax = 100_000
)

// offer is a snapshot as CometBFT offers it to peers.
type offer struct {
	manifest *snapshot.Manifest
	hashes   []juno.Hash // SHA-256 of each chunk
}

// metadata returns the canonical bytes: manifest (length-prefixed), hashes (count, then each).
func (o *offer) metadata() []byte {
	b := juno.AppendUvarint(juno.AppendBytes(nil, o.manifest.Bytes()), uint64(len(o.hashes)))
	for _, h := range o.hashes {
		b = append(b, h[:]...)
	}
	return b
}

const offerBytesMax = 4 << 20

func parseOffer(b []byte) (*offer, error) {
	d := juno.NewDecoder(b)
	text := d.Bytes(offerBytesMax)
	o := &offer{}
	for range d.Count(chunksMax) {
		if d.Err() != nil {
			break
		}
		o.hashes = append(o.hashes, d.Hash())
	}
	if err := d.Done(); err != nil {
		return nil, err
	}
	var err error
	o.manifest, err = snapshot.ParseManifest(text)
	return o, err
}

// held is a snapshot on this node's disk, with the chunk hashes and the bootstrap that peers need.
type held struct {
	offer
	height    int64 // of the block that the state is of
	path      string
	bootstrap []byte // of that height
}

// library knows the snapshots whose state a quorum has signed. The newest one is offered. Those
// before it are served as long as they are on the disk, because copying one takes time.
type library struct {
	list func() ([]snapshot.Listed, error)

	// mu guards the rest. It is also held while CometBFT's stores are read for a bootstrap.
	mu       sync.Mutex
	held     []*held // those that others have asked for
	received *received
}

// certified returns the snapshots whose state a quorum has signed, and forgets those that are gone.
// The caller holds mu.
func (l *library) certified() ([]snapshot.Listed, error) {
	all, err := l.list()
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(s snapshot.Listed) bool {
		return s.Err != nil || len(s.Manifest.Checkpoint) == 0
	})
	l.held = slices.DeleteFunc(l.held, func(h *held) bool {
		return !slices.ContainsFunc(all, h.is)
	})
	return all, nil
}

func (h *held) is(s snapshot.Listed) bool {
	return s.Manifest.FileHash == h.manifest.FileHash && s.Manifest.Pos == h.manifest.Pos
}

func hashChunks(path string) (all []juno.Hash, err error) {
	f, err := vfs.OS{}.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read from
	b := make([]byte, chunkBytes)
	for at := int64(0); ; at += chunkBytes {
		n, err := f.ReadAt(b, at)
		if n > 0 {
			all = append(all, sha256.Sum256(b[:n]))
		}
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, err
		}
	}
}

// ListSnapshots implements abci.Application.
func (n *Node) ListSnapshots(
	context.Context, *abci.RequestListSnapshots,
) (*abci.ResponseListSnapshots, error) {
	r := &abci.ResponseListSnapshots{}
	h, err := n.holds(0)
	if err != nil || h == nil {
		return r, err
	}
	metadata := h.metadata()
	hash := sha256.Sum256(metadata)
	r.Snapshots = []*abci.Snapshot{{
		Height: uint64(h.height), Format: snapshotFormat, Chunks: uint32(len(h.hashes)),
		Hash: hash[:], Metadata: metadata,
	}}
	return r, nil
}

// LoadSnapshotChunk implements abci.Application. A snapshot that is gone gives nothing: then the
// peer takes another one.
func (n *Node) LoadSnapshotChunk(
	_ context.Context, r *abci.RequestLoadSnapshotChunk,
) (*abci.ResponseLoadSnapshotChunk, error) {
	nothing := &abci.ResponseLoadSnapshotChunk{}
	h, err := n.holds(int64(r.Height))
	if err != nil || h == nil || r.Height == 0 || r.Format != snapshotFormat ||
		int64(r.Chunk) >= int64(len(h.hashes)) {
		return nothing, err
	}
	f, err := vfs.OS{}.Open(h.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nothing, nil
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read from
	b := make([]byte, chunkBytes)
	count, err := f.ReadAt(b, int64(r.Chunk)*chunkBytes)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return &abci.ResponseLoadSnapshotChunk{Chunk: b[:count]}, err
}

// sendBootstrap sends a member this node's bootstrap for a height, or an empty one. It serves one
// request at a time; the other members ask again. Before CometBFT has started, the node does not
// know what it has, and does not respond.
func (n *Node) sendBootstrap(to juno.NodeID, height int64) {
	if n.stores.Load() == nil || !n.telling.CompareAndSwap(false, true) {
		return
	}
	n.running.Go(func() {
		defer n.telling.Store(false)
		var text []byte
		h, err := n.holds(height)
		if err != nil {
			n.log.Warn("no state for a node that lacks one", "node", to, "err", err)
		} else if h != nil {
			text = h.bootstrap
		}
		n.notary.sendBulk(to, frameBootstrap, append(juno.AppendU64(nil, uint64(height)), text...))
	})
}

// holds returns this node's snapshot of the block at a height, with its bootstrap, or nil if there
// is none. The height 0 selects the newest snapshot that has a bootstrap.
func (n *Node) holds(height int64) (*held, error) {
	l := &n.library
	l.mu.Lock()
	defer l.mu.Unlock()
	if n.stores.Load() == nil {
		return nil, nil
	}
	all, err := l.certified()
	if err != nil {
		return nil, err
	}
	for _, s := range slices.Backward(all) {
		at := n.chain.heightOf(s.Manifest.Term)
		// The manifest of a state that this node has installed has no term from which to compute
		// the height, but its bootstrap has the height.
		if l.received.isOf(s.Manifest.Pos) {
			at = l.received.last.Height
		}
		// A snapshot from before the move belongs to no block.
		if at <= 0 || height != 0 && at != height {
			continue
		}
		h, err := n.hold(s, at)
		// A snapshot that is too new to have a bootstrap is skipped for an older one.
		if !errors.Is(err, errNotYet) {
			return h, err
		}
	}
	return nil, nil
}

// hold returns a snapshot with its chunk hashes and its bootstrap, which it computes on first use.
// The caller holds library.mu.
func (n *Node) hold(s snapshot.Listed, height int64) (*held, error) {
	l := &n.library
	if i := slices.IndexFunc(l.held, func(h *held) bool { return h.is(s) }); i >= 0 {
		return l.held[i], nil
	}
	text, err := n.bootstrapOf(s.Manifest, height)
	if err != nil {
		return nil, err
	}
	hashes, err := hashChunks(s.Path)
	if err != nil {
		return nil, err
	}
	h := &held{offer{s.Manifest, hashes}, height, s.Path, text}
	l.held = append(l.held, h)
	return h, nil
}

// bootstrapOf returns the bytes of the bootstrap that belongs to a snapshot.
func (n *Node) bootstrapOf(m *snapshot.Manifest, height int64) ([]byte, error) {
	if n.library.received.isOf(m.Pos) {
		return n.library.received.text, nil
	}
	comet := n.stores.Load()
	b, err := newBootstrap(height, comet.blocks, comet.states)
	if err != nil {
		return nil, err
	}
	if b.checkpoint, err = juno.ParseCheckpointCertificate(m.Checkpoint); err != nil {
		return nil, fmt.Errorf("checkpoint of snapshot %s: %w", m.Pos, err)
	}
	b.ends = n.notary.endsUntil(m.Pos.Index)
	return b.bytes()
}

// stores are where CometBFT keeps its blocks and its state.
type stores struct {
	blocks *store.BlockStore
	states sm.Store
}
