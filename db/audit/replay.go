package audit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/db/executor"
	"juno/db/state"
)

// CheckState is the name of the check of state hashes.
const CheckState = "state"

const (
	// chunksAhead bounds the chunks of entries that wait for the replay's goroutine.
	chunksAhead = 4
	// runEntries and runBytes are the number and the size of the waiting entries at which the
	// executor gets them. An atomic batch is never split, so it may go beyond them.
	runEntries, runBytes = 4096, 1 << 20
)

// replay executes the entries again and adds up their postings, in a goroutine of its own. If the
// caller supplies the results, it only adds up the postings.
type replay struct {
	finding     juno.Finding
	executor    executor.Executor // nil if results are given
	checkpoints *executor.Checkpoints
	hash        juno.Hash       // the newest state hash that was computed
	recorded    []RecordedState // the recorded states that are still to be compared, in order
	books       *books          // nil if the balances are not asked for

	// waiting holds the entries that are not executed yet, and size is the length of their
	// payloads. waiting[:whole] can be executed. Any entries after those belong to an incomplete
	// atomic batch, which ends at the log index atomicEnd.
	waiting     []juno.Entry
	whole, size int
	atomicEnd   juno.Index

	chunks chan chunk
	done   chan struct{}
	failed error // why the check cannot be carried out
	broken bool  // an entry could not be executed, which is a finding
	ended  bool
}

// chunk holds consecutive entries. If the caller supplies results, it also has those that are not a
// plain OK.
type chunk struct {
	entries []juno.Chained
	results map[juno.Index]juno.Result
}

func newReplay(view state.View, o *Options) (*replay, error) {
	r := &replay{
		finding: juno.Finding{Check: CheckState, From: max(o.From, o.StateAt.Index+1), OK: true},
		chunks:  make(chan chunk, chunksAhead), done: make(chan struct{}),
	}
	if o.Balances != nil {
		r.books = newBooks(view, o)
	}
	if o.Replay {
		if err := r.begin(view, o); err != nil {
			return nil, err
		}
	}
	go r.run()
	return r, nil
}

// begin prepares the execution. The caller of the audit may supply an executor and signed
// checkpoints by passing an executor.State as Options.State. Otherwise the entries are executed in
// memory.
func (r *replay) begin(view state.View, o *Options) (err error) {
	given, _ := view.(executor.State)
	r.executor, r.checkpoints = given.Executor, cmp.Or(given.Checkpoints, &executor.Checkpoints{})
	if r.executor == nil {
		if r.executor, err = newMemoryExecutor(view, o); err != nil {
			return err
		}
	}
	r.recorded = slices.DeleteFunc(slices.Clone(o.Recorded), func(s RecordedState) bool {
		return s.Index < o.StateAt.Index
	})
	slices.SortFunc(r.recorded, func(a, b RecordedState) int {
		return cmp.Compare(a.Index, b.Index)
	})
	// A state hash may have been recorded for the starting state itself.
	r.meet(o.StateAt)
	return r.failed
}

// give hands a copy of entries to the goroutine.
func (r *replay) give(all []juno.Chained, results map[juno.Index]juno.Result) {
	size := 0
	for i := range all {
		size += len(all[i].Payload)
	}
	payloads := make([]byte, 0, size)
	c := chunk{slices.Clone(all), results}
	for i := range all {
		start := len(payloads)
		payloads = append(payloads, all[i].Payload...)
		c.entries[i].Payload = payloads[start:len(payloads):len(payloads)]
	}
	r.chunks <- c
}

// stop waits until all entries are executed.
func (r *replay) stop() error {
	if !r.ended {
		r.ended = true
		close(r.chunks)
		<-r.done
	}
	return r.failed
}

func (r *replay) running() bool { return !r.broken && r.failed == nil }

// run is the goroutine. After a failure it keeps receiving chunks, so that give does not block.
func (r *replay) run() {
	defer close(r.done)
	for c := range r.chunks {
		for i := 0; i < len(c.entries) && r.running(); i++ {
			e := &c.entries[i]
			if r.executor != nil {
				r.take(e)
				continue
			}
			result, ok := c.results[e.Index]
			if !ok {
				result = juno.Result{Status: juno.StatusOK}
			}
			r.failed = r.books.entry(&e.Entry, &result)
		}
	}
	if r.executor != nil && r.computeHash() && r.finding.OK && r.finding.Items > 0 {
		r.finding.Detail = fmt.Sprintf("the state hash at the end is %s", r.hash)
	}
}

// take collects an entry for the executor, which gets an atomic batch once all of it is there.
func (r *replay) take(e *juno.Chained) {
	r.waiting, r.size = append(r.waiting, e.Entry), r.size+len(e.Payload)
	// Outside an atomic batch, the entry may be the head of the next one. AtomicEnd is 0 if not.
	if e.Index > r.atomicEnd {
		r.atomicEnd = executor.AtomicEnd(&e.Entry)
	}
	if e.Index < r.atomicEnd {
		return
	}
	r.whole = len(r.waiting)
	r.meet(e.Pos())
	if r.whole >= runEntries || r.size >= runBytes {
		r.execute()
	}
}

// execute executes the waiting entries before the position whole, and empties waiting. The entries
// of an incomplete atomic batch are therefore dropped, which happens only at the end of the audit.
func (r *replay) execute() {
	for rest := r.waiting[:r.whole]; len(rest) > 0 && r.running(); {
		results, err := r.executor.ApplySome(rest)
		if bad, ok := errors.AsType[*executor.EntryError](err); ok {
			r.broken = true
			keep(&r.finding,
				fault{bad.Index, "an entry that can be executed", "an error", bad.Error()})
			break
		}
		r.failed = err
		for i := 0; i < len(results) && r.books != nil && r.failed == nil; i++ {
			r.failed = r.books.entry(&rest[i], &results[i])
		}
		r.finding.Items, rest = r.finding.Items+uint64(len(results)), rest[len(results):]
	}
	clear(r.waiting)
	r.waiting, r.whole, r.size = r.waiting[:0], 0, 0
}

// computeHash executes the entries that wait, and reports whether there is a hash of their state.
func (r *replay) computeHash() bool {
	r.execute()
	if r.running() {
		_, r.hash, r.failed = r.executor.StateHash(context.Background())
	}
	return r.running()
}

// meet compares the state after the entry at with the recorded states up to that entry, and passes
// its hash to the checkpoints. It executes the waiting entries only if a recorded state or a
// checkpoint needs the hash. An atomic batch has no state before its end, so a state that was
// recorded inside a batch counts as a difference.
func (r *replay) meet(at juno.Pos) {
	due := func() bool { return len(r.recorded) > 0 && r.recorded[0].Index <= at.Index }
	if !due() && !r.checkpoints.Wants(at.Index) || !r.computeHash() {
		return
	}
	r.checkpoints.Reached(at, r.hash)
	for ; due(); r.recorded = r.recorded[1:] {
		if want := r.recorded[0]; want.Hash != r.hash || want.Index != at.Index {
			keep(&r.finding, fault{
				want.Index, want.Hash.String(), r.hash.String(),
				"the entries give another state than the " + want.Where + " says",
			})
		}
	}
}
