package wal

import (
	"slices"
	"sort"

	"juno"
)

// checkpoint is an entry in the long form at which reading a segment can begin. The bytes from one
// checkpoint to the next are a block.
type checkpoint struct {
	index  juno.Index
	offset int64
	before juno.Hash // chain hash at index-1
}

// run is a sequence of entries in a segment without a truncate between them.
type run struct {
	first, last juno.Index // both included
	start, end  int64      // offsets of the first entry, and after the last
	// checkpoints is append-only, and begins with the entry first. It is empty in a run that was
	// read from a summary.
	checkpoints []checkpoint
}

// mark locates a history record: the record's Index, and its offset in the segment.
type mark struct {
	index  juno.Index
	offset int64
}

// stateKinds and historyKinds are the numbers of possible kinds of state and history records.
// Arrays by kind are indexed by the distance from juno.RecordKindMin or juno.RecordHistoryMin.
const (
	stateKinds   = int(juno.RecordHistoryMin - juno.RecordKindMin)
	historyKinds = int(juno.RecordKindMax-juno.RecordHistoryMin) + 1
)

// segmentIndex locates the entries and records of one segment. It is built while the segment is
// written or parsed, or read from the footer of a sealed one. Its slices are append-only, so a copy
// of the struct is a snapshot.
type segmentIndex struct {
	closed  []run                // runs that a truncate ended
	open    run                  // the newest run; open.first is 0 if there is none
	states  [stateKinds]int64    // the offset of the newest state record of each kind; 0 if none
	history [historyKinds][]mark // the history records of each kind, in order
}

// due reports whether the entry with that index, to be written at offset, must be a checkpoint.
func (x *segmentIndex) due(index juno.Index, offset int64) bool {
	if x.open.first == 0 {
		return true
	}
	last := &x.open.checkpoints[len(x.open.checkpoints)-1]
	return index-last.index >= checkpointEntries || offset-last.offset >= checkpointBytes
}

// entry adds the entry at the bytes [offset, end), and makes it a checkpoint if due is set. before
// is the chain hash before the entry.
func (x *segmentIndex) entry(due bool, index juno.Index, offset, end int64, before juno.Hash) {
	if x.open.first == 0 {
		x.open = run{first: index, start: offset}
	}
	if due {
		c := checkpoint{index: index, offset: offset, before: before}
		x.open.checkpoints = append(x.open.checkpoints, c)
	}
	x.open.last, x.open.end = index, end
}

// truncate ends the run: the next entry begins a new one.
func (x *segmentIndex) truncate() {
	if x.open.first != 0 {
		x.closed = append(x.closed, x.open)
		x.open = run{}
	}
}

// record adds a state or history record.
func (x *segmentIndex) record(kind juno.RecordKind, index juno.Index, offset int64) {
	if kind.History() {
		at := &x.history[kind-juno.RecordHistoryMin]
		*at = append(*at, mark{index, offset})
		return
	}
	x.states[kind-juno.RecordKindMin] = offset
}

// runs returns all runs, in the order in which they were written.
func (x *segmentIndex) runs() []run {
	if x.open.first == 0 {
		return slices.Clip(x.closed)
	}
	return append(slices.Clip(x.closed), x.open)
}

// at returns run i, counted from 0 in the order of writing. The open run has the number
// len(x.closed).
func (x *segmentIndex) at(i int) *run {
	if i < len(x.closed) {
		return &x.closed[i]
	}
	return &x.open
}

// liveRun returns the run that holds the entry at index, which must be below the tip. It returns
// false if the segment does not hold that entry. If several runs have the index, the newest has the
// live entry.
func (x *segmentIndex) liveRun(index juno.Index) (*run, bool) {
	for i := len(x.closed); i >= 0; i-- {
		r := x.at(i)
		if r.first != 0 && r.first <= index && index <= r.last {
			return r, true
		}
	}
	return nil, false
}

// find returns the number of the last checkpoint at or before index.
func (r *run) find(index juno.Index) int {
	return sort.Search(len(r.checkpoints), func(i int) bool {
		return r.checkpoints[i].index > index
	}) - 1
}

// blockEnd returns the offset at which the block of checkpoint i ends.
func (r *run) blockEnd(i int) int64 {
	if i+1 < len(r.checkpoints) {
		return r.checkpoints[i+1].offset
	}
	return r.end
}

// summary holds what Open needs to know of a sealed segment, without reading its index.
type summary struct {
	indexOffset int64 // where the index begins, which is where the batches end
	tip         juno.Pos
	runs        []run             // without checkpoints
	states      [stateKinds]int64 // as in segmentIndex
	history     [historyKinds]historyRange
}

// historyRange gives the indexes of the first and last history record of one kind in a segment.
type historyRange struct {
	present     bool
	first, last juno.Index
}

// summarize returns the summary of a segment that ends at tip, and whose index will begin at
// indexOffset.
func (x *segmentIndex) summarize(indexOffset int64, tip juno.Pos) *summary {
	s := &summary{indexOffset: indexOffset, tip: tip, states: x.states}
	for _, r := range x.runs() {
		r.checkpoints = nil
		s.runs = append(s.runs, r)
	}
	for k, marks := range x.history {
		if len(marks) > 0 {
			s.history[k] = historyRange{true, marks[0].index, marks[len(marks)-1].index}
		}
	}
	return s
}
