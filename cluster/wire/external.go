package wire

import (
	"context"
	"crypto/sha256"
	"time"

	"juno"
	"juno/internal/keys/signing"
)

// An external signer reveals no seed, so its key cannot take part in a CURVE handshake. Such a
// client shakes hands under its guest key, and proves its identity by a signature in the hello.
//
// A guest key is derived from public values and proves only that the client knows a key that the
// node admits. That lets the handshake refuse other keys as it always has. The handshake still
// authenticates the node and encrypts under ephemeral keys, so only that node sees the signature,
// and it is valid at no other.
const (
	guestTag = "juno guest key 1\x00"
	helloTag = "juno hello 1\x00" // no other signed message begins like this
)

// guestKey returns the key under which a client with an external signer shakes hands with a node.
func guestKey(cluster juno.ClusterID, node, client juno.PublicKey) juno.PrivateKey {
	b := append([]byte(guestTag), cluster[:]...)
	return juno.NewPrivateKey(sha256.Sum256(append(append(b, node[:]...), client[:]...)))
}

// helloMessage returns what Hello.Signature signs.
func helloMessage(h *Hello, node juno.PublicKey) []byte {
	b := append(append([]byte(helloTag), byte(h.Purpose)), h.Cluster[:]...)
	return append(append(b, node[:]...), h.Key[:]...)
}

// TransportKey returns the key that the transport shakes hands with. It is Key, unless that is
// external; it always has a seed.
func (c *DialConfig) TransportKey() juno.PrivateKey {
	if c.Key.External() {
		return guestKey(c.Cluster, c.Server, c.Key.Public())
	}
	return c.Key
}

// signHello starts the link once its hello is signed, and reports the signer's failures until then.
// The signature serves every later attempt, so a reconnection needs no signer.
func (c *Conn) signHello(ctx context.Context, cfg *DialConfig, message []byte) {
	for failed := false; ; failed = true {
		var s juno.Signature
		err := signing.Do(ctx, cfg.Key, func(k juno.PrivateKey) { s = k.Sign(message) })
		if ctx.Err() != nil {
			return
		}
		if err == nil {
			c.transport.Post(func() {
				if c.link.Hello.Signature = s; failed {
					c.link.Problem(ErrConnecting)
				}
				c.link.out.Start()
			})
			return
		}
		c.transport.Post(func() { c.link.Problem(err) })
		select {
		case <-ctx.Done():
			return
		case <-time.After(BackoffMax):
		}
	}
}
