package node

import (
	"errors"
	"sync"

	"juno"
	"juno/internal/node/witness"
)

// leadState says what it means that a witness has cosigned more entries than this node has.
type leadState uint8

const (
	// leadNone means that the witness is not ahead.
	leadNone leadState = iota
	// leadNew means that the witness is ahead, and was not in the round before.
	leadNew
	// leadReached means that the witness is ahead, but this node now has the entries that it had
	// cosigned a round before. So it cosigns for another node that asks sooner.
	leadReached
	// leadLasting means that this node still lacks entries that the witness had cosigned a round
	// before, as after a restore of the whole cluster to an earlier entry.
	leadLasting
)

// witnessLead is a witness's state in the newest round, and the size that it reported then.
type witnessLead struct {
	state leadState
	size  juno.Index
}

// witnessLeads remembers, by name, the witnesses that were ahead in the newest round.
type witnessLeads struct {
	mu     sync.Mutex
	byName map[string]witnessLead
}

// note takes the answer to a request to cosign size entries, and returns the witness's state.
func (w *witnessLeads) note(a witness.Answer, size juno.Index) leadState {
	w.mu.Lock()
	defer w.mu.Unlock()
	conflict, isConflict := errors.AsType[*witness.ConflictError](a.Err)
	if !isConflict || !errors.Is(a.Err, witness.ErrAhead) {
		delete(w.byName, a.Witness)
		return leadNone
	}
	state := leadLasting
	if before, wasAhead := w.byName[a.Witness]; !wasAhead {
		state = leadNew
	} else if size >= before.size {
		state = leadReached
	}
	if w.byName == nil {
		w.byName = make(map[string]witnessLead)
	}
	w.byName[a.Witness] = witnessLead{state, juno.Index(conflict.Size)}
	return state
}

// lasts reports whether a witness was in the state leadLasting in the newest round.
func (w *witnessLeads) lasts(name string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.byName[name].state == leadLasting
}
