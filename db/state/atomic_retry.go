package state

import (
	"juno"
	"juno/internal/command/replay"
)

// Commands about accounts have no reference. Since juno.RulesParties, one that finds its account as
// it wants it does not keep an atomic batch from being a replay. Only the other commands tell
// whether the batch is one, so Decide executes such a retry twice.

// repetition is a command that repeats an earlier one, such as entry 20 of entry 12.
type repetition struct {
	entry, of juno.Index
	time      juno.Millis // of the earlier one
}

// restate returns the result of a command of an atomic batch that has set run.restated. It clears
// that if the command does anything else.
func (r *run) restate(c *juno.Command, result juno.Result) juno.Result {
	v, a, parsed := &r.m.verdict, r.restated, r.m.journal.parsed
	alone := c.Language != juno.LanguageJournal ||
		len(parsed.Statements) == 1 && parsed.Reference == "" && parsed.Moves == ""
	switch {
	case !alone || !r.progress.follows(juno.RulesParties):
		r.restated = nil
	case v.retry.entry != 0:
		r.fx.Reset()
		if a.Created+v.retry.entry == v.retry.of+r.entry.Index { // the same place in that batch
			return replay.Result(a.Created, a.Opened, "")
		}
		return replay.Result(v.retry.of, v.retry.time, "")
	case result.Status != juno.StatusOK:
		if v.deferred.Index == 0 {
			v.deferred = juno.Outcome{Index: r.entry.Index, Result: result}
		}
		return accepted // it is provisional: the batch is either refused or executed again
	}
	return result
}
