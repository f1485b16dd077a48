package importer

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"juno/internal/bookfile"
	"juno/internal/journal"
)

// payment is a row of a statement whose id is a number of 16 digits, given by its last two.
type payment struct {
	id, day, amount int
	memo            string
}

const longID = 1234567890123400

// statementOf returns a workbook.
func statementOf(t *testing.T, all ...payment) string {
	t.Helper()
	cell := func(value any) string {
		if text, ok := value.(string); ok {
			return `<c t="inlineStr"><is><t>` + text + "</t></is></c>"
		}
		return fmt.Sprintf("<c><v>%d</v></c>", value)
	}
	rows := "<row>" + cell("id") + cell("date") + cell("amount") + cell("memo") + "</row>"
	for _, p := range all {
		rows += "<row>" + cell(longID+int64(p.id)) + cell(fmt.Sprintf("2025-03-%02d", p.day)) +
			cell(p.amount) + cell(p.memo) + "</row>"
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
	const options = "account bank; create true"
	whole := payment{10, 2, 5, "a"}
	for _, first := range []string{statementOf(t, whole), csvOf(whole)} {
		b := newBench(t)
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
		{49, 2, 5, "a"}, {50, 2, 5, "a"}, {51, 3, 6, "b"}, {51, 3, 6, "revised"}, {52, 4, -5, "a"},
	} {
		want := fmt.Sprintf("line 3…E-REFERENCE…id 1234567890123450…from %d…remove the row",
			longID+int64(p.id))
		file := statementOf(t, payment{60, 1, 1, "new"}, p)
		b.want(file, options, want)
		b.want(file, options+"; as ann", want)
	}
	b.want(csvOf(payment{50, 2, 5, "a"}, payment{50, 3, 6, "b"}), options,
		"0 added, 2 known, 0 changed")
	b.want(csvOf(payment{50, 3, 6, "b"}), options, "0 added, 1 known, 0 changed")
	b.want(csvOf(payment{52, 2, 5, "a"}), options, "1 added")
	b.want(statementOf(t, payment{52, 2, 5, "a"}, payment{56, 2, 5, "a"}), options,
		"1 added, 1 known")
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
	err = file.Each(func(e *bookfile.Entry) error {
		var st journal.Statement
		(&Plan{}).statement(e, &st)
		st.Entry.Tags = nil
		b.do(st.String())
		return nil
	})
	if err != nil {
		b.t.Fatal(err)
	}
}
