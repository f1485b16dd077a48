package bookfile

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"juno/internal/text/textfile"
)

// textFile is a file that is read as text. Its encoding is never guessed, because a wrong guess
// would garble memos that cannot be corrected.
type textFile struct {
	data *io.SectionReader
	// encoding applies unless the file has a byte order mark. It is nil for UTF-8.
	encoding encoding.Encoding
	remedy   string // the advice for a file that is not in its encoding
}

// namedEncoding returns the encoding with a name, or nil for UTF-8 and for no name. The library's
// decoder of UTF-8 would replace invalid bytes without an error.
func namedEncoding(name string) (encoding.Encoding, error) {
	e, err := htmlindex.Get(name)
	if err != nil {
		e, _ = ianaindex.IANA.Encoding(name)
	}
	switch {
	case name == "" || e == unicode.UTF8:
		return nil, nil
	case e == nil:
		return nil, errors.New("want an encoding such as windows-1252, macintosh or shift_jis")
	}
	return e, nil
}

// nameOfEncoding returns the one name that an encoding has on the web, or "" if it has none.
func nameOfEncoding(e encoding.Encoding) string {
	name, _ := htmlindex.Name(cmp.Or(e, unicode.UTF8))
	return name
}

// textOf returns data as a text in the encoding of the options.
func (o *Options) textOf(data *io.SectionReader) *textFile {
	return &textFile{data, o.encoding, "save it as UTF-8, or name its encoding, such as " +
		o.spell("encoding", "windows-1252") + " for Western European languages, or windows-1250 " +
		"for Central European ones"}
}

// open returns the text as UTF-8, with LF for every line end. The reader fails with an [*Error] at
// a zero byte, and at bytes that are not in the encoding.
func (t *textFile) open() io.Reader {
	r := transform.NewReader(io.NewSectionReader(t.data, 0, t.data.Size()),
		transform.Chain(textfile.NewDecoder(t.encoding), encoding.UTF8Validator))
	return &textLines{r: bufio.NewReader(r), remedy: t.remedy}
}

// readAll returns the whole text.
func (t *textFile) readAll() (string, error) {
	var b strings.Builder
	b.Grow(int(t.data.Size()))
	_, err := io.Copy(&b, t.open())
	return b.String(), err
}

// endOfFile is the Ctrl-Z with which DOS programs end a file.
const endOfFile = 0x1a

// textLines is a reader that turns CR and CRLF into LF, and counts the lines for its errors. It
// drops a Ctrl-Z after the last line. In a file with CR it drops every Ctrl-Z, because the stored
// references of such files' rows were derived from their texts without it.
type textLines struct {
	r      *bufio.Reader
	remedy string
	ended  int  // the number of lines that have ended
	last   byte // the last byte that was read
	hasCR  bool
	err    error
}

func (l *textLines) Read(p []byte) (n int, _ error) {
	for n == 0 && l.err == nil && len(p) > 0 {
		n, l.err = l.r.Read(p)
		n = l.convert(p[:n])
	}
	if errors.Is(l.err, encoding.ErrInvalidUTF8) {
		l.err = Ask(&Error{Line: l.ended + 1, Cause: "the text is not UTF-8: " + l.remedy},
			"encoding windows-1252", "encoding windows-1250")
	} else if errors.Is(l.err, textfile.ErrDamaged) {
		l.err = &Error{Line: l.ended + 1, Cause: l.err.Error()}
	}
	return n, l.err
}

// convert rewrites a chunk in place, and returns its new length.
func (l *textLines) convert(p []byte) (n int) {
	for i, c := range p {
		before := l.last
		switch l.last = c; {
		case c > endOfFile:
		case c == 0:
			l.err = &Error{Line: l.ended + 1, Cause: "the text has a zero byte, so the file is " +
				"damaged, or is UTF-16 without a byte order mark or UTF-32: export it again, or " +
				"save it as UTF-8"}
			return n
		case c == '\n' && before == '\r',
			c == endOfFile && (l.hasCR || before == '\n' && i == len(p)-1 && l.atEnd()):
			continue
		case c == '\r' || c == '\n':
			l.hasCR = l.hasCR || c == '\r'
			c = '\n'
			l.ended++
		}
		p[n] = c
		n++
	}
	return n
}

func (l *textLines) atEnd() bool {
	_, err := l.r.Peek(1)
	return err == io.EOF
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
