package state

import (
	"errors"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// The books have these terms, beside the ones of docs/GLOSSARY.md:
//
//   - A journal command has one statement, such as Post or Reverse, or is a group of statements
//     that apply atomically. A journal entry is the balanced postings of one statement. An entry
//     without further qualification is an entry of the log, except where the text is about
//     postings.
//   - A command that repeats an applied one under the same reference is a replay: it gets the first
//     result, and moves no money. An idempotency key names a whole group.
//   - A label is a free text on one transfer, such as the last argument of #transfer, which tables
//     show in place of a missing reference.
//   - The accounting date of a journal entry is by default the day of its commit. A scheduled
//     payment that is captured late may get an earlier one (pending_due.go). An assertion states
//     the balance of an account at the end of a day.
//   - A Do wraps a built-in command or a program as a statement of a group.
//   - A pending entry is a hold or a scheduled payment. At its deadline, a hold expires and a
//     scheduled payment is captured, or expires if that payment is refused. Administrators can also
//     "hold" all deadlines, which suspends them (deadline_hold.go).
//   - The terms of an account are its kind, status, currencies, limits and tags.
//   - A side is the debits, or the credits, of one account in one currency. The lines of a journal
//     entry are its postings as they were written, which may repeat a side.
//   - The pending sums of an account are its totals in open pending entries (pending_held.go). Its
//     daily sums are its net changes by accounting date (daily.go). In the code, the pending sums
//     are called held.
//   - The stored name of a statement is its reference. A statement without one may get a name from
//     its payment id, or from the pending entry that it captures.

// journalOpsMax bounds the operations that the result of one command records (see record). It is as
// many as the effects of a result can hold.
const journalOpsMax = 10_000

// journalRun holds the state of the execution of one journal command.
type journalRun struct {
	*run
	parsed *journal.Command
	// lead is the command's first reference: the group's own, or else the first that a statement
	// has. The search for a replay by reference begins with it. It is empty if there is none.
	lead string
	// group is the digest of the command if that is a group that has any reference, and otherwise
	// nil.
	group *journal.Digest
	// gas is the limit for all programs of the command together. Before juno.RulesShares it does
	// not stop a Hoplite program, which has its own limit of steps.
	gas int64
	// did collects the gas, operations and changes of its programs and reversals.
	did hopper.Outcome
	// value is the value of the result.
	value []byte
	// notice is the message of the result, if the command is applied (see notify).
	notice string

	// refunds has the entries from which each Reverse took money back, by the number of its
	// statement. It is empty before juno.RulesHold.
	refunds map[int][]journal.Refund

	// digested is true if parsed comes from run.ahead, which also has its digests.
	digested bool
}

// errProgram ends a command whose program has failed. journalRun.did has the cause.
var errProgram = errors.New("the program failed")

// journal executes a journal command atomically, or refuses it and changes nothing.
func (r *run) journal(c *juno.Command) (juno.Result, error) {
	j := &r.m.journal
	*j = journalRun{run: r, gas: hopper.GasDefault, did: hopper.Outcome{Value: hopper.Unit{}}}
	if err := j.parse(c); err != nil {
		return refuse(err.Code, "%v", err).Result(), nil
	}
	r.restrict(&j.parsed.Authority)
	if c.Gas != 0 {
		j.gas = int64(min(c.Gas, hopper.GasMax))
	}
	r.stage()
	// A retry gets the first result, before its preconditions and statements are checked. An
	// idempotency key takes precedence over a reference.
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
	if err == nil && len(r.cosigners) > 0 {
		err = r.checkCosignersWrite()
	}
	if err == nil {
		err = j.statements()
	}
	return j.result(err)
}

// result returns the result of the command, after its statements have ended with err. That is nil,
// errProgram, a refusal, or a failure of the store.
func (j *journalRun) result(err error) (result juno.Result, _ error) {
	// An error belongs to the last statement that began. The refusal of a group with several
	// statements names that statement.
	i, located := len(j.fx.statements)-1, err != nil && len(j.parsed.Statements) > 1
	if err != nil && err != errProgram {
		// A refusal reports no gas, but the batch has spent it.
		j.cost += j.did.Gas
		if result, err = j.refused(err); err != nil {
			return result, err
		}
	} else {
		// A view that decodes ahead does not use Ops, and takes the statements instead.
		if j.digested {
			j.decoder.Executed(j.fx.statements)
		} else {
			j.fx.Ops = appendJournalOps(j.fx.Ops, &j.fx.movements, j.fx.statements)
		}
		// A plain result is enough if the text shows all that the command did (see record).
		// Otherwise outcome adds the operations, or the error of a failed program.
		if result = accepted; err != nil || len(j.did.Ops) > 0 {
			result = j.outcome(&j.did)
		}
	}
	if result.Status == juno.StatusOK {
		j.concealPostings()
		result.Value, result.Message = string(j.value), j.notice
		return result, nil
	}
	if located && i >= 0 {
		result.Message = refuse(result.Code, "%s", journal.Locate(i, result.Message)).Message
	}
	err = j.explainPlain(&result, err == errProgram)
	return result, err
}

// valueBytesMax returns the longest value that the command may have. The limit lets a reference
// store the value for a replay. A single Do without a reference has the limit of the command inside
// it.
func (j *journalRun) valueBytesMax() int {
	if all := j.parsed.Statements; j.lead == "" && len(all) == 1 && all[0].Verb == journal.Do {
		return juno.ResultTextBytesMax
	}
	return journal.ValueBytesMax
}

// answer adds the value of the i-th statement to the value of the command.
func (j *journalRun) answer(i int, value string) error {
	switch {
	case len(j.parsed.Statements) > 1:
		j.value = journal.AppendValue(j.value, i, value)
	// A warning follows the value of a sweep, or another warning. Earlier rules keep only the last.
	case len(j.value) > 0 && j.progress.follows(juno.RulesShares):
		j.value = append(append(j.value, '\n'), value...)
	default:
		j.value = []byte(value)
	}
	if len(j.value) > j.valueBytesMax() {
		return refuse(juno.CodeSize, valueTooLong)
	}
	return nil
}

// statements checks the preconditions of the command, executes its statements in order, and stores
// what a replay or a reversal will need.
func (j *journalRun) statements() error {
	if err := j.checkDelegatedName(j.parsed.Reference); err != nil {
		return err
	}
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
		// A statement is large, so it is filled in place.
		j.fx.statements = slices.Grow(j.fx.statements, 1)[:i+1]
		j.fx.statements[i].Statement, j.fx.statements[i].Ops = j.parsed.Statements[i], nil
		j.fx.statements[i].Refunded = journal.Name{}
		j.fx.statements[i].Resolved = effects.Resolved{}
		j.lacksOperator = false
		if err := j.step(i, &j.fx.statements[i]); err != nil {
			return err
		}
		if err := j.settleTrees(); err != nil {
			return err
		}
	}
	if err := j.checkExpectedBounds(); err != nil {
		return err
	}
	if err := j.checkMoves(); err != nil {
		return err
	}
	if err := j.keepGroup(); err != nil {
		return err
	}
	return j.keepValue()
}

