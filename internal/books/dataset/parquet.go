package dataset

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/compress/zstd"

	"juno"
)

const (
	// parquetGroupRows is the largest number of rows in a row group. The writer holds one group in
	// memory, and a group is the unit that a reader can skip.
	parquetGroupRows = 128 << 10
	// parquetWriteRows is how many rows the library takes at a time.
	parquetWriteRows = 64
	// decimalDigitsMax is the precision of a DECIMAL of decimalBytes bytes, which query engines
	// support.
	decimalDigitsMax = 38
	decimalBytes     = 16
	// decimalSuffix ends the name of the DECIMAL column that accompanies a column of exact amounts.
	decimalSuffix = "_decimal"

	// These are the keys of a file's metadata that verification checks.
	keyTable  = "juno.table"
	keyLedger = "juno.ledger"
	keyIndex  = "juno.log_index" // the entry at which its rows were read
)

// parquetField describes one column of a Parquet file. If decimal is true, it is the DECIMAL column
// that accompanies a column of exact amounts.
type parquetField struct {
	source  int // the column of the query result
	kind    juno.ValueKind
	decimal bool
}

// compression uses a level that halves the size of hexadecimal hashes. Faster levels do not
// compress them.
var compression = &zstd.Codec{Level: zstd.SpeedBetterCompression}

// Table describes the table that a Parquet file holds.
type Table struct {
	Name   string
	Ledger juno.ClusterID
	// Decimals is the scale of the DECIMAL columns that accompany the columns of exact amounts. If
	// it is negative, there are no such columns.
	Decimals int
	Software string // the program that writes the file
	// Reserve is for a server, which must bound its memory. If it is not nil, it is called with an
	// estimate of the writer's memory before that grows, and its error ends the file. A row group
	// then also ends when its values are large.
	Reserve func(bytes int) error
}

// WriteParquet writes the result of a query as a Parquet file, and returns the number of rows.
// Every column is optional. An exact amount is written as text, because no number type of Parquet
// holds a fraction such as 1%3. Unless t.Decimals is negative, an additional column NAME_decimal
// has the same amounts as DECIMAL(38, Decimals), or NULL where an amount does not fit exactly. The
// file's metadata names the ledger and the entry.
func WriteParquet(w io.Writer, t Table, rows juno.Rows) (count int64, err error) {
	memory := parquetMemory{reserve: t.Reserve}
	if err := memory.begin(rows.Columns()); err != nil {
		return 0, err
	}
	writer := newTableWriter(w, t, rows, 0)
	writer.memory = memory
	return writer.finish(rows)
}

// tableWriter writes one Parquet file.
type tableWriter struct {
	file     *footerWriter
	out      *parquet.GenericWriter[any]
	recorder *recorder
	batch    []parquet.Row // rows not passed to out yet
	count    int64         // the number of rows before the batch
	memory   parquetMemory

	grouping grouping
	index    int   // the field with the entry of a row, if there is a grouping
	current  int64 // the range of the last row
}

// newTableWriter returns a writer for the columns and the head of a result. It writes nothing yet.
func newTableWriter(w io.Writer, t Table, rows juno.Rows, g grouping) *tableWriter {
	fields, schema := parquetSchema(rows.Columns(), t.Decimals)
	head := rows.Head()
	file := &footerWriter{to: w}
	out := parquet.NewGenericWriter[any](file, schema, parquet.Compression(compression),
		parquet.MaxRowsPerRowGroup(parquetGroupRows),
		parquet.DataPageStatistics(false), // readers use the statistics of row groups
		parquet.CreatedBy("juno", t.Software, ""),
		parquet.KeyValueMetadata(keyTable, t.Name),
		parquet.KeyValueMetadata(keyLedger, t.Ledger.String()),
		parquet.KeyValueMetadata(keyIndex, fmt.Sprint(head.Index)),
		parquet.KeyValueMetadata("juno.log_hash", head.Hash.String()),
		parquet.KeyValueMetadata("juno.committed_at", head.Time.String()))
	index, _ := schema.Lookup(indexColumn)
	return &tableWriter{
		file: file, out: out, recorder: newRecorder(fields, t.Decimals),
		grouping: g, index: max(index.ColumnIndex, 0),
	}
}

