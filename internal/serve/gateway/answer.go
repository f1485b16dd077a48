package gateway

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strconv"
	"strings"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/query"
	"juno/internal/query/csvrow"
)

// These are the media types of query results and of the feed.
const (
	typeJSON  = "application/json"
	typeLines = "application/x-ndjson"
	typeCSV   = "text/csv"
	typeSSE   = "text/event-stream"

	typeParquet = "application/vnd.apache.parquet"
)

// accepted returns the first media type of the Accept header that is among forms. Without the
// header it returns forms[0].
func accepted(r *http.Request, forms ...string) (string, error) {
	accept := r.Header.Get("Accept")
	if accept == "" {
		return forms[0], nil
	}
	for part := range strings.SplitSeq(accept, ",") {
		kind, _, err := mime.ParseMediaType(part)
		for _, form := range forms {
			family, _, _ := strings.Cut(form, "/")
			if err == nil && (kind == form || kind == "*/*" || kind == family+"/*") {
				return form, nil
			}
		}
	}
	return "", &problem{
		Status: http.StatusNotAcceptable, Title: "There is no answer of type " + clip(accept),
		Hint: "Accept: " + strings.Join(forms, ", "),
	}
}

// answerJSON writes a value as one JSON document.
func answerJSON(w http.ResponseWriter, status int, v any) error {
	text, err := json.Marshal(v)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", typeJSON)
	w.WriteHeader(status)
	_, _ = w.Write(append(text, '\n')) // the caller has gone if this fails
	return nil
}

// documentBytesMax limits a query result that is sent as one JSON document, which is built in
// memory.
const documentBytesMax = 16 << 20

// sink writes the rows of a query result in one format.
type sink interface {
	begin(columns []juno.Column, head juno.Head) error
	row(values []juno.Value) error
	// end is called after the last row, when rows knows its warnings and its missing history.
	end(count int, rows query.Rows) error
}

// answerRows runs a statement and writes its rows in the form that the caller accepts.
func (g *Gateway) answerRows(w http.ResponseWriter, r *http.Request, q juno.Query) error {
	return g.answerRowsWith(w, r, q, "")
}

// answerRowsWith is answerRows with further JSON members, which are written before "count". Each of
// the members must end with a comma.
func (g *Gateway) answerRowsWith(
	w http.ResponseWriter, r *http.Request, q juno.Query, members string,
) error {
	forms := []string{typeJSON, typeLines, typeCSV}
	if g.options.Parquet != nil {
		forms = append(forms, typeParquet)
	}
	form, err := accepted(r, forms...)
	if err != nil {
		return err
	}
	rows, err := g.query(r.Context(), g.read(r), q)
	if err != nil {
		return err
	}
	defer rows.Close()
	if err := reserveColumns(r.Context(), rows); err != nil {
		return err
	}
	describeRead(w, rows)
	w.Header().Set("Content-Type", form)
	var to sink
	switch form {
	case typeLines:
		to = &lineSink{out: w, members: members}
	case typeCSV:
		return answerFile(w, rows, func(out io.Writer) error {
			return copyRows(&csvSink{out: out}, rows)
		})
	case typeParquet:
		return answerFile(w, rows, func(out io.Writer) error {
			return g.options.Parquet(r.Context(), out, rows)
		})
	default:
		to = &documentSink{ctx: r.Context(), out: w, members: members}
	}
	return copyRows(to, rows)
}

// describeRead sets the headers that name the log entry at which the rows were read, and the nodes
// that agree on them.
func describeRead(w http.ResponseWriter, rows juno.Rows) {
	w.Header().Set("Juno-Head", rows.Head().Pos.String())
	if who := query.Wrap(rows).Vouchers(); who != "" {
		w.Header().Set("Juno-Read", who)
	}
}

// warningHeader has one warning in each of its values.
const warningHeader = "Juno-Warning"

// setNotes puts the notes of a result into headers. The notes are its warnings and, if it lacks
// history, the last log entry that is missing. With the prefix http.TrailerPrefix it puts them into
// trailers.
func setNotes(h http.Header, prefix string, rows query.Rows) {
	if lacks := rows.Lacks(); lacks > 0 {
		h.Set(prefix+"Juno-Lacks", strconv.FormatUint(uint64(lacks), 10))
	}
	if warnings := rows.Warnings(); len(warnings) > 0 {
		h[prefix+warningHeader] = warnings
	}
}

// answerFile sends rows as CSV or Parquet. These formats have no place for notes (see setNotes),
// which are complete only after the last row, so the notes are sent as trailers. Few clients show
// trailers, so the notes that are known at the first write are headers too.
func answerFile(w http.ResponseWriter, rows juno.Rows, write func(io.Writer) error) error {
	addNotes := func(prefix string) { setNotes(w.Header(), prefix, query.Wrap(rows)) }
	begun := false
	out := bufio.NewWriterSize(writerFunc(func(b []byte) (int, error) {
		if !begun {
			begun = true
			addNotes("")
			// Without a trailer, net/http would send a short response with its length, and could
			// add no trailers later.
			addNotes(http.TrailerPrefix) // keeps a short response chunked
		}
		return w.Write(b)
	}), flushBytes)
	if err := write(out); err != nil {
		return err
	}
	err := out.Flush()
	addNotes(http.TrailerPrefix)
	return err
}

type writerFunc func([]byte) (int, error)

// Write implements io.Writer.
func (f writerFunc) Write(b []byte) (int, error) { return f(b) }

