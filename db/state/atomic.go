package state

import (
	"errors"
	"fmt"
	"iter"

	"juno"
	"juno/internal/command/cost"
	"juno/internal/command/replay"
)

// atomicBytesMax bounds the memory that the writes and results of an atomic batch take while the
// batch is decided. It is part of juno.RulesAtomic.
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

// verdict is the decision whether an atomic batch applies. Each command of the batch is an entry
// with its own result, and Apply sees only one entry at a time. So Decide first tries the whole
// batch, and Apply then follows its verdict.
type verdict struct {
	// head is the entry of the batch's head, and budget is the gas of the whole batch.
	head   juno.Index
	budget uint64
	// decided is false while Decide is trying the commands.
	decided bool
	// culprit is the entry whose refusal causes the whole batch to be refused, or 0 if the batch
	// applies.
	culprit juno.Index
	// own is the result of the culprit, and others is the result of the other commands. See abort
	// for an exception.
	own, others juno.Result
	// retry is set for the second attempt at a batch that has turned out to be a retry and restates
	// accounts (atomic_retry.go). It is the first command that repeats an earlier one.
	retry repetition
	// deferred is the first refusal that does not count if the batch turns out to be a retry, such
	// as the refusal to create an account that exists.
	deferred juno.Outcome
}

// Decide determines whether an atomic batch applies, by executing it provisionally. The entries are
// the head and the commands of the batch, and the view is the state before them. Unless the view
// has kept the effects (see batchKeeper), the caller then passes the same entries to Apply, which
// applies all commands or refuses all. Decide may read the entries twice. It returns the same
// errors as Apply.
func (m *Machine) Decide(view View, entries iter.Seq[*juno.Entry]) error {
	t := attempt{state: newAttemptView(view)}
	m.verdict = verdict{}
	err := t.decide(m, entries)
	// The first attempt decides, unless the batch is not refused and has both a replay and a
	// command that restates an account (atomic_retry.go).
	if err != nil || m.verdict.culprit != 0 || !t.restates || t.first.entry == 0 {
		return err
	}
	// The batch is a retry. The commands that restate accounts have other results in a retry, so
	// execute it again.
	t.state.discard()
	m.verdict = verdict{retry: t.first}
	t = attempt{state: &attemptView{overlay: newOverlay(view)}}
	return t.decide(m, entries)
}

// decide executes entries until the verdict of m is final.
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

// attempt is one execution of an atomic batch that is not decided yet.
type attempt struct {
	state *attemptView
	fx    Effects
	// result is the result of the current entry. It is a field so that its address can be passed to
	// a batchKeeper without an allocation.
	result juno.Result
	// resultBytes is the total size of the results so far.
	resultBytes int
	// changed is true if a command that neither is a replay nor restates an account has changed an
	// element.
	changed bool
	// restates is true if a command has restated an account.
	restates bool
	// first is the first command that is a replay and does not restate an account, or zero.
	first repetition
}

// try executes the next entry. If that causes the batch to be refused, it records this in the
// verdict of m.
func (t *attempt) try(m *Machine, e *juno.Entry) error {
	v := &m.verdict
	// The first entry is the head of the batch. If the batch has more commands than its client may
	// send, its first command gets the refusal.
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
		// The command repeats an earlier command of this same batch.
		v.blame(e.Index, refuseTwice.Result())
	case result.Status != juno.StatusOK:
		v.blame(e.Index, result)
	case t.state.exceeds(atomicBytesMax - t.resultBytes):
		v.blame(e.Index, refuseAtomicBytes.Result())
	case m.run.restated != nil:
		t.restates = true
	case !replayed:
		// A command that changes an element moves Progress.quiet past its own entry.
		t.changed = t.changed || m.run.progress.quiet == e.Index+1
	case t.first.entry == 0:
		t.first = repetition{entry: e.Index, of: first.Index, time: first.Time}
	}
	// The batch cannot be a retry if it is refused, if it has changed something, or if it has ended
	// without any replay. A deferred refusal then counts.
	noRetry := v.culprit != 0 || t.changed || m.BatchLeft() == 0 && t.first.entry == 0
	switch {
	case v.deferred.Index != 0 && noRetry:
		v.blame(v.deferred.Index, v.deferred.Result)
	case v.culprit == 0 && t.changed && t.first.entry != 0:
		// The batch mixes replays with new commands. If it is a retry, its commands without a
		// reference would be paid a second time.
		v.blame(t.first.entry, refuse(juno.CodeReference, "the reference was used by entry %d for "+
			"the same content, and other commands of the atomic batch are new",
			t.first.of).Result())
	}
	return nil
}

// blame refuses the batch because of the entry culprit, which gets the given result.
func (v *verdict) blame(culprit juno.Index, result juno.Result) {
	v.culprit, v.own = culprit, result
	v.others = refuse(juno.CodeAtomic, "not applied: command %d of the atomic batch was refused",
		culprit-v.head).Result()
}

// check is an assertion on each entry of an atomic batch. It returns an error if Decide was not
// called for the batch at head, or if a batch that was decided to apply has a refused command.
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

// member executes a command of an atomic batch, according to the verdict and within the batch's
// budget.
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

// abort returns the result of a command in a refused atomic batch. An idempotency key keeps its
// meaning: a key that was used for the same content before the batch gives its first result, and a
// new key is used up by this refusal.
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
