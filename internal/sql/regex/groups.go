package regex

// divide records the spans of the groups within n, given that n matches exactly the span s. Earlier
// parts of a sequence choose their length first, each by its own preference, from the lengths that
// let the later parts match.
func (m *matcher) divide(n *node, s Span) {
	if !n.captures || m.err != nil {
		return
	}
	switch n.kind {
	case group:
		m.spans[n.number] = s
		m.divide(n.subs[0], s)
	case alternation:
		for _, sub := range n.subs {
			if m.covers(sub, s) {
				m.divide(sub, s)
				return
			}
		}
	case sequence:
		for ; n.captures && m.err == nil && len(n.subs) > 1; n = n.rest {
			n.cut()
			at := m.split(n.first, n.first.prefers, m.starts(n.rest, s), s, s.From)
			m.divide(n.first, Span{s.From, at})
			s.From = at
		}
		m.divide(n.subs[0], s)
	case repetition:
		m.lastRound(n, s)
	}
}

// cut splits a sequence into n.first and n.rest. Leading parts that have no groups and no
// conflicting preferences all go into n.first, so that they choose their length together.
func (n *node) cut() {
	if n.rest != nil {
		return
	}
	count, seen := 0, preference(0)
	for ; count < len(n.subs)-1; count++ {
		if seen |= n.subs[count].contains; seen == mixed || n.subs[count].captures {
			break
		}
	}
	count = max(count, 1)
	n.first, n.rest = newNode(sequence, 0, n.subs[:count]...),
		newNode(sequence, 0, n.subs[count:]...)
}

// fewer returns the repetition that remains after one iteration of n.
func (n *node) fewer() *node {
	if n.least == 0 && n.most == unbounded {
		return n
	}
	if n.rest == nil {
		n.rest = repeated(n.subs[0], max(n.least-1, 0), max(n.most-1, unbounded), n.prefers)
	}
	return n.rest
}

// lastRound records the groups of the repetition n, which matches the span s. They come from its
// last iteration, so the task is to find where that iteration begins.
func (m *matcher) lastRound(n *node, s Span) {
	sub := n.subs[0]
	switch {
	// At least one iteration is required, so x{m,n} is read as x{m-1,n-1}x. The earlier iterations
	// choose their length together.
	case n.least > 0:
		s.From = m.split(n.fewer(), n.prefers, m.starts(sub, s), s, s.From)
	// The empty text counts as one iteration, if the operand can match it and does not prefer the
	// shortest match. Otherwise there is no iteration, and the groups stay unset.
	case s.From == s.To:
		if sub.prefers == shortest || !m.covers(sub, s) {
			return
		}
	// Each iteration in turn chooses a length of at least one byte that lets the remaining
	// iterations match, until one reaches the end. starts is kept while the remainder is the same,
	// as for x*.
	default:
		var starts []bool
		for m.err == nil {
			if rest := n.fewer(); starts == nil || rest != n {
				n, starts = rest, m.starts(rest, s)
			}
			at := m.split(sub, sub.prefers, starts, s, s.From+1)
			if at == s.To {
				break
			}
			s.From = at
		}
	}
	m.divide(sub, s)
}

// covers reports whether n matches exactly the span s.
func (m *matcher) covers(n *node, s Span) (found bool) {
	m.ends(n, false, s.From, s.To, func(at int) bool {
		found = at == s.To
		return true
	})
	return found
}

// starts returns a table of the positions in s from which n matches up to the end of s. It is
// indexed by the distance from that end.
func (m *matcher) starts(n *node, s Span) []bool {
	if m.err == nil {
		m.err = m.env.Borrow(s.To - s.From)
	}
	if m.err != nil {
		return nil
	}
	starts := make([]bool, s.To-s.From+1)
	m.ends(n, true, s.To, s.From, func(at int) bool {
		starts[s.To-max(at, s.From)] = true
		return true
	})
	return starts
}

// split returns the end of a match of n that begins at s.From: the first possible one if prefers is
// shortest, and otherwise the last. An end is possible if it is not before the offset least, and
// the table starts says that the rest of the pattern can match from there.
func (m *matcher) split(n *node, prefers preference, starts []bool, s Span, least int) int {
	best := s.To
	m.ends(n, false, s.From, s.To, func(at int) bool {
		if at < least || at > s.To || !starts[s.To-at] {
			return true
		}
		best = at
		return prefers != shortest
	})
	return best
}
