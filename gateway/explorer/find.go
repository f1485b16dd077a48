package explorer

import (
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/access/scope"
)

// exactMatchesSQL looks a text up in the indexes. A match without a log index is an account.
const exactMatchesSQL = "SELECT DISTINCT 'Account', name, NULL FROM accounts WHERE name = ?1 " +
	"UNION ALL SELECT 'Payment id', payment_id, log_index FROM transfers WHERE payment_id = ?1"

// referenceTables returns the tables in which the reader can look a reference up.
func (v *visit) referenceTables() []string {
	if scope.From(v.ctx).Limited() {
		return []string{"pending_entries", "journal"}
	}
	return []string{"entry_references"}
}

// buildFind answers the search box. It leads to the only match, and otherwise lists the matches.
// Parts of names count only if nothing matches exactly, since finding them reads all accounts.
func buildFind(v *visit) (any, error) {
	text := strings.TrimSpace(strings.ToValidUTF8(v.values.Get("q"), ""))
	t := Table{
		Caption: "Matches for " + juno.Clean(text),
		Columns: []Heading{{Text: "Found"}, {Text: "Name"}},
		Empty:   "No entry, reference, payment id or account matches.",
	}
	add := func(kind, name, href string) {
		if !slices.ContainsFunc(t.Rows, func(row []Cell) bool { return row[1].Href == href }) {
			link := Cell{Text: juno.Clean(name), Href: href, Class: classParty}
			t.Rows = append(t.Rows, []Cell{{Text: kind}, link})
		}
	}
	addRow := func(row []juno.Value) {
		href := toAccount(v, row[1].Text)
		if row[2].Kind != juno.Null {
			href = toEntry(v, row[2].Plain())
		}
		add(row[0].Text, row[1].Text, href)
	}
	if index, err := entryNumber(strings.TrimPrefix(text, "#")); err == nil && index <= v.At {
		add("Entry", text, toEntry(v, strconv.FormatUint(uint64(index), 10)))
	}
	exact := exactMatchesSQL
	for _, table := range v.referenceTables() {
		exact += " UNION ALL SELECT 'Reference', reference, log_index FROM " + table +
			" WHERE reference = ?1"
	}
	err := v.each(exact, addRow, juno.TextValue(text))
	if err == nil && t.Rows == nil {
		err = v.each("SELECT DISTINCT 'Account', name, NULL FROM accounts "+
			"WHERE instr(lower(name), lower(?)) > 0 ORDER BY name LIMIT ?", addRow,
			juno.TextValue(text), juno.IntegerValue(listRows+1))
	}
	page := &tables{
		Further: v.Link("/journal", paramText, text), FurtherText: "Search in memos and tags",
	}
	switch {
	case err != nil:
		return nil, err
	case len(t.Rows) == 1:
		return redirection(t.Rows[0][1].Href), nil
	case len(t.Rows) > listRows:
		t.Rows = t.Rows[:listRows]
		page.Intro = "More accounts match than are listed. Enter a longer part of the name."
	}
	page.Tables = []Table{t}
	return page, nil
}
