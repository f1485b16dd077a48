package bookfile

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"juno/internal/test/testenv"
)

// sheetOf returns a workbook whose sheet is written as lines of cells between bars. A line
// "merge A1:B2" merges cells, and a line "recalculate" asks for that when the workbook is opened.
func sheetOf(t *testing.T, text string) []byte {
	t.Helper()
	var rows, merges, calculation string
	n := 0
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if ref, ok := strings.CutPrefix(line, "merge "); ok {
			merges += fmt.Sprintf(`<mergeCell ref=%q/>`, ref)
		} else if line == "recalculate" {
			calculation = ` fullCalcOnLoad="1"`
		} else {
			n++
			rows += fmt.Sprintf(`<row r="%d">`, n)
			for i, cell := range strings.Split(line, "|") {
				content := cellOf(strings.TrimSpace(cell))
				rows += fmt.Sprintf(`<c r=%q%s</c>`, cellName(n, i), content)
			}
			rows += "</row>"
		}
	}
	data := workbookOf(t, map[string][][]any{"Sheet1": {{"x"}}})
	data = edited(t, data, "xl/workbook.xml", func(s string) string {
		return strings.Replace(s, "<calcPr", "<calcPr"+calculation, 1)
	})
	return edited(t, data, "xl/worksheets/sheet1.xml", func(string) string {
		return "<worksheet><sheetData>" + rows + "</sheetData><mergeCells>" + merges +
			"</mergeCells></worksheet>"
	})
}

// cellOf returns the type and the content of a cell: a number, a text, TRUE, an error, a formula
// with its result (=3, or ="" for the empty text), or one of three forms without a result.
// A range in braces before a formula makes it an array formula, and an apostrophe makes a text.
func cellOf(cell string) string {
	if ref, formula, ok := strings.Cut(cell, "}"); ok {
		return strings.Replace(cellOf(formula), "<f>", `<f t="array" ref="`+ref[1:]+`">`, 1)
	}
	_, notNumber := strconv.ParseFloat(strings.TrimPrefix(cell, "="), 64)
	switch {
	case cell == "":
		return ">"
	case cell == "=":
		return "><f>A1</f>"
	case cell == "=v":
		return "><f>A1</f><v/>"
	case cell == "=str":
		return ` t="str"><f t="shared" si="0"/>`
	case strings.HasPrefix(cell, `="`):
		return ` t="str"><f>A1</f><v>` + strings.Trim(cell, `="`) + "</v>"
	case cell == "TRUE":
		return ` t="b"><v>1</v>`
	case cell[0] == '#':
		return ` t="e"><f>A1</f><v>` + cell + "</v>"
	case cell[0] == '=':
		return "><f>A1</f><v>" + cell[1:] + "</v>"
	case notNumber == nil:
		return "><v>" + cell + "</v>"
	}
	return ` t="inlineStr"><is><t>` + strings.TrimPrefix(cell, "'") + "</t></is>"
}

// TestWorkbookCells reads the sheets of testdata/cells.txt. The first line of each has the options.
func TestWorkbookCells(t *testing.T) {
	testenv.Slow(t)
	datadriven.RunTest(t, "testdata/cells.txt", func(t *testing.T, d *datadriven.TestData) string {
		options, text, _ := strings.Cut(d.Input, "\n")
		got := describe(t, sheetOf(t, text), options)
		if refused := strings.HasPrefix(got, "refused"); refused != (d.Cmd == "refuse") {
			t.Errorf("%s: %s", d.Pos, got)
		}
		return got
	})
}

// A workbook is refused, or has the entries of the CSV file with the same digits.
func TestIntegersAreNotRounded(t *testing.T) {
	testenv.Slow(t)
	const options = "account bank; currency USD"
	random := rand.New(rand.NewPCG(1, 2))
	columns := []string{"ID", "Reference", "Memo", "Payee", "Note", "Type", "Code", "Fee"}
	for range 80 {
		digits := strconv.Itoa(1 + random.IntN(9))
		for n := 13 + random.IntN(8); len(digits) < n; {
			digits += strconv.Itoa(random.IntN(10))
		}
		sign := []string{"", "-"}[random.IntN(2)]
		cell := []string{
			sign + digits, sign + digits + ".0", "'" + sign + digits,
			fmt.Sprintf("%s%s.%sE+%d", sign, digits[:1], digits[1:], len(digits)-1),
		}[random.IntN(4)]
		table := "Date|Amount|" + columns[random.IntN(len(columns))] + "\n2026-01-05|10|"
		got := describe(t, sheetOf(t, table+cell), options)
		want := describe(t, []byte(strings.ReplaceAll(table, "|", ",")+sign+digits+"\n"), options)
		refusable := len(digits) > 15 && cell[0] != '\''
		if got != want && !(refusable && strings.Contains(got, "cell C2 holds a number")) {
			t.Errorf("%s%s:\ngot  %s\nwant %s", table, cell, got, want)
		}
	}
}

func TestCentsAreNotRounded(t *testing.T) {
	const options = "account bank; currency USD"
	for cell, want := range map[string]string{
		"12345678901234.56":   "cell B2 holds a number",
		"-123456789012345.5":  "cell B2 holds a number",
		"12345678901234.5":    "12345678901234.5",
		"1234567890123.4502":  "1234567890123.45",
		"0.30000000000000004": "0.3",
	} {
		got := describe(t, sheetOf(t, "Date|Amount\n2026-01-05|"+cell), options)
		if !strings.Contains(got, want+" ") {
			t.Errorf("%s: got %s, want %s", cell, got, want)
		}
	}
}
