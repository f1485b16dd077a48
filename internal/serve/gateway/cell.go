package gateway

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"strconv"
	"unicode/utf8"

	"juno"
)

// safeInteger is the limit up to which a float64 holds every integer exactly.
const safeInteger = 1 << 53

// appendCell appends a value as JSON: amounts, times, infinities and integers beyond 2^53 as
// strings, bytes as base64.
func appendCell(b []byte, v *juno.Value) []byte {
	switch v.Kind {
	case juno.Integer, juno.LogIndex:
		return appendInteger(b, v.Integer)
	case juno.Boolean:
		return strconv.AppendBool(b, v.Integer != 0)
	case juno.Instant:
		return appendText(b, juno.Millis(v.Integer).String())
	case juno.Float:
		// json.Marshal fails only for the infinities and NaN, which JSON has no number for.
		switch number, err := json.Marshal(v.Float); {
		case err == nil:
			return append(b, number...)
		case v.Float > 0:
			return append(b, `"Infinity"`...)
		case v.Float < 0:
			return append(b, `"-Infinity"`...)
		}
		return append(b, `"NaN"`...)
	case juno.Text, juno.Exact:
		return appendText(b, v.Text)
	case juno.Blob:
		b = append(b, '"')
		b = base64.StdEncoding.AppendEncode(b, v.Blob)
		return append(b, '"')
	}
	return append(b, "null"...)
}

func appendInteger(b []byte, n int64) []byte {
	if n > safeInteger || n < -safeInteger {
		b = strconv.AppendInt(append(b, '"'), n, 10)
		return append(b, '"')
	}
	return strconv.AppendInt(b, n, 10)
}

// appendText appends a JSON string. Most texts need nothing but quotes.
func appendText(b []byte, s string) []byte {
	for i := range len(s) {
		if c := s[i]; c < 0x20 || c >= utf8.RuneSelf || c == '"' || c == '\\' || c == 0x7f {
			var quoted bytes.Buffer
			e := json.NewEncoder(&quoted)
			e.SetEscapeHTML(false) // people read commands here: a->b
			_ = e.Encode(s)        // of a string it cannot fail
			return append(b, bytes.TrimSuffix(quoted.Bytes(), []byte{'\n'})...)
		}
	}
	b = append(b, '"')
	return append(append(b, s...), '"')
}

// appendRow appends the cells of a row as a JSON array.
func appendRow(b []byte, columns []juno.Column, row []juno.Value) []byte {
	b = append(b, '[')
	for i := range row {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendCell(b, ofColumn(&columns[i], &row[i]))
	}
	return append(b, ']')
}

// ofColumn converts the 0 or 1 that a query returns in a boolean column to a boolean value.
func ofColumn(column *juno.Column, v *juno.Value) *juno.Value {
	if column.Kind == juno.Boolean && v.Kind == juno.Integer {
		return &juno.Value{Kind: juno.Boolean, Integer: v.Integer}
	}
	return v
}

// cellText returns a value as CSV has it; NULL is the empty text.
func cellText(v *juno.Value) string {
	switch v.Kind {
	case juno.Text, juno.Exact:
		return v.Text
	case juno.Null:
		return ""
	}
	text := string(appendCell(nil, v))
	if text[0] == '"' {
		text = text[1 : len(text)-1] // nothing in it is escaped
	}
	return text
}
