package cometbft

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/verify"
)

// assembly is a ledger of four voters whose blocks the test decides. Their notaries are connected.
type assembly struct {
	t     *testing.T
	lines *cluster.Switch
	home  *datadir.Directory
	nodes []*driven
	next  juno.RequestID
}

func newAssembly(t *testing.T) *assembly {
	t.Helper()
	base := t.TempDir()
	var places []datadir.Place
	for i := range 4 {
		places = append(places, datadir.Place{
			Path:    filepath.Join(base, fmt.Sprint(i+1)),
			Address: fmt.Sprintf("127.0.0.1:%d", 7101+i),
		})
	}
	home := filepath.Join(base, "home")
	o := datadir.Options{Home: home, Open: true, Clients: []string{"bank"}, Admins: []string{"ann"}}
	if _, err := datadir.CreateCluster(places, o); err != nil {
		t.Fatal(err)
	}
	a := &assembly{t: t, lines: cluster.NewSwitch()}
	var err error
	if a.home, err = datadir.Open(home); err != nil {
		t.Fatal(err)
	}
	for _, p := range places {
		dir, err := datadir.Open(p.Path)
		if err == nil {
			err = dir.SetEngine(Name)
		}
		if err != nil {
			t.Fatal(err)
		}
		a.nodes = append(a.nodes, a.drive(p.Path))
	}
	return a
}

// drive opens the ledger of one voter, and connects it to the others.
func (a *assembly) drive(path string) *driven {
	a.t.Helper()
	d := drive(a.t, path, nil)
	d.node.options.Connect = a.connect
	if err := d.node.connect(); err != nil {
		a.t.Fatal(err)
	}
	a.t.Cleanup(func() { _ = d.Close() })
	return d
}

// command returns a transaction with a new command.
func (a *assembly) command(text string) []byte {
	a.t.Helper()
	key, err := a.home.ClientKey("bank")
	if err != nil {
		a.t.Fatal(err)
	}
	a.next++
	c := juno.Command{Request: a.next, Language: juno.DetectLanguage(text), Text: text}
	c.Sign(key, a.home.Genesis.ID())
	return appendTransaction(nil, []juno.Entry{{Type: juno.EntryCommand, Payload: c.Payload()}})
}

// batch returns a transaction with so many new commands, which are all refused but the first.
func (a *assembly) batch(count int) []byte {
	a.t.Helper()
	key, err := a.home.ClientKey("bank")
	if err != nil {
		a.t.Fatal(err)
	}
	text := "CreateAccount same"
	commands := make([]juno.Command, count)
	for i := range commands {
		commands[i] = juno.Command{Language: juno.DetectLanguage(text), Text: text}
	}
	head, payloads := juno.SignBatch(key, a.home.Genesis.ID(), a.next+1, commands)
	a.next += juno.RequestID(count)
	p, err := cluster.NewBatchProposal(head.Payload(), payloads)
	if err != nil {
		a.t.Fatal(err)
	}
	return appendTransaction(nil, p.Entries())
}

// change returns a transaction with a change of the membership.
func (a *assembly) change(edit juno.ConfigEdit) []byte {
	a.t.Helper()
	change, err := a.nodes[0].Draft(edit)
	if err != nil {
		a.t.Fatal(err)
	}
	key, err := a.home.AdminKey("ann")
	if err != nil {
		a.t.Fatal(err)
	}
	change.Approve(key, a.home.Genesis.ID())
	return appendTransaction(nil, []juno.Entry{{
		Type: juno.EntryConfig, Payload: change.Payload(),
	}})
}

// wantProof wants a node to have a certificate for an entry, or none.
func (a *assembly) wantProof(node int, index juno.Index, want bool) {
	a.t.Helper()
	d := a.nodes[node]
	c, err := d.Proof(a.t.Context(), index)
	if err != nil || (c != nil) != want {
		a.t.Fatalf("node%d: certificate of entry %d: %v, %v, want one: %v", node+1, index, c, err,
			want)
	}
	if !want {
		return
	}
	m, err := verify.FromGenesis(a.home.Genesis, a.home.Genesis.ID())
	if err != nil {
		a.t.Fatal(err)
	}
	ends, err := d.Epochs(0)
	if err != nil {
		a.t.Fatal(err)
	}
	if err := m.ExtendAll(ends); err != nil {
		a.t.Fatal(err)
	}
	if p, err := m.Position(c, nil); err != nil || p.Pos().Index < index {
		a.t.Fatalf("node%d: certificate of entry %d: %v", node+1, index, err)
	}
}

