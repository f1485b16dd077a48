package explorer

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
)

// countedPage has a file of many rows, and counts how often they are read.
type countedPage struct{ runs int }

const countedRows = 50_000

func (p *countedPage) file(*visit, string) (string, []filePart) {
	return "rows", []filePart{func(f *savedFile) error {
		p.runs++
		err := f.header([]juno.Column{{Name: "Memo"}})
		for i := 0; i < countedRows && err == nil; i++ {
			err = f.add(juno.TextValue("=1+1"))
		}
		return err
	}}
}

func TestFileReadsItsRowsOnceIfThereIsSpace(t *testing.T) {
	dir := t.TempDir()
	var want string
	for _, c := range []struct {
		name, dir string
		others    int64 // the bytes of other downloads
		runs      int
	}{
		{"with space", dir, 0, 1},
		{"without a folder", filepath.Join(dir, "missing"), 0, 2},
		{"full midway", dir, spoolBytesMax - 2*countedRows, 2},
	} {
		t.Setenv("TMPDIR", c.dir)
		t.Setenv("TMP", c.dir)
		spooledBytes.Add(c.others)
		page, w := &countedPage{}, httptest.NewRecorder()
		err := (&visit{format: formatCSV}).save(w, page, "")
		left, _ := os.ReadDir(dir)
		if held := spooledBytes.Add(-c.others); err != nil || held != 0 || len(left) > 0 {
			t.Fatalf("%s: %v; %d bytes and the files %v are left", c.name, err, held, left)
		}
		got := w.Header().Get("Content-Disposition") + w.Body.String()
		if want == "" {
			want = got
		}
		if page.runs != c.runs || got != want || !strings.Contains(got, "rows-50000-escaped") ||
			strings.Count(got, "\n") != countedRows+1 {
			t.Errorf("%s: %d runs gave %d bytes: %.80q", c.name, page.runs, len(got), got)
		}
	}
}
