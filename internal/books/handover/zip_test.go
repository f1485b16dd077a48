package handover

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// zipFile is one member of a zip file.
type zipFile struct {
	name, text string
	mode       fs.FileMode
	flags      uint16
}

func (c content) under(prefix, separator string, more ...zipFile) (all []zipFile) {
	for _, name := range slices.Sorted(maps.Keys(c)) {
		all = append(all,
			zipFile{name: strings.ReplaceAll(prefix+name, "/", separator), text: c[name]})
	}
	return append(all, more...)
}

func saveZip(t *testing.T, files []zipFile) string {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, f := range files {
		h := &zip.FileHeader{Name: f.name, Method: zip.Deflate, Flags: f.flags}
		if f.mode != 0 {
			h.SetMode(f.mode)
		}
		must(must(w.CreateHeader(h)).Write([]byte(f.text)))
	}
	must(0, w.Close())
	path := filepath.Join(t.TempDir(), "sent.zip")
	must(0, os.WriteFile(path, b.Bytes(), 0o666))
	return path
}

func TestZippedPackagesVerify(t *testing.T) {
	testenv.Slow(t)
	c := newCompany(t)
	last := c.packages[2]
	for what, files := range map[string][]zipFile{
		"zip -r":       last.under("out/q/", "/", zipFile{name: "out/"}, zipFile{name: "out/q/"}),
		"its files":    last.under("", "/"),
		"tar -a":       last.under("./", "/", zipFile{name: "./"}),
		"Explorer":     last.under("Pr\x81fung/", "/", zipFile{name: "Pr\x81fung/Thumbs.db"}),
		"PowerShell 5": last.under("q/", `\`, zipFile{name: `q\receipts\`}),
		"Finder": last.under("q/", "/", zipFile{name: "q/.DS_Store"}, zipFile{name: "__MACOSX/._q"},
			zipFile{name: "__MACOSX/q/._" + manifestName}),
		"a chain": slices.Concat(last.under("a/", "/"), c.packages[0].under("b/", "/"),
			c.packages[1].under("c/", "/")),
	} {
		path := saveZip(t, files)
		r, err := Verify(t.Context(), path, c.id(), nil)
		if err != nil || !Is(path) || r.Summary() != c.reports[2].Summary() {
			t.Errorf("%s: %v", what, err)
		}
	}
}

func TestBadZipFiles(t *testing.T) {
	testenv.Slow(t)
	_, good := written(t, newSample(t, 1), Options{Period: year})
	with := func(more ...zipFile) []zipFile { return good.under("q/", "/", more...) }
	grown := func(name string) []zipFile {
		c := maps.Clone(good)
		c[name] += strings.Repeat(" ", juno.ReceiptBytesMax)
		return c.under("", "/")
	}
	long := zipFile{name: strings.Repeat("x", 1<<15)}
	for _, c := range []struct {
		files   []zipFile
		says    string
		invalid bool
	}{
		{with(zipFile{name: "q/more.csv"}), "was added", true},
		{with(zipFile{name: `q\journal.csv`}), "two files", true},
		{with(zipFile{name: "q/.DS_Store", mode: fs.ModeSymlink}), "not a regular", true},
		{grown(journalFile.name), "no such line", true},
		{grown(receiptName(1)), "at most", true},
		{with(zipFile{name: "Q/journal.csv"}), "also holds", false},
		{with(zipFile{name: "__MACOSX/../q/journal.csv"}), "also holds", false},
		{with(slices.Repeat([]zipFile{long}, zipListBytesMax>>15)...), "too many", false},
		{[]zipFile{{name: manifestName, flags: zipEncrypted}}, "password", false},
		{[]zipFile{{name: "books.juno"}}, "no audit package", false},
	} {
		_, err := Verify(t.Context(), saveZip(t, c.files), juno.ClusterID{}, nil)
		if err == nil || !strings.Contains(err.Error(), c.says) ||
			errors.Is(err, ErrInvalid) != c.invalid {
			t.Errorf("got %v, want %q", err, c.says)
		}
	}
	cut := saveZip(t, with())
	must(0, os.Truncate(cut, 5000))
	if _, err := Verify(t.Context(), cut, juno.ClusterID{}, nil); err == nil ||
		errors.Is(err, ErrInvalid) {
		t.Errorf("an incomplete download: %v", err)
	}
}

func TestFilesOfFileManagersAreNamed(t *testing.T) {
	testenv.Slow(t)
	path, _ := written(t, newSample(t, 1), Options{Period: year})
	must(0, os.Mkdir(filepath.Join(path, "__MACOSX"), 0o777))
	for _, name := range []string{
		".DS_Store", "receipts/.DS_Store", "._journal.csv", "__MACOSX/._journal.csv", "Thumbs.db",
		"desktop.ini", "~$journal.csv", ".~lock.journal.csv#",
	} {
		must(0, os.WriteFile(filepath.Join(path, name), []byte("x"), 0o666))
		chain, err := VerifyChain(t.Context(), []string{path}, Checks{})
		if err != nil || !strings.Contains(chain.String(), name) {
			t.Errorf("%s: %v", name, err)
		}
		must(0, os.Remove(filepath.Join(path, name)))
	}
}
