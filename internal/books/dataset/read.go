package dataset

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strconv"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"

	"juno"
	"juno/internal/query"
)

// parquetFile is a file whose rows are read one after the other.
type parquetFile struct {
	in       io.ReaderAt
	columns  map[string]int
	kinds    []parquet.Kind
	metadata map[string]string
	schema   string
	groups   []format.RowGroup // that are not begun yet
	pages    *pages            // shared by the readers
	readers  []*columnReader   // one for each column of the current row group
	rows     int64             // the rows left in that group
	record   parquet.Row
}

// open opens a file of the dataset, which anyone may have made. It checks that the file's metadata
// names the same ledger, table and last entry as the manifest.
func (v *verifier) open(r io.ReaderAt, f *File) (*parquetFile, error) {
	in, err := openParquet(r, f.Bytes)
	if err != nil {
		return nil, err
	}
	for _, says := range [...]struct{ key, want string }{
		{keyLedger, v.report.Manifest.Ledger.String()},
		{keyTable, f.Table},
		{keyIndex, strconv.FormatUint(uint64(f.To-1), 10)},
	} {
		if in.metadata[says.key] != says.want { // rule: dataset-metadata
			return nil, wrongf("its %s is %.80q, want %s", says.key, in.metadata[says.key],
				says.want)
		}
	}
	return in, nil
}

// openParquet checks the footer and the column types of a file with size bytes, and returns a
// reader that is positioned before the first row.
func openParquet(r io.ReaderAt, size int64) (f *parquetFile, err error) {
	defer unreadable(&err)
	if err := checkFooter(r, size); err != nil {
		return nil, err
	}
	in, err := parquet.OpenFile(r, size, parquet.SkipPageIndex(true),
		parquet.SkipBloomFilters(true))
	if err != nil {
		return nil, wrongf("no Parquet file: %w", err)
	}
	f = &parquetFile{
		in: r, columns: map[string]int{}, groups: in.Metadata().RowGroups,
		schema: columnsOf(in.Schema()), metadata: map[string]string{},
	}
	for _, m := range in.Metadata().KeyValueMetadata {
		f.metadata[m.Key] = m.Value
	}
	fields := in.Schema().Fields()
	for i, field := range fields {
		// Without nested or repeated columns, a row has exactly one value for each column.
		if !field.Leaf() || !field.Optional() { // rule: dataset-nested
			return nil, wrongf("column %s has others in it, or no NULL", field.Name())
		}
		kind := field.Type().Kind()
		if size, known := valueBytes[kind]; !known ||
			kind == parquet.FixedLenByteArray && field.Type().Length() != size {
			return nil, wrongf("column %s has type %s", field.Name(), field.Type())
		}
		f.columns[field.Name()], f.kinds = i, append(f.kinds, kind)
	}
	f.pages, err = newPages()
	return f, err
}

// trailerBytes is the size of a file's end: the length of the footer, and "PAR1".
const trailerBytes = 8

// checkFooter bounds the size of a file's metadata before the library, which trusts it, parses it.
func checkFooter(r io.ReaderAt, size int64) error {
	var trailer [trailerBytes]byte
	if _, err := r.ReadAt(trailer[:], size-trailerBytes); err != nil && err != io.EOF {
		return wrongf("no Parquet file: %w", err)
	}
	n := int64(binary.LittleEndian.Uint32(trailer[:]))
	if n > min(footerBytesMax, size-trailerBytes) {
		return wrongf("no Parquet file: its footer has %d bytes, want at most %d", n,
			min(footerBytesMax, size-trailerBytes))
	}
	footer := make([]byte, n)
	if _, err := r.ReadAt(footer, size-trailerBytes-n); err != nil && err != io.EOF {
		return wrongf("no Parquet file: %w", err)
	}
	length, ok := thriftBytesOf(footer, footerItemsMax)
	if !ok || length != len(footer) { // rule: parquet-footer
		return wrongf("no Parquet file: its footer is damaged, or has more than %d items",
			footerItemsMax)
	}
	var says format.FileMetaData
	if err := thrift.Unmarshal(&thrift.CompactProtocol{}, footer, &says); err != nil {
		return wrongf("no Parquet file: %w", err)
	}
	// Each column takes memory for its path and its reader, and columnsOf is quadratic in them.
	if n := len(says.Schema) - 1; n > columnsMax { // rule: parquet-columns
		return wrongf("it has %d columns, want at most %d", n, columnsMax)
	}
	return nil
}

