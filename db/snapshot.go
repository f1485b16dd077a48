package db

import (
	"context"
	"fmt"
	"iter"

	"juno"
	"juno/db/state"
)

// Elements yields all elements of the state at a sync point, session elements included, in the
// order of their keys. Keys and values are used only until the next one. It reads beside writers,
// and what it reads never changes. Any other index than a sync point's is ErrNoPoint. If the
// elements do not give the state hash, the last thing yielded is ErrDamaged, and the ledger stops.
func (l *Ledger) Elements(at juno.Index) iter.Seq2[state.Element, error] {
	return l.store.elements(at)
}

func (s *store) elements(at juno.Index) iter.Seq2[state.Element, error] {
	return func(yield func(state.Element, error) bool) {
		point, found, err := s.pointAt(at, true)
		if err == nil && !found {
			err = fmt.Errorf("%w: %d", ErrNoPoint, at)
		}
		var hash state.SetHash
		n, more := 0, true
		for kind := byte(spaceElements); kind < spaceElementsEnd && more && err == nil; kind++ {
			err = s.scan([]byte{kind}, at, func(key, value []byte, _ juno.Index) bool {
				n++
				hash.Add(key, value)
				more = yield(state.Element{Key: key, Value: value}, nil)
				return more
			})
		}
		if err == nil && more && hash.Hash() != point.StateHash {
			err = s.damaged(fmt.Errorf("state hash at %s is %s, its %d elements give %s",
				point.Pos, point.StateHash, n, hash.Hash()))
			s.log.fail(err)
		}
		if err != nil {
			yield(state.Element{}, err)
		}
	}
}

// checkHash computes the state hash of a sync point again from its elements.
func (s *store) checkHash(ctx context.Context, point *syncPoint) error {
	n := 0
	for _, err := range s.elements(point.Pos.Index) {
		if err != nil {
			return err
		}
		if n++; n%entriesPerLook == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return nil
}

// LastPoint returns the newest sync point.
func (l *Ledger) LastPoint() (Point, error) {
	p, _, err := l.store.pointAt(l.Applied(), false)
	return Point(p), err
}
