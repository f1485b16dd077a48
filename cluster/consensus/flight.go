package consensus

import "juno"

// A leader measures its links by the time from a proposal to its commit (N1). It keeps no more in
// flight than they deliver in Te/2, so that a payment does not wait behind seconds of an import.
// Where a commit takes long because of distance, it spreads its batches over that time.

const (
	// flightBytesMin is the least limit of the bytes in flight, and the first of a term.
	flightBytesMin = 128 << 10
	// distantTicks is the least commit time from which batches are spread. Below it, waiting for
	// the commit costs little, and makes fewer and larger batches.
	distantTicks = 5
)

// flight is a batch that is proposed and not committed.
type flight struct {
	last  juno.Index
	since uint64 // tick of the proposal
	bytes int    // of its payloads, and of those in flight before it
}

// capacity is what a leader has measured. For example, at 3 Mbit/s and with three followers that
// are 100 ms away, fastest is 16 ticks and bytes about 80,000.
type capacity struct {
	fastest uint64 // least ticks from a proposal to its commit, rounded up; 0 before the first
	bytes   int    // that commit within Te/2 more
}

// measure takes in a batch that has just committed. A small batch that commits soon says nothing
// against a larger one.
func (m *capacity) measure(f flight, now uint64, l *Limits) {
	took := now - f.since + 1
	if m.fastest == 0 || took < m.fastest {
		m.fastest = took
	}
	wanted := m.fastest + l.ElectionTicks/2
	fits := int(min(uint64(f.bytes)*wanted/took, uint64(l.WindowBytesMax)))
	if took > wanted || fits > m.bytes {
		m.bytes = fits
	}
}

// flightBytes returns from how many uncommitted bytes on nothing more is proposed.
func (m *capacity) flightBytes() int { return max(m.bytes, flightBytesMin) }

// mayOverlap reports whether a batch may be proposed while others are in flight.
func (c *Core) mayOverlap() bool {
	l, most := &c.leading, c.limits.InFlightMax
	if len(l.batches) >= most || c.log.unfinal >= l.capacity.flightBytes() {
		return false
	}
	fastest, pause := l.capacity.fastest, c.ticks-l.batches[len(l.batches)-1].since
	return c.pool.Len() >= c.limits.BatchTarget ||
		fastest >= distantTicks && pause*uint64(most) >= fastest
}
