package exporter

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"juno"
)

func TestCellsAreTyped(t *testing.T) {
	exact := func(s string) juno.Value { return juno.Value{Kind: juno.Exact, Text: s} }
	amount, text := juno.Column{Kind: juno.Exact}, juno.Column{Kind: juno.Text}
	date := juno.Column{Name: "date", Kind: juno.Text}
	for _, c := range []struct {
		column juno.Column
		value  juno.Value
		shown  string
		isText bool
	}{
		{amount, exact("-1234.50"), "-1234.50", false},
		{amount, exact("1234567890123.45"), "1234567890123.45", false},
		{amount, exact("12345678901234.56"), "12345678901234.56", true},
		{amount, exact("1%3"), "1%3", true},
		{amount, juno.Value{}, "", false},
		{juno.Column{Kind: juno.Integer}, juno.IntegerValue(7), "7", false},
		{juno.Column{Kind: juno.Integer}, juno.IntegerValue(1 << 62), "4611686018427387904", true},
		{date, juno.TextValue("2026-03-14"), "2026-03-14", false},
		{date, juno.TextValue("1850-03-14"), "1850-03-14", true},
		{
			juno.Column{Kind: juno.Instant},
			juno.TextValue("2026-03-14T09:05:01.000Z"),
			"2026-03-14 09:05:01.000", false,
		},
		{text, juno.TextValue("=1+1"), "=1+1", true},
		{text, juno.TextValue("007"), "007", true},
		{text, juno.TextValue("2026-03-14"), "2026-03-14", true},
		{text, juno.TextValue(" <a>&\n_x0041_ 山田 "), " <a>&\n_x0041_ 山田 ", true},
		{text, juno.TextValue("\x1b[0m"), "␛[0m", true},
	} {
		var b bytes.Buffer
		rows := &juno.FixedRows{Shape: []juno.Column{c.column}, Cells: [][]juno.Value{{c.value}}}
		if err := WriteXLSX(&b, "t", rows); err != nil {
			t.Fatal(err)
		}
		book, err := excelize.OpenReader(&b)
		if err != nil {
			t.Fatal(err)
		}
		shown, _ := book.GetCellValue("t", "A2")
		kind, _ := book.GetCellType("t", "A2")
		if shown != c.shown || (kind == excelize.CellTypeInlineString) != c.isText {
			t.Errorf("%q is shown as %q, with type %d", c.value.Plain(), shown, kind)
		}
	}
}

func TestWorkbookLosesNothing(t *testing.T) {
	rows := func(texts ...string) juno.Rows {
		r := &juno.FixedRows{Shape: []juno.Column{{Name: "memo", Kind: juno.Text}}}
		for _, text := range texts {
			r.Cells = append(r.Cells, []juno.Value{juno.TextValue(text)})
		}
		return r
	}
	if err := WriteXLSX(io.Discard, "t", rows(strings.Repeat("x", 40_000))); err == nil {
		t.Error("a text that no cell holds is not refused")
	}
	var b bytes.Buffer
	if err := writeXLSX(&b, "t", rows("a", "b", "c"), 3); err != nil {
		t.Fatal(err)
	}
	book, err := excelize.OpenReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	first, _ := book.GetCols("t")
	second, _ := book.GetCols("t 2")
	if got := strings.Join(append(first[0], second[0]...), " "); got != "memo a b memo c" {
		t.Errorf("cells %q", got)
	}
}
