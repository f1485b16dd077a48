package backend

import (
	"context"
	"errors"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/embedded"
	"juno/internal/health"
	"juno/shell"
	"juno/verify"
	"juno/verify/files"
)

// Port is a ledger in this process as the shell sees it.
type Port struct {
	Languages
	*embedded.Ledger
	client *embedded.Client // nil: reading only
	// unsigned says why there is no client.
	unsigned error
	// request, if not 0, is the number of the next command; otherwise the client counts.
	request juno.RequestID
}

var _ shell.Ledger = (*Port)(nil)

// Identity implements shell.Ledger.
func (p *Port) Identity() shell.Identity {
	id := shell.Identity{Ledger: filepath.Base(p.Ledger.Directory().Path)}
	if p.client != nil {
		id.Client, id.Key = p.client.Name(), p.client.KeyID()
	}
	return id
}

// Submit implements shell.Ledger.
func (p *Port) Submit(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if p.client == nil {
		return nil, p.unsigned
	}
	if p.request == 0 {
		return p.client.Submit(ctx, texts, mode, progress)
	}
	first := p.request
	p.request += juno.RequestID(len(texts))
	return p.client.SubmitAt(ctx, first, texts, mode, progress)
}

// Receipt implements shell.Ledger.
func (p *Port) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	text, _, err := localReceipt(ctx, p.Ledger, index)
	return text, err
}

// Verify implements shell.Ledger. Of the whole history it also compares state/ with the replay.
func (p *Port) Verify(
	ctx context.Context, from, to juno.Index, progress juno.Progress,
) ([]juno.Finding, error) {
	all, err := p.Ledger.Verify(ctx, from, to, progress)
	failed := slices.ContainsFunc(all, func(f juno.Finding) bool { return !f.OK })
	if err != nil || failed || len(all) == 0 || from > p.Ledger.Dropped()+1 || to != 0 {
		return all, err
	}
	v, err := files.Directory(ctx, p.Ledger.Directory().Path, files.Options{
		SkipSignatures: true, SkipReplay: true, CompareState: true,
	})
	if err != nil {
		return nil, err
	}
	for _, f := range v.Findings {
		if f.Check == db.CheckTables || !f.OK {
			all = append(all, f)
		}
	}
	if errors.As(v.Missing, new(*verify.ClaimError)) {
		return all, nil // the operator has imported that state on trust
	}
	return all, v.Missing
}

// Status implements shell.Ledger.
func (p *Port) Status(ctx context.Context) ([]juno.Fact, error) {
	s, head := p.Ledger.Status(), p.Ledger.Head()
	text, number := juno.TextFact, juno.IntegerFact
	g := p.Ledger.Directory().Genesis
	rules := "owned accounts, no overdraft"
	if g.Open {
		rules = "open: anyone may debit any account"
	}
	node := []juno.Fact{text("node", "none: no node key here, for reading only")}
	if _, err := p.Ledger.Directory().NodePublic(); !errors.Is(err, datadir.ErrNoKey) {
		node = []juno.Fact{
			text("node", s.ID.String()), text("role", p.Ledger.Role()),
			text("term", s.Term.String()),
		}
	}
	facts := []juno.Fact{
		text("ledger", g.ID().String()), text("created", g.Created.String()), text("rules", rules),
	}
	facts = append(append(facts, node...),
		number("first entry held", int64(p.Ledger.FirstEntry())),
		number("last index", int64(s.Last.Index)),
		number("commit index", int64(s.Committed.Index)),
		number("executed index", int64(s.Applied.Index)),
		text("head hash", head.Hash.String()),
		number("commands waiting", s.Waiting),
		number("voters", int64(len(s.Config.Voters))),
	)
	r, err := p.Ledger.Report(ctx)
	if err != nil {
		return append(facts, text("problem", err.Error())), nil
	}
	if r.Stalled != "" {
		facts = append(facts, text("stalled", r.Stalled))
	}
	if r.Halted {
		facts = append(facts, text("halted", "yes"))
	}
	if r.WitnessProblem != "" {
		facts = append(facts, text("witness problem", r.WitnessProblem))
	}
	return append(facts, health.RoundFacts(r)...), nil
}

// NewPort returns a ledger whose commands a client signs.
func NewPort(ledger *embedded.Ledger, client *embedded.Client) *Port {
	return &Port{Ledger: ledger, client: client}
}
