package db

import (
	"bytes"
	"errors"
	"fmt"
	"math"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/history"
	"juno/db/state"
)

// Open opens the ledger in a directory, at its newest sync point; the caller brings it forward
// with Replay. A directory that is empty, or whose creation a crash interrupted, is filled with
// the state that the log begins with: the genesis, or the snapshot that Options.Base returns.
//
// The errors are ErrLocked, ErrCluster, ErrVersion, ErrDamaged, ErrDiverged, ErrBehind, ErrNoBase,
// ErrBase and ErrFull. After ErrDamaged, ErrDiverged and ErrBehind, Rebuild helps.
func Open(o Options) (*Ledger, error) {
	o = withDefaults(o)
	if err := o.Genesis.Check(); err != nil {
		return nil, err
	}
	if err := flushLargeMemTables(o.Dir, o.memTableBytes, o.FreeBytes, o.Warn); err != nil {
		return nil, err
	}
	s, err := openStore(o.Dir, o.memTableBytes, o.FreeBytes, o.Warn)
	if err != nil {
		return nil, err
	}
	l, err := openFrom(s, o)
	if errors.Is(err, errEmpty) {
		if s, err = s.again(); err != nil {
			return nil, err
		}
		l, err = createFrom(s, o)
	}
	if err != nil {
		_ = s.close()
		return nil, err
	}
	return l, nil
}

// Rebuild deletes the directory and opens a new ledger in it, which holds nothing but the state
// that the log begins with: Replay does the rest. It refuses a directory that is in use.
func Rebuild(o Options) (*Ledger, error) {
	if err := removeStore(o.Dir); err != nil {
		return nil, err
	}
	return Open(o)
}

func withDefaults(o Options) Options {
	if o.CacheBytes == 0 {
		o.CacheBytes = cacheBytesDefault
	}
	if o.layout == (history.Layout{}) {
		o.layout = history.LayoutFor(o.CacheBytes / historyShare)
	}
	if o.blockEntries == 0 {
		o.blockEntries = columns.BlockEntries()
	}
	if o.memTableBytes == 0 {
		o.memTableBytes = memTableFor(o.CacheBytes)
	}
	return o
}

// historyShare is how many times smaller than Options.CacheBytes the memory of the history of
// balances is: its buffers and its indexes.
const historyShare = 2

// errEmpty says that a store holds no ledger, or one whose creation was interrupted.
var errEmpty = errors.New("db: empty")

// openFrom makes a ledger of what the store holds.
func openFrom(s *store, o Options) (*Ledger, error) {
	held, err := s.identity()
	if err != nil {
		return nil, err
	}
	if cluster := o.Genesis.ID(); held != nil && held.cluster != cluster {
		return nil, fmt.Errorf("%w: %s holds %s, the log is of %s", ErrCluster, o.Dir,
			held.cluster.Short(), cluster.Short())
	}
	point, found, err := s.pointAt(math.MaxInt64, false)
	if err != nil {
		return nil, err
	}
	if held == nil || !found {
		if s.unaudited() {
			return nil, s.damaged(errors.New("it has tables, but no sync point or identity"))
		}
		return nil, errEmpty
	}
	// What a crash may have left above the sync point was in the log before.
	return begin(s, o, held, &point, o.Log.LastIndex())
}

// createFrom makes a ledger in an empty store.
func createFrom(s *store, o Options) (*Ledger, error) {
	held, point, err := create(s, &o, o.Genesis.ID())
	if err != nil {
		return nil, err
	}
	return begin(s, o, held, &point, 0)
}

// begin starts a ledger at a sync point. Up to the entry replayed, the store may have been
// written before (see spill.go).
func begin(
	s *store, o Options, held *identity, point *syncPoint, replayed juno.Index,
) (*Ledger, error) {
	if err := checkAgainst(s, o.Log, point); err != nil {
		return nil, err
	}
	l := newLedger(s, o, held)
	balances := balanceOptions{
		Layout: o.layout, PointEvery: o.pointEvery, Migrating: o.Migrating, Stopped: l.stopped,
	}
	if err := s.openBalances(&balances, held, point); err != nil {
		return nil, err
	}
	if !o.compared {
		if err := s.settleDoubt(point, o.Log.Start().Index == 0); err != nil {
			return nil, err
		}
	}
	if err := l.load(point); err != nil {
		return nil, err
	}
	if err := l.fence(); err != nil {
		return nil, err
	}
	l.projector.spiller.replayed = replayed
	if err := l.loadIndexes(point.Pos.Index); err != nil {
		return nil, err
	}
	s.onFailure(func(err error) { _ = l.fail(err) })
	l.startColumns()
	go l.projector.run()
	s.verifyInBackground()
	return l, nil
}

// referencesShare is how many times smaller than Options.CacheBytes the cache of references is. By
// default it holds those of the entries that the projection may lag by.
const referencesShare = 16

