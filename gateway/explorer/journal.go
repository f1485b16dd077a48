package explorer

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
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
	Cosigners                    Cell
	Tags                         []NavLink
	Reverses, ReversedBy         Cell
	Partial                      bool   // it reverses only a part
	Refunded                     string // the amount that was reversed, if that is only a part
	Captures                     Cell
	Forced                       bool
	Postings                     []posting
	omitted                      int // the number of postings that are not shown
}

// More says how many postings are not shown, or returns "".
func (e *journalEntry) More() string {
	if e.omitted == 0 {
		return ""
	}
	return counted(e.omitted, "more posting")
}

type posting struct{ Account, Href, Debit, Credit, Currency string }

const (
	// These limit the debits, the credits and the tags that the screen shows of one journal entry.
	// The page of its log entry and a print show more.
	postingsShownMax, tagsShownMax = 12, 6
	// entriesPerStatement bounds the entries that one statement names in its text.
	entriesPerStatement = 500

	// The format argument of both statements is the positions of the journal entries, as VALUES.
	// shownEntriesSQL has a second one, with four more columns.
	shownEntriesSQL = "WITH m(log_index, entry) AS (VALUES %s) " +
		"SELECT j.log_index, j.entry, j.date, j.reference, j.memo, j.actor, j.tags, j.reverses, " +
		"j.reversed_by, %s FROM m JOIN journal j ON j.log_index = m.log_index AND " +
		"j.entry = m.entry"
	shownPostingsSQL = "WITH m(log_index, entry) AS (VALUES %s) " +
		"SELECT * FROM (SELECT p.log_index, p.entry, p.account, p.side, " +
		"fixed(p.amount, p.currency) AS amount, p.currency, " +
		"count(*) OVER (PARTITION BY p.log_index, p.entry) AS postings, " +
		"p.op, row_number() OVER (PARTITION BY p.log_index, p.entry, p.side ORDER BY p.op) AS n " +
		"FROM m JOIN postings p ON p.log_index = m.log_index AND p.entry = m.entry) r " +
		"WHERE n <= ? ORDER BY op, side DESC"
	// journalSQL is the statement of the downloads, with a row for each posting. It has four
	// format arguments: the alias of the scanned table, the FROM and WHERE clauses of the matching
	// entries, optional leading terms of ORDER BY, and optional further columns.
	journalSQL = "SELECT e.log_index, e.entry, e.date, e.reference, e.memo, e.tags, l.account,\n" +
		"  iif(l.side = 'D', fixed(l.amount, l.currency), NULL) AS debit,\n" +
		"  iif(l.side = 'C', fixed(l.amount, l.currency), NULL) AS credit, l.currency, " +
		"e.actor%[4]s\n" +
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
		paramReference, paramTag, paramOrder, paramRows,
	}
	// The links of reports set these filters. The form shows them only then.
	for _, name := range []string{paramKind, paramSubaccounts} {
		if v.values.Get(name) != "" {
			params = append(params, name)
		}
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
		// The screen groups the postings by entry, and a file has a row for each.
		postings := &Table{whole: juno.Query{
			Text: fmt.Sprintf(journalSQL, m.alias, m.from(), order, ", "+cosignersOf("e")),
		}}
		err = p.offer(v, "journal", fmt.Sprintf(journalSQL, m.alias, m.from(), order, ""), postings)
		if err != nil || isFile(v.format) {
			return err
		}
		p.Empty, err = p.none(v, "journal entries", "There is no journal entry yet.")
		if err != nil {
			return err
		}
		places, err := m.places(v, before, &p.Pager)
		for i := 0; i < len(places) && err == nil; i += entriesPerStatement {
			err = p.read(v, places[i:min(i+entriesPerStatement, len(places))])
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
		if f[paramSubaccounts] == without {
			condition = "p.account = " + quoted(account)
		}
		postings.conditions = append(postings.conditions, condition)
	}
	if kind := f[paramKind]; kind != "" {
		postings.conditions = append(postings.conditions, "EXISTS (SELECT 1 FROM accounts k "+
			"WHERE k.name = p.account AND k.kind = "+quoted(kind)+")")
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
	// A page needs size+1 entries, and each distinct value has at least one. One more value is
	// read, because all entries with the starting value may be on earlier pages.
	size := v.size(listRows)
	values := size + 2
	var reach Table
	_, err := v.table(&reach, values, "SELECT DISTINCT "+first+" "+m.from(first+" <= ?1")+
		" ORDER BY "+first+" DESC LIMIT ?2", start, juno.IntegerValue(int64(values)))
	pager.Lacks = reach.Lacks
	if err != nil || len(reach.Rows) == 0 {
		v.turn(pager)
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
		juno.IntegerValue(int64(size+1)))
	var next []string
	if len(all) > size {
		all, next = all[:size], []string{paramBefore, all[size-1].String()}
	}
	v.turn(pager, next...)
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

// read adds the journal entries at the given positions, in their order.
func (p *journalPage) read(v *visit, places []place) error {
	values := make([]string, len(places))
	byPlace, indexes := map[place]*journalEntry{}, make([]juno.Index, len(places))
	for i, at := range places {
		values[i], byPlace[at] = fmt.Sprintf("(%d, %d)", at.index, at.number), &journalEntry{}
		p.Entries, indexes[i] = append(p.Entries, byPlace[at]), at.index
	}
	list := strings.Join(values, ", ")
	most := juno.IntegerValue(int64(v.shownOfEntry(postingsShownMax)))
	postings := fmt.Sprintf(shownPostingsSQL, list)
	v.prefetch(postings, most)
	atomic, err := v.atomicRules()
	if err != nil {
		return err
	}
	// Under older rules, NULLs stand in for the columns 9 to 11, which need juno.RulesAtomic.
	further := "NULL, NULL, NULL"
	if atomic {
		further = reversesPart + ", " + refundedSoFar + ", j.captures_reference"
	}
	entries := fmt.Sprintf(shownEntriesSQL, list, further+", j.forced")
	v.prefetch(entries)
	cosigners, err := v.cosigners(indexes)
	if err != nil {
		return err
	}
	err = v.each(entries, func(row []juno.Value) {
		*byPlace[placeOf(row)] = journalEntry{
			Index: row[0].Integer, Href: toEntry(v, plain(&row[0])), Date: row[2].Text,
			Reference: oneLine(row[3].Text), Memo: oneLine(row[4].Text),
			Actor: oneLine(row[5].Text), Tags: v.tags(row[6].Text, plain(&row[0])),
			Reverses: v.entryCell(&row[7]), ReversedBy: v.entryCell(&row[8]),
			Partial: row[9].Integer != 0, Refunded: grouped(row[10].Text),
			Captures: Cell{Text: oneLine(row[11].Text), Href: toPending(v, row[11].Text)},
			Forced:   row[12].Integer != 0, Cosigners: cosigners[plain(&row[0])],
		}
	})
	if err != nil {
		return err
	}
	err = v.scan(postings, func(row []juno.Value) error {
		e := byPlace[placeOf(row)]
		line := posting{
			Account: oneLine(row[2].Text), Href: v.dated("/statement", paramAccount, row[2].Text),
			Credit: grouped(row[4].Text), Currency: oneLine(row[5].Text),
		}
		if row[3].Text == "D" {
			line.Debit, line.Credit = line.Credit, ""
		}
		e.Postings, e.omitted = append(e.Postings, line), int(row[6].Integer)-len(e.Postings)-1
		return v.keep(cellBytes + len(line.Account) + len(line.Href))
	}, most)
	cut := func(e *journalEntry) bool { return e.omitted > 0 }
	v.needsPrintView = v.needsPrintView || slices.ContainsFunc(p.Entries, cut)
	return err
}

// shownOfEntry returns how many postings or tags of one entry a list shows. A print has all.
func (v *visit) shownOfEntry(usual int) int {
	if v.format == formatPrint {
		return math.MaxInt32
	}
	return usual
}

func (v *visit) entryCell(index *juno.Value) Cell {
	if index.Kind == juno.Null {
		return Cell{}
	}
	return Cell{Text: plain(index), Href: toEntry(v, plain(index))}
}

// tags returns the tags in a JSON object, each with a link to the entries that have it. index is
// the log entry that has them.
func (v *visit) tags(object, index string) (all []NavLink) {
	var tags map[string]string
	if json.Unmarshal([]byte(object), &tags) != nil {
		return nil // the entry has none
	}
	for i, key := range sortedKeys(tags) {
		if i == v.shownOfEntry(tagsShownMax) {
			v.needsPrintView = true
			return append(all,
				NavLink{Title: counted(len(tags)-i, "more tag"), Href: toEntry(v, index)})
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
