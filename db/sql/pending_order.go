package sql

import (
	"cmp"
	"slices"
	"strings"
	"unsafe"

	"juno"
	"juno/internal/sql/tree"
)

// sorting is the order that SQLite has asked of a table of the log with uncommitted entries. Their
// log_index is NULL, and so the same for all of them.
type sorting struct {
	nullsFirst bool // in ascending order
	bySecond   bool // the second column of tableInfo.order counts
}

// isNatural reports whether rows are in that order as a view returns them.
func (s sorting) isNatural() bool { return s == sorting{} }

// part is the rows of the entries [from, to); unless second is negative, those of them that have
// that value in the second column of the order.
type part struct {
	from, to juno.Index
	second   int64
}

// sortedRows reads the parts of a scan one after the other.
type sortedRows struct {
	reader // of parts[0]; nil until it is opened
	table  *tableInfo
	scan   scan
	parts  []part
	second int
	taken  int64 // bytes of the budget
	peeker
}

// openSorted opens a scan that has uncommitted entries in the order of s.sorting.
func (p *pendingTable) openSorted(r *run, s *scan) (reader, error) {
	first := max(s.From, r.head.Index+1)
	rows := &sortedRows{table: p.tableInfo, scan: *s, parts: []part{{first, s.To, -1}}}
	if s.sorting.bySecond {
		if err := rows.split(); err != nil {
			rows.close()
			return nil, err
		}
	}
	if committed := (part{s.From, first, -1}); s.From < first {
		place := 0
		if s.sorting.nullsFirst {
			place = len(rows.parts)
		}
		rows.parts = slices.Insert(rows.parts, place, committed)
	}
	if s.Descending {
		slices.Reverse(rows.parts)
	}
	return rows, nil
}

// split reads the only part, and replaces it by those of each value of the second column.
func (r *sortedRows) split() error {
	var parts []part
	newest := map[int64]int{} // the place in parts for each value
	index, descending := r.table.column(indexColumn), r.scan.Descending
	r.second, r.scan.Descending = r.table.column(r.table.order[1]), false
	for {
		more, err := r.next()
		if err != nil {
			return err
		}
		if !more {
			break
		}
		at, second := juno.Index(r.integer(r.reader, index)), r.integer(r.reader, r.second)
		if i, ok := newest[second]; ok && parts[i].to >= at {
			parts[i].to = at + 1
			continue
		}
		const partBytes = 2 * int64(unsafe.Sizeof(part{}))
		if err := r.scan.run.take(partBytes); err != nil {
			return err
		}
		r.taken += partBytes
		newest[second], parts = len(parts), append(parts, part{at, at + 1, second})
	}
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(a.second, b.second) })
	r.parts, r.scan.Descending = parts, descending
	return nil
}

func (r *sortedRows) next() (bool, error) {
	for len(r.parts) > 0 {
		if err := r.scan.run.tick(); err != nil {
			return false, err
		}
		p := &r.parts[0]
		if r.reader == nil {
			r.scan.From, r.scan.To = p.from, p.to
			opened, err := r.table.open(r.scan.run, &r.scan)
			if err != nil {
				return false, err
			}
			r.reader = opened
		}
		switch more, err := r.reader.next(); {
		case err != nil:
			return false, err
		case !more:
			r.reader.close()
			r.reader, r.parts = nil, r.parts[1:]
		case p.second < 0 || p.second == r.integer(r.reader, r.second):
			return true, nil
		}
	}
	return false, nil
}

func (r *sortedRows) close() {
	if r.reader != nil {
		r.reader.close()
	}
	r.scan.run.drop(r.taken)
}

// sortPendingLast makes uncommitted entries the newest in every order by a position that does not
// say where NULL goes. The dialect juno would take them for the oldest.
func (p *treeParts) sortPendingLast() {
	for _, o := range p.orders {
		if !o.NullsGiven && isEntryPosition(o.Expr, o.of, lineageDepthMax) {
			o.NullsFirst = o.Descending
		}
	}
}

// lineageDepthMax bounds the queries that a column is followed through. A WITH may be recursive.
const lineageDepthMax = 16

// isEntryPosition reports whether an expression of a query is the index or the time of an entry.
// Other positions, such as reversed_by, are NULL in committed rows too.
func isEntryPosition(e *tree.Expr, q *tree.Query, depth int) bool {
	if e.Op == tree.OpOutput {
		return returnsEntryPosition(q, e.Index, depth)
	}
	if e.Op != tree.OpColumn {
		return false
	}
	switch s := e.Source; {
	case s.CTE != nil:
		return returnsEntryPosition(s.CTE.Query, e.Index, depth)
	case s.Table == nil:
		return returnsEntryPosition(s.Query, e.Index, depth)
	}
	t := findTable(e.Source.Table.Name)
	if t == nil || e.Source.Table.Catalog {
		return false
	}
	name := e.Source.Columns[e.Index].Name
	i := t.column(name)
	return i >= 0 && t.positionOf(i) >= 0 && name != endedColumn &&
		(strings.HasSuffix(name, "_index") || strings.HasSuffix(name, "_at"))
}

// returnsEntryPosition is isEntryPosition for a result. The left side of a set operation decides.
func returnsEntryPosition(q *tree.Query, i, depth int) bool {
	switch {
	case q == nil || depth == 0:
		return false
	case q.SetOp != nil:
		return returnsEntryPosition(q.SetOp.Left, i, depth-1)
	}
	return q.Select != nil && i < len(q.Select.Results) &&
		isEntryPosition(q.Select.Results[i], q, depth-1)
}
