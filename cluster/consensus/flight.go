package consensus

import "juno"

// A leader measures its links by the time from a proposal to its commit (N1). It stops proposing
// once the bytes in flight would delay a commit by Te/2, so that a payment does not wait for
// seconds behind a bulk import. If commits are slow because the peers are far away, it spreads its
// batches evenly over the commit time.

const (
	// flightBytesMin is the lowest limit on the bytes in flight, and the limit at the start of a
	// term.
	flightBytesMin = 128 << 10
	// distantTicks is the commit time from which the leader spreads its batches. Below it, waiting
	// for the commit costs little, and results in fewer and larger batches.
	distantTicks = 5
)

// flight is a batch that is proposed and not committed.
type flight struct {
	last  juno.Index // the index of its last entry
	since uint64     // the tick at which it was proposed
	bytes int        // the payload bytes of this batch and of the earlier ones in flight then
}

// capacity holds the leader's measurements of its links. For example, at 3 Mbit/s and with three
// followers that are 100 ms away, fastest is 16 ticks and bytes is about 80,000.
type capacity struct {
	fastest uint64 // the shortest commit time of the term in ticks, rounded up; 0 if none
	bytes   int    // how many bytes commit within fastest + Te/2
}

// measure updates the measurements with a batch that has just committed. A batch that committed in
// time can only raise the estimate, because a small batch does not show that a larger one would
// have been late.
func (m *capacity) measure(f flight, now uint64, l *Limits) {
	took := now - f.since + 1
	if m.fastest == 0 || took < m.fastest {
		m.fastest = took
	}
	// At the rate of this batch, fits bytes would commit within wanted ticks.
	wanted := m.fastest + l.ElectionTicks/2
	fits := int(min(uint64(f.bytes)*wanted/took, uint64(l.WindowBytesMax)))
	if took > wanted || fits > m.bytes {
		m.bytes = fits
	}
}

// flightBytes returns the number of uncommitted bytes at which the leader stops proposing.
func (m *capacity) flightBytes() int { return max(m.bytes, flightBytesMin) }

// mayOverlap reports whether a batch may be proposed while others are in flight. At least one must
// be in flight.
func (c *Core) mayOverlap() bool {
	l, most := &c.leading, c.limits.InFlightMax
	if len(l.batches) >= most || c.log.uncommittedBytes >= l.capacity.flightBytes() {
		return false
	}
	fastest, pause := l.capacity.fastest, c.ticks-l.batches[len(l.batches)-1].since
	// Propose if enough entries wait. With distant peers, also propose once the pause since the
	// last batch is 1/InFlightMax of the commit time, which spreads the batches evenly.
	return c.pool.Len() >= c.limits.BatchTarget ||
		fastest >= distantTicks && pause*uint64(most) >= fastest
}
