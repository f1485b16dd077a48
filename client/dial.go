package client

import (
	"context"
	"fmt"
	"os"
	"sync"

	"juno"
	"juno/cluster/rpc"
	"juno/cluster/tls"
	"juno/cluster/wire"
	"juno/cluster/zmq"
	"juno/datadir"
)

// Options select the client's key and the nodes' addresses for Connect. The zero value is valid.
type Options struct {
	// Name is the client whose key is used. If it is empty, Connect uses the first client of the
	// genesis whose key is in the directory, or else the first by name of the other clients with a
	// key there.
	Name string
	// Key, if not nil, is used in the place of one from the directory. It may be external; see
	// juno.NewSignerKey.
	Key *juno.PrivateKey
	// Addresses override the nodes' addresses in the membership. If it is nil, the directory's
	// setting "addresses" is used.
	Addresses map[juno.NodeID]string
	// Software names this program to the nodes.
	Software string
	// OnEvidence, if not nil, is called from any goroutine for each misbehaviour that the client
	// detects. It must not block.
	OnEvidence func(Evidence)
	// OnChange, if not nil, is called with nil when the connection to a node is up, and with the
	// reason when it is not. It is called from any goroutine, and must return soon.
	OnChange func(node juno.NodeID, problem error)
}

// ErrNotAdmitted is the state of the connection to a node that does not admit the client's key: the
// key is not in the node's log yet, or has ended there.
var ErrNotAdmitted = wire.ErrNotAdmitted

// Connect returns a client of the cluster that a directory belongs to, over the network, as soon as
// the membership of the cluster is proven. It does not wait for the nodes: [Client.Await] does.
//
// The client stores the proofs of membership changes in the directory. Once the keys of all nodes
// have been rotated since the genesis, it cannot connect without those proofs.
func Connect(ctx context.Context, path string, o Options) (*Client, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	name, key, err := o.signer(dir)
	if err != nil {
		return nil, err
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return nil, err
	}
	dial := tls.Dial
	if settings.Transport == juno.TransportZeroMQ {
		dial = zmq.Dial
	}
	g := dir.Genesis
	source := keySource{dir, name, func(key juno.PrivateKey) dialFunc {
		return dialer(dial, g.ID(), key, o.Software)
	}}
	cfg := clientConfig{
		NumbersSpread: NumbersSpread,
		Cluster:       g.ID(), Genesis: g, Key: key, OnEvidence: o.OnEvidence,
		Dial: source.dialer(key), OnChange: o.OnChange,
	}
	// name is empty for Options.Key, for which the directory has no files.
	if name != "" {
		cfg.Reserved = dir.Reservations(name)
		cfg.KeyPending = func() bool {
			_, err := dir.NextPublic(name)
			return err == nil
		}
	}
	if o.Addresses == nil {
		o.Addresses = settings.Addresses
	}
	for id, address := range o.Addresses {
		cfg.Nodes = append(cfg.Nodes, Node{ID: id, Address: address})
	}
	// The stored epoch changes are optional, and openClient verifies them.
	cfg.Epochs, _ = dir.Epochs()
	var noting sync.Mutex
	cfg.OnEpochs = func(all []juno.EpochChange) {
		noting.Lock()
		defer noting.Unlock()
		_ = dir.NoteEpochs(all) // after a failure, the next run learns them again
	}
	c, err := openClient(ctx, cfg)
	if err != nil {
		return nil, fmt.Errorf("connect to the nodes of %s: %w", path, err)
	}
	c.source = source
	return c, nil
}

// signer returns the key that signs, and the name of its client in the directory. The name is empty
// for Options.Key.
func (o *Options) signer(dir *datadir.Directory) (string, juno.PrivateKey, error) {
	if o.Key != nil {
		return "", *o.Key, nil
	}
	name, err := o.Name, error(nil)
	if name == "" {
		if name, err = dir.DefaultClient(); err != nil {
			return "", juno.PrivateKey{}, err
		}
	}
	key, err := dir.ClientKey(name)
	return name, key, err
}

// dialer adapts the dial function of a transport to a dialFunc.
func dialer(
	dial func(wire.DialConfig) (*wire.Conn, error), cluster juno.ClusterID, key juno.PrivateKey,
	software string,
) dialFunc {
	return func(node Node, receive func([]byte), changed func(error)) (nodeConn, error) {
		c, err := dial(wire.DialConfig{
			Cluster: cluster, Address: node.Address, Server: node.Key, Key: key,
			Software: software, Receive: receive, OnChange: changed,
			FrameBytesMax: rpc.FrameBytesMax,
		})
		if err != nil {
			return nil, err
		}
		return conn{c}, nil
	}
}

// conn is a connection as a Client sees it.
type conn struct{ *wire.Conn }

// Close implements nodeConn. Nothing can be done about an error: the connection is gone.
func (c conn) Close() { _ = c.Conn.Close() }
