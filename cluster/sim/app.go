package sim

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/db/state"
)

// elements is a ledger's state in memory: a set of keys with their values. It implements
// state.View. keys holds the keys of values in ascending order.
type elements struct {
	values map[string][]byte
	keys   []string
}

func newElements(all []state.Element) *elements {
	e := &elements{values: make(map[string][]byte, len(all))}
	for i := range all {
		e.put(all[i].Key, all[i].Value)
	}
	return e
}

func (e *elements) clone() *elements {
	return &elements{values: maps.Clone(e.values), keys: slices.Clone(e.keys)}
}

// Get implements state.View. Values are replaced, never overwritten.
func (e *elements) Get(key []byte) ([]byte, error) { return e.values[string(key)], nil }

// Scan implements state.View.
func (e *elements) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	first, _ := slices.BinarySearch(e.keys, max(string(prefix), string(from)))
	for _, key := range e.keys[first:] {
		if !strings.HasPrefix(key, string(prefix)) || !yield([]byte(key), e.values[key]) {
			break
		}
	}
	return nil
}

// put sets the value of a key.
func (e *elements) put(key, value []byte) {
	if _, known := e.values[string(key)]; !known {
		at, _ := slices.BinarySearch(e.keys, string(key))
		e.keys = slices.Insert(e.keys, at, string(key))
	}
	e.values[string(key)] = bytes.Clone(value)
}

// snapshot is a state that a node keeps on its disk. pos is the last entry that the state includes,
// root is the state's hash, and results holds the results of the commands up to there.
type snapshot struct {
	pos     juno.Pos
	root    juno.Hash
	view    *elements
	results map[juno.Index]juno.Result
}

// app executes committed entries with the state machine of package db/state, on a state in a map.
type app struct {
	machine *state.Machine
	view    *elements
	// hash is the state hash, without the changes that root has not flushed into it yet.
	hash    state.SetHash
	changes state.Changes
	// fx is a buffer for the effects of one entry.
	fx state.Effects
	// index is the newest executed entry, and atomic is the newest atomic batch.
	index  juno.Index
	atomic execution
	// results holds the result of each command. They count as durable at once, because package db
	// has its own tests for that.
	results map[juno.Index]juno.Result
}

// newApp returns an app that continues from a copy of a snapshot's state. It adds to results.
func newApp(from *snapshot, results map[juno.Index]juno.Result) *app {
	a := &app{
		machine: state.NewMachine(), view: from.view.clone(), index: from.pos.Index,
		results: results,
	}
	for _, key := range a.view.keys {
		a.hash.Add([]byte(key), a.view.values[key])
	}
	return a
}

// apply executes the next entry.
func (a *app) apply(e *juno.Entry) juno.Result {
	result, err := a.machine.Apply(a.view, e, &a.fx)
	if err != nil {
		panic(fmt.Sprintf("apply entry %d: %v", e.Index, err))
	}
	a.changes.Fold(&a.fx)
	for i := range a.fx.Writes {
		a.view.put(a.fx.Writes[i].Key, a.fx.Writes[i].After)
	}
	a.index = e.Index
	if e.Type == juno.EntryCommand || e.Type == juno.EntryKeyOp {
		a.results[e.Index] = result
	}
	return result
}

// progress returns the progress record that the state contains.
func (a *app) progress() state.Progress {
	p, err := state.ParseProgress(a.view.values[string(state.ProgressKey())])
	if err != nil {
		panic(fmt.Sprintf("progress at entry %d: %v", a.index, err))
	}
	return p
}

// root returns the state hash.
func (a *app) root() juno.Hash {
	a.changes.Flush(&a.hash)
	return a.hash.Hash()
}

// snapshot copies the state.
func (a *app) snapshot(pos juno.Pos) *snapshot {
	return &snapshot{
		pos: pos, root: a.root(), view: a.view.clone(), results: maps.Clone(a.results),
	}
}

// rootOf computes the state hash of elements that another node sent.
func rootOf(view *elements) juno.Hash {
	var h state.SetHash
	for _, key := range view.keys {
		h.Add([]byte(key), view.values[key])
	}
	return h.Hash()
}
