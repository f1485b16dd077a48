package textfile

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ErrZeroBytes is returned for binary data, for UTF-32, and for UTF-16 without a byte order mark.
var ErrZeroBytes = errors.New("the text has zero bytes, as UTF-16 has: save it as UTF-8")

// decoded removes a byte order mark, and converts the UTF-16 that one announces to UTF-8.
func decoded(r io.Reader) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(transform.Nop))
}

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
