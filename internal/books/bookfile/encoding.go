package bookfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"juno/internal/text/textfile"
)

// textFile is a file whose encoding is known.
type textFile struct {
	data     *io.SectionReader // without the byte order mark
	name     string
	encoding encoding.Encoding // nil for UTF-8
	guessed  bool              // other 8-bit encodings would read the same bytes as other letters
}

// decoderOf returns the decoder of a Unicode encoding form, nil for UTF-8.
func decoderOf(e textfile.Encoding) encoding.Encoding {
	switch {
	case e.UnitBytes == 2 && e.BigEndian:
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case e.UnitBytes == 2:
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case e.UnitBytes == 4 && e.BigEndian:
		return utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)
	case e.UnitBytes == 4:
		return utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)
	}
	return nil
}

func namedEncoding(name string) (encoding.Encoding, error) {
	if e, err := htmlindex.Get(name); err == nil {
		return e, nil
	}
	if e, err := ianaindex.IANA.Encoding(name); err == nil && e != nil {
		return e, nil
	}
	return nil, errors.New("want an encoding such as utf-8, windows-1250, macintosh or shift_jis")
}

// detectText finds the encoding of data. A byte order mark of UTF-16 or UTF-32 decides first, then
// option, which is the value of --encoding, and then the bytes themselves. If the bytes fit no
// encoding, it returns the textFile together with the error.
func (o *Options) detectText(data *io.SectionReader, option string) (*textFile, error) {
	head := make([]byte, 1024)
	n, err := data.ReadAt(head, 0)
	if err != nil && err != io.EOF {
		return nil, err
	}
	head = head[:n]
	t := &textFile{data: data}
	if e, found := textfile.Marked(head); found {
		skip := int64(len(e.Mark))
		t.data = io.NewSectionReader(data, skip, data.Size()-skip)
		if t.name, t.encoding = e.Name, decoderOf(e); t.encoding != nil {
			return t, nil
		}
	}
	if option != "" {
		t.name = option
		t.encoding, err = namedEncoding(option)
		return t, err
	}
	if e, found := textfile.UnmarkedUTF16(head); found {
		t.name, t.encoding = e.Name, decoderOf(e)
		return t, nil
	}
	return t, t.chooseByBytes(o.spell("encoding", ""))
}

// chooseByBytes decides between UTF-8 and Windows-1252, and refuses text that is neither. option is
// the name of the option for the encoding, for the error.
func (t *textFile) chooseByBytes(option string) error {
	in := bufio.NewReaderSize(t.open(), 64<<10)
	var s byteSurvey
	for line := 1; ; {
		chunk, err := in.Peek(in.Size())
		if err != nil && err != io.EOF {
			return err
		}
		for n := 1; err == nil && n < utf8.UTFMax; n++ { // leave a cut character for the next chunk
			if tail := chunk[len(chunk)-n:]; utf8.RuneStart(tail[0]) {
				chunk = chunk[:len(chunk)-n]
				break
			}
		}
		s.add(chunk, line)
		line += bytes.Count(chunk, []byte{'\n'})
		if _, _ = in.Discard(len(chunk)); err != nil {
			break
		}
	}
	switch {
	case s.invalid == 0:
		t.name = "UTF-8"
	// Windows-1252 text rarely forms valid UTF-8 by chance. So the file is a mixture if it has more
	// than one valid sequence for four invalid bytes, or if a byte order mark has set t.name
	// already.
	case t.name == "UTF-8" || s.valid*4 > s.invalid:
		return &Error{Line: s.firstInvalid, Cause: "the file mixes UTF-8 with another encoding: " +
			"save it as UTF-8, or give " + option}
	case s.firstOdd > 0:
		return &Error{Line: s.firstOdd, Cause: "the text is neither UTF-8 nor Windows-1252: " +
			"give " + option + ", such as macintosh, windows-1251 or shift_jis"}
	default:
		t.name, t.encoding, t.guessed = "Windows-1252", charmap.Windows1252, true
	}
	return nil
}

// byteSurvey counts the bytes outside ASCII, to tell UTF-8 from Windows-1252.
type byteSurvey struct {
	valid, invalid int // as UTF-8
	firstInvalid   int // the line of the first byte that is invalid in UTF-8
	firstOdd       int // line of the first bytes that are unlikely in Windows-1252
}