func newLedger(s *store, o Options, held *identity) *Ledger {
	l := &Ledger{
		options: o, store: s, cluster: held.cluster, base: held.base.Index,
		machine: state.NewMachine(), cache: newCache(o.CacheBytes),
		references: newCache(o.CacheBytes / referencesShare),
		sessions:   make(map[string]*session), batch: &batch{}, times: newTimes(s),
		stopped: make(chan struct{}), prefetcher: newPrefetcher(),
	}
	l.projector = newProjector(l)
	l.views = newReadable(s, l.times, held, viewOptions{
		Genesis: o.Genesis, Log: o.Log, Leaderless: o.Leaderless, Source: l,
		Await: l.projector.await, Tables: viewTables{
			Nodes: o.Tables.Nodes, Snapshots: o.Tables.Snapshots, Evidence: o.Tables.Evidence,
			Denied: o.Tables.Denied,
		},
	})
	return l
}

// checkAgainst compares the store with the log: the state at the sync point must be one that the
// log led to and can lead on from, and so must everything that a crash left above it.
func checkAgainst(s *store, log Log, p *syncPoint) error {
	start, last := log.Start().Index, log.LastIndex()
	if p.Pos.Index < start {
		return fmt.Errorf("%w: state at %d, the first entry that is held is %d", ErrBehind,
			p.Pos.Index, start+1)
	}
	value, _, err := s.get(keyReach, math.MaxUint64)
	if err != nil {
		return err
	}
	reach := p.Pos
	if value != nil {
		d := juno.NewDecoder(value)
		reach = d.Pos()
		if err := d.Done(); err != nil {
			return s.damaged(err)
		}
	}
	for _, pos := range []juno.Pos{p.Pos, reach} {
		if pos.Index > last {
			return fmt.Errorf("%w: %s has seen entry %s, the log ends at %d", ErrDiverged, s.directory(),
				pos, last)
		}
		got, err := log.Pos(max(pos.Index, start))
		if err != nil {
			return fmt.Errorf("db: compare with the log: %w", err)
		}
		if pos.Index >= start && got != pos {
			return fmt.Errorf("%w: %s has seen entry %s, the log has %s", ErrDiverged, s.directory(),
				pos, got)
		}
	}
	return nil
}

// load reads into memory what must be there, as of a sync point.
func (l *Ledger) load(point *syncPoint) error {
	at, p := point.Pos.Index, l.projector
	hash, err := l.store.lanesAt(point)
	if err != nil {
		return err
	}
	p.hash, p.point, p.head, p.handed, p.headTime = *hash, *point, at, at, point.Time
	p.quiet, p.begun = true, at
	_, atomicEnd, err := l.store.atomicBatch(0, at)
	if err != nil {
		return err
	}
	l.executed = at
	l.anyAtomic.Store(atomicEnd != 0)
	l.cache.projected, l.references.projected = at, at
	l.filter = newReferenceFilter(at, l.options.CacheBytes/filterShare)
	for _, kind := range []state.Kind{state.KindProgress, state.KindWindow} {
		err := l.store.scan([]byte{byte(kind)}, at, func(key, value []byte, _ juno.Index) bool {
			s := &session{key: string(key), value: append([]byte(nil), value...)}
			l.sessions[s.key] = s
			p.sessions[s.key] = append([]byte(nil), value...)
			return true
		})
		if err != nil {
			return err
		}
	}
	stored := p.sessions[string(state.ProgressKey())]
	l.views.publish(at, point.Time, bytes.Clone(stored))
	progress, err := state.ParseProgress(stored)
	if err == nil && progress.Index != at {
		err = fmt.Errorf("progress is that of entry %d", progress.Index)
	}
	if err != nil {
		return l.store.damaged(fmt.Errorf("sync point %s: %w", point.Pos, err))
	}
	if err := l.views.load(at); err != nil {
		return err
	}
	if err := l.loadQuotas(at); err != nil {
		return err
	}
	if err := l.loadScopes(at); err != nil {
		return err
	}
	return l.loadTimes(at, progress.Time)
}

// LogBehind is how many entries before its last one a state may read from the log when it is
// opened, besides those that it lacks: the times of a block that is not full.
const LogBehind = timeBlock - 1

// loadTimes reads the times of the entries whose block is not full yet from the log.
func (l *Ledger) loadTimes(at juno.Index, atTime juno.Millis) error {
	if at%timeBlock == timeBlock-1 && at != l.base {
		return nil
	}
	from := max(at-at%timeBlock, l.base)
	var all []juno.Millis
	if from == l.base {
		// The base itself is no entry of this log, or its entry is not held.
		_, baseTime, err := l.baseTime()
		if err != nil {
			return err
		}
		all = append(all, baseTime)
	}
	for e, err := range l.options.Log.Entries(from+juno.Index(len(all)), at+1) {
		if err != nil {
			return fmt.Errorf("db: read times: %w", err)
		}
		all = append(all, e.Time)
	}
	if err := l.store.write(l.times.add(from, all)); err != nil {
		return err
	}
	got, err := l.times.at(at)
	if err == nil && got != atTime {
		err = l.store.damaged(fmt.Errorf("entry %d was committed at %s, the state says %s", at,
			got, atTime))
	}
	return err
}

// baseTime returns the time of the state that the history begins with.
func (l *Ledger) baseTime() (juno.Index, juno.Millis, error) {
	p, found, err := parsed(l.store, state.ProgressKey(), l.base, state.ParseProgress)
	if err != nil {
		return 0, 0, err
	}
	if !found {
		return 0, 0, l.store.damaged(fmt.Errorf("no progress at the base %d", l.base))
	}
	return p.Index, p.Time, nil
}
