package textfile

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ErrZeroBytes is returned for binary data, for UTF-32, and for UTF-16 without a byte order mark.
var ErrZeroBytes = errors.New("the text has zero bytes, as UTF-16 has: save it as UTF-8")

// ErrDamaged is returned for bytes that the text's encoding does not have, such as half a
// character of UTF-16.
var ErrDamaged = errors.New("the text is damaged, or is in another encoding: export it again, " +
	"or save it as UTF-8")

// NewDecoder returns a transformer that converts a text to UTF-8, and removes its byte order mark.
// A text without a mark is in the encoding named, or passes unchanged if that is nil. If it is
// unicode.UTF8, invalid bytes become U+FFFD without an error.
func NewDecoder(named encoding.Encoding) transform.Transformer {
	if named == nil {
		return &decoder{Transformer: unicode.BOMOverride(transform.Nop)}
	}
	convert := unicode.BOMOverride(named.NewDecoder())
	return &decoder{Transformer: convert, named: named != unicode.UTF8}
}

// decoder fails with ErrDamaged where a conversion yields U+FFFD. The library reports no errors,
// and writes that character for the bytes that it cannot read.
type decoder struct {
	transform.Transformer
	named             bool // a text without a mark is converted too
	started, converts bool
}

func (d *decoder) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	if !d.started {
		begins := func(mark string) bool { return bytes.HasPrefix(src, []byte(mark)) }
		d.converts = begins("\xff\xfe") || begins("\xfe\xff") || d.named && !begins("\ufeff")
	}
	written, read, err = d.Transformer.Transform(dst, src, atEOF)
	d.started = d.started || read > 0
	if d.converts {
		if at := bytes.Index(dst[:written], []byte("\ufffd")); at >= 0 {
			return at, read, ErrDamaged
		}
	}
	return written, read, err
}

func decoded(r io.Reader) io.Reader { return transform.NewReader(r, NewDecoder(nil)) }

// Decode returns a file's text without the byte order mark. Line ends stay as they are.
func Decode(data []byte) (string, error) {
	text, err := io.ReadAll(decoded(bytes.NewReader(data)))
	if err != nil {
		return "", err
	}
	if bytes.IndexByte(text, 0) >= 0 {
		return "", ErrZeroBytes
	}
	return string(text), nil
}

// Secret returns the content of a secret file without its final line ends. A secret can be binary,
// so a byte order mark counts only before valid UTF-8, or before ASCII in UTF-16. The result must
// never change for a file that is accepted, because stored keys are encrypted with it.
func Secret(data []byte) (string, error) {
	const randomBytesMin = 16 // fewer random bytes can have many zeros by chance
	text, err := Decode(data)
	switch ascii := utf8.RuneCountInString(text) == len(text) && utf8.ValidString(text); {
	case err == nil && ascii:
	// These are no random bytes, but a text that its owner could not type at a prompt.
	case len(data) >= randomBytesMin && bytes.Count(data, []byte{0}) > len(data)/4:
		return "", ErrZeroBytes
	case utf8.Valid(data):
		text = strings.TrimPrefix(string(data), "\ufeff")
	default:
		text = string(data)
	}
	return strings.TrimRight(text, "\r\n"), nil
}
