package store

import (
	"bytes"
	"fmt"

	"juno"
	"juno/db/state"
)

// AnchorRequests is the number of consecutive request ids of a client that share one anchor. A
// client numbers its commands with request ids, and asks by such an id what became of a command. An
// index of every request would cost as much as a third balance for each transfer. So the store has
// only anchors, and a lookup reads the log from an anchor on.
//
// An anchor is a record with the entry at which the client's highest id first lay in its range. For
// example, anchor 1 has the first entry that raised the highest id to one of 256 to 511. A range
// that the highest id has jumped over has no anchor.
const AnchorRequests = 256

// RequestRange returns the entries [from, until) that may hold a client's request, among the
// entries before to. from is 0 if no entry can hold it.
//
// The range begins at the anchor for the request's id or, if there is none, at the next higher
// anchor. If the anchor that is needed may be older than the base, the range begins right after the
// base. Requests can arrive out of order, but an id that is more than state.WindowRequests below
// the client's highest id cannot be used any more. So the range ends at the first anchor that is
// that far above the id.
func (s *Store) RequestRange(
	client string, id juno.RequestID, base, to juno.Index,
) (from, until juno.Index, err error) {
	w := s.NewWalk(appendRequestPrefix(nil, client), to-1)
	defer w.Close()
	key := AppendRequestKey(nil, client, uint64(id)/AnchorRequests)
	// Go to the client's lowest anchor.
	ok, err := w.Seek(AppendRequestKey(nil, client, 0))
	// The anchors begin at the base. If the client has none at or below the id, the one that is
	// needed may be older than the base, so the search begins right after the base.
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
	// closed is the first anchor whose ids are all more than a window above id.
	closed := (uint64(id)+state.WindowRequests)/AnchorRequests + 1
	ok, err = w.Seek(AppendRequestKey(nil, client, closed))
	if err != nil || !ok {
		return from, to, err
	}
	until, err = s.anchorIndex(w)
	return from, until, err
}

// anchorIndex returns the entry in the anchor at which a walk is positioned.
func (s *Store) anchorIndex(w *Walk) (juno.Index, error) {
	d := juno.NewDecoder(w.Value)
	index := juno.Index(d.Uvarint())
	if err := d.Done(); err != nil {
		return 0, s.Damaged(fmt.Errorf("request anchor %.80q: %w", w.Key, err))
	}
	return index, nil
}
