// Package transit defines how long a message may be in transit before it is sent again. It is pure.
//
// A connection loses nothing while it lasts, so a second copy of a message only waits behind the
// first and delays everything else. A leader's entries, a follower's forwarded commands and a
// client's submissions therefore follow one rule: a message is not sent again while it is in
// transit. It is in transit until there is a new leader, until its sender learns of a loss or a
// refusal, or until the slowest supported connection would have delivered it. The last case covers
// a receiver that drops a message silently.
package transit

import "time"

const (
	// bytesPerSecond is the rate of the slowest supported connection. TCP reaches about four times
	// as much with round trips of 100 ms and 1 % loss.
	bytesPerSecond = 32 << 10
	// bytesMin is below TCP's initial window. The usual timeouts cover a shorter message.
	bytesMin = 4 << 10
	// timeMax limits the time for the first copy of a message. Otherwise a Byzantine leader could
	// ignore a large command for very long.
	timeMax = 48 * time.Second
	// doublingsMax is how often the time doubles for a connection that is slower still.
	doublingsMax = 6
	// tick is the duration of a tick in package consensus.
	tick = 10 * time.Millisecond
)

// Time returns how long a message of the given size may be in transit. copies is how often it has
// been sent before. For example, the first copy of a batch of 640 KiB has 20 seconds, and the
// second 40. A message shorter than bytesMin gets 0.
func Time(bytes, copies int) time.Duration {
	if bytes < bytesMin {
		return 0
	}
	first := min(time.Duration(bytes)*time.Second/bytesPerSecond, timeMax)
	return first << min(copies, doublingsMax)
}

// Ticks is Time in ticks of package consensus.
func Ticks(bytes, copies int) uint64 { return uint64(Time(bytes, copies) / tick) }
