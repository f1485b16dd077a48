package exporter

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"

	"github.com/xuri/excelize/v2"

	"juno"
)

// exactDigits is how many significant digits a spreadsheet keeps of a number.
const exactDigits = 15

// cellBytes is the XML around the value of a cell. compression is the least factor by which the XML
// of ordinary rows shrinks in the file.
const cellBytes, compression = 50, 4

// The number formats of cells.
const (
	textFormat = "@"
	dateFormat = "yyyy-mm-dd"
	timeFormat = "yyyy-mm-dd hh:mm:ss.000"
)

// Workbook writes rows to as many sheets as they need. name is the name of the first sheet, and
// styles has the id of the style for each number format.
type Workbook struct {
	file    *excelize.File
	name    string
	columns []juno.Column
	rowsMax int // the most rows of a sheet, including its header
	styles  map[string]int

	// sheet is the current sheet, sheets counts the sheets, and line counts the rows of the current
	// one.
	sheet        *excelize.StreamWriter
	sheets, line int

	cells []any // of the row that is being added
	bytes int   // the estimated size of the sheets as XML
}

// WriteXLSX writes rows as a workbook. Numbers, times and the dates in a column named "date" are
// typed cells. Text is never a formula or a number, and an integer or an exact amount that a
// spreadsheet would round is text.
func WriteXLSX(w io.Writer, name string, rows juno.Rows) error {
	return writeXLSX(w, name, rows, excelize.TotalRows)
}

func writeXLSX(w io.Writer, name string, rows juno.Rows, rowsMax int) (err error) {
	b, err := NewWorkbook(name, rows.Columns())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	b.rowsMax = rowsMax
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if err := b.Add(row); err != nil {
			return err
		}
	}
	if err := rows.Err(); err != nil {
		return err
	}
	return b.Write(w)
}

// NewWorkbook begins a workbook as WriteXLSX writes it. The caller must close it.
func NewWorkbook(name string, columns []juno.Column) (*Workbook, error) {
	b := &Workbook{
		file: excelize.NewFile(), name: name, columns: columns, rowsMax: excelize.TotalRows,
		styles: map[string]int{},
	}
	if err := b.nextSheet(); err != nil {
		return nil, errors.Join(err, b.Close())
	}
	return b, nil
}

// Add appends a row, which may have more cells than there are columns.
func (b *Workbook) Add(row []juno.Value) error {
	if b.line == b.rowsMax {
		if err := b.nextSheet(); err != nil {
			return err
		}
	}
	b.cells = b.cells[:0]
	for i, v := range row {
		var column juno.Column
		if i < len(b.columns) {
			column = b.columns[i]
		}
		cell, err := b.cell(column, v)
		if err != nil {
			return fmt.Errorf("row %d, column %s: %w", b.line+1, column.Name, err)
		}
		b.cells, b.bytes = append(b.cells, cell), b.bytes+cellBytes+len(v.Text)
	}
	return b.add(b.cells)
}

// MemoryBytes estimates the memory that the workbook needs until it is closed. The library keeps
// one chunk of a sheet in a buffer that grows by doubling, and the rest in a temporary file. Write
// compresses the whole file in memory.
func (b *Workbook) MemoryBytes() int {
	return 2*min(b.bytes, excelize.StreamChunkSize) + b.bytes/compression
}

// Write completes the workbook, and writes its file.
func (b *Workbook) Write(w io.Writer) error {
	if err := b.sheet.Flush(); err != nil {
		return err
	}
	return b.file.Write(w)
}

// Close removes the workbook's temporary files.
func (b *Workbook) Close() error { return b.file.Close() }

// nextSheet ends the current sheet and begins another with the header. Further sheets are named
// "NAME 2" and so on.
func (b *Workbook) nextSheet() (err error) {
	name := b.name
	if b.sheets++; b.sheets == 1 {
		err = b.file.SetSheetName(b.file.GetSheetName(0), name)
	} else if name = fmt.Sprintf("%s %d", name, b.sheets); b.sheet != nil {
		_, err = b.file.NewSheet(name)
		err = errors.Join(err, b.sheet.Flush())
	}
	if err != nil {
		return err
	}
	if b.sheet, err = b.file.NewStreamWriter(name); err != nil {
		return err
	}
	const width = 22 // a narrower column shows a time as ###
	err = errors.Join(b.sheet.SetColWidth(1, len(b.columns), width), b.sheet.SetPanes(
		&excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}))
	header := make([]any, len(b.columns))
	for i, c := range b.columns {
		header[i] = c.Name
	}
	b.line = 0
	return errors.Join(err, b.add(header))
}

func (b *Workbook) add(cells []any) error {
	b.line++
	return b.sheet.SetRow("A"+strconv.Itoa(b.line), cells)
}

// cell returns a value as a typed cell, or as text if a spreadsheet could not hold it exactly in
// its type.
func (b *Workbook) cell(c juno.Column, v juno.Value) (any, error) {
	text := v.Plain()
	switch {
	case v.Kind == juno.Null:
		return nil, nil
	case c.Kind == juno.Boolean:
		return v.Integer != 0, nil
	case v.Kind == juno.Float:
		return v.Float, nil
	case v.Kind == juno.Integer || v.Kind == juno.Exact:
		digits := strings.Trim(strings.Replace(text, ".", "", 1), "-0")
		if x, err := strconv.ParseFloat(text, 64); err == nil && len(digits) <= exactDigits {
			format := "0"
			if _, fraction, ok := strings.Cut(text, "."); ok {
				// A spreadsheet's format has at most 30 decimal places.
				format = "0." + strings.Repeat("0", min(len(fraction), 30))
			}
			return b.styled(x, format)
		}
	case c.Kind == juno.Instant:
		if t, err := time.Parse(time.RFC3339, text); err == nil {
			return b.styled(t, timeFormat)
		}
	case strings.EqualFold(c.Name, "date") || strings.HasSuffix(c.Name, " on"): // "Cleared on"
		// An earlier date stays text. Spreadsheets have no days before 1900, and wrongly count a 29
		// February 1900.
		if t, err := time.Parse(time.DateOnly, text); err == nil && text >= "1900-03-01" {
			return b.styled(t, dateFormat)
		}
	}
	// A spreadsheet counts characters in UTF-16, which never takes more units than UTF-8 takes
	// bytes.
	if len(text) > excelize.TotalCellChars &&
		len(utf16.Encode([]rune(text))) > excelize.TotalCellChars {
		return nil, fmt.Errorf("a cell holds at most %d characters: export as csv",
			excelize.TotalCellChars)
	}
	return b.styled(strings.Map(controlPicture, text), textFormat)
}

// controlPicture replaces a control character, which XML cannot hold, by its picture: ESC by ␛.
func controlPicture(r rune) rune {
	if r < ' ' && r != '\t' && r != '\n' && r != '\r' {
		return '␀' + r
	}
	return r
}

// styled returns a cell with a number format, and creates the style at its first use.
func (b *Workbook) styled(value any, format string) (_ any, err error) {
	style, ok := b.styles[format]
	if !ok {
		style, err = b.file.NewStyle(&excelize.Style{CustomNumFmt: &format})
		b.styles[format] = style
	}
	return excelize.Cell{StyleID: style, Value: value}, err
}
