package bookfile

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

// archiveOf packs the files of a text, each of which follows a line "== NAME".
func archiveOf(t testing.TB, text string) []byte {
	var b bytes.Buffer
	out := zip.NewWriter(&b)
	for _, file := range strings.Split(text, "== ")[1:] {
		name, content, _ := strings.Cut(file, "\n")
		w, err := out.CreateHeader(&zip.FileHeader{Name: name})
		if err == nil {
			_, err = io.WriteString(w, content)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := out.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestArchives(t *testing.T) {
	const path = "testdata/archives.txt"
	datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
		options, text, _ := strings.Cut(d.Input+"\n", "\n")
		got := describe(t, archiveOf(t, text), options)
		if refused := strings.HasPrefix(got, "refused"); refused != (d.Cmd == "refuse") {
			t.Errorf("%s: %s", d.Pos, got)
		}
		return got
	})
}

func TestUnreadableArchives(t *testing.T) {
	whole := archiveOf(t, "== a.csv\ndate,amount\n2026-03-14,10\n")
	locked := bytes.Clone(whole)
	locked[bytes.Index(locked, []byte("PK\x01\x02"))+8] |= 1
	for want, data := range map[string][]byte{
		"a.csv is damaged":               bytes.Replace(whole, []byte(",10"), []byte(",70"), 1),
		"archive or workbook is damaged": whole[:len(whole)-30],
		"a.csv has a password":           locked,
		"archive within an archive":      archiveOf(t, "== inner.zip\n"+string(whole)),
		"there is no table":              archiveOf(t, ""),
	} {
		if got := describe(t, data, bank); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestMemberBoundaries(t *testing.T) {
	add := func(s members, text string) error {
		data := archiveOf(t, text)
		archive := openArchive(io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data))))
		return s.addArchive(archive, "")
	}
	checkBoundaries(t, []boundary{
		{2000, "at most 2000 files", func(n int) error {
			var text strings.Builder
			for i := range n {
				fmt.Fprintf(&text, "== %d.csv\n%[1]d", i)
			}
			return add(members{}, text.String())
		}},
		{64 << 20, "64 MiB together", func(n int) error {
			return add(members{size: n - 2}, "== a\n1== b\n2")
		}},
	})
}

// Two members are two files, even if the names in messages cannot tell them apart.
func TestMembersWithEqualNames(t *testing.T) {
	const report = "\n:20:S\n:25:77\n:34F:EUR0,\n:13D:2603021200+0100\n:61:260302C20,NTRFNONREF\n"
	long := strings.Repeat("x", 200)
	for _, names := range [][2]string{
		{"a", "b"}, {"a", "a"}, {long + "a", long + "b"}, {"\x84.sta", "\x94.sta"},
	} {
		text := "== " + names[0] + report + "== " + names[1] + report + ":61:260302D5,NTRFNONREF\n"
		got := describe(t, archiveOf(t, text), "account a; currency EUR")
		if strings.Count(got, "a 20 EUR") != 1 || strings.Count(got, "a -5 EUR") != 1 {
			t.Errorf("%.20q:\n%s", names, got)
		}
	}
}