func copyRows(to sink, rows juno.Rows) error {
	if err := to.begin(rows.Columns(), rows.Head()); err != nil {
		return err
	}
	count := 0
	for {
		row, more := rows.Next()
		if !more {
			break
		}
		if err := to.row(row); err != nil {
			return err
		}
		count++
	}
	if err := rows.Err(); err != nil {
		return err
	}
	return to.end(count, query.Wrap(rows))
}

// appendEnd appends the last members of a JSON result, and the closing brace.
func appendEnd(b []byte, count int, rows query.Rows) []byte {
	b = appendInteger(append(b, `"count":`...), int64(count))
	if lacks := rows.Lacks(); lacks > 0 {
		b = appendInteger(append(b, `,"lacks":`...), int64(lacks))
	}
	if warnings := rows.Warnings(); len(warnings) > 0 {
		b = append(b, `,"warnings":[`...)
		for _, w := range warnings {
			b = append(appendText(b, w), ',')
		}
		b[len(b)-1] = ']'
	}
	return append(b, '}', '\n')
}

// columnsJSON describes columns: [{"name":…,"type":…}].
func columnsJSON(columns []juno.Column) []byte {
	b := []byte{'['}
	for i, c := range columns {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendText(append(b, `{"name":`...), c.Name)
		b = appendText(append(b, `,"type":`...), c.Kind.String())
		b = append(b, '}')
	}
	return append(b, ']')
}

func headJSON(h juno.Head) []byte {
	b := appendInteger([]byte(`{"index":`), int64(h.Index))
	b = appendText(append(b, `,"hash":`...), h.Hash.String())
	return append(b, '}')
}

// documentSink builds one JSON document in memory, so that an error in the last row can still
// become an error response.
type documentSink struct {
	ctx     context.Context
	out     io.Writer
	b       []byte
	columns []juno.Column
	first   bool
	members string
}

func (s *documentSink) begin(columns []juno.Column, head juno.Head) error {
	s.b = append(append(append(s.b, `{"head":`...), headJSON(head)...), `,"columns":`...)
	s.b = append(append(s.b, columnsJSON(columns)...), `,"rows":[`...)
	s.first, s.columns = true, columns
	return nil
}

func (s *documentSink) row(values []juno.Value) error {
	if !s.first {
		s.b = append(s.b, ',')
	}
	s.first = false
	capacity := cap(s.b)
	if s.b = appendRow(s.b, s.columns, values); len(s.b) > documentBytesMax {
		return &problem{
			Status: http.StatusBadRequest,
			Title:  fmt.Sprintf("The answer is longer than %d MiB", documentBytesMax>>20),
			Hint:   "Use LIMIT, or ask for " + typeLines + " or " + typeCSV + ".",
		}
	}
	if cap(s.b) == capacity {
		return nil
	}
	// This also covers the next time that the buffer grows, when two buffers are in memory.
	return budget.ReserveResponse(s.ctx, outputCopies*cap(s.b))
}

func (s *documentSink) end(count int, rows query.Rows) error {
	s.b = appendEnd(append(s.b, `],`+s.members...), count, rows)
	_, err := s.out.Write(s.b)
	return err
}

// flushBytes is how much output is buffered before it is written to the connection.
const flushBytes = 32 << 10

// lineSink writes a JSON line with the columns, one for each row, and a last one with the number of
// rows. If the last line is missing, the result was cut off.
type lineSink struct {
	out     io.Writer
	b       []byte
	columns []juno.Column
	members string
}

func (s *lineSink) begin(columns []juno.Column, head juno.Head) error {
	s.b = append(append(append(s.b, `{"head":`...), headJSON(head)...), `,"columns":`...)
	s.b = append(append(s.b, columnsJSON(columns)...), '}', '\n')
	s.columns = columns
	return nil
}

func (s *lineSink) row(values []juno.Value) error {
	s.b = append(appendRow(s.b, s.columns, values), '\n')
	return s.flush(flushBytes)
}

func (s *lineSink) end(count int, rows query.Rows) error {
	s.b = appendEnd(append(s.b, "{"+s.members...), count, rows)
	return s.flush(0)
}

// flush writes the buffer if it has at least from bytes.
func (s *lineSink) flush(from int) error {
	if len(s.b) < from {
		return nil
	}
	_, err := s.out.Write(s.b)
	s.b = s.b[:0]
	return err
}

// csvSink writes CSV. Truth values and bytes are spelled as in JSON.
type csvSink struct {
	out     io.Writer
	b       []byte
	columns []juno.Column
	cells   []juno.Value
}

func (s *csvSink) begin(columns []juno.Column, _ juno.Head) error {
	s.columns, s.cells = columns, make([]juno.Value, len(columns))
	_, err := s.out.Write(csvrow.AppendHeader(nil, columns))
	return err
}

func (s *csvSink) row(values []juno.Value) error {
	for i := range values {
		switch text := cellText(ofColumn(&s.columns[i], &values[i])); values[i].Kind {
		case juno.Null:
			s.cells[i] = juno.Value{}
		case juno.Text, juno.Blob:
			s.cells[i] = juno.TextValue(text)
		default:
			// The kind juno.Exact keeps a negative number unquoted. As juno.Text, package csvrow
			// would quote it for its minus sign.
			s.cells[i] = juno.Value{Kind: juno.Exact, Text: text}
		}
	}
	s.b = csvrow.Append(s.b[:0], s.cells)
	_, err := s.out.Write(s.b)
	return err
}

func (*csvSink) end(int, query.Rows) error { return nil }
