package serve

import (
	"fmt"
	"os"
	"runtime"
	"sync"
	"time"

	"juno/internal/sys/vfs"
)

// A ledger holds more files as it grows, and its queries and responses open temporary ones. So the
// limits of the ports follow the files that the rest of the process really holds. If a ledger finds
// no descriptor in the meantime, it waits for one; see vfs.Patiently.

const (
	// The ports leave 1/reserveShare of the open-file limit free, for the files that are opened
	// between two counts.
	reserveShare = 8
	// A port keeps 1/keptShare of its usual limit in any case, so that it still serves somebody.
	keptShare = 8
)

// followOpenFiles fits the limits of the ports to the open files regularly, until stop is called.
func (s *Server) followOpenFiles() (stop func()) {
	var listeners []*Callers
	for _, p := range []*port{s.http, s.postgres} {
		if p != nil {
			listeners = append(listeners, p.listener)
		}
	}
	limit, log := int(min(filesMax(), 1<<30)), s.options.Log
	warn := sync.OnceFunc(func() {
		log.Warn(fmt.Sprintf("the ports take fewer connections, because other files "+
			"need most of the limit of %d open files: raise ulimit -n", limit), "event", "warning")
	})
	return poll(nil, func(bool) {
		open, err := countOpenFiles()
		if vfs.IsShortage(err) {
			open = limit
		} else if err != nil { // the system has no such list, so the ports keep their limits
			return
		}
		if fitPorts(listeners, limit, open, time.Now()) {
			warn()
		}
	})
}

// countOpenFiles returns how many descriptors this process holds.
func countOpenFiles() (int, error) {
	path := "/dev/fd"
	if runtime.GOOS == "linux" {
		path = "/proc/self/fd"
		// Since Linux 6.2, the size of this directory is the number of its entries.
		if info, err := os.Stat(path); err == nil && info.Size() > 0 {
			return int(info.Size()), nil
		}
	}
	dir, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer dir.Close()
	names, err := dir.Readdirnames(0)
	return len(names), err
}

// fitPorts divides among the ports what the other files and the reserve leave of the open-file
// limit. open includes the connections. It reports whether a port has less than its usual limit.
func fitPorts(listeners []*Callers, limit, open int, now time.Time) (lowered bool) {
	left := limit - limit/reserveShare - open
	for _, l := range listeners {
		l.mu.Lock()
		left += len(l.open)
		l.mu.Unlock()
	}
	for _, l := range listeners {
		lowered = l.fit(left/len(listeners), now) || lowered
	}
	return lowered
}

// fit sets the limit of a port that may have the given number of descriptors, and ends the
// connections beyond it, beginning with the largest share. It reports whether the limit is less
// than usual.
func (l *Callers) fit(descriptors int, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.max = min(max(descriptors-l.spare, l.usual/keptShare, 2), l.usual)
	for c := range l.open {
		for c.share != nil && l.shares.Used() > int64(l.max) {
			c.cheapestOfLargestShare().giveWay()
		}
	}
	for len(l.open) > l.max+l.spare {
		if !l.closeUnclaimed(now) {
			break
		}
	}
	return l.max < l.usual
}

// cheapestOfLargestShare returns the first connection to give way on the port of c, which must be
// claimed. It may be c itself.
func (c *connection) cheapestOfLargestShare() (victim *connection) {
	share := c.share.Rival()
	if share == nil {
		share = c.share
	}
	for o := range share.Members() {
		if victim == nil || o.goesBefore(victim) {
			victim = o
		}
	}
	return victim
}
