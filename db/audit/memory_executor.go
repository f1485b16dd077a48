package audit

import (
	"context"
	"fmt"

	"juno"
	"juno/db/executor"
	"juno/db/state"
)

// memoryExecutor executes entries on a Memory, for an audit that was given no executor. It runs the
// same state machine as a node, but uses none of a node's storage.
type memoryExecutor struct {
	state   *Memory
	hash    state.SetHash
	changes state.Changes
	machine *state.Machine
	effects state.Effects
}

// newMemoryExecutor returns an executor that begins at the state view. It reads all elements of
// that state once, to compute their hash.
func newMemoryExecutor(view state.View, o *Options) (*memoryExecutor, error) {
	x := &memoryExecutor{state: o.newMemory(o.StateBytesMax), machine: state.NewMachine()}
	x.state.below = view
	for _, kind := range state.AllKinds() {
		err := view.Scan([]byte{byte(kind)}, nil, func(key, value []byte) bool {
			x.hash.Add(key, value)
			return true
		})
		if err != nil {
			return nil, fmt.Errorf("audit: state at the start: %w", err)
		}
	}
	return x, nil
}

// ApplySome implements executor.Executor. It executes one entry.
func (x *memoryExecutor) ApplySome(entries []juno.Entry) ([]juno.Result, error) {
	result, err := x.apply(entries)
	if err != nil {
		return nil, &executor.EntryError{Index: entries[0].Index, Err: err}
	}
	// Fold collects the entry's changes for a later update of the state hash. It must come before
	// Put, because the old values that it reads are in the memory that Put overwrites.
	x.changes.Fold(&x.effects)
	for i := range x.effects.Writes {
		w := &x.effects.Writes[i]
		if err := x.state.Put(w.Key, w.After); err != nil {
			return nil, err
		}
	}
	if x.changes.Full() {
		x.changes.Flush(&x.hash)
	}
	return []juno.Result{result}, nil
}

// apply executes the first of the entries. If that entry is the head of an atomic batch, the
// machine first looks at the whole batch, to decide whether all its commands are applied or all are
// refused.
func (x *memoryExecutor) apply(entries []juno.Entry) (juno.Result, error) {
	if last := executor.AtomicEnd(&entries[0]); last > 0 {
		err := x.machine.Decide(x.state, func(yield func(*juno.Entry) bool) {
			for i := range entries {
				if entries[i].Index > last || !yield(&entries[i]) {
					return
				}
			}
		})
		if err != nil {
			return juno.Result{}, err
		}
	}
	return x.machine.Apply(x.state, &entries[0], &x.effects)
}

// StateHash implements executor.Executor. The position that it returns is always zero.
func (x *memoryExecutor) StateHash(context.Context) (juno.Pos, juno.Hash, error) {
	x.changes.Flush(&x.hash)
	return juno.Pos{}, x.hash.Hash(), nil
}
