package cometbft

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/p2p"

	"juno"
)

// admission decides who may connect to the port for validators. It admits the members of the
// ledger, right after CometBFT's handshake and before any other message.
//
// A node that was away may not know the current members, and needs their blocks to learn of them.
// So while it is behind it also admits the peers that config.toml names, unless it knows that their
// keys are no longer in force.
type admission struct {
	node *Node
	id   p2p.ID // of this node as a peer
	// text is this node's introduction in the handshake, signed by the keys in shown. CometBFT
	// cannot change it while it runs.
	text   string
	shown  []juno.PublicKey
	pinned map[p2p.ID]string // the addresses of the peers that config.toml names

	mu sync.Mutex
	// told has the newest introduction that each member has sent over Juno's transport.
	told map[juno.NodeID]toldIntroduction
	// newcomers has, by address, the start times of the connections that are not admitted yet.
	newcomers map[netip.Addr][]time.Time
	// dialed has the time of the last outbound connection to each peer; see dialEvery.
	dialed map[p2p.ID]time.Time
	// banned has the time at which the ban of each peer ends.
	banned map[p2p.ID]time.Time
	// before has the keys with which pinned peers were members, in this run or an earlier one.
	before acquaintances
}

// toldIntroduction is an introduction that came over Juno's own transport. A node whose key is
// rotated while it runs cannot show the new key in the handshake until its next start.
type toldIntroduction struct {
	introduction
	peer p2p.ID
}

const (
	// inboundMax limits the inbound connections. Members take few of them; the rest is for
	// connections that are not admitted yet.
	inboundMax = 1024
	// newcomersMax is how many such connections one address may begin within handshakeMax.
	newcomersMax = 128
	// handshakeMax is how long CometBFT gives a handshake.
	handshakeMax = 6 * time.Second
	// dialEvery is the least time between two outbound connections to one peer. CometBFT would at
	// once redial a persistent peer that hangs up.
	dialEvery = time.Second
	// behindAfter is the age of its newest block from which a node may not know the current
	// members.
	behindAfter = 6 * emptyBlocksEvery
	// admissionEvery is how often the connections are checked. A peer that is no longer admitted
	// stays until the next check, because it may be about to announce its new key.
	admissionEvery = 2 * time.Second
	// bannedFor is how long a member is banned after it has sent a wrong chunk of a state. It can
	// do so only once in that time, so the transfer can finish. The ban is not permanent because
	// the member may be correct: its chunk may have belonged to a snapshot that this node had
	// abandoned.
	bannedFor = 10 * time.Minute
	// addressQuery is the prefix of the ABCI query with which CometBFT filters addresses.
	addressQuery = "/p2p/filter/addr/"
	// introductionKey is the key under which a p2p.Peer stores its introduction.
	introductionKey = "juno"
)

var (
	errNoMember = errors.New("no membership in force names a key of it")
	errBanned   = errors.New("it has sent a wrong part of a state")
	errCrowded  = errors.New("too many connections that have not shown who they are")
)

// newAdmission returns the admission of a node. It configures CometBFT to filter its peers, and to
// send this node's introduction.
func newAdmission(n *Node, c *config.Config, peer p2p.ID) (*admission, error) {
	if c.P2P.LibP2PEnabled() {
		return nil, fmt.Errorf("%s: over libp2p everybody could connect and read the ledger: "+
			"turn it off", configPath(c.RootDir))
	}
	a := &admission{
		node: n, id: peer, told: make(map[juno.NodeID]toldIntroduction),
		newcomers: make(map[netip.Addr][]time.Time), dialed: make(map[p2p.ID]time.Time),
		banned: make(map[p2p.ID]time.Time), before: readAcquaintances(c.RootDir),
		pinned: make(map[p2p.ID]string),
	}
	for _, address := range strings.Split(c.P2P.PersistentPeers, ",") {
		id, at, _ := strings.Cut(strings.TrimSpace(address), "@")
		a.pinned[p2p.ID(id)] = at
	}
	keys := n.keys.newestFirst()
	for _, key := range keys[:min(len(keys), introductionKeys)] {
		a.shown = append(a.shown, key.Public())
	}
	a.text = introduce(n.options.Cluster, n.options.ID, peer, keys)
	// The moniker is a free text in CometBFT's handshake, which carries the introduction here.
	c.Moniker = a.text
	c.FilterPeers, c.P2P.MaxNumInboundPeers = true, inboundMax
	return a, nil
}

