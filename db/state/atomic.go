package state

import (
	"errors"
	"fmt"
	"iter"

	"juno"
	"juno/internal/command/cost"
	"juno/internal/command/replay"
)

// atomicBytesMax bounds the memory that the writes and results of an atomic batch take while it is
// decided. It is part of juno.RulesAtomic.
const atomicBytesMax = 128 << 20

var errAtomicRules = fmt.Errorf("an atomic batch needs rules version %d: an administrator raises "+
	"the ledger to it with juno upgrade", juno.RulesAtomic)

var (
	refuseTwice = refuse(juno.CodeReference,
		"the reference is used twice in the atomic batch")
	refuseAtomicBytes = refuse(juno.CodeBatch, "the atomic batch writes more than %d MiB",
		atomicBytesMax>>20)
)

func refuseAtomicBudget(budget uint64) *Refusal {
	return refuse(juno.CodeBatch, "the atomic batch needs more than its budget of %d gas", budget)
}

// verdict says whether an atomic batch applies.
type verdict struct {
	head    juno.Index
	budget  uint64
	decided bool // false while Decide tries the commands
	// culprit is the entry whose refusal ends the batch; 0 if the batch applies.
	culprit juno.Index
	// own is the result of the culprit, and others that of every other command.
	own, others juno.Result
	// retry is set once the batch is known to be one, if it restates accounts.
	retry repetition
	// deferred is the refusal of the first command that applies only if the batch is a retry.
	deferred juno.Outcome
}

// Decide finds out whether an atomic batch applies, by executing it on a copy of what it changes.
// The entries are its head and its commands, and the view is the state before them. Apply, which
// then gets the same entries, applies all commands or refuses all. Errors are those of Apply.
// Decide may read the entries twice.
func (m *Machine) Decide(view View, entries iter.Seq[*juno.Entry]) error {
	t := attempt{state: newAttemptView(view)}
	m.verdict = verdict{}
	err := t.decide(m, entries)
	if err != nil || m.verdict.culprit != 0 || !t.restates || t.first.entry == 0 {
		return err
	}
	t.state.discard() // the commands that restate accounts have other results in a retry
	m.verdict = verdict{retry: t.first}
	t = attempt{state: &attemptView{overlay: newOverlay(view)}}
	return t.decide(m, entries)
}

// decide executes the entries until the verdict of m is final.
func (t *attempt) decide(m *Machine, entries iter.Seq[*juno.Entry]) error {
	for e := range entries {
		if err := t.try(m, e); err != nil {
			m.verdict = verdict{}
			return err
		}
		if m.verdict.culprit != 0 {
			t.state.discard()
		}
		if m.verdict.culprit != 0 || m.BatchLeft() == 0 {
			m.verdict.decided = true
			return nil
		}
	}
	m.verdict = verdict{}
	return errors.New("decide an atomic batch: its last commands are missing")
}

// attempt is the execution of an atomic batch that is not decided.
type attempt struct {
	state       *attemptView
	fx          Effects
	result      juno.Result // here, so that a keeper can be given its address without an allocation
	resultBytes int
	changed     bool       // a command has changed something
	restates    bool       // a command has restated an account
	first       repetition // of the first command that repeats an earlier entry
}

// try executes the next entry, and notes in the verdict of m if that ends the batch.
func (t *attempt) try(m *Machine, e *juno.Entry) error {
	v := &m.verdict
	if v.head == 0 {
		h, err := juno.ParseBatchHead(e.Payload)
		if err != nil || e.Type != juno.EntryBatchHead || !h.Atomic {
			return fmt.Errorf("decide entry %d: it is no head of an atomic batch", e.Index)
		}
		v.head, v.budget = e.Index, cost.AtomicBudget(h.Count)
		refusal, err := m.checkBatchQuota(t.state, &h)
		if refusal != nil {
			v.blame(e.Index+1, refusal.Result())
		}
		if refusal != nil || err != nil {
			return err
		}
	}
	result, err := m.Apply(t.state, e, &t.fx)
	if err != nil {
		return err
	}
	t.result = result
	if err := t.state.add(e, &t.result, &t.fx); err != nil {
		return err
	}
	t.resultBytes += len(result.Value) + len(result.Program)
	first, replayed := replay.First(&result)
	switch {
	case replayed && first.Index > v.head:
		v.blame(e.Index, refuseTwice.Result())
	case result.Status != juno.StatusOK:
		v.blame(e.Index, result)
	case t.state.exceeds(atomicBytesMax - t.resultBytes):
		v.blame(e.Index, refuseAtomicBytes.Result())
	case m.run.restated != nil:
		t.restates = true
	case !replayed:
		t.changed = t.changed || m.run.progress.quiet == e.Index+1
	case t.first.entry == 0:
		t.first = repetition{entry: e.Index, of: first.Index, time: first.Time}
	}
	noRetry := v.culprit != 0 || t.changed || m.BatchLeft() == 0 && t.first.entry == 0
	switch {
	case v.deferred.Index != 0 && noRetry:
		v.blame(v.deferred.Index, v.deferred.Result)
	case v.culprit == 0 && t.changed && t.first.entry != 0:
		// If the batch is a retry, its commands without a reference would be paid a second time.
		v.blame(t.first.entry, refuse(juno.CodeReference, "the reference was used by entry %d for "+
			"the same content, and other commands of the atomic batch are new",
			t.first.of).Result())
	}
	return nil
}

func (v *verdict) blame(culprit juno.Index, result juno.Result) {
	v.culprit, v.own = culprit, result
	v.others = refuse(juno.CodeAtomic, "not applied: command %d of the atomic batch was refused",
		culprit-v.head).Result()
}

// check returns an error unless the verdict is on the batch at head, and allows a result in it.
func (v *verdict) check(head juno.Index, r *juno.Result) error {
	if v.head != head {
		return fmt.Errorf("the atomic batch at entry %d was not given to Decide", head)
	}
	if v.decided && v.culprit == 0 && r.Status != juno.StatusOK {
		return fmt.Errorf("the atomic batch at entry %d applies, and this command is refused: %s",
			head, r.Message)
	}
	return nil
}

// aborts reports whether the command is in an atomic batch that is refused.
func (r *run) aborts() bool { return r.progress.atomic && r.m.verdict.culprit != 0 }

// member is statement for a command of an atomic batch.
func (r *run) member(c *juno.Command) (juno.Result, error) {
	v := &r.m.verdict
	switch {
	case r.aborts():
		return r.abort(c)
	case r.progress.spent >= v.budget:
		return refuseAtomicBudget(v.budget).Result(), nil
	}
	result, err := r.statement(c)
	if r.restated != nil && err == nil {
		result = r.restate(c, result)
	}
	return result, err
}

// abort refuses a command of an atomic batch. An idempotency key keeps its meaning: it gives its
// first result, or it is used up by this refusal.
func (r *run) abort(c *juno.Command) (juno.Result, error) {
	v := &r.m.verdict
	j := journalRun{run: r}
	if c.Language == juno.LanguageJournal && j.parse(c) == nil {
		first, err := j.repeatsKey()
		if _, refused := errors.AsType[*Refusal](err); err != nil && !refused {
			return juno.Result{}, err
		}
		if first != nil && first.Index < v.head {
			return first.Replay(), nil
		}
	}
	if r.entry.Index == v.culprit {
		return v.own, nil
	}
	return v.others, nil
}
