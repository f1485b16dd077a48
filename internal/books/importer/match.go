package importer

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"slices"
	"strings"
	"unicode"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// A missing row of a statement may be in the books all the same: as a payment that was booked by
// hand, as the other side of a transfer, or from a file in another format. Rows and entries of one
// amount are paired, and a pair becomes a match once something shows that it is one payment.

// line is a missing row that has the amount of an item.
type line struct {
	n       int // its place in the file
	cell    bookfile.Cell
	date    journal.Date
	ordinal int // of the date
	amount  juno.Amount
	words   string // of its texts, its id and its code
	check   string // the number of its check
	// text and id are the hashes that a link has.
	text, id string
	other    string // its other account; empty if nothing chose one

	item    *item
	certain bool
	linked  bool // by an earlier import
}

// bucket has the items and the lines of one amount in a register, both in the order of their days.
type bucket struct {
	items []*item
	lines []*line
}

func pair(l *line, it *item, certain bool) { l.item, it.line, l.certain = it, l, certain }

func (l *line) unpair() { l.item.line, l.item = nil, nil }

// matchRows compares a statement with the books. The rows that it matches become known.
func (c *checker) matchRows(daysBefore int) error {
	if c.file.Shape != bookfile.Statement {
		return nil
	}
	if err := c.readRegisters(); err != nil {
		return err
	}
	buckets, seeks := map[*register]map[string]*bucket{}, false
	for _, g := range c.registerList {
		if g.missing == 0 && g.opening == nil && daysBefore != outstandingDaysMax &&
			!c.options.Recategorize {
			continue
		}
		if err := c.loadRegister(g, daysBefore); err != nil {
			return err
		}
		buckets[g], seeks = g.buckets(), seeks || g.missing > 0 && len(g.items) > 0
	}
	if !seeks {
		return nil
	}
	if err := c.findLines(buckets); err != nil {
		return err
	}
	for _, g := range c.registerList {
		if err := c.pairRegister(g, buckets[g]); err != nil {
			return err
		}
		c.decidePairs(g)
	}
	return c.refuseOtherAmounts()
}

func (g *register) buckets() map[string]*bucket {
	all := map[string]*bucket{}
	for _, it := range g.items {
		if it.void || it.amount.Sign() == 0 {
			continue
		}
		key := it.amount.String()
		if all[key] == nil {
			all[key] = new(bucket)
		}
		it.ordinal = ordinalOf(it.day)
		all[key].items = append(all[key].items, it)
	}
	return all
}

func (g *register) spans(day journal.Date) bool { return g.first <= day && day <= g.last }

// findLines puts the missing rows into the buckets of their amounts.
func (c *checker) findLines(buckets map[*register]map[string]*bucket) error {
	return c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		if c.known[n] || e.IsOpening() {
			return nil
		}
		b := buckets[g][e.Postings[0].Amount.String()]
		if b == nil {
			return nil
		}
		l := &line{
			n: n, cell: e.DateCell, date: journal.Date(e.Date), amount: e.Postings[0].Amount,
			words: wordsOf(e.Memo + " " + e.ID + " " + e.Code()), check: checkNumber(e.Code()),
			text: shortHash(wordsOf(e.Description())),
		}
		l.ordinal = ordinalOf(l.date)
		if e.ID != "" && !e.Counted {
			l.id = shortHash(e.ID)
		}
		if !c.file.IsUncategorized(e) {
			l.other = strings.Clone(e.Postings[len(e.Postings)-1].Account)
		}
		b.lines, g.lines = append(b.lines, l), append(g.lines, l)
		return nil
	})
}

// wordsOf returns the runs of letters and digits of a text in lower case, with a blank after each.
func wordsOf(text string) string {
	var b strings.Builder
	for word := range strings.FieldsFuncSeq(strings.ToLower(text), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	}) {
		b.WriteString(word)
		b.WriteByte(' ')
	}
	return b.String()
}

func shortHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:6])
}

