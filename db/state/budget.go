package state

import (
	"juno"
	"juno/db/hopper"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

// What a command costs besides its gas and one unit for each byte of its text and its value. All
// of it is part of juno.RulesJournal, and none of it may depend on what a machine has cached.
const (
	writtenBytesPerUnit = 4   // of the keys and values that it writes
	createdCost         = 60  // of each element that it creates
	scannedCost         = 25  // of each element that it scans outside of programs
	postingCost         = 100 // of each posting that Reverse reads; its guards may use as much
)

// Package cost may not import the language.
const _ = uint(cost.Program-hopper.GasDefault) + uint(hopper.GasDefault-cost.Program) +
	uint(cost.ProgramMax-hopper.GasMax) + uint(hopper.GasMax-cost.ProgramMax)

var refuseBatch = refuse(juno.CodeBatch, "not executed: earlier commands of the batch have used "+
	"its budget of %d gas; send this one again, in a smaller batch", cost.Budget)

// budgeted is statement under juno.RulesJournal: within the budget of the batch and the storage
// quota of the sender.
func (r *run) budgeted(c *juno.Command) (result juno.Result, err error) {
	if r.progress.scopes {
		if err := r.loadScope(); err != nil {
			return result, err
		}
	}
	r.guardGas = int64(cost.GuardsFirst + cost.GuardsPerByte*len(c.Text))
	switch {
	case r.progress.atomic:
		result, err = r.member(c)
	case c.Batched && r.progress.spent >= cost.Budget:
		result = refuseBatch.Result()
	default:
		result, err = r.statement(c)
	}
	if err != nil {
		return result, err
	}
	r.limitKept(c, &result)
	changed := len(r.fx.Writes) > 0
	r.recordKey(&result)
	if c.Batched {
		r.progress.spent += r.costOf(c, &result)
	}
	if r.progress.quotas {
		err = r.chargeStorage(&result)
	}
	if changed && result.Status == juno.StatusOK {
		r.progress.quiet = r.entry.Index + 1
	}
	return result, err
}

// costOf returns what a command takes of the budget of its batch.
func (r *run) costOf(c *juno.Command, result *juno.Result) uint64 {
	bytes, created := r.written()
	used := uint64(r.cost) + result.Gas +
		uint64(len(c.Text)+len(result.Value)+bytes/writtenBytesPerUnit+created*createdCost)
	if r.unified() {
		return max(used, uint64(bytes+r.resultBytes(result))/keptBytesPerGas)
	}
	return used
}

// written returns the bytes of the elements that the command has written so far, and how many of
// them are new.
func (r *run) written() (bytes, created int) {
	for i := range r.fx.Writes {
		w := &r.fx.Writes[i]
		if onlyMarks(w) || r.hidesDaily(w.Key) {
			continue // it would tell a limited sender of other clients' entries
		}
		bytes += r.bytesOf(w)
		if w.Before == nil && !r.hidesBalance(w.Key) {
			created++
		}
	}
	return bytes, created
}

// bytesOf returns the size of a write, which tells a limited sender nothing of a hidden balance.
func (r *run) bytesOf(w *Write) int {
	if r.hidesBalance(w.Key) {
		return len(w.Key) + hiddenBalanceBytes
	}
	return len(w.Key) + len(w.After)
}

// passes reports whether signers satisfy a guard. All such tests of a command share its allowance.
func (r *run) passes(g *hopper.Guard, signers []hopper.Signer) (bool, error) {
	env := r.baseEnv()
	env.Signers, env.Gas = signers, max(r.guardGas, 1) // 0 would be the default
	out, err := r.m.programs().TestGuard(r.programState(), &env, g)
	if err != nil {
		return false, err
	}
	r.guardGas, r.cost = r.guardGas-out.Gas, r.cost+out.Gas
	if out.Err != nil && out.Err.Code == hopper.CodeGas {
		return false, refuse(hopper.CodeGas, "the guards of the command need more gas than %d "+
			"and %d for each byte of its text; a program can have more", cost.GuardsFirst,
			cost.GuardsPerByte)
	}
	return out.Value == hopper.Bool(true), nil
}

// chargeElement accounts for an element that a statement reads and writes again. A short group
// could otherwise do so with a large one thousands of times.
func (r *run) chargeElement(value []byte) error {
	if r.cost += int64(len(value) / writtenBytesPerUnit); r.cost > cost.Budget {
		return refuse(hopper.CodeGas, "the earlier entries that the command changes need more "+
			"than %d gas: change fewer in one group", cost.Budget)
	}
	return nil
}

// chargeReversal accounts for postings that come from the state and not from the text.
func (r *run) chargeReversal(postings []journal.Posting) {
	n := int64(postingCost * len(postings))
	r.guardGas, r.cost = r.guardGas+n, r.cost+n
}
