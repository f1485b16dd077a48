package main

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
	"juno/internal/cli"
	"juno/internal/cosign"
	"juno/shell"
)

const (
	// connectWithin is how long a verb looks for a quorum before it says that there is none: a few
	// handshakes with nodes that are busy.
	connectWithin = 20 * time.Second
	// statusWithin is how long nodes have to say how they are.
	statusWithin = 3 * time.Second
)

// connection is a cluster as the shell and the verbs see it.
type connection struct {
	languages
	*client.Client
	path    string
	name    string // of the client whose key is used
	how     client.Consistency
	request juno.RequestID // of the next command, if not 0
	terms   *cosign.Sender // of commands; nil: none
	// unsigned, if not nil, is why no command is signed: the key serves to be admitted only.
	unsigned error
}

var (
	_ shell.Cluster  = (*connection)(nil)
	_ shell.Numbered = (*connection)(nil)
)

// clientOptions are how this program connects as the client of that name.
func clientOptions(c cli.Console, name string) client.Options {
	return client.Options{
		Name: name, Software: "juno " + version,
		OnEvidence: func(e client.Evidence) { fmt.Fprintf(c.Err, "warning: %s\n", e) },
	}
}

// connect speaks to the cluster whose client directory that is, for the client of that name; empty:
// the first one of the genesis whose key is there.
func connect(ctx context.Context, c cli.Console, path, name string) (*connection, error) {
	if name == "" {
		dir, err := datadir.Open(path)
		if err != nil {
			return nil, err
		}
		if name, err = dir.DefaultClient(); err != nil {
			return nil, err
		}
	}
	k, err := client.Connect(ctx, path, clientOptions(c, name))
	if err != nil {
		return nil, err
	}
	return &connection{Client: k, path: path, name: name}, nil
}

// connectAdmin speaks to the cluster with the key of an administrator who signs here: clients
// cannot use up what administrators have of a node.
func connectAdmin(
	ctx context.Context, c cli.Console, path string, key juno.PrivateKey,
) (*connection, error) {
	o := clientOptions(c, "")
	o.Key = &key
	k, err := client.Connect(ctx, path, o)
	if err != nil {
		return nil, err
	}
	return &connection{Client: k, path: path}, nil
}

// await waits until a quorum answers; the error says what is wrong with each of the others.
func (k *connection) await(ctx context.Context) error {
	return k.awaitWithin(ctx, connectWithin)
}

// awaitOne waits until one node answers.
func (k *connection) awaitOne(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, connectWithin)
	defer cancel()
	return explainReach(k.Client.AwaitOne(ctx), k.path, k.name)
}

func (k *connection) awaitWithin(ctx context.Context, within time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	return explainReach(k.Client.Await(ctx), k.path, k.name)
}

// explainReach adds to why too few nodes answer what to do in the client's directory.
func explainReach(err error, path, name string) error {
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

// signs reports why commands are not signed, if they are not: name is the client that a person
// named, if any, and the nodes know whose the key is.
func (k *connection) signs(name string) error {
	dir, err := datadir.Open(k.path)
	if err != nil {
		return err
	}
	if name, err = signer(dir, name); err != nil {
		return err
	}
	if owner := k.Name(); owner != "" {
		return datadir.CheckOwner(name, owner)
	}
	return nil // the key is too new for the nodes that answered
}

// Identity implements shell.Ledger.
func (k *connection) Identity() shell.Identity {
	id := shell.Identity{Ledger: filepath.Base(k.path), Remote: true}
	if k.unsigned == nil {
		id.Client, id.Key = k.Name(), k.KeyID()
	}
	return id
}

// Query implements shell.Ledger.
func (k *connection) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	rows, err := k.Client.Query(ctx, q, k.how)
	if err != nil {
		return nil, err
	}
	return vouchedRows{rows}, nil
}

// Quorum implements shell.Cluster.
func (k *connection) Quorum() bool { return k.how != client.Local }

// SetQuorum implements shell.Cluster.
func (k *connection) SetQuorum(on bool) {
	if k.how = client.Local; on {
		k.how = client.Quorum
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
func (k *connection) Submit(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if k.unsigned != nil {
		return nil, k.unsigned
	}
	first := k.request
	if first != 0 {
		k.request += juno.RequestID(len(texts))
	}
	switch {
	case k.terms.Needed():
		return k.terms.Submit(ctx, k, first, texts)
	case first == 0:
		return k.Client.Submit(ctx, texts, mode, progress)
	}
	return k.SubmitAt(ctx, first, texts, mode, progress)
}

// SetRequest implements shell.Numbered.
func (k *connection) SetRequest(first juno.RequestID) { k.request = first }

// Author implements cosign.Ledger.
func (k *connection) Author() (cosign.Author, error) { return k.Client, k.unsigned }

// Snapshot implements shell.Ledger.
func (k *connection) Snapshot(context.Context, juno.Progress) (juno.SnapshotInfo, error) {
	return juno.SnapshotInfo{}, errors.New("the nodes of a cluster take their snapshots " +
		"together, by themselves; see the column snapshot of \\status")
}

// Status implements shell.Ledger: one line for each node.
func (k *connection) Status(ctx context.Context) ([]juno.Fact, error) {
	var facts []juno.Fact
	all := k.nodes(ctx)
	for i := range all {
		facts = append(facts, juno.TextFact(all[i].Node.ID.String(), nodeLine(&all[i])))
	}
	return facts, nil
}

// nodeLine is what one node says of itself, in one line.
func nodeLine(n *client.NodeStatus) string {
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

// nodes asks all members how they are.
func (k *connection) nodes(ctx context.Context) []client.NodeStatus {
	ctx, cancel := context.WithTimeout(ctx, statusWithin)
	defer cancel()
	return k.Client.Status(ctx)
}

// isClientDirectory reports whether a path is the clients' directory of a cluster: it has keys, and
// neither a node nor entries. What was imported from a node has entries, and is read where it is.
func isClientDirectory(path string) bool {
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

// wantEntries refuses the clients' directory of a cluster for a verb that reads a ledger's files.
func wantEntries(path string) error {
	if !isClientDirectory(path) {
		return nil
	}
	return fmt.Errorf("%s has the keys of a cluster's clients, and no entries: name the directory "+
		"of a node, such as %s, or what was imported from one", path, filepath.Join(path, "node1"))
}
