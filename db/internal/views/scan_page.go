package views

import (
	"juno"
	"juno/db/internal/columns"
	"juno/db/sql"
)

// A page is usually read fastest from the log, because it needs few entries. But Range.RowsHint
// counts rows, and thousands of entries in a row may have none, as when books begin with the
// openings of all their accounts. So a page reads only so much of the log as a column block would
// have cost, and goes on in parts that are long enough for blocks.

// cutPage shortens the range of a page to the part that is read from the log, and returns the rest.
// The rest is empty if the range has no RowsHint, or if no blocks could serve it.
func (v *View) cutPage(r *sql.Range) (rest sql.Range) {
	if r.RowsHint == 0 || v.l.columns == nil || v.fromLog {
		return rest
	}
	share := juno.Index(v.l.blockEntries) / blockShareMin
	from, entries := v.firstEntry(r.From), juno.Index(r.RowsHint)+share
	if r.To <= from+entries+share {
		return rest
	}
	rest = sql.Range{From: from, To: r.To, Descending: r.Descending, Stored: r.Stored}
	first := cutPart(&rest, entries)
	r.From, r.To = first.from, first.to
	return rest
}

// cutPlannedPage is cutPage for a plan that would read every entry of its range.
func (v *View) cutPlannedPage(p *opPlan) (rest sql.Range) {
	if p.account == nil && len(p.found) == 1 && !p.q.hasDates() && !p.q.Tagged {
		rest = v.cutPage(&p.r)
		p.found = p.found.intersect(spans{{p.r.From, p.r.To}})
	}
	return rest
}

// withRest returns the rows of a cursor, followed by the rest that cutPage has returned.
// open gets the rest in parts that double in size, so a caller that stops early pays for little.
func withRest[Row any](
	v *View, rows sql.Cursor[Row], rest sql.Range, open func(sql.Range) (sql.Cursor[Row], error),
) sql.Cursor[Row] {
	if rest.From >= rest.To {
		return rows
	}
	size := juno.Index(v.l.blockEntries)
	return &cursor[Row]{ctx: v.ctx, end: func() { rows.Close() }, next: func() (*Row, error) {
		for {
			if row, err := rows.Next(); row != nil || err != nil || rest.From >= rest.To {
				return row, err
			}
			part := cutPart(&rest, size)
			next, err := open(sql.Range{From: part.from, To: part.to, Descending: rest.Descending})
			if err != nil {
				return nil, err
			}
			if blocks, ok := next.(columns.Cursor); ok && rest.Stored != 0 {
				blocks.Narrow(rest.Stored, nil)
			}
			rows.Close()
			rows, size = next, 2*size
		}
	}}
}
