package wire

import (
	"cmp"
	"fmt"
	"sync"

	"juno"
)

// HandshakeKey is the public key that a transport's handshake authenticates. It is derived from the
// ed25519 key of a node or a client. With TLS it is that key itself, and with ZeroMQ it is the
// corresponding X25519 key. For a client with an external signer, its guest key takes the place of
// its own.
type HandshakeKey [32]byte

// Identify returns the HandshakeKey for an ed25519 key. It returns an error if the key is unusable,
// such as a point of small order, with which anybody could complete the handshake.
type Identify func(juno.PublicKey) (HandshakeKey, error)

// principal lists the roles in which one ed25519 key may connect. A key may belong to a peer, a
// client and an administrator at once.
type principal struct {
	proof  HandshakeKey // the key's own HandshakeKey
	guest  HandshakeKey // the HandshakeKey used with an external signer; see guestKey
	node   juno.NodeID  // 0 if the key is not a peer's
	client bool
	admin  bool
}

// serves reports whether the node serves requests that are sent under this key.
func (p principal) serves() bool { return p.client || p.admin }

// allowlist holds the keys that may connect. It is indexed twice: the handshake knows only the
// HandshakeKey, and the hello then names the ed25519 key. It is safe for concurrent use.
//
// Over ZeroMQ an ed25519 key P and its negation -P have the same HandshakeKey. An attacker gains
// nothing by registering -P, because the handshake needs the secret of P. The owner of P could then
// send a hello as -P, but would only act as a client that the attacker has registered and cannot
// use.
type allowlist struct {
	identify   Identify
	cluster    juno.ClusterID
	node       juno.PublicKey // the key of the listening node
	mu         sync.RWMutex
	principals map[juno.PublicKey]principal
	proofs     map[HandshakeKey]bool // all allowed handshake keys; true for a guest key
}

// allows reports whether the key of a handshake may connect.
func (a *allowlist) allows(k HandshakeKey) bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	_, allowed := a.proofs[k]
	return allowed
}

// isGuest reports whether the key of a handshake is a guest key, which proves no identity.
func (a *allowlist) isGuest(k HandshakeKey) bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.proofs[k]
}

// proves reports whether the sender of a hello holds the key that the hello names, whose principal
// is p. Either the handshake has used that key, or it has used the guest key and the hello is
// signed.
func (a *allowlist) proves(p principal, proof HandshakeKey, h *Hello) bool {
	switch {
	case p == (principal{}):
		return false
	case h.Signature == (juno.Signature{}):
		return proof == p.proof
	}
	return proof == p.guest && juno.VerifySignature(h.Key, helloMessage(h, a.node), h.Signature)
}

// lookup returns the principal of a key, or the zero principal if the key is not in the list.
func (a *allowlist) lookup(key juno.PublicKey) principal {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.principals[key]
}

// setPeers replaces the peers. It leaves out unusable keys and returns the error of the first.
func (a *allowlist) setPeers(peers []Peer) error {
	keys := make([]juno.PublicKey, len(peers))
	for i := range peers {
		keys[i] = peers[i].Key
	}
	return a.setRole("peers", keys, func(p *principal, i int) {
		if p.node = 0; i >= 0 {
			p.node = peers[i].ID
		}
	})
}

// setClients replaces the clients. It leaves out unusable keys and returns the error of the first.
func (a *allowlist) setClients(keys []juno.PublicKey) error {
	return a.setRole("clients", keys, func(p *principal, i int) { p.client = i >= 0 })
}

// setAdmins replaces the administrators. It leaves out unusable keys and returns the error of the
// first.
func (a *allowlist) setAdmins(keys []juno.PublicKey) error {
	return a.setRole("administrators", keys, func(p *principal, i int) { p.admin = i >= 0 })
}

// setRole gives a role to keys, and takes it from all other keys. set(p, i) must record in p that
// keys[i] has the role, and set(p, -1) must remove the role from p. A key that is left without any
// role is removed from the list.
func (a *allowlist) setRole(role string, keys []juno.PublicKey, set func(*principal, int)) error {
	var err error
	proofs := make([]principal, len(keys))
	for i, key := range keys {
		var bad error
		if proofs[i], bad = a.proofsOf(key); bad != nil {
			err = cmp.Or(err, fmt.Errorf("set %s: key %s: %w", role, key.ID(), bad))
		}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	next := make(map[juno.PublicKey]principal, len(a.principals)+len(keys))
	for key, p := range a.principals {
		if set(&p, -1); p.node != 0 || p.serves() {
			next[key] = p
		}
	}
	for i, key := range keys {
		if proofs[i] != (principal{}) {
			p := next[key]
			p.proof, p.guest = proofs[i].proof, proofs[i].guest
			set(&p, i)
			next[key] = p
		}
	}
	a.principals = next
	a.proofs = make(map[HandshakeKey]bool, 2*len(next))
	for _, p := range next {
		a.proofs[p.proof] = false
	}
	// Only clients and administrators may use an external signer, so only they get a guest key.
	for _, p := range next {
		if p.serves() {
			a.proofs[p.guest] = true
		}
	}
	return err
}

// proofsOf returns a principal that has the handshake keys for a key. It derives them only for a
// key that is not in the list yet, because long lists are set often and with few changes.
func (a *allowlist) proofsOf(key juno.PublicKey) (p principal, err error) {
	if p = a.lookup(key); p != (principal{}) {
		return p, nil
	}
	if p.proof, err = a.identify(key); err == nil {
		p.guest, err = a.identify(guestKey(a.cluster, a.node, key).Public())
	}
	if err != nil {
		return principal{}, err
	}
	return p, nil
}
