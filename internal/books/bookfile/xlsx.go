package bookfile

import (
	"errors"
	"fmt"
	"io"
	"math"
	"math/big"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// readWorkbook fills the spool from one sheet of an xlsx workbook. The library excelize reads the
// cells, from a temporary copy that has only the parts that are needed to read them
// (copyCellParts).
func (f *File) readWorkbook(data *io.SectionReader) (err error) {
	dir, err := os.MkdirTemp("", "juno-import-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	path := filepath.Join(dir, "cells.xlsx")
	parts, err := copyCellParts(data, path)
	if err != nil {
		return err
	}
	book, err := excelize.OpenFile(path, excelize.Options{
		UnzipSizeLimit: fileBytesMax, UnzipXMLSizeLimit: 128 << 10, TmpDir: dir,
	})
	if book != nil {
		defer book.Close()
	}
	if err != nil {
		return damaged(err)
	}
	properties, err := book.GetWorkbookProps()
	if err != nil {
		return damaged(err)
	}
	f.since1904 = properties.Date1904 != nil && *properties.Date1904
	w := workbook{File: book, parts: parts, inSQL: f.options.inSQL, since1904: f.since1904}
	if w.inSQL {
		if w.dateStyles, err = parts.dateStyles(); err != nil {
			return err
		}
	}
	sheet, err := f.chooseSheet(w)
	if err != nil {
		return err
	}
	f.format = fmt.Sprintf("workbook, sheet %q", sheet)
	f.cells, err = w.each(sheet, func(line int, cells []string) (bool, error) {
		return true, f.rows.add(line, cells)
	})
	return err
}

func damaged(err error) error { return fmt.Errorf("the workbook is damaged: %w", err) }

// workbook is an open xlsx file.
type workbook struct {
	*excelize.File
	parts *cellParts

	// These fields are for a table that read_csv reads in SQL (inSQL), whose dates must be
	// recognized by their styles; see tableCell. since1904 says that the workbook counts its days
	// from 1904, and not from 1900.
	inSQL, since1904 bool
	dateStyles       map[string]bool
}

// chooseSheet returns the sheet that the option names, or else the only visible sheet with a known
// header. If none has such a header, or if the workbook is read in SQL, it returns the only visible
// sheet that is not empty.
func (f *File) chooseSheet(w workbook) (string, error) {
	all := w.GetSheetList()
	if len(all) > sheetsMax {
		return "", fmt.Errorf("a workbook has at most %d sheets", sheetsMax)
	}
	// filled lists the visible sheets with any cells, and tables the ones with a known header.
	var filled, tables []string
	for _, name := range all {
		if f.options.sheet != "" {
			if strings.EqualFold(name, f.options.sheet) {
				return name, nil
			}
			continue
		}
		if visible, _ := w.GetSheetVisible(name); !visible || w.parts.sheets[name] == nil {
			continue
		}
		rows, header := 0, false
		_, err := w.each(name, func(_ int, cells []string) (bool, error) {
			if cells = cleanRow(cells); len(cells) > 0 {
				rows, header = rows+1, f.headerScore(cells) > 0
			}
			return !header && rows < headRowsMax, nil
		})
		if err != nil {
			return "", err
		}
		if rows > 0 {
			filled = append(filled, name)
		}
		if header {
			tables = append(tables, name)
		}
	}
	if len(tables) == 0 || w.inSQL { // any columns are a table for SQL
		tables = filled
	}
	switch {
	case f.options.sheet != "":
		return "", fmt.Errorf("%s %q: the workbook has the sheets %q",
			f.options.spell("sheet", ""), f.options.sheet, all)
	case len(tables) == 0:
		return "", errEmpty
	case len(tables) > 1:
		return "", fmt.Errorf("the sheets %q all hold tables: choose one with %s", tables,
			f.options.spell("sheet", ""))
	}
	return tables[0], nil
}

// each calls visit with the rows of a sheet until visit returns false. Cells that are numbers get
// the prefix typedMark, except where tableCell removes it for SQL, and formulas without a stored
// result are empty. It returns what the scan of the sheet has found, such as the types of the
// cells.
func (w workbook) each(
	sheet string, visit func(line int, cells []string) (bool, error),
) (*sheetCells, error) {
	part := w.parts.sheets[sheet]
	if part == nil {
		return nil, fmt.Errorf("sheet %q has no cells", sheet)
	}
	scan, err := scanPart(part, "row", rowBytesMax, w.dateStyles)
	if err != nil {
		return nil, fmt.Errorf("sheet %q: %w", sheet, err)
	}
	if w.parts.stale {
		scan.distrustPlaceholders()
	}
	rows, err := w.Rows(sheet)
	if err != nil {
		return nil, damaged(err)
	}
	defer rows.Close()
	// Rows ends silently at malformed XML, so the scan says how many rows there are.
	for line, more := 1, true; more && line <= scan.lines; line++ {
		if !rows.Next() {
			return nil, damaged(fmt.Errorf("sheet %q: row %d cannot be read", sheet, line))
		}
		cells, err := rows.Columns(excelize.Options{RawCellValue: true})
		if err != nil {
			return nil, damaged(err)
		}
		for i, cell := range cells {
			cells[i] = cellText(cell, scan.cells.numeric.has(line, i))
			if scan.cells.uncomputed.has(line, i) {
				cells[i] = ""
			} else if w.inSQL {
				cells[i] = w.tableCell(cells[i], &scan.cells, line, i)
			}
		}
		if more, err = visit(line, cells); err != nil {
			return nil, err
		}
	}
	return &scan.cells, nil
}

var cellControls = strings.NewReplacer("\x00", "", "\r\n", "\n", "\r", "\n")

// roundedCentsMin is the smallest number whose cents are not among its first 15 digits.
const roundedCentsMin = 1e13

// cellText returns a cell as the spool holds it. A number is rounded to the 15 digits that a
// spreadsheet shows, as the rest is the error of binary floating point. A number from
// roundedCentsMin on keeps all its digits, unless they are just the binary form of a round number,
// as in 9.9999999999999992E+22.
func cellText(cell string, numeric bool) string {
	if !numeric {
		return cellControls.Replace(cell)
	}
	x, err := strconv.ParseFloat(cell, 64)
	if err != nil {
		return cellControls.Replace(cell)
	}
	rounded := roundedText(x)
	round, _ := strconv.ParseFloat(rounded, 64)
	// From 1e15 on, a float64 may not hold every digit, so the digits are taken from the stored
	// text.
	if math.Abs(x) >= 1e15 && !strings.EqualFold(cell, strconv.FormatFloat(round, 'E', 16, 64)) {
		if exact, ok := new(big.Rat).SetString(cell); ok {
			places, _ := exact.FloatPrec()
			return typedMark + exact.FloatString(places)
		}
	}
	if math.Abs(x) >= roundedCentsMin && round != x {
		return typedMark + strconv.FormatFloat(x, 'f', -1, 64)
	}
	return typedMark + rounded
}
