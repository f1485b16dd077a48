package gateway

import (
	"context"
	"errors"
	"strings"

	"juno"
)

// What is read here never changes once an entry is committed, so that a line of the feed has the
// same bytes whenever it is sent. That leaves reversed_by and later tags out.
const (
	feedJournal = "SELECT log_index, entry, original_tags, date, reference, memo, " +
		"reverses_reference, captures_reference, captures_actor" + feedJournalRange
	// releasedJournal is for the nodes of releases without pending entries and the verb Tag.
	releasedJournal = "SELECT log_index, entry, tags, date, reference, memo, " +
		"reverses_reference, NULL, NULL" + feedJournalRange
	feedJournalRange = " FROM journal WHERE log_index >= ? AND log_index < ? " +
		"ORDER BY log_index, entry"
	feedPostings = "SELECT log_index, entry, account, iif(side = 'D', 'debit', 'credit'), " +
		"amount, currency FROM postings WHERE log_index >= ? AND log_index < ? " +
		"ORDER BY log_index, op"
)

// journalReader adds journal entries to the lines of a feed, in order of the log up to entry to. It
// runs no query before the first line that may have them.
type journalReader struct {
	ledger            Ledger
	to                juno.Index
	entries, postings cursor
	released          bool // the nodes have refused feedJournal
}

// cursor is a result whose first column is a log index, with its current row.
type cursor struct {
	rows juno.Rows
	row  []juno.Value
}

func (c *cursor) next() { c.row, _ = c.rows.Next() }

// at skips the rows before a log index, and reports whether the current row has that index.
func (c *cursor) at(index int64) bool {
	for c.row != nil && c.row[0].Integer < index {
		c.next()
	}
	return c.row != nil && c.row[0].Integer == index
}

func (j *journalReader) open(ctx context.Context, c *cursor, text string, from int64) error {
	if c.rows != nil {
		return nil
	}
	args := juno.Args(juno.IndexValue(juno.Index(from)), juno.IndexValue(j.to))
	rows, err := j.ledger.Query(ctx, juno.Query{Text: text, Args: args, At: j.to - 1})
	if err == nil {
		c.rows = rows
		c.next()
	}
	return err
}

func (j *journalReader) close() {
	for _, rows := range []juno.Rows{j.entries.rows, j.postings.rows} {
		if rows != nil {
			rows.Close()
		}
	}
}

// appendMember appends the member "journal" of the command at a log index, unless it posted
// nothing. unsigned says that the entry has no command, and may have captured a scheduled payment.
func (j *journalReader) appendMember(
	ctx context.Context, b []byte, index int64, unsigned bool,
) (_ []byte, err error) {
	if !j.released {
		err = j.open(ctx, &j.entries, feedJournal, index)
		refusal, refused := errors.AsType[*juno.QueryError](err)
		j.released = refused && strings.Contains(refusal.Message, "no such")
	}
	if j.released && unsigned {
		return b, nil
	}
	if j.released {
		err = j.open(ctx, &j.entries, releasedJournal, index)
	}
	if err != nil {
		return b, err
	}
	if err := j.open(ctx, &j.postings, feedPostings, index); err != nil {
		return b, err
	}
	before, after := `,"journal":[{`, ""
	for ; j.entries.at(index); j.entries.next() {
		e := j.entries.row
		b = appendFields(append(b, before...), e[3:], "date", "reference", "memo", "reverses",
			"captures", "captures_actor")
		if e[2].Kind != juno.Null {
			b = append(append(b, `,"tags":`...), e[2].Text...)
		}
		b = append(j.appendPostings(append(b, `,"postings":[`...), index, e[1].Integer), "]}"...)
		before, after = ",{", "]"
	}
	return append(b, after...), errors.Join(j.entries.err(), j.postings.err())
}

// err returns why the rows ended early.
func (c *cursor) err() error {
	if c.row != nil {
		return nil
	}
	return c.rows.Err()
}

func (j *journalReader) appendPostings(b []byte, index, entry int64) []byte {
	before := "{"
	for p := &j.postings; p.at(index) && p.row[1].Integer == entry; p.next() {
		b = appendFields(append(b, before...), p.row[2:], "account", "side", "amount", "currency")
		b, before = append(b, '}'), ",{"
	}
	return b
}
