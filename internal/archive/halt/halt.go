// Package halt carries a halt from a ledger to its copies. A halted ledger accepts no commands
// until its administrators resume it.
//
// A halt can take effect without consensus, and is usually logged only with its resume. A node has
// it in its hard state and in a file beside its log (note.go), a restored copy in its mark (package
// copymark), and an archive in an order, which is an object with the administrators' signatures.
// Every halt and resume has a higher number than the ones before it, so the newest [State] of all
// sources decides.
//
// The hard state is the record in a node's log that also holds its term and vote. The signed form
// of a halt or resume is a juno.ModeChange, whose Nonce is the number. A marker is a small object
// in the archive whose name records an event. Anybody who can write to the archive can forge one,
// so a name only claims a halt.
//
// Read halt.go first. docs/internals/DECISIONS.md#halts gives the reasons for this design.
package halt

import (
	"juno"
	"juno/cluster/consensus"
	"juno/internal/directory/copymark"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// State is the newest halt or resume that a source knows of. For example, halt 7 lasts until a
// resume with a number above 7. The zero State knows of none.
type State struct {
	Number uint64
	Halted bool
	// Unsigned names the object of an archive that claims the halt without a valid signature.
	Unsigned string
	// Order has the bytes of the halt's signed juno.ModeChange, or is empty if the source lacks
	// them. A copy takes them along, so that its log records the halt when it is resumed.
	Order string
}

// Or returns other if it is newer, and otherwise s. The permanent halt of a superseded ledger,
// whose number is juno.FinalNonce, is not passed on, because that ledger's copies are the sources
// of recoveries and rehearsals.
func (s State) Or(other State) State {
	if other.Number > s.Number && other.Number != juno.FinalNonce {
		return other
	}
	if other.Number == s.Number && s.Halted && s.Order == "" {
		s.Order = other.Order
	}
	return s
}

// InDirectory returns the newest halt or resume that a ledger's directory knows of: in its open
// log, in the mark of a copy, or in its note of a halt (note.go).
func InDirectory(fsys vfs.FS, dir string, log *wal.Log) State {
	noted := readNote(fsys, dir)
	return inLog(log).Or(State{Number: copymark.Read(fsys, dir).Halt, Halted: true}).
		Or(State{Number: noted.Number, Halted: true, Order: string(noted.Order)})
}

// inLog returns the halt or resume in the log's newest hard state.
func inLog(log *wal.Log) State {
	r, _ := log.Newest(juno.RecordHardState)
	hard, _ := consensus.ParseHardState(r.Bytes) // one that cannot be read knows of no halt
	return State{}.Or(State{Number: hard.ModeNonce, Halted: hard.Halted})
}

// Keep preserves a log's halt or resume. The caller is about to append records with a new hard
// state, and Keep copies the log's present State into that hard state.
func Keep(log *wal.Log, records []juno.Record) {
	s := inLog(log)
	for i, r := range records {
		if r.Kind == juno.RecordHardState {
			hard, _ := consensus.ParseHardState(r.Bytes) // the caller has just made it
			records[i] = s.record(hard)
		}
	}
}

// Store makes the state durable in the log of a node that is about to start in an epoch.
func (s State) Store(log *wal.Log, epoch uint32) (err error) {
	hard := consensus.HardState{Term: juno.TermOf(epoch, 0)}
	if r, ok := log.Newest(juno.RecordHardState); ok {
		hard, err = consensus.ParseHardState(r.Bytes)
	}
	if err != nil || hard.ModeNonce >= s.Number {
		return err
	}
	return log.AppendSync(&wal.Batch{Records: []juno.Record{s.record(hard)}})
}

// record returns a hard state with this halt or resume, as a record for the log.
func (s State) record(hard consensus.HardState) juno.Record {
	hard.ModeNonce, hard.Halted = s.Number, s.Halted
	return hard.Record()
}
