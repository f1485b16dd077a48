package explorer

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// journalPage lists journal entries with their postings, the latest in the log or by date first.
type journalPage struct {
	report
	Entries []*journalEntry
	Pager   Table
}

// journalEntry is one journal entry of the list, formatted for the template. Captures links to the
// pending entry that it captured. Forced says that it was posted even if its payers were blocked or
// fell below their floors.
type journalEntry struct {
	Index                        int64
	Href                         string
	Date, Reference, Memo, Actor string
	Tags                         []NavLink
	Reverses, ReversedBy         Cell
	Partial                      bool   // it reverses only a part
	Refunded                     string // the amount that was reversed, if that is only a part
	Captures                     Cell
	Forced                       bool
	Postings                     []posting
	More                         string // the number of postings that are not shown, as text
}

type posting struct{ Account, Href, Debit, Credit, Currency string }

const (
	// These limit the postings and tags that a list shows of one journal entry. The page of its log
	// entry shows more.
	postingsShownMax, tagsShownMax = 12, 6

	// The format argument of both statements is the positions of the journal entries, as VALUES.
	// shownEntriesSQL has a second one, with four more columns.
	shownEntriesSQL = "WITH m(log_index, entry) AS (VALUES %s) " +
		"SELECT j.log_index, j.entry, j.date, j.reference, j.memo, j.actor, j.tags, j.reverses, " +
		"j.reversed_by, %s FROM m JOIN journal j ON j.log_index = m.log_index AND " +
		"j.entry = m.entry ORDER BY j.log_index DESC, j.entry DESC"
	shownPostingsSQL = "WITH m(log_index, entry) AS (VALUES %s) " +
		"SELECT * FROM (SELECT p.log_index, p.entry, p.account, p.side, " +
		"fixed(p.amount, p.currency) AS amount, p.currency, " +
		"count(*) OVER (PARTITION BY p.log_index, p.entry) AS postings, " +
		"row_number() OVER (PARTITION BY p.log_index, p.entry ORDER BY p.op, p.side DESC) AS n " +
		"FROM m JOIN postings p ON p.log_index = m.log_index AND p.entry = m.entry) r " +
		"WHERE n <= ? ORDER BY n"
	// journalSQL is the statement of the downloads, with a row for each posting. It has three
	// format arguments: the alias of the scanned table, the FROM and WHERE clauses of the matching
	// entries, and optional leading terms of ORDER BY.
	journalSQL = "SELECT e.log_index, e.entry, e.date, e.reference, e.memo, e.tags, l.account,\n" +
		"  iif(l.side = 'D', fixed(l.amount, l.currency), NULL) AS debit,\n" +
		"  iif(l.side = 'C', fixed(l.amount, l.currency), NULL) AS credit, l.currency, e.actor\n" +
		"FROM (SELECT DISTINCT %[1]s.log_index, %[1]s.entry %[2]s) m\n" +
		"JOIN journal e ON e.log_index = m.log_index AND e.entry = m.entry\n" +
		"LEFT JOIN postings l ON l.log_index = m.log_index AND l.entry = m.entry\n" +
		"ORDER BY %[3]se.log_index DESC, e.entry DESC, l.op, l.side DESC"
)

func buildJournal(v *visit) (any, error) {
	before, err := v.before("position of a journal entry")
	if err != nil {
		return nil, err
	}
	p := &journalPage{}
	params := []string{
		paramAccount, paramFrom, paramTo, paramText, paramCurrency, paramMin, paramMax,
		paramReference, paramTag, paramOrder,
	}
	return p, p.run(v, params, func() error {
		m, err := v.matching(p.filter)
		if err != nil {
			return err
		}
		order := ""
		if m.date != "" {
			order = "e.date DESC, "
		}
		p.Export, err = v.export("journal",
			juno.Query{Text: fmt.Sprintf(journalSQL, m.alias, m.from(), order)})
		if err != nil {
			return err
		}
		places, err := m.places(v, before, &p.Pager)
		if err != nil || len(places) == 0 {
			return err
		}
		// read returns the entries in the order of the log, so a list by date is sorted again.
		if err = p.read(v, places); order != "" {
			slices.SortStableFunc(p.Entries, func(a, b *journalEntry) int {
				return strings.Compare(b.Date, a.Date)
			})
		}
		return err
	})
}

// match selects journal entries by the rows of one table.
type match struct {
	table, alias string
	conditions   conditions
	join         string // a join with the table that has the date, if this one lacks it
	date         string // the accounting date, if the entries are listed in its order
}

