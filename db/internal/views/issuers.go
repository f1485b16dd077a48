package views

import (
	"cmp"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/command/journal"
)

// An account without a floor creates money, so its "floor none" covers only the currencies that the
// signer of that setting may issue. Only the state machine can tell which, at the cost of a trial.
// A scan of the history asks for each row, so an answer is kept for all entries in which nothing
// that the trial has read changes.

// issuance asks whether a signer may issue a currency.
type issuance struct {
	signer   journal.Signer
	currency string
}

// issues reports whether a signer may issue a currency right after the entry at an index.
func (v *View) issues(by *journal.Signer, currency string, index juno.Index) (bool, error) {
	const answerBytes = 256
	answer := v.issuers.get(issuance{*by, currency})
	if answer == nil {
		v.issuers.trim()
		answer = v.issuers.put(issuance{*by, strings.Clone(currency)}, versioned[bool]{},
			answerBytes+len(by.Client))
	}
	if answer.covers(index) {
		return answer.value, nil
	}
	err := answer.seek(index, v.at, func(at juno.Index) (bool, juno.Index, error) {
		t, err := v.l.times.At(at)
		if err != nil {
			return false, 0, err
		}
		reads := &guardReads{State: v.l.store.StateAt(at), v: v, at: at, time: t}
		allowed, err := v.apply().Issues(reads, &juno.Entry{Index: at + 1, Time: t}, by, currency)
		return allowed, reads.since, err
	})
	return answer.value, err
}

// guardReads is the state right after the entry at, for a trial that tests a guard. It finds out
// since when the trial would have had the same outcome.
type guardReads struct {
	store.State
	v    *View
	at   juno.Index
	time juno.Millis // the commit time of at
	// since is the last entry that changed an element that was read, or passed a time in a guard.
	since juno.Index
}

// Get implements state.View.
func (r *guardReads) Get(key []byte) ([]byte, error) {
	value, changed, err := r.v.element(key, r.at)
	if value == nil || err != nil { // elements are never removed, so it was always missing
		return nil, err
	}
	r.since = max(r.since, changed)
	// The trial itself reports a value that cannot be parsed.
	var g *hopper.Guard
	switch state.KindOf(key) {
	case state.KindCurrency:
		c, _ := state.ParseCurrency(value)
		g = c.Guard
	case state.KindGuard:
		g, _ = state.ParseGuard(value)
	}
	return value, r.noteTimes(g)
}

// Scan implements state.View. A guard scans nothing, but if it did, its outcome would be known for
// this entry alone.
func (r *guardReads) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	r.since = r.at
	return r.State.Scan(prefix, from, yield)
}

// noteTimes raises r.since to the first entry at or after each time in a guard that has passed. g
// may be nil.
func (r *guardReads) noteTimes(g *hopper.Guard) (err error) {
	if g == nil {
		return nil
	}
	for _, part := range g.Parts {
		err = cmp.Or(err, r.noteTimes(part))
	}
	// A guard counts in microseconds. earlier is the last millisecond before its time.
	earlier := juno.Millis((g.Time - 1) / 1000)
	if g.Kind != hopper.GuardAfter && g.Kind != hopper.GuardBefore || earlier >= r.time {
		return err
	}
	before, errFind := r.v.committedBy(earlier)
	r.since = max(r.since, min(before+1, r.at))
	return cmp.Or(err, errFind)
}
