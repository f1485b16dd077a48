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

// wholeColumns is View.columns for a scan that reads to its end. Building a missing block costs
// less than reading its rows from the log. So it builds the missing blocks, unless they have more
// than twice as many entries as the scan, plus two full blocks.
func (v *View) wholeColumns(
	reader *limitedView, table columns.Table, from, to juno.Index,
) (columns.Scan, error) {
	from, to = v.firstEntry(from), min(to, v.at+1)
	return v.columns(reader, table, from, to, 2*uint64(max(from, to)-from))
}

// columns returns a scan of the rows that a reader sees, or of all rows if reader is nil. It
// returns nil if the log should be read instead. It builds the missing blocks first, unless they
// have more entries than extra plus two full blocks.
func (v *View) columns(
	reader *limitedView, table columns.Table, from, to juno.Index, extra uint64,
) (columns.Scan, error) {
	if v.l.columns == nil || v.fromLog {
		return nil, nil
	}
	// first is the stored table that is scanned. The constants of the stored tables end with
	// Journal, from which Tags is derived.
	first := min(table, columns.Journal)
	// A limited reader's transfers are derived from postings, because a posting can stand for a
	// transfer (see masker).
	if reader != nil && table == columns.Transfers {
		first = columns.Postings
	}
	stored, err := v.l.columns.Scan(v.ctx, first, from, to, extra+2*columns.BlockEntriesMax)
	v.firstEntry(from) // reports to onSkip the entries that the log has dropped meanwhile
	scan := stored
	// Transfers and postings are stored as they are read. The rows of journal and of its tags get
	// the later tags.
	if stored != nil && table >= columns.Journal {
		scan, err = v.newTagScan(stored, table, to-min(from, to))
	}
	// The journal also gets the columns that link an entry with its reversal.
	if scan != nil && table == columns.Journal {
		scan = linkScan{scan, v}
	}
	if scan == nil || reader == nil {
		return scan, err
	}
	return reader.newScopedScan(table, scan, stored.(columns.StoredScan))
}
