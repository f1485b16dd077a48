package bookfile

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
)

func workbookOf(t testing.TB, sheets map[string][][]any) []byte {
	t.Helper()
	book := excelize.NewFile()
	defer book.Close()
	for _, name := range slices.Sorted(maps.Keys(sheets)) {
		_, err := book.NewSheet(name)
		for i := 0; err == nil && i < len(sheets[name]); i++ {
			err = book.SetSheetRow(name, fmt.Sprintf("A%d", i+1), &sheets[name][i])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	data, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	return data.Bytes()
}

// edited returns a workbook with one part changed.
func edited(t *testing.T, data []byte, name string, edit func(string) string) []byte {
	t.Helper()
	in, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	out := zip.NewWriter(&b)
	for _, part := range in.File {
		r, _ := part.Open()
		text, _ := io.ReadAll(r)
		if part.Name == name {
			text = []byte(edit(string(text)))
		}
		w, _ := out.Create(part.Name)
		_, _ = w.Write(text)
	}
	if err := out.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestWorkbookCellsKeepTheirTypes(t *testing.T) {
	tenth := 0.1
	table := [][]any{
		{"Kontoauszug"},
		{},
		{nil, "Datum", "Text", "Betrag (€)"},
		{nil, time.Date(2026, 3, 4, 23, 30, 0, 0, time.UTC), "007", 1.234},
		{nil, "05.03.2026", "=1+1", "1.234"},
		{nil, 46087, 12, tenth + 0.2},
		{nil, "07.03.2026", "Komma", "-0,5"},
		{nil, "Summe", nil, 1235.034},
	}
	const want = `2026-03-04 "007"; a 1.234 EUR; suspense -1.234 EUR
2026-03-05 "=1+1"; a 1234 EUR; suspense -1234 EUR
2026-03-06 "12"; a 0.3 EUR; suspense -0.3 EUR
2026-03-07 "Komma"; a -0.5 EUR; suspense 0.5 EUR
`
	one := workbookOf(t, map[string][][]any{"About": {{"Exported by", "us"}}, "March": table})
	if got := describe(t, one, "account a"); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	two := workbookOf(t, map[string][][]any{"April": table[:4], "March": table})
	if got := describe(t, two, "account a"); !strings.Contains(got, "choose one with --sheet") {
		t.Error(got)
	}
	if got := describe(t, two, "account a; sheet march"); got != want {
		t.Error(got)
	}
	mac := edited(t, one, "xl/workbook.xml", func(s string) string {
		return strings.Replace(s, "<workbookPr", `<workbookPr date1904="true"`, 1)
	})
	if got := describe(t, mac, "account a"); !strings.Contains(got, `2030-03-05 "007"`) {
		t.Error(got)
	}
}

func TestWorkbookLimits(t *testing.T) {
	data := workbookOf(t, map[string][][]any{"Sheet1": {{"Date", "Amount"}, {46000, 1.5}}})
	const sheet = "xl/worksheets/sheet1.xml"
	rows := func(more string) []byte {
		return edited(t, data, sheet, func(s string) string {
			return strings.Replace(s, "</sheetData>", more+"</sheetData>", 1)
		})
	}
	long := strings.Repeat("x", 3*cellBytesMax)
	for want, data := range map[string][]byte{
		"times its size":     rows(strings.Repeat("<row/>", 1<<20)),
		"row 3: a cell has":  rows(`<row><c t="str"><v>` + long + `</v></c></row>`),
		"at most 256 column": rows(`<row r="3"><c r="XFD3"><v>1</v></c></row>`),
		"1048576 rows":       rows(`<row r="2000000000"><c><v>1</v></c></row>`),
		"nested":             rows(strings.Repeat("<row>", 100)),
		"cannot be read":     rows(`<row r="3"></bad><row r="4"><c><v>1</v></c></row>`),
		"cut off": edited(t, data, sheet, func(s string) string {
			return s[:len(s)-40]
		}),
		"damaged": data[:len(data)/2],
		"shared string": edited(t, data, "xl/sharedStrings.xml", func(s string) string {
			return strings.Replace(s, "Amount", long, 1)
		}),
	} {
		if got := describe(t, data, bank+"; currency USD"); !strings.Contains(got, want) {
			t.Errorf("%.200s, want %s", got, want)
		}
	}
}
