package gateway

import (
	"context"
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
	"juno/internal/write/typed"
)

// These queries read only columns that never change once an entry is committed, so that a line of
// the feed has the same bytes whenever it is sent. That excludes reversed_by and tags set later.
// One log entry can hold several journal entries, and the column entry is their position in it,
// from 0.
const (
	feedJournalColumns = "SELECT log_index, entry, original_tags, date, reference, memo, " +
		"reverses_reference, captures_reference, captures_actor"
	feedJournal = feedJournalColumns + feedJournalRange
	// wholeJournal is for pending=all. Its two further columns are left out of the other forms,
	// because the client libraries refuse members that they have not asked for.
	wholeJournal = feedJournalColumns + ", nullif(reverses_actor, actor), forced" +
		feedJournalRange
	feedJournalRange = " FROM journal WHERE log_index >= ? AND log_index < ? " +
		"ORDER BY log_index, entry"
	feedPostings = "SELECT log_index, entry, account, iif(side = 'D', 'debit', 'credit'), " +
		"amount, currency FROM postings WHERE log_index >= ? AND log_index < ? " +
		"ORDER BY log_index, op"
)

// journalReader adds journal entries, pending entries and balances to the lines of a feed. It is
// called for the log entries in order, up to but excluding the entry to. Each cursor runs its query
// only at the first line that may need it, and then advances with the lines.
type journalReader struct {
	ledger Ledger
	rules  *typed.Rules
	to     juno.Index
	lineForm
	entries, postings, pending, changes, funds, callers cursor
	// callerless is set once the ledger is known to have had no callers before the entry to.
	callerless bool
}

// subject describes a log entry, and decides which JSON members its line may have.
type subject struct {
	index int64
	// day is the date of the commit.
	day string
	// kind and text describe the entry's command. They are empty unless it was applied.
	kind, text string
	// step is true for a no-op or the start of a term. Such an entry has no command, but pending
	// entries may have reached their deadline in it.
	step bool
	// limited is true if the reader's token has a scope. The command may then be hidden, so kind
	// and text do not show what the entry did.
	limited bool
}

// isJournal reports whether the entry is an applied command of the journal language, such as Post.
// Of the later verbs, only the one that can move money counts.
//
// Rules version 4 has added verbs such as Capture and Void to that language, of which only Capture
// moves money. Under earlier rules, a text that begins with one of them was a command of another
// language. So such a text counts only if the ledger has executed it as a Capture.
func (s *subject) isJournal() bool {
	return s.kind != "" && juno.CommandLanguage(s.text) == juno.LanguageJournal &&
		(!syntax.HasLaterVerb(s.text) || s.kind == journal.Capture.String())
}

// appendMembers appends the members "journal", "pending", "pending_changes" and "balances", as far
// as the form selects them and the entry has them. The conditions save the queries for entries that
// cannot have a member.
//
// Every form includes the journal entries of captures, so that no reader silently misses a payment.
func (j *journalReader) appendMembers(
	ctx context.Context, b []byte, s *subject,
) (_ []byte, err error) {
	// A step may capture scheduled payments, and a limited reader may not see the command. With
	// journal=all any applied command may have postings, and otherwise only a journal command is
	// shown with them.
	if s.step || s.limited || j.allJournal && s.kind != "" || s.isJournal() {
		b, err = j.appendJournal(ctx, b, s)
	}
	if err == nil && j.allJournal && s.mayChangePending() {
		b, err = j.appendPending(ctx, b, s.index)
	}
	if err == nil && j.allPending && (s.mayChangePending() || strings.Contains(s.text, "Capture")) {
		b, err = j.appendChanges(ctx, b, s.index)
	}
	if err == nil && j.balances {
		b, err = j.appendBalances(ctx, b, s.index)
	}
	return b, err
}

// cursor is a result whose first column is a log index, with its current row.
type cursor struct {
	rows juno.Rows
	row  []juno.Value
	to   juno.Index // the first log entry that the query leaves out
}

func (c *cursor) next() { c.row, _ = c.rows.Next() }

// at skips the rows before a log index, and reports whether the current row has that index.
func (c *cursor) at(index int64) bool {
	for c.row != nil && c.row[0].Integer < index {
		c.next()
	}
	return c.row != nil && c.row[0].Integer == index
}

// open runs the query of a cursor for the log entries in [from, j.to), unless it is already open.
func (j *journalReader) open(ctx context.Context, c *cursor, text string, from int64) error {
	return j.openUpTo(ctx, c, text, from, j.to)
}

// openUpTo is open for the log entries in [from, to).
func (j *journalReader) openUpTo(
	ctx context.Context, c *cursor, text string, from int64, to juno.Index,
) error {
	if c.rows != nil {
		return nil
	}
	args := juno.Args(juno.IndexValue(juno.Index(from)), juno.IndexValue(to))
	rows, err := j.ledger.Query(ctx, juno.Query{Text: text, Args: args, At: j.to - 1})
	if err == nil {
		c.rows, c.to = rows, to
		c.next()
	}
	return err
}