// add surveys a chunk of the file that begins in the given line.
func (s *byteSurvey) add(chunk []byte, line int) {
	if utf8.Valid(chunk) {
		s.valid += len(chunk) - utf8.RuneCount(chunk)
		return
	}
	// run counts the accented letters of Windows-1252 since the last ASCII byte. Four in a row are
	// rare in Western languages, and suggest another script, such as Cyrillic.
	run := 0
	for i := 0; i < len(chunk); {
		c := chunk[i]
		r, size := utf8.DecodeRune(chunk[i:])
		switch {
		case c < utf8.RuneSelf:
			if run = 0; c == '\n' {
				line++
			}
		case r != utf8.RuneError || size > 1:
			s.valid++
		default:
			if s.invalid++; s.firstInvalid == 0 {
				s.firstInvalid = line
			}
			if c >= 0xc0 {
				run++
			}
			// Mac OS Roman has ä, é and ü where Windows-1252 has the capitals Š, Ž and Ÿ.
			capital := (c == 0x8a || c == 0x8e || c == 0x9f) && i > 0 && chunk[i-1] >= 'a'
			unused := c == 0x81 || c == 0x8d || c == 0x8f || c == 0x90 || c == 0x9d
			if s.firstOdd == 0 && (capital || unused || run >= 4) {
				s.firstOdd = line
			}
		}
		i += size
	}
}

// open returns the text as UTF-8, with LF for every line end and without NUL.
func (t *textFile) open() io.Reader {
	var r io.Reader = io.NewSectionReader(t.data, 0, t.data.Size())
	if t.encoding != nil {
		r = t.encoding.NewDecoder().Reader(r)
	}
	return newLineEnds(r)
}

// lineEnds is a reader that turns CR and CRLF into LF, and drops NUL. It also drops the Ctrl-Z
// (0x1a) with which DOS programs end a file after its last line. Any other Ctrl-Z is dropped only
// in a chunk that has CR or NUL, or that follows a CR. That must stay so, because references derive
// from the text.
type lineEnds struct {
	r       *bufio.Reader
	afterCR bool
	afterLF bool // the last byte that Read has returned is LF
}

// newLineEnds gives the reader the smallest buffer, which leaves the chunks of r as they are.
func newLineEnds(r io.Reader) *lineEnds { return &lineEnds{r: bufio.NewReaderSize(r, 0)} }

func (l *lineEnds) Read(p []byte) (int, error) {
	n, err := l.convert(p)
	if n == 0 {
		return 0, err
	}
	if p[n-1] == 0x1a && (n == 1 && l.afterLF || n > 1 && p[n-2] == '\n') {
		if err == nil {
			_, err = l.r.Peek(1)
		}
		if errors.Is(err, io.EOF) {
			return n - 1, err
		}
	}
	l.afterLF = p[n-1] == '\n'
	return n, err
}

// convert is Read without the treatment of the file's last byte.
func (l *lineEnds) convert(p []byte) (n int, err error) {
	for n == 0 && err == nil && len(p) > 0 {
		var read int
		read, err = l.r.Read(p)
		if !l.afterCR && bytes.IndexByte(p[:read], '\r') < 0 && bytes.IndexByte(p[:read], 0) < 0 {
			return read, err
		}
		for _, c := range p[:read] {
			skip := c == 0 || c == 0x1a || c == '\n' && l.afterCR
			if l.afterCR = c == '\r'; l.afterCR {
				c = '\n'
			}
			if !skip {
				p[n] = c
				n++
			}
		}
	}
	return n, err
}

// otherFormats are the beginnings of files that people mistake for tables.
var otherFormats = []struct{ start, name string }{
	{"\xd0\xcf\x11\xe0", "an xls or password-protected workbook"},
	{"%PDF", "a PDF document"},
	{"\x1f\x8b", "compressed with gzip"},
	{"<", "HTML, or XML other than OFX and camt"},
}

func refuseOtherFormats(head []byte) error {
	for _, f := range otherFormats {
		if bytes.HasPrefix(head, []byte(f.start)) {
			return fmt.Errorf("the file is %s: save it as CSV, TSV or xlsx", f.name)
		}
	}
	return nil
}
