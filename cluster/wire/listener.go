package wire

import (
	"fmt"
	"time"

	"juno"
	"juno/internal/sys/libzmq"
)

// lastAnswers is how long a client stays connected after its key has been removed. The client may
// have revoked the key itself, and be waiting for that command's result. Its further requests are
// not served.
const lastAnswers = 10 * time.Second

// Listener decides who may connect to an endpoint, and dispatches the frames that arrive. It is the
// part of a listener that all transports share, while the transport accepts connections and reads
// frames. Only the executor may call its methods, except for Allows, Config, FrameMax and the
// methods of Gate.
type Listener struct {
	Gate *Gate
	// WakeAt asks the transport to call Tick at the given time, or earlier. The transport sets it.
	WakeAt func(time.Time)

	cfg       Config
	allowlist allowlist
	peers     map[juno.NodeID]*peer
	sessions  map[*Session]bool
	uses      keyUses
	leaving   []*Session // clients whose key was removed, in the order of their removal
	tickAt    time.Time  // the next deadline of a newcomer or a leaving client, or zero
}

// NewListener checks a configuration, and returns a listener that admits nobody yet.
func NewListener(cfg Config, identify Identify) (*Listener, error) {
	if err := cfg.prepare(); err != nil {
		return nil, err
	}
	if _, err := identify(cfg.Key.Public()); err != nil {
		return nil, fmt.Errorf("listen: Config.Key: %w", err)
	}
	// libzmq.Descriptors is the number of file descriptors that one connection takes in this build.
	b, err := budgetOf(descriptorLimit(), libzmq.Descriptors, len(cfg.Peers))
	if err != nil {
		return nil, fmt.Errorf("listen on %s: %w", cfg.Listen, err)
	}
	return &Listener{
		Gate: newGate(b), cfg: cfg, uses: make(keyUses),
		allowlist: allowlist{identify: identify, cluster: cfg.Cluster, node: cfg.Key.Public()},
		peers:     make(map[juno.NodeID]*peer), sessions: make(map[*Session]bool),
	}, nil
}

// Config returns the configuration, in which limits of 0 are replaced by their defaults.
func (l *Listener) Config() *Config { return &l.cfg }

// Allows reports whether a key that a handshake has proven may connect.
func (l *Listener) Allows(proof HandshakeKey) bool { return l.allowlist.allows(proof) }

// LookAt makes sure that Tick checks the deadlines of connections no later than at.
func (l *Listener) LookAt(at time.Time) {
	if l.tickAt.IsZero() || at.Before(l.tickAt) {
		l.tickAt = at
		l.WakeAt(at)
	}
}

// Tick closes the newcomers that have waited too long, and the clients whose key was removed
// lastAnswers ago.
func (l *Listener) Tick(now time.Time) {
	if !l.tickAt.IsZero() && !now.Before(l.tickAt) {
		l.tickAt = l.Gate.tick(now)
		l.dismiss(now)
	}
	if !l.tickAt.IsZero() {
		l.WakeAt(l.tickAt)
	}
}

// FrameMax returns the size limit for the next frame of a session. s is nil before the hello is
// accepted.
func (l *Listener) FrameMax(s *Session) int {
	switch {
	case s == nil:
		return HelloBytesMax
	case s.purpose == PurposeClient:
		return l.cfg.RequestBytesMax
	}
	return l.cfg.FrameBytesMax
}

// Receive handles a frame of a session. The transport passes a nil frame if it has received bytes
// that are not a valid frame.
func (l *Listener) Receive(s *Session, frame []byte) {
	n := len(frame)
	switch {
	case s.purpose == PurposeClient && !s.authorized:
		// The client's key was removed. It stays connected only for its last results.
	case s.purpose == PurposeClient:
		if frame == nil || n > l.cfg.RequestBytesMax || !s.use.spend(n, time.Now()) {
			l.Gate.refuse(refusedFrame, nil, 0)
			l.Remove(s)
			return
		}
		l.cfg.Serve(s.key, frame, s.reply)
	// Count and drop a node's frame that is invalid, or whose sender is no longer a peer.
	case frame == nil || !s.authorized:
		l.Gate.refuse(refusedFrame, nil, 0)
	default:
		s.heard = time.Now()
		s.peer.framesIn.Add(1)
		s.peer.bytesIn.Add(uint64(n))
		l.cfg.Deliver(s.node, frame)
	}
}

