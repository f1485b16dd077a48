package bookfile

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"juno/internal/test/testenv"
)

func oneRow(t *testing.T, date, amount, options string) (Entry, error) {
	text := "date\tamount\n" + date + "\t" + amount + "\n"
	entries, _, err := entriesOf([]byte(text), optionsOf(t, bank+"; currency USD; "+options))
	if err != nil || len(entries) != 1 {
		return Entry{Postings: []Posting{{}}}, err
	}
	return entries[0], nil
}

func TestDateForms(t *testing.T) {
	for text := range strings.SplitSeq(`2026-03-14|2026/3/14|2026.03.14|14.03.2026|14.3.26|
		14/03/2026|3/14/2026|03-14-2026|3/14/26|20260314|14032026|46095|46095.75|14 Mar 2026|
		14-Mar-26|14MAR2026|March 14, 2026|Sat, 14 Mar 2026 23:59:59 -0800|14. März 2026|
		14 mars 2026|14 de marzo de 2026|14 mrt. 2026|March 14th, 2026|2026-03-14T23:30:00-08:00|
		2026-03-14T00:00:00.123Z|3/14/2026 9:05 PM|14.03.2026, 09:05|1773489600|20260314120000|
		２０２６-０３-１４`, "|") {
		e, err := oneRow(t, strings.TrimSpace(text), "1", "")
		if err != nil || e.Date != 20260314 {
			t.Errorf("%q: %s, %v", text, e.Date, err)
		}
	}
	for _, text := range strings.Split(`2026-02-30|31/31/2026|03/04/2026|14/03/26|0026-03-14|`+
		`2026-03|14 Foo 2026|2026-03-14 rent|12|n/a|`, "|") {
		if e, err := oneRow(t, text, "1", ""); err == nil {
			t.Errorf("%q is read as %s", text, e.Date)
		}
	}
}

// lexDate has a shortcut for timestamps with hyphens, which the same text with slashes bypasses.
func TestTimestampsAreReadLikeOtherDates(t *testing.T) {
	for _, day := range strings.Fields("2026-03-14 2026-02-30 1899-12-31 2026-13-01 2026-3-141") {
		for rest := range strings.SplitSeq("| 10:00:00.123456+00|T23:30:00-08:00|Z|.|+01:00|5|"+
			"1 10:00| rent|, 09:05| 10:00;x|T|:10:00|th| 10:00:00,5", "|") {
			got, gotOK := lexDate(day + rest)
			want, wantOK := lexDate(strings.ReplaceAll(day, "-", "/") + rest)
			if got != want || gotOK != wantOK {
				t.Errorf("%q: got %v, %v, want %v, %v", day+rest, got, gotOK, want, wantOK)
			}
		}
	}
}

func TestNumberForms(t *testing.T) {
	for text := range strings.SplitSeq(`-1234.5|-1,234.50|-1.234,5|-1 234,50|−1 234,5|-1'234.50|
		(1,234.50)|($1,234.50)|$(1,234.50)|-$1,234.50|$-1234.5|1234.50-|1.234,50 S|1,234.50 DR|
		USD -1234.50|-1234.50 usd|-1.2345E+3|-12345e-1|－１２３４．５|- 1234.50|="-1234.50"|-2469%2|
		-1234.500000000000000000000`, "|") {
		e, err := oneRow(t, "2026-03-14", strings.TrimSpace(text), "")
		if p := e.Postings[0]; err != nil || p.Amount.String() != "-1234.5" || p.Currency != "USD" {
			t.Errorf("%q: %s %s, %v", text, p.Amount, p.Currency, err)
		}
	}
	for text, want := range map[string]string{
		"1,23,456.70": "123456.7", "12,-": "12", ".5": "0.5", "0,125": "0.125",
		"1234,567":  "1234.567",
		"1.234.567": "1234567", "-": "0", "12345678901234567890.01": "12345678901234567890.01",
	} {
		e, err := oneRow(t, "2026-03-14", text, "")
		if e.Postings[0].Amount.String() != want || err != nil {
			t.Errorf("%q: %s, %v; want %s", text, e.Postings[0].Amount, err, want)
		}
	}
	for _, text := range strings.Split(`1.234|1,234|1,2,3|12,34.5|1.2.3|--5|-(5)|5%|NaN|#REF!|`+
		`ca. 5|5 kg|1e99|1e-99|1%0|5 6|1/2|€5 $|`, "|") {
		if e, err := oneRow(t, "2026-03-14", text, ""); err == nil {
			t.Errorf("%q is read as %s", text, e.Postings[0].Amount)
		}
	}
}

