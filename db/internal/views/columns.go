package views

import (
	"juno"
	"juno/db/internal/columns"
)

var _, _ columns.Source = (*View)(nil), (*limitedView)(nil)

// Columns implements columns.Source.
func (v *View) Columns(table columns.Table, from, to juno.Index) (columns.Scan, error) {
	return v.wholeColumns(nil, table, from, to)
}

// wholeColumns is columns for a scan that reads to its end. To make a missing block costs less than
// to read its rows from the log, so it does that unless far more are missing than it would read.
func (v *View) wholeColumns(
	reader *limitedView, table columns.Table, from, to juno.Index,
) (columns.Scan, error) {
	from, to = v.firstEntry(from), min(to, v.at+1)
	return v.columns(reader, table, from, to, 2*uint64(max(from, to)-from))
}

// columns returns the rows that a reader sees, all if that is nil. It returns nil if the log is to
// be read. It makes the missing blocks itself if they are few, or have no more than extra entries.
func (v *View) columns(
	reader *limitedView, table columns.Table, from, to juno.Index, extra uint64,
) (columns.Scan, error) {
	if v.l.columns == nil || v.fromLog {
		return nil, nil
	}
	first := min(table, columns.Journal)
	if reader != nil && table == columns.Transfers { // a posting can stand for one
		first = columns.Postings
	}
	stored, err := v.l.columns.Scan(v.ctx, first, from, to, extra+2*columns.BlockEntriesMax)
	v.firstEntry(from) // which reports the entries that the store has left out meanwhile
	scan := stored
	switch {
	case stored == nil || table < columns.Journal:
	case table == columns.Commands:
		scan = v.newCommandScan(stored, from, to)
	default:
		scan, err = v.newTagScan(stored, table, to-min(from, to))
	}
	if scan != nil && table == columns.Journal {
		scan = linkScan{scan, v}
	}
	if scan == nil || reader == nil {
		return scan, err
	}
	return reader.newScopedScan(table, scan, stored.(columns.StoredScan))
}
