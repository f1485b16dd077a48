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

// partScan walks over the tags of a worksheet or of the shared strings. It does what the row
// iterator of excelize does not: it bounds what one row or string can take of memory, notices a
// part that is cut off, and tells numbers from text that looks like a number.
type partScan struct {
	item     string // the element that repeats: row or si
	items    int
	size     int // bytes since the last item began
	depth    int
	finished bool // with the cells

	line, column, values int
	isNumber             bool
	numeric              []columnSet // by row, up to the last one with a value
}

// scanPart checks a part and returns, for each row, the columns that hold numbers.
func scanPart(part *zip.File, item string, itemBytesMax int) ([]columnSet, error) {
	r, err := part.Open()
	if err != nil {
		return nil, damaged(err)
	}
	defer r.Close()
	s := partScan{item: item}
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
	return s.numeric, nil
}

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
	case s.finished:
	case string(name) == s.item:
		return s.beginItem(tag)
	case s.item != "row":
	case string(name) == "c":
		s.column++
		if ref := attribute(tag, "r"); ref != nil {
			s.column, _, _ = excelize.CellNameToCoordinates(string(ref))
		}
		kind := attribute(tag, "t")
		s.isNumber = kind == nil || string(kind) == "n"
	case string(name) == "v" || string(name) == "is":
		return s.value()
	}
	return nil
}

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

func (s *partScan) value() error {
	if s.line < 1 || s.column < 1 {
		return damaged(errors.New("a value is in no cell"))
	}
	if s.values++; s.column > columnsMax || s.values > columnsMax {
		return tooWide(s.line)
	}
	for len(s.numeric) < s.line {
		s.numeric = append(s.numeric, columnSet{})
	}
	if i := s.column - 1; s.isNumber {
		s.numeric[s.line-1][i/64] |= 1 << (i % 64)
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
