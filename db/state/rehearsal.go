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

// Rehearsal executes the commands of one sender one after the other, as an atomic batch would, but
// without changing the ledger. SQL transactions use it. Unlike a batch, it can continue after a
// refused command, whose writes it discards.
//
// A transaction is rehearsed again for later statements. To avoid executing all its earlier
// commands each time, the caller can pass their net changes of balances to Add, or keep their
// writes with Keep and Resume (rehearsal_kept.go).
type Rehearsal struct {
	// first is the template from which the run of each command is copied.
	first run
	run   run
	// state has the writes of the commands so far.
	state *overlay
	// reads wraps state, and records what the current command reads.
	reads recordingView
	fx    Effects
	// changes are the changes of balances by the last command; see Changes.
	changes []Change
	// valued is true if the last command was applied and has a value.
	valued bool
	// spent is the gas that the commands have used of budget.
	spent, budget uint64
	// resultBytes is the total size of their results.
	resultBytes int
	// start is the index of the first entry of the rehearsal.
	start juno.Index
	// due is the position in the queue of deadlines at which the next call of takeDue continues.
	due journal.Place
}

// Change is an amount that is added to a balance.
type Change struct {
	Account, Currency string
	Amount            juno.Amount
}

// Rehearse begins a rehearsal of the given number of commands, right after the state in the view.
// The machine must not be used for anything else until the last of them. The view is as for Try.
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

// ForReading prepares a rehearsal whose state will be queried. The keys and new values that Writes
// returns then stay valid for ever. A command may also be a replay of an earlier command of the
// rehearsal, which an atomic batch would refuse.
func (h *Rehearsal) ForReading() { h.state.lasting = true }

// Bytes returns the memory that the writes and the results of the commands so far take. It does not
// count the writes that Keep has returned.
func (h *Rehearsal) Bytes() int { return h.state.bytes + h.resultBytes }

// Writes returns the elements that the last call of Execute or Add changed.
func (h *Rehearsal) Writes() []Write { return h.fx.Writes }

// Annotated reports whether the last command has a date other than its commit day, a tag or a
// label, which queries find through an index (see Effects.Annotated).
func (h *Rehearsal) Annotated() bool {
	return h.run.entry != nil && h.fx.Annotated(h.run.entry.Time)
}

// Moves returns the digest of the last command's payments, for "Group expect moves".
func (h *Rehearsal) Moves() string { return h.run.movesDigest(h.fx.Ops) }

// Changes returns the amount that the last command added to each balance that it wrote, if its
// result records operations, as for a program, a Reverse or a Capture. For any other command it is
// empty, because the changes follow from the text. Since juno.RulesHold it leaves out the balances
// outside the scope.
func (h *Rehearsal) Changes() []Change { return h.changes }

// begin returns a new run for an entry, and clears the outcome of the previous one.
func (h *Rehearsal) begin(e *juno.Entry) *run {
	h.fx.Reset()
	h.reads.reset()
	h.run, h.changes, h.valued = h.first, h.changes[:0], false
	h.run.entry, h.start = e, cmp.Or(h.start, e.Index)
	return &h.run
}

// Execute runs the next command, c, as if it were in entry e. It returns the same errors as Apply.
//
// If c is nil and the entry has the type juno.EntryNoop, Execute ends pending entries whose
// deadline has passed, and returns a refusal if it does not move on in the queue of deadlines,
// because none is due, the ledger is halted, or deadlines are held. A juno.EntryTermStart does the
// same under the rules before juno.RulesHold. Such entries must precede the commands.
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
	// The command repeats an earlier one of this rehearsal. An atomic batch would refuse that, and
	// only ForReading, which sets lasting, allows it.
	if first, ok := replay.First(&result); ok && first.Index >= h.start && !h.state.lasting {
		result = refuseTwice.Result()
	}
	if err != nil || result.Status != juno.StatusOK {
		// This also discards the records of the command's idempotency key and quota.
		h.fx.Reset()
		return result, err
	}
	h.valued = result.Value != ""
	// A result has gas if the text does not show all that the command did, as for a program or a
	// reversal.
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

// writerOf describes, for a refusal, the entry at index that wrote an element. Since juno.RulesHold
// it gives no index for a write of the rehearsal itself, because that index will belong to another
// entry.
func (r *run) writerOf(key []byte, index juno.Index) string {
	if h := r.rehearsal; h != nil && r.progress.follows(juno.RulesHold) {
		// The writes of earlier rehearsals of the transaction are below this one's, if Keep or
		// Resume was called.
		kept, resumed := h.state.base.(*keptWrites)
		if index == r.entry.Index || h.state.byKey[string(key)] != nil ||
			resumed && kept.byKey[string(key)] != nil {
			return "an earlier write of the transaction"
		}
	}
	return fmt.Sprint("entry ", uint64(index))
}

// noteChanges collects the last command's changes of balances in h.changes.
func (h *Rehearsal) noteChanges() error {
	for _, w := range h.fx.Writes {
		// Leave out hidden balances. Otherwise a payee would learn the payer's account by trying a
		// refund.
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

// Add adds an amount to a balance, as if in entry e. The amount stands in for earlier commands of
// the transaction, which are then not executed again. For example, two payments of 3 and 4 from one
// account become a change of -7. Add checks that the account can pay a negative amount, but checks
// no guard and no ceiling. In an open ledger it creates a missing account, as transfer(…) does.
//
// The amount comes from the caller, and nothing proves that any payment brought it about. A limited
// reader could thus give itself money, pay it to a hidden account until the ceiling refuses it, and
// so find that account's balance. After a call of Add, the rehearsal therefore checks only the
// ceilings of accounts in the scope. Add ignores a credit of a hidden account, and refuses a debit
// of one.
func (h *Rehearsal) Add(e *juno.Entry, c Change) (juno.Result, error) {
	// ceilings is the set of accounts whose ceilings are checked. It begins as all accounts.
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

// add changes a balance in the scope for Rehearsal.Add.
func (r *run) add(c Change) error {
	if _, err := r.readCurrency(c.Currency); err != nil {
		return err
	}
	st := Statement{Verb: VerbTransfer, Currency: c.Currency}
	if reserved(c.Account) {
		// Unlike transfer(…), this verb creates no account.
		st.Verb = VerbPrimitive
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
	err = r.writeSlots()
	r.writeTrees()
	return err
}

// rememberingView caches the elements that it has read. Most commands read the same few elements.
type rememberingView struct {
	View
	values map[string][]byte
	bytes  int
}

// rememberedBytesMax bounds the memory of a rememberingView, which empties its cache beyond that
// size.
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
