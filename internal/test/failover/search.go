package failover

import (
	"hash/maphash"
	"slices"
	"strings"
)

// step is a transition to the state next. violation names the property that it breaks, or is "".
type step[S any] struct {
	actor, action string
	next          S
	violation     string
}

// outcome is the result of a search. trace is the shortest way to the violation, if there is one.
type outcome struct {
	states           int
	violation, trace string
}

// search visits, breadth first, every state that steps leads to, until a step has a violation.
// check returns the violation of a new state, or "".
func search[S comparable](first S, steps func(*S, func(*step[S])), check func(*S) string) outcome {
	type origin struct {
		parent        int
		actor, action string
	}
	// Only the hashes of the states are kept. Among ten million, a collision has a chance of one in
	// several hundred thousand.
	seed := maphash.MakeSeed()
	seen := map[uint64]bool{maphash.Comparable(seed, first): true}
	origins, queue, violation := []origin{{}}, []S{first}, ""
	for at := 0; len(queue) > 0 && violation == ""; at, queue = at+1, queue[1:] {
		steps(&queue[0], func(s *step[S]) {
			hash := maphash.Comparable(seed, s.next)
			if violation != "" || s.violation == "" && seen[hash] {
				return
			}
			if violation = s.violation; violation == "" {
				violation = check(&s.next)
			}
			seen[hash] = true
			origins, queue = append(origins, origin{at, s.actor, s.action}), append(queue, s.next)
		})
	}
	var trace []string
	for at := len(origins) - 1; at > 0 && violation != ""; at = origins[at].parent {
		trace = append(trace, origins[at].actor+" "+origins[at].action)
	}
	slices.Reverse(trace)
	return outcome{len(origins), violation, strings.Join(trace, "; ")}
}
