package regex

import (
	"slices"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// automaton is a nondeterministic automaton for a node, with the memory to run it. State 0 accepts.
type automaton struct {
	states   []state
	start    int32
	backward bool

	now, then []thread // the threads at the current and at the previous position
	stack     []int32
	// round numbers the current position. A state whose own round equals it has been reached at
	// this position, so no marks need to be cleared between positions.
	round int
}

// state is a state of an automaton. If it has a node, it goes to next when that character or
// constraint matches. Otherwise it goes to both next and other without reading anything. round is
// the automaton's round in which the state was last reached.
type state struct {
	node        *node
	next, other int32
	round       int
}

type thread struct {
	state int32
	from  int // where its match began
}

// stateBytes estimates the memory of a state, for the budget.
const stateBytes = 96

// matcher holds the state of one search with an expression. Once err is set, its results are
// meaningless.
type matcher struct {
	*Expression
	env   *types.Env
	text  string
	spans []Span
	steps int // work that has not been charged to the budget yet
	err   error
}

// finish charges the work so far to the budget, and returns the first error of the search.
func (m *matcher) finish() error {
	if m.err == nil {
		m.err = m.env.Work(m.steps)
	}
	m.steps = 0
	return m.err
}

// automaton returns the automaton of a node, which reads the text from right to left if backward is
// set. It is built on first use, and kept in the node.
func (m *matcher) automaton(n *node, backward bool) *automaton {
	slot := &n.automata[0]
	if backward {
		slot = &n.automata[1]
	}
	if *slot != nil {
		return *slot
	}
	a := &automaton{states: make([]state, 1), backward: backward}
	a.start = m.compile(a, n, 0)
	if m.err == nil {
		m.err = m.env.Borrow(len(a.states) * stateBytes)
	}
	if m.err == nil {
		*slot = a
	}
	return a
}

// compile adds the states of a node, which lead to next, and returns the first.
func (m *matcher) compile(a *automaton, n *node, next int32) int32 {
	add := func(s state) int32 {
		a.states = append(a.states, s)
		return int32(len(a.states) - 1)
	}
	// Count every node and not only the states, since repeating an empty node takes time too.
	if m.states++; m.states > statesMax && m.err == nil {
		m.err = tooComplex()
	}
	if m.steps += 8; m.err != nil {
		return 0
	}
	switch n.kind {
	case sequence, group:
		// Each part needs the first state of the part that is read after it, so compile them in the
		// reverse order of reading.
		for i := range n.subs {
			if !a.backward {
				i = len(n.subs) - 1 - i
			}
			next = m.compile(a, n.subs[i], next)
		}
		return next
	case alternation:
		first := m.compile(a, n.subs[0], next)
		for _, sub := range n.subs[1:] {
			first = add(state{next: first, other: m.compile(a, sub, next)})
		}
		return first
	case repetition:
		// The states are built from the end: first the loop of an unbounded repetition or the
		// optional copies of a bounded one, and then the required copies. The body of the loop
		// serves as one required copy.
		first, copies := next, n.least
		if n.most == unbounded {
			loop := add(state{other: next})
			body := m.compile(a, n.subs[0], loop)
			if a.states[loop].next, first = body, loop; copies > 0 {
				first, copies = body, copies-1
			}
		}
		for range n.most - n.least {
			first = add(state{next: m.compile(a, n.subs[0], first), other: next})
		}
		for range copies {
			first = m.compile(a, n.subs[0], first)
		}
		return first
	}
	return add(state{node: n, next: next})
}

// clear begins a new position: the current threads become a.then, and a.now is empty.
func (a *automaton) clear() {
	a.now, a.then = a.then[:0], a.now
	a.round++
}

// enter adds a thread, and all that it reaches at a position without reading a character.
func (m *matcher) enter(a *automaton, t thread, at int) {
	for a.stack = append(a.stack[:0], t.state); len(a.stack) > 0 && m.err == nil; m.steps++ {
		t.state, a.stack = a.stack[len(a.stack)-1], a.stack[:len(a.stack)-1]
		s := &a.states[t.state]
		if s.round == a.round {
			continue
		}
		switch s.round = a.round; {
		case t.state == 0 || s.node != nil && s.node.kind == character:
			a.now = append(a.now, t)
		case s.node == nil:
			a.stack = append(a.stack, s.other, s.next)
		case m.holds(s.node, at):
			a.stack = append(a.stack, s.next)
		}
	}
}

// advance moves the threads over one character, and returns the new position.
func (m *matcher) advance(a *automaton, at int) int {
	r, size := utf8.DecodeRuneInString(m.text[at:])
	if a.backward {
		r, size = utf8.DecodeLastRuneInString(m.text[:at])
		size = -size
	}
	a.clear()
	for _, t := range a.then {
		if s := a.states[t.state]; t.state != 0 {
			if m.steps += s.node.set.size(); s.node.set.has(r) {
				m.enter(a, thread{s.next, t.from}, at+size)
			}
		}
	}
	if m.steps++; m.steps > 4096 {
		_ = m.finish() // the callers look at m.err
	}
	return at + size
}

// search returns the first match that begins at the offset at or later. It keeps the threads in the
// order in which they began, so that the earliest one wins when several reach the same state.
func (m *matcher) search(at int) Span {
	a, best := m.automaton(m.root, false), None
	for a.clear(); m.err == nil; at = m.advance(a, at) {
		if best == None {
			m.enter(a, thread{a.start, at}, at)
		}
		// The accepting state was reached. Keep only the threads that can give a better match:
		// those that began earlier, or at the same offset if the longest match is preferred.
		if a.states[0].round == a.round && m.err == nil {
			i := slices.IndexFunc(a.now, func(t thread) bool { return t.state == 0 })
			best = Span{a.now[i].from, at}
			a.now = slices.DeleteFunc(a.now, func(t thread) bool {
				return t.from > best.From || t.from == best.From && m.root.prefers == shortest
			})
		}
		if at >= len(m.text) || best != None && len(a.now) == 0 {
			break
		}
	}
	return best
}

// ends runs the node n from the position at towards limit, backward if backward is set. It yields
// each position at which a match of n ends, until yield returns false.
func (m *matcher) ends(n *node, backward bool, at, limit int, yield func(int) bool) {
	a := m.automaton(n, backward)
	a.clear()
	m.enter(a, thread{state: a.start}, at)
	for ; m.err == nil && len(a.now) > 0; at = m.advance(a, at) {
		if a.states[0].round == a.round && !yield(at) {
			return
		}
		if backward && at <= limit || !backward && at >= limit {
			return
		}
	}
}

// holds reports whether a constraint matches at a position. A and Z are the ends of the text, ^ and
// $ the ends of a line, and > and < look ahead and behind. m and M are the start and end of a word,
// y is either of these, and Y neither.
func (m *matcher) holds(n *node, at int) bool {
	switch n.test {
	case 'A':
		return at == 0
	case 'Z':
		return at == len(m.text)
	case '^':
		return at == 0 || m.text[at-1] == '\n'
	case '$':
		return at == len(m.text) || m.text[at] == '\n'
	case '<', '>':
		found, limit := false, len(m.text)
		if n.test == '<' {
			limit = 0
		}
		m.ends(n.subs[0], n.test == '<', at, limit, func(int) bool {
			found = true
			return false
		})
		return found != n.negated
	}
	before, _ := utf8.DecodeLastRuneInString(m.text[:at])
	after, _ := utf8.DecodeRuneInString(m.text[at:])
	switch was, is := isWord(before), isWord(after); n.test {
	case 'm':
		return !was && is
	case 'M':
		return was && !is
	default:
		return (was != is) == (n.test == 'y')
	}
}
