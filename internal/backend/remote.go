package backend

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/cosign"
	"juno/shell"
)

const (
	// ConnectWithin is how long a verb looks for a quorum before it says that there is none: a few
	// handshakes with nodes that are busy.
	ConnectWithin = 20 * time.Second
	// StatusWithin is how long nodes have to say how they are.
	StatusWithin = 3 * time.Second
)

// Connection is a cluster as the shell and the verbs see it.
type Connection struct {
	Languages
	*client.Client
	Path    string
	As      string // of the client whose key is used
	How     client.Consistency
	request juno.RequestID // of the next command, if not 0
	Cosign  *cosign.Sender // of commands; nil: none
	// Unsigned, if not nil, is why no command is signed: the key serves to be admitted only.
	Unsigned error
}

var (
	_ shell.Cluster  = (*Connection)(nil)
	_ shell.Numbered = (*Connection)(nil)
)

// ClientOptions are how this program connects as the client of that name.
func ClientOptions(o Options, name string) client.Options {
	return client.Options{
		Name: name, Software: "juno " + o.Version,
		OnEvidence: func(e client.Evidence) { fmt.Fprintf(o.Err, "warning: %s\n", e) },
	}
}

// Connect speaks to the cluster whose client directory that is, for the client of that name; empty:
// the first one of the genesis whose key is there.
func Connect(ctx context.Context, o Options, path, name string) (*Connection, error) {
	if name == "" {
		dir, err := datadir.Open(path)
		if err != nil {
			return nil, err
		}
		if name, err = dir.DefaultClient(); err != nil {
			return nil, err
		}
	}
	k, err := client.Connect(ctx, path, ClientOptions(o, name))
	if err != nil {
		return nil, err
	}
	return &Connection{Client: k, Path: path, As: name}, nil
}

// ConnectAdmin speaks to the cluster with the key of an administrator who signs here: clients
// cannot use up what administrators have of a node.
func ConnectAdmin(
	ctx context.Context, o Options, path string, key juno.PrivateKey,
) (*Connection, error) {
	admin := ClientOptions(o, "")
	admin.Key = &key
	k, err := client.Connect(ctx, path, admin)
	if err != nil {
		return nil, err
	}
	return &Connection{Client: k, Path: path}, nil
}

// AwaitQuorum waits until a quorum answers; the error says what is wrong with each of the others.
func (k *Connection) AwaitQuorum(ctx context.Context) error {
	return k.AwaitWithin(ctx, ConnectWithin)
}

// AwaitAny waits until one node answers.
func (k *Connection) AwaitAny(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, ConnectWithin)
	defer cancel()
	return ExplainReach(k.Client.AwaitOne(ctx), k.Path, k.As)
}

func (k *Connection) AwaitWithin(ctx context.Context, within time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	return ExplainReach(k.Client.Await(ctx), k.Path, k.As)
}

// ExplainReach adds to why too few nodes answer what to do in the client's directory.
func ExplainReach(err error, path, name string) error {
	var e *client.ReachError
	if !errors.As(err, &e) {
		return err
	}
	if e.KeyRefused && e.KeyPending && !e.MembersChanged {
		return fmt.Errorf("%s: %w: juno key rotate --connect %s --as %s finishes that", path, err,
			path, name)
	}
	return fmt.Errorf("%s: %w", path, err)
}

// Signs reports why commands are not signed, if they are not: name is the client that a person
// named, if any, and the nodes know whose the key is.
func (k *Connection) Signs(name string) error {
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

// Identity implements shell.Ledger.
func (k *Connection) Identity() shell.Identity {
	id := shell.Identity{Ledger: filepath.Base(k.Path), Remote: true}
	if k.Unsigned == nil {
		id.Client, id.Key = k.Name(), k.KeyID()
	}
	return id
}

// Query implements shell.Ledger.
func (k *Connection) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	rows, err := k.Client.Query(ctx, q, k.How)
	if err != nil {
		return nil, err
	}
	return vouchedRows{rows}, nil
}

// Quorum implements shell.Cluster.
func (k *Connection) Quorum() bool { return k.How != client.Local }

