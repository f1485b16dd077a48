package db

import (
	"bytes"
	"context"
	"fmt"
	"sync"

	"juno"
	"juno/db/state"
)

// anchorRequests is how many request ids of a client share one record that says where in the log
// they begin. Looking a request up reads on from there; an index of every request would cost as
// much as a third balance per transfer.
const anchorRequests = 256

// anchor notes where a client's request ids enter a new stretch of anchorRequests. Ids below the
// highest one that are used later get no record: they are found after the next one.
func (l *Ledger) anchor(w *state.Write, index juno.Index) error {
	after, err := state.ParseWindow(w.After)
	if err != nil {
		return err
	}
	first := w.Before == nil
	if !first {
		before, err := state.ParseWindow(w.Before)
		if err != nil {
			return err
		}
		first = before.Highest()/anchorRequests != after.Highest()/anchorRequests
	}
	if first {
		client := string(w.Key[1:])
		key := appendRequestKey(nil, client, uint64(after.Highest())/anchorRequests)
		value := juno.AppendUvarint(nil, uint64(index))
		l.batch.others = append(l.batch.others, record{key, value, version(index)})
	}
	return nil
}

// Find returns the applied entry that holds a client's request, and whether there is one. It reads
// one stretch of the log, as long as the client needed for a few hundred requests.
func (l *Ledger) Find(client string, request juno.RequestID) (juno.Index, bool, error) {
	index, err := l.views.find(context.Background(), client, request, l.Applied()+1)
	return index, index != 0 && err == nil, err
}

// find returns the entry in [base+1, to) that holds a client's request, or 0 if there is none.
func (l *readable) find(
	ctx context.Context, client string, id juno.RequestID, to juno.Index,
) (juno.Index, error) {
	if to <= l.base+1 || id == 0 {
		return 0, nil
	}
	if err := l.options.Await(ctx, to-1); err != nil {
		return 0, err
	}
	from, until, err := l.store.requestStretch(client, id, l.base, to)
	if err != nil || from == 0 {
		return 0, err
	}
	return l.findRequest(ctx, client, id, from, until)
}

// requestStretch returns the entries [from, until) that a request can be in; from is 0 if it is
// in none. It begins at the first anchor at or above the request, or after the base if that may be
// where the anchor is. It ends where the client's window has moved on so far that the id could not
// be used any more.
func (s *store) requestStretch(
	client string, id juno.RequestID, base, to juno.Index,
) (from, until juno.Index, err error) {
	w := s.newWalk(appendRequestPrefix(nil, client), to-1)
	defer w.close()
	key := appendRequestKey(nil, client, uint64(id)/anchorRequests)
	ok, err := w.seek(appendRequestKey(nil, client, 0))
	if base > 0 && (!ok || bytes.Compare(w.key, key) > 0) {
		from = base + 1
	} else if ok {
		if ok, err = w.seek(key); ok {
			from, err = s.anchorIndex(w)
		}
	}
	if err != nil || from == 0 {
		return 0, 0, err
	}
	closed := (uint64(id)+state.WindowRequests)/anchorRequests + 1
	ok, err = w.seek(appendRequestKey(nil, client, closed))
	if err != nil || !ok {
		return from, to, err
	}
	until, err = s.anchorIndex(w)
	return from, until, err
}

func (s *store) anchorIndex(w *walk) (juno.Index, error) {
	d := juno.NewDecoder(w.value)
	index := juno.Index(d.Uvarint())
	if err := d.Done(); err != nil {
		return 0, s.damaged(fmt.Errorf("request anchor %.80q: %w", w.key, err))
	}
	return index, nil
}

// readings remembers what was read of the log while it looked for requests, by client. Who asks for
// one request asks for those beside it: a client that was cut off wants thousands, and to read the
// stretch anew for each would keep the node busy for seconds.
type readings struct {
	mu  sync.Mutex
	all map[string]*reading
}

// readingsMax is how many clients have one; beyond it, all are forgotten.
const readingsMax = 64

// reading is what the entries [from, to) hold of one client.
type reading struct {
	mu       sync.Mutex
	from, to juno.Index
	entries  map[juno.RequestID]juno.Index // the first one of each request
}

func (r *readings) of(client string) *reading {
	r.mu.Lock()
	defer r.mu.Unlock()
	known := r.all[client]
	if known == nil {
		if r.all == nil || len(r.all) >= readingsMax {
			r.all = make(map[string]*reading)
		}
		known = &reading{}
		r.all[client] = known
	}
	return known
}

// findRequest reads the log for a request.
func (l *readable) findRequest(
	ctx context.Context, client string, id juno.RequestID, from, until juno.Index,
) (juno.Index, error) {
	r := l.readings.of(client)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.from != from {
		r.from, r.to, r.entries = from, from, make(map[juno.RequestID]juno.Index)
	}
	if index, ok := r.entries[id]; ok || r.to >= until {
		if index >= until { // as of an earlier moment it was not there yet
			index = 0
		}
		return index, nil
	}
	signers := *l.signers.Load()
	for e, err := range l.options.Log.Entries(r.to, until) {
		if err != nil {
			return 0, fmt.Errorf("db: find request %d of %s: %w", id, client, err)
		}
		r.to = e.Index + 1
		key, request, ok := requestOf(&e)
		if _, known := r.entries[request]; ok && !known && signers[key] == client {
			if r.entries[request] = e.Index; request == id {
				return e.Index, nil
			}
		}
		if e.Index%entriesPerLook == 0 && ctx.Err() != nil {
			return 0, ctx.Err()
		}
	}
	return 0, nil
}

// entriesPerLook is how many entries are read between two looks at the context.
const entriesPerLook = 256

// requestOf returns who asked for an entry, and under which request id.
func requestOf(e *juno.Entry) (key juno.KeyID, id juno.RequestID, ok bool) {
	switch e.Type {
	case juno.EntryCommand:
		c, err := juno.ParseCommand(e.Payload)
		return c.Key, c.Request, err == nil
	case juno.EntryKeyOp:
		o, err := juno.ParseKeyOp(e.Payload)
		return o.Key, o.Request, err == nil
	}
	return key, 0, false
}
