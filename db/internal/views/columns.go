package views

import (
	"juno"
	"juno/db/internal/columns"
)

var _ columns.Source = (*View)(nil)

// Columns implements columns.Source. To make a missing block costs less than to read its rows from
// the log, so the scan does that itself unless far more are missing than it would read.
func (v *View) Columns(table columns.Table, from, to juno.Index) (columns.Scan, error) {
	from, to = v.firstEntry(from), min(to, v.at+1)
	return v.columns(table, from, to, 2*uint64(max(from, to)-from))
}

// columns returns a scan, or nil if the log is to be read. It makes the missing blocks itself if
// they are few, or have no more than extra entries.
func (v *View) columns(
	table columns.Table, from, to juno.Index, extra uint64,
) (columns.Scan, error) {
	c := v.l.columns
	if c == nil || v.fromLog {
		return nil, nil
	}
	scan, err := c.Scan(v.ctx, min(table, columns.Journal), from, to,
		extra+2*columns.BlockEntriesMax)
	switch {
	case scan == nil || table < columns.Journal:
		return scan, err
	case table == columns.Commands:
		return v.newCommandScan(scan, from, to), nil
	}
	return v.newTagScan(scan, table, to-min(from, to))
}
