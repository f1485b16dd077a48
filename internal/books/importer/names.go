package importer

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// This file matches the rows that an earlier link, an id, a reference or a cheque number ties to an
// entry.

// findLinked marks as known the rows that an earlier import has linked, and returns the other rows.
// It recognizes a row by its date and amount, together with its id if both the row and the link
// have one, and otherwise its description.
func (c *checker) findLinked(g *register, lines []*line) []*line {
	type key struct {
		date             journal.Date
		amount, text, id string
	}
	// Each link is indexed under two keys. The exact key has its id, or else its text and noID. The
	// loose key has its text, whether or not it has an id.
	//
	// A row with an id first looks for that id, and then for a link without an id that has its
	// text. A row without an id first looks for the latter, and then for any link with its text.
	// All rows try their first key before any row tries its second.
	const noID = "-"
	q := map[key][]*linkedItem{}
	for _, it := range g.items {
		for i := range it.Links {
			l := &linkedItem{item: it, link: &it.Links[i]}
			if it.claimed || it.Status == imports.Void || c.chained[l.link.By] != 0 ||
				!g.spans(l.link.Date) {
				continue
			}
			text, amount := l.link.Row()
			loose, exact := key{l.link.Date, amount, text, ""}, key{l.link.Date, amount, text, noID}
			if l.link.ID != "" {
				exact.text, exact.id = "", l.link.ID
			}
			q[exact], q[loose] = append(q[exact], l), append(q[loose], l)
		}
	}
	claimedBy := map[*item]int64{}
	for step := 0; step < 2 && len(q) > 0; step++ {
		lines = slices.DeleteFunc(lines, func(l *line) bool {
			amount := l.amount.String()
			keys := [...]key{{l.date, amount, "", l.id}, {l.date, amount, l.text, noID}}
			if l.id == "" {
				keys = [...]key{keys[1], {l.date, amount, l.text, ""}}
			}
			if all := q[keys[step]]; len(all) > 0 {
				q[keys[step]], c.known[l.n] = g.claimLinks(l, all, claimedBy)
			}
			return c.known[l.n]
		})
	}
	return lines
}

// linkedItem is one link of an item.
type linkedItem struct {
	*item
	link *imports.Link
	used bool
}

// claimLinks claims one of all, or several, whose amounts add up to a row. It returns the links
// that may still be free, and whether it found any. An entry can be linked by several imports, but
// accounts here only for the rows of one, which claimedBy remembers.
func (g *register) claimLinks(
	l *line, all []*linkedItem, claimedBy map[*item]int64,
) (_ []*linkedItem, found bool) {
	isUsed := func(k *linkedItem) bool {
		return k.used || k.claimed && claimedBy[k.item] != k.link.By
	}
	for len(all) > 0 && isUsed(all[0]) {
		all = all[1:]
	}
	amountOf := func(k *linkedItem) juno.Amount { return k.link.Amount }
	parts := all[:min(len(all), 1)]
	if len(parts) == 0 || !amountOf(parts[0]).Equal(l.amount) {
		parts = imports.Subset(without(all, isUsed), amountOf, l.amount, 1)
	}
	for _, k := range parts {
		k.used, k.claimed, claimedBy[k.item] = true, true, k.link.By
		g.knownBy = max(g.knownBy, k.link.By)
		// The row is on this statement, although the book clears its entry only later.
		if k.ClearedOn(g.through).Sign() == 0 {
			g.early = plus(g.early, k.link.Amount)
		}
	}
	if parts != nil {
		// The row is known now, so take it out of the missing rows.
		g.count(l.date, l.amount.Neg(), -1)
	}
	return all, parts != nil
}

