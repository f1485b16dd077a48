package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/db/sql"
	"juno/internal/books/dataset"
	"juno/internal/books/exporter"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/query"
	"juno/internal/serve/backend"
	"juno/internal/text/spreadsheet"
	"juno/shell"
)

var exportVerb = cli.Verb{
	Name:    "export",
	Summary: "export a table, a query or the books as csv, json, sql, parquet, xlsx or ledger",
	Help: `  juno export books --format csv --table accounts accounts.csv
  juno export books --format sql --table transfers --as-of 1200 transfers.sql
  juno export books --format parquet --table accounts_history history.parquet
  juno export books --table log - | wc -l
  juno export books --format ledger books.journal
  juno export books --format xlsx postings.xlsx
  juno export books --format xlsx --query "SELECT * FROM balances('2026-03-31')" q1.xlsx

FILE must not exist yet; - is standard output, and a pipe or a device is written to. In csv, lines
end with LF, NULL is an empty field, and an empty text is "". In json, the file is one array with an
object for each row.

In csv, text that a spreadsheet would evaluate (it begins with = + - @, a tab or a line break) is
written after an apostrophe, and a note says how many cells that changed. Numbers and amounts are
never changed. juno import and read_csv remove that apostrophe. With --raw, and on standard output,
all text is exact, for programs.

Amounts are exact, and written as text in every format. In parquet, each also has a column
NAME_decimal: a DECIMAL(38) with the largest scale of the ledger's currencies, NULL where an amount
does not fit, and omitted if no currency has a fixed scale. Times are TIMESTAMP, and the metadata
identifies the ledger and the entry.

ledger writes all entries as a journal for hledger and Ledger, and takes no --table. xlsx has typed
cells, and without --table holds the postings. docs/reference/IMPORT.md describes both.

Other subcommands copy more: juno snapshot export writes the ledger as one verifiable file, juno
backup copies it with its keys, juno archive keeps its log, juno dataset writes its history as
Parquet files, and juno audit a period's books with proofs.
` + sourceHelp,
	Args:  "DIR FILE",
	Setup: setupExport,
}

// exportWriter writes the rows of a table in one format.
type exportWriter func(w io.Writer, table string, rows juno.Rows) error

// sqlBatchRows is how many rows one INSERT of an SQL export holds.
const sqlBatchRows = 200

// exportCall holds the flags of one run of juno export.
type exportCall struct {
	format, table, asOf, zone string
	raw                       bool
	escaper                   spreadsheet.Escaper
	// query has the values of --query and --dialect, and args the values of --arg.
	query juno.Query
	args  texts
}

func setupExport(set *flag.FlagSet) cli.Action {
	var e exportCall
	set.StringVar(&e.format, "format", "csv", "csv, json, sql, parquet, xlsx or ledger")
	set.StringVar(&e.table, "table", "", "the `table`, as \\d shows it")
	set.StringVar(&e.asOf, "as-of", "", "export the state after this `index`, at this time "+
		"(2026-03-31 23:59:59), or at the end of this day (default: the current state)")
	set.StringVar(&e.zone, "timezone", "", "the time `zone` of --as-of and --query (default: UTC)")
	set.StringVar(&e.query.Text, "query", "", "export the result of this `SQL` statement")
	set.Var(&e.args, "arg", "bind a SQL parameter, `name=value`, as in juno shell; may be repeated")
	set.StringVar(&e.query.Dialect, "dialect", "", "SQL dialect: juno (default) or postgres")
	set.BoolVar(&e.raw, "raw", false, "in csv, write exact text, even if it looks like a formula")
	from := sourceFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		if err := refuseEmpty(set, "query"); err != nil {
			return err
		}
		from.path = words[0]
		return e.run(ctx, c, from, words[1])
	}
}

func (e *exportCall) run(ctx context.Context, c cli.Console, from *source, file string) error {
	// The writers of parquet and ledger need the open ledger, so they are nil here and are set
	// by export.
	write, known := map[string]exportWriter{
		"csv": e.writeCSV, "json": writeJSON, "sql": writeSQL, "parquet": nil,
		"xlsx": exporter.WriteXLSX, "ledger": nil,
	}[e.format]
	if !known {
		return cli.Usagef("--format %q: want csv, json, sql, parquet, xlsx or ledger", e.format)
	}
	if e.raw && e.format != "csv" {
		return cli.Usagef("--raw applies to csv only, not to --format %s", e.format)
	}
	// Standard output is read by a program, and not by a spreadsheet.
	e.raw = e.raw || file == "-"
	if err := e.chooseQuery(ctx, c); err != nil {
		return err
	}
	return from.withReader(ctx, c,
		func(ledger *node.Ledger) error { return e.export(ctx, c, ledger, write, file) })
}

