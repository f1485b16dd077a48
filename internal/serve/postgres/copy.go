package postgres

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/sql/dialect"
)

// copySignature is the header of binary COPY data: the signature, no flags, and no extension.
const copySignature = "PGCOPY\n\xff\r\n\x00" + "\x00\x00\x00\x00" + "\x00\x00\x00\x00"

// copyOut runs COPY … TO STDOUT. It passes COPY … FROM STDIN on to copyIn.
func (s *session) copyOut(p *portal) error {
	o := &p.of.statement.Copy
	if o.From {
		return s.copyIn(p)
	}
	encoding, err := encodingOf(o)
	if err != nil {
		return err
	}
	if err := s.open(p); err != nil {
		p.close()
		return p.of.place(err)
	}
	head := &pgproto3.CopyOutResponse{ColumnFormatCodes: make([]uint16, len(p.columns))}
	format := newCopyFormat(o)
	format.encoding = encoding
	var header []byte
	if err = s.reserveColumns(p.columns); err == nil {
		header, err = format.begin(p.columns)
	}
	if err != nil {
		p.close()
		return err
	}
	// Npgsql needs the signature in one message with the first row, as PostgreSQL sends it.
	write, signature := format.appendLine, copySignature
	if o.Format == "binary" {
		head.OverallFormat = pgproto3.BinaryFormat
		for i := range p.columns {
			p.columns[i].binary = true
			head.ColumnFormatCodes[i] = pgproto3.BinaryFormat
		}
		write = func(out []byte, columns []column, row []juno.Value) ([]byte, error) {
			out, err := appendTuple(out, signature, columns, row)
			signature = ""
			return out, err
		}
	}
	s.out.send(head)
	s.out.out = append(s.out.out, header...)
	count, _, err := s.stream(p, 0, write)
	p.close()
	if err != nil {
		return p.of.place(err)
	}
	if o.Format == "binary" {
		// The data ends with a field count of -1. The signature is still unsent if there was no
		// row.
		s.out.send(&pgproto3.CopyData{Data: []byte(signature + "\xff\xff")})
	}
	s.out.send(&pgproto3.CopyDone{})
	s.complete("COPY", count)
	return nil
}

// beginData and endData make a CopyData message of the bytes that are appended between them. start
// is the length of out before beginData.
func beginData(out []byte) []byte { return append(out, 'd', 0, 0, 0, 0) }

func endData(out []byte, start int) {
	binary.BigEndian.PutUint32(out[start+1:], uint32(len(out)-start-1))
}

// appendTuple appends a row of COPY BINARY, after a prefix in the same message.
func appendTuple(out []byte, prefix string, columns []column, row []juno.Value) ([]byte, error) {
	start := len(out)
	out = binary.BigEndian.AppendUint16(append(beginData(out), prefix...), uint16(len(row)))
	out, err := appendCells(out, columns, row)
	if err != nil {
		return out[:start], err
	}
	endData(out, start)
	return out, nil
}

// copyFormat writes lines of text or CSV.
type copyFormat struct {
	*dialect.CopyOptions
	encoding copyEncoding
	quoted   []bool // columns that always have quotes
	// escapes maps each byte that the text format escapes to the character that follows its
	// backslash. It is 0 for all other bytes.
	escapes [256]byte
}

func newCopyFormat(o *dialect.CopyOptions) *copyFormat {
	f := &copyFormat{CopyOptions: o, escapes: [256]byte{
		'\\': '\\', '\b': 'b', '\f': 'f', '\n': 'n', '\r': 'r', '\t': 't', '\v': 'v',
	}}
	if f.escapes[o.Delimiter] == 0 {
		f.escapes[o.Delimiter] = o.Delimiter
	}
	return f
}

// begin returns the message with the header line, if one is wanted, and finds the columns that
// always have quotes.
func (f *copyFormat) begin(columns []column) (header []byte, err error) {
	names, values := make([]string, len(columns)), make([]juno.Value, len(columns))
	for i := range columns {
		names[i], values[i] = columns[i].name, juno.TextValue(columns[i].name)
	}
	if f.Header {
		if header, err = f.appendLine(nil, make([]column, len(names)), values); err != nil {
			return nil, err
		}
	}
	f.quoted, err = selected("FORCE_QUOTE", f.ForceQuote, names)
	return header, err
}

// selected returns, for each column, whether an option names it.
func selected(option string, names, columns []string) ([]bool, error) {
	for _, name := range names {
		if name != "*" && !slices.Contains(columns, name) {
			return nil, fail("42703", "%s column %.60q is not referenced by COPY", option, name)
		}
	}
	chosen := make([]bool, len(columns))
	for i, column := range columns {
		chosen[i] = slices.Contains(names, "*") || slices.Contains(names, column)
	}
	return chosen, nil
}

// appendLine appends a CopyData message with one row as a line of text or CSV.
func (f *copyFormat) appendLine(
	out []byte, columns []column, row []juno.Value,
) ([]byte, error) {
	start := len(out)
	out = beginData(out)
	for i := range row {
		if i > 0 {
			out = append(out, f.Delimiter)
		}
		if row[i].Kind == juno.Null {
			out = append(out, f.Null...)
			continue
		}
		at := len(out)
		var err error
		if out, err = appendText(out, &columns[i], &row[i]); err != nil {
			return out[:start], err
		}
		switch {
		case f.Format == "csv":
			out = f.quote(out, at, i, len(row) == 1)
		// Numbers, booleans and times contain no byte that would need an escape.
		case f.Delimiter == '\t' && columns[i].plain():
		default:
			out = f.escape(out, at)
		}
	}
	out, err := f.encoding.convertTail(append(out, '\n'), start+headerBytes)
	if err != nil {
		return out[:start], err
	}
	endData(out, start)
	return out, nil
}

// escape applies the backslash escapes of the text format to the value in out[at:].
func (f *copyFormat) escape(out []byte, at int) []byte {
	plain := true
	for _, c := range out[at:] {
		if f.escapes[c] != 0 {
			plain = false
			break
		}
	}
	if plain {
		return out
	}
	value := string(out[at:])
	out = out[:at]
	for _, c := range []byte(value) {
		if f.escapes[c] != 0 {
			out = append(out, '\\')
			c = f.escapes[c]
		}
		out = append(out, c)
	}
	return out
}

// quote puts CSV quotes around the value in out[at:], if it needs them. alone is true if the value
// is the only one of its row; an unquoted \. would then be taken for the end of the data.
func (f *copyFormat) quote(out []byte, at, column int, alone bool) []byte {
	value := out[at:]
	needs := f.quoted != nil && f.quoted[column] || string(value) == f.Null ||
		bytes.IndexByte(value, f.Delimiter) >= 0 || bytes.IndexByte(value, f.Quote) >= 0 ||
		bytes.IndexByte(value, '\n') >= 0 || bytes.IndexByte(value, '\r') >= 0 ||
		alone && string(value) == `\.`
	if !needs {
		return out
	}
	text := string(value)
	if strings.IndexByte(text, f.Quote) >= 0 || strings.IndexByte(text, f.Escape) >= 0 {
		var b strings.Builder
		for _, c := range []byte(text) {
			if c == f.Quote || c == f.Escape {
				b.WriteByte(f.Escape)
			}
			b.WriteByte(c)
		}
		text = b.String()
	}
	out = append(append(out[:at], f.Quote), text...)
	return append(out, f.Quote)
}
