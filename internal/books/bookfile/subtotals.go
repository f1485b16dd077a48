package bookfile

import (
	"hash/maphash"
	"slices"
)

// A pivot table has a subtotal for each group, above or below the group's members, and its label is
// just the name of the group. No single such row is evidence, since 300, 100, 200 is ordinary. This
// file finds them by the whole table: every row is a subtotal or one of its terms.

const (
	// groupLevelsMax is how many levels of subtotals the search looks for.
	groupLevelsMax = 4
	// groupEvidenceMin is the least evidence for subtotals that look like their members: the number
	// of different amounts plus groupTraits.surplus. 300, 100, 200 has 4, and so has 3, 1, 1, 1.
	// One column among several fits by chance more easily, and needs columnEvidenceMin.
	groupEvidenceMin, columnEvidenceMin = 5, 8
)

// listedRows has the rows with amounts that no label has shown to be totals.
type listedRows struct {
	indexes []int32
	// prints has the fingerprints of these rows: first for all their amounts, and then, if there
	// are several money columns, for each of them.
	prints [][]uint64
}

// list adds the current row to t.listed.
func (t *totalSearch) list(r *row) {
	if t.postSums || t.kinds[r.index] != dataRow ||
		!slices.ContainsFunc(t.cells, cellTally.isFilled) {
		return
	}
	l := &t.listed
	l.indexes = append(l.indexes, int32(r.index))
	l.prints[0] = append(l.prints[0], t.fingerprint(noColumn))
	for k := range l.prints[1:] {
		l.prints[k+1] = append(l.prints[k+1], t.fingerprint(t.money[k]))
	}
}

func (t *totalSearch) newListedRows() listedRows {
	if len(t.money) < 2 {
		return listedRows{prints: make([][]uint64, 1)}
	}
	return listedRows{prints: make([][]uint64, 1+len(t.money))}
}

var printSeed = maphash.MakeSeed()

// fingerprint returns a hash of the current row's amount in a column, or of all its amounts for
// noColumn. The hash is linear: the fingerprint of a sum is the sum of the fingerprints, modulo
// 2^64. So millions of rows can be added up in many ways, at a word for each.
func (t *totalSearch) fingerprint(column int) (sum uint64) {
	const scale = 1e9
	for _, c := range t.cells {
		num, den, ok := c.sum().Fraction()
		if ok && (column == noColumn || column == c.key.column) {
			sum += uint64(num) * uint64(scale/den) * (maphash.Comparable(printSeed, c.key) | 1)
		}
	}
	return sum
}

// term is a listed row.
type term struct {
	print uint64
	index int
}

// findSubtotals flags the subtotals of a table that consists of groups.
func (t *totalSearch) findSubtotals() error {
	var rows []term
	for k, prints := range t.listed.prints {
		rows = slices.Grow(rows[:0], len(prints))
		for i, index := range t.listed.indexes {
			if prints[i] != 0 && int(index) >= t.confirmed {
				rows = append(rows, term{prints[i], int(index)})
			}
		}
		least := groupEvidenceMin
		if k > 0 {
			least = columnEvidenceMin
		}
		found, err := t.flagEitherOrder(rows, least)
		// A payment and its refunds can follow the members that add up to a subtotal already. Some
		// of them may also cancel the subtotal itself, so they are sought from either end.
		for try := 0; try < 2 && !found && err == nil; try++ {
			kept := withoutCancelling(rows)
			if len(kept) == len(rows) {
				break
			}
			found, err = t.flagEitherOrder(kept, least)
			slices.Reverse(rows)
		}
		if found && k == 0 || err != nil {
			return err
		}
	}
	return nil
}

// withoutCancelling returns the rows without each run of neighbours that adds up to zero.
func withoutCancelling(rows []term) []term {
	kept, sum := make([]term, 0, len(rows)), uint64(0)
	// passed has the running sums before each kept row. One of them recurs after such a run.
	passed := make(map[uint64]struct{}, len(rows))
	for _, x := range rows {
		passed[sum] = struct{}{}
		kept, sum = append(kept, x), sum+x.print
		if _, recurs := passed[sum]; !recurs {
			continue
		}
		for back := sum; ; {
			back, kept = back-kept[len(kept)-1].print, kept[:len(kept)-1]
			delete(passed, back)
			if back == sum {
				break
			}
		}
	}
	return kept
}

