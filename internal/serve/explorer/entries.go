package explorer

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
)

// entriesSQL lists the entries from the newest to the oldest, each with its command if it has one.
// A new leader begins its term with a term-start entry; the second parameter says whether to
// include such entries if they did nothing, and the last whether the reader is limited. The format
// arguments are dueSQL, the column l.description and callerSQL, or what stands in for them. The
// body of a change of keys is only a client's name, so its description comes first.
const entriesSQL = "SELECT l.log_index, l.committed_at, c.client, %[3]s AS caller, " +
	"c.cosigners, coalesce(iif(l.kind = 'key', %[2]s, NULL), c.body, %[2]s, " +
	"'deadline' || nullif(%[1]s, ''), " +
	"iif(?4 AND l.kind = 'command', 'hidden from you', l.kind)) AS body, " +
	statusSQL + " AS status " +
	"FROM log l LEFT JOIN commands c ON c.log_index = l.log_index " +
	"WHERE l.log_index < ?1 AND (l.kind <> 'term-start' OR ?2 OR %[1]s <> '') " +
	"ORDER BY l.log_index DESC LIMIT ?3"

// callerSQL is the caller of the log entry l.
const callerSQL = "(SELECT k.caller FROM callers k WHERE k.log_index = l.log_index)"

// statusSQL is the outcome of the command c. A replay repeats a reference, and moves nothing.
const statusSQL = "coalesce(c.error_code, " +
	"iif(substr(c.result, 1, 16) = 'replay of entry ', 'replay', c.status))"

// dueSQL describes the pending entries that the log entry l has captured or expired at their
// deadline, as in ": captured rent-03". Deadlines take effect in entries without a command. For any
// other entry the result is the empty text.
// It serves a reader who gets no description of the entry.
const dueSQL = "coalesce(CASE WHEN l.kind IN ('noop', 'term-start') THEN coalesce(" +
	"(SELECT ': captured ' || j.reference FROM journal j WHERE j.log_index = l.log_index), " +
	"(SELECT ': expired ' || iif(count(*) > 1, count(*) || ' pending entries', min(o.name)) " +
	"FROM operations o WHERE o.log_index = l.log_index)) END, '')"

// entries fills t with at most count entries before an index, newest first. idle includes the
// term-start entries that did nothing.
func (v *visit) entries(t *Table, before juno.Index, count int, idle bool) error {
	t.Stack = true
	atomic, err := v.atomicRules()
	if err != nil {
		return err
	}
	limited, err := v.limited()
	if err != nil {
		return err
	}
	due := "''"
	if atomic {
		due = dueSQL
	}
	called, err := v.hasRules(juno.RulesShares)
	if err != nil {
		return err
	}
	caller := "NULL"
	if called {
		caller = callerSQL
	}
	read := func(description string) error {
		_, err := v.table(t, count, fmt.Sprintf(entriesSQL, due, description, caller),
			juno.IndexValue(before), juno.BooleanValue(idle), juno.IntegerValue(int64(count)),
			juno.BooleanValue(limited))
		return err
	}
	if err = read("l.description"); err != nil && unlessRefused(err) == nil {
		t.Columns, t.Rows = nil, nil
		err = read("NULL") // the nodes' release may lack that column
	}
	// The rest of the page, such as the overview, needs no history.
	if q, ok := errors.AsType[*juno.QueryError](err); ok && q.Code == query.StateNotHeld {
		t.Columns, t.Rows, t.Empty = nil, nil, "No entry can be listed: "+q.Message+"; "+
			query.ArchiveHint+"."
		return nil
	}
	return err
}

func buildEntries(v *visit) (any, error) {
	before := v.At + 1
	if text := v.values.Get(paramBefore); text != "" {
		n, err := entryNumber(text)
		if err != nil {
			return nil, err
		}
		before = min(n, before)
	}
	l := &Table{Caption: "Entries, the newest first"}
	if !v.Past && before > v.At && v.Packed() == "" {
		l.Follows = v.At
	}
	// This list includes every entry, so the links to other pages can be computed from the indexes.
	if err := v.entries(l, before, listRows, true); err != nil {
		return nil, err
	}
	if before <= v.At {
		l.Newer = v.here()
		if newer := before + listRows; newer <= v.At {
			l.First, l.Newer = l.Newer, v.here(paramBefore, indexText(newer))
		}
	}
	if before > listRows+1 {
		l.Older = v.here(paramBefore, indexText(before-listRows))
	}
	return l, nil
}

func indexText(i juno.Index) string { return strconv.FormatUint(uint64(i), 10) }

// Fact is a named value, such as the client of a command.
type Fact struct {
	Name string
	Cell
}

// entryPage is the data of the page of one log entry.
type entryPage struct {
	Index       juno.Index
	Newer       string
	Older       string
	Later       string // leads to the entry if it comes after the point in time that is shown
	Status      Cell
	Description string // of an entry without a command
	Body        string // the text of the command, as its client signed it
	Hidden      bool   // the entry has a command that the reader may not see
	Command     []Fact
	Log         []Fact
	Posted      []posted // the journal entries that it has posted
	AllPostings string   // a link to all of them, if some are not shown
	Settled     []*settled
	AllSettled  string    // a link to all of them, if some are not shown
	Tags        Table     // the tags that a Tag command has set or removed
	Payments    []NavLink // choose the payment of Life, if the entry concerns several
	Life        Table     // the history of a payment
	Transfers   Table
	Changes     Table
	Signatures  Table
	Receipt     string
	// Proof has the query receipt of Description, which the page Verify can show in full.
	Proof *exportLinks
}

// Heading returns the title of the page.
func (e *entryPage) Heading() string { return "Entry " + indexText(e.Index) }

