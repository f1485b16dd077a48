package verify

import (
	"fmt"

	"juno"
)

// Known requires the receipt to lead from its entry to one that the caller knows. That entry is
// then in the caller's history, whoever has the keys of the voters.
func (r *Report) Known(at juno.Pos) error { return r.place.leadsTo(at) }

// Known requires the newest entry that the statement saw to be one that the caller knows. The rows
// still rest on the signatures.
func (r *QueryReport) Known(at juno.Pos) error { return r.place.leadsTo(at) }

// leadsTo accepts no earlier entry, since anything can be invented after that.
func (p *place) leadsTo(at juno.Pos) error {
	last := p.index + juno.Index(len(p.chain)) - 1
	if at.Index < p.index || at.Index > last {
		return fmt.Errorf("%w: it has the chain hashes of entries %d to %d, and not of the known "+
			"entry %d", ErrReceipt, p.index, last, at.Index)
	}
	if has := p.chain[at.Index-p.index]; has != at.Hash {
		return fmt.Errorf("%w: it is of another history: its entry %d is %s, the known one %s",
			ErrReceipt, at.Index, has, at.Hash)
	}
	p.known = at.Index
	return nil
}

func (p *place) describeKnown(line func(string, ...any)) {
	if p.known != 0 {
		line("proven: entry %d is in the history that leads to the entry %d that you know", p.index,
			p.known)
	}
}
