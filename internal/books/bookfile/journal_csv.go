package bookfile

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/text/lazy"
)

// This file recognizes the CSV that Ledger, hledger and Beancount write.

// ledgerColumns are the roles of the columns that `ledger csv` writes, without a header.
var ledgerColumns = []role{
	roleDate, roleCode, rolePayee, roleAccount, roleCurrency, roleAmount, roleStatus, roleNote,
}

// isLedgerCSV reports whether head, the first rows of a file, looks like the output of `ledger
// csv`. The first two rows must be postings of one transaction: the same date and payee, but
// different accounts. The column numbers are indexes into ledgerColumns.
func (f *File) isLedgerCSV(head []row) bool {
	if f.separator != ',' || len(head) < 2 || head[0].raw(3) == head[1].raw(3) ||
		head[0].raw(0) != head[1].raw(0) || head[0].raw(2) != head[1].raw(2) {
		return false
	}
	// Every row must have all columns, with a date (0), an account (3), a plausible currency (4), a
	// number (5), and a status (6) that is empty, * or !.
	return !slices.ContainsFunc(head, func(r row) bool {
		_, isNumber := lexNumber(r.raw(5))
		return int(f.widths[r.index]) < len(ledgerColumns) || !isWrittenDate(r.raw(0)) ||
			!isNumber || r.raw(3) == "" || strings.Trim(r.raw(6), "*!") != "" ||
			r.raw(4) != "" && !isUnit(r.raw(4)) && len(r.raw(4)) > 3
	})
}

// beancountAmounts are the names that bean-query gives the amount of a posting. Elsewhere they are
// the number of a cheque or of a row, so they count only in a file that has no other amount.
var beancountAmounts = keywords("number, position, units position, weight")

// findBeancountHeader is findHeader for the output of Beancount's bean-query. If the first row is
// such a header, it adds the role of the amount column to the option columns.
func (f *File) findBeancountHeader(head []row) *row {
	first := &head[0]
	at := slices.IndexFunc(first.cells, func(s string) bool { return beancountAmounts()[fold(s)] })
	if at < 0 || !slices.Contains(first.cells, "date") || !slices.Contains(first.cells, "account") {
		return nil
	}
	f.options.columns = append(slices.Clip(f.options.columns),
		columnOption{name: first.cells[at], role: roleAmount})
	return first
}

// commentTag matches a tag in a comment of hledger, such as "project: garden".
var commentTag = lazy.Regexp(`([^\s,:]+):[ \t]*([^,\n]*)`)

// commentTagsMax leaves some of an entry's 32 tags for its other texts.
const commentTagsMax = 20

// ownTags are the names of the tags that the import sets itself, except the further tags of a
// bank's own format, such as "split".
var ownTags = []string{IDTag, RowTag, ReferenceTag, "type", "code", "entry", "comment"}

// tagComments gives an entry of hledger the tags that its comments have.
func (b *builder) tagComments() {
	hledger := b.source != nil || b.has(roleEntry) && b.columns[b.at[roleEntry]].name == "txnidx"
	if !hledger || b.released || b.Exported {
		return
	}
	const valueBytesMax = 256
	first := len(b.entry.Tags)
	for _, comment := range b.comments {
		for _, match := range commentTag().FindAllStringSubmatch(comment, -1) {
			name, value := match[1], strings.TrimSpace(match[2])
			taken := slices.ContainsFunc(b.entry.Tags, func(t Tag) bool { return t.Name == name })
			// A value that begins with // is the rest of a URL, such as https://example.com.
			if !taken && value != "" && len(value) <= valueBytesMax &&
				!strings.HasPrefix(value, "//") && len(b.entry.Tags) < first+commentTagsMax &&
				!slices.Contains(ownTags, name) && juno.CheckNewName(name) == nil {
				b.tag(strings.Clone(name), value)
				b.revised = true
			}
		}
	}
}
