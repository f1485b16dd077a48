package cometbft

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/p2p"

	"juno"
	"juno/internal/node"
)

// silentConnectionMax is how long a CometBFT connection may be idle, while its member sends no
// heartbeats either, before it is closed. CometBFT could keep it for more than a minute, and refuse
// the member's next connection as a duplicate.
const silentConnectionMax = 2 * emptyBlocksEvery

// addressedTransport is a cluster.Transport that knows the addresses in force, after flags and
// settings. It is safe for concurrent use.
type addressedTransport interface {
	// Address returns "host:port" at which a member is dialled, or at which this node listens.
	Address(juno.NodeID) string
}

// addressOf returns the address that consists of port and the host that a member has on Juno's
// transport.
func (n *Node) addressOf(m juno.Member, port uint32) string {
	if t, ok := n.notary.transport.(addressedTransport); ok {
		m.Address = t.Address(m.ID)
	}
	host, _, _ := net.SplitHostPort(m.Address)
	return net.JoinHostPort(cmp.Or(host, "0.0.0.0"), fmt.Sprint(port))
}

// fitListen moves the port for validators to the host on which the node listens for clients, if the
// machine lacks the address in config.toml, as it does behind NAT.
func (n *Node) fitListen(c *config.Config) {
	l, err := net.Listen("tcp", strings.TrimPrefix(c.P2P.ListenAddress, "tcp://"))
	if err == nil {
		_ = l.Close() // CometBFT reports a port that stays in use
		return
	}
	_, known := n.notary.transport.(addressedTransport)
	if known && (errors.Is(err, syscall.EADDRNOTAVAIL) || errors.As(err, new(*net.DNSError))) {
		c.P2P.ListenAddress = "tcp://" +
			n.addressOf(juno.Member{ID: n.options.ID}, portOf(c.P2P.ListenAddress))
	}
}

// keepConnected connects CometBFT to the members that send heartbeats, until the node stops.
func (n *Node) keepConnected() {
	lines := n.comet.Switch().(*p2p.Switch)
	for {
		select {
		// The pause is random, because two members that dial each other at the same moment may
		// refuse both connections.
		case <-time.After(rand.N(2 * heartbeatEvery)):
		case <-n.life.Done():
			return
		}
		members := newestOf(n.options, n.status.Load().Config)
		for _, m := range slices.Concat(members.Voters, members.Observers) {
			known := n.notary.progress.of(m.ID)
			p := lines.Peers().Get(known.peer)
			n.noteLink(m, known, p != nil)
			switch {
			// A member cannot be dialled before a heartbeat has given its peer ID. The other cases
			// dial a member that is alive and not connected, and close the silent connection of one
			// that is not alive.
			case m.ID == n.options.ID || known.peer == "":
			case p == nil && known.alive():
				go n.dial(lines, m, known.heartbeat) // it ends with the handshake's timeout
			case p != nil && !known.alive() && p.Status().RecvMonitor.Idle > silentConnectionMax:
				lines.StopPeerGracefully(p)
			}
		}
	}
}

// dial connects to a member, at its address in persistent_peers if it has one there. The host never
// comes from a heartbeat, so no member can point the others at a third party.
func (n *Node) dial(lines *p2p.Switch, m juno.Member, h heartbeat) {
	address := n.validatorAddress(m, h)
	to, err := p2p.NewNetAddressString(p2p.IDAddressString(h.peer, address))
	if err == nil {
		err = lines.DialPeerWithAddress(to)
	}
	if err != nil {
		n.log.Debug("a validator is not reached", "node", m.ID, "address", address, "err", err)
	}
}

// validatorAddress returns where a member's CometBFT is dialled: at its address in config.toml, or
// else at its host on Juno's transport and the port in its heartbeat.
func (n *Node) validatorAddress(m juno.Member, h heartbeat) string {
	return cmp.Or(n.admission.pinned[h.peer], n.addressOf(m, h.port))
}

// linkWithin is how long two running members may take to connect: a few attempts of each.
const linkWithin = 5 * time.Second

// missingLink is a member that sends heartbeats, and to which CometBFT has no connection: for
// example node4 at 10.0.0.4:7201, behind a firewall that admits only port 7101.
type missingLink struct {
	address string
	since   time.Time
}

// noteLink records in n.unlinked whether a member that sends heartbeats lacks a connection, and
// since when.
func (n *Node) noteLink(m juno.Member, known member, linked bool) {
	if linked || m.ID == n.options.ID || known.peer == "" || !known.alive() {
		n.unlinked.Delete(m.ID)
		return
	}
	n.unlinked.LoadOrStore(m.ID, missingLink{n.validatorAddress(m, known.heartbeat), time.Now()})
}

var _ node.LinkedNode = (*Node)(nil)

// LinkProblem implements node.LinkedNode.
func (n *Node) LinkProblem(peer juno.NodeID) string {
	found, _ := n.unlinked.Load(peer)
	link, missing := found.(missingLink)
	if !missing || time.Since(link.since) < linkWithin {
		return ""
	}
	return fmt.Sprintf("no connection to its validator port %s; is that port open?", link.address)
}
