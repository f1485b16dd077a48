package explorer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// atomicRules reports whether the ledger had juno.RulesAtomic at the entry that is shown. Only then
// can it have pending entries.
func (v *visit) atomicRules() (bool, error) { return v.hasRules(juno.RulesAtomic) }

// hasRules reports whether the ledger had at least a rules version at the entry that is shown.
// Genesis.Contracts is the version with which the ledger began.
func (v *visit) hasRules(version uint8) (bool, error) {
	if v.site.ledger.Genesis().Contracts >= version {
		return true, nil
	}
	row, err := v.one("SELECT 1 FROM settings WHERE name = 'rules_version' AND "+
		"CAST(value AS INTEGER) >= ?", juno.IntegerValue(int64(version)))
	return row != nil, err
}

// pendingPage lists pending entries with their postings, in the order of their references.
type pendingPage struct {
	report
	Tabs    []NavLink
	Entries []*pendingEntry
	Pager   Table
}

// pendingEntry is one pending entry of the list, formatted for the template. Holder is the client
// that may settle it. Placed and Ended link to log entries. Scheduled says that it is captured at
// its deadline instead of expiring.
type pendingEntry struct {
	Reference, Actor, Holder, Memo string
	State, Code                    string
	Placed, Ended, Deadline        Cell
	Scheduled                      bool
	Postings                       []pendingPosting

	name     pendingName
	postings int // their number, including those that are not shown
}

// More says how many postings are not shown, or returns "".
func (e *pendingEntry) More() string { return morePostings(e.postings - len(e.Postings)) }

type pendingPosting struct{ Account, Href, Side, Pending, Captured, Released, Currency string }

const (
	paramState = "state"
	// A list without paramState has the open entries; anyState asks for all.
	openState, anyState = "pending", "all"

	// pendingReferencesSQL has two format arguments: a table, and a WHERE clause on it as e.
	pendingReferencesSQL = "SELECT DISTINCT e.reference FROM %s e%s ORDER BY e.reference LIMIT ?3"

	samePending = "p.reference = e.reference AND p.log_index = e.log_index"
	// exactPendingColumns is the select list of the exact downloads.
	exactPendingColumns = "e.reference, e.log_index, e.actor, e.holder, e.memo, e.state,\n" +
		"  e.expires_at, e.scheduled, e.ended_index, p.account, p.side, p.currency,\n" +
		"  fixed(p.amount, p.currency) AS amount, fixed(p.captured, p.currency) AS captured,\n" +
		"  fixed(p.released, p.currency) AS released"
	// shownPendingColumns is the select list of the screen, which groups the rows by entry, and of
	// the files for spreadsheets.
	shownPendingColumns = "e.reference, e.log_index, e.actor AS placed_by, e.holder, e.memo, " +
		"e.state, e.error_code, e.expires_at, e.scheduled, e.ended_index, p.account, " +
		"CASE p.side WHEN 'D' THEN 'debit' WHEN 'C' THEN 'credit' END AS side, " +
		"iif(e.state = 'pending', fixed(p.amount, p.currency), NULL) AS pending, " +
		"fixed(nullif(p.captured, 0), p.currency) AS captured, " +
		"fixed(nullif(p.released, 0), p.currency) AS released, p.currency"
)

var pendingStates = []string{openState, "captured", "voided", "expired", anyState}

// pendingRows returns a statement with a row for each posting p of the pending entries e that meet
// some conditions.
func pendingRows(columns string, c conditions) string {
	return "SELECT " + columns + "\nFROM pending_entries e\n" +
		"LEFT JOIN pending_postings p ON " + samePending + c.where() +
		"\nORDER BY e.reference, e.log_index, p.side DESC, p.account, p.currency"
}

func buildPending(v *visit) (any, error) {
	state := cmp.Or(v.values.Get(paramState), openState)
	// Whoever looks for a reference wants its entry, even if that has ended.
	if !v.values.Has(paramState) && v.values.Get(paramReference) != "" {
		state = anyState
	}
	if !slices.Contains(pendingStates, state) {
		return nil, wrong("%s is not a state: choose one of %s", juno.Clean(state),
			strings.Join(pendingStates, ", "))
	}
	p := &pendingPage{}
	for _, s := range pendingStates {
		p.Tabs = append(p.Tabs, NavLink{capital(s), v.here(paramState, s), s == state})
	}
	params := []string{paramAccount, paramReference, paramText, paramRows}
	return p, p.run(v, params, func() (err error) {
		things := "pending entries"
		p.Subtitle = "In any state"
		if state != anyState {
			p.Subtitle = "In the state " + state
			things += " in the state " + state
		}
		if chosen := v.values.Get(paramState); chosen != "" && chosen != openState {
			p.Fields = append(p.Fields, filterField{Name: paramState, Type: "hidden", Value: state})
		}
		if p.Empty, err = p.none(v, things, "There are no "+things+"."); err != nil {
			return err
		}
		if has, err := v.atomicRules(); !has {
			return err
		}
		var c conditions
		if state != anyState {
			c.compare("e.state =", state)
		}
		c.compare("e.reference =", p.filter[paramReference])
		// c selects the pending entries. read first finds the references of one page, in table and
		// under the conditions search. With an account filter and no text filter it uses
		// pending_postings, which is indexed by account and also has the state and the reference.
		table, search := "pending_entries", slices.Clone(c)
		if account := p.filter[paramAccount]; account != "" {
			posts, err := v.posts("e.account", account)
			if err != nil {
				return err
			}
			table, search = "pending_postings", append(search, posts)
			c = append(c, "EXISTS (SELECT 1 FROM pending_postings p WHERE "+samePending+
				"\n    AND "+within("p.account", account)+")")
		}
		if text := p.filter[paramText]; text != "" {
			// Postings have no memo, so the search reads the entries.
			c = append(c, contains("e.memo", text))
			table, search = "pending_entries", slices.Clone(c)
		}
		err = p.offer(v, "pending", pendingRows(exactPendingColumns, c),
			&Table{whole: juno.Query{Text: pendingRows(shownPendingColumns, c)}})
		if err != nil || isFile(v.format) {
			return err
		}
		return p.readPage(v, table, search, c)
	})
}

