package node

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/directory/clockfile"
	"juno/internal/sys/vfs"
	"juno/wal"
)

const (
	// clockBackMax is how far the clock may go back without a warning: a minute.
	clockBackMax juno.Millis = 60_000
	// clockForwardMax is how far the clock may jump forward without a warning: 400 days, since some
	// books are opened once a year.
	clockForwardMax juno.Millis = 400 * dayMillis
	// clockReserve is how far ahead of the clock the stored floor is set, so that the queries of
	// the next second need no sync.
	clockReserve juno.Millis = 1000
)

// watchClock returns the clock of guardClock, which also warns when a reading is far from the
// previous one. The first reading is compared with the time of the newest entry.
func (l *Ledger) watchClock(o *Options) (func() juno.Millis, error) {
	reached := l.Head().Time
	if log := l.log.wal(); log.LastIndex() >= log.FirstIndex() {
		e, err := log.Entry(log.LastIndex())
		if err != nil && !errors.Is(err, wal.ErrCorrupt) {
			return nil, err
		}
		reached = max(reached, e.Time)
	} else if l.Head().Index == 0 {
		// An empty ledger may have been created long ago, so only a clock before its creation is
		// reported.
		reached = max(o.Clock(), l.dir.Genesis.Created)
	}
	clock, err := l.guardClock(o, reached)
	if err != nil {
		return nil, err
	}
	var last atomic.Int64
	last.Store(int64(reached))
	return func() juno.Millis {
		now := clock()
		switch before := juno.Millis(last.Swap(int64(now))); {
		case now < before-clockBackMax:
			l.warn(fmt.Sprintf("the clock shows %s, and the ledger has reached %s: check the "+
				"clock; entry times never decrease, so deadlines wait until it catches up", now,
				before))
		case now > before+clockForwardMax:
			l.warn(fmt.Sprintf("the clock shows %s, long after the ledger's last time %s: check "+
				"the clock; entry times never decrease, and deadlines up to then pass", now,
				before))
		}
		return now
	}, nil
}

// entryClock is the clock that gives entries their times. If the clock that it reads is set back,
// it stays after every time for which a query was answered, so that the answer remains true. The
// file of package clockfile carries that across a restart.
type entryClock struct {
	read  func() juno.Millis
	floor atomic.Int64 // the earliest time that now returns
	fsys  vfs.FS
	dir   string

	mu     sync.Mutex  // guards stored, and is held while floor is raised
	stored juno.Millis // the floor that the file has, which is never below floor
}

// start loads the floor of the previous run. A damaged file gives none, and checkControlFiles
// reports it.
func (c *entryClock) start(fsys vfs.FS, dir string, read func() juno.Millis) {
	c.read, c.fsys, c.dir = read, fsys, dir
	c.stored, _ = clockfile.Read(fsys, dir)
	c.floor.Store(int64(c.stored))
	// After a crash the floor can be ahead of a right clock. Entries must not be, or deadlines
	// would pass early.
	if ahead := c.stored - read(); 0 < ahead && ahead <= clockReserve {
		<-time.After(time.Duration(ahead) * time.Millisecond)
	}
}

// now returns the time for the next entry.
func (c *entryClock) now() juno.Millis { return max(c.read(), juno.Millis(c.floor.Load())) }

// pass keeps the clock after the time t from now on. It never advances the clock: Options.Clock may
// be behind the machine's clock, and then only stays at or after its present reading.
func (c *entryClock) pass(t juno.Millis) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.read()
	floor := max(min(t+1, now), juno.Millis(c.floor.Load()))
	if floor > c.stored {
		if err := c.store(now + clockReserve); err != nil {
			return err
		}
	}
	c.floor.Store(int64(floor))
	return nil
}

// stop gives back the part of the reserve that no query has used.
func (c *entryClock) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if floor := juno.Millis(c.floor.Load()); floor < c.stored {
		_ = c.store(floor) // After a failure the file keeps a higher floor, as after a crash.
	}
}

// store writes a floor to the file. The caller holds mu.
func (c *entryClock) store(floor juno.Millis) error {
	if err := clockfile.Write(c.fsys, c.dir, floor); err != nil {
		return fmt.Errorf("record that the time of the query has passed: %w", err)
	}
	c.stored = floor
	return nil
}
