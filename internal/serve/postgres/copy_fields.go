package postgres

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"juno/internal/command/written"
	"juno/internal/sql/dialect"
)

// copyFieldsMax limits the values of a line, which may be a header with more names than the COPY
// has columns. It bounds the memory of a row, in which a value takes far more than its delimiter.
const copyFieldsMax = 2000

var (
	errWideLine = fmt.Errorf("the line has more than %d values", copyFieldsMax)
	errLongCell = fmt.Errorf("a value has more than %d bytes, and does not fit into a command",
		written.CellBytesMax)
)

// copyFields reads the rows of a COPY. next returns the values of one row, with nil for NULL, and a
// nil row after the last one. A row is valid until the next call.
type copyFields interface {
	next() (row [][]byte, err error)
}

// rowsOf returns the reader for the format of the data. Text and CSV must be in UTF-8 already.
func rowsOf(o *dialect.CopyOptions, data []byte) copyFields {
	if o.Format == "binary" {
		return &copyTuples{rest: data}
	}
	l := &copyLines{CopyOptions: o, rest: data}
	l.null, _ = selected("", o.ForceNull, o.Columns) // checkCopyFrom has seen the names
	l.notNull, _ = selected("", o.ForceNotNull, o.Columns)
	for _, c := range []byte{o.Delimiter, o.Quote, '\\', '\r', '\n'} {
		l.special[c] = true
	}
	return l
}

// copyLines are rows as lines of text or CSV.
type copyLines struct {
	*dialect.CopyOptions
	rest          []byte
	null, notNull []bool   // by column: FORCE_NULL and FORCE_NOT_NULL
	column        int      // of the value being read
	row           [][]byte // memory for the next one
	// special has the bytes that end a value or begin a quote or an escape.
	special [256]bool
	// The field feeds is true once a line has ended with LF or CRLF. The field returns is true once
	// a line has ended with a lone CR. Data that mixes the two is refused.
	feeds, returns bool
}

// header reads and checks the header line, if the options announce one.
func (l *copyLines) header() error {
	if !l.Header {
		return nil
	}
	names, err := l.next()
	if err != nil {
		return err
	}
	// A header of one field, without a line end, suggests a UTF-16 file without a byte order mark:
	// psql sends only the first character of such a file, if it is little-endian ASCII text.
	if !l.Match && !l.feeds && !l.returns && len(names) == 1 && len(l.Columns) > 1 {
		return errors.New("the data ends in its first field; if the file is UTF-16, save it " +
			"as UTF-8")
	}
	return checkHeader(l.CopyOptions, names)
}

func (l *copyLines) next() (row [][]byte, err error) {
	if over, err := l.over(); over {
		return nil, err
	}
	read := l.text
	if l.Format == "csv" {
		read = l.csv
	}
	row = l.row[:0]
	for more := true; more; {
		var field []byte
		if l.column = len(row); l.column == copyFieldsMax {
			return nil, errWideLine
		}
		if field, more, err = read(); err != nil {
			return nil, err
		}
		row = append(row, field)
	}
	l.row = row
	if l.feeds && l.returns {
		return nil, errors.New("unquoted carriage return or newline: the data mixes CR with " +
			"other line ends")
	}
	return row, nil
}

// over reports whether no row follows, because the data ends or has the end marker \. on a line of
// its own. With a single column an empty line is a row. With several columns, empty lines at the
// end are ignored, and one before further data is an error.
func (l *copyLines) over() (bool, error) {
	rest, marked := bytes.CutPrefix(l.rest, []byte(`\.`))
	// after is the next byte, unless that is a line end or the data has ended. So it is empty only
	// at the end of the data, for an empty line, or for a marker on a line of its own.
	after := bytes.TrimLeft(rest[:min(len(rest), 1)], "\r\n")
	if len(after) > 0 || !marked && len(l.Columns) < 2 {
		return len(l.rest) == 0, nil
	}
	if len(bytes.TrimLeft(rest, "\r\n")) == 0 {
		return true, nil
	}
	if marked {
		return true, errors.New(`more data follows the end-of-data marker (\.)`)
	}
	return true, errors.New("the line is empty")
}

// plain consumes and returns the bytes before the next special one. The result has no spare
// capacity, so appending to it does not overwrite the data.
func (l *copyLines) plain() []byte {
	all, n := l.rest, 0
	for n < len(all) && !l.special[all[n]] {
		n++
	}
	l.rest = all[n:]
	return all[:n:n]
}

// end consumes a delimiter or a line end, if one comes next. found reports whether the value ends
// here, which it also does at the end of the data, and more whether the row has another value.
func (l *copyLines) end() (found, more bool) {
	switch {
	case len(l.rest) == 0:
		return true, false
	case l.rest[0] == l.Delimiter:
		l.rest = l.rest[1:]
		return true, true
	case l.rest[0] == '\n':
		l.rest, l.feeds = l.rest[1:], true
		return true, false
	case bytes.HasPrefix(l.rest, []byte("\r\n")):
		l.rest, l.feeds = l.rest[2:], true
		return true, false
	case l.rest[0] == '\r':
		l.rest, l.returns = l.rest[1:], true
		return true, false
	}
	return false, false
}

// nullable reports whether the null string means NULL in the current column of CSV. Normally it
// does only without quotes; FORCE_NULL and FORCE_NOT_NULL change that.
func (l *copyLines) nullable(quoted bool) bool {
	if l.column >= len(l.Columns) {
		return !quoted
	}
	return quoted && l.null[l.column] || !quoted && !l.notNull[l.column]
}

