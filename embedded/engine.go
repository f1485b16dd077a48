package embedded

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
	// Submit takes a proposal, whose outcomes come when its entries are final and executed. After
	// an error nothing was taken.
	Submit(p *cluster.Proposal) (*cluster.Ticket, error)
	// Status returns a recent status of the node.
	Status() cluster.Status
	// Watch waits until a condition holds for the status.
	Watch(ctx context.Context, until func(*cluster.Status) bool) error
	// Key returns a client's key as a recent keyring has it.
	Key(id juno.KeyID) (juno.KeyRecord, bool)
	// Highest returns the highest request number of a client that is in the log.
	Highest(client string) (juno.RequestID, error)
	// Secret returns the key that the node signs with.
	Secret() juno.PrivateKey
	// Stamp returns the newest entry of the log. If the node's role is consensus.Leader, every
	// later entry has a time at or after that of the call, by its own clock.
	Stamp() (juno.Index, error)
	// Flush waits until what proves the final entries is as durable as they are.
	Flush(ctx context.Context) error

	// Halt stops the ledger, as administrators have signed.
	Halt(change *juno.ModeChange) error
	// Revolution asks for another leader in the name of administrators.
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

// Engine is what the nodes of a ledger agree by on the order of commands. The zero Engine is that
// of package cluster.
type Engine struct {
	// Name is what the setting "engine" of the ledger's directory has to say.
	Name string
	// Start starts a node on a ledger that is open. It brings entries into the log that the prefix
	// has accepted, and has each of them executed once it is final and durable. All entries in its
	// log are final.
	Start func(o EngineOptions) (Node, error)
}

// EngineOptions are what embedded gives an engine: the ports of cluster.Config, and what other
// engines need besides.
type EngineOptions struct {
	cluster.Config
	// Prefix is Validator.
	Prefix *state.Prefix
	// StateHash waits until everything executed is in the computed state, and returns its hash.
	StateHash func(ctx context.Context) (juno.Pos, juno.Hash, error)
	// MembershipAt returns the membership in force right after an entry.
	MembershipAt func(index juno.Index) *juno.EpochConfig
	// ProofFrom returns the first certificate in the log for an entry or a later one; nil if there
	// is none.
	ProofFrom func(index juno.Index) (*juno.QuorumCertificate, error)
	// Snapshots returns the snapshots in the directory, oldest first.
	Snapshots func() ([]snapshot.Listed, error)
}

// start starts the node.
func (e *Engine) start(o EngineOptions) (Node, error) {
	if e.Start != nil {
		return e.Start(o)
	}
	n, err := cluster.Start(o.Config)
	if err != nil {
		return nil, err // and no Node that holds a nil
	}
	return n, nil
}

// checkEngine refuses to go on with a log that another engine has begun: the two prove what is
// final in different ways.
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

// ExportAfter implements optional.ExportedLedger, with which an engine sends a new member the
// history. That may be asked for before the engine's start has returned.
func (m machine) ExportAfter(ctx context.Context, w io.Writer, after, upto juno.Index) error {
	select {
	case <-m.started:
		return m.Ledger.ExportAfter(ctx, w, after, upto)
	case <-ctx.Done():
		return ctx.Err()
	}
}
