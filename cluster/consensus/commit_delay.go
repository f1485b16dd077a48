package consensus

// commitDelay makes a leader wait briefly after a commit, because most of the clients that it has
// just answered send their next command at once. If the leader proposed the first of those commands
// alone, the others would wait for that batch. With many clients, one half would then always wait
// while the other half is committed, which doubles the number of batches. PostgreSQL has a delay of
// the same name before it syncs its log.
//
// The delay has a cost: a command may wait up to DelayTicks for others that never come. So after
// each wait that was in vain, the leader skips the delay for exponentially more commits.
type commitDelay struct {
	expected int    // the number of entries to wait for; 0 if there is no delay
	since    uint64 // the tick of the commit
	waited   bool   // entries have been held back since that commit
	atOnce   int    // the number of coming commits after which there is no delay
	failures int    // the number of useless waits in a row, at most delayFailuresMax
}

// delayFailuresMax limits the commits without a delay between two attempts to 2^6. Where clients
// are always late, only one batch in 65 is delayed.
const delayFailuresMax = 6

// begin starts the delay after a commit that leaves nothing in flight. known is the number of
// entries that were just committed or are waiting. It estimates the number of clients, if each
// sends one command at a time.
func (d *commitDelay) begin(known int, tick uint64, l *Limits) {
	d.expected, d.since, d.waited = 0, tick, false
	switch {
	// The delay is disabled.
	case l.DelayTicks == 0:
	case d.atOnce > 0:
		// Recent waits were in vain, so this commit gets no delay.
		d.atOnce--
	default:
		// Do not delay everybody for the slowest eighth of the clients. BatchTarget entries are
		// enough in any case, since they would be proposed even with a batch in flight.
		d.expected = min(known-known/8, l.BatchTarget)
	}
}

// holds reports whether the pool's entries must be held back at this tick. waiting is their number.
// If it returns false, it ends the delay, and records whether the wait was useful.
func (d *commitDelay) holds(waiting int, tick uint64, l *Limits) bool {
	switch {
	case waiting >= d.expected:
		if d.waited {
			d.failures = 0
		}
	case tick < d.since+l.DelayTicks:
		d.waited = true
		return true
	// The delay has passed, and the expected entries have not come.
	case d.waited:
		d.failures = min(d.failures+1, delayFailuresMax)
		d.atOnce = 1 << d.failures // this includes the commit of the entries that waited
	}
	d.expected, d.waited = 0, false
	return false
}
