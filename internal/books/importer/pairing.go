package importer

import (
	"maps"
	"slices"

	"juno/internal/command/imports"
)

// The functions of this file pair lines and items that all have the same amount, by their dates.
// Both lists are sorted by day. If a line in the list has an item, that item is in the list of
// items, and the other way round.

// pairNear extends the pairs of some lines and items to a maximum matching in which no pair is more
// than days apart. A line that has a partner keeps one, and the nearest pairs are made first. The
// time is linear in the lines and items, times the days.
func pairNear(lines []*line, items []*item, days int) {
	free, open := slices.Clone(lines), slices.Clone(items)
	for gap := 0; gap <= days; gap++ {
		free = slices.DeleteFunc(free, func(l *line) bool { return l.item != nil })
		open = slices.DeleteFunc(open, func(it *item) bool { return it.line != nil })
		if len(free) == 0 || len(open) == 0 {
			break
		}
		pairAt(free, open, -gap)
		pairAt(free, open, gap)
	}
	if augment(lines, items, days) {
		pairInOrder(lines, items)
	}
	preferEarlier(lines, items, days)
}

// pairAt gives each free line a free item that is exactly offset days after it.
func pairAt(lines []*line, items []*item, offset int) {
	for _, l := range lines {
		if l.item != nil {
			continue
		}
		items = skipBefore(items, l.ordinal+offset)
		if len(items) > 0 && items[0].ordinal == l.ordinal+offset {
			pair(l, items[0], false)
		}
	}
}

// skipBefore returns the items from the first free one that is not before a day.
func skipBefore(items []*item, ordinal int) []*item {
	for len(items) > 0 && (items[0].line != nil || items[0].ordinal < ordinal) {
		items = items[1:]
	}
	return items
}

// augment extends the pairs to a maximum matching, and reports whether it added any.
//
// It first computes a second matching, earliest, by giving each line in turn the earliest item that
// is left within its reach. That is a maximum matching, because all lines reach equally far. The
// pairs of both matchings together form disjoint paths. A path that begins at a free line and ends
// at a free item gains a pair if it switches to earliest.
func augment(lines []*line, items []*item, days int) (grown bool) {
	if !slices.ContainsFunc(lines, func(l *line) bool { return l.item == nil }) ||
		!slices.ContainsFunc(items, func(it *item) bool { return it.line == nil }) {
		return false
	}
	earliest := map[*line]*item{}
	for _, l := range lines {
		for len(items) > 0 && items[0].ordinal < l.ordinal-days {
			items = items[1:]
		}
		if len(items) > 0 && items[0].ordinal <= l.ordinal+days {
			earliest[l], items = items[0], items[1:]
		}
	}
	for _, l := range lines {
		if l.item != nil {
			continue
		}
		// Follow the path from l: to its earliest item, to that item's present line, and so on. If
		// it ends at a free item, give each line on it its earliest item.
		end := earliest[l]
		for end != nil && end.line != nil {
			end = earliest[end.line]
		}
		for end != nil && l != nil {
			next := earliest[l].line
			pair(l, earliest[l], false)
			l, grown = next, true
		}
	}
	return grown
}

// pairInOrder pairs anew the lines and items that have partners, the first line with the first item
// and so on. No other way has a smaller sum of distances, or a smaller greatest one.
func pairInOrder(lines []*line, items []*item) {
	for _, l := range lines {
		if l.item == nil {
			continue
		}
		for items[0].line == nil {
			items = items[1:]
		}
		pair(l, items[0], false)
		items = items[1:]
	}
}

// preferEarlier gives a line whose item is dated later a free earlier item instead. Left open, the
// earlier item would make the book balance differ from the bank's on the day of the line, and the
// balances could not confirm the pair.
func preferEarlier(lines []*line, items []*item, days int) {
	for _, l := range lines {
		if l.item == nil || l.item.ordinal <= l.ordinal {
			continue
		}
		items = skipBefore(items, l.ordinal-days)
		if len(items) > 0 && items[0].ordinal <= l.ordinal {
			l.item.line = nil
			pair(l, items[0], false)
		}
	}
}

// pairByRules pairs the lines of each category separately. A line first takes an item that posts to
// the account of its rule, or is a transfer from that account. A line without a rule takes any
// transfer. The lines that are left may then take any item for which due is true.
func (b *bucket) pairByRules(days int, due func(*item) bool) {
	byOther := groupBy(b.lines, func(l *line) string { return l.other })
	others := slices.Sorted(maps.Keys(byOther))
	// The lines without a rule have the key "", and come last in this order.
	for _, other := range slices.Backward(others) {
		b.extend(byOther[other], days, func(it *item) bool {
			return it.Source != "" && (other == "" || imports.Covers(it.Source, other)) ||
				slices.Contains(it.accounts, other)
		})
	}
	for _, other := range others {
		b.extend(byOther[other], days, due)
	}
}

// extend pairs as many of some lines as it can. It uses the free items that fit, and may reassign
// the items that these lines have. Certain pairs stay as they are, and so do pairs with another
// statement's row.
func (b *bucket) extend(lines []*line, days int, fits func(*item) bool) {
	if !slices.ContainsFunc(b.items, func(it *item) bool { return it.line == nil && fits(it) }) {
		return
	}
	// open has the lines that take part, and held has the items that some of them have now. If all
	// of them have one, there is nothing to gain.
	held := map[*item]bool{}
	var open []*line
	for _, l := range lines {
		switch {
		case l.item == nil:
			open = append(open, l)
		case !l.certain && !l.item.stated():
			open, held[l.item] = append(open, l), true
		}
	}
	if len(open) == len(held) {
		return
	}
	pairNear(open, without(b.items, func(it *item) bool {
		return !held[it] && (it.line != nil || !fits(it))
	}), days)
}

// groupBy returns the elements of a list under their keys, in their order.
func groupBy[T any, K comparable](all []T, key func(T) K) map[K][]T {
	groups := map[K][]T{}
	for _, x := range all {
		k := key(x)
		groups[k] = append(groups[k], x)
	}
	return groups
}

// without returns a copy of a list that lacks some elements.
func without[T any](all []T, unwanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), unwanted)
}
