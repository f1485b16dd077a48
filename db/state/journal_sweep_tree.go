package state

import (
	"juno"
	"juno/internal/command/journal"
)

// headroom returns how much a posting of all or fill can move before the total of a tree reaches
// its min or max, given the amounts so far. It reports false if the tree does not limit the
// posting.
//
// For example, a customer has the min 10 and holds 50 in each of two accounts. A debit of all takes
// 50 from the first, and then a debit of all takes 40 from the second.
func (s *sweeper) headroom(t *tree, p *journal.Posting) (most juno.Amount, limits bool) {
	// The amount would tell a limited sender the total of a tree outside its scope. Such a tree can
	// only refuse the entry.
	if !t.bounded || !s.scope.Covers(t.name) || s.returnsTo(t, p) {
		return most, false
	}
	// The posting either raises the total, in the sign of the tree's kind, or lowers it.
	b := &t.bounds
	raises := p.Debit == b.Kind.DebitsRaise()
	total := extreme(b.Kind, &t.total, raises)
	switch {
	case raises && b.HasMax:
		most = s.sum.sub(b.Max, total)
	case !raises && b.HasMin:
		most = s.sum.sub(total, b.Min)
	default:
		return most, false
	}
	// A total that is already beyond its bound may stay where it is.
	if most.Sign() < 0 {
		most = juno.Amount{}
	}
	for i := range s.postings {
		switch q := &s.postings[i]; {
		case q == p || q.Currency != p.Currency || !journal.InTree(t.name, q.Account):
		case q.Debit == p.Debit:
			most = s.sum.sub(most, q.Amount)
		// A pending posting might not be captured, so it makes no space for another.
		case !s.pending:
			most = s.sum.add(most, q.Amount)
		}
	}
	return most, true
}

// returnsTo reports whether the amount of a posting would stay within its tree, and so could not
// change the total. That is so if the tree has each fill and rest on the other side. A pending
// entry must lie within the tree as a whole (see noteInternal).
func (s *sweeper) returnsTo(t *tree, p *journal.Posting) (returns bool) {
	for _, q := range s.postings {
		receives := q.Computed > journal.All && q.Debit != p.Debit
		if q.Currency != p.Currency || !receives && !s.pending {
			continue
		}
		if !journal.InTree(t.name, q.Account) {
			return false
		}
		returns = true
	}
	return returns
}
