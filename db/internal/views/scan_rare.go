package views

import (
	"slices"

	"juno"
	"juno/db/sql"
)

// rowsOfRare is like rowsOfRange for a table in which few log entries have rows. find returns a
// superset of those entries in a range.
func rowsOfRare[Row any](
	v *View, r sql.Range, d depth, find func(span) (spans, error),
	make func([]Row, *decoded) ([]Row, error),
) sql.Cursor[Row] {
	// Read every entry if the view must not use indexes, or if that costs no more than a search.
	if v.fromLog || r.To <= r.From+chunkEntriesMin {
		return rowsOfRange(v, r, d, make)
	}
	r.From = v.firstEntry(r.From)
	entries := &rareScan{
		r: r, find: find, size: chunkEntries,
		current: windowScan{v: v, depth: d, held: v.buffer()},
	}
	return rowsOfEntries(v, entries, r.Descending, make)
}

// rareScan searches a range in parts that double in size, so a caller that stops early pays for
// little.
type rareScan struct {
	r       sql.Range // the part that is not searched yet
	find    func(span) (spans, error)
	size    juno.Index // the number of log entries in the next part
	found   spans      // the entries found and not read yet, in the direction of the scan
	current windowScan
}

func (s *rareScan) next() (*decoded, error) {
	for {
		if e, err := s.current.next(); e != nil || err != nil {
			return e, err
		}
		for len(s.found) == 0 {
			if s.r.From >= s.r.To {
				return nil, nil
			}
			if err := s.search(); err != nil {
				return nil, err
			}
		}
		r := s.r
		r.From, r.To, s.found = s.found[0].from, s.found[0].to, s.found[1:]
		s.current.start(r)
	}
}

// search sets s.found to the entries that find returns for the next part.
func (s *rareScan) search() error {
	part := cutPart(&s.r, s.size)
	s.size *= 2
	found, err := s.find(part)
	s.found = found.normalize().intersect(spans{part})
	if s.r.Descending {
		slices.Reverse(s.found)
	}
	return err
}

// cutPart removes up to n entries from the end of a range at which its scan begins, and returns
// them.
func cutPart(r *sql.Range, n juno.Index) span {
	n = min(n, r.To-r.From)
	if r.Descending {
		r.To -= n
		return span{r.To, r.To + n}
	}
	r.From += n
	return span{r.From - n, r.From}
}

func (s *rareScan) close() { s.current.close() }
