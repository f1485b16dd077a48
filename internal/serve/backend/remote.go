package backend

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/admin/cosign"
	"juno/internal/write/submit"
)

const (
	// ConnectWithin is how long a subcommand waits for a quorum. It allows for a few handshakes
	// with busy nodes. It also limits most requests on a directory's socket.
	ConnectWithin = 20 * time.Second
	// StatusWithin is how long nodes have to report their status.
	StatusWithin = 3 * time.Second
)

// Remote is a cluster, reached with the key of one client or administrator.
type Remote struct {
	*client.Client
	Path string // of the client directory
	As   string // the client whose key is used; empty for an administrator

	version string // of this program
	genesis *juno.Genesis
	how     client.Consistency // of queries; see Reading
	tracker *tracker           // nil unless Track was called
	schemas *schemas
	owners  *sync.Map // caches client names by juno.KeyID; a key's client never changes
	numbers *usedNumbers
}

var _ Backend = (*Remote)(nil)

// ClientOptions returns the options with which this program connects as the named client.
func ClientOptions(o Options, name string) client.Options {
	return client.Options{
		Name: name, Software: o.software(),
		OnEvidence: func(e client.Evidence) { fmt.Fprintf(o.Err, "warning: %s\n", e) },
	}
}

// Connect connects to the cluster of a client directory as the named client. An empty name selects
// the directory's default client or, if it has no client keys, its administrator. Connect does not
// wait for the nodes.
func Connect(ctx context.Context, o Options, path, name string) (*Remote, error) {
	return dial(ctx, o, path, ClientOptions(o, name))
}

// ConnectAdmin connects with an administrator's key. Nodes reserve capacity for administrators,
// which clients cannot use up.
func ConnectAdmin(
	ctx context.Context, o Options, path string, key juno.PrivateKey,
) (*Remote, error) {
	admin := ClientOptions(o, "")
	admin.Key = &key
	return dial(ctx, o, path, admin)
}

// dial implements Connect and ConnectAdmin.
func dial(ctx context.Context, o Options, path string, as client.Options) (*Remote, error) {
	dir, err := datadir.Open(path)
	if err == nil && as.Name == "" && as.Key == nil {
		as.Name, err = dir.DefaultClient()
	}
	if errors.Is(err, datadir.ErrNoClientKey) { // an administrator may read, too
		if party, bad := cosign.Open(path, nil); bad == nil && party.CanConnect() {
			as.Key = new(juno.PrivateKey)
			*as.Key, err = party.ConnectionKey()
		}
	}
	if err != nil {
		return nil, err
	}
	c, err := client.Connect(ctx, path, as)
	if err != nil {
		return nil, err
	}
	return &Remote{
		Client: c, Path: path, As: as.Name, version: o.Version, genesis: dir.Genesis,
		schemas: &schemas{}, owners: &sync.Map{}, numbers: &usedNumbers{},
	}, nil
}

// Close stops the tracker and disconnects. The Remotes that Reading has returned share the
// connection, and so are closed too.
func (k *Remote) Close() {
	if k.tracker != nil {
		k.tracker.stop()
		k.tracker.wait.Wait()
	}
	k.Client.Close()
}

// Genesis implements Backend.
func (k *Remote) Genesis() *juno.Genesis { return k.genesis }

// Epochs implements Backend.
func (k *Remote) Epochs(from uint32) ([]juno.EpochChange, error) {
	return k.Client.Epochs(from), nil
}

// Failed implements Backend. The channel is nil, because a connection does not fail
// permanently.
func (*Remote) Failed() <-chan struct{} { return nil }

// Err implements Backend.
func (*Remote) Err() error { return nil }

// AwaitQuorum waits until a quorum answers, for at most ConnectWithin. The error says what is
// wrong with each node that does not answer.
func (k *Remote) AwaitQuorum(ctx context.Context) error {
	return k.AwaitWithin(ctx, ConnectWithin)
}

// AwaitAny waits until one node answers, for at most ConnectWithin.
func (k *Remote) AwaitAny(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, ConnectWithin)
	defer cancel()
	return ExplainReach(k.Client.AwaitOne(ctx), k.Path, k.As)
}

// AwaitWithin is AwaitQuorum with another time limit.
func (k *Remote) AwaitWithin(ctx context.Context, within time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	return ExplainReach(k.Client.Await(ctx), k.Path, k.As)
}

// ExplainReach adds the directory's path, and advice if the key was refused, to an error that says
// that too few nodes answer.
func ExplainReach(err error, path, name string) error {
	var e *client.ReachError
	if !errors.As(err, &e) {
		return err
	}
	if e.KeyRefused && e.KeyPending && !e.MembersChanged {
		return fmt.Errorf("%s: %w: juno key rotate --connect %s --as %s finishes that", path, err,
			path, name)
	}
	if dir, bad := datadir.Open(path); e.KeyRefused && bad == nil {
		if hint := lostInRecovery(dir, name); hint != "" {
			return fmt.Errorf("%s: %w; %s", path, err, hint)
		}
	}
	return fmt.Errorf("%s: %w", path, err)
}

// lostInRecovery returns advice about a client's key that a recovered ledger refuses. Such a
// ledger was continued by juno recover, which may have lost its newest entries. The result is
// "" for any other ledger, and if the client is not known.
func lostInRecovery(dir *datadir.Directory, name string) string {
	if name == "" {
		name, _ = dir.DefaultClient()
	}
	if name == "" || dir.Genesis.Predecessor() == nil {
		return ""
	}
	if len(submit.ReplacedKeys(dir, name)) > 0 {
		return fmt.Sprintf("if the recovery has lost a rotation of this key, repeat it: juno key "+
			"rotate --connect %s --as %s", dir.Path, name)
	}
	return "if the recovery has lost the enrolment of this key, an operator must repeat it"
}

// Signs returns an error if the connection cannot sign as the named client, or as the directory's
// only client if name is empty. It checks the key's owner only if the nodes that have answered know
// the key.
func (k *Remote) Signs(name string) error {
	dir, err := datadir.Open(k.Path)
	if err != nil {
		return err
	}
	if name, err = SignerName(dir, name); err != nil {
		return err
	}
	if owner := k.Name(); owner != "" {
		return datadir.CheckOwner(name, owner)
	}
	return nil // the key is too new for the nodes that answered
}

// Snapshot implements Backend.
func (k *Remote) Snapshot(context.Context, juno.Progress) (juno.SnapshotInfo, error) {
	return juno.SnapshotInfo{}, errors.New("the nodes of a cluster take their snapshots " +
		"together, by themselves; see the column snapshot of \\status")
}

// Certified implements Backend.
func (k *Remote) Certified(ctx context.Context) (juno.Index, error) {
	head, err := k.Newest(ctx)
	return head.Index, err
}

// Alive implements Backend. The nodes are other processes, which have their own watchdogs.
func (*Remote) Alive(context.Context) error { return nil }
