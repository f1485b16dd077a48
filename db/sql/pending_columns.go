package sql

import (
	"slices"

	"juno/db/internal/columns"
)

// pendingScan replaces the commit times in the column blocks of uncommitted entries by
// run.pendingTime, as pendingRows does in their rows. No block has both committed and uncommitted
// entries, so a block is uncommitted if its first log index is after the head.
type pendingScan struct {
	columns.Scan
	head, time int64
}

// shownScan returns a scan with the values that the statement's tables show.
func (r *run) shownScan(scan columns.Scan) columns.Scan {
	if !r.pending {
		return scan
	}
	return &pendingScan{scan, int64(r.head.Index), int64(r.pendingTime())}
}

// Summary implements columns.Scan.
func (s *pendingScan) Summary(block int) *columns.Summary {
	summary := s.Scan.Summary(block)
	if summary.Min[columns.LogIndex] > s.head {
		summary.Min[columns.CommittedAt], summary.Max[columns.CommittedAt] = s.time, s.time
	}
	return summary
}

// NewReader implements columns.Scan.
func (s *pendingScan) NewReader() columns.Reader { return pendingReader{s.Scan.NewReader(), s} }

// pendingReader makes that replacement in the columns that it reads.
type pendingReader struct {
	columns.Reader
	scan *pendingScan
}

// Read implements columns.Reader.
func (r pendingReader) Read(block int, set columns.Set) (*columns.Batch, error) {
	b, err := r.Reader.Read(block, set)
	if err != nil || !set.Has(columns.CommittedAt) ||
		r.scan.Summary(block).Min[columns.LogIndex] <= r.scan.head {
		return b, err
	}
	shown := *b
	shown.Ints[columns.CommittedAt] = slices.Repeat([]int64{r.scan.time}, b.Rows)
	return &shown, nil
}

// pendingFilter filters the blocks of a cursor by the values that a pendingScan shows.
type pendingFilter struct {
	columns.RowFilter
	scan *pendingScan
}

// Rows implements columns.RowFilter.
func (s pendingFilter) Rows(r columns.Reader, block int) ([]uint32, bool) {
	return s.RowFilter.Rows(pendingReader{r, s.scan}, block)
}
