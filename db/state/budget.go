package state

import (
	"juno"
	"juno/db/hopper"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
)

// The cost of a command is what it takes from the budget of its batch (see costOf). It is the gas
// of its programs, one unit for each byte of its text and its value, and further amounts such as
// the following. These constants are part of juno.RulesJournal. No cost may depend on what a
// machine has cached.
const (
	// writtenBytesPerUnit is how many bytes of written keys and values cost one unit.
	writtenBytesPerUnit = 4
	// createdCost is the cost of creating an element.
	createdCost = 60
	// scannedCost is the cost of scanning an element outside a program.
	scannedCost = 25
	// postingCost is the cost of a posting that Reverse reads. Its guards may use as much gas
	// again.
	postingCost = 100
)

// Package cost may not import package hopper, and so repeats its limits of gas. This fails to
// compile if they differ.
const _ = uint(cost.Program-hopper.GasDefault) + uint(hopper.GasDefault-cost.Program) +
	uint(cost.ProgramMax-hopper.GasMax) + uint(hopper.GasMax-cost.ProgramMax)

var refuseBatch = refuse(juno.CodeBatch, "not executed: earlier commands of the batch have used "+
	"its budget of %d gas; send this one again, in a smaller batch", cost.Budget)

// budgeted executes a command under juno.RulesJournal or later rules: within its sender's scope,
// the budget of its batch, and its sender's storage quota.
func (r *run) budgeted(c *juno.Command) (result juno.Result, err error) {
	if r.progress.scopes {
		if err := r.loadScope(); err != nil {
			return result, err
		}
	}
	// Guards outside programs get a limit of gas that grows with the length of the text (see
	// passes).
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
	// Test for changes before the idempotency key and the quota are written, which do not count as
	// changes of the ledger.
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

// costOf returns the gas that a command takes from the budget of its batch.
func (r *run) costOf(c *juno.Command, result *juno.Result) uint64 {
	bytes, created := r.written()
	used := uint64(r.cost) + result.Gas +
		uint64(len(c.Text)+len(result.Value)+bytes/writtenBytesPerUnit+created*createdCost)
	// Since juno.RulesAtomic, a command costs at least the price of the bytes that it keeps in
	// storage (kept.go).
	if r.unified() {
		return max(used, uint64(bytes+r.resultBytes(result))/keptBytesPerGas)
	}
	return used
}

// written returns the size in bytes of the elements that the command has written so far, and how
// many of them are new.
func (r *run) written() (bytes, created int) {
	for i := range r.fx.Writes {
		w := &r.fx.Writes[i]
		if onlyMarks(w) || r.hidesSums(w.Key) {
			// Whether these are written depends on other clients' entries, which the cost must not
			// reveal to a limited sender.
			continue
		}
		bytes += r.bytesOf(w)
		if w.Before == nil && !r.hidesBalance(w.Key) {
			created++
		}
	}
	return bytes, created
}

// bytesOf returns the size of a write. A balance outside the sender's scope has a fixed size, so
// that the size reveals nothing about it.
func (r *run) bytesOf(w *Write) int {
	if r.hidesBalance(w.Key) {
		return len(w.Key) + hiddenBalanceBytes
	}
	return len(w.Key) + len(w.After)
}

// passes reports whether signers satisfy a guard. All such tests of a command share the gas in
// r.guardGas.
func (r *run) passes(g *hopper.Guard, signers []hopper.Signer) (bool, error) {
	env := r.baseEnv()
	// A limit of 0 would mean the default limit.
	env.Signers, env.Gas = signers, max(r.guardGas, 1)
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

// chargeElement charges for an element that a statement reads, whether or not it writes it again,
// and refuses the command beyond the budget. Otherwise a short group could rewrite a large element
// thousands of times.
func (r *run) chargeElement(value []byte) error {
	if r.cost += int64(len(value) / writtenBytesPerUnit); r.cost > cost.Budget {
		return refuse(hopper.CodeGas, "the earlier entries that the command changes need more "+
			"than %d gas: change fewer in one group", cost.Budget)
	}
	return nil
}

// chargeReversal charges for postings that may come from the state and not from the command's text,
// as in a Reverse or a forced Capture. It also gives their guards more gas, because the usual
// allowance follows the length of the text.
func (r *run) chargeReversal(postings []journal.Posting) {
	n := int64(postingCost * len(postings))
	r.guardGas, r.cost = r.guardGas+n, r.cost+n
}
