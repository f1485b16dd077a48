package state

import (
	"errors"
	"slices"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/effects"
	"juno/internal/command/journal"
)

// journalOpsMax bounds the operations of the programs and reversals of one command: as many as the
// effects of a result can hold.
const journalOpsMax = 10_000

// journalRun is the execution of one command of juno.LanguageJournal.
type journalRun struct {
	*run
	parsed *journal.Command
	lead   string          // its first reference, which decides whether it is a replay
	group  *journal.Digest // of the command, if it is a group
	gas    int64           // for all its programs together
	did    hopper.Outcome  // of its programs and reversals
	value  []byte          // of the result
	notice string          // its message, if it is applied; see notify

	// refunds has, by the place of each Reverse, the entries from which it took money back.
	refunds map[int][]journal.Refund

	digested bool // parsed is that of run.ahead
}

// errProgram ends a command whose program failed; journalRun.did says why.
var errProgram = errors.New("the program failed")

// journal executes a command atomically, or refuses it and changes nothing.
func (r *run) journal(c *juno.Command) (juno.Result, error) {
	j := &r.m.journal
	*j = journalRun{run: r, gas: hopper.GasDefault, did: hopper.Outcome{Value: hopper.Unit{}}}
	if err := j.parse(c); err != nil {
		return refuse(err.Code, "%v", err).Result(), nil
	}
	if c.Gas != 0 {
		j.gas = int64(min(c.Gas, hopper.GasMax))
	}
	r.stage()
	first, err := j.repeatsKey()
	if first == nil && err == nil {
		first, err = j.repeats()
	}
	if first != nil {
		return first.Replay(), nil
	}
	if err == nil && r.deal != nil {
		err = j.admitDeal()
	}
	if err == nil {
		err = j.statements()
	}
	return j.result(err)
}

// result returns the result of the command after its statements ended with err.
func (j *journalRun) result(err error) (result juno.Result, _ error) {
	// If there was an error, it is that of the last statement that began.
	i, located := len(j.fx.statements)-1, err != nil && len(j.parsed.Statements) > 1
	if err != nil && err != errProgram {
		j.cost += j.did.Gas // the result has none, but the batch has spent it
		if result, err = j.refused(err); err != nil {
			return result, err
		}
	} else {
		if j.digested { // whoever decodes ahead has no use for Ops
			j.decoder.Executed(j.fx.statements)
		} else {
			j.fx.Ops = appendJournalOps(j.fx.Ops, &j.fx.movements, j.fx.statements)
		}
		if result = accepted; err != nil || len(j.did.Ops) > 0 {
			result = j.outcome(&j.did)
		}
	}
	if result.Status == juno.StatusOK {
		j.concealPostings()
		result.Value, result.Message = string(j.value), j.notice
	} else if located && i >= 0 {
		result.Message = refuse(result.Code, "%s", journal.Locate(i, result.Message)).Message
	}
	return result, nil
}

// valueBytesMax returns how long the value of the command may be, so that a reference can repeat
// it. A Do alone has the limit of its command.
func (j *journalRun) valueBytesMax() int {
	if all := j.parsed.Statements; j.lead == "" && len(all) == 1 && all[0].Verb == journal.Do {
		return juno.ResultTextBytesMax
	}
	return journal.ValueBytesMax
}

// answer adds the value of the i-th statement to that of the command.
func (j *journalRun) answer(i int, value string) error {
	if len(j.parsed.Statements) == 1 {
		j.value = []byte(value)
	} else {
		j.value = journal.AppendValue(j.value, i, value)
	}
	if len(j.value) > j.valueBytesMax() {
		return refuse(juno.CodeSize, valueTooLong)
	}
	return nil
}

func (j *journalRun) statements() error {
	if err := j.checkExpectations(); err != nil {
		return err
	}
	if j.parsed.Reference != "" {
		err := j.putReference(j.parsed.Reference, &journal.Reference{Content: *j.group})
		if err != nil {
			return err
		}
	}
	for i := range j.parsed.Statements {
		j.fx.statements = slices.Grow(j.fx.statements, 1)[:i+1] // in place: a statement is large
		j.fx.statements[i].Statement, j.fx.statements[i].Ops = j.parsed.Statements[i], nil
		j.fx.statements[i].Refunded = journal.Name{}
		j.fx.statements[i].Resolved = effects.Resolved{}
		if err := j.step(i, &j.fx.statements[i]); err != nil {
			return err
		}
	}
	if err := j.checkMoves(); err != nil {
		return err
	}
	if err := j.keepGroup(); err != nil {
		return err
	}
	return j.keepValue()
}

func (j *journalRun) step(i int, st *effects.Applied) error {
	if st.Verb == journal.Capture && st.Entry.Reference == "" &&
		j.progress.follows(juno.RulesParties) {
		st.Stored = journal.CaptureName(st.TargetName(j.client), j.entry.Index, i)
	}
	if err := j.claimID(i, st); err != nil {
		return err
	}
	if j.dated = st.Entry.Date; j.dated != 0 && (j.dated == j.today() || !j.unified()) {
		j.dated = 0
	}
	switch st.Verb {
	case journal.Do:
		if err := j.do(i, st); err != nil {
			return err
		}
		return j.keepByID(i, st)
	case journal.Open:
		return j.openAccount(i, st)
	case journal.SetAccount:
		return j.setAccount(&st.Account)
	case journal.CloseBooks:
		return j.closeBooks(i, &st.Statement)
	case journal.SetQuota:
		return j.setQuota(&st.Statement)
	case journal.SetScope:
		return j.setScope(i, st.Client, st.Scope)
	}
	return j.book(i, st)
}

// record adds the operations of a statement to those that the result carries.
func (j *journalRun) record(i int, ops []hopper.Op) error {
	j.did.Ops = j.fx.statements[i].AppendHeading(j.did.Ops, i)
	if j.did.Ops = append(j.did.Ops, ops...); len(j.did.Ops) > journalOpsMax {
		return refuse(juno.CodeSize, "programs and reversals with more than %d operations in one "+
			"command", journalOpsMax)
	}
	return nil
}
