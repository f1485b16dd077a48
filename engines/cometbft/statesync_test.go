package cometbft

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	dbm "github.com/cometbft/cometbft-db"
	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/p2p"
	sm "github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/store"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/snapshot"
	"juno/verify/files"
)

// offered waits until a node offers a snapshot, with everything that goes with it.
func offered(t *testing.T, n *Node) (*abci.Snapshot, []byte) {
	t.Helper()
	var all []*abci.Snapshot
	testcluster.Await(t, "a snapshot", func() bool {
		r, err := n.ListSnapshots(t.Context(), nil)
		if err != nil {
			t.Fatal(err)
		}
		all = r.Snapshots
		return len(all) > 0
	})
	h, err := n.holds(int64(all[0].Height))
	if err != nil || h == nil {
		t.Fatalf("an offered snapshot is not held: %v", err)
	}
	return all[0], h.bootstrap
}

// TestStateSync: a node takes over a state that is proven, and goes on from there. Whoever offers
// another one, or not all of it, is refused, and the next one is asked.
func TestStateSync(t *testing.T) {
	other, one := newPairWith(t, datadir.Options{
		Clients: []string{"bank"}, Admins: []string{"ann"}, CheckpointEvery: 8,
	})
	dir, err := datadir.Open(other)
	if err == nil {
		err = dir.SetEngine(Name)
	}
	if err != nil {
		t.Fatal(err)
	}
	l, from := runAlone(t, one, nil, "create_empty_blocks_interval = \"5s\"",
		"create_empty_blocks_interval = \"100ms\"")
	bank, err := l.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	say := func(text string) {
		t.Helper()
		out, err := bank.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		if err != nil || out[0].Err != nil {
			t.Fatal(out, err)
		}
	}
	say("CreateAccount a")
	ann, err := dir.AdminKey("ann")
	if err != nil {
		t.Fatal(err)
	}
	change, err := l.Draft(func(next *juno.EpochConfig) error {
		next.CheckpointEvery++
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	change.Approve(ann, dir.Genesis.ID())
	if _, err := l.Propose(t.Context(), juno.EntryConfig, change.Payload()); err != nil {
		t.Fatal(err)
	}
	for i := range 8 {
		say(fmt.Sprintf("CreateAccount b%d", i))
	}
	s, text := offered(t, from)
	if err := os.Mkdir(filepath.Join(other, HomeName), 0o700); err != nil {
		t.Fatal(err)
	}
	d := drive(t, other, nil)
	defer func() { _ = d.Close() }()
	d.node.forged(t, text)
	proven := d.node.prove(t, int64(s.Height), text)
	d.node.lied(t, from, s)
	d.node.spoilt(t, from, s)
	if d.Head().Index != 0 || d.node.options.Log.First() != 1 {
		t.Fatalf("what was refused has changed the ledger: it is at %s", d.Head().Pos)
	}
	d.node.takeOver(t, from, s)
	// A crash before CometBFT has its part lets the node begin again.
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	d = drive(t, other, nil)
	d.node.prove(t, int64(s.Height), text)
	d.node.takeOver(t, from, s)
	if d.node.Status().Config.Epoch != 1 {
		t.Error("it does not know the newest membership")
	}
	at := proven.checkpoint
	info, err := d.node.Info(t.Context(), nil)
	if err != nil || info.LastBlockHeight != int64(s.Height) ||
		!bytes.Equal(info.LastBlockAppHash, at.StateRoot[:]) || d.Head().Pos != at.Pos() {
		t.Fatalf("it goes on after %+v, %v, at %s, want %s after block %d", info, err, d.Head().Pos,
			at.Pos(), s.Height)
	}
	d.node.passOn(t, s)
	stopped := filepath.Join(t.TempDir(), "stopped")
	if err := os.CopyFS(stopped, os.DirFS(other)); err != nil {
		t.Fatal(err)
	}
	d.catchUp(from, int64(s.Height))
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	goOnAfter(t, stopped, proven)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	from.library.held = nil
	if h, err := from.holds(0); h != nil || err != nil {
		t.Errorf("a node that has stopped reads its blocks: %v, %v", h, err)
	}
	again := drive(t, other, nil)
	defer again.Close()
	if again.Head().Pos != d.node.tip {
		t.Errorf("after a start it is at %s, want %s", again.Head().Pos, d.node.tip)
	}
}

// passOn wants a node that has taken over a state to offer it, although it has none of the blocks.
func (n *Node) passOn(t *testing.T, s *abci.Snapshot) {
	t.Helper()
	n.stores.Store(&stores{
		store.NewBlockStore(dbm.NewMemDB()), sm.NewStore(dbm.NewMemDB(), sm.StoreOptions{}),
	})
	defer n.stores.Store(nil)
	for _, height := range []int64{0, int64(s.Height)} {
		h, err := n.holds(height)
		if err != nil || h == nil || h.height != int64(s.Height) {
			t.Fatalf("for height %d it has %+v, %v, want the state of block %d", height, h, err,
				s.Height)
		}
		n.prove(t, h.height, h.bootstrap)
	}
}

// goOnAfter starts CometBFT for a node that was stopped right after state sync: with and without
// the votes for the block, which CometBFT writes last.
func goOnAfter(t *testing.T, path string, b *bootstrap) {
	t.Helper()
	for _, whole := range []bool{true, false} {
		left := filepath.Join(t.TempDir(), "left")
		if err := os.CopyFS(left, os.DirFS(path)); err != nil {
			t.Fatal(err)
		}
		c := config.DefaultConfig()
		c.SetRoot(filepath.Join(left, HomeName))
		open := func(id string) dbm.DB {
			db, err := config.DefaultDBProvider(&config.DBContext{ID: id, Config: c})
			if err != nil {
				t.Fatal(err)
			}
			return db
		}
		states, blocks := sm.NewStore(open(stateDB), sm.StoreOptions{}), open(blocksDB)
		err := states.Bootstrap(b.state)
		if whole && err == nil {
			err = store.NewBlockStore(blocks).SaveSeenCommit(b.last.Height, b.last.Commit)
		}
		if err := errors.Join(err, states.Close(), blocks.Close()); err != nil {
			t.Fatal(err)
		}
		l, _ := runAlone(t, left, nil)
		bank, err := l.Client("bank")
		if err != nil {
			t.Fatal(err)
		}
		out, err := bank.SubmitEach(t.Context(), []string{"CreateAccount next"}, juno.Single, nil)
		if err != nil || out[0].Err != nil {
			t.Fatal(out, err)
		}
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// TestNoState: a node believes that there is no state only if none can get enough voices any more.
func TestNoState(t *testing.T) {
	f := &newAssembly(t).nodes[0].node.finder
	none, some, other := answer{}, answer{&bootstrap{}, "some"}, answer{&bootstrap{}, "other"}
	for _, c := range []struct {
		heard map[juno.NodeID]answer
		none  bool
	}{
		{map[juno.NodeID]answer{2: none}, false},
		{map[juno.NodeID]answer{2: none, 3: some}, false},
		{map[juno.NodeID]answer{2: none, 3: none}, true},
		{map[juno.NodeID]answer{2: none, 3: none, 4: some}, true},
		{map[juno.NodeID]answer{2: none, 3: other, 4: some}, true},
	} {
		for asked := range asksMin + 1 {
			f.begin(0)
			f.heard, f.asked = c.heard, asked
			b, err := f.decide()
			if want := c.none && asked == asksMin; b != nil || errors.Is(err, errNoState) != want {
				t.Errorf("asked %d times, with %v: %v, %v", asked, c.heard, b, err)
			}
		}
	}
}

// takeOver takes over the state that another node offers.
func (n *Node) takeOver(t *testing.T, from *Node, s *abci.Snapshot) {
	t.Helper()
	if r := n.offer(t, s); r != abci.ResponseOfferSnapshot_ACCEPT {
		t.Fatalf("the snapshot is refused: %s", r)
	}
	for i := range s.Chunks {
		r, err := n.ApplySnapshotChunk(t.Context(), &abci.RequestApplySnapshotChunk{
			Index: i, Chunk: from.chunk(t, s, i), Sender: "honest",
		})
		if err != nil || r.Result != abci.ResponseApplySnapshotChunk_ACCEPT {
			t.Fatalf("chunk %d: %v, %v", i, r, err)
		}
	}
}

// catchUp executes the blocks that another node has, and wants the same states.
func (d *driven) catchUp(from *Node, after int64) {
	d.t.Helper()
	blocks := from.comet.BlockStore()
	for h := after + 1; h < blocks.Height(); h++ {
		b, next := blocks.LoadBlock(h), blocks.LoadBlockMeta(h+1)
		r, err := d.node.FinalizeBlock(d.t.Context(), &abci.RequestFinalizeBlock{
			Height: h, Time: b.Time, Txs: b.Txs.ToSliceOfBytes(), Hash: b.Hash(),
		})
		if err != nil || !bytes.Equal(r.AppHash, next.Header.AppHash) {
			d.t.Fatalf("block %d gives state %x, %v, want %x", h, r.GetAppHash(), err,
				next.Header.AppHash)
		}
	}
}

func (n *Node) offer(t *testing.T, s *abci.Snapshot) abci.ResponseOfferSnapshot_Result {
	t.Helper()
	r, err := n.OfferSnapshot(t.Context(), &abci.RequestOfferSnapshot{Snapshot: s})
	if err != nil {
		t.Fatal(err)
	}
	return r.Result
}

func (n *Node) chunk(t *testing.T, s *abci.Snapshot, i uint32) []byte {
	t.Helper()
	r, err := n.LoadSnapshotChunk(t.Context(), &abci.RequestLoadSnapshotChunk{
		Height: s.Height, Format: s.Format, Chunk: i,
	})
	if err != nil || len(r.Chunk) == 0 {
		t.Fatalf("chunk %d: %v", i, err)
	}
	return r.Chunk
}

// prove has the only other voter tell a bootstrap.
func (n *Node) prove(t *testing.T, height int64, text []byte) *bootstrap {
	t.Helper()
	n.finder.begin(height)
	n.finder.hear(1, height, text)
	b, err := n.finder.decide()
	if err != nil || b == nil {
		t.Fatalf("the bootstrap of block %d is not believed: %v", height, err)
	}
	return b
}

// forged wants no bootstrap to be believed that is not what a quorum has signed.
func (n *Node) forged(t *testing.T, text []byte) {
	t.Helper()
	for name, edit := range map[string]func(b *bootstrap){
		"another state":        func(b *bootstrap) { b.checkpoint.StateRoot[0] ^= 1 },
		"another place":        func(b *bootstrap) { b.checkpoint.Hash[0] ^= 1 },
		"no memberships":       func(b *bootstrap) { b.ends = nil },
		"no votes":             func(b *bootstrap) { b.checkpoint.Votes = nil },
		"another signature":    func(b *bootstrap) { b.checkpoint.Votes[0].Signature[0] ^= 1 },
		"another header":       func(b *bootstrap) { b.next.AppHash = bytes.Repeat([]byte{1}, 32) },
		"an unsigned header":   func(b *bootstrap) { spoil(b.next.Commit) },
		"an unsigned block":    func(b *bootstrap) { spoil(b.last.Commit) },
		"another chain":        func(b *bootstrap) { b.next.ChainID += "x" },
		"another height":       func(b *bootstrap) { b.last.Height++ },
		"the same block twice": func(b *bootstrap) { b.next = b.last },
		"other parameters":     func(b *bootstrap) { b.next.ConsensusHash = make([]byte, 32) },
		"a stranger validates": func(b *bootstrap) { b.next.ValidatorsHash = make([]byte, 32) },
		"nobody's turn":        func(b *bootstrap) { b.turns[0].proposer = 1 },
		"too many turns":       func(b *bootstrap) { b.turns[1].priorities = make([]int64, 2) },
	} {
		b, err := parseBootstrap(text)
		if err != nil {
			t.Fatal(err)
		}
		edit(b)
		changed, err := b.bytes()
		if err != nil {
			t.Fatal(err)
		}
		height := b.last.Height
		n.finder.begin(height)
		n.finder.hear(1, height, changed)
		if got, err := n.finder.decide(); got != nil || err != nil {
			t.Errorf("%s: believed, %v", name, err)
		}
	}
	random := rand.New(rand.NewPCG(*seed, 4))
	for range 3000 { // whatever comes from outside, it must not panic
		changed := bytes.Clone(text)
		for range 1 + random.IntN(3) {
			changed[random.IntN(len(changed))] ^= byte(1 + random.IntN(255))
		}
		if b, err := parseBootstrap(changed); err == nil {
			_, _ = b.comet()
			_ = b.check(n.notary.known(), n.chain.document)
		}
	}
	for cut := range len(text) {
		if _, err := parseBootstrap(text[:cut]); err == nil {
			t.Fatalf("%d of %d bytes are a bootstrap", cut, len(text))
		}
	}
}

// lied wants every snapshot to be refused that is not the one that is proven.
func (n *Node) lied(t *testing.T, from *Node, honest *abci.Snapshot) {
	t.Helper()
	lie := func(edit func(*offer)) *abci.Snapshot {
		o, err := parseOffer(honest.Metadata)
		if err != nil {
			t.Fatal(err)
		}
		edit(o)
		s := *honest
		s.Metadata, s.Chunks = o.metadata(), uint32(len(o.hashes))
		return &s
	}
	for name, s := range map[string]*abci.Snapshot{
		"another state":      lie(func(o *offer) { o.manifest.StateHash[0] ^= 1 }),
		"another place":      lie(func(o *offer) { o.manifest.Pos.Index++ }),
		"too many chunks":    lie(func(o *offer) { o.hashes = append(o.hashes, juno.Hash{}) }),
		"more than the disk": lie(func(o *offer) { o.manifest.FileBytes = 1 << 60 }),
		"no chunks":          lie(func(o *offer) { o.hashes = nil }),
	} {
		if r := n.offer(t, s); r == abci.ResponseOfferSnapshot_ACCEPT {
			t.Errorf("%s: the snapshot is accepted", name)
		}
	}
	chunk := from.chunk(t, honest, 0)
	forged := forgeState(t, chunk, honest)
	if r := n.offer(t, forged.snapshot); r != abci.ResponseOfferSnapshot_ACCEPT {
		t.Fatalf("another state: the offer is refused already: %s", r)
	}
	r, err := n.ApplySnapshotChunk(t.Context(), &abci.RequestApplySnapshotChunk{
		Chunk: forged.chunk, Sender: "liar",
	})
	if err != nil || r.Result != abci.ResponseApplySnapshotChunk_REJECT_SNAPSHOT ||
		len(r.RejectSenders) != 1 {
		t.Errorf("another state: %v, %v, want the snapshot and its sender refused", r, err)
	}
	n.interrupted(t, honest, chunk)
}

// interrupted wants wrong chunks, which any peer can send, to cost only the peer: the snapshot of
// an honest node is taken all the same.
func (n *Node) interrupted(t *testing.T, honest *abci.Snapshot, chunk []byte) {
	t.Helper()
	var banned []p2p.ID
	n.ban = func(p p2p.ID) { banned = append(banned, p) }
	if r := n.offer(t, honest); r != abci.ResponseOfferSnapshot_ACCEPT {
		t.Fatalf("the offer is refused: %s", r)
	}
	for _, wrong := range [][]byte{chunk[:len(chunk)-1], nil, append(bytes.Clone(chunk), 0)} {
		r, err := n.ApplySnapshotChunk(t.Context(), &abci.RequestApplySnapshotChunk{
			Chunk: wrong, Sender: "liar",
		})
		if err != nil || r.Result != abci.ResponseApplySnapshotChunk_ACCEPT ||
			!slices.Equal(r.RefetchChunks, []uint32{0}) ||
			!slices.Equal(r.RejectSenders, []string{"liar"}) {
			t.Errorf("a wrong chunk: %v, %v, want it again, and from somebody else", r, err)
		}
	}
	if !slices.Equal(banned, []p2p.ID{"liar", "liar", "liar"}) || n.incoming == nil {
		t.Errorf("%q are cut off, and the snapshot is kept: %v", banned, n.incoming != nil)
	}
}

// spoilt has a node read files that are damaged on purpose. What is the proven state all the same
// is taken; nothing may panic.
func (n *Node) spoilt(t *testing.T, from *Node, honest *abci.Snapshot) {
	t.Helper()
	random, refused := rand.New(rand.NewPCG(*seed, 5)), 0
	file := from.chunk(t, honest, 0)
	for range 100 {
		changed := bytes.Clone(file)
		for range 1 + random.IntN(8) {
			changed[random.IntN(len(changed))] ^= byte(1 + random.IntN(255))
		}
		o, err := parseOffer(honest.Metadata)
		if err != nil {
			t.Fatal(err)
		}
		o.manifest.FileHash = sha256.Sum256(changed)
		o.hashes = []juno.Hash{o.manifest.FileHash}
		s := *honest
		s.Metadata = o.metadata()
		if r := n.offer(t, &s); r != abci.ResponseOfferSnapshot_ACCEPT {
			t.Fatalf("the offer is refused: %s", r)
		}
		if _, err := n.incoming.file.WriteAt(changed, 0); err != nil {
			t.Fatal(err)
		}
		if _, err := n.receive(t.Context(), n.incoming); err != nil {
			refused++
		}
	}
	n.dropIncoming()
	if refused == 0 {
		t.Error("no damage is noticed")
	}
}

type forgery struct {
	snapshot *abci.Snapshot
	chunk    []byte
}

// forgeState makes a sound snapshot of another state, which claims to be the proven one.
func forgeState(t *testing.T, chunk []byte, honest *abci.Snapshot) forgery {
	t.Helper()
	o, err := parseOffer(honest.Metadata)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	elements := func(yield func(snapshot.Element, error) bool) {
		yield(snapshot.Element{Key: []byte("all"), Value: []byte("mine")}, nil)
	}
	m, err := snapshot.Create(t.Context(), dir, *o.manifest, elements,
		func([]byte) (juno.KeyID, juno.Signature) { return o.manifest.Key, o.manifest.Signature })
	if err != nil {
		t.Fatal(err)
	}
	file, err := os.ReadFile(filepath.Join(dir, fmt.Sprintf("%020d.state", m.Pos.Index)))
	if err != nil {
		t.Fatal(err)
	}
	o.manifest, o.hashes = m, []juno.Hash{sha256.Sum256(file)}
	s := *honest
	s.Metadata = o.metadata()
	return forgery{&s, file}
}

func spoil(c *types.Commit) { c.Signatures[0].Signature[0] ^= 1 }

// TestDroppedLog: where the operator wants no more, the log loses what a certified state has made
// needless, and the node goes on after a start.
func TestDroppedLog(t *testing.T) {
	t.Setenv("JUNO_LOG_KEPT", "certified")
	_, path := newPairWith(t, datadir.Options{Clients: []string{"bank"}, CheckpointEvery: 1024})
	home, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	const segmentBytes = 64 << 10
	d := driveWith(t, path, nil, segmentBytes)
	a := &assembly{t: t, home: home}
	for d.node.options.Log.First() == 1 {
		if d.node.tip.Index > 1<<20 {
			t.Fatal("nothing is dropped")
		}
		d.finalize(1000, a.batch(400))
	}
	for range 2 {
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		at := d.node.tip
		if d = driveWith(t, path, nil, segmentBytes); d.node.tip != at {
			t.Fatalf("it goes on at %s, want %s", d.node.tip, at)
		}
		d.height = int64(d.node.Status().Term.Round())
		d.finalize(2000, a.command("CreateAccount b"))
	}
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	v, err := files.Directory(t.Context(), path, files.Options{})
	if err != nil || !v.Verified() || v.Unproven() > 0 || v.Start.Index == 0 {
		t.Errorf("%v, %v", v, err)
	}
}
