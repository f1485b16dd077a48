package regex

// kind says what a node matches.
type kind uint8

const (
	sequence    kind = iota // all of subs, in order
	alternation             // one of subs
	repetition              // subs[0], from least to most times
	group                   // subs[0], which it captures
	character               // one of set
	constraint              // the empty text, where the test holds
)

// preference says whether a node takes the longest or the shortest of its possible matches.
type preference uint8

const (
	longest preference = 1 << iota
	shortest
	mixed = longest | shortest
)

const unbounded = -1

// node is a part of an expression.
type node struct {
	kind        kind
	subs        []*node
	set         *set
	least, most int
	number      int // the number of a group
	// test is the letter of a constraint escape, ^ or $ for the ends of a line, or > or < to look
	// ahead or behind for subs[0].
	test    byte
	negated bool

	prefers  preference // 0 if the node has no preference
	contains preference // all preferences within it
	captures bool       // it is or contains a group

	automata [2]*automaton // forward and backward, once they are needed
	// first and rest are derived nodes, which groups.go builds when it needs them. For a sequence
	// they are its leading part and the remainder (see cut). For a repetition, rest is the same
	// with one iteration fewer (see fewer).
	first *node
	rest  *node
}

// newNode returns a node with the given parts. If prefers is 0, the node takes the preference of
// its first part that has one.
func newNode(k kind, prefers preference, subs ...*node) *node {
	n := &node{kind: k, subs: subs, prefers: prefers, contains: prefers, captures: k == group}
	for _, sub := range subs {
		if n.prefers == 0 {
			n.prefers = sub.prefers
		}
		n.contains |= sub.contains
		n.captures = n.captures || sub.captures
	}
	return n
}

// repeated returns the node for sub{least,most}, where most may be unbounded. x{0} matches only the
// empty text.
func repeated(sub *node, least, most int, prefers preference) *node {
	if most == 0 {
		return newNode(sequence, 0)
	}
	n := newNode(repetition, prefers, sub)
	n.least, n.most = least, most
	return n
}
