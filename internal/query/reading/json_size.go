package reading

import (
	"unicode"
	"unicode/utf8"

	"juno"
)

const (
	// escapeBytes is the length of an escape of JSON, such as \u0001.
	escapeBytes = 6
	// plainCellBytes is the length of an ordinary number in JSON, with its quotes and its comma.
	plainCellBytes = 12
	// tagsBegin is the first of Unicode's tag characters, which receipts escape.
	tagsBegin = 0xe0000
)

// JSONBytes estimates the length of a row in JSON, without building it. A text can be six times as
// long in JSON as it is in memory, so the estimate has to read all texts.
func JSONBytes(row []juno.Value) (n int) {
	for i := range row {
		n += plainCellBytes + JSONTextBytes(row[i].Text) + 2*len(row[i].Blob)
	}
	return n
}

// JSONBytesMax is an upper bound of JSONBytes that reads no text.
func JSONBytesMax(row []juno.Value) (n int) {
	for i := range row {
		n += plainCellBytes + escapeBytes*len(row[i].Text) + 2*len(row[i].Blob)
	}
	return n
}

// JSONTextBytes estimates the length of a text in JSON.
func JSONTextBytes(text string) int {
	n := len(text)
	for _, r := range text {
		switch {
		case r == '"' || r == '\\' || r == '\n' || r == '\r' || r == '\t':
			n++
		case r >= ' ' && r <= '~':
		case r >= tagsBegin:
			n += 2*escapeBytes - utf8.RuneLen(r)
		case r == utf8.RuneError:
			n += escapeBytes - 1
		case unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp):
			n += escapeBytes - utf8.RuneLen(r)
		}
	}
	return n
}