// Query implements abci.Application. CometBFT asks whether an address may connect.
func (n *Node) Query(_ context.Context, r *abci.RequestQuery) (*abci.ResponseQuery, error) {
	address, ok := strings.CutPrefix(r.Path, addressQuery)
	remote, err := netip.ParseAddrPort(address)
	if !ok || err != nil {
		return &abci.ResponseQuery{Code: codeRefused, Log: "there are no such queries"}, nil
	}
	if err := n.admission.begin(remote.Addr(), time.Now()); err != nil {
		return &abci.ResponseQuery{Code: codeRefused, Log: err.Error()}, nil
	}
	return &abci.ResponseQuery{}, nil
}

// begin counts a new connection, and refuses it if its address has begun too many.
func (a *admission) begin(from netip.Addr, now time.Time) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	from = accounted(from)
	recent := slices.DeleteFunc(a.newcomers[from], func(t time.Time) bool {
		return now.Sub(t) >= handshakeMax
	})
	a.newcomers[from] = recent
	if len(recent) >= newcomersMax {
		return fmt.Errorf("%s: %w", from, errCrowded)
	}
	a.newcomers[from] = append(recent, now)
	return nil
}

// accounted returns the address under which a connection is counted. For IPv6 that is its /64
// prefix, because one customer has a whole such network.
func accounted(a netip.Addr) netip.Addr {
	if a = a.Unmap(); a.Is6() {
		if p, err := a.Prefix(64); err == nil {
			return p.Addr()
		}
	}
	return a
}

// filter is a p2p.PeerFilterFunc. CometBFT calls it after the handshake, before any other message.
func (a *admission) filter(_ p2p.IPeerSet, p p2p.Peer) error {
	info, _ := p.NodeInfo().(p2p.DefaultNodeInfo)
	who := readIntroduction(a.node.options.Cluster, p.ID(), info.Moniker)
	if !a.admits(p.ID(), who) {
		a.node.peerLog.Info("rejected an unknown peer", "address", p.RemoteAddr().String())
		return errNoMember
	}
	p.Set(introductionKey, who)
	go closeOnQuit(p, a.node.comet.Quit())
	a.mu.Lock()
	// The connection is admitted, so its address has one fewer among the newcomers.
	if from, ok := netip.AddrFromSlice(p.RemoteIP()); ok && len(a.newcomers[accounted(from)]) > 0 {
		a.newcomers[accounted(from)] = a.newcomers[accounted(from)][1:]
	}
	// An outbound connection waits until dialEvery has passed since the previous one to this peer.
	pause := time.Duration(0)
	if p.IsOutbound() {
		pause = dialEvery - time.Since(a.dialed[p.ID()])
		a.dialed[p.ID()] = time.Now().Add(max(0, pause))
	}
	a.mu.Unlock()
	// This delays only the goroutine that has dialled.
	time.Sleep(pause)
	return nil
}

// closeOnQuit closes the connection of a peer that outlives CometBFT. Peers reconnect as soon as a
// shutdown disconnects them, and CometBFT leaks the connections that arrive then. Until a ping
// timed out, the peers would refuse the restarted node as a duplicate.
func closeOnQuit(p p2p.Peer, quit <-chan struct{}) {
	select {
	case <-p.Quit():
	case <-quit:
		_ = p.CloseConn() // CometBFT may have closed it already.
	}
}

