package rpc

import (
	"math"
	"slices"

	"juno"
	"juno/internal/query/reading"
)

// Query asks for the rows of one SQL statement. The response is a stream of Rows, followed by an
// End.
//
// Body: Text (text), RowsMax (uvarint), At (8), EndOnly (1), arguments (reading.AppendArgs).
type Query struct {
	Text    string     // the statement, including any AS OF clause
	Args    []juno.Arg // the values of its parameters
	RowsMax int        // 0: the server's limit
	// At is the index at which the statement reads, unless it has its own AS OF. The node waits
	// until it has executed that far. 0 means the newest index that the node has executed.
	At juno.Index
	// EndOnly asks for the End without the rows, so that the client can compare its hash with the
	// rows of another node.
	EndOnly bool
	// Noted says that the client accepts an End with Notes. It changes only the kind of the
	// request, and neither its body nor its hash.
	Noted bool
}

func (q *Query) requestKind() RequestKind {
	if q.Noted {
		return KindNotedQuery
	}
	return KindQuery
}

func (q *Query) appendTo(b []byte) []byte {
	b = juno.AppendBool(reading.AppendQuestion(b, q.Text, q.RowsMax, q.At), q.EndOnly)
	return reading.AppendArgs(b, q.Args)
}

// Hash identifies the query in a juno.Reading. It covers the text, the row limit, the index and the
// arguments, so a signed result cannot be passed off as the result for other arguments.
func (q *Query) Hash() juno.Hash { return reading.Asked(q.Text, q.RowsMax, q.At, q.Args) }

func decodeQuery(d *juno.Decoder) *Query {
	return &Query{
		Text: d.Text(QueryBytesMax), RowsMax: d.Count(math.MaxInt32),
		At: juno.Index(d.U64()), EndOnly: d.Bool(), Args: decodeArgs(d),
	}
}

// Credit allows a stream to send more frames.
//
// Body: number of the request (uvarint), frames (uvarint).
type Credit struct {
	Of     uint64 // the number of the stream's request
	Frames int    // how many more frames it may send
}

func (*Credit) requestKind() RequestKind { return KindCredit }

func (c *Credit) appendTo(b []byte) []byte {
	return juno.AppendUvarint(juno.AppendUvarint(b, c.Of), uint64(c.Frames))
}

func decodeCredit(d *juno.Decoder) *Credit {
	return &Credit{Of: d.Uvarint(), Frames: d.Count(CreditMax)}
}

// Cancel abandons the request with the number Of. It does not withdraw submitted commands. Cancel
// itself gets no response. The client may still receive frames of that request, and must ignore
// them.
//
// Body: number of the request (uvarint).
type Cancel struct{ Of uint64 }

func (*Cancel) requestKind() RequestKind { return KindCancel }

func (c *Cancel) appendTo(b []byte) []byte { return juno.AppendUvarint(b, c.Of) }

// Rows is one frame of a query result.
//
// Body: place in the stream (uvarint), columns (count, then name (text), kind (1) each; none
// unless the place is 0), cells of a row (uvarint), rows (count, then the cells of each). A cell is
// its kind (1), at most juno.Blob, then for integers eight bytes in two's complement, for floats
// the eight bytes of IEEE 754, for texts, exact amounts and blobs their bytes.
type Rows struct {
	Place   int           // the number of this frame in the stream, from 0
	Columns []juno.Column // set only in frame 0
	Width   int           // the number of cells in a row
	Cells   []juno.Value  // the cells of all rows, row by row
}

func (*Rows) responseKind() ResponseKind { return KindRows }

func (r *Rows) appendTo(b []byte) []byte {
	b = reading.AppendColumns(juno.AppendUvarint(b, uint64(r.Place)), clipNames(r.Columns))
	b = juno.AppendUvarint(b, uint64(r.Width))
	b = juno.AppendUvarint(b, uint64(r.Count()))
	for i := range r.Cells {
		b = reading.AppendCell(b, &r.Cells[i])
	}
	return b
}

// Count returns the number of rows.
func (r *Rows) Count() int {
	if r.Width == 0 {
		return 0
	}
	return len(r.Cells) / r.Width
}

// Row returns row i, which aliases Cells.
func (r *Rows) Row(i int) []juno.Value { return r.Cells[i*r.Width : (i+1)*r.Width : (i+1)*r.Width] }

// clipNames returns columns with names that a frame can hold.
func clipNames(all []juno.Column) []juno.Column {
	all = slices.Clone(all)
	for i := range all {
		all[i].Name = clip(all[i].Name)
	}
	return all
}