// columnsOf returns the names and the types of a schema's columns as one text, by which schemas are
// compared.
func columnsOf(s *parquet.Schema) (text string) {
	for _, field := range s.Fields() {
		text += fmt.Sprintf("%s %s, ", field.Name(), field.Type())
	}
	return text
}

// unreadable, when deferred, turns a panic into an error. The library panics on some invalid
// metadata.
func unreadable(err *error) {
	if r := recover(); r != nil {
		*err = wrongf("no Parquet file: %v", r)
	}
}

// row returns the next row, or nil at the end. The row is valid until the next call.
func (f *parquetFile) row() (parquet.Row, error) {
	for f.rows == 0 {
		// A row group has ended. It must have had exactly as many NULLs as its statistics declare.
		for _, c := range f.readers {
			if c.bounds.nulls != 0 { // rule: bounds-nulls
				return nil, wrongf("programs miss rows that are there: %s", hiding)
			}
		}
		if len(f.groups) == 0 {
			return nil, nil
		}
		if err := f.begin(&f.groups[0]); err != nil {
			return nil, err
		}
		f.groups = f.groups[1:]
	}
	f.rows--
	f.record = f.record[:0]
	for _, c := range f.readers {
		v, err := c.next()
		if err != nil {
			return nil, err
		}
		f.record = append(f.record, v)
	}
	return f.record, nil
}

// begin starts reading a row group.
func (f *parquetFile) begin(g *format.RowGroup) error {
	if len(g.Columns) != len(f.kinds) || g.NumRows < 0 {
		return wrongf("a row group has %d columns, want %d", len(g.Columns), len(f.kinds))
	}
	f.rows, f.readers, f.pages.bytes = g.NumRows, f.readers[:0], 0
	for i := range g.Columns {
		if !plain(&g.Columns[i]) { // rule: bounds-index
			return wrongf("programs may miss rows that are there: %s", hiding)
		}
		c, err := f.pages.newColumn(f.in, f.kinds[i], &g.Columns[i].MetaData, g.NumRows)
		if err != nil {
			return err
		}
		f.readers = append(f.readers, c)
	}
	return nil
}

// logColumns are the columns of the table log, in the format of columnsOf.
const logColumns = "log_index INT(64,true), term STRING, leader STRING, kind STRING, " +
	"payload_hash STRING, hash STRING, prev_hash STRING, bytes INT(64,true), " +
	"committed_at TIMESTAMP(isAdjustedToUTC=true,unit=MILLIS), "

// linkColumns are the columns of the table log from which the hash chain is recomputed.
var linkColumns = [...]string{
	"log_index", "term", "kind", "payload_hash", "prev_hash", "hash", "committed_at",
}

// follow recomputes the hash chain over the rows of a file of the table log, and advances v.chain.
func (v *verifier) follow(in *parquetFile, f *File) error {
	if in.schema != logColumns { // rule: dataset-columns
		return wrongf("its columns are %s; want %s", in.schema, logColumns)
	}
	var at [len(linkColumns)]int
	for i, name := range linkColumns {
		at[i] = in.columns[name]
	}
	for index := f.From; index < f.To; index++ {
		row, err := in.row()
		if err != nil {
			return err
		}
		if row == nil { // rule: dataset-rows-fewer
			return wrongf("it ends before entry %d", index)
		}
		link, err := linkOf(row, at)
		if err != nil {
			return wrongf("entry %d: %w", index, err)
		}
		if v.chain.Index == 0 {
			// The previous hash of the first entry cannot be checked here, but the head's hash
			// covers it.
			v.chain = juno.Pos{Index: index - 1, Hash: link.prev}
		}
		hash := link.header.Chain(v.chain.Hash, index)
		if link.index != index || link.prev != v.chain.Hash ||
			link.hash != hash { // rule: dataset-link
			return wrongf("entry %d with hash %s does not follow on entry %d with hash %s",
				link.index, link.hash, v.chain.Index, v.chain.Hash)
		}
		v.chain = juno.Pos{Index: index, Hash: hash}
	}
	if row, err := in.row(); row != nil || err != nil { // rule: dataset-rows-more
		return errors.Join(wrongf("it goes on after entry %d", f.To-1), err)
	}
	return nil
}

