package store

import (
	"bytes"
	"fmt"

	"juno"
	"juno/db/state"
)

// AnchorRequests is how many request ids of a client share one record that says where in the log
// they begin. Looking a request up reads on from there; an index of every request would cost as
// much as a third balance per transfer.
const AnchorRequests = 256

// RequestStretch returns the entries [from, until) that a request can be in; from is 0 if it is
// in none. It begins at the first anchor at or above the request, or after the base if that may be
// where the anchor is. It ends where the client's window has moved on so far that the id could not
// be used any more.
func (s *Store) RequestStretch(
	client string, id juno.RequestID, base, to juno.Index,
) (from, until juno.Index, err error) {
	w := s.NewWalk(appendRequestPrefix(nil, client), to-1)
	defer w.Close()
	key := AppendRequestKey(nil, client, uint64(id)/AnchorRequests)
	ok, err := w.Seek(AppendRequestKey(nil, client, 0))
	if base > 0 && (!ok || bytes.Compare(w.Key, key) > 0) {
		from = base + 1
	} else if ok {
		if ok, err = w.Seek(key); ok {
			from, err = s.anchorIndex(w)
		}
	}
	if err != nil || from == 0 {
		return 0, 0, err
	}
	closed := (uint64(id)+state.WindowRequests)/AnchorRequests + 1
	ok, err = w.Seek(AppendRequestKey(nil, client, closed))
	if err != nil || !ok {
		return from, to, err
	}
	until, err = s.anchorIndex(w)
	return from, until, err
}

func (s *Store) anchorIndex(w *Walk) (juno.Index, error) {
	d := juno.NewDecoder(w.Value)
	index := juno.Index(d.Uvarint())
	if err := d.Done(); err != nil {
		return 0, s.Damaged(fmt.Errorf("request anchor %.80q: %w", w.Key, err))
	}
	return index, nil
}
