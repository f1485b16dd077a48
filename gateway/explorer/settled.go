package explorer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// settled is a pending entry that a log entry placed, changed or ended.
type settled struct {
	Summary  string
	Facts    []Fact
	Postings Table

	name journal.Name
	// deeds are its distinct effects, such as "was captured".
	deeds []string
}

// deeds describes the effect of each command on a pending entry.
var deeds = map[journal.Verb]string{
	journal.Post: "was placed", journal.Capture: "was captured", journal.Adjust: "was adjusted",
	journal.Void: "was voided", journal.Expire: "expired",
}

const (
	// settledFactsSQL and settledPostingsSQL show a log entry's effect on a pending entry as the
	// difference between two states. Their format arguments are the entry's log index and the index
	// before it. The alias a is the state after the entry, and b the state before it. A pending
	// entry that had already expired was released earlier, so its released amount is left out.
	settledFactsSQL = "SELECT a.reference AS pending_reference, a.actor AS placed_by, a.holder, " +
		"a.memo, nullif(a.log_index, %[1]d) AS placed_index, a.state AS state_after, " +
		"nullif(b.expires_at, a.expires_at) AS deadline_before, a.expires_at, " +
		"iif(a.scheduled, 'captured at its deadline', NULL) AS scheduled, a.error_code " +
		"FROM pending_entries AS OF %[1]d a LEFT JOIN pending_entries AS OF %[2]d b " +
		"ON b.reference = a.reference AND b.log_index = a.log_index " +
		"WHERE a.reference = ? AND a.actor = ?"
	settledPostingsSQL = "SELECT a.account, iif(a.side = 'D', 'debit', 'credit') AS side, " +
		"fixed(b.amount, a.currency) AS pending_before, " +
		"fixed(nullif(a.captured - coalesce(b.captured, 0), 0), a.currency) AS captured, " +
		"fixed(iif(b.state = 'expired', NULL, nullif(a.released, 0)), a.currency) AS released, " +
		"fixed(a.amount, a.currency) AS pending_after, a.currency " +
		"FROM pending_postings AS OF %[1]d a LEFT JOIN pending_postings AS OF %[2]d b " +
		"ON b.reference = a.reference AND b.log_index = a.log_index AND b.account = a.account " +
		"AND b.side = a.side AND b.currency = a.currency " +
		"WHERE a.reference = ? AND a.actor = ? ORDER BY a.side DESC, a.account, a.currency"
	// aloneSQL has the same format arguments. It returns no row for an entry inside an atomic
	// batch, because AS OF then reads the state at the end of the batch.
	aloneSQL = "SELECT 1 " +
		"WHERE NOT EXISTS (SELECT 1 FROM log AS OF %[1]d WHERE log_index > %[1]d) " +
		"AND NOT EXISTS (SELECT 1 FROM log AS OF %[2]d WHERE log_index > %[2]d)"
	// endedSQL finds the pending entries that a log entry has captured (1 in the last column) or
	// expired (0). It is for an entry that has no command, or whose command the reader may not see.
	endedSQL = "SELECT captures_reference, captures_actor, 1 FROM journal " +
		"WHERE log_index = ?1 AND captures_actor IS NOT NULL UNION ALL " +
		"SELECT name, actor, 0 FROM operations WHERE log_index = ?1 AND kind = 'expire'"
)

// pending adds the entry's effects on pending entries and on the tags of earlier entries. command
// is "" if the entry has no command that the reader may see.
func (e *entryPage) pending(v *visit, command string) (err error) {
	if command != "" {
		err = e.noteStatements(v, command)
	} else {
		err = v.each(endedSQL, func(row []juno.Value) {
			verb := journal.Expire
			if row[2].Integer != 0 {
				verb = journal.Capture
			}
			e.note(journal.Name{Reference: row[0].Text, Client: row[1].Text}, verb)
		}, juno.IndexValue(e.Index))
	}
	if err != nil {
		return err
	}
	if len(e.Settled) > postedMax {
		e.Settled, e.AllSettled = e.Settled[:postedMax], v.Link("/sql", "sql",
			"SELECT * FROM operations WHERE log_index = "+indexText(e.Index))
	}
	if len(e.Settled) == 0 {
		return nil
	}
	alone, err := v.one(fmt.Sprintf(aloneSQL, e.Index, e.Index-1))
	if err != nil {
		return err
	}
	for _, s := range e.Settled {
		s.summarize()
		if alone == nil {
			s.Facts = []Fact{{"Reference", Cell{
				Text: oneLine(s.name.Reference), Href: toPending(v, s.name.Reference),
			}}}
			s.Postings.Empty = "The command is part of an atomic batch, so its own changes of " +
				"the pending amounts cannot be shown."
		} else if err := s.read(v, e.Index); err != nil {
			return err
		}
	}
	return nil
}

