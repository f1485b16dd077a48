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
	// Sums has the debits and the credits of all matching postings. If it is nil although there are
	// entries, AddUp is the address of the page that has it.
	Sums  *Table
	AddUp string
}

// journalEntry is one journal entry of the list, formatted for the template. Captures links to the
// pending entry that it captured. Forced says that it was posted even if its payers were blocked or
// fell below their floors.
type journalEntry struct {
	Index                        int64
	Href                         string
	Date, Reference, Memo, Actor string
	Caller                       string
	Cosigners                    Cell
	Tags                         []NavLink
	Reverses, ReversedBy         Cell
	Partial                      bool   // it reverses only a part
	Refunded                     string // the amount that was reversed, if that is only a part
	Captures                     Cell
	Forced                       bool
	Postings                     []posting

	at              place
	debits, credits int // the numbers of its postings, including those that are not shown
}

// More says how many postings are not shown, or returns "".
func (e *journalEntry) More() string { return morePostings(e.debits + e.credits - len(e.Postings)) }

func morePostings(omitted int) string {
	if omitted == 0 {
		return ""
	}
	return counted(omitted, "more posting")
}

type posting struct{ Account, Href, Debit, Credit, Currency string }

const (
	// These limit the debits, the credits and the tags that the screen shows of one journal entry.
	// The page of its log entry and a print show more.
	postingsShownMax, tagsShownMax = 12, 6
	// entriesPerStatement bounds the entries that one statement names in its text.
	entriesPerStatement = 500

	// journalSQL has a row for each posting. The screen groups these rows by entry, and the files
	// have them as they are. Its format arguments are a statement that returns the positions of the
	// entries, optional leading terms of ORDER BY, and optional further columns of the entry j.
	journalSQL = "WITH m(log_index, entry) AS (%[1]s)\n" +
		"SELECT j.log_index, j.entry, j.date, j.reference, j.memo, j.tags, l.account,\n" +
		"  iif(l.side = 'D', fixed(l.amount, l.currency), NULL) AS debit,\n" +
		"  iif(l.side = 'C', fixed(l.amount, l.currency), NULL) AS credit, l.currency, " +
		"j.actor%[3]s\n" +
		"FROM m JOIN journal j ON j.log_index = m.log_index AND j.entry = m.entry\n" +
		"LEFT JOIN postings l ON l.log_index = m.log_index AND l.entry = m.entry\n" +
		"ORDER BY %[2]sj.log_index DESC, j.entry DESC, l.op, l.side DESC"
	// marksSQL has the further columns that the screen shows as badges. Before juno.RulesAtomic,
	// earlierMarksSQL stands in for it.
	marksSQL = ", j.reverses, " + reversesPart + " AS in_part, j.reversed_by, " + refundedSoFar +
		" AS refunded, j.captures_reference AS captures, iif(j.forced, 'yes', NULL) AS forced"
	earlierMarksSQL = ", j.reverses, NULL AS in_part, j.reversed_by, NULL AS reversed_so_far, " +
		"NULL AS captures, iif(j.forced, 'yes', NULL) AS forced"
)

func buildJournal(v *visit) (any, error) {
	before, err := v.before("position of a journal entry")
	if err != nil {
		return nil, err
	}
	p := &journalPage{}
	params := append([]string{
		paramAccount, paramFrom, paramTo, paramText, paramCurrency, paramMin, paramMax,
		paramReference, paramTag, paramOrder, paramRows,
	}, v.ifGiven(paramKind, paramSubaccounts, paramClosing, paramRetained)...)
	return p, p.run(v, params, func() error { return p.fill(v, before) })
}