// SetQuorum implements shell.Cluster.
func (k *Connection) SetQuorum(on bool) {
	if k.How = client.Local; on {
		k.How = client.Quorum
	}
}

// vouchedRows are rows that say who stands behind them.
type vouchedRows struct{ *client.Rows }

// Vouchers implements shell.Vouched.
func (r vouchedRows) Vouchers() string {
	p := r.Proof()
	text := juno.NodeNames(p.Nodes)
	switch {
	case len(p.Nodes) > 1:
		text += " agree"
	case p.Own:
		text += " says so of itself"
	case len(p.Nodes) == 1:
		text += " says so"
	}
	if len(p.Disagree) > 0 {
		text += "; DISAGREEING: " + juno.NodeNames(p.Disagree)
	}
	return text
}

// Submit implements shell.Ledger.
func (k *Connection) Submit(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if k.Unsigned != nil {
		return nil, k.Unsigned
	}
	first := k.request
	if first != 0 {
		k.request += juno.RequestID(len(texts))
	}
	switch {
	case k.Cosign.Needed():
		return k.Cosign.Submit(ctx, k, first, texts)
	case first == 0:
		return k.Client.Submit(ctx, texts, mode, progress)
	}
	return k.SubmitAt(ctx, first, texts, mode, progress)
}

// SetRequest implements shell.Numbered.
func (k *Connection) SetRequest(first juno.RequestID) { k.request = first }

// Author implements cosign.Ledger.
func (k *Connection) Author() (cosign.Author, error) { return k.Client, k.Unsigned }

// Snapshot implements shell.Ledger.
func (k *Connection) Snapshot(context.Context, juno.Progress) (juno.SnapshotInfo, error) {
	return juno.SnapshotInfo{}, errors.New("the nodes of a cluster take their snapshots " +
		"together, by themselves; see the column snapshot of \\status")
}

// Status implements shell.Ledger: one line for each node.
func (k *Connection) Status(ctx context.Context) ([]juno.Fact, error) {
	var facts []juno.Fact
	all := k.Nodes(ctx)
	for i := range all {
		facts = append(facts, juno.TextFact(all[i].Node.ID.String(), NodeLine(&all[i])))
	}
	return facts, nil
}

// NodeLine is what one node says of itself, in one line.
func NodeLine(n *client.NodeStatus) string {
	if n.Err != nil {
		return "no answer: " + n.Err.Error()
	}
	r := &n.Report
	text := fmt.Sprintf("%s of %s, committed %d, executed %d, state %.8s at %d",
		r.Role, r.Term, r.Committed, r.Executed, r.State, r.StateAt)
	if r.Quarantine != "" {
		text += "; QUARANTINED: " + r.Quarantine
	}
	return text
}

// Nodes asks all members how they are.
func (k *Connection) Nodes(ctx context.Context) []client.NodeStatus {
	ctx, cancel := context.WithTimeout(ctx, StatusWithin)
	defer cancel()
	return k.Client.Status(ctx)
}

// IsClientDirectory reports whether a path is the clients' directory of a cluster: it has keys, and
// neither a node nor entries. What was imported from a node has entries, and is read where it is.
func IsClientDirectory(path string) bool {
	dir, err := datadir.Open(path)
	if err != nil || len(dir.Genesis.Config.Voters) < 2 {
		return false
	}
	if _, err := os.Stat(dir.LogPath()); !errors.Is(err, fs.ErrNotExist) {
		return false
	}
	_, err = dir.NodePublic()
	return errors.Is(err, datadir.ErrNoKey)
}

// WantEntries refuses the clients' directory of a cluster for a verb that reads a ledger's files.
func WantEntries(path string) error {
	if !IsClientDirectory(path) {
		return nil
	}
	return fmt.Errorf("%s has the keys of a cluster's clients, and no entries: name the directory "+
		"of a node, such as %s, or what was imported from one", path, filepath.Join(path, "node1"))
}

// Certified implements dataset.Ledger.
func (k *Connection) Certified(ctx context.Context) (juno.Index, error) {
	head, err := k.Newest(ctx)
	return head.Index, err
}

// Refresh implements source: a cluster answers with what is newest.
func (*Connection) Refresh() error { return nil }
