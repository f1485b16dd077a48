package backend

import (
	"context"
	"errors"
	"slices"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/directory/lineage"
	"juno/internal/node"
	"juno/internal/node/health"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// Local is a ledger in this process.
type Local struct {
	*node.Ledger
	// QuorumWithin limits how long a query that decides a write waits for a quorum; 0: no limit.
	QuorumWithin time.Duration
	// Passive says that the ledger is a copy which gets no new entries, so that its reads warn.
	Passive bool

	// report supplies the result of Report.
	report func(context.Context) (*juno.NodeReport, error)
	// peers reaches the other nodes, for receipts. Only NewNode sets it.
	peers         *peers
	confirmations confirmations
	schemas       schemas
	// writers lists the directory's takeovers, in the format of package lineage. NewLocal reads
	// them once.
	writers string
}

var _ Backend = (*Local)(nil)

// NewLocal returns the backend of an open ledger.
func NewLocal(ledger *node.Ledger) *Local {
	writers := lineage.Read(vfs.OS{}, ledger.Directory().Path).Takeovers()
	return &Local{Ledger: ledger, report: ledger.Report, writers: writers.String()}
}

// NewNode returns the backend of a running node. Its Report calls report. Unlike the result of
// NewLocal, it asks the other nodes to sign the results in its receipts, and to confirm the
// reads that decide a write. The caller calls Disconnect when it is done.
func NewNode(
	o Options, ledger *node.Ledger, report func(context.Context) (*juno.NodeReport, error),
) *Local {
	l := NewLocal(ledger)
	l.report, l.peers = report, &peers{path: ledger.Directory().Path, software: o.software()}
	return l
}

// Writers implements Backend.
func (l *Local) Writers() string { return l.writers }

// Signer implements Backend.
func (l *Local) Signer(name string) (Signer, error) {
	c, err := l.Client(name)
	if err != nil {
		return nil, err
	}
	return c, nil
}

// Schema implements Backend.
func (l *Local) Schema(ctx context.Context) (juno.Schema, error) {
	return l.schemas.get(ctx, l.Query)
}

// Describe implements Backend.
func (l *Local) Describe(ctx context.Context, text string, given []juno.ValueKind) (
	[]juno.ValueKind, []juno.Column, error,
) {
	return l.Engine().Describe(ctx, text, given)
}

// Genesis implements Backend.
func (l *Local) Genesis() *juno.Genesis { return l.Directory().Genesis }

// ClientOf implements Backend.
func (l *Local) ClientOf(_ context.Context, key juno.KeyID) (string, error) {
	name, _ := l.Ledger.ClientOf(key)
	return name, nil
}

// NextRequest implements Backend.
func (l *Local) NextRequest(_ context.Context, key juno.KeyID) (juno.RequestID, error) {
	_, next := l.Ledger.ClientOf(key)
	return next, nil
}

// Carry implements Backend.
func (l *Local) Carry(ctx context.Context, payload []byte) (juno.Outcome, error) {
	return l.SubmitSigned(ctx, juno.EntryCommand, payload)
}

// Report implements Backend.
func (l *Local) Report(ctx context.Context) (*juno.NodeReport, error) { return l.report(ctx) }

// Status implements Backend.
func (l *Local) Status(ctx context.Context) ([]juno.Fact, error) {
	s, head := l.Ledger.Status(), l.Ledger.Head()
	text, number := juno.TextFact, juno.IntegerFact
	g := l.Ledger.Directory().Genesis
	rules := "owned accounts, no overdraft"
	if g.Open {
		rules = "open: anyone may debit any account"
	}
	node := []juno.Fact{text("node", "none: no node key here, for reading only")}
	if _, err := l.Ledger.Directory().NodePublic(); !errors.Is(err, datadir.ErrNoKey) {
		node = []juno.Fact{
			text("node", s.ID.String()), text("role", l.Ledger.Role()),
			text("term", s.Term.String()),
		}
	}
	facts := []juno.Fact{
		text("ledger", g.ID().String()), text("created", g.Created.String()), text("rules", rules),
	}
	facts = append(append(facts, node...),
		number("first entry held", int64(l.Ledger.FirstEntry())),
		number("last index", int64(s.Last.Index)),
		number("commit index", int64(s.Committed.Index)),
		number("executed index", int64(s.Applied.Index)),
		text("head hash", head.Hash.String()),
		number("commands waiting", s.Waiting),
		number("voters", int64(len(s.Config.Voters))),
	)
	r, err := l.Ledger.Report(ctx)
	if err != nil {
		return append(facts, text("problem", err.Error())), nil
	}
	facts = append(facts, number("rules version", int64(r.Rules)))
	if r.Quarantine != "" {
		facts = append(facts, text("quarantine", r.Quarantine))
	}
	if r.Stalled != "" {
		facts = append(facts, text("stalled", takeover.Briefly(r.Stalled)))
	}
	halted, _, _ := l.Ledger.Halted(ctx) // only a running node's report shows a halt
	if r.Halted || halted {
		facts = append(facts, text("halted", "yes"))
	}
	if r.DeadlinesHeld {
		facts = append(facts, text("deadlines", "held, until juno resume"))
	}
	// If another directory has replaced this one, Storage.Damage has the reason for the fence
	// that keeps this directory from writing.
	if r.Stalled == takeover.Replaced {
		facts = append(facts, text("fence", r.Storage.Damage))
	} else if r.Storage.Damage != "" {
		facts = append(facts, text("damage", r.Storage.Damage))
	}
	if r.WitnessProblem != "" {
		facts = append(facts, text("witness problem", r.WitnessProblem))
	}
	facts = slices.Concat(facts, health.RoundFacts(r), health.HistoryFacts(&r.History))
	if l.writers != "" {
		facts = append(facts, text("takeovers", l.writers))
	}
	return append(facts, l.copyFacts()...), nil
}
