package db

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"unsafe"

	"juno"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/budget"
	"juno/internal/scope"
)

// Head returns the newest applied entry; a view of it waits until it is projected. Its Hash is
// zero if the log cannot be read.
func (l *Ledger) Head() juno.Head { return l.views.Head() }

// HeadAt implements sql.Source.
func (l *Ledger) HeadAt(at juno.Index) (juno.Head, error) {
	at, err := l.whole(context.Background(), at)
	if err != nil {
		return juno.Head{}, err
	}
	pos, err := l.options.Log.Pos(at)
	if err != nil {
		return juno.Head{}, fmt.Errorf("db: head at %d: %w", at, err)
	}
	if at <= l.base { // the log begins after it
		t, err := l.times.at(at)
		return juno.Head{Pos: pos, Time: t}, err
	}
	e, err := l.options.Log.Entry(at)
	if err != nil {
		return juno.Head{}, fmt.Errorf("db: head at %d: %w", at, err)
	}
	return juno.Head{Pos: pos, Time: e.Time}, nil
}

// Held returns the indexes [lo, hi) whose state can be read.
func (l *Ledger) Held() (lo, hi juno.Index) {
	return max(l.base, 1), l.Applied() + 1
}

// FirstEntry returns the first entry that is in the log and whose result is known.
func (l *Ledger) FirstEntry() juno.Index { return l.views.FirstEntry() }

// IndexAt returns the last entry that was committed at or before t, 0 if all that are held came
// later.
func (l *Ledger) IndexAt(ctx context.Context, t juno.Millis) (juno.Index, error) {
	lo, hi := l.Held()
	if lo >= hi {
		return 0, l.Err()
	}
	if err := l.projector.await(ctx, hi-1); err != nil {
		return 0, err
	}
	index, err := l.times.find(t, lo, hi)
	if index < lo {
		index = 0
	}
	return index, err
}

// View opens the state right after an entry, and waits until it is projected. It shows what the
// reader of ctx may see.
func (l *Ledger) View(ctx context.Context, at juno.Index) (sql.View, error) {
	if at < l.base || at > l.Applied() {
		return nil, l.outside(at)
	}
	if err := scope.CheckResolved(ctx, l.AsReader); err != nil {
		return nil, err
	}
	if err := l.projector.await(ctx, at); err != nil {
		return nil, err
	}
	return l.views.viewFor(ctx, at), nil
}

// Contracts implements sql.Source.
func (l *Ledger) Contracts(ctx context.Context) (*sql.Contracts, error) {
	return l.views.Contracts(ctx)
}

// MembershipAt returns the membership in force right after an entry. It must not be changed.
func (l *Ledger) MembershipAt(index juno.Index) *juno.EpochConfig {
	return l.views.MembershipAt(index)
}

// newView returns a view with all rows, whoever the reader of ctx is.
func (l *readable) newView(ctx context.Context, at juno.Index) *view {
	v := &view{l: l, ctx: ctx, at: at, memory: budget.AccountOf(ctx)}
	v.keysHeld, v.programsHeld, v.tailHeld = v.buffer(), v.buffer(), v.buffer()
	return v
}

// view is the ledger at one index. What it reads never changes.
type view struct {
	l   *readable
	ctx context.Context
	at  juno.Index
	// fromLog keeps the view from column blocks.
	fromLog bool
	transit bool // see effects.Movements

	memory *budget.Account // of the statement; may be nil
	// What keys, machine and tail take of it.
	keysHeld, programsHeld, tailHeld budget.Buffer

	machine *state.Machine // of trials and calls
	loaded  map[string]int // the modules that it has read, and their lengths
	scales  map[string]int8
	keys    map[string][]juno.KeyRecord // of clients, by name
	// attested is the stretch that the last certificate read covers.
	attested sql.Range

	day       dayText
	windows   windows
	tail      []record // of the indexes, for the entries after the last complete block
	hasTail   bool
	issuers   map[issuance]bool // right after the entry issuersAt
	issuersAt juno.Index
}

// Index returns the index that the view shows.
func (v *view) Index() juno.Index { return v.at }

// Close gives back the memory of what the view has kept.
func (v *view) Close() {
	v.keysHeld.Release()
	v.windows.keep(0)
	v.tailHeld.Release()
	v.programsHeld.Release()
}