// export writes the rows of e.query to a file. write is nil for the formats parquet and ledger.
func (e *exportCall) export(
	ctx context.Context, c cli.Console, ledger *node.Ledger, write exportWriter, file string,
) error {
	at, err := e.at(ctx, ledger)
	if err != nil {
		return err
	}
	if e.format == "ledger" {
		write = func(w io.Writer, _ string, rows juno.Rows) error {
			return exporter.WriteLedger(ctx, w, ledger, at, rows, func(text string) {
				fmt.Fprintf(c.Err, "warning: %s\n", text)
			})
		}
	} else if write == nil {
		// The format is parquet. Its decimal columns need the largest scale of the ledger's
		// currencies.
		scale, err := backend.FixedScale(ctx, ledger, at)
		if err != nil {
			return err
		}
		write = func(w io.Writer, table string, rows juno.Rows) error {
			return writeParquet(w, table, ledger.Directory().Genesis, scale, rows)
		}
	}
	q := e.query
	q.At = at
	if q.Text == "" {
		if q, err = exporter.PostingsQuery(ctx, ledger, at, e.format == "xlsx"); err != nil {
			return err
		}
	}
	rows, err := ledger.Query(ctx, q)
	if err != nil {
		return err
	}
	defer rows.Close()
	out, err := createOutput(c, file)
	if err != nil {
		return err
	}
	if err := out.end(write(out, e.table, rows)); err != nil {
		return err
	}
	e.report(out.messages, file, rows)
	e.warnOfExtension(c.Err, file)
	return nil
}

// extensionFormats maps the extension of a file name to the format that it suggests.
var extensionFormats = map[string]string{
	".csv": "csv", ".json": "json", ".sql": "sql", ".parquet": "parquet", ".xlsx": "xlsx",
	".xls": "xlsx", ".journal": "ledger", ".ledger": "ledger", ".hledger": "ledger",
}

// warnOfExtension warns if the name of a file contradicts its format. The name does not choose the
// format, because existing scripts rely on the default.
func (e *exportCall) warnOfExtension(w io.Writer, file string) {
	named := extensionFormats[strings.ToLower(filepath.Ext(file))]
	if named != "" && named != e.format {
		fmt.Fprintf(w, "warning: %s was written as %s, despite its extension; for %s, remove it "+
			"and use --format %s\n", file, e.format, named, named)
	}
}

// report prints which table was written as of which entry, and any notes on the rows.
func (e *exportCall) report(w io.Writer, file string, rows juno.Rows) {
	head := rows.Head()
	fmt.Fprintf(w, "%s as of entry %d (%s) in %s\n", e.table, head.Index, head.Time, file)
	// lacks is the number of early entries that the ledger no longer has.
	if lacks := query.Wrap(rows).Lacks(); lacks > 0 && e.format == "ledger" {
		fmt.Fprintf(w, "note: opening balances stand for entries 1 to %d\n", lacks)
	} else {
		for _, note := range query.Wrap(rows).Notes() {
			fmt.Fprintln(w, note)
		}
	}
	if n := e.escaper.Count; n > 0 {
		cells := "cells"
		if n == 1 {
			cells = "cell"
		}
		fmt.Fprintf(w, "note: %d text %s that a spreadsheet would evaluate got a leading "+
			"apostrophe; --raw writes the exact text\n", n, cells)
	}
}

// chooseQuery completes e.query, whose rows are written, and names them in e.table. Without --table
// and --query, the formats ledger and xlsx export the postings. Their query depends on the ledger,
// so its text stays empty.
func (e *exportCall) chooseQuery(ctx context.Context, c cli.Console) (err error) {
	hasQuery := e.query.Text != ""
	switch {
	case !hasQuery && (len(e.args) > 0 || e.query.Dialect != ""):
		return cli.Usagef("--arg and --dialect need --query")
	case e.format == "ledger" && (hasQuery || e.table != ""):
		return cli.Usagef("--format ledger writes all entries, and takes no --table or --query")
	case hasQuery && e.table != "":
		return cli.Usagef("--table and --query both choose the rows: give one of them")
	case hasQuery:
		e.table, e.query.TimeZone = "result", e.zone
		if e.query.Args, err = shell.ParseArgs(e.args); err != nil {
			return cli.Usagef("%v", err)
		}
		return includeFiles(ctx, c, &e.query, false)
	case e.table == "" && (e.format == "ledger" || e.format == "xlsx"):
		e.table = "postings"
		return nil
	case e.table == "":
		return cli.Usagef("for the whole ledger in one file, use juno snapshot export; "+
			"otherwise give --query, or --table with one of %s", strings.Join(tableNames(), ", "))
	case !isTable(e.table):
		return cli.Usagef("--table %q: want one of %s", e.table, strings.Join(tableNames(), ", "))
	}
	e.query.Text = "SELECT * FROM " + e.table
	return nil
}

