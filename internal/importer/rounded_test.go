package importer

import (
	"archive/zip"
	"fmt"
	"io"
	"strings"
	"testing"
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

// Earlier releases rounded numeric ids to 15 digits, as they are in the text file here.
func TestIDsThatWereRounded(t *testing.T) {
	const options = "account bank; create true"
	b := newBench(t)
	b.want("id,date,amount,memo\n1234567890123450,2025-03-02,5,a\n"+
		"1234567890123450,2025-03-03,6,b\n1234567890123450,2025-03-03,7,c\n"+
		"1234567890123470,2025-03-04,8,d\n", options, "4 added")
	all := []payment{{49, 2, 5, "a"}, {50, 3, 6, "b"}, {51, 3, 7, "c"}, {71, 4, 8, "d"}}
	b.want(statementOf(t, all...), options, "0 added, 4 known, 0 changed")
	b.want(statementOf(t, all[2:]...), options, "0 added, 2 known, 0 changed")
	b.want(statementOf(t, all[2:]...), options+"; counter-account other",
		"0 added, 2 known, 2 changed")
	b.want(statementOf(t, payment{71, 4, 8, "revised"}), options, "line 2…E-REFERENCE…rounded")
	all = append(all, payment{72, 4, 8, "d"}, payment{73, 5, 8, "d"})
	b.want(statementOf(t, all...), options, "2 added, 4 known")
	b.want(statementOf(t, all...), options, "0 added, 6 known")
}