// link is a row of the table log. It has the fields from which the chain hash of an entry is
// computed, and the hashes that the row claims for the previous entry and for its own.
type link struct {
	index      juno.Index
	header     juno.EntryHeader
	prev, hash juno.Hash
}

// linkOf decodes a row of the table log. at has the position of each of linkColumns in the row.
func linkOf(row parquet.Row, at [len(linkColumns)]int) (l link, err error) {
	var errs [5]error
	text := func(i int) string { return string(row[at[i]].ByteArray()) }
	l.index = juno.Index(row[at[0]].Int64())
	l.header.Term, errs[0] = juno.ParseTerm(text(1))
	l.header.Type, errs[1] = juno.ParseEntryType(text(2))
	l.header.PayloadHash, errs[2] = juno.ParseHash(text(3))
	l.prev, errs[3] = juno.ParseHash(text(4))
	l.hash, errs[4] = juno.ParseHash(text(5))
	l.header.Time = juno.Millis(row[at[6]].Int64())
	return l, errors.Join(errs[:]...)
}

// compare checks that the rows of a file equal the rows of the ledger Checks.Against. If transit is
// true, it asks for the rows as release 0.3.0 showed them (see compareWithTransit).
//
// The ledger computes the rows from its log, and not from the column blocks, its cache for long
// scans. The file may have been written from those blocks, so this is an independent check. A
// cluster is the exception, because its protocol carries neither this request nor transit.
func (v *verifier) compare(ctx context.Context, in *parquetFile, f *File, transit bool) error {
	q := query.Request{Query: f.query(), FromLog: true, Transit: transit}
	rows, err := v.Against.Query(ctx, q.Encode())
	if err != nil {
		return err
	}
	defer func() { rows.Close() }()
	fields, schema := parquetSchema(rows.Columns(), v.report.Manifest.Decimals)
	// If the file has other columns than the current query, try the queries of releases 0.3.0 and
	// 0.2.0, in that order. A function returns nil if its release cannot have written the file, or
	// if it has no query for the table.
	for _, earlier := range []func() (juno.Rows, error){
		func() (juno.Rows, error) { return fewerColumns(ctx, v.Against, f, transit) },
		func() (juno.Rows, error) { return released(ctx, v.Against, f) },
	} {
		if columnsOf(schema) == in.schema {
			break
		}
		rows.Close()
		old, err := earlier()
		if err != nil {
			return err
		}
		if old != nil {
			rows = old
			fields, schema = parquetSchema(rows.Columns(), v.report.Manifest.Decimals)
		}
	}
	if want := columnsOf(schema); want != in.schema { // rule: compare-columns
		return wrongf("columns %s; the ledger has %s", in.schema, want)
	}
	r := newRecorder(fields, v.report.Manifest.Decimals)
	for n := 1; ; n++ {
		got, err := in.row()
		if err != nil {
			return err
		}
		want, ok := rows.Next()
		if !ok || got == nil {
			if ok || got != nil { // rule: compare-rows
				return wrongf("the ledger has another number of rows, not %d", f.Rows)
			}
			return rows.Err()
		}
		r.reset()
		record, err := r.record(want)
		if err != nil {
			return err
		}
		for i := range record {
			// A ledger that begins with a snapshot has NULL where it lacks the history. Such a
			// difference does not show that the file is wrong, and a later one still may.
			if record[i].IsNull() != got[i].IsNull() &&
				v.report.Manifest.beforeSnapshot(f, schema.Fields()[i].Name(), got[i].IsNull()) {
				if v.uncompared == nil {
					v.uncompared = fmt.Errorf("%s of %s: row %d, column %s cannot be compared: "+
						"the ledger, or the one that the dataset was written from, begins with a "+
						"later snapshot", f.Path, v.from, n, schema.Fields()[i].Name())
				}
				continue
			}
			if !parquet.Equal(record[i], got[i]) { // rule: compare-value
				return wrongf("row %d, column %s: %.80q; the ledger has %.80q", n,
					schema.Fields()[i].Name(), got[i].String(), record[i].String())
			}
		}
	}
}
