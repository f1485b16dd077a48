package explorer_test

import (
	"archive/zip"
	"encoding/csv"
	"encoding/xml"
	"fmt"
	"io"
	"math/big"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

// saved returns the file behind a link of a page.
func (r *reader) saved(path, link string) string {
	r.t.Helper()
	href := r.link(path, link)
	status, file, _ := r.get(href)
	if href == "" || status != http.StatusOK {
		r.t.Fatalf("%s: %s leads to %q, with status %d: %s", path, link, href, status, file)
	}
	file, marked := strings.CutPrefix(file, "\ufeff")
	if marked != (link == "CSV for spreadsheets") {
		r.t.Errorf("%s: %s has a byte order mark: %t", path, link, marked)
	}
	return file
}

// csvRows returns the rows of a page's CSV for spreadsheets, including the headings.
func (r *reader) csvRows(path string) [][]string {
	r.t.Helper()
	file := csv.NewReader(strings.NewReader(r.saved(path, "CSV for spreadsheets")))
	file.FieldsPerRecord = -1
	rows, err := file.ReadAll()
	if err != nil {
		r.t.Fatalf("%s: %v", path, err)
	}
	return rows
}

// sheetCell is a cell of a workbook. It has a text or a number.
type sheetCell struct {
	Name    string  `xml:"r,attr"`
	Number  string  `xml:"v"`
	Text    string  `xml:"is>t"`
	Formula *string `xml:"f"`
}

// sheetRows returns the cells of a page's workbook. It reads the XML itself, and so shares no code
// with the library that has written it.
func (r *reader) sheetRows(path string) (rows [][]sheetCell) {
	r.t.Helper()
	file := r.saved(path, "Excel")
	var sheet struct {
		Rows []struct {
			Cells []sheetCell `xml:"c"`
		} `xml:"sheetData>row"`
	}
	archive, err := zip.NewReader(strings.NewReader(file), int64(len(file)))
	if err == nil {
		var part io.Reader
		if part, err = archive.Open("xl/worksheets/sheet1.xml"); err == nil {
			err = xml.NewDecoder(part).Decode(&sheet)
		}
	}
	if err != nil {
		r.t.Fatalf("%s: %v", path, err)
	}
	for _, row := range sheet.Rows {
		var cells []sheetCell
		for _, c := range row.Cells {
			column := 0
			for _, letter := range strings.TrimRight(c.Name, "0123456789") {
				column = 26*column + int(letter-'A') + 1
			}
			cells = append(append(cells, make([]sheetCell, column-1-len(cells))...), c)
		}
		rows = append(rows, cells)
	}
	return rows
}

var (
	savedAmount = regexp.MustCompile(`^-?\d{1,13}\.\d\d$`)
	savedTime   = regexp.MustCompile(`^\d{4}-\d\d-\d\d(T.*Z)?$`)
)

// checkWorkbook requires that a page's workbook has the cells of its CSV, with amounts as numbers
// and without a formula.
func (r *reader) checkWorkbook(path string) {
	r.t.Helper()
	want, got := r.csvRows(path), r.sheetRows(path)
	if len(got) != len(want) {
		r.t.Fatalf("%s: the workbook has %d rows, and the CSV %d", path, len(got), len(want))
	}
	for i, row := range want {
		cells := append(got[i], make([]sheetCell, len(row))...)
		for j, text := range row {
			c := cells[j]
			same := c.Text == strings.TrimPrefix(text, "'") && !savedAmount.MatchString(text)
			if number, ok := new(big.Rat).SetString(c.Number); ok {
				exact, ok := new(big.Rat).SetString(text)
				same = ok && exact.Cmp(number) == 0 || savedTime.MatchString(text)
			}
			if !same || c.Formula != nil {
				r.t.Fatalf("%s, row %d: the workbook has %+v, and the CSV %q", path, i+1, c, text)
			}
		}
	}
}

// checkFile requires some lines in a page's CSV, in their order and without their trailing commas.
func (r *reader) checkFile(path string, want ...string) {
	r.t.Helper()
	var lines []string
	for _, row := range r.csvRows(path) {
		lines = append(lines, strings.TrimRight(strings.Join(row, ","), ","))
	}
	rest := lines
	for _, line := range want {
		i := slices.IndexFunc(rest, func(got string) bool { return strings.HasPrefix(got, line) })
		if i < 0 {
			r.t.Errorf("%s: the file lacks %q:\n%s", path, line, strings.Join(lines, "\n"))
			return
		}
		rest = rest[i+1:]
	}
	r.checkWorkbook(path)
}

// serveCommands serves a new ledger with the currency USD, after some commands of the client bank.
func serveCommands(t *testing.T, o gateway.Options, commands ...string) *reader {
	r := &reader{t: t, site: serveEmpty(t, o)}
	for _, text := range slices.Concat([]string{"CreateCurrency USD 2"}, commands) {
		r.site.submit(t, "bank", text)
	}
	return r
}

// opening returns a command that opens accounts, each of which is given as kind/name.
func opening(accounts ...string) string {
	return group(len(accounts), func(i int) string {
		kind, name, _ := strings.Cut(accounts[i], "/")
		return fmt.Sprintf("Open %q kind %s floor none", name, kind)
	})
}

func group(n int, statement func(i int) string) string {
	all := make([]string, n)
	for i := range all {
		all[i] = statement(i)
	}
	return "Group { " + strings.Join(all, "; ") + " }"
}

func posting(date, debit, credit, amount string) string {
	return fmt.Sprintf("Post date %s debit %q %s, credit %q %[3]s", date, debit, amount, credit)
}

func TestFileIsTheReport(t *testing.T) {
	r := serveCommands(t, gateway.Options{},
		opening("asset/bank", "equity/capital", "income/sales:shop", "income/sales:=web"),
		posting("2025-02-01", "bank", "sales:shop", "1000 USD"),
		posting("2025-05-01", "bank", "sales:=web", "3.10 USD"),
		posting("2025-06-01", "bank", "capital", "5000 USD"))
	r.checkFile("/balance-sheet?to=2025-12-31", "Section,Account,Row,Currency,Balance",
		"Equity,capital,account,USD,5000.00", "Equity,Current year earnings,computed,USD,1003.10",
		"Equity,Total,total,USD,6003.10", "Balance sheet", "At the end of 2025-12-31", "Ledger ")
	r.checkFile("/balance-sheet?to=2025-05-31", "Equity,Total,total,USD,1003.10")
	r.checkFile("/income-statement?by=quarter",
		"Section,Account,Row,Currency,2025 Q1,2025 Q2,Total",
		"Income,sales:=web,account,USD,,3.10,3.10", "Income,Total,total,USD,1000.00,3.10,1003.10",
		"Net income,Total,total,USD,1000.00,3.10,1003.10")
	r.checkFile("/trial-balance", "Accounts,sales,subtotal,USD,,1003.10",
		"Accounts,Total,total,USD,6003.10,6003.10")
	r.checkFile("/tree?at=4", "Income,sales:shop,account,USD,1000.00",
		"Income,Total,total,USD,1000.00")
	r.checkFile("/statement?account=bank&from=2025-03-01", "Date,Entry,Memo,Reference,Account,",
		"2025-05-01,5,,,bank,sales:=web,3.10,,1003.10,USD",
		"Currency,Opening balance,Debits,Credits,Closing balance,Net change",
		"USD,1000.00,5003.10,0.00,6003.10,5003.10", "From: 2025-03-01")
	for path, want := range map[string]int{
		"/journal?from=x&format=csv": 400, "/tree?account=no&format=xlsx": 404,
		"/sql?sql=SELECT+1/nam&format=csv": 400, "/keys?format=csv": 400, "/tree?format=pdf": 400,
	} {
		if status, _, _ := r.get(path); status != want {
			t.Errorf("%s: status %d, want %d", path, status, want)
		}
	}
}

func TestFilesOfABankAccount(t *testing.T) {
	testenv.Slow(t)
	r := serveWorkshop(t)
	var marks []string
	for _, row := range r.csvRows("/statement?account=assets:bank")[:4] {
		marks = append(marks, row[len(row)-1])
	}
	if got, want := fmt.Sprint(marks), "[Bank cleared open cleared]"; got != want {
		t.Errorf("the statement's last column is %s, want %s", got, want)
	}
	r.checkFile("/open-items", "2025-12-10,", "Account,Currency,Cleared balance,Open items,Book",
		"assets:bank,EUR,4988.00,-265.50,4722.50")
	r.checkFile("/balance-sheet?to=2025-12-31&convert=EUR", "Equity,Total,total,EUR,265234.50",
		"Restated: entry")
}

// BenchmarkFiles saves reports of 100,000 rows.
func BenchmarkFiles(b *testing.B) {
	const rows, perCommand = 100_000, 250
	s := serveEmpty(b, gateway.Options{})
	s.submit(b, "bank", "CreateCurrency USD 2")
	s.submit(b, "bank", opening("asset/bank"))
	for first := 0; first < rows; first += perCommand {
		s.submit(b, "bank", group(perCommand, func(i int) string {
			name := fmt.Sprint("customers:", first+i)
			return fmt.Sprintf("Open %q kind liability; ", name) +
				posting("2025-01-01", "bank", name, "12.50 USD")
		}))
	}
	for _, path := range []string{"statement?account=bank&", "balance-sheet?", "transfers?"} {
		for _, format := range []string{"csv", "xlsx"} {
			b.Run(path+"format="+format, func(b *testing.B) {
				for b.Loop() {
					answer, err := s.Client().Get(s.URL + "/" + path + "format=" + format)
					if err != nil {
						b.Fatal(err)
					}
					n, err := io.Copy(io.Discard, answer.Body)
					if answer.Body.Close(); err != nil || n < rows {
						b.Fatalf("%s: %d bytes, %v", answer.Status, n, err)
					}
					b.SetBytes(n)
				}
			})
		}
	}
}

func TestFileNamesDiffer(t *testing.T) {
	r := serveCommands(t, gateway.Options{},
		opening("asset/ταμείο", "asset/τραπέζι", "income/x"),
		posting("2025-02-01", "ταμείο", "x", "1 USD"))
	names := map[string]bool{}
	for _, path := range []string{
		"/statement?account=ταμείο",
		"/statement?account=τραπέζι",
		"/income-statement?from=2025-01-01&to=2025-12-31",
		"/income-statement?from=2025-01-01&to=2025-12-31&by=month",
	} {
		answer, err := r.Get(r.site.URL + r.link(path, "CSV for spreadsheets"))
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		name := answer.Header.Get("Content-Disposition")
		if name == "" || names[name] {
			t.Errorf("%s is saved as %q, like another file", path, name)
		}
		names[name] = true
	}
}
