package juno

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode/utf8"
)

// The values of a query receipt are strings, so that no JSON library rounds them. Each value has
// one text, and each text one value: verifiers compute the signed bytes from what people read. The
// readers here are lenient, because ParseQueryReceipt writes the result again and compares.

// typedValue is an argument, or a cell whose kind does not follow from its column.
type typedValue struct {
	Name  string  `json:"name,omitempty"`
	Type  string  `json:"type"`
	Value *string `json:"value,omitempty"`
	Hex   string  `json:"hex,omitempty"` // instead of Value, of a text that is not UTF-8
}

const (
	nullType  = "null"
	nanPrefix = "NaN:" // the 64 bits follow
)

func describeValue(v Value) typedValue {
	t, text := typedValue{Type: v.Kind.String()}, v.Plain()
	switch v.Kind {
	case Null:
		return typedValue{Type: nullType}
	case Boolean:
		text = strconv.FormatBool(v.Integer != 0)
	case LogIndex:
		text = strconv.FormatInt(v.Integer, 10)
	case Instant:
		text = Millis(v.Integer).String()
	case Float:
		text = receiptFloat(v.Float)
	}
	if utf8.ValidString(text) {
		t.Value = &text
	} else {
		t.Hex = hex.EncodeToString([]byte(text))
	}
	return t
}

// receiptFloat returns the shortest digits that give the number, in the layout of Python's repr.
func receiptFloat(f float64) string {
	switch a := math.Abs(f); {
	case math.IsNaN(f):
		return fmt.Sprintf("%s%016x", nanPrefix, math.Float64bits(f))
	case math.IsInf(f, 1):
		return "Infinity"
	case math.IsInf(f, -1):
		return "-Infinity"
	case a != 0 && (a < 1e-4 || a >= 1e16):
		return strconv.FormatFloat(f, 'e', -1, 64)
	}
	s := strconv.FormatFloat(f, 'f', -1, 64)
	if !strings.Contains(s, ".") {
		s += ".0"
	}
	return s
}

func (t typedValue) read() (Value, error) {
	if t.Type == nullType {
		return Value{}, nil
	}
	kind, err := ParseValueKind(t.Type)
	if err != nil {
		return Value{}, err
	}
	if t.Value != nil {
		return readValue(kind, *t.Value)
	}
	b, err := hex.DecodeString(t.Hex)
	if err != nil {
		return Value{}, err
	}
	return readValue(kind, string(b))
}

func readValue(kind ValueKind, text string) (v Value, err error) {
	switch v.Kind = kind; kind {
	case Text, Exact:
		v.Text = text
	case Integer, LogIndex:
		v.Integer, err = strconv.ParseInt(text, 10, 64)
	case Boolean:
		v = BooleanValue(text == "true")
	case Instant:
		var m Millis
		m, err = ParseMillis(text)
		v.Integer = int64(m)
	case Blob:
		v.Blob, err = hex.DecodeString(text)
	case Float:
		if digits, nan := strings.CutPrefix(text, nanPrefix); nan {
			var bits uint64
			bits, err = strconv.ParseUint(digits, 16, 64)
			v.Float = math.Float64frombits(bits)
		} else {
			v.Float, err = strconv.ParseFloat(text, 64)
		}
	}
	if err != nil {
		return v, fmt.Errorf("%.40q is not of type %s", text, kind)
	}
	return v, nil
}

// plainKind returns the kind of the cells of a column that are written as a bare string.
func plainKind(c Column) ValueKind {
	if c.Kind == Boolean {
		return Boolean
	}
	return cmp.Or(c.Kind.Cells(), Text)
}

func describeRow(columns []Column, row []Value) []any {
	cells := make([]any, len(row))
	for i, v := range row {
		plain := Null
		if i < len(columns) {
			plain = plainKind(columns[i])
		}
		if plain == Boolean && v.Kind == Integer && (v.Integer == 0 || v.Integer == 1) {
			v.Kind = Boolean
		}
		switch t := describeValue(v); {
		case v.Kind == Null:
		case v.Kind == plain && t.Value != nil:
			cells[i] = *t.Value
		default:
			cells[i] = t
		}
	}
	return cells
}

func readRows(columns []Column, values any) ([][]Value, error) {
	list, _ := values.([]any)
	rows := make([][]Value, len(list))
	for i := range list {
		cells, _ := list[i].([]any)
		if len(cells) != len(columns) {
			return nil, fmt.Errorf("row %d has %d cells, want %d", i+1, len(cells), len(columns))
		}
		rows[i] = make([]Value, len(cells))
		for k := range cells {
			var err error
			if rows[i][k], err = readCell(columns[k], cells[k]); err != nil {
				return nil, fmt.Errorf("row %d, column %d: %w", i+1, k+1, err)
			}
		}
	}
	return rows, nil
}

func readCell(c Column, cell any) (v Value, err error) {
	switch cell := cell.(type) {
	case nil:
		return v, nil
	case string:
		if v, err = readValue(plainKind(c), cell); v.Kind == Boolean {
			v.Kind = Integer
		}
		return v, err
	case map[string]any:
		var t typedValue
		t.Type, _ = cell["type"].(string)
		t.Hex, _ = cell["hex"].(string)
		if text, ok := cell["value"].(string); ok {
			t.Value = &text
		}
		if v, err = t.read(); err == nil && v.Kind > Blob {
			err = fmt.Errorf("no cell is of type %s", v.Kind)
		}
		return v, err
	}
	return v, errors.New("want null, a string, or an object with a type")
}