// pairRegister pairs lines and items, on the best evidence first.
func (c *checker) pairRegister(g *register, buckets map[string]*bucket) error {
	maps.DeleteFunc(buckets, func(_ string, b *bucket) bool { return len(b.lines) == 0 })
	days := c.options.days()
	for _, b := range buckets {
		slices.SortStableFunc(b.lines, func(p, q *line) int { return cmp.Compare(p.date, q.date) })
		b.pairLinked()
	}
	if c.options.Match == matchNone {
		return nil
	}
	cleared, far := g.cleared(), max(namedDaysMax, days)
	for _, b := range buckets {
		b.items = slices.DeleteFunc(b.items, cleared)
		b.pairChecks(far)
		b.pairNamed(g.account, days, far, true)
	}
	if err := c.loadOthers(buckets); err != nil {
		return err
	}
	// No balance can confirm an entry after the file, so no other pair makes way for it.
	due := func(it *item) bool { return it.day <= g.last || c.options.Match == matchAll }
	cleared = g.cleared()
	for _, b := range buckets {
		b.items = slices.DeleteFunc(b.items, cleared)
		b.extend(b.lines, 0, func(it *item) bool { return it.stated })
		b.items = slices.DeleteFunc(b.items, func(it *item) bool { return it.stated })
		b.pairByRules(days, due)
	}
	if err := c.confirmTransfers(g); err != nil {
		return err
	}
	for _, b := range buckets {
		b.extend(b.lines, days, due)
		b.lines = slices.DeleteFunc(b.lines, func(l *line) bool { return l.item != nil })
		b.extend(b.lines, days, func(*item) bool { return true })
	}
	err := c.confirmTransfers(g)
	for _, b := range buckets {
		b.pairNamed(g.account, far, far, false)
	}
	return err
}

// pairByRules pairs the lines of each category among themselves. Of rows with one amount, an entry
// takes that whose rule names the entry's other account, or else one that no rule fits.
func (b *bucket) pairByRules(days int, due func(*item) bool) {
	byOther := b.linesByOther()
	others := slices.Sorted(maps.Keys(byOther))
	for _, other := range slices.Backward(others) {
		b.extend(byOther[other], days, func(it *item) bool {
			return it.source != "" && (other == "" || covers(it.source, other)) ||
				slices.Contains(it.accounts, other)
		})
	}
	for _, other := range others {
		b.extend(byOther[other], days, due)
	}
}

// extend pairs as many of some lines as it can, with the free items that fit and with those that
// the lines have. Certain pairs stay as they are, and so do those with another statement's row.
func (b *bucket) extend(lines []*line, days int, fits func(*item) bool) {
	held := map[*item]bool{}
	var open []*line
	for _, l := range lines {
		switch {
		case l.item == nil:
			open = append(open, l)
		case !l.certain && !l.item.stated:
			open, held[l.item] = append(open, l), true
		}
	}
	if len(open) == len(held) {
		return
	}
	pairNear(open, slices.DeleteFunc(slices.Clone(b.items), func(it *item) bool {
		return !held[it] && (it.line != nil || !fits(it))
	}), days)
}

func (b *bucket) linesByOther() map[string][]*line {
	all := map[string][]*line{}
	for _, l := range b.lines {
		all[l.other] = append(all[l.other], l)
	}
	return all
}

// loadOthers reads the accounts of the entries for which rows of different categories compete.
func (c *checker) loadOthers(buckets map[string]*bucket) error {
	items := map[place]*item{}
	var indexes []int64
	for _, b := range buckets {
		differs := func(l *line) bool { return l.other != b.lines[0].other }
		if !slices.ContainsFunc(b.lines, differs) {
			continue
		}
		for _, it := range b.items {
			if !it.stated && it.source == "" {
				items[it.place], indexes = it, append(indexes, it.index)
			}
		}
	}
	const query = "SELECT log_index, entry, reference, account FROM postings WHERE log_index"
	return c.books.eachHeld(query, indexes, func(row []juno.Value) error {
		if it := items[placeOf(row[0].Integer, row[1].Integer, row[2].Text)]; it != nil {
			it.accounts = append(it.accounts, row[3].Text)
		}
		return nil
	})
}

// queues has items under keys.
type queues[K comparable] map[K][]*item

// take returns the first item under a key that has no line and is not dated before a day.
func (q queues[K]) take(key K, from journal.Date) *item {
	all := q[key]
	for len(all) > 0 && (all[0].line != nil || all[0].day < from) {
		all = all[1:]
		q[key] = all
	}
	if len(all) == 0 {
		return nil
	}
	return all[0]
}

