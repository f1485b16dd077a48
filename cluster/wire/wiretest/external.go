package wiretest

import (
	"crypto"
	"crypto/ed25519"
	"errors"
	"io"
	"slices"
	"sync/atomic"
	"testing"

	"juno"
	"juno/cluster/wire"
)

// device is an external signer that can be unplugged.
type device struct {
	ed25519.PrivateKey
	unplugged atomic.Bool
}

// Sign implements crypto.Signer.
func (d *device) Sign(r io.Reader, message []byte, o crypto.SignerOpts) ([]byte, error) {
	if d.unplugged.Load() {
		return nil, errors.New("unplugged")
	}
	return d.PrivateKey.Sign(r, message, o)
}

// externalKey returns testKey(n) as an external key.
func externalKey(t *testing.T, n int) (juno.PrivateKey, *device) {
	seed := testKey(n).Seed()
	d := &device{PrivateKey: ed25519.NewKeyFromSeed(seed[:])}
	key, err := juno.NewSignerKey(d)
	if err != nil {
		t.Fatal(err)
	}
	return key, d
}

// A client connects as soon as its signer works, is served under its own key, and reconnects
// without the signer.
func testExternalKey(t *testing.T, tr Transport) {
	key, d := externalKey(t, clientSeed)
	w := newWorld(t, tr, 1, func(c *wire.Config) {
		c.Serve = func(client juno.PublicKey, _ []byte, reply func([]byte)) { reply(client[:]) }
	})
	public := key.Public()
	if err := w.nodes[1].SetClients([]juno.PublicKey{public}); err != nil {
		t.Fatal(err)
	}
	d.unplugged.Store(true)
	withKey := func(c *wire.DialConfig) { c.Key = key }
	c, closed := w.dial(1, withKey), w.dial(1, withKey)
	t.Log(c.problem(t, juno.ErrSigner))
	_ = closed.Close() // before it has begun to connect
	d.unplugged.Store(false)
	c.Send([]byte("who am I?"))
	c.await(t, "the answer", func() bool { return slices.Contains(c.got, string(public[:])) })

	d.unplugged.Store(true)
	address := w.nodes[1].Address()
	w.shut(1)
	t.Log(c.problem(t, wire.ErrLost))
	if err := w.open(1, address).SetAdmins([]juno.PublicKey{public}); err != nil {
		t.Fatal(err)
	}
	c.await(t, "a new connection", func() bool { return c.problems[len(c.problems)-1] == nil })
}

// The handshake refuses a key of an external signer if the key is unknown, or belongs only to a
// peer. A node cannot listen with such a key.
func testExternalKeyIsRefused(t *testing.T, tr Transport) {
	w, _, _ := mallory(t, tr)
	for _, n := range []int{clientSeed, 2} {
		key, _ := externalKey(t, n)
		t.Log(w.dial(1, func(c *wire.DialConfig) { c.Key = key }).problem(t, wire.ErrNotAdmitted))
	}
	key, _ := externalKey(t, 1)
	e, err := tr.Listen(wire.Config{
		ID: 1, Key: key, Listen: "127.0.0.1:0", Deliver: func(juno.NodeID, []byte) {},
	})
	if err == nil {
		_ = e.Close()
		t.Error("a node listens with an external key")
	}
}

// A connection under a guest key is admitted only if its hello has a signature for this cluster,
// node and client key. It is closed after one invalid hello.
func testSignedHellos(t *testing.T, tr Transport) {
	w, _, peer := mallory(t, tr)
	key, _ := externalKey(t, clientSeed)
	other, node := testKey(clientSeed+1), testKey(1).Public()
	if err := w.nodes[1].SetClients([]juno.PublicKey{key.Public(), other.Public()}); err != nil {
		t.Fatal(err)
	}
	// hello returns a hello that names the key as. It is signed by the key by, for the given
	// cluster and for the node with the key to.
	hello := func(as, by juno.PrivateKey, cluster juno.ClusterID, to juno.PublicKey) wire.Hello {
		h := wire.Hello{Purpose: wire.PurposeClient, Cluster: testCluster, Key: as.Public()}
		h.Signature = by.Sign(slices.Concat([]byte("juno hello 1\x00\x03"), cluster[:], to[:],
			h.Key[:]))
		return h
	}
	good := hello(key, key, testCluster, node)
	unsigned := good
	unsigned.Signature = juno.Signature{}
	guest := (&wire.DialConfig{Cluster: testCluster, Server: node, Key: key}).TransportKey()
	for _, test := range []struct {
		name  string
		hello wire.Hello
	}{
		{"no signature", unsigned},
		{"as a peer", peer},
		{"signed by another key", hello(key, other, testCluster, node)},
		{"for another node", hello(key, key, testCluster, testKey(2).Public())},
		{"for another cluster", hello(key, key, juno.ClusterID{9}, node)},
		{"another client's hello", hello(other, other, testCluster, node)},
	} {
		r := w.raw(1, guest)
		r.say(wire.AppendHello(nil, &test.hello))
		if a := r.answer(); a.Code != wire.CodeIdentity {
			t.Errorf("%s: code %d %q, want %d", test.name, a.Code, a.Reason, wire.CodeIdentity)
		}
		_ = r.Send(wire.AppendHello(nil, &good)) // it may be closed already
		if b, err := r.Receive(); err == nil {
			t.Errorf("%s: a second hello is answered with %q", test.name, b)
		}
	}
	r := w.raw(1, guest)
	r.say(wire.AppendHello(nil, &good))
	if a := r.answer(); a.Code != wire.CodeOK {
		t.Errorf("a valid hello: code %d %q, want 0", a.Code, a.Reason)
	}
}