// scale returns the decimal places of a currency.
func (v *view) scale(currency string) (int8, error) {
	if scale, ok := v.scales[currency]; ok {
		return scale, nil
	}
	key := state.AppendCurrencyKey(nil, currency)
	c, found, err := parsed(v.l.store, key, v.at, state.ParseCurrency)
	if err != nil {
		return sql.ScaleNone, err
	}
	scale := sql.ScaleNone
	if found && c.Scale != state.ScaleAny {
		scale = c.Scale
	}
	if v.scales == nil {
		v.scales = make(map[string]int8)
	}
	v.scales[currency] = scale
	return scale, nil
}

// owner returns the newest key of a client that was valid right after the entry at an index.
func (v *view) owner(client string, at juno.Index) (id juno.KeyID, err error) {
	k, err := v.keyOf(client, at)
	if k != nil {
		id = k.ID
	}
	return id, err
}

// keyOf returns the record of the newest key of a client that was valid right after the entry at an
// index, nil if there is none.
func (v *view) keyOf(client string, at juno.Index) (newest *juno.KeyRecord, err error) {
	if v.keys == nil {
		records, err := v.l.store.keyRecords(v.at)
		if err == nil {
			err = hold(&v.keysHeld, int64(len(records))*2*int64(unsafe.Sizeof(records[0])))
		}
		if err != nil {
			return nil, err
		}
		v.keys = make(map[string][]juno.KeyRecord)
		for _, k := range records {
			v.keys[k.Subject] = append(v.keys[k.Subject], k)
		}
	}
	for i := range v.keys[client] {
		if k := &v.keys[client][i]; signsNext(k, newest, at) {
			newest = k
		}
	}
	return newest, nil
}

// signsNext reports whether a client would sign the entry after an index with a key rather than
// with another one, which may be nil.
func signsNext(k, other *juno.KeyRecord, at juno.Index) bool {
	return k.ValidAt(at+1) && (other == nil ||
		cmp.Or(cmp.Compare(k.From, other.From), bytes.Compare(k.ID[:], other.ID[:])) > 0)
}

// keyRecords returns the keys of clients, in order of their ids.
func (s *store) keyRecords(at juno.Index) ([]juno.KeyRecord, error) {
	var all []juno.KeyRecord
	var failed error
	err := s.scan([]byte{byte(state.KindKey)}, at, func(key, value []byte, _ juno.Index) bool {
		r, err := state.ParseKeyRecord(value)
		if err != nil {
			failed = s.damaged(fmt.Errorf("key record %.80q: %w", key, err))
			return false
		}
		all = append(all, r)
		return true
	})
	if failed != nil {
		return nil, failed
	}
	return all, err
}

// cursor is a sql.Cursor made of two functions.
type cursor[Row any] struct {
	ctx  context.Context
	rows int
	next func() (*Row, error) // nil at the end
	end  func()               // may be nil
}

// cursorOf returns a cursor over the rows that next returns, up to the first nil.
func cursorOf[Row any](ctx context.Context, next func() (*Row, error)) sql.Cursor[Row] {
	return &cursor[Row]{ctx: ctx, next: next}
}

// Next returns the next row, and looks at the context now and then.
func (c *cursor[Row]) Next() (*Row, error) {
	if c.rows++; c.rows%entriesPerLook == 0 {
		if err := c.ctx.Err(); err != nil {
			return nil, err
		}
	}
	return c.next()
}

// Close releases the cursor.
func (c *cursor[Row]) Close() {
	if c.end != nil {
		c.end()
	}
}

// rowsOf returns a cursor over rows that are in memory.
func rowsOf[Row any](v *view, rows []Row, err error) (sql.Cursor[Row], error) {
	return rowsWithTexts(v, rows, 0, err)
}

// rowsWithTexts is rowsOf for rows with long texts, of that many bytes together.
func rowsWithTexts[Row any](v *view, rows []Row, bytes int, err error) (sql.Cursor[Row], error) {
	if err != nil {
		return nil, err
	}
	var end func()
	if bytes += 2 * len(rows) * int(unsafe.Sizeof(rows[0])); bytes >= uncountedBytes {
		held := v.buffer()
		if err := held.Resize(int64(bytes)); err != nil {
			return nil, err
		}
		end = held.Release
	}
	i := 0
	return &cursor[Row]{ctx: v.ctx, end: end, next: func() (*Row, error) {
		if i == len(rows) {
			return nil, nil
		}
		i++
		return &rows[i-1], nil
	}}, nil
}

// UseLog keeps the view from column blocks.
func (v *view) UseLog() { v.fromLog = true }

// UseBlocks lets the view read column blocks.
func (v *view) UseBlocks() { v.fromLog = false }

// UseTransit makes the view show the payments of release eb8a9c4.
func (v *view) UseTransit() { v.transit = true }