// flagEitherOrder is flagGroups for subtotals above their members, or else below them.
func (t *totalSearch) flagEitherOrder(rows []term, least int) (bool, error) {
	if found, err := t.flagGroups(rows, least); found || err != nil {
		return found, err
	}
	slices.Reverse(rows)
	return t.flagGroups(rows, least)
}

// flagGroups reports whether some rows are groups that begin with their subtotals, and flags these.
// The last row may be the grand total.
func (t *totalSearch) flagGroups(rows []term, least int) (found bool, _ error) {
	for levels := groupLevelsMax; levels > 0 && len(rows) > 2; levels-- {
		heads, sum, rest := cutGroups(rows, levels)
		hasTotal := len(rest) == 1 && rest[0].print == sum
		if len(rest) > 0 && !hasTotal {
			continue
		}
		g, err := t.examineGroups(rows[:len(rows)-len(rest)], heads)
		if err != nil {
			return false, err
		}
		// A grand total confirms the groups, unless it may be just another equal amount.
		confirmed := hasTotal && (len(heads) > 1 || t.names[rest[0].index] >= maybeTotal)
		// If every group has one member, the rows may be just pairs of equal amounts.
		likely := g.odd || g.surplus > 0 && (confirmed || len(g.amounts)+g.surplus >= least)
		if !likely || g.texts > 1 {
			continue
		}
		var r row
		for _, head := range append(heads, rest...) {
			if err := t.rows.read(head.index, &r); err != nil {
				return false, err
			}
			t.flag(&r, "the row may be a subtotal, since the table consists of groups of rows "+
				"and their sums")
		}
		return true, nil
	}
	return false, nil
}

// cutGroups takes as many groups from rows as it can, each with some levels of subtotals. It
// returns the subtotals, the sum of the groups, and the rows after them.
func cutGroups(rows []term, levels int) (heads []term, sum uint64, rest []term) {
	for len(rows) > 0 {
		more, after, ok := cutGroup(rows, levels, heads)
		if !ok {
			break
		}
		heads, sum, rows = more, sum+rows[0].print, after
	}
	return heads, sum, rows
}

// cutGroup takes from rows the group whose subtotal is the first of them, and appends its subtotals
// to heads.
func cutGroup(rows []term, levels int, heads []term) (_, rest []term, ok bool) {
	head, rest := rows[0], rows[1:]
	if levels == 0 {
		return heads, rest, true
	}
	heads = append(heads, head)
	for left := head.print; left != 0; {
		if len(rest) == 0 {
			return nil, nil, false
		}
		left -= rest[0].print
		if heads, rest, ok = cutGroup(rest, levels-1, heads); !ok {
			return nil, nil, false
		}
	}
	return heads, rest, true
}

// groupTraits say how unlikely some groups are to be chance.
type groupTraits struct {
	amounts map[uint64]bool // the different amounts
	// surplus counts the members beyond one for each group. A group that recurs, as monthly
	// payments do, counts once.
	surplus int
	odd     bool // every subtotal leaves a cell empty that all of several members fill
	// texts is the most texts that a subtotal has and the next row lacks. A subtotal has only its
	// label. The postings of a journal add up too, but differ in both their accounts and their
	// sides.
	texts int
}

// examineGroups returns the traits of some groups, whose subtotals are heads.
func (t *totalSearch) examineGroups(rows, heads []term) (groupTraits, error) {
	g := groupTraits{amounts: map[uint64]bool{}}
	sums, common, recurs := map[uint64]bool{}, everyCell, false
	var shapes []rowShape
	var r, head row
	for _, x := range rows {
		if err := t.rows.read(x.index, &r); err != nil {
			return g, err
		}
		g.amounts[x.print], g.texts = true, max(g.texts, ownTexts(&head, &r))
		if len(heads) > 0 && heads[0] == x {
			recurs, sums[x.print] = sums[x.print], true
			heads, shapes = heads[1:], append(shapes, shapeOf(&r))
			head, r = r, head
			continue
		}
		if len(head.cells) == 0 && !recurs {
			g.surplus++
		}
		head.cells, common = head.cells[:0], common&shapeOf(&r)
	}
	g.odd = len(rows)-len(shapes) > 1 &&
		!slices.ContainsFunc(shapes, func(s rowShape) bool { return !s.lacks(common) })
	return g, nil
}

// ownTexts counts the texts of r that the row other does not have in the same column.
func ownTexts(r, other *row) (n int) {
	for i, cell := range r.cells {
		if cell != "" && cell != other.raw(i) && kindOfCell(cell) == textCell {
			n++
		}
	}
	return n
}
