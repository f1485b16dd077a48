package state

import (
	"cmp"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// repeats returns the outcome of the applied command that this command repeats. It returns nil if
// the command has no reference, or if its first reference is new. It refuses a command whose first
// reference was used for other content. It also sets j.lead and j.group.
//
// The state keeps a digest of the content under each reference, and the comparison is by digests.
func (j *journalRun) repeats() (*journal.Reference, error) {
	c := j.parsed
	if j.lead = c.Lead(); j.lead == "" {
		return nil, nil
	}
	var written journal.Digest
	if c.Group {
		written = j.groupContent()
		j.group = new(written)
	}
	byStatement := j.progress.follows(juno.RulesHold)
	// A retry may read the state again and so have other preconditions. They are therefore left out
	// of the group's digest.
	if byStatement && len(c.Expect) > 0 {
		bare := *c
		bare.Expect = nil
		*j.group = j.digest(bare.AppendContent)
	}
	first, _, err := j.reference(j.lead)
	if first != nil && err == nil {
		err = j.checkConfinedReplay(first)
	}
	switch {
	case first == nil || err != nil:
		return nil, err
	case c.Group && first.Group != nil && (*first.Group == *j.group || *first.Group == written):
		// The same group was applied. Earlier rules have stored its digest as it was written, with
		// the preconditions.
		return first, nil
	case j.deal != nil && j.isWithdrawal(first):
		return nil, refuse(juno.CodeWithdrawn, "the deal %q was withdrawn by entry %d", j.lead,
			first.Index)
	case c.Withdraws():
		return nil, refuse(juno.CodeReference, "%q cannot be withdrawn: entry %d was applied "+
			"under that reference", j.lead, first.Index)
	case j.progress.follows(juno.RulesParties) && j.isWithdrawal(first):
		return nil, j.refuseOther(j.lead, first, "it was withdrawn")
	case byStatement && c.Reference == "":
		// A command without a reference of its own is compared statement by statement, so a retry
		// may group the statements differently.
		return j.repeatsStatements(first)
	// The command is a single statement, or a group that only wraps one.
	case c.Sole() != nil:
		return j.repeatsStatement(0, first)
	case byStatement:
		return nil, j.refuseOther(j.lead, first, "a group with a ref is compared in its order")
	}
	return nil, j.refuseOther(j.lead, first,
		"a group is compared whole, with its conditions and in its order")
}

// repeatsStatements returns the outcome of a command all of whose statements were applied before,
// in whatever groups. The outcome has their values, and the newest of their entries. The command is
// refused if only some statements were applied. The argument lead is the use of the command's first
// reference.
func (j *journalRun) repeatsStatements(lead *journal.Reference) (*journal.Reference, error) {
	var outcome journal.Reference
	var values []byte
	partlyNew := false
	for i := range j.parsed.Statements {
		name := j.parsed.Statements[i].Entry.Reference
		first, err := j.earlierUse(name, lead)
		if first != nil && err == nil {
			_, err = j.repeatsStatement(i, first)
		}
		if err != nil {
			return nil, err
		}
		if first == nil {
			partlyNew = true
			continue
		}
		if first.Index > outcome.Index {
			outcome.Index, outcome.Time = first.Index, first.Time
		}
		outcome.Value, outcome.Notice = first.StatementValue(), cmp.Or(outcome.Notice, first.Notice)
		// The statements may come from several commands, whose values do not fit into one result. A
		// value that does not fit is left out.
		if more := journal.AppendValue(values, i, outcome.Value); len(more) <= j.valueBytesMax() {
			values = more
		}
	}
	if partlyNew {
		return nil, refusePartlyNew(j.lead, lead)
	}
	if len(j.parsed.Statements) > 1 {
		outcome.Value = string(values)
	}
	return &outcome, nil
}

// earlierUse returns the earlier use of a statement's reference, or nil if the reference is new or
// empty.
func (j *journalRun) earlierUse(name string, lead *journal.Reference) (*journal.Reference, error) {
	switch name {
	case "":
		return nil, nil
	case j.lead:
		return lead, nil
	}
	first, value, err := j.reference(name)
	if err != nil {
		return nil, err
	}
	return first, j.chargeElement(value)
}

// repeatsStatement compares the i-th statement with first, the first use of its reference. It
// returns first if the content is the same, and otherwise a refusal.
func (j *journalRun) repeatsStatement(i int, first *journal.Reference) (*journal.Reference, error) {
	if first.Content == j.content(i) {
		return first, nil
	}
	st := &j.parsed.Statements[i]
	// Since juno.RulesAtomic, the same postings in another order count as the same content, in a
	// Post that places no pending entry.
	if difference := j.difference(st, first); difference != "" || !j.unified() {
		return nil, j.refuseOther(st.Entry.Reference, first, difference)
	}
	return first, nil
}

// difference describes how a statement differs from the first use of its reference, which has
// another digest. The result "" means that only the order of the postings differs. It reveals no
// details of the first use, which may be outside the sender's scope.
func (j *journalRun) difference(st *journal.Statement, first *journal.Reference) string {
	switch {
	case first.Group != nil && *first.Group == first.Content:
		return "it is the reference of a group"
	case st.Entry.Program != "":
		return "a program is compared as written, so 80 is not 80.00, and so are the date, the " +
			"memo and the tags"
	case st.Entry.Sweeps():
		return "a sweep is compared as written, and has other postings or another clause; look " +
			"the reference up before taking a new one"
	case j.progress.follows(juno.RulesHold) && (st.Verb == journal.Reverse || st.Target != nil):
		return "it has another verb, entry, amount or clause, or names the same entry in another " +
			"way, such as with of or id; look the reference up before taking a new one"
	case st.Verb == journal.Reverse:
		return "it reverses another entry or none, or has another amount, date, memo or tags"
	case st.Target != nil || st.Entry.Hold != nil:
		return "it is of another command, or has another entry, amount, keep, deadline, holder, " +
			"memo or tags"
	case !slices.EqualFunc(journal.Sorted(st.Entry.Postings), journal.Sorted(first.Postings),
		func(a, b journal.Posting) bool { return journal.Compare(a, b) == 0 }):
		return "it has other postings"
	}
	// The postings are the same. Find out what else differs by changing the statement until it has
	// the first digest: first the order of its postings, and then its flag force.
	reordered := *st
	reordered.Entry.Postings = first.Postings
	if j.digest(reordered.AppendContent) == first.Content {
		return ""
	}
	reordered.Entry.Force = !reordered.Entry.Force
	if j.digest(reordered.AppendContent) == first.Content {
		return "only one of them has force"
	}
	if j.progress.follows(juno.RulesShares) {
		return "it has the same postings, but another date, memo or tags, or they came from a " +
			"program, a reversal or a sweep"
	}
	return "it has the same postings, but another date, memo or tags, or they came from a " +
		"program or a reversal"
}

func refuseUsed(name string, first *journal.Reference) *Refusal {
	return refuse(juno.CodeReference, "reference %q was used by entry %d for other content", name,
		first.Index)
}

// refuseOther returns the refusal of a reference that was used for other content. Since
// juno.RulesAtomic the refusal includes why, which describes the difference.
func (j *journalRun) refuseOther(name string, first *journal.Reference, why string) *Refusal {
	if !j.unified() {
		return refuseUsed(name, first)
	}
	return refuse(juno.CodeReference, "%s: %s", refuseUsed(name, first).Message, why)
}

// refusePartlyNew returns the refusal of a group of which only some statements were applied before.
func refusePartlyNew(name string, first *journal.Reference) *Refusal {
	return refuse(juno.CodeReference, "reference %q was used by entry %d for the same content, "+
		"and other parts of the group are new or have no ref", name, first.Index)
}

// checkUnused refuses the reference of a group's i-th statement if it was used before. For a
// command that is not a group, repeats has already checked the reference.
func (j *journalRun) checkUnused(i int) error {
	name := j.parsed.Statements[i].Entry.Reference
	if name == "" || !j.parsed.Group {
		return nil
	}
	first, _, err := j.reference(name)
	switch {
	case first == nil || err != nil:
		return err
	case first.Index == j.entry.Index:
		return refuse(juno.CodeReference, "reference %q is used twice in the group", name)
	case j.progress.follows(juno.RulesHold) && first.Content == j.content(i):
		return refusePartlyNew(name, first)
	}
	return refuseUsed(name, first)
}