// pairBatchIDs finds a batch that one download has as its total and another as its payments. The
// first payment has the id of the total, and the others have that id with "/2", "/3" and so on.
func (s *search) pairBatchIDs(lines []*line) {
	byID := map[string][]*item{}
	for _, it := range s.items {
		if !it.stated() {
			continue
		}
		id, found := strings.CutPrefix(bookfile.IDOf(it.Reference), s.account+"/")
		if !found {
			continue
		}
		byID[shortHash(id)] = append(byID[shortHash(id)], it)
		if i := strings.LastIndexByte(id, '/'); i > 0 && isNumber(id[i+1:]) {
			byID[shortHash(id[:i])] = append(byID[shortHash(id[:i])], it)
		}
	}
	for _, l := range lines {
		items := without(byID[l.id], func(it *item) bool {
			return it.line != nil || it.Date != l.date
		})
		if len(items) > 0 && sumOf(items).Equal(l.amount) {
			l.pairSum(items, byReference)
		}
	}
}

// pairChecks finds the rows whose cheque number ends the reference of an entry that was booked by
// hand.
func (b *bucket) pairChecks() {
	if !slices.ContainsFunc(b.lines, func(l *line) bool { return l.check != "" }) {
		return
	}
	q := queues[string]{}
	for _, it := range b.items {
		if number := checkNumber(it.Reference); number != "" && !it.stated() && it.Source == "" {
			q[number] = append(q[number], it)
		}
	}
	for _, l := range b.lines {
		if it := q.take(l.check, -anyDays, l.ordinal+namedDaysMax); it != nil && l.item == nil {
			l.prove(it, byReference)
		}
	}
}

// nameWordsMax bounds the words of a reference that a row's text is searched for.
const nameWordsMax = 8

// pairNamed finds the rows whose text has the reference of an entry, and pairs them for the reason
// why. It ignores a reference without a digit, or of fewer than three characters, which may be
// there by chance. A reference of short numbers could be a part of a date or an address, so it
// counts only if the entry is at most near days from the row.
func (b *bucket) pairNamed(account string, near int, why *reason) {
	// q has the items by the words of their references, without the prefix that an import of this
	// account adds. longest is the most words of any key.
	q, longest, prefix := queues[string]{}, 0, account+"/"
	for _, it := range b.items {
		if it.line != nil || bookfile.IsDerived(it.Reference) {
			continue
		}
		name := wordsOf(strings.TrimPrefix(it.Reference, prefix))
		if len(name) > len("ab ") && strings.ContainsAny(name, "0123456789") {
			name = splitCodes(name)
			q[name], longest = append(q[name], it), max(longest, strings.Count(name, " "))
		}
	}
	for _, l := range b.lines {
		// Look up every sequence of up to nameWordsMax successive words of the row.
		for rest := l.words; rest != "" && len(q) > 0; _, rest, _ = strings.Cut(rest, " ") {
			for end, n := 0, 0; l.item == nil && end < len(rest) &&
				n < min(longest, nameWordsMax); n++ {
				end += strings.IndexByte(rest[end:], ' ') + 1
				name, before, after := splitCodes(rest[:end]), anyDays, max(near, namedDaysMax)
				if q[name] == nil {
					continue
				}
				if isShortNumbers(name) {
					before, after = near, near
				}
				it := q.take(name, l.ordinal-before, l.ordinal+after)
				// Another download's row counts only on the same day.
				if it != nil && (it.Day == l.date || !it.stated()) {
					l.prove(it, why)
				}
			}
		}
	}
}

// splitCodes puts a blank between a letter and a following digit, so that INV103 matches INV-103.
func splitCodes(words string) string {
	var split []byte
	from := 0
	for i := 1; i < len(words); i++ {
		if words[i-1] > '9' && '0' <= words[i] && words[i] <= '9' {
			split, from = append(append(split, words[from:i]...), ' '), i
		}
	}
	return string(split) + words[from:]
}

// isShortNumbers reports whether all words are numbers of at most four digits.
func isShortNumbers(words string) bool {
	return !slices.ContainsFunc(strings.Fields(words), func(word string) bool {
		return len(word) > 4 || strings.Trim(word, "0123456789") != ""
	})
}
