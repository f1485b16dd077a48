package coverage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// Range is the entries from First to Last, such as {5, 9}. It is empty if Last is lower.
type Range struct {
	First juno.Index `json:"first"`
	Last  juno.Index `json:"last"`
}

// Ranges is a set of entries: ascending ranges that do not touch.
type Ranges []Range

// With returns the union with ranges in any order.
func (rs Ranges) With(more ...Range) (union Ranges) {
	all := slices.Concat(rs, more)
	slices.SortFunc(all, func(a, b Range) int { return cmp.Compare(a.First, b.First) })
	for _, r := range all {
		switch last := len(union) - 1; {
		// An empty range adds nothing.
		case r.Last < r.First:
		// r overlaps or touches the last range of the union.
		case last >= 0 && r.First <= union[last].Last+1:
			union[last].Last = max(union[last].Last, r.Last)
		default:
			union = append(union, r)
		}
	}
	return union
}

// Without returns the entries that are not among the others.
func (rs Ranges) Without(others Ranges) (rest Ranges) {
	for _, r := range rs {
		for len(others) > 0 && others[0].Last < r.First {
			others = others[1:]
		}
		for _, o := range others {
			if o.First > r.Last {
				break
			}
			if o.First > r.First {
				rest = append(rest, Range{r.First, o.First - 1})
			}
			r.First = o.Last + 1
		}
		if r.First <= r.Last {
			rest = append(rest, r)
		}
	}
	return rest
}

// Within returns the entries that are among the others too.
func (rs Ranges) Within(others Ranges) Ranges { return rs.Without(rs.Without(others)) }

// rangesShown is how many ranges a message names.
const rangesShown = 5

// String returns a text such as "entries 1 to 4, 9 to 12".
func (rs Ranges) String() string {
	var texts []string
	for _, r := range rs[:min(len(rs), rangesShown)] {
		texts = append(texts, fmt.Sprintf("%d to %d", r.First, r.Last))
	}
	if more := len(rs) - rangesShown; more > 0 {
		texts = append(texts, fmt.Sprintf("and %d more ranges", more))
	}
	return "entries " + strings.Join(texts, ", ")
}
