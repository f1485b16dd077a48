package verify

import (
	"fmt"

	"juno"
	"juno/internal/query/known"
)

// Known requires the receipt's chain to lead from its entry to at, a position that the caller
// trusts, such as the head of an earlier audit. The entry is then in the caller's history, whoever
// has the keys of the voters.
func (r *Report) Known(at juno.Pos) error { return r.entry.leadsTo(at) }

// Known requires the newest entry that the statement saw to be at, a position that the caller
// trusts. The rows still depend on the voters' signatures.
func (r *QueryReport) Known(at juno.Pos) error { return r.entry.leadsTo(at) }

// leadsTo requires at to be on the receipt's chain, and records its index for the report. A known
// position before the entry is not accepted, because anything can be invented after it.
func (p *provenEntry) leadsTo(at juno.Pos) error {
	last := p.index + juno.Index(len(p.chain)) - 1
	// The chain of a receipt runs from its entry to the entry of its certificate. A query receipt
	// has only one hash.
	chain := known.Log(p.index, last,
		func(index juno.Index) (juno.Hash, bool) { return p.chain[index-p.index], true })
	// Lack supplies the explanation for an index outside the receipt's chain.
	chain.Lack = func(juno.Index) string {
		has := fmt.Sprintf("hashes of entries %d to %d", p.index, last)
		if last == p.index {
			has = fmt.Sprint("hash of entry ", last)
		}
		return "it has only the " + has + "; verify it --against a ledger's directory, or an " +
			"export that was made with --whole"
	}
	if err := chain.Check(at); err != nil {
		return fmt.Errorf("receipt: %w", err)
	}
	p.known = at.Index
	return nil
}

// describeKnown adds the report's line about the position that Known has accepted, if there is one.
func (p *provenEntry) describeKnown(line func(string, ...any)) {
	if p.known != 0 {
		line("proven: entry %d is in the history that leads to the entry %d that you know", p.index,
			p.known)
	}
}
