package views

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/access/budget"
)

// store.IndexEvents has a record for each entry that has emitted an event. Reading such an entry
// and its result costs as much as twenty records, so the record repeats the events if they are
// short. Otherwise its value is present, and a query reads the entry.

const (
	// eventRecordVersion is the first byte of a record with events. It differs from present.
	eventRecordVersion = 2
	// eventRecordBytesMax bounds a record with events, and eventOpsMax the number of its entry's
	// operations up to the last event.
	eventRecordBytesMax, eventOpsMax = 256, 64
	// eventPartMax is the most entries whose records a scan holds at once.
	eventPartMax = 16 * chunkEntries
)

// mayEmit reports whether a result may have an event. Only a program can emit one, and its result
// then spells out the operation.
func mayEmit(r *juno.Result) bool { return strings.Contains(r.Program, string(hopper.OpEvent)) }

func isEvent(o hopper.Op) bool { return o.Kind == hopper.OpEvent }

// appendEventRecord appends the index record of an entry, if that has emitted an event.
func appendEventRecord(all []store.Record, e *juno.Entry, r *juno.Result) ([]store.Record, error) {
	if e.Type != juno.EntryCommand || r.Status != juno.StatusOK {
		return all, nil
	}
	c, err := juno.ParseCommand(e.Payload)
	d := decoded{isCommand: true, command: c, result: *r}
	if err == nil {
		d.statements, err = effects.AppliedBy(&c, r, verbOf)
	}
	if err != nil {
		return nil, fmt.Errorf("entry %d: %w", e.Index, err)
	}
	ops := d.appendOperations(nil)
	if !slices.ContainsFunc(ops, isEvent) {
		return all, nil
	}
	record := entryRecord(store.IndexPrefix(store.IndexEvents), e.Index)
	if value, fits := encodeEvents(&emitted{e.Time, c.Key, ops}); fits {
		record.Value = value
	}
	return append(all, record), nil
}

// emitted is what the table events needs of an entry.
type emitted struct {
	time juno.Millis
	key  juno.KeyID // the key that signed the command
	// ops has each event at its place among the operations. parseEvents leaves the others zero.
	ops []hopper.Op
}

// encodeEvents returns the canonical bytes of a record, or false if they exceed the limits. They
// are the version (1), the commit time (8) and the key id (8). Then follow, for each event, its
// place (1), its name (length, bytes) and its value (length, hopper.AppendValue).
func encodeEvents(e *emitted) (_ []byte, fits bool) {
	b := append(juno.AppendU64([]byte{eventRecordVersion}, uint64(e.time)), e.key[:]...)
	for place, o := range e.ops {
		if !isEvent(o) {
			continue
		}
		b = juno.AppendBytes(append(b, byte(place)), []byte(o.Name))
		b = juno.AppendBytes(b, hopper.AppendValue(nil, o.Value))
		if place >= eventOpsMax || len(b) > eventRecordBytesMax {
			return nil, false
		}
	}
	return b, true
}

// parseEvents reads what encodeEvents wrote. It reuses the memory of e.ops.
func parseEvents(b []byte, e *emitted) error {
	d := juno.NewDecoder(b)
	d.Version(eventRecordVersion, "record of events")
	e.time, e.ops = juno.Millis(d.U64()), e.ops[:0]
	copy(e.key[:], d.Fixed(juno.KeyIDBytes))
	for d.Err() == nil && d.Rest() > 0 {
		place, name := int(d.U8()), string(d.Bytes(eventRecordBytesMax))
		value, err := hopper.ParseValue(d.Bytes(eventRecordBytesMax))
		if err != nil || place < len(e.ops) || place >= eventOpsMax {
			d.Fail("event at place %d", place)
			break
		}
		e.ops = append(e.ops, make([]hopper.Op, place-len(e.ops))...)
		e.ops = append(e.ops, hopper.Op{Kind: hopper.OpEvent, Name: name, Value: value})
	}
	return d.Done()
}

