package views

import (
	"hash/maphash"
	"slices"

	"juno"
	"juno/internal/access/budget"
	sqlquery "juno/internal/query"
)

// A query of a transaction carries the transaction's writes. The node keeps their outcome, so that
// further queries with the same writes do not execute them again. Unlike keptCache, whose entries a
// client asks for by their hash, this cache is invisible to the client.
//
// After another write, all steps are executed again. A write may advance the time at which the
// steps are executed, and that time decides dates and deadlines, and is stored in references.

// executedSlots is how many transactions can have their writes kept at once.
const executedSlots = 64

// executedCache has a slot for each transaction, chosen by executedCache.slot.
type executedCache [executedSlots]budget.Cache[executedWrites]

// executedWrites is the outcome of some steps. It is never modified; statements extend a copy.
type executedWrites struct {
	basis   executedBasis
	outcome *pendingSource
}

// executedBasis is everything besides the steps that decides their outcome. The committed state at
// an index never changes.
type executedBasis struct {
	head    juno.Index
	time    juno.Millis
	signer  juno.KeyID
	batched bool
	reader  trialReader
}

var executedSeed = maphash.MakeSeed()

// slot returns the slot of a transaction. It goes by the beginning of the first command, which
// stays the same as the transaction grows, so that newer writes replace the outdated ones.
func (c *executedCache) slot(log *pendingLog) *budget.Cache[executedWrites] {
	const beginningBytes = 96
	first := log.steps[0].Command
	return &c[maphash.String(executedSeed, first[:min(len(first), beginningBytes)])%executedSlots]
}

// executeOrReuse is like executeWrites, but returns a copy of the outcome of an earlier query if
// that had the same basis and the same commands.
func (v *View) executeOrReuse(log *pendingLog, sums []sqlquery.Sum) (*pendingSource, error) {
	// Sums and changes of balances stand in for commands in one query alone, so they are not kept.
	isChange := func(s sqlquery.Step) bool { return s.Command == "" }
	if !v.mayShare(v.at) || len(log.steps) == 0 || len(sums) > 0 ||
		slices.ContainsFunc(log.steps, isChange) {
		return v.executeWrites(log, sums)
	}
	slot := v.l.shared.executed.slot(log)
	basis := executedBasis{log.head, log.time, log.signer.ID, log.batched, v.trialReader()}
	same := func(a, b sqlquery.Step) bool { return a.Command == b.Command }
	k := slot.Load()
	if k == nil || k.basis != basis || !slices.EqualFunc(k.outcome.log.steps, log.steps, same) {
		p, err := v.executeWrites(log, nil)
		if err != nil {
			return nil, err
		}
		k = &executedWrites{basis, p}
		// The keys and values lie in buffers that have grown during the execution, and may be half
		// empty. So they count twice.
		slot.Store(k, int64(2*p.bytes+log.bytes()))
	}
	return k.outcome.clone(), v.ctx.Err()
}

// clone returns a source with the same steps, for a statement to extend. It shares the parts that
// extend leaves alone: the log, the results, and the keys and values of the records.
func (p *pendingSource) clone() *pendingSource {
	own, overlay := *p, *p.overlay
	overlay.Records = slices.Clone(overlay.Records)
	own.overlay, own.annotated = &overlay, slices.Clone(p.annotated)
	return &own
}