// TestNotaries: a quorum of voters proves what is decided, also to those who come later, and across
// changes of the membership. A voter that signs something else does not get in the way.
func TestNotaries(t *testing.T) {
	a := newAssembly(t)
	var blocks [][][]byte
	decide := func(txs ...[]byte) {
		blocks = append(blocks, txs)
		for _, d := range a.nodes[:3] {
			d.decide(juno.Millis(1000*len(blocks)), txs...)
		}
	}
	decide(a.command("CreateAccount a"))
	for i := range 3 {
		a.wantProof(i, 2, true)
	}
	decide(a.change(func(next *juno.EpochConfig) error {
		next.CheckpointEvery++
		return nil
	}))
	decide(a.command("CreateAccount b"))
	for i := range 3 {
		a.wantProof(i, 4, true)
	}
	// The fourth voter was away. The others do not say again what they have proven, until it asks.
	late := a.nodes[3]
	for i, txs := range blocks {
		late.finalize(juno.Millis(1000*(i+1)), txs...)
	}
	for range 10 {
		late.finalize(4000)
		if ends, err := late.Epochs(0); err == nil && len(ends) == 1 {
			break
		}
		if err := late.node.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	a.wantProof(3, 4, true)
}

// A late node that learns of the end of an epoch asks for its certificate without waiting for
// another block or heartbeat.
func TestLateNodeProvesTheEndOfAnEpoch(t *testing.T) {
	a := newAssembly(t)
	if err := a.nodes[3].Close(); err != nil {
		t.Fatal(err)
	}
	tx := a.change(func(next *juno.EpochConfig) error { next.CheckpointEvery++; return nil })
	for _, d := range a.nodes[:3] {
		d.decide(1000, tx)
	}
	for _, d := range a.nodes[:3] {
		a.awaitProven(d, d.node.tip.Index)
	}
	late := a.drive(a.nodes[3].path)
	late.node.quit() // its heartbeats end, and only its notary runs again
	late.node.running.Wait()
	late.node.running.Go(func() { late.node.notary.run(t.Context()) })
	late.finalize(1000, tx)
	a.awaitProven(late, late.node.tip.Index)
}

// TestNothingAfterAnEpoch: nothing follows a change of the membership in its block.
func TestNothingAfterAnEpoch(t *testing.T) {
	a := newAssembly(t)
	d := a.nodes[0]
	txs := [][]byte{
		a.command("CreateAccount a"),
		a.change(func(next *juno.EpochConfig) error { next.CheckpointEvery++; return nil }),
		a.command("CreateAccount b"),
	}
	p, err := d.node.PrepareProposal(t.Context(),
		&abci.RequestPrepareProposal{Txs: txs, Time: time.Now()})
	if err != nil || len(p.Txs) != 2 {
		t.Errorf("%d transactions are proposed, %v, want 2", len(p.Txs), err)
	}
	v, err := d.node.ProcessProposal(t.Context(), &abci.RequestProcessProposal{Txs: txs})
	if err != nil || v.IsAccepted() {
		t.Errorf("a proposal with all of them: %v, %v", v, err)
	}
	r := d.finalize(1000, txs...)
	if r.TxResults[1].Code != 0 || r.TxResults[2].Code != codeRefused {
		t.Errorf("results %v, want the last one refused", r.TxResults)
	}
}

// TestLiars: one voter and all the noise that it can make prove nothing false and stop nobody.
func TestLiars(t *testing.T) {
	a := newAssembly(t)
	random := rand.New(rand.NewPCG(*seed, 3))
	honest, liar := a.nodes[0], a.nodes[3]
	tx := a.command("CreateAccount a")
	honest.decide(1000, tx)
	tip := honest.node.tip
	lie := func(v juno.Vote, key juno.PrivateKey) {
		frame := []byte{frameVersion, frameVote}
		s := juno.SignVote(key, a.home.Genesis.ID(), v)
		honest.node.notary.deliver(4, juno.AppendSignedVote(frame, &s))
	}
	key := liar.node.Secret()
	term := honest.node.Status().Term
	for _, node := range []juno.NodeID{2, 3, 4} { // in the name of others, too
		lie(juno.Vote{Term: term, Node: node, Accepted: &tip, Prepared: &tip, Committed: tip}, key)
	}
	other := tip
	other.Hash[0] ^= 1
	lie(juno.Vote{Term: term, Node: 4, Accepted: &other, Prepared: &other, Committed: other}, key)
	for range 2000 { // noise of every kind
		frame := make([]byte, 2+random.IntN(300))
		for i := range frame {
			frame[i] = byte(random.Uint32())
		}
		frame[0], frame[1] = frameVersion, byte(1+random.IntN(frameChunk))
		honest.node.notary.mu.Lock()
		err := honest.node.notary.take(4, frame)
		honest.node.notary.mu.Unlock()
		if err != nil {
			t.Fatalf("noise from outside is an error of the own log: %v", err)
		}
	}
	a.wantProof(0, 2, false)
	a.nodes[1].decide(1000, tx)
	a.nodes[2].decide(1000, tx)
	honest.decide(2000, a.command("CreateAccount b")) // the others are behind: a vote by itself
	a.wantProof(1, 2, true)
}

// TestCertificatesOfABusyLedger: where blocks are never empty and nobody asks for a proof, each
// certificate still reaches the log, where backups, archives and recoveries read it.
func TestCertificatesOfABusyLedger(t *testing.T) {
	a := newAssembly(t)
	for i := range 3 {
		tx := a.batch(2)
		for _, d := range a.nodes[:3] {
			d.decide(juno.Millis(1000*(i+1)), tx)
		}
		for _, d := range a.nodes[:3] {
			tip := d.node.tip
			a.awaitProven(d, tip.Index)
			c, err := d.node.options.ProofFrom(tip.Index)
			if err != nil || c == nil || c.Pos != tip {
				t.Fatalf("the log has the certificate %v, %v, want one for %s", c, err, tip)
			}
		}
	}
}

// TestReceiptsOfALateNode: a node that was away gets certificates for what it has missed, and not
// only the newest one.
func TestReceiptsOfALateNode(t *testing.T) {
	a := newAssembly(t)
	if err := a.nodes[3].Close(); err != nil {
		t.Fatal(err)
	}
	var blocks [][]byte
	for i := range 4 {
		blocks = append(blocks, a.batch(juno.BatchCommandsMax))
		for _, d := range a.nodes[:3] {
			d.decide(juno.Millis(1000*(i+1)), blocks[i])
		}
		for _, d := range a.nodes[:3] {
			a.awaitProven(d, d.node.tip.Index)
		}
	}
	late := a.drive(a.nodes[3].path)
	for i, tx := range blocks {
		late.finalize(juno.Millis(1000*(i+1)), tx)
	}
	a.awaitProven(late, late.node.tip.Index)
	c, err := late.Proof(t.Context(), 2)
	if err != nil || c == nil || c.Pos.Index >= late.node.tip.Index {
		t.Errorf("the first certificate is %v, %v, want one before the end", c, err)
	}
}

// awaitProven waits until a node has a certificate for an entry.
func (a *assembly) awaitProven(d *driven, index juno.Index) {
	a.t.Helper()
	n := d.node.notary
	testcluster.Await(a.t, "a certificate", func() bool {
		n.mu.Lock()
		defer n.mu.Unlock()
		return n.proven() >= index
	})
}

// TestVoteFarAhead: a voter who adds a vote for an entry far ahead to old votes of others does not
// stop a node that has not proven its log yet.
func TestVoteFarAhead(t *testing.T) {
	a := newAssembly(t)
	d := a.nodes[0]
	d.decide(1000, a.command("CreateAccount a"))
	old, term := d.node.tip, d.node.Status().Term
	for d.node.tip.Index <= old.Index+1<<16 {
		d.finalize(2000, a.batch(juno.BatchCommandsMax))
	}
	c := &juno.QuorumCertificate{Term: term, Pos: old, Kind: juno.Commit}
	for i, at := range []juno.Pos{old, old, d.node.tip} {
		node := a.nodes[i+1].node
		c.Votes = append(c.Votes, juno.SignVote(node.Secret(), a.home.Genesis.ID(), juno.Vote{
			Term: term, Node: node.options.ID, Accepted: &at, Prepared: &at, Committed: at,
		}))
	}
	n := d.node.notary
	n.mu.Lock()
	defer n.mu.Unlock()
	if _, err := n.members.Position(c, history{n.options.Log}); err != nil {
		t.Fatalf("the certificate is to be good but for its length: %v", err)
	}
	frame := juno.AppendCertificate([]byte{frameVersion, frameCertificate}, c)
	if err := n.take(4, frame); err != nil {
		t.Errorf("a lie from outside is an error of the own log: %v", err)
	}
}
