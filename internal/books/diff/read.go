package diff

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"slices"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/ties"
	"juno/internal/write/typed"
)

// entryTime, as the clock of a statement, makes now() the time of the entry that is read, because
// a statement's time is never before that. A client of a cluster would replace a zero by its own
// time.
const entryTime juno.Millis = 1

var errLocal = &juno.QueryError{
	Message: "a result that differs from run to run or from node to node cannot be compared",
	Hint:    "leave out random() and the tables and functions about one node, such as nodes",
	Offset:  -1, Code: "0A000",
}

// errTooLarge refuses a result beyond the limits of a receipt, which bound the memory of a
// comparison.
var errTooLarge = &juno.QueryError{
	Message: fmt.Sprintf("a result with more than %d cells or %d MiB cannot be compared",
		juno.QueryReceiptCellsMax, juno.ReceiptBytesMax>>20),
	Hint:   "compare a narrower query: add a WHERE clause, or select fewer columns",
	Offset: -1, Code: "54000",
}

// digest identifies a row. The sum of the digests of its rows identifies a result, in any order.
type digest [2]uint64

// seeds are random, so that the author of an entry cannot choose rows with equal digests.
var seeds = [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}

// digestOf returns the digest of some cells, and the buffer for the next call.
func digestOf(cells []juno.Value, buffer []byte) (digest, []byte) {
	buffer = buffer[:0]
	for i := range cells {
		buffer = ties.AppendValue(buffer, cells[i])
	}
	return digest{maphash.Bytes(seeds[0], buffer), maphash.Bytes(seeds[1], buffer)}, buffer
}

// reader gets one result at any entry of a ledger.
type reader struct {
	ledger Ledger
	// parts together give the result. Only the balances can have several; see balanceQueries.
	parts  []juno.Query
	clock  juno.Millis   // the value of now(), unless the entry is later
	writes *query.Writes // commands to read as if they followed the entry; may be nil
}

// result is what is known of a result after its last row.
type result struct {
	columns      []juno.Column
	head         juno.Head
	digest       digest
	notes        []query.Note
	cells, bytes int
}

// request returns the request for one part of the result at an entry.
func (r reader) request(part juno.Query, at juno.Index) (query.Request, error) {
	// Whole refuses a result that lacks dropped entries, and Shared one that depends on the node.
	part.At, part.Whole, part.Shared = at, true, true
	request, err := query.Decode(part)
	request.Writes = r.writes
	if err == nil && query.MayReadClock(part) {
		request.Default(query.Clock{Statement: r.clock}.Settings())
	}
	return request, err
}

// read gets the result at an entry, and passes each row with its digest to use, which may be nil.
func (r reader) read(
	ctx context.Context, at juno.Index, use func([]juno.Value, digest) error,
) (found result, _ error) {
	for _, part := range r.parts {
		request, err := r.request(part, at)
		if err == nil {
			err = found.add(ctx, r.ledger, request.Encode(), use)
		}
		if errors.Is(err, juno.ErrLocal) {
			return found, errLocal
		} else if err != nil {
			return found, request.Locate(err)
		}
	}
	return found, nil
}

// add runs a query, and adds its rows to the result. use is as for reader.read.
func (r *result) add(
	ctx context.Context, ledger Ledger, q juno.Query, use func([]juno.Value, digest) error,
) error {
	rows, err := ledger.Query(ctx, q)
	if err != nil {
		return err
	}
	defer rows.Close()
	r.columns = slices.Clone(rows.Columns())
	var buffer []byte
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		for i := range row {
			r.bytes += len(row[i].Text) + len(row[i].Blob)
		}
		r.cells += len(row)
		if r.cells > juno.QueryReceiptCellsMax || r.bytes > juno.ReceiptBytesMax {
			return errTooLarge
		}
		var d digest
		d, buffer = digestOf(row, buffer)
		r.digest = digest{r.digest[0] + d[0], r.digest[1] + d[1]}
		if use == nil {
			continue
		}
		if err := use(row, d); err != nil {
			return err
		}
	}
	if err := rows.Err(); err != nil {
		return err
	}
	// The protocol of a cluster does not carry Whole, so its nodes only report what they lack.
	if last := query.Wrap(rows).Lacks(); last > 0 {
		return query.NoEntries(last, query.ArchiveHint)
	}
	r.head, r.notes = rows.Head(), append(r.notes, query.Wrap(rows).Notes()...)
	return nil
}

// collect returns the whole result of one of this package's own queries.
func collect(ctx context.Context, ledger Ledger, q juno.Query) (*juno.FixedRows, error) {
	t, found := &juno.FixedRows{}, result{}
	err := found.add(ctx, ledger, q, func(row []juno.Value, _ digest) error {
		t.Add(appendCopies(nil, row)...)
		return nil
	})
	t.Shape, t.At = found.columns, found.head
	return t, err
}

// appendCopies appends copies of cells, because a result may reuse the bytes of its rows.
func appendCopies(to, cells []juno.Value) []juno.Value {
	for _, v := range cells {
		v.Text, v.Blob = strings.Clone(v.Text), slices.Clone(v.Blob)
		to = append(to, v)
	}
	return to
}

// Newest returns the index of a ledger's newest entry. It fails if the ledger has no entries.
func Newest(ctx context.Context, ledger Ledger) (juno.Index, error) {
	t, err := collect(ctx, ledger, juno.Query{Text: "SELECT last_index()"})
	if err == nil && t.At.Index == 0 {
		err = errors.New("the ledger has no entries yet")
	}
	return t.At.Index, err
}

// Point returns the entry that a value of juno.as_of stands for, such as 900 or 2026-03-31, or 0
// for the present. name is what the user calls the value, such as --since. zone is the time zone of
// a value without an offset. warn is called with the text of a warning.
func Point(
	ctx context.Context, ledger Ledger, name, value, zone string, warn func(string),
) (juno.Index, error) {
	point := typed.AsOf{
		Name: name, Query: ledger.Query, Rules: new(typed.Rules), Zone: zone,
		Warn: func(text, _ string) { warn(text) },
	}
	var err error
	if point.Newest, err = Newest(ctx, ledger); err != nil {
		return 0, err
	}
	return point.Index(ctx, value)
}
