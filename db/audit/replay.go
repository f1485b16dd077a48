package audit

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/db/state"
)

// CheckState is the name of the check of state hashes.
const CheckState = "state"

const (
	// chunksAhead bounds the entries that wait for the replay.
	chunksAhead = 4
)

// replay executes the entries once more and keeps the books, in a goroutine of its own. If results
// are given it only keeps the books.
type replay struct {
	finding  juno.Finding
	execute  bool
	state    *Memory
	hash     state.SetHash
	changes  state.Changes
	machine  *state.Machine
	effects  state.Effects
	recorded []RecordedState // what is still to be met, in order
	books    *books          // nil if the balances are not asked for

	// atomic holds the entries of an atomic batch until the one at atomicEnd has come.
	atomic    []juno.Entry
	atomicEnd juno.Index

	chunks chan chunk
	done   chan struct{}
	failed error
	broken bool
	ended  bool
}

// chunk is a run of entries, with the results of those that gave more than OK if they are known.
type chunk struct {
	entries []juno.Entry
	results map[juno.Index]juno.Result
}

func newReplay(view state.View, o *Options) (*replay, error) {
	r := &replay{
		finding: juno.Finding{Check: CheckState, From: max(o.From, o.StateAt.Index+1), OK: true},
		execute: o.Replay,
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

// begin prepares the execution.
func (r *replay) begin(view state.View, o *Options) error {
	r.state, r.machine = o.newMemory(o.StateBytesMax), state.NewMachine()
	r.state.below, r.recorded = view, slices.Clone(o.Recorded)
	slices.SortFunc(r.recorded, func(a, b RecordedState) int {
		return cmp.Compare(a.Index, b.Index)
	})
	for _, kind := range state.AllKinds() {
		err := view.Scan([]byte{byte(kind)}, nil, func(key, value []byte) bool {
			r.hash.Add(key, value)
			return true
		})
		if err != nil {
			return fmt.Errorf("audit: state at the start: %w", err)
		}
	}
	r.meet(o.StateAt.Index)
	return nil
}

// give hands a copy of entries to the goroutine.
func (r *replay) give(all []juno.Chained, results map[juno.Index]juno.Result) {
	size := 0
	for i := range all {
		size += len(all[i].Payload)
	}
	payloads := make([]byte, 0, size)
	c := chunk{make([]juno.Entry, len(all)), results}
	for i := range all {
		c.entries[i] = all[i].Entry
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

func (r *replay) run() {
	defer close(r.done)
	for c := range r.chunks {
		for i := range c.entries {
			if r.broken || r.failed != nil {
				break
			}
			if r.execute {
				r.take(&c.entries[i])
				continue
			}
			result, ok := c.results[c.entries[i].Index]
			if !ok {
				result = juno.Result{Status: juno.StatusOK}
			}
			r.failed = r.books.entry(&c.entries[i], &result)
		}
	}
	r.changes.Flush(&r.hash)
	if r.execute && r.finding.OK && r.finding.Items > 0 {
		r.finding.Detail = fmt.Sprintf("the state hash at the end is %s", r.hash.Hash())
	}
}

// take executes an entry, and an atomic batch once all of it is there.
func (r *replay) take(e *juno.Entry) {
	if r.atomic == nil {
		r.atomicEnd = atomicEnd(e)
	}
	if e.Index > r.atomicEnd {
		r.entry(e)
		return
	}
	r.atomic = append(r.atomic, *e)
	if e.Index < r.atomicEnd {
		return
	}
	all := r.atomic
	r.atomic = nil
	err := r.machine.Decide(r.state, func(yield func(*juno.Entry) bool) {
		for i := range all {
			if !yield(&all[i]) {
				return
			}
		}
	})
	if err != nil {
		r.stopAt(all[0].Index, err)
	}
	for i := 0; i < len(all) && !r.broken && r.failed == nil; i++ {
		r.entry(&all[i])
	}
}

// atomicEnd returns the last entry of the atomic batch that e is the head of, or 0.
func atomicEnd(e *juno.Entry) juno.Index {
	if e.Type == juno.EntryBatchHead {
		if h, err := juno.ParseBatchHead(e.Payload); err == nil && h.Atomic {
			return e.Index + juno.Index(h.Count)
		}
	}
	return 0
}

// stopAt ends the replay at an entry that cannot be executed.
func (r *replay) stopAt(index juno.Index, err error) {
	r.broken = true
	keep(&r.finding, fault{index, "an entry that can be executed", "an error", err.Error()})
}

// entry executes one entry.
func (r *replay) entry(e *juno.Entry) {
	result, err := r.machine.Apply(r.state, e, &r.effects)
	if err != nil {
		r.stopAt(e.Index, err)
		return
	}
	// Before Put: the values before the entry are in the memory that it writes to.
	r.changes.Fold(&r.effects)
	for i := range r.effects.Writes {
		w := &r.effects.Writes[i]
		if r.failed = r.state.Put(w.Key, w.After); r.failed != nil {
			return
		}
	}
	if r.changes.Full() {
		r.changes.Flush(&r.hash)
	}
	if r.books != nil {
		r.failed = r.books.entry(e, &result)
	}
	r.finding.Items++
	r.meet(e.Index)
}

// meet compares the state with what was recorded of it.
func (r *replay) meet(index juno.Index) {
	for len(r.recorded) > 0 && r.recorded[0].Index <= index {
		want := r.recorded[0]
		r.recorded = r.recorded[1:]
		if want.Index != index {
			continue
		}
		r.changes.Flush(&r.hash)
		if got := r.hash.Hash(); got != want.Hash {
			keep(&r.finding, fault{
				index, want.Hash.String(), got.String(),
				"the entries give another state than the " + want.Where + " says",
			})
		}
	}
}
