package sql

import (
	"math"

	"juno/internal/command/cost"
)

// requestPage reads a page of one client's commands in the order of their request ids, as for
// ORDER BY request_id DESC LIMIT 5. The executor still sorts the rows.
//
// No index has that order, but the log nearly has it: a command is admitted only if its id is less
// than cost.WindowRequests below the client's highest id. So the log is read from the end at which
// the page begins, until the ids are that far beyond the page.
type requestPage struct {
	reader
	table *tableInfo
	scan  scan // its direction is the one in which reader reads the log
	// place is the position of the column request_id, and cell receives its value.
	place int
	cell  result
	// least and greatest bound the ids that were read until the page was full. They are 0 before
	// the first row.
	least, greatest int64
}

// openRequestPage returns nil unless a scan of commands should be read as a requestPage.
func (r *run) openRequestPage(t *tableInfo, s *scan) (reader, error) {
	// The ids of different clients are unrelated.
	if s.page.Wanted == 0 || s.client == "" || s.request != 0 || r.limits.ListMin == 0 {
		return nil, nil
	}
	c := &requestPage{table: t, scan: *s, place: t.column("request_id")}
	if err := c.open(s.page.Descending); err != nil {
		return nil, err
	}
	return c, nil
}

// open starts to read the log in a direction.
func (c *requestPage) open(descending bool) error {
	c.scan.Descending = descending
	rows, err := c.scan.run.openTable(c.table, &c.scan)
	if err != nil {
		return err
	}
	if c.reader != nil {
		c.reader.close()
	}
	c.reader = rows
	return nil
}

func (c *requestPage) next() (bool, error) {
	if more, err := c.reader.next(); !more || err != nil {
		return false, err
	}
	c.column(c.place, &c.cell)
	id, page := c.cell.Int, c.scan.page
	if c.greatest == 0 {
		c.least, c.greatest = id, id
		// The column shows all ids from math.MaxInt64 on as that number. Such ties must arrive in
		// the order of the log, so the whole log is then read forward.
		if c.scan.Descending && id > math.MaxInt64-cost.WindowRequests {
			if err := c.open(false); err != nil {
				return false, err
			}
			return c.next()
		}
	}
	switch {
	case page.Found < page.Wanted:
		c.least, c.greatest = min(c.least, id), max(c.greatest, id)
	case page.Descending:
		return !c.scan.Descending || c.least-id < cost.WindowRequests, nil
	default:
		return id-c.greatest < cost.WindowRequests, nil
	}
	return true, nil
}
