package cometbft

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cometbft/cometbft/blocksync"
	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/crypto/ed25519"
	"github.com/cometbft/cometbft/p2p"
	bcproto "github.com/cometbft/cometbft/proto/tendermint/blocksync"

	"juno"
	"juno/client"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/test/testcluster"
)

// reader is a peer with a key of its own that wants the first block.
type reader struct {
	p2p.BaseReactor
	answers chan string
}

const (
	blockCame   = "a block"
	nothingCame = "nothing"
)

// GetChannels implements p2p.Reactor.
func (r *reader) GetChannels() []*p2p.ChannelDescriptor {
	return []*p2p.ChannelDescriptor{{
		ID: blocksync.BlocksyncChannel, Priority: 1, SendQueueCapacity: 10,
		RecvMessageCapacity: blocksync.MaxMsgSize, MessageType: &bcproto.Message{},
	}}
}

// AddPeer implements p2p.Reactor.
func (r *reader) AddPeer(p p2p.Peer) {
	p.Send(p2p.Envelope{
		ChannelID: blocksync.BlocksyncChannel, Message: &bcproto.BlockRequest{Height: 1},
	})
}

// Receive implements p2p.Reactor.
func (r *reader) Receive(e p2p.Envelope) {
	if _, ok := e.Message.(*bcproto.BlockResponse); ok {
		r.answer(blockCame)
	}
}

// RemovePeer implements p2p.Reactor.
func (r *reader) RemovePeer(p2p.Peer, any) { r.answer(nothingCame) }

func (r *reader) answer(text string) {
	select {
	case r.answers <- text:
	default: // there was one
	}
}

// dial connects a reader to a validator, and returns its answers. name gets the ID of the peer, and
// returns how it introduces itself.
func dial(t *testing.T, n *Node, name func(p2p.ID) string) <-chan string {
	t.Helper()
	key := &p2p.NodeKey{PrivKey: ed25519.GenPrivKey()}
	info := n.comet.NodeInfo().(p2p.DefaultNodeInfo)
	info.DefaultNodeID, info.Moniker = key.ID(), name(key.ID())
	info.Channels = []byte{blocksync.BlocksyncChannel}
	c := config.DefaultP2PConfig()
	c.AllowDuplicateIP = true
	transport := p2p.NewMultiplexTransport(info, *key, p2p.MConnConfig(c))
	lines := p2p.NewSwitch(c, transport)
	r := &reader{answers: make(chan string, 1)}
	r.BaseReactor = *p2p.NewBaseReactor("reader", r)
	lines.AddReactor("reader", r)
	lines.SetNodeInfo(info)
	lines.SetNodeKey(key)
	if err := lines.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = lines.Stop(), transport.Close() })
	if err := lines.DialPeerWithAddress(n.comet.Switch().(*p2p.Switch).NetAddress()); err != nil {
		r.answer(nothingCame)
	}
	return r.answers
}

// TestStrangers: who is no member gets no block from a validator and takes nobody's place, whatever
// he says and however many connections he opens.
func TestStrangers(t *testing.T) {
	_, path := newPair(t)
	l, n := runAlone(t, path, nil)
	bank, err := l.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	text := []string{"CreateAccount a"}
	if _, err := bank.SubmitEach(t.Context(), text, juno.Single, nil); err != nil {
		t.Fatal(err)
	}
	ledger, own := n.options.Cluster, juno.NewPrivateKey([juno.SeedBytes]byte{1})
	member := func(id p2p.ID) string {
		return introduce(ledger, 1, id, []juno.PrivateKey{own, n.Secret()})
	}
	names := map[string]func(p2p.ID) string{
		"the name of a member": func(p2p.ID) string { return "node1" },
		"what a member says":   func(p2p.ID) string { return n.admission.text },
		"a key of his own": func(id p2p.ID) string {
			return introduce(ledger, 1, id, []juno.PrivateKey{own})
		},
		"the key of another member": func(id p2p.ID) string {
			return introduce(ledger, 2, id, []juno.PrivateKey{n.Secret()})
		},
	}
	for who, name := range names {
		if got := <-dial(t, n, name); got != nothingCame {
			t.Errorf("a stranger with %s gets %s", who, got)
		}
	}
	if count := n.comet.Switch().Peers().Size(); count > 0 {
		t.Errorf("%d strangers are connected", count)
	}
	if got := <-dial(t, n, member); got != blockCame {
		t.Errorf("a member gets %s", got)
	}
	liar := func(id p2p.ID) string {
		n.admission.ban(id)
		return member(id)
	}
	if got := <-dial(t, n, liar); got != nothingCame {
		t.Errorf("a member that has sent a wrong part of a state gets %s", got)
	}
}

// TestCrowd: who opens many connections and says nothing is refused more of them, before they have
// all places. Others are not.
func TestCrowd(t *testing.T) {
	_, path := newPair(t)
	_, n := runAlone(t, path, nil)
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}}
	var all []net.Conn
	closed := make(chan int, newcomersMax+1)
	for i := range newcomersMax + 1 {
		conn, err := dialer.Dial("tcp", n.comet.Switch().(*p2p.Switch).NetAddress().DialString())
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		all = append(all, conn)
		go func() {
			if _, err := io.Copy(io.Discard, conn); !errors.Is(err, os.ErrDeadlineExceeded) {
				closed <- i
			}
		}()
	}
	other := all[(<-closed+1)%len(all)]
	if err := other.SetReadDeadline(time.Now().Add(50 * time.Millisecond)); err != nil {
		t.Fatal(err)
	}
	// The handshake's first bytes may still come.
	if _, err := io.Copy(io.Discard, other); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("none of %d connections is refused before the others are over", len(all))
	}
	now := time.Now()
	for _, row := range []struct {
		from string
		at   time.Time
		want bool
	}{
		{"127.0.0.2", now, false},
		{"127.0.0.3", now, true},
		{"127.0.0.2", now.Add(handshakeMax), true},
	} {
		err := n.admission.begin(netip.MustParseAddr(row.from), row.at)
		if got := err == nil; got != row.want {
			t.Errorf("%s after %s: %v, want it let in: %v", row.from, row.at.Sub(now), err,
				row.want)
		}
	}
}