// Greet handles the hello, which is the first frame of a connection. proof is the key that the
// handshake has authenticated. Greet returns the new session, or nil if the hello was refused.
func (l *Listener) Greet(c *Inbound, line Line, frame []byte, proof HandshakeKey) *Session {
	// Anybody who knows a client's public key can get this far with its guest key. Such a
	// connection may send only one hello, because each one costs a signature verification and would
	// postpone the connection's deadline. The same applies if the key was removed from the
	// allowlist after the handshake.
	if c.lastHello {
		l.Gate.end(c)
		return nil
	}
	c.lastHello = l.allowlist.isGuest(proof) || !l.allowlist.allows(proof)
	now := time.Now()
	h, version, err := ParseHello(frame)
	// A frame that is no hello of any version, or a malformed one, gets no answer. A hello of
	// another version is answered below, so that its sender learns the reason.
	if version == 0 || (err != nil && version == ProtocolVersion) {
		l.Gate.refuse(refusedHello, c, refusedGrace)
		l.LookAt(now.Add(refusedGrace))
		return nil
	}
	a := Answer{Cluster: l.cfg.Cluster, From: l.cfg.ID, Software: l.cfg.Software}
	if version != ProtocolVersion {
		a.Code, a.Reason = CodeVersion, fmt.Sprintf(
			"protocol version %d; this node expects %d", version, ProtocolVersion)
	} else {
		a.Code, a.Reason = l.check(&h, proof, now)
	}
	var s *Session
	switch a.Code {
	case CodeOK:
		s = l.add(c, line, &h)
	case CodeTooManyConns:
		l.Gate.refuse(refusedConns, c, refusedGrace)
	default:
		l.Gate.refuse(refusedHello, c, refusedGrace)
	}
	l.LookAt(now.Add(refusedGrace))
	line.Answer(AppendAnswer(nil, &a))
	return s
}

// check decides whether to accept a hello, and returns a reason if it refuses. proof is the key
// that the handshake has authenticated.
func (l *Listener) check(h *Hello, proof HandshakeKey, now time.Time) (AnswerCode, string) {
	p := l.allowlist.lookup(h.Key)
	switch {
	case h.Cluster != l.cfg.Cluster:
		return CodeCluster, fmt.Sprintf("hello for cluster %s; this node belongs to %s",
			h.Cluster.Short(), l.cfg.Cluster.Short())
	case h.To != 0 && h.To != l.cfg.ID:
		return CodeNode, fmt.Sprintf("hello for %s; this node is %s", h.To, l.cfg.ID)
	case !l.allowlist.proves(p, proof, h):
		return CodeIdentity, fmt.Sprintf("key %s is not the key of the handshake", h.Key.ID())
	case h.Purpose != PurposeClient && (p.node != h.From || l.peers[h.From] == nil):
		return CodeIdentity, fmt.Sprintf("key %s is not the key of %s here", h.Key.ID(), h.From)
	case h.Purpose == PurposeClient && (!p.serves() || l.cfg.Serve == nil):
		return CodeIdentity, fmt.Sprintf("key %s is not the key of a client here", h.Key.ID())
	}
	if h.Purpose == PurposeClient {
		if reason := l.checkLimits(h.Key, p.admin, now); reason != "" {
			return CodeTooManyConns, reason
		}
	}
	return CodeOK, ""
}

// checkLimits returns the reason why a client may not have another connection now, or "" if it may.
func (l *Listener) checkLimits(key juno.PublicKey, admin bool, now time.Time) string {
	u := l.uses.of(key, l.cfg.RequestRateMax, now)
	// At the limit, first remove the sessions whose connections have ended but which the transport
	// has not removed yet, so that they do not cause a refusal.
	if u.conns >= ConnsPerClientMax {
		l.removeEnded(key)
	}
	of, r := "clients", roleClient
	if admin {
		of, r = "administrators", roleAdmin
	}
	all, most := l.Gate.usage(r)
	u.fill(now)
	switch {
	case u.conns >= ConnsPerClientMax:
		return fmt.Sprintf("key %s has %d connections; expected at most %d of one key: close one, "+
			"or try again", key.ID(), u.conns, ConnsPerClientMax)
	case all >= most:
		return fmt.Sprintf("%s have %d connections; expected at most %d: try again", of, all, most)
	case u.credit < 0:
		return fmt.Sprintf("key %s has sent more than %d bytes a second: try again in a moment",
			key.ID(), u.rate)
	}
	return ""
}

