package views

import (
	"context"
	"fmt"
	"sync"

	"juno"
)

// Find returns the entry in [first, to) and after the base that holds a client's request, or 0 if
// there is none. A client numbers its commands with request ids. The store has only the range in
// which a request may be, so that range of the log is searched.
func (l *Ledger) Find(
	ctx context.Context, client string, id juno.RequestID, first, to juno.Index,
) (juno.Index, error) {
	if to <= l.base+1 || id == 0 {
		return 0, nil
	}
	if err := l.options.Await(ctx, to-1); err != nil {
		return 0, err
	}
	from, until, err := l.store.RequestRange(client, id, l.base, to)
	if err != nil || from == 0 {
		return 0, err
	}
	return l.findRequest(ctx, client, id, max(from, first), until)
}

// FirstWithRequest returns an entry before which a client has used only request ids below id, or 0
// if it knows none.
func (v *View) FirstWithRequest(client string, id juno.RequestID) (juno.Index, error) {
	// Every logged command has entered its client's window, and so counts for the anchors, because
	// state.Prefix keeps a command with an ended key or a used id out of the log.
	if v.fromLog {
		return 0, nil
	}
	from, _, err := v.l.store.RequestRange(client, id, v.l.base, v.at+1)
	return from, err
}

// readings caches, by client, the requests that were found while searching the log. A client that
// asks for one request usually asks for its neighbours too. One that has lost its connection asks
// for thousands, and reading the same entries again for each would keep the node busy for seconds.
type readings struct {
	mu  sync.Mutex
	all map[string]*reading
}

// readingsMax is how many clients may have a reading. Beyond that, all readings are dropped.
const readingsMax = 64

// reading holds the requests of one client in the log entries [from, to).
type reading struct {
	mu       sync.Mutex
	from, to juno.Index
	entries  map[juno.RequestID]juno.Index // the first log entry with each request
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

// findRequest searches the log entries [from, until) for a request. It continues where the client's
// previous search has stopped.
func (l *Ledger) findRequest(
	ctx context.Context, client string, id juno.RequestID, from, until juno.Index,
) (juno.Index, error) {
	r := l.readings.of(client)
	r.mu.Lock()
	defer r.mu.Unlock()
	// The cache serves only searches that begin at the same entry.
	if r.from != from {
		r.from, r.to, r.entries = from, from, make(map[juno.RequestID]juno.Index)
	}
	if index, ok := r.entries[id]; ok || r.to >= until {
		if index >= until { // the request was not in the log yet at the index asked for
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

// entriesPerLook is how many entries are read between two checks for cancellation.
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
