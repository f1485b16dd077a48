package bookfile

import (
	"archive/zip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// boundary is a limit, and a part of the error for one more.
type boundary struct {
	limit int
	want  string
	try   func(n int) error
}

func checkBoundaries(t *testing.T, all []boundary) {
	t.Helper()
	for _, b := range all {
		at, above := b.try(b.limit), b.try(b.limit+1)
		if at != nil || above == nil || !strings.Contains(above.Error(), b.want) {
			t.Errorf("%q: at %d: %.200v; above: %.200v", b.want, b.limit, at, above)
		}
	}
}

// unreadable is a file that fails as soon as it is read, which is after its size is checked.
type unreadable struct{ read *bool }

func (u unreadable) ReadAt([]byte, int64) (int, error) {
	*u.read = true
	return 0, io.ErrUnexpectedEOF
}

// ofSize returns the error of a file of n bytes if it is refused without being read.
func ofSize(n int, open func(*io.SectionReader) error) error {
	read := false
	if err := open(io.NewSectionReader(unreadable{&read}, 0, int64(n))); !read {
		return err
	}
	return nil
}

func TestTextBoundaries(t *testing.T) {
	add := func(s spool, cells ...string) error { return s.add(1, cells) }
	checkBoundaries(t, []boundary{
		{1 << 30, "at most 1 GiB", func(n int) error { return ofSize(n, new(File).decode) }},
		{5_000_000, "5000000 rows", func(n int) error {
			return add(spool{ends: make([]uint32, n, n+1)}, "x") // with the header
		}},
		{256, "256 columns", func(n int) error {
			return add(spool{}, slices.Repeat([]string{"x"}, n)...)
		}},
		{64 << 10, "a cell has", func(n int) error {
			text := "date,amount,memo\n2026-03-14,1," + strings.Repeat("x", n) + "\n"
			_, _, err := entriesOf([]byte(text), optionsOf(t, bank+"; currency USD"))
			return err
		}},
		{1 << 20, "a row has at most 1 MiB", func(n int) error {
			cells := slices.Repeat([]string{strings.Repeat("x", 4096)}, 255)
			return add(spool{}, append(cells, strings.Repeat("x", n-255*4096))...)
		}},
		{1 << 20, "a rules file", func(n int) error {
			path := filepath.Join(t.TempDir(), "rules")
			if err := os.WriteFile(path, []byte(strings.Repeat("#", n)), 0o600); err != nil {
				t.Fatal(err)
			}
			return ReadRules(path, func(_, _ string) error { return nil })
		}},
	})
}

func TestWorkbookBoundaries(t *testing.T) {
	target := filepath.Join(t.TempDir(), "copy")
	open := func(data *io.SectionReader) error {
		_, err := copyCellParts(data, target)
		return err
	}
	part := func(unpacked, stored int) error {
		p := &cellParts{all: map[string]*zip.File{"sheet": {FileHeader: zip.FileHeader{
			UncompressedSize64: uint64(unpacked), CompressedSize64: uint64(stored),
		}}}}
		return p.need("sheet", true)
	}
	book := workbookOf(t, map[string][][]any{"Sheet1": {{"Date", "Amount"}, {46000, 1.5}}})
	checkBoundaries(t, []boundary{
		{128 << 20, "at most 128 MiB", func(n int) error { return ofSize(n, open) }},
		{1 << 30, "unpacks to at most 1 GiB", func(n int) error { return part(n, 128<<20) }},
		{4 << 20, "times its size", func(n int) error { return part(n, 1) }},
		{200, "times its size", func(n int) error { return part(n<<20, 1<<20) }},
		{256, "256 sheets", func(n int) error {
			data := string(edited(t, book, "xl/workbook.xml", func(s string) string {
				more := strings.Repeat(`<sheet name="more"/>`, n-1)
				return strings.Replace(s, "</sheets>", more+"</sheets>", 1)
			}))
			return open(io.NewSectionReader(strings.NewReader(data), 0, int64(len(data))))
		}},
		{1 << 20, "1048576 rows", func(n int) error {
			return (&partScan{item: "row"}).tag(fmt.Appendf(nil, `row r="%d">`, n))
		}},
		{4_000_000, "merged cells", func(n int) error {
			s := partScan{finished: true, cells: sheetCells{merges: make([]merge, n-1, n)}}
			return s.tag([]byte(`mergeCell ref="A1:B1"/>`))
		}},
		{2_000_000, "distinct texts", func(n int) error {
			return (&partScan{item: "si", items: n - 1}).tag([]byte("si>"))
		}},
	})
}