// readPage reads the page that the address asks for; see read.
func (p *pendingPage) readPage(v *visit, table string, search, c conditions) (err error) {
	after := pendingName{reference: v.values.Get(paramAfter)}
	if after.reference != "" {
		in, err := entryNumber(v.values.Get(paramIn))
		if err != nil {
			return err
		}
		after.index = int64(in)
	}
	for size := v.size(listRows); len(p.Entries) < size; {
		count := min(size-len(p.Entries), entriesPerStatement)
		after, err = p.read(v, table, search, c, after, count)
		if err != nil || after.index == 0 {
			v.turn(&p.Pager)
			return err
		}
	}
	v.turn(&p.Pager, paramAfter, after.reference, paramIn, fmt.Sprint(after.index))
	return nil
}

// read adds up to count pending entries that c selects, beginning after a given one. If there are
// more, it returns the last one that it has added.
//
// The entries are listed by reference and log index, but are stored by reference and client, and
// several clients may use the same reference. To avoid sorting all of them, read first finds the
// references that they can have, in table under the conditions search.
func (p *pendingPage) read(
	v *visit, table string, search, c conditions, after pendingName, count int,
) (last pendingName, err error) {
	// The page continues after the reference ?1 and the log index ?2. later relies on another
	// condition to exclude the references before ?1.
	const later = "(e.reference > ?1 OR e.log_index > ?2)"
	search = append(search, "e.reference >= ?1", later)
	args := []juno.Value{
		juno.TextValue(after.reference), juno.IntegerValue(after.index),
		juno.IntegerValue(int64(count + 1)),
	}
	var references []string
	err = v.each(fmt.Sprintf(pendingReferencesSQL, table, search.where()),
		func(row []juno.Value) { references = append(references, quoted(row[0].Text)) }, args...)
	if err != nil || references == nil {
		return last, err
	}
	c = append(c, "e.reference IN ("+strings.Join(references, ", ")+")", later)
	var e *pendingEntry
	err = v.scan(pendingRows(shownPendingColumns, c), func(row []juno.Value) error {
		switch name := (pendingName{row[0].Text, row[1].Integer}); {
		case e != nil && e.name == name:
		case count == 0:
			last = e.name
			return nil
		default:
			e, count = newPendingEntry(v, name, row), count-1
			p.Entries = append(p.Entries, e)
		}
		return e.add(v, row[10:])
	}, args[:2]...)
	return last, err
}

// newPendingEntry returns the entry of a row of shownPendingColumns, without its postings.
func newPendingEntry(v *visit, name pendingName, row []juno.Value) *pendingEntry {
	return &pendingEntry{
		name: name, Reference: oneLine(row[0].Text), Placed: v.entryCell(&row[1]),
		Actor: oneLine(row[2].Text), Holder: oneLine(row[3].Text), Memo: oneLine(row[4].Text),
		State: row[5].Text, Code: row[6].Text,
		Deadline:  cellOf(&juno.Column{Kind: juno.Instant}, &row[7]),
		Scheduled: row[8].Integer != 0, Ended: v.entryCell(&row[9]),
	}
}

// pendingName identifies a pending entry without its client, which a limited reader may not see.
type pendingName struct {
	reference string
	index     int64 // the log entry that placed it
}

// add adds a posting, given as the last columns of shownPendingColumns. An entry without postings
// has one row in which these are NULL.
func (e *pendingEntry) add(v *visit, row []juno.Value) error {
	if row[0].Kind == juno.Null {
		return nil
	}
	e.postings++
	if e.postings > v.shownOfEntry(postingsShownMax) {
		v.needsPrintView = true
		return nil
	}
	line := pendingPosting{
		oneLine(row[0].Text), toAccount(v, row[0].Text), row[1].Text, grouped(row[2].Text),
		grouped(row[3].Text), grouped(row[4].Text), oneLine(row[5].Text),
	}
	e.Postings = append(e.Postings, line)
	return v.keep(cellBytes + len(line.Account) + len(line.Href))
}
