package wire

import (
	"context"
	"crypto/sha256"
	"time"

	"juno"
	"juno/internal/keys/signing"
)

// An external signer does not reveal its secret, so its key cannot take part in CURVE, the
// handshake of ZeroMQ. Such a client performs the handshake with its guest key, and proves its
// identity by a signature in the hello.
//
// A guest key is derived from public values, and proves only that the client knows a public key
// that the node admits. That still lets the handshake refuse all other keys. The handshake also
// still authenticates the node and encrypts with ephemeral keys. So only that node sees the
// signature, and the signature is valid at no other node.
const (
	guestTag = "juno guest key 1\x00"
	helloTag = "juno hello 1\x00" // no other signed message begins like this
)

// guestKey returns the key with which a client that has an external signer performs the handshake
// with a node.
func guestKey(cluster juno.ClusterID, node, client juno.PublicKey) juno.PrivateKey {
	b := append([]byte(guestTag), cluster[:]...)
	return juno.NewPrivateKey(sha256.Sum256(append(append(b, node[:]...), client[:]...)))
}

// helloMessage returns what Hello.Signature signs.
func helloMessage(h *Hello, node juno.PublicKey) []byte {
	b := append(append([]byte(helloTag), byte(h.Purpose)), h.Cluster[:]...)
	return append(append(b, node[:]...), h.Key[:]...)
}

// TransportKey returns the key with which the transport performs the handshake. That is Key, or the
// guest key if an external signer holds Key. So the secret of the result is always in this process.
func (c *DialConfig) TransportKey() juno.PrivateKey {
	if c.Key.External() {
		return guestKey(c.Cluster, c.Server, c.Key.Public())
	}
	return c.Key
}

// signHello has the external signer sign the hello, and then starts the link. While the signer
// fails, it reports the failure and retries. The signature serves every later attempt, so
// reconnecting needs no signer.
func (c *Conn) signHello(ctx context.Context, cfg *DialConfig, message []byte) {
	for failed := false; ; failed = true {
		var s juno.Signature
		err := signing.Do(ctx, cfg.Key, func(k juno.PrivateKey) { s = k.Sign(message) })
		if ctx.Err() != nil {
			return
		}
		if err == nil {
			c.transport.Post(func() {
				// After a failure, the link's problem is still the signer's error. Replace it,
				// since the link now begins to connect.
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