// fill reads the page of entries before a position, and adds the sums and the downloads.
func (p *journalPage) fill(v *visit, before place) error {
	m, err := v.matching(p.filter)
	if err != nil {
		return err
	}
	// A phone hides the filters, so the subtitle names the account and the period.
	if account := p.filter[paramAccount]; account != "" {
		p.Subtitle = oneLine(account) + ", " + p.filter.period()
	}
	order, marks := "", earlierMarksSQL
	if m.date != "" {
		order = "j.date DESC, "
	}
	if atomic, err := v.atomicRules(); err != nil {
		return err
	} else if atomic {
		marks = marksSQL
	}
	rowsOf := func(positions string) string {
		return fmt.Sprintf(journalSQL, positions, order, v.inFile(", "+cosignersOf("j"))+marks)
	}
	exact := fmt.Sprintf(journalSQL, m.keys(), order, "")
	if isFile(v.format) {
		sums, err := v.journalSums(p.filter, nil)
		if err != nil {
			return err
		}
		return p.offer(v, "journal", exact, &Table{whole: juno.Query{Text: rowsOf(m.keys())}},
			&Table{whole: juno.Query{Text: sums}})
	}
	if err := p.offer(v, "journal", exact); err != nil {
		return err
	}
	if p.Empty, err = p.none(v, "journal entries", "There is no journal entry yet."); err != nil {
		return err
	}
	places, err := m.places(v, before, &p.Pager)
	if err != nil {
		return err
	}
	sums, err := p.startSums(v, places, p.Pager.Older == "" && before.index > v.At)
	for part := range slices.Chunk(places, entriesPerStatement) {
		if err == nil {
			err = p.read(v, rowsOf(valuesOf(part)), part)
		}
	}
	if err != nil || sums == "" {
		return err
	}
	return v.paged(p.Sums, partsMax, sums)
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
	postings, err := v.matchingPostings(f)
	if err != nil {
		return nil, err
	}
	const closing = "(p.log_index, p.entry, p.account, %s) IN (SELECT log_index, entry, account, " +
		"%s FROM %s)"
	if f[paramClosing] == without {
		postings.conditions = append(postings.conditions, "NOT "+fmt.Sprintf(closing,
			"iif(p.side = 'D', p.amount, -p.amount)", "net_debit", f.closingPostings()))
	}
	if year := f[paramRetained]; year != "" {
		postings.conditions = append(postings.conditions, "(p.date < "+quoted(year)+" OR "+
			fmt.Sprintf(closing, "p.currency", "currency", f.closingPostings())+")")
	}
	tags := &match{table: "journal_tags", alias: "g"}
	entries := &match{table: "journal", alias: "j"}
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

// matchingPostings returns the postings that have the filter's accounts, amounts and currency.
func (v *visit) matchingPostings(f filter) (*match, error) {
	m := &match{table: "postings", alias: "p", conditions: f.accounts("p.account")}
	m.conditions.amounts("p", f)
	account := f[paramAccount]
	if account == "" || f[paramSubaccounts] == without {
		return m, nil
	}
	// The first condition is on the name, and has a faster form if there are no subaccounts.
	var err error
	m.conditions[0], err = v.posts("p.account", account)
	return m, err
}

// keys returns a statement that lists the positions of the entries.
func (m *match) keys() string {
	return "SELECT DISTINCT " + m.alias + ".log_index, " + m.alias + ".entry " + m.from()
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

// read adds the entries of a statement that has the rows of journalSQL for some positions.
func (p *journalPage) read(v *visit, statement string, places []place) error {
	v.prefetch(statement)
	indexes := make([]juno.Index, len(places))
	for i, at := range places {
		indexes[i] = at.index
	}
	v.prefetch(cosignedSQL(indexes))
	callers, err := v.callers(indexes)
	if err != nil {
		return err
	}
	cosigners, err := v.cosigners(indexes)
	if err != nil {
		return err
	}
	var e *journalEntry
	return v.scan(statement, func(row []juno.Value) error {
		if index := plain(&row[0]); e == nil || e.at != placeOf(row) {
			e = &journalEntry{
				at: placeOf(row), Index: row[0].Integer, Href: toEntry(v, index), Date: row[2].Text,
				Reference: oneLine(row[3].Text), Memo: oneLine(row[4].Text),
				Tags: v.tags(row[5].Text, index), Actor: oneLine(row[10].Text),
				Cosigners: cosigners[index], Reverses: v.entryCell(&row[11]),
				Partial: row[12].Integer != 0, ReversedBy: v.entryCell(&row[13]),
				Refunded: grouped(row[14].Text), Forced: row[16].Text != "",
				Caller: callers[row[0].Integer],
			}
			if captures := row[15].Text; captures != "" {
				e.Captures = Cell{Text: oneLine(captures), Href: toPending(v, captures)}
			}
			p.Entries = append(p.Entries, e)
		}
		return e.add(v, row[6:10])
	})
}

// add adds a posting, given as its account, debit, credit and currency. An entry without postings
// has one row in which these are NULL.
func (e *journalEntry) add(v *visit, row []juno.Value) error {
	if row[0].Kind == juno.Null {
		return nil
	}
	ofSide := &e.debits
	if row[1].Kind == juno.Null {
		ofSide = &e.credits
	}
	*ofSide++
	if *ofSide > v.shownOfEntry(postingsShownMax) {
		v.needsPrintView = true
		return nil
	}
	line := posting{
		oneLine(row[0].Text), v.dated("/statement", paramAccount, row[0].Text),
		grouped(row[1].Text), grouped(row[2].Text), oneLine(row[3].Text),
	}
	e.Postings = append(e.Postings, line)
	return v.keep(cellBytes + len(line.Account) + len(line.Href))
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