func TestEncodingsAndLineEnds(t *testing.T) {
	const text = "Datum;Text;Betrag\n14.03.2026;\"Grüße\nvom Café\";-1,5 €\n15.03.2026;Süd;2 €\n"
	want := describe(t, []byte(text), bank)
	if !strings.Contains(want, `"Grüße\nvom Café"; assets:bank -1.5 EUR`) {
		t.Fatal(want)
	}
	const other, zero = "line 2: the text is not UTF-8: ", "line 1: the text has a zero byte"
	for _, c := range []struct {
		encoding.Encoding
		option, refusal string
	}{
		{unicode.UTF8, "utf-8", ""},
		{unicode.UTF8BOM, "", ""},
		{unicode.UTF8BOM, "windows-1252", ""},
		{unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "", ""},
		{unicode.UTF16(unicode.BigEndian, unicode.UseBOM), "windows-1252", ""},
		{unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "", zero},
		{unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "utf-16le", ""},
		{unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), "utf-16be", ""},
		{utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), "", zero},
		{charmap.Windows1252, "", other + "save it as UTF-8, or name its encoding, such as " +
			"--encoding windows-1252"},
		{charmap.Windows1252, "utf-8", other},
		{charmap.Windows1252, "windows-1252", ""},
		{charmap.Windows1250, "windows-1250", ""},
		{charmap.Macintosh, "macintosh", ""},
	} {
		for _, end := range []string{"\n", "\r\n", "\r"} {
			data, err := c.NewEncoder().Bytes([]byte(strings.ReplaceAll(text, "\n", end)))
			if err != nil {
				t.Fatal(err)
			}
			got := describe(t, data, bank+"; encoding "+c.option)
			if c.refusal == "" && got != want || !strings.Contains(got, c.refusal) {
				t.Errorf("%v, %q: %s", c, end, got)
			}
		}
	}
	// A fault is found anywhere in a long file, also inside quotation marks.
	long := text + strings.Repeat("16.03.2026;Süd;2 €\n", 20_000)
	for last, want := range map[string]string{
		"17.03.2026;S\xfcd;2\n":    "line 20005: the text is not UTF-8",
		"17.03.2026;\"S\xc3":       "line 20005: the text is not UTF-8",
		"17.03.2026;x;-12\x00\x00": "line 20005: the text has a zero byte",
	} {
		if got := describe(t, []byte(long+last), bank); !strings.Contains(got, want) {
			t.Errorf("%q: %.200s", last, got)
		}
	}
}

func referencesOf(t *testing.T, text, options string) (all []string) {
	t.Helper()
	entries, _, err := entriesOf([]byte(text), optionsOf(t, "currency USD; "+options))
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		all = append(all, strings.TrimSpace(e.Reference+" "+e.Alias))
	}
	return all
}

func TestReferencesAreStable(t *testing.T) {
	const fares = "date,memo,amount\n2026-03-14,City tram,-2.75\n2026-03-14,City tram,-2.75\n"
	want := []string{"import:a2803266635dce2af901145a-1", "import:a2803266635dce2af901145a-2"}
	for _, same := range [][2]string{
		{fares, bank},
		{fares, bank + "; match tram -> expenses:travel; counter-account other"},
		{"Betrag;Text;Datum\n-2,750;City  tram;14.3.26\n(2,75);City tram;14.3.26\n", bank},
		{strings.NewReplacer("amount", "amount,note", "75", "75,checked").Replace(fares), bank},
		{"id,date,memo,amount\n1,2026-03-14,City tram,-2.75\n2,2026-03-14,City tram,-2.75\n", bank},
	} {
		if got := referencesOf(t, same[0], same[1]); !slices.Equal(got, want) {
			t.Errorf("%q: %q, want %q", same, got, want)
		}
	}
	if got := referencesOf(t, fares, "account assets:savings"); slices.Contains(got, want[0]) {
		t.Errorf("another account has the references %q", got)
	}
	for _, journal := range []string{
		"txnidx,date,memo,account,amount\n1,2026-03-14,Rent,a,5\n1,2026-03-14,Rent,b,-5\n",
		"txnidx,date,memo,account,amount\n9,2026-03-14,Rent,b,-5\n9,2026-03-14,Rent,a,5\n",
	} {
		const want = "import:e3e657df05e286d7e3cf8333-1"
		if got := referencesOf(t, journal, ""); got[0] != want {
			t.Errorf("%q: %q, want %q", journal, got, want)
		}
	}
}

