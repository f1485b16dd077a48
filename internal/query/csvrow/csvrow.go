// Package csvrow writes query results as CSV for the shell, exports and the HTTP API. It is pure.
//
// The format is RFC 4180 with a header, and with LF at the end of every record. As in PostgreSQL,
// NULL is an empty field without quotes, and an empty text is "". Values are not changed: a text
// that a spreadsheet would evaluate is only quoted (see package spreadsheet).
package csvrow

import (
	"strings"

	"juno"
)

// Delimiter separates the fields of a record.
type Delimiter byte

// Comma is the delimiter of RFC 4180.
const Comma Delimiter = ','

// AppendHeader is Comma.AppendHeader.
func AppendHeader(b []byte, columns []juno.Column) []byte { return Comma.AppendHeader(b, columns) }

// Append is Comma.Append.
func Append(b []byte, values []juno.Value) []byte { return Comma.Append(b, values) }

// AppendHeader appends the record of the columns' names to b.
func (d Delimiter) AppendHeader(b []byte, columns []juno.Column) []byte {
	for i, c := range columns {
		b = d.appendField(b, i, c.Name, c.Name == "")
	}
	return append(b, '\n')
}

// Append appends the record of a row to b.
func (d Delimiter) Append(b []byte, values []juno.Value) []byte {
	for i, v := range values {
		text := v.Plain()
		empty := text == "" && v.Kind != juno.Null
		formula := v.Kind == juno.Text && text != "" && strings.IndexByte("=+-@", text[0]) >= 0
		b = d.appendField(b, i, text, empty || formula || text == endOfCopy)
	}
	return append(b, '\n')
}

// endOfCopy ends the data of PostgreSQL's COPY if it is alone on a line without quotes.
const endOfCopy = `\.`

// appendField appends field number i of a record. It quotes the text if quote is true, or if the
// text has a special character or surrounding blanks.
func (d Delimiter) appendField(b []byte, i int, text string, quote bool) []byte {
	if i > 0 {
		b = append(b, byte(d))
	}
	quote = quote || d != Comma && strings.IndexByte(text, byte(d)) >= 0
	if !quote && !strings.ContainsAny(text, "\",\r\n\t") && text == strings.TrimSpace(text) {
		return append(b, text...)
	}
	b = append(b, '"')
	b = append(b, strings.ReplaceAll(text, `"`, `""`)...)
	return append(b, '"')
}
