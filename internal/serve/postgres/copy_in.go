package postgres

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sql/dialect"
	"juno/internal/write/transaction"
)

// copyBytesMax limits the data of one COPY. No row is signed before its end, so that a client that
// disconnects earlier has written nothing.
const copyBytesMax = 32 << 20

const nothingWritten = "Nothing was written."

// copyIn is COPY table (columns) FROM STDIN. It is executed as an INSERT of the rows that the
// client sends.
func (s *session) copyIn(p *portal) error {
	c := p.of.statement
	if err := s.mayWrite(c); err != nil {
		return err
	}
	w, err := s.copied(c)
	if err != nil {
		return err
	}
	o := c.Copy
	o.Columns = w.Columns
	encoding, err := checkCopyFrom(&o)
	if err != nil {
		return err
	}
	head := &pgproto3.CopyInResponse{ColumnFormatCodes: make([]uint16, len(w.Columns))}
	format := int16(pgproto3.TextFormat)
	if c.Copy.Format == "binary" {
		format, head.OverallFormat = pgproto3.BinaryFormat, pgproto3.BinaryFormat
		for i := range head.ColumnFormatCodes {
			head.ColumnFormatCodes[i] = pgproto3.BinaryFormat
		}
	}
	s.out.send(head)
	if err := s.out.flush(); err != nil {
		return err
	}
	var data []byte
	err = s.cancelable(func(ctx context.Context) (err error) {
		data, err = s.copyData(ctx)
		return err
	})
	if err != nil {
		return err
	}
	if o.Format != "binary" {
		if data, err = s.decodeCopied(encoding, data); err != nil {
			return err
		}
	}
	if o.Header && len(data) == 0 {
		s.notice("WARNING", "01000", "COPY received no data, not even a header",
			"psql sends nothing of some UTF-16 files: save the file as UTF-8.")
	}
	err = addAllCopied(w, rowsOf(&o, data), format,
		func() error { return s.tx.CheckRows(s.life, w, s.mode()) })
	if _, tooLarge := errors.AsType[*transaction.Error](err); tooLarge ||
		errors.Is(err, juno.ErrBusy) {
		return err
	} else if err != nil {
		return fail("22P04", "COPY %s, %v", c.Name, err).advise(nothingWritten)
	}
	s.memory.message.Set(0) // the data is garbage now
	r, err := s.submit(w, nil, false, false)
	if err != nil {
		return err
	}
	if applied := r.Applied(); applied < r.Len() {
		s.notice("WARNING", "23000", fmt.Sprintf("COPY is incomplete: %d of %d rows were refused",
			r.Len()-applied, r.Len()), "The other rows stay in the ledger. "+
			"With juno.transactions = strict, COPY applies all rows or none.")
	}
	s.complete("COPY", int64(r.Applied()))
	return nil
}

// checkCopyFrom validates the options before the client sends its data.
func checkCopyFrom(o *dialect.CopyOptions) (copyEncoding, error) {
	if _, err := selected("FORCE_NULL", o.ForceNull, o.Columns); err != nil {
		return copyEncoding{}, err
	}
	if _, err := selected("FORCE_NOT_NULL", o.ForceNotNull, o.Columns); err != nil {
		return copyEncoding{}, err
	}
	return encodingOf(o)
}

// copied describes the one-row INSERT that each row of a COPY is bound to. It has a parameter for
// each column. An error loses its offset, because the client has not written that INSERT.
func (s *session) copied(c *dialect.Statement) (*juno.Write, error) {
	quote := func(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
	text := "INSERT INTO " + quote(c.Name)
	if columns := c.Copy.Columns; len(columns) > 0 {
		names, values := make([]string, len(columns)), make([]string, len(columns))
		for i, name := range columns {
			names[i], values[i] = quote(name), "?"+strconv.Itoa(i+1)
		}
		text += " (" + strings.Join(names, ", ") + ") VALUES (" + strings.Join(values, ", ") + ")"
	}
	var w *juno.Write
	// The INSERT is parsed for the first time here, so its memory follows from its columns.
	err := s.parsingAgain(parsed{memory: copiedColumnBytes * len(c.Copy.Columns)},
		func() (err error) {
			w, err = s.ledger().DescribeWrite(text)
			return err
		})
	if q := new(juno.QueryError); errors.As(err, &q) {
		unplaced := *q
		unplaced.Offset = -1
		return nil, &unplaced
	}
	return w, err
}

// copyData collects what a client sends, to the end of its COPY. As in PostgreSQL, a timeout or a
// cancellation takes effect at the next message.
func (s *session) copyData(ctx context.Context) ([]byte, error) {
	var data []byte
	for {
		kind, body, err := s.in.next()
		if err == nil {
			err = cmp.Or(context.Cause(ctx), s.in.refusal)
		}
		if err != nil {
			return nil, err
		}
		switch kind {
		case 'd':
			if len(data)+len(body) > copyBytesMax {
				return nil, fail("54000", "COPY of more than %d bytes", copyBytesMax).
					advise("Nothing was written. Send it in several parts.")
			}
			if err := s.memory.message.Grow(ctx, copyCopies*(len(data)+len(body))); err != nil {
				return nil, err
			}
			data = append(data, body...)
		case 'c':
			return data, nil
		case 'f':
			return nil, fail("57014", "COPY from stdin failed: %s",
				bytes.TrimRight(body, "\x00"))
		case 'H', 'S': // drivers send them with the statement
		default:
			return nil, fail("08P01", "unexpected message type %q during COPY", kind)
		}
	}
}

// decodeCopied converts the data of a COPY to UTF-8, and moves its reservation to the result.
func (s *session) decodeCopied(encoding copyEncoding, data []byte) ([]byte, error) {
	received := copyCopies * len(data)
	text, err := encoding.decode(data, func(n int) error {
		return s.memory.message.Grow(s.life, received+n)
	})
	s.memory.message.Set(max(received, cap(text)))
	return text, err
}

// addAllCopied makes a command of every row, and calls check after each.
func addAllCopied(w *juno.Write, fields copyFields, format int16, check func() error) error {
	if lines, isText := fields.(*copyLines); isText {
		if err := lines.header(); err != nil {
			return fmt.Errorf("header: %w", err)
		}
	}
	values := make([]juno.Value, len(w.Columns))
	for line := 1; ; line++ {
		row, err := fields.next()
		if err == nil && row == nil {
			return nil
		}
		if err == nil {
			err = addCopied(w, row, values, format)
		}
		if err != nil {
			return fmt.Errorf("row %d: %w", line, err)
		}
		if err := check(); err != nil {
			return err
		}
	}
}

// addCopied makes a command of a row. It overwrites values, which has one for each column.
func addCopied(w *juno.Write, row [][]byte, values []juno.Value, format int16) error {
	if len(row) != len(w.Columns) {
		return fmt.Errorf("%d values for %d columns", len(row), len(w.Columns))
	}
	for i, field := range row {
		column := parameter{oid: catalog.TypeOf(w.Parameters[i]), written: true}
		column.limit = isLimit(w, i)
		var err error
		if values[i], err = column.read(field, format, utc); err != nil {
			return fmt.Errorf("%s: %w", w.Columns[i], err)
		}
	}
	return w.Add(values)
}
