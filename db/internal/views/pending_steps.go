package views

import (
	"context"
	"slices"

	"juno"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/command/cost"
	"juno/internal/command/replay"
	sqlquery "juno/internal/query"
	"juno/internal/sys/budget"
)

// PlainCommandBytes is what a command may use while it runs, unless it is cost.Variable.
const PlainCommandBytes = decodedFactor * juno.CommandTextBytesMax

// stepRun executes the steps of a pendingLog within the budget of a statement.
type stepRun struct {
	*state.Rehearsal
	ctx  context.Context
	log  *pendingLog
	held budget.Buffer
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
		if r.Rehearsal, err = m.Rehearse(s, log.signer, len(log.steps)); err != nil {
			return err
		}
		return run(&r)
	})
}

// step executes the i-th step, and passes what it writes to wrote, which may be nil. After the
// refusal of a step of changes, some of them may remain.
func (r *stepRun) step(i int, wrote func(juno.Index, []state.Write)) (juno.Result, error) {
	e, c := r.log.entry(i)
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

// Report implements query.View.
func (v *View) Report(w *sqlquery.Writes, r *sqlquery.Report, add func([]string) error) error {
	if r.States {
		return v.states(w.Client, r.Accounts, add)
	}
	log, err := v.pendingLog(w)
	if err != nil {
		return err
	}
	return v.rehearse(log, func(run *stepRun) error {
		for i := range log.steps {
			result, err := run.step(i, nil)
			if err != nil {
				return err
			}
			refused := result.Status != juno.StatusOK
			if !refused && (i < r.From || result == store.Accepted) {
				continue
			}
			err = add(run.tried(i, result).Row())
			if err != nil || refused && (i < r.From || !sqlquery.Continues(result.Code)) {
				return err
			}
		}
		return nil
	})
}

// tried returns the report on the step that was executed last.
func (r *stepRun) tried(i int, result juno.Result) *sqlquery.Tried {
	t := &sqlquery.Tried{Step: i, Result: result}
	if _, replayed := replay.First(&result); replayed || result.Status != juno.StatusOK {
		return t
	}
	t.Moves = r.Moves()
	for _, c := range r.Changes() {
		t.Changes = append(t.Changes, sqlquery.Change(c))
	}
	return t
}

// states reports on those accounts that both the reader and a client may see.
func (v *View) states(client string, accounts []string, add func([]string) error) error {
	return v.execute(0, func(m *state.Machine, s state.View) error {
		return m.States(s, client, accounts, func(account string, of state.AccountState) error {
			return add(new(sqlquery.State(of)).Row(account))
		})
	})
}