// eventScan yields the entries of a range that may have emitted an event. An entry that comes from
// the index has only what the rows of its events need. Like rareScan, it searches the range in
// parts that grow.
type eventScan struct {
	v     *View
	r     sql.Range    // the part that is not searched yet
	first juno.Index   // the first entry that the log held when the scan began
	size  juno.Index   // the number of log entries in the next part
	found []eventEntry // the entries found and not read yet, in the direction of the scan
	held  budget.Buffer
	log   pointScan // reads the entries whose events are not in the index
	// events and entry are reusable memory for an entry from the index.
	events emitted
	entry  decoded
}

// eventEntry is an entry with its record in the index. The record is nil if the entry must be read.
type eventEntry struct {
	index  juno.Index
	record []byte
}

// eventsBytes estimates the memory of some entries.
func eventsBytes(all []eventEntry) (bytes int64) {
	const eventEntryBytes = 64
	for _, e := range all {
		bytes += eventEntryBytes + int64(len(e.record))
	}
	return bytes
}

func (v *View) newEventScan(r sql.Range) *eventScan {
	r.From = v.firstEntry(r.From)
	return &eventScan{
		v: v, r: r, first: min(v.l.FirstEntry(), r.From), size: chunkEntries, held: v.buffer(),
		log: pointScan{v: v, depth: depthOps, held: v.buffer()},
		entry: decoded{
			isCommand: true, result: store.Accepted, statements: effects.OfProgram(nil, ""),
		},
	}
}

func (s *eventScan) next() (*decoded, error) {
	for len(s.found) == 0 {
		if s.r.From >= s.r.To {
			return nil, nil
		}
		if err := s.search(); err != nil {
			return nil, err
		}
	}
	next := s.found[0]
	s.found = s.found[1:]
	if next.record == nil {
		return s.read(next.index)
	}
	if err := parseEvents(next.record, &s.events); err != nil {
		return nil, s.v.l.store.Damaged(fmt.Errorf("events of entry %d: %w", next.index, err))
	}
	e := &s.entry
	e.Index, e.Time, e.actor = next.index, s.events.time, (*s.v.l.signers.Load())[s.events.key]
	e.statements[0].Ops = s.events.ops
	return e, nil
}

// read returns an entry of the log, which is valid until the next read.
func (s *eventScan) read(index juno.Index) (*decoded, error) {
	s.log.index = onceIndex(index)
	return s.log.next()
}

// search sets s.found to the entries of the next part.
func (s *eventScan) search() error {
	part := cutPart(&s.r, s.size)
	s.size = min(2*s.size, eventPartMax)
	if !s.v.memory.Spare() {
		s.size = chunkEntries
	}
	indexed, err := s.v.indexedUnderShares()
	if err != nil {
		return err
	}
	from := min(max(indexed.from, part.from), part.to)
	to := max(min(indexed.to, part.to), from)
	err = cmp.Or(s.addSearched(span{part.from, from}), s.addIndexed(span{from, to}),
		s.addSearched(span{to, part.to}))
	if s.r.Descending {
		slices.Reverse(s.found)
	}
	return cmp.Or(err, hold(&s.held, eventsBytes(s.found)))
}

// addIndexed adds the entries of a range that the index covers.
func (s *eventScan) addIndexed(in span) error {
	if in.from == in.to {
		return nil
	}
	c := s.v.newIndexCursor(store.IndexPrefix(store.IndexEvents), in)
	defer c.close()
	for {
		if more, err := c.next(); !more {
			return err
		}
		e := eventEntry{index: c.index}
		if !slices.Equal(c.walk.Value, present) {
			e.record = slices.Clone(c.walk.Value)
		}
		s.found = append(s.found, e)
	}
}

func (s *eventScan) close() {
	s.held.Release()
	s.log.close()
}
