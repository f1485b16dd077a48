package bookfile

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"juno/internal/test/testenv"
)

func TestReadTableFromWorkbook(t *testing.T) {
	testenv.Slow(t)
	const sheet = "Sheet1"
	type book = *excelize.File
	set := func(value any) func(book) error {
		return func(b book) error { return b.SetCellValue(sheet, "B2", value) }
	}
	format := func(code string) func(book) error {
		return func(b book) error {
			style, _ := b.NewStyle(&excelize.Style{CustomNumFmt: &code})
			return b.SetCellStyle(sheet, "B2", "B3", style)
		}
	}
	formula := func(b book) error { return b.SetCellFormula(sheet, "C3", "B2+1") }
	second := func(b book) error {
		_, _ = b.NewSheet("Other")
		return b.SetSheetCol("Other", "A1",
			&[]any{"c", time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)})
	}
	for _, c := range []struct {
		edit         func(book) error
		option, want string
	}{
		{set(7), "", "[{a text} {b bigint}] [[0041 7] [1.125 46054]] []"},
		{set(1.125), "decimal=,", "{b numeric}] [[0041 1.125] [1.125 46054]] []"},
		{set(0.30000000000000004), "", "[0041 0.3]"},
		{set(5.6599999999998545), "", "such as 5.65999999999985, which may have a floating-point"},
		{set(1234567.10000001), "", "use round(x, 2)"},
		{set(0.10000000000002274), "", "use round(x, 2)"},
		{set(5.6599999999998545), "numeric=b", "[[0041 5.65999999999985] [1.125 46054]] []"},
		{set(1.00000001), "", "[[0041 1.00000001] [1.125 46054]] []"},
		{set("24.10"), "", `has text cells such as "24.10", and is read as numbers`},
		{set("24.10"), "text=b", "[[0041 24.10] [1.125 46054]] []"},
		{set(nil), "", "[[0041 ] [1.125 46054]] []"},
		{set(true), "", "[0041 TRUE]"},
		{set(1234567890123450000), "", "only the first 15 digits"},
		{format(`dd\.mm\.yy`), "", "{b date}] [[0041 2026-01-02] [1.125 2026-02-01]] []"},
		{format(`[Red]0 "days"`), "", "{b bigint}"},
		{format(`[h]:mm`), "", "{b bigint}"},
		{formula, "", "cell C3 has a formula without a stored result"},
		{formula, "omit=3", "[[0041 46024]]"},
		{func(b book) error { return b.MergeCell(sheet, "B2", "B3") }, "", "cell B2 is merged"},
		{second, "", "choose one with the option sheet"},
		{second, "sheet=other", "[{c timestamp}] [[2026-01-02 03:04:05]] []"},
	} {
		b := excelize.NewFile()
		var o TableOptions
		err := errors.Join(b.SetSheetCol(sheet, "A1", &[]any{"a", "0041", 1.125}),
			b.SetSheetCol(sheet, "B1", &[]any{"b", 46024, 46054}), c.edit(b))
		if name, value, given := strings.Cut(c.option, "="); given {
			err = errors.Join(err, o.Set(name, value))
		}
		var data bytes.Buffer
		if err := errors.Join(err, b.Write(&data), b.Close()); err != nil {
			t.Fatal(err)
		}
		table, err := ReadTable(t.Context(), data.Bytes(), o)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(table.Columns, table.Rows, table.Warnings)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("got  %q\nwant %q", got, c.want)
		}
	}
}
