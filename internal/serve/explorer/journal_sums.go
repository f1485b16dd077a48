package explorer

import (
	"fmt"
	"slices"
	"strings"
)

const (
	// paramSums has the value allPages if the reader wants the sums of a journal of several pages.
	// They take a scan of all matching postings, which turning a page does not.
	paramSums, allPages = "sums", "all"

	// journalSumsSQL has two format arguments: an optional column of the net change, and a
	// statement that returns currencies with amounts of debits and of credits.
	journalSumsSQL = "SELECT currency, fixed(total(debit), currency) AS debits, " +
		"fixed(total(credit), currency) AS credits%s FROM (%s) a " +
		"GROUP BY currency ORDER BY currency"
	// sidesSQL has the FROM and WHERE clauses of the postings p as its format argument.
	sidesSQL = "SELECT p.currency, iif(p.side = 'D', sum(p.amount), NULL) AS debit, " +
		"iif(p.side = 'C', sum(p.amount), NULL) AS credit %s GROUP BY p.currency, p.side"
	// closingSidesSQL adds the postings of closing entries to sidesSQL, or subtracts them. Its
	// format arguments are the sign, a call of closing_postings, and the clauses of the postings.
	closingSidesSQL = " UNION ALL SELECT currency, %[1]d * max(net_debit, 0), " +
		"%[1]d * max(-net_debit, 0) FROM %[2]s c WHERE EXISTS (SELECT 1 %[3]s)"
	sameAsClosing = "p.log_index = c.log_index AND p.entry = c.entry AND " +
		"p.account = c.account AND p.currency = c.currency"
)

// startSums returns the statement of p.Sums, or "" if the page gets no sums. places has the entries
// of the page, and whole says that the list has no others.
func (p *journalPage) startSums(v *visit, places []place, whole bool) (string, error) {
	switch {
	case v.values.Get(paramSums) == allPages || v.format == formatPrint && places != nil:
		places = nil
	case places == nil:
		return "", nil
	case !whole || len(places) > entriesPerStatement:
		p.AddUp, v.needsPrintView = v.here(paramSums, allPages), true
		return "", nil
	}
	p.Sums = &Table{Caption: "Sums of the matching postings", Empty: "None.", Stack: true}
	text, err := v.journalSums(p.filter, places)
	if err == nil {
		v.prefetch(text + v.limit(p.Sums, partsMax))
	}
	return text, err
}

// journalSums returns a statement that adds up the postings that match a filter. only, if not nil,
// has the positions of all matching entries, so that the search for them need not be repeated.
func (v *visit) journalSums(f filter, only []place) (string, error) {
	postings, err := v.matchingPostings(f)
	if err != nil {
		return "", err
	}
	switch {
	case only != nil:
		postings.within(valuesOf(only))
	case f[paramReference]+f[paramTag]+f[paramText] == "": // the postings have all that is needed
		postings.conditions.entries("p", f)
	default:
		entries, err := v.matching(f)
		if err != nil {
			return "", err
		}
		postings.within(entries.keys())
	}
	// The reversal of a group can take back a closing entry with only a part of a posting, so the
	// amounts of closing entries are added or subtracted, and no posting is simply left out.
	var earlier conditions
	earlier.compare("p.date <", f[paramRetained])
	sides := fmt.Sprintf(sidesSQL, postings.from(earlier...))
	if year := f[paramRetained]; year != "" {
		sides += fmt.Sprintf(closingSidesSQL, 1, f.closingPostings(),
			postings.from(sameAsClosing, "p.date >= "+quoted(year)))
	}
	if f[paramClosing] == without {
		sides += fmt.Sprintf(closingSidesSQL, -1, f.closingPostings(), postings.from(sameAsClosing))
	}
	net, err := v.netChange(f)
	return fmt.Sprintf(journalSumsSQL, net, sides), err
}

// within restricts postings to the entries whose positions a statement returns.
func (m *match) within(positions string) {
	m.table = "(WITH m(log_index, entry) AS (" + positions + ") SELECT * FROM m) m CROSS JOIN " +
		m.table
	m.conditions = append(m.conditions, "p.log_index = m.log_index AND p.entry = m.entry")
}

// netChange returns the column with the difference of the debits and the credits, which has the
// sign of the accounts' kind. Without a filter on accounts, there is no such column.
func (v *visit) netChange(f filter) (_ string, err error) {
	sign := int64(1)
	switch {
	case slices.Contains(debitKinds, f[paramKind]):
		sign = -1
	case f[paramKind] != "":
	case f[paramAccount] == "":
		return "", nil
	default:
		sign, err = v.bookSign(f[paramAccount], f[paramSubaccounts] == "")
	}
	return fmt.Sprintf(", fixed(%d * (total(credit) - total(debit)), currency) AS net_change",
		sign), err
}

// valuesOf returns positions as a VALUES statement.
func valuesOf(places []place) string {
	values := make([]string, len(places))
	for i, at := range places {
		values[i] = fmt.Sprintf("(%d, %d)", at.index, at.number)
	}
	return "VALUES " + strings.Join(values, ", ")
}
