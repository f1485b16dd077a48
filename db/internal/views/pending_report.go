package views

import (
	"juno"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/command/replay"
	sqlquery "juno/internal/query"
)

// Report implements query.View. It tries the writes of a transaction, and passes the rows of the
// reported steps to add. A step with the plain accepted result has a row only with r.Keys. The
// steps before r.From were tried before, and are reported only if they are refused now. With
// r.States, it reports the states of accounts instead.
//
// A long transaction avoids executing those steps again. If r.Keep is set, Report may leave the
// writes of the steps in keptCache. A later trial continues after the steps before r.From, or after
// all of them, by naming those writes in r.After.
func (v *View) Report(w *sqlquery.Writes, r *sqlquery.Report, add func([]string) error) error {
	if r.States {
		return v.states(w.Client, r, add)
	}
	log, err := v.pendingLog(w)
	if err != nil {
		return err
	}
	earlier, withTried := &keptWrites{}, false
	if r.After != (juno.Hash{}) {
		name := keptName{v.l, r.After, v.trialReader()}
		if earlier = kept.take(name); earlier == nil {
			return sqlquery.ErrNotKept
		}
		v.machine, v.loaded, log.earlier = earlier.machine, earlier.loaded, earlier.steps
		if withTried = name == earlier.triedName; withTried {
			log.earlier += earlier.tried
		}
	}
	next := &keptWrites{steps: log.earlier + r.From, tried: len(log.steps) - r.From}
	allApplied := false
	err = v.rehearse(log, func(run *stepRun) (err error) {
		if earlier.writes != nil {
			run.Resume(earlier.writes, withTried)
		}
		for i, more := 0, true; i < len(log.steps) && more && err == nil; i++ {
			if r.Keep && i == r.From {
				next.writes, err = run.Keep()
			}
			if err == nil {
				more, err = run.report(i, r, add)
			}
		}
		allApplied = !run.refused
		if err == nil && next.writes != nil {
			next.bytes, err = run.KeepTried()
		}
		return err
	})
	// More steps than fit an atomic batch could not be committed, and are not kept.
	if err == nil && next.writes != nil && next.steps <= juno.AtomicCommandsMax {
		next.name = keptName{v.l, w.Kept(r, v.at), v.trialReader()}
		if allApplied && next.steps+next.tried <= juno.AtomicCommandsMax {
			next.triedName = keptName{v.l, w.KeptWithTried(r, v.at), v.trialReader()}
		}
		// The cache entry takes over the state machine, so that modules are not checked again.
		next.machine, next.loaded, v.machine, v.loaded = v.machine, v.loaded, nil, nil
		kept.put(next)
	}
	return err
}

// report executes the i-th step, and adds its row if it has one. It reports whether the trial goes
// on.
func (r *stepRun) report(i int, of *sqlquery.Report, add func([]string) error) (bool, error) {
	result, err := r.step(i, nil)
	var sums []sqlquery.Sum
	if of.Sums && err == nil {
		sums, err = r.sums()
	}
	applied := result.Status == juno.StatusOK
	r.refused = r.refused || !applied
	// An applied step needs no row if it precedes the reported steps. Nor does it if it has the
	// plain result, unless the caller wants the keys of the state that each step has used.
	if err != nil || applied && (i < of.From || result == store.Accepted && !of.Keys) {
		return true, err
	}
	t := &sqlquery.Tried{Step: i, Result: result}
	// A replayed command repeats an earlier result, and moves nothing.
	_, replayed := replay.First(&result)
	if applied && !replayed && result != store.Accepted {
		t.Moves = r.Moves()
		for _, c := range r.Changes() {
			t.Changes = append(t.Changes, sqlquery.Change(c))
		}
	}
	row := t.Row()
	if of.Keys {
		row = append(row, sqlquery.KeyCells(r.Keys())...)
	}
	if of.Sums {
		row = append(row, sqlquery.SumsCell(sums))
	}
	// A refusal ends the trial, unless a reported step is refused for something that exists
	// already.
	return applied || i >= of.From && sqlquery.Continues(result.Code), add(row)
}

// states reports on those accounts that both the reader and a client may see. With r.Keys the names
// are keys of the state, and a row has only a digest, by which the transaction notices a change.
func (v *View) states(client string, r *sqlquery.Report, add func([]string) error) error {
	return v.execute(0, func(m *state.Machine, s state.View) error {
		return m.States(s, client, r.Accounts, func(name string, of state.AccountState) error {
			if r.Keys {
				return add([]string{name, of.Digest})
			}
			return add(new(sqlquery.State(of)).Row(name))
		})
	})
}
