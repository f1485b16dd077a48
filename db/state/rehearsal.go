package state

import (
	"bytes"
	"cmp"
	"fmt"

	"juno"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
	"juno/internal/command/replay"
)

// Rehearsal executes the commands of one sender one after the other, as an atomic batch would.
// Nothing remains of them. Unlike a batch it can go on after a refusal, which changes nothing.
type Rehearsal struct {
	first run // what the run of each command begins as
	run   run
	state *overlay
	reads recordingView // of state
	fx    Effects
	// changes are those of the last command, if it has gas.
	changes       []Change
	valued        bool // the last command was applied, and has a value
	spent, budget uint64
	resultBytes   int
	start         juno.Index    // of the first entry
	due           journal.Place // where the next step begins in the queue of deadlines
}

// Change is an amount that is added to a balance.
type Change struct {
	Account, Currency string
	Amount            juno.Amount
}

// Rehearse begins a rehearsal of a number of commands right after a state. It uses the machine
// until its last command. The view is as for Try.
func (m *Machine) Rehearse(view View, signer *juno.KeyRecord, commands int) (*Rehearsal, error) {
	first, err := m.trial(view, nil)
	if err != nil {
		return nil, err
	}
	h := &Rehearsal{
		first: *first, budget: cost.AtomicBudget(commands),
		state: newOverlay(&rememberingView{View: view, values: make(map[string][]byte)}),
	}
	h.reads.View, h.first.view, h.first.fx = h.state, &h.reads, &h.fx
	h.first.signer, h.first.client, h.first.rehearsal = signer, signer.Subject, h
	return h, nil
}

// ForReading makes the keys and the new values that Writes returns stay valid for ever, and lets a
// command be a replay of an earlier one of the rehearsal, which a batch refuses.
func (h *Rehearsal) ForReading() { h.state.lasting = true }

// Bytes returns the memory that the state after the commands so far and their results take.
func (h *Rehearsal) Bytes() int { return h.state.bytes + h.resultBytes }

// Writes returns the elements that the last call of Execute or Add changed.
func (h *Rehearsal) Writes() []Write { return h.fx.Writes }

// Annotated is Effects.Annotated of the last command.
func (h *Rehearsal) Annotated() bool {
	return h.run.entry != nil && h.fx.Annotated(h.run.entry.Time)
}

// Moves returns the digest of the last command's payments, for "Group expect moves".
func (h *Rehearsal) Moves() string { return movesDigest(h.fx.Ops) }

// Changes returns what the last command added to each balance that it wrote, if it has a program or
// a reversal. The text of any other command says that.
func (h *Rehearsal) Changes() []Change { return h.changes }

func (h *Rehearsal) begin(e *juno.Entry) *run {
	h.fx.Reset()
	h.reads.reset()
	h.run, h.changes, h.valued = h.first, h.changes[:0], false
	h.run.entry, h.start = e, cmp.Or(h.start, e.Index)
	return &h.run
}

// Execute runs the next command, which is that of entry e. Errors are those of Apply. An entry of
// the type juno.EntryNoop without a command ends pending entries whose deadline has passed, and is
// refused if nothing is due. So does a juno.EntryTermStart, if the rules say so. Such entries must
// precede the commands.
func (h *Rehearsal) Execute(e *juno.Entry, c *juno.Command) (juno.Result, error) {
	r := h.begin(e)
	if c == nil && (e.Type == juno.EntryNoop || e.Type == juno.EntryTermStart) {
		return h.takeDue(r)
	}
	if h.spent >= h.budget {
		return refuseAtomicBudget(h.budget).Result(), nil
	}
	result, err := r.execute(c)
	h.spent += r.progress.spent
	if first, ok := replay.First(&result); ok && first.Index >= h.start && !h.state.lasting {
		result = refuseTwice.Result()
	}
	if err != nil || result.Status != juno.StatusOK {
		h.fx.Reset() // also what its key and its quota would record
		return result, err
	}
	h.valued = result.Value != ""
	if result.Gas != 0 {
		if err := h.noteChanges(); err != nil {
			return result, err
		}
	}
	h.state.put(h.fx.Writes)
	if h.resultBytes += len(result.Value) + len(result.Program); h.Bytes() > atomicBytesMax {
		return refuseAtomicBytes.Result(), nil
	}
	return result, nil
}

