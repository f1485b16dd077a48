package bookfile

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"juno/internal/text/spreadsheet"
)

const csvBuffer = 64 << 10

// readText fills the spool from a CSV or TSV file. If separator is 0, it is found in the beginning
// of the text. After a syntax error, readText tries again with more lenient quoting.
func (f *File) readText(data *io.SectionReader, separator rune) error {
	text := f.options.textOf(data)
	head, err := io.ReadAll(io.LimitReader(text.open(), separatorBytes))
	if err != nil {
		return err
	}
	if separator == 0 {
		separator = f.findSeparator(string(head))
	}
	f.separator = separator
	f.format = fmt.Sprintf("text separated by %q", separator)
	err = f.readRecords(text, separator, false)
	var syntax *csv.ParseError
	if !errors.As(err, &syntax) {
		return err
	}
	// There are two further attempts, and both drop the blanks at the ends of lines. The first also
	// drops the blanks that editors and banks leave after a closing quotation mark. The second
	// accepts quotation marks that a bank has not doubled inside a text, which is unambiguous
	// within one line.
	f.trimmed = true
	for _, f.strayQuotes = range []bool{false, true} {
		if err := f.rows.reset(); err != nil {
			return err
		}
		err = f.readRecords(text, separator, f.strayQuotes)
		if !errors.As(err, &syntax) && !errors.Is(err, errSpansLines) {
			return err
		}
	}
	return &Error{Line: syntax.StartLine, Cause: "a quotation mark is not closed, or is not " +
		"doubled inside a quoted cell"}
}

var errSpansLines = errors.New("a cell with stray quotation marks spans lines")

func newCSV(r io.Reader, separator rune, lazy bool) *csv.Reader {
	in := csv.NewReader(bufio.NewReaderSize(r, csvBuffer))
	in.Comma, in.LazyQuotes, in.FieldsPerRecord = separator, lazy, -1
	in.TrimLeadingSpace = separator != '\t'
	return in
}

// readRecords adds the records of text to the spool, and records their widths. lazy accepts
// quotation marks inside a cell that are not doubled.
func (f *File) readRecords(text *textFile, separator rune, lazy bool) error {
	source := &rowLimit{r: text.open()}
	if f.trimmed {
		blanks := strings.ReplaceAll(" \t", string(separator), "")
		source.r = &trimmedLines{in: bufio.NewReaderSize(source.r, csvBuffer), blanks: blanks}
		if !lazy {
			source.r = unpadded(source.r, separator)
		}
	}
	in := newCSV(source, separator, lazy)
	in.ReuseRecord, f.widths = true, nil
	// width is the number of cells of the last row. short says that it has fewer than the row
	// before it, which at the end of a file without a line end suggests that the file was cut off.
	for width, short := 0, false; ; {
		cells, err := in.Read()
		switch {
		case err == io.EOF:
			f.lastRowCut = short && source.last != '\n'
			return nil
		case source.exceeded:
			return tooLong(source.startLine + 1)
		case err != nil:
			return err
		}
		line, _ := in.FieldPos(0)
		source.start = in.InputOffset()
		source.startLine, _ = in.FieldPos(len(cells) - 1)
		for i := 0; lazy && i < len(cells); i++ {
			if strings.Contains(cells[i], "\n") {
				return errSpansLines
			}
		}
		width, short = len(cells), len(cells) < width
		if f.rows.count() < headRowsMax && cleanCell(strings.Join(cells, "")) != "" {
			f.headWidths[line] = width
		}
		f.unescape(cells)
		if err := f.rows.add(line, cells); err != nil {
			return err
		}
		// The spool drops blank rows, and those get no width.
		if len(f.widths) < f.rows.count() {
			f.widths = append(f.widths, uint16(min(width, columnsMax)))
		}
	}
}

// unescape removes the apostrophes with which Juno and other programs keep a spreadsheet from
// evaluating a text, as in '+4917.
func (f *File) unescape(cells []string) {
	for i, cell := range cells {
		text, escaped := spreadsheet.Unescape(cell)
		if !escaped {
			continue
		}
		// An escaped ="0041" is that very text. The zero-width space keeps cleanCell from taking it
		// for a formula, and cleanCell then trims the space.
		cells[i], f.escaped = "\u200b"+text, true
	}
}

// trimmedLines is a reader that leaves out the blanks at the end of each line.
type trimmedLines struct {
	in     *bufio.Reader
	blanks string
	rest   []byte // the unread part of the current line
}

func (t *trimmedLines) Read(p []byte) (int, error) {
	if len(t.rest) == 0 {
		line, err := t.in.ReadSlice('\n')
		switch t.rest = bytes.TrimRight(line, t.blanks+"\n"); {
		case err == nil:
			t.rest = append(t.rest, '\n')
		case err == bufio.ErrBufferFull:
			t.rest = line
		case err != io.EOF || len(t.rest) == 0:
			return 0, err
		}
	}
	n := copy(p, t.rest)
	t.rest = t.rest[n:]
	return n, nil
}

// unpaddedCells is a reader that leaves out the blanks between a closing quotation mark and a
// separator.
type unpaddedCells struct {
	in     *bufio.Reader
	blanks string
	end    rune // the separator
	quoted bool
}

func unpadded(r io.Reader, separator rune) io.Reader {
	blanks := strings.ReplaceAll(" \t", string(separator), "")
	return &unpaddedCells{in: bufio.NewReader(r), blanks: blanks, end: separator}
}

func (u *unpaddedCells) Read(p []byte) (n int, err error) {
	const paddingMax = 256
	for ; n < len(p); n++ {
		if p[n], err = u.in.ReadByte(); err != nil {
			return n, err
		}
		if p[n] != '"' {
			continue
		}
		u.quoted = !u.quoted
		ahead, err := u.in.Peek(paddingMax)
		if err != nil && err != io.EOF {
			return n, err
		}
		rest := bytes.TrimLeft(ahead, u.blanks)
		if next, _ := utf8.DecodeRune(rest); !u.quoted && next == u.end {
			_, _ = u.in.Discard(len(ahead) - len(rest)) // they are buffered
		}
	}
	return n, nil
}

// rowLimit is a reader that fails once the current row exceeds rowBytesMax, so that a CSV reader
// cannot buffer a file without line ends.
type rowLimit struct {
	r           io.Reader
	read, start int64 // offsets of the next byte, and of the current row
	startLine   int   // the last line before the current row
	last        byte  // the last byte that was read
	exceeded    bool
}

func (l *rowLimit) Read(p []byte) (int, error) {
	if l.exceeded = l.read-l.start > rowBytesMax; l.exceeded {
		return 0, io.ErrShortBuffer
	}
	n, err := l.r.Read(p)
	if l.read += int64(n); n > 0 {
		l.last = p[n-1]
	}
	return n, err
}
