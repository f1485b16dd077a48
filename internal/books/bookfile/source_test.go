package bookfile

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// TestFormats reads the files of testdata/formats, also as Windows programs save them.
func TestFormats(t *testing.T) {
	datadriven.Walk(t, "testdata/formats", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			options, text, _ := strings.Cut(d.Input+"\n", "\n")
			options = strings.TrimPrefix(options, "-")
			got := describe(t, []byte(text), options)
			if refused := strings.HasPrefix(got, "refused"); refused != (d.Cmd == "refuse") {
				t.Errorf("%s: %s", d.Pos, got)
			}
			wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().
				String(strings.ReplaceAll(text, "\n", "\r\n"))
			other := describe(t, []byte(wide), options)
			if other != got {
				t.Errorf("%s: in UTF-16 with CRLF: %s", d.Pos, other)
			}
			return got
		})
	})
}

func TestDeclaredEncoding(t *testing.T) {
	const text = "OFXHEADER:100\nCHARSET:1251\n<OFX><STMTRS><CURDEF>RUB<STMTTRN>" +
		"<DTPOSTED>20260314<TRNAMT>-5<NAME>Чай</STMTTRN></STMTRS></OFX>"
	declared, _ := charmap.Windows1251.NewEncoder().String(text)
	for _, data := range []string{declared, text} {
		entries, _, err := entriesOf([]byte(data), optionsOf(t, bank))
		if err != nil || entries[0].Memo != "Чай" {
			t.Errorf("%q: %+v, %v", data, entries, err)
		}
	}
}

func TestStatedBalances(t *testing.T) {
	const text = ":20:X\n:25:77\n:60F:D260301EUR10,\n:61:260302C40,NTRF\n:62F:C260331EUR30,\n"
	_, f, err := entriesOf([]byte(text), optionsOf(t, bank))
	if err != nil {
		t.Fatal(err)
	}
	const want = "[{3 2026-03-01 -10 EUR true} {5 2026-03-31 30 EUR false}]"
	if got := fmt.Sprint(f.Balances); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// People who imported the output of hledger can go on with the journal itself.
func TestJournalHasTheReferencesOfItsTable(t *testing.T) {
	const journal = "2026-03-14 * (7) Shop | pens ; k: v\n  a  €1.50  ; why\n  [c]  €0\n  b\n"
	const table = "txnidx,date,date2,status,code,description,comment,account,amount,commodity," +
		"credit,debit,posting-status,posting-comment\n" +
		"1,2026-03-14,,*,7,Shop | pens,k: v,a,1.50,€,,1.50,,why\n" +
		"1,2026-03-14,,*,7,Shop | pens,k: v,[c],0,€,,0,,\n" +
		"1,2026-03-14,,*,7,Shop | pens,k: v,b,-1.50,€,1.50,,,\n"
	var got [2]string
	for i, text := range [...]string{journal, table} {
		entries, _, err := entriesOf([]byte(text), Options{})
		if err != nil {
			t.Fatal(err)
		}
		got[i] = fmt.Sprint(entries[0].Reference, entries[0].Memo, entries[0].Tags)
	}
	if got[0] != got[1] {
		t.Errorf("the journal gives %s, and the table %s", got[0], got[1])
	}
}

func TestIncludes(t *testing.T) {
	const entry = "2026-03-14 x\n  a  1 EUR\n  b\n"
	dir := t.TempDir()
	books := filepath.Join(dir, "books")
	write := func(name, text string) string {
		path := filepath.Join(books, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	outside := write("../outside.j", entry)
	write("years/1.j", entry+"include ../one.j\n")
	write("years/2.j", entry)
	write("one.j", entry)
	write("wrong.j", "\n2026-03-14 x\n  a  1 $\n  b\n")
	write("aliases.j", "alias a = c\n")
	for link, target := range map[string]string{"out.j": outside, "up": "..", "in.j": "one.j"} {
		if err := os.Symlink(target, filepath.Join(books, link)); err != nil {
			t.Fatal(err)
		}
	}
	for text, want := range map[string]string{
		"include years/*.j":           "3 entries",
		"include in.j":                "1 entries",
		"include ../outside.j":        "line 1: a file outside the journal's folder",
		"include " + outside:          "line 1: a file outside the journal's folder",
		"include out.j":               `line 1: cannot include "out.j": path escapes`,
		"include up/outside.j":        `line 1: cannot include "up/outside.j": path escapes`,
		"include up/*.j":              "line 1: no file in the journal's folder matches",
		"include years":               `line 1: cannot include "years": it is no regular file`,
		"include main.j":              `line 1: "main.j" includes itself`,
		"include wrong.j":             `line 2 of wrong.j, commodity "$": the symbol`,
		"include aliases.j\n" + entry: `line 3: "a" is "c" to Ledger and not to hledger`,
	} {
		n := 0
		f, err := Open(t.Context(), write("main.j", text), Options{})
		if err == nil {
			err = f.Each(func(*Entry) error { n++; return nil })
			_ = f.Close()
		}
		got := fmt.Sprint(n, " entries")
		if err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

func TestSourceBoundary(t *testing.T) {
	checkBoundaries(t, []boundary{{64 << 20, "at most 64 MiB", func(n int) error {
		return ofSize(n, func(data *io.SectionReader) error {
			_, err := new(File).loadText(data, "", new(int64(sourceBytesMax)))
			return err
		})
	}}})
}

// fuzzFormat begins with the samples of a format. What is read must balance, and what is refused
// must not crash.
func fuzzFormat(f *testing.F, name string) {
	data, err := os.ReadFile("testdata/formats/" + name + ".txt")
	if err != nil {
		f.Fatal(err)
	}
	for sample := range bytes.SplitSeq(data, []byte("\n\n#")) {
		input, _, _ := bytes.Cut(sample, []byte("\n----"))
		f.Add(bytes.SplitN(input, []byte("\n"), 4)[3])
	}
	options := "currency USD; conversion-account c; date-order mdy"
	if name != "journal" {
		options += "; " + bank
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		entries, _, _ := entriesOf(data, optionsOf(t, options))
		seen := map[string]bool{}
		for _, e := range entries {
			var total sums
			for _, p := range e.Postings {
				total.add(p.Currency, p.Amount)
			}
			if len(total.open()) > 0 || e.Date == 0 || seen[e.Reference] {
				t.Fatalf("entry %+v is unbalanced, undated or repeats a reference", e)
			}
			seen[e.Reference] = true
		}
	})
}

func FuzzOFX(f *testing.F)     { fuzzFormat(f, "ofx") }
func FuzzCamt(f *testing.F)    { fuzzFormat(f, "camt") }
func FuzzMT940(f *testing.F)   { fuzzFormat(f, "mt940") }
func FuzzQIF(f *testing.F)     { fuzzFormat(f, "qif") }
func FuzzJournal(f *testing.F) { fuzzFormat(f, "journal") }