// An id column can be unique in one download and not in the next.
func TestAliasLinksDownloads(t *testing.T) {
	const first = "reference,date,source,target,amount\nrent,2026-01-31,a,b,5\n"
	unique := strings.Fields(referencesOf(t, first, "")[0])
	repeated := strings.Fields(referencesOf(t, first+"rent,2026-02-28,a,b,5\n", "")[0])
	if unique[0] != "rent" || repeated[1] != "rent" || unique[1] != repeated[0] {
		t.Errorf("reference and alias: %q, then %q", unique, repeated)
	}
}

func TestRulesFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "rules")
	load := func(text string) (o Options, err error) {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		err = ReadRules(path, o.Set)
		return o, err
	}
	o, err := load("\ufeff# bank\r--account = \"assets:my bank\"\r\rCurrency: eur\r" +
		"match ^café|tram -> expenses:small change\rmatch . -> other\r")
	if err != nil {
		t.Fatal(err)
	}
	entries, _, err := entriesOf([]byte("date,memo,amount\n2026-03-14,CAFÉ Sud,-2\n"), o)
	if err != nil {
		t.Fatal(err)
	}
	if p := entries[0].Postings; p[0].Account != "assets:my bank" || p[0].Currency != "EUR" ||
		p[1].Account != "expenses:small change" {
		t.Errorf("postings %+v", p)
	}
	for text, want := range map[string]string{
		"\nacount a":     `line 2: "acount" "a": no such option`,
		"match ( -> a":   "missing closing )",
		"match rent":     "want PATTERN -> ACCOUNT",
		"account B\xe4r": "line 1: the text is not UTF-8: save it as UTF-8",
		"decimal ;":      "want one of",
	} {
		if _, err := load(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

// A file larger than the spool's memory is read from disk, backwards if it is newest first.
func TestLargeFileNewestFirst(t *testing.T) {
	testenv.Slow(t)
	const rows = 3000
	var b strings.Builder
	b.WriteString("date,amount,balance,memo\n")
	for i := rows; i > 0; i-- {
		day := dateOf(Date(20000101).Time().AddDate(0, 0, i))
		fmt.Fprintf(&b, "%s,1,%d,%s\n", day, i, strings.Repeat("x", 2000))
	}
	entries, f, err := entriesOf([]byte(b.String()), optionsOf(t, bank+"; currency USD"))
	if err != nil || len(entries) != rows || len(f.Notes) > 0 || b.Len() < spoolMemory {
		t.Fatalf("%d entries, %v", len(entries), err)
	}
	if !slices.IsSortedFunc(entries, func(a, b Entry) int { return cmp.Compare(a.Date, b.Date) }) {
		t.Error("the entries are not oldest first")
	}
}

func TestTextLimits(t *testing.T) {
	const head = "date,amount,memo\n2026-03-14,1,"
	for text, want := range map[string]string{
		head + strings.Repeat("x", cellBytesMax+1):      "line 2, column 3",
		head + `"` + strings.Repeat("x\n", rowBytesMax): "line 2: a row has at most 1 MiB",
		head + strings.Repeat("x,", columnsMax):         "line 2: a row has at most 256 columns",
		head + "x\n2026-03-15,12":                       "line 3: the file ends in the middle",
		"":                                              "the file is empty",
		"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1":              "xls",
		head + "\xcf\xf0\xe8\xe2\xe5":                   "--encoding windows-1252",
	} {
		if got := describe(t, []byte(text), bank+"; currency USD"); !strings.Contains(got, want) {
			t.Errorf("%.40q: %.200s, want %s", text, got, want)
		}
	}
}
