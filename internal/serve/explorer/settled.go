package explorer

import (
	"cmp"

	"juno"
	"juno/internal/command/journal"
)

// settled is one change of a pending entry by a log entry, such as the capture of auth-17.
type settled struct {
	Summary  string
	Facts    []Fact
	Postings Table

	name  pendingName
	place int64 // its number within the log entry
	event string
	paid  bool // the reader sees a posting that it has captured or released
}

// deeds describes each value of the column event in pending_changes.
var deeds = map[string]string{
	"placed": "was placed", "adjusted": "was adjusted", "captured": "was captured",
	"voided": "was voided", "expired": "expired", "failed": "could not be paid, and expired",
}

// These statements name a pending entry by its reference and the log entry that placed it, because
// a limited reader may not see its client.
const (
	settledSQL = "SELECT entry, reference, placed_index, event, " +
		"count(*) FILTER (WHERE captured <> 0 OR released <> 0) FROM pending_changes " +
		"WHERE log_index = ? GROUP BY 1, 2, 3, 4 ORDER BY entry LIMIT ?"
	// settledFactsSQL takes the log index and the number of a change, and the earlier deadline.
	settledFactsSQL = "SELECT c.reference AS pending_reference, c.actor AS placed_by, c.holder, " +
		"(SELECT e.memo FROM pending_entries e WHERE e.reference = c.reference " +
		"AND e.log_index = c.placed_index) AS memo, " +
		"nullif(c.placed_index, c.log_index) AS placed_index, c.state AS state_after, " +
		"?3 AS deadline_before, c.expires_at, " +
		"iif(c.scheduled, 'captured at its deadline', NULL) AS scheduled, c.error_code " +
		"FROM pending_changes c WHERE c.log_index = ?1 AND c.entry = ?2 LIMIT 1"
	settledPostingsSQL = "SELECT account, iif(side = 'D', 'debit', 'credit') AS side, " +
		"fixed(nullif(amount - delta, 0), currency) AS pending_before, " +
		"fixed(nullif(captured, 0), currency) AS captured, " +
		"fixed(nullif(released, 0), currency) AS released, " +
		"fixed(amount, currency) AS pending_after, currency " +
		"FROM pending_changes c WHERE log_index = ? AND entry = ? " +
		"ORDER BY c.side DESC, account, currency"
	// deadlinesSQL lists the deadlines of a pending entry after its last two changes up to a given
	// one, the later first.
	deadlinesSQL = "SELECT DISTINCT log_index, entry, expires_at FROM pending_changes " +
		"WHERE log_index >= ?1 AND placed_index = ?1 AND reference = ?2 AND log_index <= ?3 " +
		"AND (log_index < ?3 OR entry <= ?4) ORDER BY log_index DESC, entry DESC LIMIT 2"
)

// pending adds the entry's changes of pending entries.
func (e *entryPage) pending(v *visit) error {
	err := v.each(settledSQL, func(row []juno.Value) {
		e.Settled = append(e.Settled, &settled{
			place: row[0].Integer, name: pendingName{row[1].Text, row[2].Integer},
			event: row[3].Text, paid: row[4].Integer > 0,
		})
	}, juno.IndexValue(e.Index), juno.IntegerValue(postedMax+1))
	if len(e.Settled) > postedMax {
		e.Settled, e.AllSettled = e.Settled[:postedMax], v.Link("/sql", "sql",
			"SELECT * FROM pending_changes WHERE log_index = "+indexText(e.Index))
	}
	for i := 0; i < len(e.Settled) && err == nil; i++ {
		err = e.Settled[i].read(v, e.Index)
	}
	return err
}

// read reads a change that the log entry at an index has made.
func (s *settled) read(v *visit, index juno.Index) error {
	s.Summary = oneLine(s.name.reference) + " " + deeds[s.event] + " here, which moved no money."
	limited, err := v.limited()
	switch {
	case err != nil:
		return err
	case s.event == "captured" && limited && !s.paid:
		s.Summary = "This capture of " + oneLine(s.name.reference) +
			" had no effect on your accounts."
	case s.event == "captured":
		s.Summary = oneLine(s.name.reference) + " was captured here."
	}
	before, err := s.deadlineBefore(v, index)
	if err != nil {
		return err
	}
	at, place := juno.IndexValue(index), juno.IntegerValue(s.place)
	if s.Facts, err = v.facts(settledFactsSQL, at, place, before); err != nil {
		return err
	}
	if placed := juno.Index(s.name.index); placed != index {
		caller, err := v.caller(placed)
		if err = unlessRefused(err); err != nil {
			return err
		}
		for _, c := range caller {
			s.Facts = append(s.Facts, Fact{"Placed for the caller", c.Cell})
		}
	}
	s.Postings = Table{Caption: "Pending postings", Stack: true}
	_, err = v.table(&s.Postings, journal.PendingPostingsMax, settledPostingsSQL, at, place)
	return err
}

// deadlineBefore returns the deadline that the change has replaced, or NULL if it has replaced none
// or the earlier change is not retained.
func (s *settled) deadlineBefore(v *visit, index juno.Index) (juno.Value, error) {
	if s.event != "adjusted" {
		return juno.Value{}, nil
	}
	var deadlines []string
	err := v.each(deadlinesSQL, func(row []juno.Value) {
		deadlines = append(deadlines, row[2].Text)
	}, juno.IntegerValue(s.name.index), juno.TextValue(s.name.reference), juno.IndexValue(index),
		juno.IntegerValue(s.place))
	if len(deadlines) < 2 || deadlines[0] == deadlines[1] {
		return juno.Value{}, unlessRefused(err)
	}
	return juno.TextValue(cmp.Or(shortTime(deadlines[1]), "none")), err
}

// tags adds the tags that a journal command has set or removed on earlier entries. A command that
// was refused or replayed has no row in operations, and so no effects.
func (e *entryPage) tags(v *visit, command string) error {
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
		st := &c.Statements[i]
		// Annotate is the verb of the command Tag.
		if st.Verb != journal.Annotate || st.Target == nil {
			continue
		}
		// The target is named by its log index, or by its client, which defaults to the sender.
		client := Cell{Text: oneLine(cmp.Or(st.Target.Client, sender[0].Text))}
		if index := indexText(st.Entry.OfIndex); st.Entry.OfIndex != 0 {
			client = Cell{Text: "of entry " + index, Href: toEntry(v, index)}
		}
		value := Cell{Text: oneLine(st.Entry.Tags[0].Value), Class: classMemo}
		if value.Text == "" {
			value.Text, value.Badge = "removed", "plain"
		}
		e.Tags.Rows = append(e.Tags.Rows, []Cell{
			{Text: oneLine(st.Target.Reference)},
			client,
			{Text: oneLine(st.Entry.Tags[0].Key)},
			value,
		})
	}
	return nil
}
