package bookfile

import (
	"archive/zip"
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strconv"

	"github.com/xuri/excelize/v2"
)

// columnSet has a bit for each column.
type columnSet [columnsMax / 64]uint64

func (s *columnSet) has(i int) bool { return i < columnsMax && s[i/64]>>(i%64)&1 != 0 }

func (s *columnSet) add(i int) { s[i/64] |= 1 << (i % 64) }

// partScan walks over the XML tags of a worksheet, or of the shared strings, which are the
// workbook's table of texts. It does what the row iterator of excelize does not: it bounds the
// memory that one row or string can take, notices a part that is cut off, and reports the types of
// the cells, their formulas and the merged ranges.
type partScan struct {
	item     string // the element that repeats: row or si
	items    int
	size     int // bytes since the last item began
	depth    int
	finished bool // the end of the cells (sheetData) was reached

	line, column, values int    // the current line and column, from 1, and the row's values so far
	kind                 string // the type of the current cell, its attribute t
	dated                bool   // its style is one of dateStyles
	dateStyles           map[string]bool

	cells        sheetCells
	lines        int             // the last line with a value
	formulaEnd   [columnsMax]int // the last line of each column that a formula is known to fill
	placeholders cellSet         // formulas whose result is zero or the empty text
	computed     columnSet       // columns where a formula gives a nonzero number
	computedText columnSet       // columns where a formula gives another type, such as text
}

// scanPart checks a part and returns what it has found. item is the element that repeats, "row" in
// a worksheet and "si" in the shared strings, and itemBytesMax bounds the size of one.
func scanPart(
	part *zip.File, item string, itemBytesMax int, dateStyles map[string]bool,
) (*partScan, error) {
	r, err := part.Open()
	if err != nil {
		return nil, damaged(err)
	}
	defer r.Close()
	s := partScan{item: item, dateStyles: dateStyles}
	in := bufio.NewReaderSize(r, 2*cellBytesMax)
	_, err = in.ReadSlice('<')
	for err == nil {
		var piece []byte // a tag and the text after it
		piece, err = in.ReadSlice('<')
		if s.size += len(piece); s.size > itemBytesMax && !s.finished {
			err = bufio.ErrBufferFull
		} else if err == nil || err == io.EOF {
			if err := s.tag(piece); err != nil {
				return nil, err
			}
		}
	}
	switch {
	case err == bufio.ErrBufferFull:
		return nil, fmt.Errorf("%s %d: a cell has at most %d KiB, and a row %d MiB",
			map[string]string{"row": "row", "si": "shared string"}[item], max(s.line, 1),
			cellBytesMax>>10, rowBytesMax>>20)
	case err != io.EOF:
		return nil, damaged(err)
	case s.depth != 0:
		return nil, damaged(fmt.Errorf("part %q is cut off", part.Name))
	}
	return &s, nil
}

// tag handles one XML tag; piece begins after its "<". In a worksheet, the element c is a cell, f
// its formula, v its value and "is" an inline string.
func (s *partScan) tag(piece []byte) error {
	end := tagEnd(piece)
	if end <= 0 || piece[0] == '?' || piece[0] == '!' {
		return nil
	}
	tag := piece[:end]
	name := bytes.TrimPrefix(tag, []byte("/"))
	if at := bytes.IndexAny(name, " \t\r\n/"); at >= 0 {
		name = name[:at]
	}
	// Drop the prefix of a namespace, as in x:row.
	name = name[bytes.IndexByte(name, ':')+1:]
	if tag[0] == '/' {
		s.depth--
		s.finished = s.finished || s.item == "row" && string(name) == "sheetData"
		return nil
	}
	if tag[end-1] != '/' {
		if s.depth++; s.depth > depthMax {
			return fmt.Errorf("the XML of a workbook is nested at most %d deep", depthMax)
		}
	}
	switch {
	// Merged ranges are listed after the cells, and nothing else there matters.
	case s.finished && string(name) == "mergeCell":
		return s.merge(tag)
	case s.finished:
	case string(name) == s.item:
		return s.beginItem(tag)
	// The remaining cases are about the cells of a worksheet. The attribute r is a cell's name,
	// such as B7, t is its type and s its style.
	case s.item != "row":
	case string(name) == "c":
		s.column++
		if ref := attribute(tag, "r"); ref != nil {
			s.column, _, _ = excelize.CellNameToCoordinates(string(ref))
		}
		s.kind = string(attribute(tag, "t"))
		s.dated = s.dateStyles != nil && s.dateStyles[string(attribute(tag, "s"))]
	case string(name) == "f":
		return s.formula(tag)
	case string(name) == "v" || string(name) == "is":
		s.result(string(name), bytes.Trim(piece[end+1:], " \t\r\n<"))
		return s.value()
	}
	return nil
}

