package dialect

import (
	"context"
	"encoding/csv"
	"fmt"
	"math/big"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/db/sql"
	"juno/internal/node"
	"juno/internal/sql/parse"
	"juno/internal/sql/pgsystem"
	"juno/internal/test/pgreference"
	"juno/internal/test/testenv"
)

// pair is a ledger, and a PostgreSQL with the same rows.
type pair struct {
	ledger  *node.Ledger
	real    *pgreference.Server
	dialect *Dialect
}

// newPair returns a ledger with some payments, and copies its tables.
func newPair(t testing.TB) *pair {
	real := pgreference.Start(t)
	path := t.TempDir()
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"ann"}}); err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ledger.Close() })
	ann, err := ledger.Client("ann")
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		"CreateCurrency USD 2", "CreateCurrency EUR 2", "CreateAccount ann", "CreateAccount Bob",
		"CreateAccount été", "CreateAccount a_b%", "AdjustAccount ann 100 USD",
		"AdjustAccount ann 7 EUR",
		"Rent##CODEtransfer(ann->Bob, 12.50 USD)", "rent 'x'##CODEtransfer(ann->été, 0.07 USD)",
		"transfer(Bob->a_b%, 2 USD)", "transfer(ann->Bob, 7 EUR)",
	} {
		outcomes, err := ann.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		if err != nil || outcomes[0].Result.Status != juno.StatusOK {
			t.Fatalf("%s: %+v, %v", text, outcomes, err)
		}
	}
	p := &pair{ledger, real, New(juno.Schema{Tables: sql.Tables()})}
	for _, table := range []string{"accounts", "transfers", "settings", "keys"} {
		p.copy(t, table)
	}
	return p
}

// copy makes a table in PostgreSQL, with the types that the dialect says.
func (p *pair) copy(t testing.TB, table string) {
	s, err := p.dialect.Read("TABLE " + table)
	if err != nil {
		t.Fatal(err)
	}
	names, rows, err := p.ask(t, s.Text)
	if err != nil {
		t.Fatal(err)
	}
	var columns, lines []string
	for i, name := range names {
		columns = append(columns, `"`+name+`" `+pgsystem.TypeOf(s.Types[i]).Name)
	}
	for _, row := range rows {
		var cells []string
		for _, v := range row {
			cells = append(cells, "'"+strings.ReplaceAll(text(v), "'", "''")+"'")
			if v.Kind == juno.Null {
				cells[len(cells)-1] = "NULL"
			}
		}
		lines = append(lines, "("+strings.Join(cells, ", ")+")")
	}
	_, err = p.real.Query("CREATE TABLE " + table + " (" + strings.Join(columns, ", ") + ");\n" +
		"INSERT INTO " + table + " VALUES " + strings.Join(lines, ", ") + ";")
	if err != nil {
		t.Fatal(err)
	}
}

func text(v juno.Value) string {
	switch v.Kind {
	case juno.Integer:
		return strconv.FormatInt(v.Integer, 10)
	case juno.Float:
		return strconv.FormatFloat(v.Float, 'g', -1, 64)
	case juno.Blob:
		return fmt.Sprintf(`\x%x`, v.Blob)
	}
	return v.Text
}

// tester is a testing.TB or a rapid.T.
type tester interface {
	Errorf(format string, args ...any)
	Context() context.Context
}

// ask returns what the ledger answers.
func (p *pair) ask(t tester, query string) (names []string, rows [][]juno.Value, err error) {
	answer, err := p.ledger.Query(t.Context(), juno.Query{Text: query})
	if err != nil {
		return nil, nil, err
	}
	defer answer.Close()
	for _, c := range answer.Columns() {
		names = append(names, c.Name)
	}
	for {
		row, more := answer.Next()
		if !more {
			return names, rows, answer.Err()
		}
		rows = append(rows, slices.Clone(row))
	}
}

