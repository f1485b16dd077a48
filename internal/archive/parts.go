package archive

import (
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/archive/archivefile"
)

// Part is one file of an archive, with the entries [From, To). If State is set, From is 1, and the
// file has a snapshot in place of its first entries.
type Part struct {
	Name     string
	From, To juno.Index
	State    bool
}

// newPart returns a part in the timeline of the last listing, or in the ledger's first timeline if
// nothing was listed yet.
func (o *Options) newPart(from, to juno.Index, state bool) Part {
	if t := o.listing.timeline; t != nil {
		return Part(t.NewPart(from, to, state))
	}
	return Part(archivefile.New(o.ID, from, to, state))
}

// ErrNone means that an archive has no part of the ledger.
var ErrNone = errors.New("no archive of that ledger here")

// way is the best continuation from some entry: part is the best part that begins with that entry,
// and end is the entry after the last one that this part and the parts that follow it reach.
type way struct {
	part Part
	end  juno.Index
}

// chain returns the parts that continue each other from entry 1 on and reach furthest. There is a
// choice if several processes have archived at once. A part with all its entries is preferred to a
// part with a snapshot, even if that reaches further.
func chain(all []Part) (chain []Part) {
	best := ways(all)
	for next, ok := best[1]; ok; next, ok = best[next.part.To] {
		chain = append(chain, next.part)
	}
	return chain
}

// ways returns the best way from each entry with which a part begins.
func ways(all []Part) map[juno.Index]way {
	all = slices.Clone(all)
	// The parts are visited from last to first, because the reach of a part depends on the parts
	// that continue it.
	slices.SortFunc(all, func(a, b Part) int {
		if a.From != b.From {
			return int(int64(b.From) - int64(a.From))
		}
		return strings.Compare(a.Name, b.Name)
	})
	best := map[juno.Index]way{}
	for _, p := range all {
		end, before := max(p.To, best[p.To].end), best[p.From]
		// Prefer a part without a snapshot. Among parts of the same kind, prefer the one that
		// reaches furthest.
		if before.end == 0 || before.part.State && !p.State ||
			end > before.end && before.part.State == p.State {
			best[p.From] = way{p, end}
		}
	}
	return best
}

// spareOf reports for each part of a chain whether there is a substitute for it. A substitute is
// another part with the same first entry. It can also be an overlapping part that belongs to
// another sequence of parts from entry 1 to the end of the chain. For example, if the chain is
// 1-100 and 101-200, then a part 1-200 is a substitute for both.
func spareOf(all, chain []Part) []bool {
	all = slices.Clone(all)
	slices.SortFunc(all, func(a, b Part) int { return int(int64(a.From) - int64(b.From)) })
	// begin counts the parts that begin with each entry. reached has the entries with which a part
	// can continue some sequence of parts from entry 1.
	best, begin, inChain := ways(all), map[juno.Index]int{}, map[string]bool{}
	for i := range chain {
		inChain[chain[i].Name] = true
	}
	reached := map[juno.Index]bool{1: true}
	var others []Part // the parts on other ways from entry 1 to the end of the chain
	for _, p := range all {
		begin[p.From]++
		if !reached[p.From] || p.State && !chain[0].State { // a snapshot cannot replace entries
			continue
		}
		reached[p.To] = true
		if !inChain[p.Name] && max(p.To, best[p.To].end) >= chain[len(chain)-1].To {
			others = append(others, p)
		}
	}
	spare, end := make([]bool, len(chain)), juno.Index(0)
	for i, p := range chain {
		// end becomes the furthest end of the other parts that begin before p ends. If it lies
		// after the beginning of p, one of them overlaps p.
		for ; len(others) > 0 && others[0].From < p.To; others = others[1:] {
			end = max(end, others[0].To)
		}
		spare[i] = begin[p.From] > 1
		if end > p.From { // rule: archive-spare
			spare[i] = true
		}
	}
	return spare
}
