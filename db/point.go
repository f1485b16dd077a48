package db

import (
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/db/state"
)

// Point is a sync point: everything up to it is on the disk, session elements included, so that a
// restart can begin there and Elements can read it.
type Point struct {
	Pos       juno.Pos
	Time      juno.Millis // of the entry at Pos
	StateHash juno.Hash
}

// syncPoint is an index whose whole state is on the disk, session elements included.
type syncPoint struct {
	Pos       juno.Pos
	Time      juno.Millis // of the entry at Pos
	StateHash juno.Hash
}

const pointVersion = 1

// appendPoint appends the canonical bytes: version (1), position (40), time (8), state hash (32).
func appendPoint(b []byte, p *syncPoint) []byte {
	b = juno.AppendPos(append(b, pointVersion), p.Pos)
	return append(juno.AppendU64(b, uint64(p.Time)), p.StateHash[:]...)
}

func parsePoint(b []byte) (p syncPoint, err error) {
	d := juno.NewDecoder(b)
	d.Version(pointVersion, "sync point")
	p = syncPoint{Pos: d.Pos(), Time: juno.Millis(d.U64()), StateHash: d.Hash()}
	return p, d.Done()
}

// saved is the outcome of save: the sync point, if it made one.
type saved struct {
	point *syncPoint
	err   error
}

// save begins to make the balances up to the projected head durable, in a goroutine, after the one
// before has ended. Unless the head is inside a client's batch, it becomes a sync point.
//
// First the session elements and the lanes of the state hash are written at the version of the
// head, then everything is synced, and only then the record that names the point is written. That
// record is not synced itself. After a crash it is there or not; if it is, all that it stands for
// is too, because that was on the disk before it was written. If it is not, the restart begins at
// the point before. Versions above the point that the crash left behind are harmless: they are
// what the same entries will write again, and nothing reads above what is applied.
func (p *projector) save() error {
	if err := p.awaitSaved(); err != nil {
		return err
	}
	var point *syncPoint
	var named []record
	if p.quiet {
		at, err := p.beginPoint()
		if err != nil {
			return err
		}
		point = &at
		named = []record{indexedRecord(p.head), {keyPoint, appendPoint(nil, &at), version(p.head)}}
	}
	saveAndSync, done := p.l.store.balances.Save(p.head), make(chan saved, 1)
	p.saving = done
	p.savers.Go(func() {
		err := saveAndSync()
		if err == nil {
			err = p.l.store.write(named)
		}
		done <- saved{point, err}
	})
	return nil
}

// beginPoint writes what only a sync point has.
func (p *projector) beginPoint() (syncPoint, error) {
	point, err := p.standing()
	if err != nil {
		return point, err
	}
	at := version(p.head)
	var records []record
	for _, key := range slices.Sorted(maps.Keys(p.unsynced)) {
		records = append(records, record{[]byte(key), p.sessions[key], at})
	}
	clear(p.unsynced)
	p.begun, p.gas = p.head, 0
	return point, p.l.store.write(append(records, record{keyLanes, p.hash.AppendBytes(nil), at}))
}

// awaitSaved waits for the goroutine of save, if there is one.
func (p *projector) awaitSaved() error {
	if p.saving == nil {
		return nil
	}
	select {
	case s := <-p.saving:
		return p.noteSaved(s)
	case <-p.l.stopped:
		return p.l.Err() // it may be stuck in badger for ever
	}
}

func (p *projector) noteSaved(s saved) error {
	if p.saving = nil; s.err == nil && s.point != nil {
		p.point = *s.point
	}
	return s.err
}

// pointAt returns the sync point at an index, or the newest one before it if exact is false.
func (s *store) pointAt(index juno.Index, exact bool) (p syncPoint, found bool, err error) {
	value, at, err := s.get(keyPoint, version(index))
	if err != nil || value == nil || exact && indexOf(at) != index {
		return p, false, err
	}
	if p, err = parsePoint(value); err != nil {
		return p, false, s.damaged(err)
	}
	return p, true, nil
}

// lanesAt returns the set hash at a sync point, checked against its state hash.
func (s *store) lanesAt(p *syncPoint) (*state.SetHash, error) {
	value, _, err := s.get(keyLanes, version(p.Pos.Index))
	if err != nil {
		return nil, err
	}
	hash, err := state.ParseSetHash(value)
	if err != nil {
		return nil, s.damaged(err)
	}
	if got := hash.Hash(); got != p.StateHash {
		return nil, s.damaged(fmt.Errorf("sync point %s names state hash %s, its lanes give "+
			"%s", p.Pos, p.StateHash.Short(), got.Short()))
	}
	return hash, nil
}
