package views

import (
	"context"
	"slices"

	"juno"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/access/budget"
	"juno/internal/command/cost"
	sqlquery "juno/internal/query"
)

// PlainCommandBytes is the memory that is reserved for a command while it runs. A command whose
// cost depends on the state (cost.Variable), such as a program, gets ProgramBytes instead.
const PlainCommandBytes = decodedFactor * juno.CommandTextBytesMax

// stepRun executes the steps of a pendingLog within the budget of a statement. A state.Rehearsal
// executes commands one after the other, and keeps their writes in memory.
type stepRun struct {
	*state.Rehearsal
	ctx  context.Context
	log  *pendingLog
	held budget.Buffer
	// totals holds the last amounts that stepRun.sums has seen of each element. They must be kept
	// here, because a later write overwrites the bytes of an earlier one.
	totals map[string]totals
	// refused says that the method report has met a refusal.
	refused bool
}

// rehearse calls run to execute the steps of a log right after the view.
func (v *View) rehearse(log *pendingLog, run func(*stepRun) error) error {
	bytes := int64(PlainCommandBytes)
	if slices.ContainsFunc(log.steps, func(s sqlquery.Step) bool {
		return s.Command != "" &&
			cost.Variable(&juno.Command{Language: juno.CommandLanguage(s.Command), Text: s.Command})
	}) {
		bytes = ProgramBytes
	}
	return v.execute(bytes, func(m *state.Machine, s state.View) (err error) {
		r := stepRun{ctx: v.ctx, log: log, held: v.buffer()}
		defer r.held.Release()
		if r.Rehearsal, err = m.Rehearse(s, log.signer, log.earlier+len(log.steps)); err != nil {
			return err
		}
		return run(&r)
	})
}

// step executes the i-th step, and passes its writes to wrote, which may be nil. If a step that
// consists of changes is refused, its earlier changes may remain.
func (r *stepRun) step(i int, wrote func(juno.Index, []state.Write)) (juno.Result, error) {
	e, c := r.log.entry(i)
	// done follows each command or change. It passes on the writes, and checks for cancellation and
	// memory.
	done := func(result juno.Result, err error) (juno.Result, error) {
		if err != nil {
			return result, err
		}
		if wrote != nil {
			wrote(e.Index, r.Writes())
		}
		if err := r.ctx.Err(); err != nil {
			return result, err
		}
		return result, reserve(&r.held, r.Bytes())
	}
	if c.Text != "" {
		return done(r.Execute(&e, &c))
	}
	for _, change := range r.log.steps[i].Changes {
		result, err := done(r.Add(&e, state.Change(change)))
		if err != nil || result.Status != juno.StatusOK {
			return result, err
		}
	}
	return store.Accepted, nil
}

// reserve makes a buffer count as at least n bytes. It grows in strides, since all statements share
// one lock for that.
func reserve(b *budget.Buffer, n int) error {
	const stride = 32 << 10
	return b.Grow(int64((n + stride - 1) / stride * stride))
}
