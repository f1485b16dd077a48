package state

import (
	"juno"
	"juno/internal/command/replay"
)

// A client may send an atomic batch again, and the retry is recognized by the references of its
// commands. But commands that create or configure accounts have no reference. Such a command
// restates an account if the account already is as the command wants it. Since juno.RulesParties,
// that does not keep the batch from being a replay. Only the other commands show whether the batch
// is a retry, so Decide executes such a batch a second time if it is one.

// repetition is a command that repeats an earlier one. If entry 20 repeats entry 12, the field
// entry is 20, and the field of is 12.
type repetition struct {
	entry, of juno.Index
	time      juno.Millis // the time of the earlier entry
}

// restate returns the result of a command in an atomic batch that has set run.restated. It clears
// run.restated if the command also does anything else, or under the rules before juno.RulesParties.
func (r *run) restate(c *juno.Command, result juno.Result) juno.Result {
	v, a, parsed := &r.m.verdict, r.restated, r.m.journal.parsed
	alone := c.Language != juno.LanguageJournal ||
		len(parsed.Statements) == 1 && parsed.Reference == "" && parsed.Moves == ""
	switch {
	case !alone || !r.progress.follows(juno.RulesParties):
		r.restated = nil
	case v.retry.entry != 0:
		// The batch is known to be a retry, so the command is a replay. Which entry it replays is
		// not stored, and is inferred from the positions. Suppose that entry 20 repeats entry 12,
		// and this is entry 19. If entry 11 has created the account, this command replays entry 11.
		// Otherwise it names entry 12, as the first replay does.
		r.fx.Reset()
		if a.Created+v.retry.entry == v.retry.of+r.entry.Index {
			return replay.Result(a.Created, a.Opened, "")
		}
		return replay.Result(v.retry.of, v.retry.time, "")
	case result.Status != juno.StatusOK:
		if v.deferred.Index == 0 {
			v.deferred = juno.Outcome{Index: r.entry.Index, Result: result}
		}
		// This result is provisional: the batch will be either refused or executed again.
		return accepted
	}
	return result
}