// These statements read one log entry each, and none scans the log.
const (
	entryLogSQL = "SELECT committed_at, kind, term, leader, bytes, hash, prev_hash, " +
		"payload_hash FROM log WHERE log_index = ?"
	entryCommandSQL = "SELECT iif(error_code IS NULL, " + statusSQL + ", status) AS status, " +
		"client, cosigners, key_id, request_id, kind, error_code, result, cost FROM commands c " +
		"WHERE log_index = ?"
	entryTransfersSQL = "SELECT memo, source, target, " +
		"fixed(amount, currency) AS amount, currency, kind FROM transfers " +
		"WHERE log_index = ? ORDER BY op"
	entryDiffsSQL  = "SELECT item, before, after FROM diffs WHERE log_index = ?"
	entryProofsSQL = "SELECT node, key_id, covers_from, log_index AS covers_to, signed_hash " +
		"FROM proofs WHERE covers_from <= ? AND log_index >= ? ORDER BY log_index"
)

// partsMax is how many rows a page has of a table that is usually short, such as the transfers of
// one entry, or the keys.
const partsMax = 200

func buildEntry(v *visit) (any, error) {
	index, err := entryNumber(v.index)
	if err != nil {
		return nil, err
	}
	switch last := v.Newest.Index; {
	case index > last:
		return nil, missing("entry " + indexText(index) + " (the last is " + indexText(last) + ")")
	case index > v.At:
		return &entryPage{Index: index, Later: v.here(paramAt, indexText(index))}, nil
	}
	return v.entry(index)
}

// entry returns the page of an entry that is not after the point in time that is shown.
func (v *visit) entry(index juno.Index) (_ *entryPage, err error) {
	at := juno.IndexValue(index)
	e := &entryPage{
		Index: index, Receipt: v.Prefix + "/v1/entries/" + indexText(index) + "/receipt",
		Transfers:  Table{Caption: "Transfers", Stack: true},
		Changes:    Table{Caption: "Changes of the state"},
		Signatures: Table{Caption: "Signatures of nodes", Stack: true},
	}
	if index > 1 {
		e.Older = v.Link("/entries/" + indexText(index-1))
	}
	if index < v.At {
		e.Newer = v.Link("/entries/" + indexText(index+1))
	}
	if e.Log, err = v.facts(entryLogSQL, at); err != nil {
		return nil, err
	}
	if e.Command, err = v.facts(entryCommandSQL, at); err != nil {
		return nil, err
	}
	command := ""
	if len(e.Command) > 0 { // the text and the status are shown above the other facts
		e.Status, e.Command = e.Command[0].Cell, e.Command[1:]
		if e.Command, err = v.withCaller(e.Command, index); err != nil {
			return nil, err
		}
		body, err := v.one("SELECT body FROM commands WHERE log_index = ?", at)
		if err != nil {
			return nil, err
		}
		if body != nil {
			command, e.Body = body[0].Text, cleanLines(body[0].Text)
		}
	}
	// An entry without a visible command can have postings too: a scheduled payment has no command,
	// and a limited reader does not see the commands of other clients.
	if e.Command == nil || juno.CommandLanguage(command) == juno.LanguageJournal {
		if err := e.books(v, command); err != nil {
			return nil, err
		}
	}
	if err := e.describe(v); err != nil {
		return nil, err
	}
	// The postings of journal entries say the same as their transfers.
	if e.Posted == nil {
		if err := v.paged(&e.Transfers, partsMax, entryTransfersSQL, at); err != nil {
			return nil, err
		}
	}
	if err := v.paged(&e.Changes, partsMax, entryDiffsSQL, at); err != nil {
		return nil, err
	}
	err = v.paged(&e.Signatures, partsMax, entryProofsSQL, at, at)
	// A limited reader may not read the signatures, which is no error of the page. Such a reader is
	// offered a receipt only for a command that it can see.
	if errors.Is(err, scope.ErrForbidden) {
		if e.Command == nil {
			isCommand := func(f Fact) bool { return f.Name == "Kind" && f.Text == "command" }
			e.Receipt, e.Hidden = "", slices.ContainsFunc(e.Log, isCommand)
		}
		return e, nil
	}
	return e, err
}

// describe adds the description of an entry without a command, after its pending entries.
func (e *entryPage) describe(v *visit) error {
	if e.Command != nil {
		return nil
	}
	q := juno.Query{Text: "SELECT description FROM log WHERE log_index = " + indexText(e.Index)}
	row, err := firstRow(v.start(q))
	if row == nil || row[0].Text == "" {
		return unlessRefused(err) // the nodes' release may lack that column
	}
	e.Description = juno.Clean(row[0].Text)
	e.Proof, err = v.export("entry-"+indexText(e.Index), q)
	return err
}

// books adds the entry's effects on the journal and on pending entries. command is the text of the
// entry's command, or "" if the reader sees none.
func (e *entryPage) books(v *visit, command string) error {
	atomic, err := v.atomicRules()
	if err == nil {
		err = e.journal(v, atomic)
	}
	if err != nil || !atomic {
		return err
	}
	if err := e.pending(v); err != nil {
		return err
	}
	if command != "" {
		if err := e.tags(v, command); err != nil {
			return err
		}
	}
	return e.life(v)
}

// facts returns the columns of a statement's first row, except the ones that are NULL or empty.
func (v *visit) facts(text string, args ...juno.Value) ([]Fact, error) {
	t := Table{}
	if _, err := v.table(&t, 1, text, args...); err != nil || len(t.Rows) == 0 {
		return nil, err
	}
	var all []Fact
	for i, c := range t.Rows[0] {
		if c.Text != "" {
			all = append(all, Fact{t.Columns[i].Text, c})
		}
	}
	return all, nil
}