// noteStatements records the effects of the statements of a journal command: on pending entries in
// e.Settled, and on tags in e.Tags. A command that was refused or replayed has no row in
// operations, and so no effects.
func (e *entryPage) noteStatements(v *visit, command string) error {
	sender, err := v.one("SELECT actor FROM operations WHERE log_index = ? LIMIT 1",
		juno.IndexValue(e.Index))
	c, failed := journal.Parse(command)
	if err != nil || sender == nil || failed != nil { // a text of earlier rules may not parse
		return err
	}
	e.Tags = Table{
		Caption: "Tags that the command set",
		Columns: []Heading{{"Reference", ""}, {"Client", ""}, {"Key", ""}, {"Value", classMemo}},
	}
	for i := range c.Statements {
		st, name := &c.Statements[i], journal.Name{Client: sender[0].Text}
		switch {
		// Find the pending entry or journal entry that the statement is about. A Post with a hold
		// places a pending entry under its own reference. Capture, Adjust, Void and Tag name a
		// target: by its reference and log index, or by its reference and its client, which
		// defaults to the sender.
		case st.Entry.Hold != nil:
			name.Reference = st.Entry.Reference
		case st.Target != nil && st.Entry.OfIndex != 0:
			placed, err := v.one("SELECT actor FROM pending_entries WHERE reference = ? AND "+
				"log_index = ?", juno.TextValue(st.Target.Reference),
				juno.IndexValue(st.Entry.OfIndex))
			if placed == nil || err != nil {
				return err
			}
			name = journal.Name{Reference: st.Target.Reference, Client: placed[0].Text}
		case st.Target != nil:
			name.Reference, name.Client = st.Target.Reference, cmp.Or(st.Target.Client, name.Client)
		default:
			continue
		}
		// Annotate is the verb of the command Tag.
		if st.Verb != journal.Annotate {
			e.note(name, st.Verb)
			continue
		}
		value := Cell{Text: oneLine(st.Entry.Tags[0].Value), Class: classMemo}
		if value.Text == "" {
			value.Text, value.Badge = "removed", "plain"
		}
		e.Tags.Rows = append(e.Tags.Rows, []Cell{
			{Text: oneLine(name.Reference)},
			{Text: oneLine(name.Client)},
			{Text: oneLine(st.Entry.Tags[0].Key)},
			value,
		})
	}
	return nil
}

// note records an effect on a pending entry. It keeps one pending entry more than is shown, so that
// the caller can tell that the list is cut off.
func (e *entryPage) note(name journal.Name, verb journal.Verb) {
	i := slices.IndexFunc(e.Settled, func(s *settled) bool { return s.name == name })
	if i < 0 && len(e.Settled) > postedMax {
		return
	}
	if i < 0 {
		i, e.Settled = len(e.Settled), append(e.Settled, &settled{name: name})
	}
	if s := e.Settled[i]; !slices.Contains(s.deeds, deeds[verb]) {
		s.deeds = append(s.deeds, deeds[verb])
	}
}

func (s *settled) summarize() {
	s.Summary = oneLine(s.name.Reference) + " " + strings.Join(s.deeds, " and ") + " here"
	if slices.Contains(s.deeds, deeds[journal.Capture]) {
		s.Summary += "."
	} else {
		s.Summary += ", which moved no money."
	}
	s.Postings = Table{
		Caption: "Pending postings", Empty: "None of them is on your accounts.", Stack: true,
	}
}

// read reads the pending entry right before and right after a log entry.
func (s *settled) read(v *visit, index juno.Index) (err error) {
	name := []juno.Value{juno.TextValue(s.name.Reference), juno.TextValue(s.name.Client)}
	if s.Facts, err = v.facts(fmt.Sprintf(settledFactsSQL, index, index-1), name...); err != nil {
		return err
	}
	_, err = v.table(&s.Postings, journal.PendingPostingsMax,
		fmt.Sprintf(settledPostingsSQL, index, index-1), name...)
	return err
}
