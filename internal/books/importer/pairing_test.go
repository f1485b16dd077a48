package importer

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// mostPairs tries every way to pair the lines with the items that are not taken.
func mostPairs(lines []*line, items []*item, taken uint, days int) int {
	if len(lines) == 0 {
		return 0
	}
	most := mostPairs(lines[1:], items, taken, days)
	for i, it := range items {
		if taken&(1<<i) == 0 && distance(lines[0], it) <= days {
			most = max(most, 1+mostPairs(lines[1:], items, taken|1<<i, days))
		}
	}
	return most
}

// nearestFirst returns the lines that have an item, or get one if the nearest pair is made again
// and again.
func nearestFirst(lines []*line, items []*item, days int) map[*line]bool {
	paired, taken := map[*line]bool{}, map[*item]bool{}
	for _, l := range lines {
		if l.item != nil {
			paired[l], taken[l.item] = true, true
		}
	}
	for gap := range days + 1 {
		for _, offset := range []int{-gap, gap} {
			for _, l := range lines {
				for _, it := range items {
					if !paired[l] && !taken[it] && it.ordinal == l.ordinal+offset {
						paired[l], taken[it] = true, true
					}
				}
			}
		}
	}
	return paired
}

func randomDays(random *rand.Rand) []int {
	days := make([]int, random.IntN(7))
	for i := range days {
		days[i] = random.IntN(14)
	}
	slices.Sort(days)
	return days
}

func TestPairsAreAsManyAsPossibleAndTheNearestComeFirst(t *testing.T) {
	for seed := range uint64(5000) {
		random := rand.New(rand.NewPCG(seed, 1))
		days := random.IntN(5)
		var lines []*line
		var items []*item
		for _, day := range randomDays(random) {
			items = append(items, &item{ordinal: day})
		}
		for _, day := range randomDays(random) {
			l := &line{ordinal: day}
			lines = append(lines, l)
			// Better evidence has made some pairs before.
			if i := random.IntN(12); i < len(items) && items[i].line == nil &&
				distance(l, items[i]) <= days {
				pair(l, items[i], false)
			}
		}
		nearest, pairs := nearestFirst(lines, items, days), 0
		pairNear(lines, items, days)
		for _, l := range lines {
			switch {
			case l.item == nil && nearest[l]:
				t.Fatalf("seed %d: the line of day %d lost its item", seed, l.ordinal)
			case l.item == nil:
			case l.item.line != l || distance(l, l.item) > days:
				t.Fatalf("seed %d: the line of day %d has a wrong item", seed, l.ordinal)
			default:
				pairs++
			}
		}
		if want := mostPairs(lines, items, 0, days); pairs != want {
			t.Fatalf("seed %d: %d pairs, want %d", seed, pairs, want)
		}
	}
}