// admits reports whether a peer may be connected. The keys that count are the ones in its
// handshake, any that it has announced since, and any that were recorded for it.
func (a *admission) admits(peer p2p.ID, who introduction) bool {
	a.mu.Lock()
	if t := a.told[who.node]; t.peer == peer {
		who.keys = slices.Concat(who.keys, t.keys)
	}
	who = a.before.complete(peer, who)
	banned := time.Now().Before(a.banned[peer])
	a.mu.Unlock()
	if banned {
		return false
	}
	n := a.node
	present, turn := newestOf(n.options, n.status.Load().Config), n.turn.Load()
	_, pinned := a.pinned[peer]
	// After a change of the membership, the previous members stay admitted until the last block
	// that their voters decide; see turn.
	if who.isMember(present) || n.done.Load()+1 < turn.from && who.isMember(turn.before) {
		if m, _, member := present.Member(who.node); member && pinned {
			a.remember(peer, m, who.keys)
		}
		return true
	}
	// This node may not have heard of the peer's membership yet. But a peer that an earlier
	// membership named, and the present one does not, was removed or shows a replaced key.
	return pinned && a.isBehind() && !a.knew(&who)
}

// remember records that a peer of config.toml is the member m, if it has shown m's key.
func (a *admission) remember(peer p2p.ID, m juno.Member, shown []juno.PublicKey) {
	if !slices.Contains(shown, m.Public) {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if err := a.before.add(peer, m.ID, m.Public); err != nil {
		a.node.log.Warn("a member may get in after it is removed", "node", m.ID, "err", err)
	}
}

// isBehind reports whether there may be members that this node has not heard of.
func (a *admission) isBehind() bool {
	return time.Since(time.UnixMilli(a.node.blockTime.Load())) > behindAfter
}

// knew reports whether the membership of an earlier epoch named the peer with one of its keys.
func (a *admission) knew(who *introduction) bool {
	n := a.node
	s := n.status.Load()
	for epoch := range s.Config.Epoch {
		end := endOf(n.options, epoch, s.Last.Index)
		if who.isMember(n.options.MembershipAt(end - 1)) {
			return true
		}
	}
	return false
}

// ban keeps a peer out for a while.
func (a *admission) ban(peer p2p.ID) {
	a.mu.Lock()
	a.banned[peer] = time.Now().Add(bannedFor)
	a.mu.Unlock()
	s := a.node.comet.Switch()
	if p := s.Peers().Get(peer); p != nil {
		s.StopPeerForError(p, errBanned)
	}
}

// hear records the introduction of a member whose handshake shows outdated keys.
func (a *admission) hear(from juno.NodeID, peer p2p.ID, text string) {
	who := readIntroduction(a.node.options.Cluster, peer, text)
	if who.node != from || len(who.keys) == 0 {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.told[from] = toldIntroduction{who, peer}
}

// run checks the connections every admissionEvery, until quit is closed.
func (a *admission) run(quit <-chan struct{}) {
	look := time.NewTicker(admissionEvery)
	defer look.Stop()
	suspects := make(map[p2p.ID]bool)
	for {
		select {
		case <-look.C:
			suspects = a.look(suspects)
		case <-quit:
			return
		}
	}
}

// look disconnects the peers that are not admitted, and were already among the suspects of the
// previous check. It returns the new suspects. It also announces this node's key if the handshake
// lacks it.
func (a *admission) look(suspects map[p2p.ID]bool) map[p2p.ID]bool {
	n := a.node
	if key := n.Secret(); !slices.Contains(a.shown, key.Public()) {
		n.notary.introduce(a.id, introduce(n.options.Cluster, n.options.ID, a.id,
			[]juno.PrivateKey{key}))
	}
	a.mu.Lock()
	for from, began := range a.newcomers {
		if len(began) == 0 || time.Since(began[len(began)-1]) >= handshakeMax {
			delete(a.newcomers, from)
		}
	}
	a.mu.Unlock()
	now := make(map[p2p.ID]bool)
	for _, p := range n.comet.Switch().Peers().Copy() {
		who, _ := p.Get(introductionKey).(introduction)
		switch {
		case a.admits(p.ID(), who):
		case suspects[p.ID()]:
			n.comet.Switch().StopPeerForError(p, errNoMember)
		default:
			now[p.ID()] = true
		}
	}
	return now
}
