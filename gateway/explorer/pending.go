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
	More                           string // the number of postings that are not shown, as text
}

type pendingPosting struct{ Account, Href, Side, Pending, Captured, Released, Currency string }

const (
	paramState = "state"
	// A list without paramState has the open entries; anyState asks for all.
	openState, anyState = "pending", "all"

	// The next three statements have a WHERE clause on the table e as a format argument.
	// pendingReferencesSQL has the name of that table before it.
	pendingReferencesSQL = "SELECT DISTINCT e.reference FROM %s e%s ORDER BY e.reference LIMIT ?3"

	pendingEntriesSQL = "SELECT e.reference, e.log_index, e.actor, e.holder, e.memo, e.state, " +
		"e.error_code, e.ended_index, e.expires_at, e.scheduled FROM pending_entries e%s " +
		"ORDER BY e.reference, e.log_index LIMIT ?3"
	pendingExportSQL = "SELECT e.reference, e.log_index, e.actor, e.holder, e.memo, e.state,\n" +
		"  e.expires_at, e.scheduled, e.ended_index, p.account, p.side, p.currency,\n" +
		"  fixed(p.amount, p.currency) AS amount, fixed(p.captured, p.currency) AS captured,\n" +
		"  fixed(p.released, p.currency) AS released\nFROM pending_entries e\n" +
		"LEFT JOIN pending_postings p ON " + samePending + "%s\n" +
		"ORDER BY e.reference, e.log_index, p.side DESC, p.account, p.currency"
	// savedPendingSQL reads that statement for a file, with the headings of the screen.
	savedPendingSQL = "SELECT reference, log_index, actor AS placed_by, holder, memo, state, " +
		"expires_at, scheduled, ended_index, account, " +
		"iif(side = 'D', 'debit', 'credit') AS side, amount AS pending, captured, released, " +
		"currency FROM "
	samePending = "p.reference = e.reference AND p.log_index = e.log_index"

	// pendingPostingsSQL has the references and log indexes of pending entries as its format
	// argument, written as VALUES.
	pendingPostingsSQL = "WITH m(reference, log_index) AS (VALUES %s) " +
		"SELECT p.reference, p.log_index, p.account, p.side, fixed(p.amount, p.currency), " +
		"fixed(nullif(p.captured, 0), p.currency), fixed(nullif(p.released, 0), p.currency), " +
		"p.currency FROM m CROSS JOIN pending_postings p " +
		"WHERE p.reference = m.reference AND p.log_index = m.log_index " +
		"ORDER BY p.side DESC, p.account, p.currency"
)

var pendingStates = []string{openState, "captured", "voided", "expired", anyState}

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
		// The screen groups the postings by entry, and a file has a row for each.
		text := fmt.Sprintf(pendingExportSQL, c.where())
		postings := &Table{whole: juno.Query{Text: savedPendingSQL + "(" + text + ") r"}}
		err = p.offer(v, "pending", text, postings)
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
	var names []pendingName
	err = v.each(fmt.Sprintf(pendingEntriesSQL, c.where()), func(row []juno.Value) {
		if len(names) == count {
			last = names[count-1]
			return
		}
		names = append(names, pendingName{row[0].Text, row[1].Integer})
		p.Entries = append(p.Entries, &pendingEntry{
			Reference: oneLine(row[0].Text), Placed: v.entryCell(&row[1]),
			Actor: oneLine(row[2].Text), Holder: oneLine(row[3].Text), Memo: oneLine(row[4].Text),
			State: row[5].Text, Code: row[6].Text, Ended: v.entryCell(&row[7]),
			Deadline:  cellOf(&juno.Column{Kind: juno.Instant}, &row[8]),
			Scheduled: row[9].Integer != 0,
		})
	}, args...)
	if err != nil || names == nil {
		return last, err
	}
	return last, p.readPostings(v, names)
}

// pendingName identifies a pending entry without its client, which a limited reader may not see.
type pendingName struct {
	reference string
	index     int64 // the log entry that placed it
}

// readPostings adds the postings to the last of p.Entries, which names identifies in their order.
func (p *pendingPage) readPostings(v *visit, names []pendingName) error {
	values := make([]string, len(names))
	for i, name := range names {
		values[i] = fmt.Sprintf("(%s, %d)", quoted(name.reference), name.index)
	}
	counts := make([]int, len(names))
	text := fmt.Sprintf(pendingPostingsSQL, strings.Join(values, ", "))
	entries, most := p.Entries[len(p.Entries)-len(names):], v.shownOfEntry(postingsShownMax)
	return v.scan(text, func(row []juno.Value) error {
		i := slices.Index(names, pendingName{row[0].Text, row[1].Integer})
		if i < 0 {
			return nil
		}
		e := entries[i]
		counts[i]++
		if counts[i] > most {
			e.More, v.needsPrintView = counted(counts[i]-most, "more posting"), true
			return nil
		}
		line := pendingPosting{
			Account: oneLine(row[2].Text), Href: toAccount(v, row[2].Text), Side: "credit",
			Captured: grouped(row[5].Text), Released: grouped(row[6].Text),
			Currency: oneLine(row[7].Text),
		}
		if row[3].Text == "D" {
			line.Side = "debit"
		}
		if e.State == openState {
			line.Pending = grouped(row[4].Text)
		}
		e.Postings = append(e.Postings, line)
		return v.keep(cellBytes + len(line.Account) + len(line.Href))
	})
}
