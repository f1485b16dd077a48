package shell

import (
	"encoding/hex"

	"juno"
)

// nullText is how NULL is shown to people. A text that happens to read so is shown in quotes, so
// that the two can be told apart without colour.
const nullText = "NULL"

// cellText formats a value for people: on one line, and safe for a terminal.
func cellText(v juno.Value) string {
	switch v.Kind {
	case juno.Null:
		return nullText
	case juno.Text:
		if v.Text == nullText {
			return "'" + nullText + "'"
		}
		return clean(v.Text)
	case juno.Blob:
		return "x'" + hex.EncodeToString(v.Blob) + "'"
	}
	return clean(v.Plain())
}

// numeric reports whether values of a kind are numbers, which are aligned to the right.
func numeric(k juno.ValueKind) bool {
	k = k.Cells()
	return k == juno.Integer || k == juno.Exact || k == juno.Float
}

// integerValue, textValue and exactValue make the cells of tables that the shell builds itself.
func integerValue[N ~int | ~int64 | ~uint64](n N) juno.Value {
	return juno.Value{Kind: juno.Integer, Integer: int64(n)}
}

func textValue(s string) juno.Value { return juno.Value{Kind: juno.Text, Text: s} }

func exactValue(a juno.Amount) juno.Value {
	return juno.Value{Kind: juno.Exact, Text: a.String()}
}

// textOrNull is NULL for an empty text.
func textOrNull(s string) juno.Value {
	if s == "" {
		return juno.Value{}
	}
	return textValue(s)
}

// indexOrNull is NULL for the index that means "none".
func indexOrNull(i juno.Index) juno.Value {
	if i == 0 {
		return juno.Value{}
	}
	return integerValue(i)
}