// pairLinked finds the rows that an earlier import has linked: by their id if both have one, and
// else by their description.
func (b *bucket) pairLinked() {
	type key struct {
		date     journal.Date
		text, id string
	}
	const noID = "-"
	q := queues[key]{}
	for _, it := range b.items {
		for _, l := range it.links {
			exact := key{l.date, l.text, noID}
			if l.id != "" {
				exact = key{date: l.date, id: l.id}
			}
			loose := key{date: l.date, text: l.text}
			q[exact], q[loose] = append(q[exact], it), append(q[loose], it)
		}
	}
	for step := 0; step < 2 && len(q) > 0; step++ {
		for _, l := range b.lines {
			keys := [...]key{{date: l.date, id: l.id}, {l.date, l.text, noID}}
			if l.id == "" {
				keys = [...]key{keys[1], {date: l.date, text: l.text}}
			}
			if it := q.take(keys[step], 0); it != nil && l.item == nil {
				pair(l, it, true)
				l.linked = true
			}
		}
	}
}

// checkNumber returns the last number of a text without leading zeros, as in "CHK-001042"; it is
// empty if that has fewer than three digits.
func checkNumber(text string) string {
	rest := strings.TrimRight(text, "0123456789")
	if number := strings.TrimLeft(text[len(rest):], "0"); len(text)-len(rest) >= 3 {
		return number
	}
	return ""
}

// pairChecks finds the rows whose check number ends the reference of an entry. Checks take weeks to
// clear, and a column of their own leaves no doubt about what the number is.
func (b *bucket) pairChecks(days int) {
	q := queues[string]{}
	for _, it := range b.items {
		if number := checkNumber(it.reference); number != "" && !it.stated && it.source == "" {
			q[number] = append(q[number], it)
		}
	}
	for _, l := range b.lines {
		it := q.take(l.check, addDays(l.date, -days))
		if it != nil && l.item == nil && daysBetween(l.date, it.day) <= days {
			pair(l, it, true)
		}
	}
}

// nameWordsMax bounds the words of a reference that a row's text is searched for.
const nameWordsMax = 8

// pairNamed finds the rows whose text has the reference of an entry that is at most far days away.
// A reference without a digit, or of fewer than three characters, may be there by chance. So may
// one that can be a part of a date or an address, which therefore counts only within near days.
func (b *bucket) pairNamed(account string, near, far int, certain bool) {
	q, longest := queues[string]{}, 0
	for _, it := range b.items {
		name := wordsOf(strings.TrimPrefix(it.reference, account+"/"))
		if len(name) > len("ab ") && strings.ContainsAny(name, "0123456789") {
			q[name], longest = append(q[name], it), max(longest, strings.Count(name, " "))
		}
	}
	for _, l := range b.lines {
		for rest := l.words; rest != "" && len(q) > 0; _, rest, _ = strings.Cut(rest, " ") {
			for end, n := 0, 0; l.item == nil && end < len(rest) &&
				n < min(longest, nameWordsMax); n++ {
				end += strings.IndexByte(rest[end:], ' ') + 1
				name, days := rest[:end], far
				if q[name] == nil {
					continue
				}
				if isShortNumbers(name) {
					days = near
				}
				it := q.take(name, addDays(l.date, -days))
				if it != nil && (it.day == l.date ||
					!it.stated && daysBetween(l.date, it.day) <= days) {
					pair(l, it, certain)
				}
			}
		}
	}
}

// isShortNumbers reports whether all words are numbers of at most four digits.
func isShortNumbers(words string) bool {
	return !slices.ContainsFunc(strings.Fields(words), func(word string) bool {
		return len(word) > 4 || strings.Trim(word, "0123456789") != ""
	})
}

// cleared returns a test for the free entries that the bank's opening balance includes.
func (g *register) cleared() func(*item) bool {
	before := func(it *item) bool {
		return it.line == nil && (it.day < g.first || it.stated && !it.void && it.day == g.first)
	}
	included := false
	if g.opening != nil {
		gap := plus(minus(g.start, *g.opening), g.settledBefore())
		for _, it := range g.items {
			if before(it) {
				gap = plus(gap, it.amount)
			}
		}
		included = gap.Sign() == 0
	}
	return func(it *item) bool { return included && before(it) }
}
