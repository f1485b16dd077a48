package db

import (
	"context"

	"juno"
	"juno/db/internal/store"
	"juno/db/state"
)

// anchor adds a request anchor to the batch when a client's highest request id enters a new range
// of store.AnchorRequests ids. The anchor is a record with the index of the entry, and Find
// searches the log from there, so that no record is needed for each request. A lower id that the
// client uses later gets no anchor: it is found after the next higher one.
//
// w is the write to the client's request window, and s is that session element.
func (l *Ledger) anchor(s *session, w *state.Write, index juno.Index) error {
	after, err := state.ParseWindow(w.After)
	if err != nil {
		return err
	}
	highest := s.highest
	// The window has not been decoded since it was loaded, so take the highest id from its old
	// value.
	if highest == 0 && w.Before != nil {
		before, err := state.ParseWindow(w.Before)
		if err != nil {
			return err
		}
		highest = before.Highest()
	}
	s.highest = after.Highest()
	if w.Before == nil || highest/store.AnchorRequests != s.highest/store.AnchorRequests {
		// The key of a window is one byte for its kind, followed by the client's name.
		client := string(w.Key[1:])
		key := store.AppendRequestKey(nil, client, uint64(after.Highest())/store.AnchorRequests)
		value := juno.AppendUvarint(nil, uint64(index))
		l.batch.others = append(l.batch.others, store.RecordAt(key, value, index))
	}
	return nil
}

// Find returns the applied entry that holds a client's request, and whether there is one. It reads
// one range of the log, in which the client has made at most a few thousand requests.
func (l *Ledger) Find(client string, request juno.RequestID) (juno.Index, bool, error) {
	index, err := l.views.Find(context.Background(), client, request, 1, l.Applied()+1)
	return index, index != 0 && err == nil, err
}

// HighestAtBase returns the highest request id that a client had used in the snapshot with which
// the ledger begins, or 0. Find does not see the entries of that time.
func (l *Ledger) HighestAtBase(client string) (juno.RequestID, error) {
	key := state.AppendWindowKey(nil, client)
	window, _, err := store.Parsed(l.store, key, l.base, state.ParseWindow)
	return window.Highest(), err
}