func (j *journalReader) close() {
	all := []cursor{j.entries, j.postings, j.pending, j.changes, j.funds, j.callers}
	for _, c := range all {
		if c.rows != nil {
			c.rows.Close()
		}
	}
}

// appendJournal appends the member "journal" of an entry, unless it posted nothing.
func (j *journalReader) appendJournal(
	ctx context.Context, b []byte, s *subject,
) (_ []byte, err error) {
	index, entries := s.index, feedJournal
	if j.allPending {
		entries = wholeJournal
	}
	if err := j.open(ctx, &j.entries, entries, index); err != nil {
		return b, err
	}
	if err := j.open(ctx, &j.postings, feedPostings, index); err != nil {
		return b, err
	}
	// before is the text that opens the next journal entry, and after closes the list if there is
	// one.
	before, after := `,"journal":[{`, ""
	// The form without journal=all lists the postings of a refund as written, unless the reader is
	// limited; see appendWritten.
	var written []journal.Statement
	if !j.allJournal && !s.limited {
		written = s.reversals()
	}
	for ; j.entries.at(index); j.entries.next() {
		e := j.entries.row
		b = append(j.appendHeader(append(b, before...), e, s), `,"postings":[`...)
		if place := e[1].Integer; place < int64(len(written)) && listsRefund(&written[place]) {
			b = appendWritten(b, written[place].Entry.Postings)
		} else {
			b = j.appendPostings(b, index, place)
		}
		b, before, after = append(b, "]}"...), ",{", "]"
	}
	return append(b, after...), errors.Join(j.entries.err(), j.postings.err())
}

// headerFields names the columns of the journal queries from the fourth one on, except forced. Only
// wholeJournal has the last of them.
var headerFields = []string{
	"date", "reference", "memo", "reverses", "captures", "captures_actor", "reverses_actor",
}

// appendHeader appends the members of a journal entry other than its postings. e is its row, in
// which e[2] has the tags as JSON, and e[3] the date.
func (j *journalReader) appendHeader(b []byte, e []juno.Value, s *subject) []byte {
	// A scheduled payment has a date of its own, which only pending=all gives. The other forms have
	// the day of the commit, as docs/reference/HTTP.md says and the client libraries verify.
	if s.step && !j.allPending {
		e = slices.Clone(e)
		e[3] = juno.TextValue(s.day)
	}
	b = appendFields(b, e[3:], headerFields[:min(len(headerFields), len(e[3:]))]...)
	// With allPending the query is wholeJournal, whose last column says whether the entry was
	// forced.
	if j.allPending && e[len(e)-1].Integer != 0 {
		b = append(b, `,"force":true`...)
	}
	if e[2].Kind != juno.Null {
		b = append(append(b, `,"tags":`...), e[2].Text...)
	}
	return b
}

// err returns why the rows ended early.
func (c *cursor) err() error {
	if c.row != nil {
		return nil
	}
	return c.rows.Err()
}

// appendPostings appends the postings of one journal entry, whose position in its log entry is
// entry. It skips the rows of earlier ones that appendWritten has replaced.
func (j *journalReader) appendPostings(b []byte, index, entry int64) []byte {
	before := "{"
	for p := &j.postings; p.at(index) && p.row[1].Integer <= entry; p.next() {
		if p.row[1].Integer == entry {
			b = appendFields(append(b, before...), p.row[2:], postingFields...)
			b, before = append(b, '}'), ",{"
		}
	}
	return b
}

var postingFields = []string{"account", "side", "amount", "currency"}

// reversals returns the statements of the command if one of them may list the postings of a refund,
// and otherwise nil. The search for two words saves parsing most commands.
func (s *subject) reversals() []journal.Statement {
	if !strings.Contains(s.text, journal.Reverse.String()) || !strings.Contains(s.text, "debit") {
		return nil
	}
	c, failed := journal.Parse(s.text)
	if failed != nil {
		return nil
	}
	return c.Statements
}

// listsRefund reports whether a statement is a refund that names its own postings: a Reverse of a
// part of a journal entry.
func listsRefund(st *journal.Statement) bool {
	return st.Verb == journal.Reverse && len(st.Entry.Postings) > 0
}

// appendWritten appends postings as the command's text lists them. Rules version 4 sums and
// reorders the postings of a refund, but a feed whose stored cursor lacks journal=all must get the
// same bytes when it sends a message again.
func appendWritten(b []byte, postings []journal.Posting) []byte {
	before := "{"
	for _, p := range postings {
		side := "credit"
		if p.Debit {
			side = "debit"
		}
		b = appendFields(append(b, before...), []juno.Value{
			juno.TextValue(p.Account), juno.TextValue(side), juno.TextValue(p.Amount.String()),
			juno.TextValue(p.Currency),
		}, postingFields...)
		b, before = append(b, '}'), ",{"
	}
	return b
}