// step executes the i-th statement.
func (j *journalRun) step(i int, st *effects.Applied) error {
	if err := j.checkDelegatedStatement(&st.Statement); err != nil {
		return err
	}
	// A capture without a reference gets a name, under which a Reverse can find it.
	if st.Verb == journal.Capture && st.Entry.Reference == "" &&
		j.progress.follows(juno.RulesParties) {
		st.Stored = journal.CaptureName(st.TargetName(j.client), j.entry.Index, i)
	}
	if err := j.claimID(i, st); err != nil {
		return err
	}
	// run.dated is 0 for the commit day, whether or not the statement names that day.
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
		return j.setQuota(i, &st.Statement)
	case journal.SetScope:
		return j.setScope(i, st.Client, st.Scope)
	}
	// The remaining statements, such as Post, Reverse and Capture, may have a reference.
	return j.book(i, st)
}

// record adds the operations of the i-th statement to the operations in the result. It is called
// for a statement whose effects do not follow from its text, such as a program or a Reverse, so
// that readers of the log need not execute it again.
func (j *journalRun) record(i int, ops []hopper.Op) error {
	// The operations of a statement follow a heading, which gives the statement's position and what
	// it has resolved. The heading is usually one operation.
	j.did.Ops = j.fx.statements[i].AppendHeading(slices.Grow(j.did.Ops, 1+len(ops)), i)
	if j.did.Ops = append(j.did.Ops, ops...); len(j.did.Ops) > journalOpsMax {
		return refuse(juno.CodeSize, "programs and reversals with more than %d operations in one "+
			"command", journalOpsMax)
	}
	return nil
}
