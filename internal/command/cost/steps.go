package cost

import "time"

// A step is a log entry that expires or captures the pending entries that are due: a noop, or the
// start of a term (IsStep). One step handles a limited number of them, so a backlog needs many
// steps. The steps that a node appends at once are a round, and commands wait for at most one
// round.
const (
	// StepsMax bounds the steps of a round. The duration of earlier rounds is no bound, because
	// cheap steps can be followed by expensive ones at any time.
	StepsMax = 64
	// roundTime is how long the execution of a round should take.
	roundTime = 20 * time.Millisecond
)

// NextSteps returns the number of steps in the next round, given the size and the duration of a
// round that left a backlog. It aims at roundTime, and at most doubles the size.
func NextSteps(steps int, took time.Duration) int {
	fit := int64(steps) * int64(roundTime) / int64(max(took, 1))
	return int(max(1, min(fit, 2*int64(steps), StepsMax)))
}
