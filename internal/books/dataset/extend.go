package dataset

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"slices"

	"github.com/parquet-go/parquet-go/format"

	"juno"
	"juno/internal/archive/objects"
)

// This file extends the newest file of a log table without querying its old rows again.
//
// A file that is not full is divided into fixed ranges of entries, and no row group spans two
// ranges. An update copies the bytes of the groups whose range is complete, encodes the rows of the
// last range again, and queries only the new entries. A full file has the large row groups that
// query engines prefer, so its rows are encoded once more. Either way the bytes of a file do not
// depend on how many updates have written it.

const (
	// A file is divided into about rangesMax ranges, which bounds the size of its footer. A range
	// has at least rangeEntriesMin entries.
	rangesMax, rangeEntriesMin = 64, 256
	// earlierBytesMax is the size of the largest file that is extended. The file is read into
	// memory, so that nobody can change it after its hash is checked and before the new version is
	// signed.
	earlierBytesMax = 256 << 20
	// indexColumn is the column of a log table that has the index of a row's entry.
	indexColumn = "log_index"
)

// grouping is the number of entries in a range, whose rows share no row group with another range.
// With 256, entries 1 to 256 are range 0, and entries 257 to 512 are range 1. With 0 there is one
// range.
type grouping int64

func (g grouping) rangeOf(index int64) int64 {
	if g == 0 {
		return 0
	}
	return (index - 1) / int64(g)
}

// appendOnly reports whether later entries are known to leave the rows of a file unchanged. That is
// true of the default log tables.
func (f *File) appendOnly() bool {
	return f.From > 0 && (f.Table == callersTable || slices.Contains(Tables, f.Table))
}

// groupingOf returns the grouping of a file. It is 0 for a file that is never extended: a full one,
// or one that is not append-only. The file is full if f.To is the first entry of the next file.
func (m *Manifest) groupingOf(f *File) grouping {
	if full := m.fileOf(f.To) == f.To; full || !f.appendOnly() {
		return 0
	}
	return grouping(max(m.EntriesPerFile/rangesMax, rangeEntriesMin))
}

// earlier is the previous version of a file, as the manifest lists it.
type earlier struct {
	*parquetFile
	content []byte
	to      juno.Index // the first entry that it lacks
}

// earlierOf returns the previous version of a file, whose rows can be reused. It returns nil if all
// rows must be queried again: the file is new, damaged, too large or not append-only, a kill has
// left it ahead of the manifest, or another release may have written different rows.
func (u *updater) earlierOf(ctx context.Context, f *File) (*earlier, error) {
	at := u.manifest.find(f.Path)
	if at < 0 || !f.appendOnly() || u.manifest.Software != u.Software {
		return nil, nil
	}
	listed := &u.manifest.Files[at]
	// The old rows may have the form of release 0.3.0, which must not be mixed with the current
	// form (see compareWithTransit).
	if transit, err := mayHaveTransit(ctx, u.Ledger, listed); transit || err != nil {
		return nil, err
	}
	content, err := objects.ReadFile(ctx, u.To, f.Path, min(listed.Bytes, earlierBytesMax))
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !tooLong(err) {
		return nil, err
	}
	// A missing or oversized file has no content here, so it fails this check too.
	if sha256.Sum256(content) != listed.SHA256 { // rule: extend-hash
		return nil, nil
	}
	in, err := openParquet(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, err
	}
	return &earlier{in, content, listed.To}, nil
}

// takeComplete removes the leading row groups that each lie within one finished range. It returns
// those groups, and the file's bytes up to their end.
func (e *earlier) takeComplete(g grouping) (groups []format.RowGroup, content []byte) {
	for ; len(e.groups) > 0; e.groups = e.groups[1:] {
		next := e.groups[0]
		first, last, ok := e.entriesOf(&next)
		end := next.FileOffset + next.TotalCompressedSize
		complete := g.rangeOf(first) == g.rangeOf(last) && g.rangeOf(last) < g.rangeOf(int64(e.to))
		if !ok || !complete || end < 0 || end > int64(len(e.content)) {
			break
		}
		groups, content = append(groups, next), e.content[:end]
	}
	return groups, content
}

// entriesOf returns the first and the last entry with a row in a group, if the footer has them.
func (e *earlier) entriesOf(g *format.RowGroup) (first, last int64, ok bool) {
	if len(g.Columns) != len(e.kinds) {
		return 0, 0, false
	}
	s := &g.Columns[e.columns[indexColumn]].MetaData.Statistics
	if len(s.MinValue) != 8 || len(s.MaxValue) != 8 {
		return 0, 0, false
	}
	return int64(binary.LittleEndian.Uint64(s.MinValue)),
		int64(binary.LittleEndian.Uint64(s.MaxValue)), true
}

// extend writes a file that begins with the rows of old, and returns the number of all rows. If old
// is nil, all rows are queried. cut is true if the file may end inside an atomic batch (see
// rowsOf).
func (u *updater) extend(
	ctx context.Context, to io.Writer, f *File, old *earlier, cut bool,
) (int64, error) {
	rest := *f
	if old != nil {
		rest.From = old.to
	}
	rows, err := rowsOf(ctx, u.Ledger, &rest, cut)
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	t := Table{Name: f.Table, Ledger: u.ID, Decimals: u.manifest.Decimals, Software: u.Software}
	w := newTableWriter(to, t, rows, u.manifest.groupingOf(f))
	switch {
	case old == nil:
		// There are no earlier rows to reuse.
	case old.schema != columnsOf(w.out.Schema()):
		// The ledger now runs a release whose table has other columns, so start again without the
		// old rows.
		rows.Close()
		return u.extend(ctx, to, f, nil, cut)
	default:
		if err := w.beginWith(old); err != nil {
			return 0, err
		}
	}
	return w.finish(rows)
}

// beginWith writes the rows of an earlier version of the file. It copies the row groups of the
// complete ranges as bytes, and decodes the remaining rows so that they are encoded again.
func (w *tableWriter) beginWith(old *earlier) error {
	groups, content := old.takeComplete(w.grouping)
	if err := w.file.beginWith(groups, content); err != nil {
		return err
	}
	for i := range groups {
		w.count += groups[i].NumRows
	}
	for {
		row, err := old.row()
		if row == nil {
			return err
		}
		if err := w.prepare(row[w.index].Int64()); err != nil {
			return err
		}
		w.batch = append(w.batch, w.recorder.copy(row))
	}
}