// at returns the index at which the table is read: the point of --as-of, or the head if that flag
// is absent or 0.
func (e *exportCall) at(ctx context.Context, ledger *node.Ledger) (juno.Index, error) {
	if e.asOf == "" || e.asOf == "0" {
		return ledger.Head().Index, nil
	}
	return indexAt(ctx, ledger, e.asOf, e.zone)
}

// indexAt converts a point in time to an index. The text is an index, a time, or a date, which
// stands for the end of that day. An empty zone is UTC.
func indexAt(ctx context.Context, ledger backend.Queried, text, zone string) (juno.Index, error) {
	index, err := strconv.ParseUint(text, 10, 64)
	if err == nil && index > 0 {
		return juno.Index(index), nil
	}
	query := "SELECT index_at(?)"
	if _, err := time.Parse(time.DateOnly, text); err == nil {
		query = "SELECT index_at(end_of_day(?))"
	}
	at, err := backend.OneInteger(ctx, ledger,
		juno.Query{Text: query, Args: juno.Args(juno.TextValue(text)), TimeZone: zone})
	return juno.Index(at), err
}

func writeParquet(
	w io.Writer, table string, genesis *juno.Genesis, scale int, rows juno.Rows,
) error {
	_, err := dataset.WriteParquet(w, dataset.Table{
		Name: table, Ledger: genesis.ID(), Decimals: scale, Software: version,
	}, rows)
	return err
}

func isTable(name string) bool { return slices.Contains(tableNames(), name) }

func tableNames() []string {
	var names []string
	for _, t := range sql.Tables() {
		if !t.Function {
			names = append(names, t.Name)
		}
	}
	return names
}

// writeCSV writes a table by the shell's rules of CSV, and escapes its text unless --raw is given.
func (e *exportCall) writeCSV(w io.Writer, _ string, rows juno.Rows) error {
	escape := e.escaper.Text
	if e.raw {
		escape = func(text string) string { return text }
	}
	columns := slices.Clone(rows.Columns())
	for i := range columns {
		columns[i].Name = escape(columns[i].Name)
	}
	_, err := w.Write(shell.AppendCSVHeader(nil, columns))
	var line []byte
	var cells []juno.Value
	for row, ok := rows.Next(); ok && err == nil; row, ok = rows.Next() {
		cells = append(cells[:0], row...)
		for i := range cells {
			if cells[i].Kind == juno.Text {
				cells[i].Text = escape(cells[i].Text)
			}
		}
		line = shell.AppendCSV(line[:0], cells)
		_, err = w.Write(line)
	}
	return errors.Join(rows.Err(), err)
}

// writeJSON writes a table in the shell's format json.
func writeJSON(w io.Writer, _ string, rows juno.Rows) error { return shell.WriteJSON(w, rows) }

// writeSQL writes a table as portable CREATE TABLE and INSERT statements. Amounts are written as
// text to keep them exact: a NUMERIC column would round the fraction 1%3, and in SQLite it would
// round decimals too.
func writeSQL(w io.Writer, table string, rows juno.Rows) error {
	names := make([]string, len(rows.Columns()))
	for i, c := range rows.Columns() {
		kind := "TEXT"
		if c.Kind.Cells() == juno.Integer {
			kind = "BIGINT"
		}
		names[i] = `"` + strings.ReplaceAll(c.Name, `"`, `""`) + `" ` + kind
	}
	_, err := fmt.Fprintf(w, "CREATE TABLE %s (%s);\n", table, strings.Join(names, ", "))
	n := 0
	for row, ok := rows.Next(); ok && err == nil; row, ok = rows.Next() {
		values := make([]string, len(row))
		for i, v := range row {
			values[i] = literal(v)
		}
		before := ",\n"
		if n%sqlBatchRows == 0 {
			before = fmt.Sprintf("INSERT INTO %s VALUES\n", table)
			if n > 0 {
				before = ";\n" + before
			}
		}
		n++
		_, err = fmt.Fprintf(w, "%s(%s)", before, strings.Join(values, ", "))
	}
	if n > 0 && err == nil {
		_, err = fmt.Fprintln(w, ";")
	}
	for _, note := range query.Wrap(rows).Notes() {
		if err == nil {
			_, err = fmt.Fprintln(w, "--", note)
		}
	}
	return errors.Join(err, rows.Err())
}

// literal returns a value as an SQL literal. Everything but NULL, an integer or a float is quoted
// as text.
func literal(v juno.Value) string {
	switch v.Kind {
	case juno.Null:
		return "NULL"
	case juno.Integer, juno.Float:
		return v.Plain()
	}
	return "'" + strings.ReplaceAll(v.Plain(), "'", "''") + "'"
}
