package sql

import (
	"math"

	"juno"
	"juno/internal/command/cost"
)

// requestPage reads a page of one client's commands in the order of their request ids, as for
// ORDER BY request_id DESC LIMIT 5. The executor still sorts the rows.
//
// No index has that order, but the log nearly has it: a command is admitted only if its id is less
// than cost.WindowRequests below the client's highest id. So the log is read from the end at which
// the page begins, until the ids are that far beyond the page. A descending scan stops earlier if
// the view knows where the client's ids first reached the page.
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
	// first is an entry before which all ids are below least. It is 0 until the page is full.
	first juno.Index
}

// requestView is a View that knows how the request ids of a client have risen along the log.
type requestView interface {
	// FirstWithRequest returns an entry before which the client has used only lower ids, or 0.
	FirstWithRequest(client string, id juno.RequestID) (juno.Index, error)
}

// openRequestPage returns nil unless a scan of commands should be read as a requestPage.
func (r *run) openRequestPage(t *tableInfo, s *scan) (reader, error) {
	// The ids of different clients are unrelated.
	if s.page.Wanted == 0 || s.client == "" || s.request != 0 || r.limits.ListMin == 0 {
		return nil, nil
	}
	c := &requestPage{table: t, scan: *s, place: t.column("request_id")}
	if s.page.Descending {
		c.scan.RowsHint = int(s.page.Wanted)
	}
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
	case !page.Descending:
		return id-c.greatest < cost.WindowRequests, nil
	case c.scan.Descending:
		err := c.findFirst()
		c.column(c.table.described.Position, &c.cell)
		more := juno.Index(c.cell.Int) >= c.first && c.least-id < cost.WindowRequests
		return more && err == nil, err
	}
	return true, nil
}

// findFirst sets c.first, unless that has been done.
func (c *requestPage) findFirst() error {
	if c.first != 0 {
		return nil
	}
	v, err := c.scan.run.view(c.scan.at)
	if err != nil {
		return err
	}
	defer c.scan.run.release(v)
	if requests, ok := v.View.(requestView); ok {
		c.first, err = requests.FirstWithRequest(c.scan.client, juno.RequestID(c.least))
	}
	c.first = max(c.first, 1)
	return err
}