// formula notes the cells that a formula fills. They are uncomputed until their results are found.
// An array formula is written only in the first cell of its range, and the others may be left out.
func (s *partScan) formula(tag []byte) error {
	if !s.inTable() {
		return nil
	}
	bottom, right := s.line, s.column-1
	kind, ref := string(attribute(tag, "t")), attribute(tag, "ref")
	if ref != nil && (kind == "array" || kind == "dataTable") {
		area, err := parseRange(string(ref))
		if err != nil {
			return damaged(fmt.Errorf("array formula: %w", err))
		}
		bottom, right = max(bottom, int(area.bottom)), max(right, int(area.right))
	}
	for column := s.column - 1; column <= min(right, columnsMax-1); column++ {
		for line := max(s.line, s.formulaEnd[column]+1); line <= bottom; line++ {
			s.cells.uncomputed.add(line, column)
			s.formulaEnd[column] = line
		}
	}
	return nil
}

// result notes the value of a cell that a formula fills. Programs that do not evaluate formulas
// write no value, or an empty one. So an empty value counts as a result only if its type is "str",
// a formula's text.
func (s *partScan) result(element string, text []byte) {
	empty := element == "v" && len(text) == 0
	if !s.inTable() || !s.cells.uncomputed.has(s.line, s.column-1) || empty && s.kind != "str" {
		return
	}
	s.cells.uncomputed.remove(s.line, s.column-1)
	x, err := strconv.ParseFloat(string(text), 64)
	switch {
	case empty || err == nil && x == 0 && s.kind != "s": // a shared string's value is its index
		s.placeholders.add(s.line, s.column-1)
	case s.kind == "" || s.kind == "n":
		s.computed.add(s.column - 1)
	default:
		s.computedText.add(s.column - 1)
	}
}

// inTable reports whether the current cell is within the columns that a table can have.
func (s *partScan) inTable() bool { return s.line >= 1 && s.column >= 1 && s.column <= columnsMax }

// distrustPlaceholders marks the formulas of a column as uncomputed if all their results are zero
// or empty. Programs write such results when they leave the computation to the program that opens
// the workbook. A computed text, such as the label of a total, says nothing about the numbers in
// its column.
func (s *partScan) distrustPlaceholders() {
	for line := 1; line <= len(s.placeholders); line++ {
		for column := range columnsMax {
			if s.placeholders.has(line, column) && !s.computed.has(column) &&
				(s.cells.numeric.has(line, column) || !s.computedText.has(column)) {
				s.cells.uncomputed.add(line, column)
			}
		}
	}
}

func (s *partScan) merge(tag []byte) error {
	m, err := parseRange(string(attribute(tag, "ref")))
	switch {
	case err != nil:
		return damaged(fmt.Errorf("merged cells: %w", err))
	case len(s.cells.merges) == mergesMax:
		return fmt.Errorf("a sheet has at most %d ranges of merged cells", mergesMax)
	}
	s.cells.merges = append(s.cells.merges, m)
	return nil
}

// beginItem starts a row or a shared string. A row without the attribute r follows the previous
// one.
func (s *partScan) beginItem(tag []byte) error {
	s.items++
	s.size, s.column, s.values = 0, 0, 0
	before := s.line
	if s.line++; s.item != "row" {
		if s.items > stringsMax {
			return fmt.Errorf("a workbook has at most %d distinct texts", stringsMax)
		}
		return nil
	}
	if ref := attribute(tag, "r"); ref != nil {
		s.line, _ = strconv.Atoi(string(ref))
	}
	if s.line <= before || s.line > excelize.TotalRows {
		return damaged(fmt.Errorf("row %d follows row %d; a sheet has at most %d rows",
			s.line, before, excelize.TotalRows))
	}
	return nil
}

// value records that the current cell has a value, and its type: "n" or none for a number, "b" for
// a boolean and "e" for an error.
func (s *partScan) value() error {
	if s.line < 1 || s.column < 1 {
		return damaged(errors.New("a value is in no cell"))
	}
	if s.values++; s.column > columnsMax || s.values > columnsMax {
		return tooWide(s.line)
	}
	s.lines = s.line
	switch s.kind {
	case "", "n":
		s.cells.numeric.add(s.line, s.column-1)
		if s.dated {
			s.cells.dated.add(s.line, s.column-1)
		}
	case "b":
		s.cells.boolean.add(s.line, s.column-1)
	case "e":
		s.cells.failed.add(s.line, s.column-1)
	}
	return nil
}

// tagEnd returns the offset of the first > outside quotation marks, or -1.
func tagEnd(piece []byte) int {
	var quote byte
	for i, c := range piece {
		switch {
		case c == quote:
			quote = 0
		case quote != 0:
		case c == '"' || c == '\'':
			quote = c
		case c == '>':
			return i
		}
	}
	return -1
}

// attribute returns the value of a tag's attribute, or nil.
func attribute(tag []byte, name string) []byte {
	for {
		before, after, ok := bytes.Cut(tag, []byte("="))
		if after = bytes.TrimSpace(after); !ok || len(after) == 0 {
			return nil
		}
		value, rest, _ := bytes.Cut(after[1:], after[:1])
		before = bytes.TrimSpace(before)
		if string(before[bytes.LastIndexAny(before, " \t\r\n")+1:]) == name {
			return value
		}
		tag = rest
	}
}