// matching returns the entries that a filter selects. One posting must satisfy the account, the
// amount and the currency together. The table whose index helps most is scanned, and the others are
// looked up for each of its rows.
func (v *visit) matching(f filter) (*match, error) {
	postings := &match{table: "postings", alias: "p"}
	tags := &match{table: "journal_tags", alias: "g"}
	entries := &match{table: "journal", alias: "j"}
	if account := f[paramAccount]; account != "" {
		condition, err := v.posts("p.account", account)
		if err != nil {
			return nil, err
		}
		postings.conditions = append(postings.conditions, condition)
	}
	postings.conditions.amounts("p", f)
	if key, value, hasValue := strings.Cut(f[paramTag], "="); f[paramTag] != "" {
		tags.conditions = append(tags.conditions, "g.key = "+quoted(key))
		if hasValue {
			tags.conditions = append(tags.conditions, "g.value = "+quoted(value))
		}
	}
	if text := f[paramText]; text != "" {
		entries.conditions = append(entries.conditions, "("+contains("j.memo", text)+
			" OR "+mayBeTagged(text)+" AND EXISTS (SELECT 1 FROM journal_tags t\n    WHERE "+
			"t.log_index = j.log_index AND t.entry = j.entry AND "+contains("t.value", text)+"))")
	}
	// dated is the table that gets the conditions on the date and the reference; journal_tags has
	// neither. A reference is the most selective filter, and is looked up in the journal.
	scanned, dated := entries, entries
	switch {
	case f[paramReference] != "":
	case len(tags.conditions) > 0:
		scanned = tags
	case len(postings.conditions) > 0:
		scanned, dated = postings, postings
	}
	dated.conditions.entries(dated.alias, f)
	for _, m := range []*match{entries, postings, tags} {
		if m != scanned && len(m.conditions) > 0 {
			scanned.conditions = append(scanned.conditions, "EXISTS (SELECT 1 "+m.from(fmt.Sprintf(
				"%[1]s.log_index = %[2]s.log_index AND %[1]s.entry = %[2]s.entry", m.alias,
				scanned.alias))+")")
		}
	}
	if f[paramOrder] != "" {
		scanned.orderByDate()
	}
	return scanned, nil
}

// orderByDate makes the list follow the accounting date. Tags have no date, and need a join.
func (m *match) orderByDate() {
	m.date = m.alias + ".date"
	if m.table == "journal_tags" {
		m.join = " JOIN journal d ON d.log_index = g.log_index AND d.entry = g.entry"
		m.date = "d.date"
	}
}

// mayBeTagged returns a cheap condition on the JSON of an entry's tags, which holds whenever a
// tag's value contains a text. Only the entries that pass it are looked up in journal_tags. It
// searches for the longest part of the text that JSON does not escape.
func mayBeTagged(text string) string {
	parts := strings.FieldsFunc(text, func(r rune) bool { return r < ' ' || r == '"' || r == '\\' })
	if len(parts) == 0 {
		return "j.tags IS NOT NULL"
	}
	longest := slices.MaxFunc(parts, func(a, b string) int { return len(a) - len(b) })
	return contains("j.tags", longest)
}

// from returns the FROM and WHERE clauses, with further conditions.
func (m *match) from(further ...string) string {
	return "FROM " + m.table + " " + m.alias + m.join + slices.Concat(m.conditions, further).where()
}

// places returns the positions of one page of entries before a given position, and sets the links
// of the pager. No table is stored in the full order of the list. To avoid sorting all entries, it
// runs two statements. The first finds the lowest value of the first sort key, the date or the log
// index, that the page can reach. The second sorts only the entries from that value on.
func (m *match) places(v *visit, before place, pager *Table) ([]place, error) {
	index, entry := m.alias+".log_index", m.alias+".entry"
	keys, order := index+", "+entry, index+" DESC, "+entry+" DESC"
	// first is the first sort key, and start is its value at the position before.
	first, start := index, juno.IndexValue(before.index)
	if m.date != "" {
		day, err := v.dateOf(before)
		if err != nil {
			return nil, err
		}
		first, start = m.date, juno.TextValue(day)
		keys, order = keys+", "+first, first+" DESC, "+order
	}
	// A page needs listRows+1 entries, and each distinct value has at least one. One more value is
	// read, because all entries with the starting value may be on earlier pages.
	const values = listRows + 2
	var reach Table
	_, err := v.table(&reach, values, "SELECT DISTINCT "+first+" "+m.from(first+" <= ?1")+
		" ORDER BY "+first+" DESC LIMIT ?2", start, juno.IntegerValue(values))
	if pager.Lacks = reach.Lacks; before.index <= v.At {
		pager.Newer = v.here()
	}
	if err != nil || len(reach.Rows) == 0 {
		return nil, err
	}
	if m.table == "postings" { // DISTINCT costs memory, and only postings repeat an entry
		keys = "DISTINCT " + keys
	}
	// ?1 and ?2 are an upper and a lower bound of the first sort key on the page. Among the entries
	// with the value ?1, only those before the position (?3, ?4) belong to it.
	from := m.from(fmt.Sprintf("%[1]s <= ?1 AND %[1]s >= ?2 AND "+
		"(%[1]s < ?1 OR %[2]s < ?3 OR %[2]s = ?3 AND %[3]s < ?4)", first, index, entry))
	var all []place
	err = v.each("SELECT "+keys+" "+from+" ORDER BY "+order+" LIMIT ?5", func(row []juno.Value) {
		all = append(all, placeOf(row))
	}, start, reach.last[0], juno.IndexValue(before.index), juno.IntegerValue(before.number),
		juno.IntegerValue(listRows+1))
	if len(all) > listRows {
		all = all[:listRows]
		pager.Older = v.here(paramBefore, all[listRows-1].String())
	}
	return all, err
}