// finish writes rows and the footer, and returns how many rows the file has.
func (w *tableWriter) finish(rows juno.Rows) (int64, error) {
	for row, more := rows.Next(); more; row, more = rows.Next() {
		var index int64
		if w.grouping != 0 {
			index = row[w.recorder.fields[w.index].source].Integer
		}
		if err := w.prepare(index); err != nil {
			return w.count, err
		}
		if err := w.reserve(row); err != nil {
			return w.count, err
		}
		record, err := w.recorder.record(row)
		if err != nil {
			return w.count, err
		}
		w.batch = append(w.batch, record)
	}
	if err := w.writeBatch(); err != nil {
		return w.count, err
	}
	return w.count, errors.Join(rows.Err(), w.file.close(w.out))
}

// prepare is called before a row of the entry at index is added to the batch. It writes the batch
// if that is full. If the entry begins a new range of the grouping, it also ends the row group.
func (w *tableWriter) prepare(index int64) error {
	next := w.grouping.rangeOf(index)
	if next == w.current && len(w.batch) < parquetWriteRows {
		return nil
	}
	if err := w.writeBatch(); err != nil || next == w.current {
		return err
	}
	w.current = next
	return w.out.Flush()
}

func (w *tableWriter) writeBatch() error {
	n, err := w.out.WriteRows(w.batch)
	w.count, w.batch = w.count+int64(n), w.batch[:0]
	w.recorder.reset()
	return err
}

// parquetSchema returns the fields and the Parquet schema for the columns of a query result. scale
// is Table.Decimals.
func parquetSchema(columns []juno.Column, scale int) ([]parquetField, *parquet.Schema) {
	var fields []parquetField
	var root orderedGroup
	taken := make(map[string]bool)
	add := func(f parquetField, name string, node parquet.Node) {
		fields = append(fields, f)
		member := parquet.Group{parquetName(name, taken): parquet.Optional(node)}
		root.fields = append(root.fields, member.Fields()...)
	}
	for i, c := range columns {
		switch kind := c.Kind.Cells(); kind {
		case juno.Integer:
			add(parquetField{source: i, kind: kind}, c.Name, parquet.Int(64))
		case juno.Float:
			add(parquetField{source: i, kind: kind}, c.Name, parquet.Leaf(parquet.DoubleType))
		case juno.Text:
			if c.Kind == juno.Instant {
				add(parquetField{source: i, kind: c.Kind}, c.Name,
					parquet.Timestamp(parquet.Millisecond))
				continue
			}
			add(parquetField{source: i, kind: kind}, c.Name, parquet.String())
		default: // blobs are hexadecimal, as in csv
			add(parquetField{source: i, kind: juno.Text}, c.Name, parquet.String())
		}
		if c.Kind == juno.Exact && scale >= 0 {
			add(parquetField{source: i, decimal: true}, c.Name+decimalSuffix,
				parquet.Decimal(scale, decimalDigitsMax,
					parquet.FixedLenByteArrayType(decimalBytes)))
		}
	}
	return fields, parquet.NewSchema("", &root)
}

// orderedGroup is a group whose columns keep their order, which a parquet.Group sorts by name. A
// struct type that is built at run time would keep the order too, but Go never frees such a type,
// so every query with new names would leave memory behind.
type orderedGroup struct {
	parquet.Group
	fields []parquet.Field
}

// Fields implements parquet.Node.
func (g *orderedGroup) Fields() []parquet.Field { return g.fields }

// parquetName returns a unique name for a column. A statement may name its columns freely, but the
// library allows no duplicates. The stored datasets have names without the characters that are
// special in a struct tag.
func parquetName(name string, taken map[string]bool) string {
	name = strings.Map(func(r rune) rune {
		if r < ' ' || r == utf8.RuneError || strings.ContainsRune("\",\\`", r) {
			return '_'
		}
		return r
	}, name)
	if name == "" || name == "-" {
		name = "_"
	}
	unique := name
	for n := 2; taken[unique]; n++ {
		unique = fmt.Sprintf("%s_%d", name, n)
	}
	taken[unique] = true
	return unique
}