func decodeRows(d *juno.Decoder) *Rows {
	r := &Rows{Place: d.Count(math.MaxInt32)}
	for range d.Count(ColumnsMax) {
		if d.Err() != nil {
			break
		}
		r.Columns = append(r.Columns, juno.Column{
			Name: d.Text(textBytesMax), Kind: decodeKind(d, juno.Instant),
		})
	}
	r.Width = d.Count(ColumnsMax)
	n := d.Count(rowsMax)
	// Only frame 0 has columns, one for each cell of a row.
	misplacedColumns := (len(r.Columns) > 0) != (r.Place == 0 && r.Width > 0)
	wrongWidth := r.Place == 0 && len(r.Columns) != r.Width
	emptyRows := r.Width == 0 && n > 0
	if d.Err() == nil && (misplacedColumns || wrongWidth || emptyRows) {
		d.Fail("frame %d has %d columns and %d rows of %d cells", r.Place, len(r.Columns), n,
			r.Width)
	}
	// A cell takes at least one byte, so the remaining bytes bound the allocation.
	cells := n * r.Width
	if cells > d.Rest() {
		d.Fail("%d rows of %d cells in %d bytes", n, r.Width, d.Rest())
		return r
	}
	r.Cells = make([]juno.Value, 0, cells)
	for i := 0; i < cells && d.Err() == nil; i++ {
		r.Cells = append(r.Cells, decodeValue(d))
	}
	return r
}

// decodeKind reads the kind of a value, and fails if it is higher than last.
func decodeKind(d *juno.Decoder, last juno.ValueKind) juno.ValueKind {
	k := juno.ValueKind(d.U8())
	if k > last {
		d.Fail("unknown kind of value %d", k)
	}
	return k
}

// decodeValue reads one cell; see Rows.
func decodeValue(d *juno.Decoder) (v juno.Value) {
	switch v.Kind = decodeKind(d, juno.Blob); v.Kind {
	case juno.Integer:
		v.Integer = int64(d.U64())
	case juno.Float:
		v.Float = math.Float64frombits(d.U64())
	case juno.Text, juno.Exact:
		// A text cell is not checked for valid UTF-8, because SQLite does not guarantee that for a
		// text that a statement makes from a blob.
		v.Text = string(d.Bytes(CellBytesMax))
	case juno.Blob:
		v.Blob = d.Bytes(CellBytesMax)
	}
	return v
}

// RowsHash computes the hash of a query result row by row. The hash does not depend on how the rows
// are split into frames. Its input is "juno1/rows", the columns, a 1 and the cells for each row,
// and finally a 0 and the number of rows (8).
type RowsHash struct{ hash reading.RowsHash }

// NewRowsHash returns the hash state for a result with these columns, before any row is added.
func NewRowsHash(columns []juno.Column) *RowsHash {
	return &RowsHash{reading.NewRowsHash(clipNames(columns))}
}

// Add adds a row.
func (h *RowsHash) Add(row []juno.Value) { h.hash.Add(row) }

// Count returns the number of rows.
func (h *RowsHash) Count() uint64 { return h.hash.Count() }

// Sum returns the hash. Nothing may be added afterwards.
func (h *RowsHash) Sum() juno.Hash { return h.hash.Sum() }

// End is the last frame of a query result that was sent completely. Reading signs Query.Hash, the
// position of Head, and the RowsHash of the result.
//
// Body: frames (uvarint), rows (uvarint), head (position (40), time (8)), reading
// (juno.AppendReading), certificate (0, or 1 and juno.AppendCertificate).
type End struct {
	Frames  int       // the number of Rows frames before it
	Rows    uint64    // the total number of rows
	Head    juno.Head // the entry at which the statement read
	Reading juno.Reading
	// Certificate proves that Head, or a later position, is committed. It is nil if the node has no
	// such certificate, or Head has no hash.
	Certificate *juno.QuorumCertificate
	// Notes is nil if there are none, or the query did not ask for them. Otherwise the frame has
	// the kind KindNotedEnd, and the notes follow the body.
	Notes *Notes
}

func (e *End) responseKind() ResponseKind {
	if e.Notes != nil {
		return KindNotedEnd
	}
	return KindEnd
}

func (e *End) appendTo(b []byte) []byte {
	b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(e.Frames)), e.Rows)
	b = juno.AppendReading(appendHead(b, e.Head), &e.Reading)
	b = appendCertificate(b, e.Certificate)
	if e.Notes != nil {
		return e.Notes.appendTo(b)
	}
	return b
}

func decodeEnd(d *juno.Decoder) *End {
	e := &End{Frames: d.Count(math.MaxInt32), Rows: d.Uvarint(), Head: decodeHead(d)}
	e.Reading, e.Certificate = d.Reading(), decodeCertificate(d)
	return e
}