// TestMembers: a member that joins later is let in, also by those who were there before and under
// a key that it gets while it runs. When it is removed it is let in no more.
func TestMembers(t *testing.T) {
	base := t.TempDir()
	places := []datadir.Place{{Path: filepath.Join(base, "1"), Address: "127.0.0.1:7101"}}
	o := datadir.Options{
		Home: filepath.Join(base, "home"), Open: true, Clients: []string{"bank"},
		Admins: []string{"ann"},
	}
	if _, err := datadir.CreateCluster(places, o); err != nil {
		t.Fatal(err)
	}
	dir, err := datadir.Open(places[0].Path)
	if err == nil {
		err = dir.SetEngine(Name)
	}
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(base, "2")
	keyPath := filepath.Join(base, config.DefaultNodeKeyName)
	peer, err := p2p.LoadOrGenNodeKey(keyPath)
	if err != nil {
		t.Fatal(err)
	}
	lines := cluster.NewSwitch()
	link := func(o *node.EngineOptions) { o.Connect = lines.Connect }
	l, n := runAlone(t, dir.Path, link, `persistent_peers = ""`,
		`persistent_peers = "`+p2p.IDAddressString(peer.ID(), "127.0.0.1:1")+`"`)
	change := func(edit juno.ConfigEdit, possess func(*juno.ConfigChange) error) {
		t.Helper()
		c, err := l.Draft(edit)
		if err == nil {
			err = possess(c)
		}
		home, opened := datadir.Open(o.Home)
		if err = errors.Join(err, opened); err != nil {
			t.Fatal(err)
		}
		key, err := home.AdminKey("ann")
		if err != nil {
			t.Fatal(err)
		}
		c.Approve(key, home.Genesis.ID())
		if out, err := l.Propose(t.Context(), juno.EntryConfig, c.Payload()); err != nil ||
			out.Err != nil {
			t.Fatal(err, out.Err)
		}
	}
	later, m, err := client.PrepareNode(path, dir.Genesis, 2, l.Membership())
	if err == nil {
		err = later.SetEngine(Name)
	}
	if err != nil {
		t.Fatal(err)
	}
	m.Address = "127.0.0.1:7102"
	change(juno.AddObserver(m), later.Possess)
	first := p2p.IDAddressString(n.admission.id, n.comet.Switch().(*p2p.Switch).NetAddress().
		DialString())
	configs := filepath.Join(path, HomeName, config.DefaultConfigDir)
	if err := errors.Join(os.MkdirAll(configs, 0o700),
		os.Rename(keyPath, filepath.Join(configs, config.DefaultNodeKeyName))); err != nil {
		t.Fatal(err)
	}
	_, other := runAlone(t, path, link, `persistent_peers = ""`, `persistent_peers = "`+first+`"`)
	connected := func() (p p2p.Peer) {
		t.Helper()
		testcluster.Await(t, "the member", func() bool {
			p = n.comet.Switch().Peers().Get(other.admission.id)
			return p != nil
		})
		return p
	}
	connected()
	upToDate := func() {
		t.Helper()
		last := n.Status().Last.Index
		if err := other.Watch(t.Context(), func(s *cluster.Status) bool {
			return s.Last.Index >= last
		}); err != nil {
			t.Fatal(err)
		}
	}
	upToDate()
	submitAt(t, other, o.Home) // it proposes no blocks, so it has to send that on

	_, m, err = client.DrawNode(path, dir.Genesis, l.Membership())
	if err != nil {
		t.Fatal(err)
	}
	change(juno.ReplaceMember(m), later.PossessNext)
	upToDate()

	p := connected()
	change(juno.RemoveMember(2), func(*juno.ConfigChange) error { return nil })
	<-p.Quit()
	who := readIntroduction(n.options.Cluster, other.admission.id, other.admission.text)
	if len(who.keys) == 0 || n.admission.admits(other.admission.id, who) {
		t.Errorf("%s with %d keys is let in after it was removed", who.node, len(who.keys))
	}
	c, err := readConfig(n.home)
	if err != nil {
		t.Fatal(err)
	}
	restarted, err := newAdmission(n, c, n.admission.id)
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []*admission{n.admission, restarted} {
		for _, who := range []introduction{{}, {node: 7}, who} {
			n.blockTime.Store(0) // as after a start, when there may be new members
			if a.admits(peer.ID(), who) {
				t.Errorf("after it was removed it is let in as %s with %d keys", who.node,
					len(who.keys))
			}
		}
	}
}

// submitAt gives a command to one node alone, and waits until it is executed.
func submitAt(t *testing.T, n *Node, home string) {
	t.Helper()
	dir, err := datadir.Open(home)
	if err != nil {
		t.Fatal(err)
	}
	a := &assembly{t: t, home: dir}
	tx, err := parseTransaction(a.command("CreateAccount a"))
	if err != nil {
		t.Fatal(err)
	}
	ticket, err := n.Submit(tx.proposal)
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := ticket.Wait(t.Context())
	if err != nil || outcomes[0].Err != nil || outcomes[0].Result.Status != juno.StatusOK {
		t.Fatalf("a command at %s: %+v, %v", n.options.ID, outcomes, err)
	}
}
