package textfile

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// Encoding is a Unicode encoding form.
type Encoding struct {
	Name      string
	Mark      string // the byte order mark
	UnitBytes int
	BigEndian bool
}

// encodings has UTF-32LE first, because its mark begins with the mark of UTF-16LE.
var encodings = []Encoding{
	{"UTF-32", "\xff\xfe\x00\x00", 4, false},
	{"UTF-32", "\x00\x00\xfe\xff", 4, true},
	{"UTF-16", "\xff\xfe", 2, false},
	{"UTF-16", "\xfe\xff", 2, true},
	{"UTF-8", "\xef\xbb\xbf", 1, false},
}

// Marked returns the encoding whose byte order mark begins the data.
func Marked(data []byte) (e Encoding, found bool) {
	for _, e := range encodings {
		if bytes.HasPrefix(data, []byte(e.Mark)) {
			return e, true
		}
	}
	return e, false
}

// UnmarkedUTF16 reports whether data without a byte order mark looks like mostly Latin UTF-16.
func UnmarkedUTF16(data []byte) (e Encoding, found bool) {
	var zeros [2]int
	for i, c := range data {
		if c == 0 {
			zeros[i%2]++
		}
	}
	// A Latin character has a zero high byte. So most bytes at either the even or the odd offsets
	// are zero, and few at the others.
	for high, count := range zeros {
		if count > len(data)/4 && zeros[1-high] < len(data)/16 {
			return Encoding{Name: "UTF-16", UnitBytes: 2, BigEndian: high == 0}, true
		}
	}
	return e, false
}

// ErrZeroBytes is returned for binary data, and for UTF-16 without a byte order mark.
var ErrZeroBytes = errors.New("the text has zero bytes, as UTF-16 has: save it as UTF-8")

// Decode returns a file's text without the byte order mark. Line ends stay as they are.
func Decode(data []byte) (string, error) {
	text, err := io.ReadAll(decoded(bufio.NewReader(bytes.NewReader(data))))
	if err != nil {
		return "", err
	}
	if bytes.IndexByte(text, 0) >= 0 {
		return "", ErrZeroBytes
	}
	return string(text), nil
}

// decoded removes the byte order mark and converts what follows to UTF-8. It waits for another
// byte only while those so far may begin a mark, so a short first line in a pipe is not delayed.
func decoded(in *bufio.Reader) *bufio.Reader {
	var head []byte
	for n, undecided := 1, true; undecided; n++ {
		var err error
		if head, err = in.Peek(n); err != nil {
			// The stream has ended or failed. Keep the bytes read so far, and repeat the error
			// after them.
			in = bufio.NewReader(io.MultiReader(bytes.NewReader(head), failing{err}))
			_, _ = in.Peek(len(head))
			break
		}
		undecided = false
		for _, e := range encodings {
			undecided = undecided || len(e.Mark) > n && strings.HasPrefix(e.Mark, string(head))
		}
	}
	e, _ := Marked(head)
	_, _ = in.Discard(len(e.Mark)) // it is buffered
	if e.UnitBytes > 1 {
		return bufio.NewReader(&wideReader{in: in, Encoding: e})
	}
	return in
}

// failing repeats the error that ended a stream.
type failing struct{ err error }

// Read implements io.Reader.
func (f failing) Read([]byte) (int, error) { return 0, f.err }

// wideReader converts UTF-16 or UTF-32 to UTF-8. Unlike the decoders of golang.org/x/text, it
// refuses damaged input instead of substituting U+FFFD.
type wideReader struct {
	Encoding
	in      *bufio.Reader
	pending []byte
}

// Read implements io.Reader. It returns one character at a time, and so never reads ahead.
func (w *wideReader) Read(p []byte) (int, error) {
	if len(w.pending) == 0 {
		r, err := w.unit()
		// A surrogate must be the first of a valid pair. Otherwise r becomes -1, which is refused
		// below.
		if err == nil && w.UnitBytes == 2 && utf16.IsSurrogate(r) {
			low, lowErr := w.unit()
			if r = utf16.DecodeRune(r, low); r == utf8.RuneError || lowErr != nil {
				r = -1
			}
		}
		if errors.Is(err, io.ErrUnexpectedEOF) || err == nil && !utf8.ValidRune(r) {
			err = fmt.Errorf("the text is not valid %s: save it as UTF-8", w.Name)
		}
		if err != nil {
			return 0, err
		}
		w.pending = utf8.AppendRune(w.pending, r)
	}
	n := copy(p, w.pending)
	w.pending = append(w.pending[:0], w.pending[n:]...)
	return n, nil
}

// unit reads one code unit.
func (w *wideReader) unit() (rune, error) {
	var b [4]byte
	if w.BigEndian {
		_, err := io.ReadFull(w.in, b[4-w.UnitBytes:])
		return rune(binary.BigEndian.Uint32(b[:])), err
	}
	_, err := io.ReadFull(w.in, b[:w.UnitBytes])
	return rune(binary.LittleEndian.Uint32(b[:])), err
}

// Secret returns the content of a secret file without its final line ends. A secret can be binary,
// so a byte order mark counts only before valid UTF-8, or before ASCII in a wider encoding.
func Secret(data []byte) (string, error) {
	text, err := Decode(data)
	// A text that decodes to ASCII is taken as it is. Other data is refused if it looks like
	// UTF-16, and otherwise keeps its bytes, apart from a mark before valid UTF-8.
	if err != nil || strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf }) {
		if _, wide := UnmarkedUTF16(data); wide {
			return "", ErrZeroBytes
		}
		if e, _ := Marked(data); e.UnitBytes != 1 || !utf8.Valid(data) {
			text = string(data)
		} else {
			text = string(data[len(e.Mark):])
		}
	}
	return strings.TrimRight(text, "\r\n"), nil
}