// add creates the session for a connection whose hello was accepted.
func (l *Listener) add(c *Inbound, line Line, h *Hello) *Session {
	s := &Session{
		line: line, conn: c, purpose: h.Purpose, key: h.Key, node: h.From,
		frameBytesMax: l.cfg.FrameBytesMax,
	}
	r := rolePeer
	if h.Purpose == PurposeClient {
		s.use = l.uses[h.Key]
		s.use.conns++
		if r = roleClient; l.allowlist.lookup(h.Key).admin {
			r = roleAdmin
		}
	} else {
		// A node has only one connection for each purpose. So an older one is dead, or belongs to a
		// second process with the same key (see rivals.go).
		for old := range l.sessions { // order: there is at most one
			if old.node == h.From && old.purpose == h.Purpose {
				if old.conn.Open() {
					old.giveWay()
				}
				l.Remove(old)
			}
		}
	}
	l.Gate.welcome(c, r)
	l.sessions[s] = true
	c.session.Store(s)
	l.reauthorize(s)
	// The peer has just connected, so it is up. Connect to it without waiting for the backoff.
	if s.peer != nil {
		for _, c := range s.peer.outbound {
			c.RetryNow()
		}
	}
	return s
}

// removeEnded removes the sessions of a key whose connections have ended.
func (l *Listener) removeEnded(key juno.PublicKey) {
	for s := range l.sessions { // order: each by itself
		if s.key == key && !s.conn.Open() {
			l.Remove(s)
		}
	}
}

// Remove ends a session and its connection.
func (l *Listener) Remove(s *Session) {
	if !l.sessions[s] {
		return
	}
	delete(l.sessions, s)
	if s.peer != nil {
		s.peer.bulk.CompareAndSwap(s, nil)
	}
	if s.use != nil {
		s.use.conns--
	}
	l.Gate.end(s.conn)
	s.close()
}

// reauthorize decides again whether the frames of a session are accepted. A client that has lost
// its authorization is disconnected after lastAnswers. A node that has lost it is sent an answer
// that says so, and then reconnects.
func (l *Listener) reauthorize(s *Session) {
	p, before := l.allowlist.lookup(s.key), s.authorized
	if s.purpose == PurposeClient {
		if s.authorized = p.serves(); s.authorized {
			s.until = time.Time{}
		} else if s.until.IsZero() {
			s.until = time.Now().Add(lastAnswers)
			l.leaving = append(l.leaving, s)
			l.LookAt(s.until)
		}
		return
	}
	s.peer = l.peers[s.node]
	s.authorized = s.peer != nil && p.node == s.node
	if s.authorized && s.purpose == PurposeBulk {
		s.peer.bulk.Store(s)
	}
	if before && !s.authorized {
		s.line.Answer(AppendAnswer(nil, &Answer{
			Cluster: l.cfg.Cluster, From: l.cfg.ID, Software: l.cfg.Software, Code: CodeIdentity,
			Reason: fmt.Sprintf("key %s is no longer the key of %s here", s.key.ID(), s.node),
		}))
	}
}

// setPeers replaces the peers whose frames are accepted.
func (l *Listener) setPeers(peers map[juno.NodeID]*peer) {
	l.peers = peers
	l.reauthorizeAll()
}

func (l *Listener) reauthorizeAll() {
	for s := range l.sessions { // order: each by itself
		l.reauthorize(s)
	}
}

// dismiss disconnects the clients whose key was removed at least lastAnswers ago, unless the key
// has been added again.
func (l *Listener) dismiss(now time.Time) {
	for len(l.leaving) > 0 && !now.Before(l.leaving[0].until) {
		if !l.leaving[0].authorized {
			l.Remove(l.leaving[0])
		}
		l.leaving = l.leaving[1:]
	}
	if len(l.leaving) > 0 {
		l.LookAt(l.leaving[0].until)
	}
}