// TestSame asks both the same: the names of the columns, their types and all values must be equal.
// A statement that the dialect refuses stands in testdata/read.
func TestSame(t *testing.T) {
	testenv.Long(t)
	p := newPair(t)
	t.Run("written", p.written)
	t.Run("random", p.atRandom)
}

// written asks the statements of testdata/same.sql, one a line.
func (p *pair) written(t *testing.T) {
	lines, err := os.ReadFile("testdata/same.sql")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(lines)) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "--") {
			p.compare(t, line)
		}
	}
}

func (p *pair) compare(t tester, query string) {
	const between = "--- rows ---\n"
	out, err := p.real.Query(query + " \\gdesc\n\\echo " + between + query + ";")
	if err != nil {
		t.Errorf("%s\nPostgreSQL: %v", query, err)
		return
	}
	described, out, _ := strings.Cut(out, between)
	columns, _ := csv.NewReader(strings.NewReader(described)).ReadAll()
	want, _ := csv.NewReader(strings.NewReader(out)).ReadAll()
	s, err := p.dialect.Read(query)
	if err != nil {
		t.Errorf("%s\n%v", query, err)
		return
	}
	names, rows, err := p.ask(t, s.Text)
	if err != nil {
		t.Errorf("%s\n%s\n%v", query, s.Text, err)
		return
	}
	var ours, theirs []string
	for i, c := range columns[1:] {
		typ := "?"
		if i < len(s.Types) && s.Types[i] != 0 {
			typ = pgsystem.TypeOf(s.Types[i]).Name
		}
		if i >= len(names) || names[i] != c[0] || typ != "?" && !sameType(typ, c[1]) {
			t.Errorf("%s\ncolumn %d: got %v %s, want %v", query, i, names, typ, c)
			return
		}
	}
	for _, row := range rows {
		var cells []string
		for i, v := range row {
			cells = append(cells, canonical(text(v), columns[i+1][1], v.Kind == juno.Null))
		}
		ours = append(ours, strings.Join(cells, " | "))
	}
	for _, row := range want[min(1, len(want)):] {
		var cells []string
		for i, cell := range row {
			cells = append(cells, canonical(cell, columns[i+1][1], cell == "NULL"))
		}
		theirs = append(theirs, strings.Join(cells, " | "))
	}
	if order := strings.LastIndex(query, "ORDER BY"); order < 0 ||
		strings.Contains(query[order:], ")") {
		slices.Sort(ours)
		slices.Sort(theirs)
	}
	if !slices.Equal(ours, theirs) {
		t.Errorf("%s\n%s\ngot  %s\nwant %s", query, s.Text, strings.Join(ours, "\n     "),
			strings.Join(theirs, "\n     "))
	}
}

// sameType compares a type with its name in SQL.
func sameType(typ, shown string) bool {
	shown, _, _ = strings.Cut(shown, "(")
	return parse.New(shown, nil).ReadType().Name == typ
}

// canonical returns a value in one form, whatever its scale and its zone.
func canonical(s, typ string, null bool) string {
	switch {
	case null:
		return "NULL"
	case strings.HasPrefix(typ, "timestamp"):
		for _, layout := range []string{
			time.RFC3339Nano, "2006-01-02 15:04:05.999999-07", "2006-01-02 15:04:05.999999",
		} {
			if t, err := time.Parse(layout, s); err == nil {
				return t.UTC().Format(time.RFC3339Nano)
			}
		}
	case typ == "boolean":
		return map[string]string{"1": "t", "0": "f"}[s] + strings.Trim(s, "01")
	case typ == "double precision":
		if x, err := strconv.ParseFloat(s, 64); err == nil {
			return strconv.FormatFloat(x, 'g', 12, 64)
		}
	case strings.HasPrefix(typ, "numeric"), typ == "integer", typ == "bigint":
		if x, ok := new(big.Rat).SetString(strings.Replace(s, "%", "/", 1)); ok {
			return strings.TrimRight(strings.TrimRight(x.FloatString(12), "0"), ".")
		}
	}
	return s
}
