package sql

import (
	"slices"

	"juno/db/internal/columns"
	"juno/db/internal/vector"
)

// sift tells a reader that has returned no row which columns and rows matter, if it reads column
// blocks. It returns what opening it has cost, and what each row will, as hash_join.go counts. Only
// the read of a whole table for a join pays for a survey of its partner.
func (r *run) sift(
	t *boundTable, rows reader, plan *scanPlan, s *scan, whole bool,
) (opening, row int) {
	var cursor any = rows
	for {
		wrapper, ok := cursor.(interface{ inner() any })
		if !ok {
			break
		}
		cursor = wrapper.inner()
	}
	blocks, ok := cursor.(columns.Cursor)
	if !ok {
		return 0, storedRowCost
	}
	var read columns.Set
	for i := range t.columns {
		switch c, ok := vector.ColumnOf(t.name, t.columns[i].name); {
		case plan.used&columnBit(i) == 0 && !slices.Contains(r.plan.direct, i),
			t.columns[i].push == pushAsOf:
		case ok:
			read |= 1 << c
		default:
			read = columns.All
		}
	}
	opening = int(s.To-s.From) / entriesPerCost
	sieve := &lateSieve{run: r, conn: t.conn, release: func() {}}
	if r.part != nil {
		sieve.keys = r.part.Filter
	}
	if s.hint != nil {
		sieve.own = s.hint.sieve
	}
	if s.hint != nil && s.hint.partner != nil && whole {
		sieve.partner, opening = s.hint.partner, opening+surveyCost*int(s.at)/entriesPerCost
	}
	blocks.Narrow(read, func(scan columns.Scan) columns.Sieve {
		if sieve.own == nil && sieve.keys == nil && sieve.partner == nil {
			return nil
		}
		sieve.scan = r.shownScan(scan)
		return sieve
	})
	return opening, 1
}

// lateSieve is made when it is first used, since the read of a hash table may never get so far.
type lateSieve struct {
	run     *run
	conn    *conn
	scan    columns.Scan
	own     *vector.Fragment
	keys    *vector.KeyFilter
	partner *vector.Partner

	sieve   columns.Sieve
	release func() // the memory of the partner's keys
}

// Rows implements columns.Sieve. The error of a native function does not end the statement: SQLite
// meets it again if it reads that row.
func (s *lateSieve) Rows(r columns.Reader, block int) ([]uint32, bool) {
	defer func(err error) { s.run.err = err }(s.run.err)
	if s.sieve == nil {
		host := s.run.host(s.conn)
		if s.partner != nil {
			s.run.withColumns(s.partner.Fragment, host, func(scan columns.Scan) {
				s.keys, s.release = s.partner.Filter(host, scan)
			})
		}
		s.sieve = vector.NewSieve(host, s.scan, s.own, s.keys)
	}
	if own, ok := s.scan.(*pendingScan); ok {
		r = pendingReader{r, own}
	}
	return s.sieve.Rows(r, block)
}

// Close implements columns.Sieve.
func (s *lateSieve) Close() {
	if s.sieve != nil {
		s.sieve.Close()
	}
	s.release()
}