// dateOf returns the accounting date of the journal entry at a position. For a position after the
// log entry that is shown, it returns lastDate.
func (v *visit) dateOf(at place) (string, error) {
	if at.index > v.At {
		return lastDate, nil
	}
	row, err := v.one("SELECT date FROM journal WHERE log_index = ? AND entry = ?",
		juno.IndexValue(at.index), juno.IntegerValue(at.number))
	if row == nil {
		return "", cmp.Or(err, wrong("%s is not the position of a journal entry", at))
	}
	return row[0].Text, nil
}

func placeOf(row []juno.Value) place { return place{juno.Index(row[0].Integer), row[1].Integer} }

// read reads the journal entries at the given positions.
func (p *journalPage) read(v *visit, places []place) error {
	values := make([]string, len(places))
	for i, at := range places {
		values[i] = fmt.Sprintf("(%d, %d)", at.index, at.number)
	}
	list, byPlace := strings.Join(values, ", "), map[place]*journalEntry{}
	postings := fmt.Sprintf(shownPostingsSQL, list)
	v.prefetch(postings, juno.IntegerValue(postingsShownMax))
	atomic, err := v.atomicRules()
	if err != nil {
		return err
	}
	// Under older rules, NULLs stand in for the columns 9 to 11, which need juno.RulesAtomic.
	further := "NULL, NULL, NULL"
	if atomic {
		further = reversesPart + ", " + refundedSoFar + ", j.captures_reference"
	}
	err = v.each(fmt.Sprintf(shownEntriesSQL, list, further+", j.forced"), func(row []juno.Value) {
		e := &journalEntry{
			Index: row[0].Integer, Href: toEntry(v, plain(&row[0])), Date: row[2].Text,
			Reference: oneLine(row[3].Text), Memo: oneLine(row[4].Text),
			Actor: oneLine(row[5].Text), Tags: v.tags(row[6].Text),
			Reverses: v.entryCell(&row[7]), ReversedBy: v.entryCell(&row[8]),
			Partial: row[9].Integer != 0, Refunded: grouped(row[10].Text),
			Captures: Cell{Text: oneLine(row[11].Text), Href: toPending(v, row[11].Text)},
			Forced:   row[12].Integer != 0,
		}
		byPlace[placeOf(row)], p.Entries = e, append(p.Entries, e)
	})
	if err != nil {
		return err
	}
	return v.each(postings, func(row []juno.Value) {
		e := byPlace[placeOf(row)]
		if e == nil {
			return
		}
		line := posting{
			Account: oneLine(row[2].Text), Href: v.dated("/statement", paramAccount, row[2].Text),
			Credit: grouped(row[4].Text), Currency: oneLine(row[5].Text),
		}
		if row[3].Text == "D" {
			line.Debit, line.Credit = line.Credit, ""
		}
		e.Postings = append(e.Postings, line)
		if n := int(row[6].Integer) - postingsShownMax; n > 0 {
			e.More = counted(n, "more posting")
		}
	}, juno.IntegerValue(postingsShownMax))
}

func (v *visit) entryCell(index *juno.Value) Cell {
	if index.Kind == juno.Null {
		return Cell{}
	}
	return Cell{Text: plain(index), Href: toEntry(v, plain(index))}
}

// tags returns the tags in a JSON object, each with a link to the entries that have it.
func (v *visit) tags(object string) (all []NavLink) {
	var tags map[string]string
	if json.Unmarshal([]byte(object), &tags) != nil {
		return nil // the entry has none
	}
	for i, key := range sortedKeys(tags) {
		if i == tagsShownMax {
			return append(all, NavLink{Title: counted(len(tags)-i, "more tag")})
		}
		tag := NavLink{Title: oneLine(key + ": " + tags[key])}
		if filter := key + "=" + tags[key]; len(filter) <= filterBytesMax &&
			!strings.Contains(key, "=") {
			tag.Href = v.dated("/journal", paramTag, filter)
		}
		all = append(all, tag)
	}
	return all
}
