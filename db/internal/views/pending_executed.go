package views

import (
	"hash/maphash"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/db/state"
	"juno/internal/access/scope"
	sqlquery "juno/internal/query"
	"juno/internal/sys/budget"
)

// Every query of a transaction carries all its writes. The node keeps their outcome, so that the
// next query executes only the steps that were added since. Unlike keptCache, this cache is
// invisible to the client: after a miss the node executes all steps.

const (
	// executedSlots is how many transactions can have their writes kept at once.
	executedSlots = 64
	// machineBytes is about the memory of a state machine without its modules and its last command.
	machineBytes = 32 << 10
)

// executedCache has a slot for each transaction, chosen by executedCache.slot.
type executedCache [executedSlots]budget.Cache[executedWrites]

// executedWrites is a rehearsal that has applied some steps, and can go on with further ones.
type executedWrites struct {
	basis   executedBasis
	steps   []sqlquery.Step
	run     stepRun
	outcome *pendingSource // has the records and results of the steps; statements get a copy
	// machine and loaded belong to run, and are used by the view that continues it.
	machine *state.Machine
	loaded  map[string]int
}

// executedBasis is everything besides the steps that decides their outcome. The committed state at
// an index never changes.
type executedBasis struct {
	head    juno.Index
	time    juno.Millis
	signer  juno.KeyID
	batched bool
	reader  scope.Scope
}

var executedSeed = maphash.MakeSeed()

// slot returns the slot of a transaction. It ignores the head, so that a transaction that has moved
// to a newer head replaces its outdated writes.
func (c *executedCache) slot(w *sqlquery.Writes) *budget.Cache[executedWrites] {
	type transaction struct {
		client string
		began  juno.Millis
	}
	return &c[maphash.Comparable(executedSeed, transaction{w.Client, w.Time})%executedSlots]
}

// mayKeep reports whether the outcome of writes may be kept for later queries. Sums and changes of
// balances stand in for commands in one query alone, so the next query would not begin with them.
func (v *View) mayKeep(w *sqlquery.Writes) bool {
	isChange := func(s sqlquery.Step) bool { return s.Command == "" }
	return v.mayShare(v.at) && len(w.Sums) == 0 && !slices.ContainsFunc(w.Steps, isChange)
}

// executeOrResume returns the outcome of the steps of a log, which are all commands. It continues
// the writes that an earlier query has executed if they have the same basis, and their steps are
// the first steps of the log.
func (v *View) executeOrResume(w *sqlquery.Writes, log *pendingLog) (*pendingSource, error) {
	slot := v.l.shared.executed.slot(w)
	basis := executedBasis{log.head, log.time, log.signer.ID, log.batched, scope.From(v.ctx)}
	k := slot.Take()
	// A rehearsal has the gas budget of the steps that it began with, which is no more than the
	// budget of the whole log. So a step that it applies would also be applied afresh, but a
	// refusal proves nothing.
	if k == nil || k.basis != basis || !k.begins(log.steps) || v.resume(k, log) != nil {
		k = &executedWrites{basis: basis, outcome: v.newPendingSource(log)}
		if err := v.resume(k, log); err != nil {
			return nil, err
		}
	}
	p := k.outcome.copyFor(log)
	if k.machine != nil { // the view drops a machine whose modules take too much memory
		slot.Store(k, k.bytes())
	}
	return p, nil
}

// begins reports whether the executed steps are the first of some steps.
func (k *executedWrites) begins(steps []sqlquery.Step) bool {
	same := func(a, b sqlquery.Step) bool { return a.Command == b.Command }
	return len(k.steps) <= len(steps) && slices.EqualFunc(k.steps, steps[:len(k.steps)], same)
}

// resume executes the steps of a log that k lacks. After an error k is unusable.
func (v *View) resume(k *executedWrites, log *pendingLog) error {
	own, done := *log, len(k.steps)
	for _, s := range log.steps[done:] {
		// The text is part of the whole request, which must not stay in memory with it.
		k.steps = append(k.steps, sqlquery.Step{Command: strings.Clone(s.Command)})
	}
	own.steps, k.outcome.log = k.steps, &own
	v.machine, v.loaded = k.machine, k.loaded
	err := v.rehearseOn(&k.run, &own, func(r *stepRun) error { return k.outcome.apply(r, done) })
	k.machine, k.loaded, v.machine, v.loaded = v.machine, v.loaded, nil, nil
	return err
}

// bytes estimates the memory of k.
func (k *executedWrites) bytes() int64 {
	p, longest := k.outcome, 0
	for _, s := range k.steps {
		longest = max(longest, len(s.Command))
	}
	// A command may deploy a module, which the machine keeps without having loaded it.
	n := machineBytes + typedFactor*longest + p.log.bytes() + p.bytes + p.shadowed +
		k.run.Bytes() + k.run.state.readBytes
	for _, source := range k.loaded { // order: a sum
		n += typedFactor * source
	}
	if k.run.runsPrograms {
		n += keptEntryBytes
	}
	return int64(n)
}

// copyFor returns a source with the same steps for a statement to extend. It shares only the keys
// and values of the records, which never change.
func (p *pendingSource) copyFor(log *pendingLog) *pendingSource {
	own, overlay := *p, *p.overlay
	overlay.Records, overlay.Results = slices.Clone(overlay.Records), maps.Clone(overlay.Results)
	own.log, own.overlay, own.annotated = log, &overlay, slices.Clone(p.annotated)
	return &own
}
