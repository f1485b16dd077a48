package tail

import "time"

// beat is the longest time for which a primary with the timing Prompt shows no sign of life. Every
// deadline of the tail follows from it, so that a single lost request causes no failover. Books
// beat less often, but their callers are no more patient, so they have the same deadlines.
const beat = 5 * time.Second

const (
	// PromoteAfterMin is the shortest silence after which a standby may take over by itself. It is
	// three beats, and longer than a pause for a promotion.
	PromoteAfterMin = 3 * beat
	// distrustAfter is the time without an upload after which a writer looks for later objects. Its
	// process may have been frozen while somebody removed the name that it then creates.
	distrustAfter = 3 * beat
	// slowAfter is how long an upload may show no progress before new writes are refused.
	slowAfter = beat
	// pauseFor is how long a primary pauses for one request.
	pauseFor = beat
	// answerWithin is how long a bucket may be silent before a request is repeated. The repetition
	// gets twice as long, so both end before a standby has missed three beats.
	answerWithin = beat * 2 / 5
	// lifeEvery is the time between two signs of life during a long upload.
	lifeEvery = beat / 2
	// keepEvery is how often Keep looks whether something is due.
	keepEvery = beat / 5
	// pausePoll is how often a pausing primary looks whether the claim has come.
	pausePoll = beat / 20
	// retryMin and retryMax bound the pause before a failed upload is repeated. After an outage of
	// the archive, the primary must be back long before a standby takes it for dead.
	retryMin, retryMax = beat / 100, beat / 5
)

// Timing says how often the directories of a ledger use the archive while nothing happens.
type Timing struct {
	// Beat is the longest time between two objects of a primary.
	Beat time.Duration
	// Poll is the time between two attempts of a standby to read the next object.
	Poll time.Duration
}

var (
	// Prompt is the timing of a ledger whose standby may take over by itself.
	Prompt = Timing{Beat: beat, Poll: beat / 5}
	// Thrifty is the timing of a book, of which one gateway may serve a thousand.
	Thrifty = Timing{Beat: 12 * beat, Poll: 2 * beat}
)
