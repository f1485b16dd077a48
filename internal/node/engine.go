package node

import (
	"context"
	"fmt"
	"io"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/db/state"
	"juno/snapshot"
)

// Node puts the commands of a ledger in order, together with the nodes of the other members. It is
// a *cluster.Node unless Options.Engine gives another one. All methods are safe for concurrent use.
type Node interface {
	// Submit accepts a proposal. The ticket has its outcomes when its entries are committed and
	// executed. After an error, nothing was accepted.
	Submit(p *cluster.Proposal) (*cluster.Ticket, error)
	// Status returns a recent status of the node.
	Status() cluster.Status
	// Watch waits until a condition holds for the status.
	Watch(ctx context.Context, until func(*cluster.Status) bool) error
	// Key returns the record of a client's key from a recent keyring, and whether there is one.
	Key(id juno.KeyID) (juno.KeyRecord, bool)
	// Highest returns the highest request number of a client that is in the log.
	Highest(client string) (juno.RequestID, error)
	// Secret returns the key that the node signs with.
	Secret() juno.PrivateKey
	// Stamp returns the index of the newest entry in the log. While the node's role is
	// consensus.Leader, every later entry has a time at or after the time of the call, by the
	// node's own clock, unless that clock is set back.
	Stamp() (juno.Index, error)
	// Flush waits until the certificates of the committed entries are as durable as the entries.
	Flush(ctx context.Context) error
	// ReadIndex asks the other voters how far the log is committed. It returns a committed index at
	// or after every entry that any node had committed before the call.
	ReadIndex(ctx context.Context) (juno.Index, error)

	// Halt stops all writes to the ledger, on a signed order of the administrators.
	Halt(change *juno.ModeChange) error
	// Revolution requests another leader, on a signed order of the administrators.
	Revolution(r *consensus.Revolution) error

	// Fail stops the node because of a failure outside of it. It returns at once.
	Fail(err error)
	// Failed is closed when the node has stopped by itself.
	Failed() <-chan struct{}
	// Err returns why the node stopped by itself, or nil.
	Err() error
	// Stop stops the node, and returns why it had stopped by itself, if it had.
	Stop() error
}

// The consensus engines differ in the three interfaces below, which a caller finds by a type
// assertion. A wrapper of a Node would hide them, so each engine has a compile-time check.

// ResigningNode is a Node that can end its term as leader.
type ResigningNode interface {
	// Resign returns once another node leads.
	Resign(ctx context.Context) error
}

var _ ResigningNode = (*cluster.Node)(nil)

// LinkedNode is a Node that has connections of its own beside Juno's transport.
type LinkedNode interface {
	// LinkProblem returns why a running member is not connected, or "".
	LinkProblem(peer juno.NodeID) string
}

// CertifyingNode is a Node that executes an entry before any voter has its certificate.
type CertifyingNode interface {
	// AwaitCertified waits until a quorum has stored a certificate for an executed entry.
	AwaitCertified(ctx context.Context, index juno.Index) error
}

// Engine is the consensus engine by which the nodes of a ledger agree on the order of commands. The
// zero Engine is Juno's own, in package cluster.
type Engine struct {
	// Name must equal the setting "engine" of the ledger's directory.
	Name string
	// Start starts a node on an open ledger. The node appends the entries that EngineOptions.Prefix
	// has accepted, and has each of them executed once it is committed and durable. It must write
	// only committed entries to the log.
	Start func(o EngineOptions) (Node, error)
}

// EngineOptions are passed to Engine.Start. They consist of the configuration of Juno's own engine,
// and of further functions that other engines need.
type EngineOptions struct {
	cluster.Config
	// Prefix is Config.Validator with its concrete type.
	Prefix *state.Prefix
	// StateHash waits until all executed entries are in the stored state, and returns the position
	// and the hash of that state.
	StateHash func(ctx context.Context) (juno.Pos, juno.Hash, error)
	// MembershipAt returns the membership in force right after an entry.
	MembershipAt func(index juno.Index) *juno.EpochConfig
	// ProofFrom returns the first certificate in the log for an entry or a later one; nil if there
	// is none.
	ProofFrom func(index juno.Index) (*juno.QuorumCertificate, error)
	// Snapshots returns the snapshots in the directory, oldest first.
	Snapshots func() ([]snapshot.Listed, error)
	// ExportAfter writes an export file to w, with the entries that follow after, at least through
	// upto. An engine sends the history to a new member with it.
	ExportAfter func(ctx context.Context, w io.Writer, after, upto juno.Index) error
}

// start starts the node.
func (e *Engine) start(o EngineOptions) (Node, error) {
	if e.Start != nil {
		return e.Start(o)
	}
	n, err := cluster.Start(o.Config)
	if err != nil {
		// Returning n would give a Node that is not nil, but holds a nil pointer.
		return nil, err
	}
	return n, nil
}

// checkEngine returns an error unless e is the engine that the directory's settings name. One
// engine cannot continue the log of another, because they prove in different ways that an entry is
// committed.
func (l *Ledger) checkEngine(e *Engine) error {
	name := e.Name
	if e.Start == nil {
		name = datadir.OwnEngine
	}
	if l.settings.Engine == name {
		return nil
	}
	return fmt.Errorf("%s: its engine is %s, says juno.conf, and this program would run %s",
		l.dir.Path, l.settings.Engine, name)
}

// exportOnceStarted is EngineOptions.ExportAfter. The engine may call it before its own start has
// returned, so it waits for that.
func (l *Ledger) exportOnceStarted(ctx context.Context, w io.Writer, after, upto juno.Index) error {
	select {
	case <-l.started:
		return l.ExportAfter(ctx, w, after, upto)
	case <-ctx.Done():
		return ctx.Err()
	}
}