// writerOf names, for a refusal, the entry at an index that has written an element. The indexes of
// a rehearsal will be those of other entries.
func (r *run) writerOf(key []byte, index juno.Index) string {
	if h := r.rehearsal; h != nil && r.progress.follows(juno.RulesHold) {
		kept, resumed := h.state.base.(*keptWrites)
		if index == r.entry.Index || h.state.byKey[string(key)] != nil ||
			resumed && kept.byKey[string(key)] != nil {
			return "an earlier write of the transaction"
		}
	}
	return fmt.Sprint("entry ", uint64(index))
}

func (h *Rehearsal) noteChanges() error {
	for _, w := range h.fx.Writes {
		// A refund by the payee would tell it the account of the payer.
		hidden := h.run.progress.follows(juno.RulesHold) && h.run.hidesBalance(w.Key)
		if KindOf(w.Key) != KindBalance || hidden {
			continue
		}
		before, err := balanceOf(w.Before)
		if err != nil {
			return err
		}
		after, err := balanceOf(w.After)
		if err != nil {
			return err
		}
		amount, err := after.Amount.Sub(before.Amount)
		if err != nil {
			return err
		}
		account, currency, _ := bytes.Cut(w.Key[1:], []byte{separator})
		h.changes = append(h.changes, Change{string(account), string(currency), amount})
	}
	return nil
}

// Add changes a balance in entry e as payments did that were tried before. It checks only the funds
// for their sum. In an open ledger it makes a missing account as transfer(…) does.
//
// Nothing proves that those payments had funds. With money that it does not have, a limited reader
// could search for the balance of a hidden account below its ceiling. So from here on no such
// ceiling is checked, and a hidden balance needs no change.
func (h *Rehearsal) Add(e *juno.Entry, c Change) (juno.Result, error) {
	h.first.ceilings = h.first.scope
	r := h.begin(e)
	var err error
	if r.scope.Covers(c.Account) {
		err = r.add(c)
	} else if c.Amount.Sign() < 0 {
		err = within(r.scope, "debit account", c.Account)
	}
	if err != nil {
		return r.refused(err)
	}
	h.state.put(h.fx.Writes)
	return accepted, nil
}

func (r *run) add(c Change) error {
	if _, err := r.readCurrency(c.Currency); err != nil {
		return err
	}
	st := Statement{Verb: VerbTransfer, Currency: c.Currency}
	if reserved(c.Account) {
		st.Verb = VerbPrimitive // which makes no account
	}
	r.m.slots = r.m.slots[:0]
	i, err := r.endpoint(c.Account, &st)
	if err != nil {
		return err
	}
	s := &r.m.slots[i]
	if s.balance.Amount, err = s.start.Add(c.Amount); err != nil {
		return refuseRange(c.Account, &Op{Currency: c.Currency})
	}
	if c.Amount.Sign() < 0 {
		if err := r.checkFunds(s.change(s.start, s.balance.Amount)); err != nil {
			return err
		}
	}
	return r.writeSlots()
}

// rememberingView keeps what it has read lately. Most commands read the same few elements.
type rememberingView struct {
	View
	values map[string][]byte
	bytes  int
}

// rememberedBytesMax bounds its memory; beyond it, it starts over.
const rememberedBytesMax = 512 << 10

// Get implements View.
func (v *rememberingView) Get(key []byte) ([]byte, error) {
	if value, ok := v.values[string(key)]; ok {
		return value, nil
	}
	value, err := v.View.Get(key)
	if err != nil {
		return nil, err
	}
	if v.bytes > rememberedBytesMax {
		clear(v.values)
		v.bytes = 0
	}
	v.values[string(key)] = value
	v.bytes += overlayElementBytes + len(key) + len(value)
	return value, nil
}
