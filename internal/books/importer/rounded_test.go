package importer

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"testing"

	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// payment is a row of a statement whose id is a number of 16 digits, given by its last two.
type payment struct {
	id, day, amount int
	memo            string
}

const longID = 1234567890123400

// statementOf returns a workbook whose ids are texts.
func statementOf(t *testing.T, all ...payment) string {
	t.Helper()
	return workbookOf(t, csvOf(all...))
}

// workbookOf returns the cells of a CSV text as a workbook. Only short integers are numbers.
func workbookOf(t *testing.T, text string) string {
	t.Helper()
	rows := ""
	for line := range strings.Lines(text) {
		rows += "<row>"
		for cell := range strings.SplitSeq(strings.TrimSpace(line), ",") {
			if _, err := strconv.ParseInt(cell, 10, 32); err == nil {
				rows += "<c><v>" + cell + "</v></c>"
			} else {
				rows += `<c t="inlineStr"><is><t>` + cell + "</t></is></c>"
			}
		}
		rows += "</row>"
	}
	const office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	link := func(kind, target string) string {
		return fmt.Sprintf(`<Relationships xmlns=%q><Relationship Id="r" Type=%q Target=%q/>`,
			"http://schemas.openxmlformats.org/package/2006/relationships", office+kind, target) +
			"</Relationships>"
	}
	var b strings.Builder
	book := zip.NewWriter(&b)
	for name, text := range map[string]string{
		"_rels/.rels":                link("/officeDocument", "xl/workbook.xml"),
		"xl/_rels/workbook.xml.rels": link("/worksheet", "worksheets/sheet1.xml"),
		"xl/worksheets/sheet1.xml":   "<worksheet><sheetData>" + rows + "</sheetData></worksheet>",
		"xl/workbook.xml": `<workbook xmlns:r="` + office + `" ` +
			`xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">` +
			`<sheets><sheet name="a" sheetId="1" r:id="r"/></sheets></workbook>`,
	} {
		part, err := book.Create(name)
		if err == nil {
			_, err = io.WriteString(part, text)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := book.Close(); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestLongIDs(t *testing.T) {
	const options = "account bank; create true"
	b := newBench(t)
	a, whole, c := payment{49, 2, 5, "a"}, payment{50, 2, 5, "a"}, payment{51, 2, 5, "a"}
	b.want(statementOf(t, whole), options, "1 added")
	b.want(statementOf(t, a, whole, c), options, "2 added, 1 known")
	b.want(statementOf(t, a, whole, c), options, "0 added, 3 known")
	b.want(statementOf(t, c, payment{52, 2, 6, "a"}), options, "1 added, 1 known")
	const query = "SELECT count(*) FROM entry_references WHERE reference = 'bank/1234567890123451'"
	if got := b.cells(query); got != "1" {
		t.Errorf("%s entries have the whole id", got)
	}
}

// csvOf returns a statement whose ids are texts.
func csvOf(all ...payment) string {
	text := "id,date,amount,memo\n"
	for _, p := range all {
		text += fmt.Sprintf("%d,2025-03-%02d,%d,%s\n", longID+int64(p.id), p.day, p.amount, p.memo)
	}
	return text
}

func TestIDsThatLookRounded(t *testing.T) {
	const options = "account bank; create true; match none"
	whole := payment{10, 2, 5, "a"}
	for _, first := range []string{statementOf(t, whole), csvOf(whole)} {
		b := newBench(t)
		b.paymentsOnly = true
		b.want(first, options, "1 added")
		b.want(statementOf(t, payment{11, 2, 5, "a"}, payment{12, 2, 5, "a"}), options,
			"2 added, 0 known")
		b.want(statementOf(t, payment{13, 2, 5, "other"}), options, "1 added, 0 known")
		b.want(statementOf(t, whole), options, "0 added, 1 known, 0 changed")
		b.want(csvOf(whole), options+"; as ann", "0 added, 1 known, 0 changed")
		b.want(statementOf(t, payment{10, 2, 5, "revised"}), options, "0 added, 1 known, 1 changed")
	}
}

// Earlier releases rounded numeric ids to 15 digits, and posted them without a tag.
func TestIDsThatWereRounded(t *testing.T) {
	const options = "account bank; create true"
	b := newBench(t)
	b.want(csvOf(payment{1, 1, 1, "opens the accounts"}), options, "1 added")
	b.postUntagged(csvOf(payment{50, 2, 5, "a"}, payment{50, 3, 6, "b"}))
	for _, p := range []payment{
		{49, 2, 5, "a"}, {51, 3, 6, "b"}, {51, 3, 6, "revised"}, {52, 4, -5, "a"},
	} {
		const want = "line 3…E-REFERENCE…bank/1234567890123450…remove the row"
		file := statementOf(t, payment{60, 1, 1, "new"}, p)
		b.want(file, options, want)
		b.want(file, options+"; as ann", want)
	}
	// An equal payment may really have the id that another one was given.
	b.want(csvOf(payment{50, 2, 5, "a"}), options, "E-REFERENCE…remove the row")
	b.want(csvOf(payment{50, 3, 6, "b"}), options, "E-REFERENCE…remove the row")
	b.want(csvOf(payment{52, 2, 5, "a"}), options, "E-REFERENCE…remove the row")
	b.want(statementOf(t, payment{56, 2, 5, "a"}), options+"; match none", "1 added")
}

// An id with all its digits shows that the others of its import were texts too.
func TestIDsThatWereTexts(t *testing.T) {
	const options = "account bank; create true"
	b := newBench(t)
	b.want(csvOf(payment{1, 1, 1, "opens the accounts"}), options, "1 added")
	file := csvOf(payment{49, 2, 4, "a"}, payment{50, 2, 5, "a"})
	b.postUntagged(file)
	b.want(file, options, "0 added, 2 known, 0 changed")
	b.want(csvOf(payment{50, 2, 5, "a"}, payment{51, 2, 6, "a"}), options, "1 added, 1 known")
	b.want(csvOf(payment{52, 2, 5, "revised"}), options, "E-REFERENCE…remove the row")

	// The column may have mixed texts and numbers, and the row may have been revised since.
	b.want(csvOf(payment{53, 2, 7, "a"}), options, "E-REFERENCE…remove the row")
	b.want(csvOf(payment{53, 3, 5, "a"}), options, "E-REFERENCE…remove the row")
	b.want(csvOf(payment{53, 2, 7, "other"}), options, "1 added")
	b.want(file, options, "2 known…line 3 is known by its content…may have rounded")
}

// The first file of each case is what release eb8a9c4 reads from a workbook with a formula that has
// no result, a merged cell or a boolean. The second is the corrected one.
func TestRowsThatWereMisread(t *testing.T) {
	testenv.Slow(t)
	const (
		options = "account bank; create true"
		head    = "date,amount,fee,payee,memo\n2025-03-01,"
		refused = "line 2…E-REFERENCE…misread"
	)
	for _, c := range [][3]string{
		{"10,,,", "10,,ann,rent", refused},
		{"10,,ann,", "10,,ann,rent", refused},
		{"10,,ann,0", "10,,ann,rent", refused},
		{"10,,ann,", "10,2,ann,rent", refused},
		{"1,,ann,rent", "10,,ann,rent", refused},
		{"10,,ann,", "10,,ann,rent\n2025-03-01,10,,ann,", "1 added, 1 known"},
		{"7,,ann,rent", "10,,ann,rent", "line 2 may be entry"},
		{"10,,ann,gas", "10,,ann,rent", "line 2 may be entry"},
	} {
		b := newBench(t)
		b.paymentsOnly = true
		b.want(head+c[0], options, "1 added")
		b.want(workbookOf(t, head+c[1]), options, c[2])
		if c[2] == refused {
			b.do("Reverse " + journal.Quote(b.cells("SELECT reference FROM journal")))
			b.want(workbookOf(t, head+c[1]), options, "1 added")
		}
	}
	const entry = "date,account,amount,memo\n2025-03-01,rent,5,%s\n2025-03-01,bank,-5,\n"
	b := newBench(t)
	b.paymentsOnly = true
	b.want(fmt.Sprintf(entry, ""), "create true", "1 added")
	b.want(workbookOf(t, fmt.Sprintf(entry, "March")), "create true", refused)
}

func TestEntriesThatWereJoined(t *testing.T) {
	const options, head = "create true; match none", "date,entry,account,amount\n"
	entry := func(number string, day, amount int) string {
		const rows = "2025-03-0%d,%s,rent,%d\n2025-03-0%[1]d,%[2]s,bank,-%[3]d\n"
		return fmt.Sprintf(rows, day, number, amount)
	}
	const rounded, one, two = "1234567890123450", "1234567890123451", "1234567890123452"
	const refused = "line 2…E-REFERENCE…joined with another"
	b := newBench(t)
	b.want(head+entry(rounded, 1, 5)+entry(rounded, 1, 6), options, "1 added")
	b.want(head+entry(one, 1, 5)+entry(two, 1, 6), options, refused)
	b.want(head+entry(two, 1, 6), options, refused)
	b.want(head+entry(rounded, 1, 6), options+"; as ann", refused)
	b.want(head+entry(one, 1, 7)+entry(two, 2, 6), options, "2 added")
	b.want(head+entry("x"+two, 1, 6), options, "1 added")
}

// The first file of each case is what release eb8a9c4 reads from a workbook.
func TestRowsThatWereRounded(t *testing.T) {
	testenv.Slow(t)
	const (
		bank     = "account bank; create true"
		refused  = "line 2…E-REFERENCE…remove the row"
		memo     = "date,amount,reference\n2025-03-01,10,"
		texts    = "date,amount,payee,memo\n2025-03-01,10,4111111111111111,"
		amount   = "date,amount\n2025-03-01,"
		payments = "date,from,to,amount,reference\n2025-03-01,assets:a,assets:b,10,"
		second   = "\n2025-03-01,assets:a,assets:b,11,"
		fee      = "date,amount,fee\n2025-03-01,"
		account  = "date,amount,from,to\n2025-03-01,10,assets:a,"
	)
	for _, c := range []struct{ options, head, first, next, want string }{
		{bank, memo, "1234567890123450", "1234567890123451", refused},
		{bank, memo, "-1234567890123460000", "-1234567890123456789", refused},
		{bank, memo, "1234567890123451", "1234567890123452", "1 added"},
		{bank, texts, "1234567890123450", "1234567890123451", refused},
		{bank, amount, "1234567890123450", "1234567890123451", refused},
		{bank, amount, "1234567890123450", `"1,234,567,890,123,451.00"`, refused},
		{bank, amount, "12345678901234.6", "12345678901234.56", refused},
		{bank, fee, "1234567890123450,3", "1234567890123451,3", refused},
		{bank, fee, "7,1234567890123450", "7,1234567890123451", refused},
		{bank, fee, "1234567890123450,3", "1234567890123451,9", "1 added"},
		{"create true", account, "4111111111111110", "4111111111111111", refused},
		{
			"create true", payments, "1234567890123450" + second + "1234567890123450",
			"1234567890123453", refused,
		},
		{
			"create true", payments, "1234567890123450" + second + "1234567890123450",
			"1234567890123453" + second + "1234567890123453", refused,
		},
		{
			"create true", payments, "1234567890123451" + second + "1234567890123451",
			"1234567890123451", "0 added, 1 known",
		},
	} {
		b := newBench(t)
		b.paymentsOnly = true
		b.want(c.head+c.first+"\n", c.options, "added")
		b.want(c.head+c.next+"\n", c.options+"; match none", c.want)
		b.want(c.head+c.first+"\n", c.options, "0 added")
	}
}

func TestNegativeIDsThatWereRounded(t *testing.T) {
	const options, head = "account bank; create true; match none", "date,amount,id\n2025-03-01,10,"
	b := newBench(t)
	b.paymentsOnly = true
	b.want(head+"-2234567890123460000\n", options, "1 added")
	b.want(head+"-2234567890123456789\n", options, "1 added")
	b.postUntagged(head + "-1234567890123460000\n")
	b.want(head+"-1234567890123456789\n", options, "E-REFERENCE…remove the row")
}

// postUntagged posts the entries of a statement without their tags.
func (b *bench) postUntagged(text string) {
	b.t.Helper()
	var o Options
	if err := errors.Join(o.Set("account", "bank"), o.Set("currency", "USD")); err != nil {
		b.t.Fatal(err)
	}
	file, err := bookfile.Read(b.t.Context(), strings.NewReader(text), o.File)
	if err != nil {
		b.t.Fatal(err)
	}
	defer file.Close()
	var texts []string
	err = file.Each(func(e *bookfile.Entry) error {
		var st journal.Statement
		(&Plan{}).statement(e, &st)
		st.Entry.Tags = nil
		texts = append(texts, st.String())
		return nil
	})
	if err != nil {
		b.t.Fatal(err)
	}
	b.do(texts...)
}
