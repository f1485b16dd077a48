package expand

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sys/home"
)

const readCSV = "read_csv"

const (
	// fileBytesMax bounds a file, and the rows of all files of a statement as they are sent.
	fileBytesMax = parse.DataBytesMax
	// remoteBytesMax bounds the rows for a cluster. It leaves 4 KiB of rpc.QueryBytesMax for the
	// rest of the statement.
	remoteBytesMax = 60 << 10
)

// The SQLSTATEs of read_csv.
const (
	stateArgument = "22023"
	stateFile     = "22P04"
	stateLimit    = "54000"
)

const callExample = "read_csv('list.csv', decimal => ',')"

// defineFile reads the file of a call, and returns the quoted name of its WITH query.
func (e *expander) defineFile(s *parse.Statement, call *parse.Expr) string {
	written, at := s.Text[call.Start:call.End], -1
	if name, known := e.files[written]; known {
		return name
	}
	// An error has an offset only in the statement itself, and not in the definition of a view.
	if s == e.top {
		at = call.Start
	}
	path, options := e.arguments(call, at)
	table, err := e.readFile(path, options)
	if err != nil {
		parse.Fail(stateFile, at, "", "read_csv: %v", err)
	}
	// Verifiers print this name, which thus tells the reader of a receipt where the rows came from.
	base := juno.Clean(strings.ReplaceAll(filepath.Base(path), `"`, ""))
	name := quoteName(parse.FilePrefix + base)
	taken := func(other string) bool { return strings.EqualFold(other, name) }
	for n := 2; slices.ContainsFunc(slices.Collect(maps.Values(e.files)), taken); n++ {
		name = quoteName(fmt.Sprintf("%s%d %s", parse.FilePrefix, n, base))
	}
	e.files[written] = name
	comments := "-- These rows came from the caller, not from the ledger. SHA-256 of the file: " +
		table.Digest + "\n"
	for _, text := range table.Warnings {
		warning := base + ": " + juno.Clean(text)
		e.out.Warnings = append(e.out.Warnings,
			query.Note{Text: warning, Warning: true, Harmless: table.Harmless[text]})
		comments += "-- warning: " + warning + "\n"
	}
	rows := encode(table)
	e.count(len(rows.literal), path, at)
	e.define(piece{text: name + " AS MATERIALIZED (\n" + comments + rows.query(table) + ")"})
	return name
}

// arguments reads the arguments of a call of read_csv. An option is name => value, or name = value
// as in DuckDB. at is the offset for errors, or -1.
func (e *expander) arguments(call *parse.Expr, at int) (path string, o bookfile.TableOptions) {
	unnamed := len(call.Args) - len(call.Call.ArgNames)
	if unnamed == 0 {
		parse.Fail(stateArgument, at, callExample, "read_csv needs the name of a file")
	}
	for i := 1; i < len(call.Args); i++ {
		name, value := "", call.Args[i]
		switch {
		case i >= unnamed:
			name = call.Call.ArgNames[i-unnamed].Text
		case value.Op == parse.OpBinary && value.Text == "=" && value.Args[0].Op == parse.OpName:
			name, value = value.Args[0].Names[0].Text, value.Args[1]
		default:
			parse.Fail(stateArgument, at, callExample, "the options of read_csv have names")
		}
		if err := o.Set(parse.Lower(name), e.constant(value, at)); err != nil {
			parse.Fail(stateArgument, at, "", "read_csv: %.40s: %v", name, err)
		}
	}
	return e.constant(call.Args[0], at), o
}

// constant returns the text of a literal or of a named parameter. Nothing else is accepted, so that
// no value in the ledger can choose a file.
func (e *expander) constant(x *parse.Expr, at int) string {
	if x.Op == parse.OpString || x.Op == parse.OpInteger || x.Op == parse.OpBool {
		return x.Text
	}
	i := slices.IndexFunc(e.Args, func(a juno.Arg) bool {
		return x.Op == parse.OpParam && a.Name != "" && a.Name == x.Text[1:]
	})
	if i < 0 {
		parse.Fail(stateArgument, at, callExample,
			"an argument of read_csv is a literal, or a named parameter that has a value")
	}
	return e.Args[i].Value.Plain()
}

func (e *expander) readFile(path string, o bookfile.TableOptions) (*bookfile.Table, error) {
	f, err := os.Open(home.Expand(path))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	content, err := io.ReadAll(io.LimitReader(f, fileBytesMax+1))
	if err != nil {
		return nil, err
	}
	if len(content) > fileBytesMax {
		return nil, fmt.Errorf("%s has more than %d MiB: %s", path, fileBytesMax>>20, smallerHint)
	}
	table, err := bookfile.ReadTable(e.ctx, content, o)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return table, nil
}

const smallerHint = "split the file, or remove columns"

// count adds the bytes of a file's rows to the statement's total, and fails beyond the limit.
func (e *expander) count(bytes int, path string, at int) {
	e.dataBytes += bytes
	limit, hint := fileBytesMax, smallerHint
	if e.Remote {
		limit = remoteBytesMax
		hint += fmt.Sprintf("; on the directory of a node or of a copy, the limit is %d MiB",
			fileBytesMax>>20)
	}
	if e.dataBytes > limit {
		parse.Fail(stateLimit, at, hint,
			"read_csv: with %s the statement has %d bytes of rows, at most %d", path, e.dataBytes,
			limit)
	}
}

// encodedRows are the rows of a table in one string literal. VALUES would cost a node several
// hundred bytes of memory for each cell.
type encodedRows struct {
	literal         string
	cellEnd, rowEnd rune // characters that no cell has
}

// encode joins the cells and rows of a table. It prefers | and the newline as separators, and
// otherwise takes characters that occur in no cell, so that nothing needs an escape.
func encode(t *bookfile.Table) encodedRows {
	const pilcrow = '¶' // the search for other separators begins here
	used := map[rune]bool{}
	for _, row := range t.Rows {
		for _, cell := range row {
			for _, r := range cell {
				if r == '|' || r == '\n' || r >= pilcrow {
					used[r] = true
				}
			}
		}
	}
	unused := func(r rune) rune {
		for used[r] || !utf8.ValidRune(r) && r <= utf8.MaxRune {
			r = max(r+1, pilcrow)
		}
		if r > utf8.MaxRune {
			parse.Fail(stateFile, -1, "", "read_csv: the file has every character of Unicode")
		}
		used[r] = true
		return r
	}
	rows := encodedRows{rowEnd: unused('\n'), cellEnd: unused('|')}
	lines := make([]string, len(t.Rows))
	for i, row := range t.Rows {
		// An empty line stands for a row with one empty cell. Write it as a separator, because a
		// table with only that row would otherwise be the empty text, which decodes to no row at
		// all.
		lines[i] = cmp.Or(strings.Join(row, string(rows.cellEnd)), string(rows.cellEnd))
	}
	rows.literal = quoteText(strings.Join(lines, string(rows.rowEnd)))
	return rows
}

// query returns the SELECT that decodes the rows, in either dialect.
func (r encodedRows) query(t *bookfile.Table) string {
	columns := make([]string, len(t.Columns))
	for i, c := range t.Columns {
		columns[i] = fmt.Sprintf("nullif(split_part(line, '%c', %d), '')::%s AS %s", r.cellEnd, i+1,
			c.Type, quoteName(c.Name))
	}
	return fmt.Sprintf("SELECT %s\nFROM %s(\n%s, chr(%d)) AS file(line)",
		strings.Join(columns, ",\n  "), parse.DataFunction, r.literal, r.rowEnd)
}
