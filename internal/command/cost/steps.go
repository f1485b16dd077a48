package cost

import "time"

// A step is a log entry that expires or captures the pending entries that are due: a noop, or the
// start of a term (IsStep). Steps are appended in rounds, and commands wait for at most one round.
const (
	// StepsMax bounds a round. Cheap steps can be followed by expensive ones at any time.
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