// text reads one value of the text format, and resolves its backslash escapes.
func (l *copyLines) text() (field []byte, more bool, err error) {
	whole := l.rest
	field = l.plain()
	for len(field) <= written.CellBytesMax {
		at := len(whole) - len(l.rest)
		if found, more := l.end(); found {
			if string(whole[:at]) == l.Null {
				return nil, more, nil
			}
			return field, more, nil
		}
		if l.rest[0] != '\\' {
			field, l.rest = append(field, l.rest[0]), l.rest[1:]
			continue
		}
		if l.rest = l.rest[1:]; len(l.rest) == 0 {
			return nil, false, errors.New("it ends after a backslash")
		}
		field = append(field, l.escaped())
	}
	return nil, false, errLongCell
}

// escaped reads the rest of an escape after its backslash: up to three octal digits, an x with up
// to two hexadecimal digits, a letter such as n, or any other byte, which stands for itself.
func (l *copyLines) escaped() byte {
	c := l.rest[0]
	if n, length := leadingByte(l.rest, 8, 3); length > 0 {
		l.rest = l.rest[length:]
		return n
	}
	l.rest = l.rest[1:]
	if n, length := leadingByte(l.rest, 16, 2); c == 'x' && length > 0 {
		l.rest = l.rest[length:]
		return n
	}
	if i := strings.IndexByte("bfnrtv", c); i >= 0 {
		return "\b\f\n\r\t\v"[i]
	}
	return c
}

// leadingByte parses up to most digits at the beginning of a text, and returns the low byte of
// their value and how many digits there were.
func leadingByte(text []byte, base, most int) (n byte, length int) {
	for length = min(most, len(text)); length > 0; length-- {
		if n, err := strconv.ParseUint(string(text[:length]), base, 16); err == nil {
			return byte(n), length
		}
	}
	return 0, 0
}

// csv reads one CSV value, which may be quoted. See nullable for when it is NULL.
func (l *copyLines) csv() (field []byte, more bool, err error) {
	field, quoted := l.plain(), false
	for len(field) <= written.CellBytesMax {
		if found, more := l.end(); found {
			if string(field) == l.Null && l.nullable(quoted) {
				return nil, more, nil
			}
			return field, more, nil
		}
		if l.rest[0] != l.Quote {
			field, l.rest = append(field, l.rest[0]), l.rest[1:]
			continue
		}
		quoted = true
		if field, err = l.quotedPart(field); err != nil {
			return nil, false, err
		}
	}
	return nil, false, errLongCell
}

// quotedPart appends what stands between two quotes.
func (l *copyLines) quotedPart(field []byte) ([]byte, error) {
	for l.rest = l.rest[1:]; len(l.rest) > 0; l.rest = l.rest[1:] {
		c := l.rest[0]
		if c == l.Escape && len(l.rest) > 1 && (l.rest[1] == l.Quote || l.rest[1] == l.Escape) {
			l.rest = l.rest[1:]
			c = l.rest[0]
		} else if c == l.Quote {
			l.rest = l.rest[1:]
			return field, nil
		}
		if field = append(field, c); len(field) > written.CellBytesMax {
			return nil, fmt.Errorf("a quote is not closed within %d bytes", written.CellBytesMax)
		}
	}
	return nil, errors.New("a quote is not closed")
}

// copyTuples are rows in binary form.
type copyTuples struct {
	rest  []byte
	begun bool
}

// copyNameBytes is the length of the signature of binary COPY data. copyHeadBytes also includes the
// two words after it: the flags, and the length of the header extension.
const (
	copyNameBytes = 11
	copyHeadBytes = copyNameBytes + 4 + 4
)

var errTuple = errors.New("it is cut off, or not in the binary form of COPY")

func (t *copyTuples) next() (row [][]byte, err error) {
	if !t.begun {
		t.begun = true
		if len(t.rest) < copyHeadBytes || string(t.rest[:copyNameBytes]) !=
			copySignature[:copyNameBytes] {
			return nil, errTuple
		}
		// The format reserves the upper 16 bits for flags that a reader must understand.
		if flags := binary.BigEndian.Uint32(t.rest[copyNameBytes:]); flags>>16 != 0 {
			return nil, errors.New("unrecognized critical flags in the header")
		}
		extension := binary.BigEndian.Uint32(t.rest[copyNameBytes+4:])
		if t.rest = t.rest[copyHeadBytes:]; uint64(extension) > uint64(len(t.rest)) {
			return nil, errTuple
		}
		t.rest = t.rest[extension:]
	}
	if len(t.rest) == 0 { // some drivers send no mark at the end
		return nil, nil
	}
	if len(t.rest) < 2 {
		return nil, errTuple
	}
	count := int16(binary.BigEndian.Uint16(t.rest))
	if t.rest = t.rest[2:]; count == -1 {
		if len(t.rest) > 0 {
			return nil, errors.New("more data follows the end-of-data marker")
		}
		return nil, nil
	}
	for range count {
		if len(t.rest) < 4 {
			return nil, errTuple
		}
		n := int32(binary.BigEndian.Uint32(t.rest))
		t.rest = t.rest[4:]
		switch {
		case n == -1:
			row = append(row, nil)
		case n < 0 || int(n) > len(t.rest):
			return nil, errTuple
		case n > written.CellBytesMax:
			return nil, errLongCell
		default:
			row, t.rest = append(row, t.rest[:n:n]), t.rest[n:]
		}
	}
	if len(row) == 0 {
		return nil, errTuple
	}
	return row, nil
}
