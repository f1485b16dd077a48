package sql

import (
	"math"
	"slices"

	"juno"
	"juno/internal/access/scope"
)

// functionTables returns the table-valued functions and the tables about tables.
func functionTables() []*tableInfo {
	return []*tableInfo{
		verifyTable("verify_chain", VerifyChain, [2]int{0, 2}, "verify_chain([from [, to]])",
			"recompute the hash chain"),
		verifyTable("verify_signatures", VerifySignatures, [2]int{0, 2},
			"verify_signatures([from [, to]])", "check every client signature"),
		verifyTable("verify_proofs", VerifyProofs, [2]int{0, 2}, "verify_proofs([from [, to]])",
			"check every node's attestations"),
		verifyTable("verify_balances", VerifyBalances, [2]int{0, 0}, "verify_balances()",
			"recompute every balance from the postings"),
		verifyTable("verify_snapshot", VerifySnapshot, [2]int{1, 1}, "verify_snapshot(index)",
			"check a snapshot against the log"),
		verifyTable("verify_all", VerifyAll, [2]int{0, 0}, "verify_all()", "all of the checks"),
		statementTable(), seriesTable(), tablesTable(), columnsTable(),
	}
}

// verifyTable defines the table-valued function for one check. args has the fewest and the most
// arguments.
func verifyTable(name string, k VerifyKind, args [2]int, usage, doc string) *tableInfo {
	type row = juno.Finding
	fields := []field[row]{
		f("check", kindText, pushNone, "what was checked",
			func(o *result, r *row) { o.string(r.Check) }),
		f("from_index", kindIndex, pushNone, "first entry",
			func(o *result, r *row) { o.index(r.From) }),
		f("to_index", kindIndex, pushNone, "index after the last entry",
			func(o *result, r *row) { o.index(r.To) }),
		f("items", kindInteger, pushNone, "how many things were checked",
			func(o *result, r *row) { o.unsigned(r.Items) }),
		f("ok", kindBoolean, pushNone, "1 if all is well",
			func(o *result, r *row) { o.bool(r.OK) }),
		f("first_bad_index", kindIndex, pushNone, "first entry that is wrong",
			func(o *result, r *row) { o.index(r.FirstBad) }),
		f("expected", kindText, pushNone, "what it should be",
			func(o *result, r *row) { o.text(r.Expected) }),
		f("actual", kindText, pushNone, "what it is",
			func(o *result, r *row) { o.text(r.Actual) }),
		f("detail", kindText, pushNone, "the rest",
			func(o *result, r *row) { o.text(r.Detail) }),
	}
	t := tableInfo{
		name: name, doc: doc, usage: usage, args: args, local: true, access: accessRefused,
	}
	return functionTable(t, fields, func(r *run, s *scan) (Cursor[row], error) {
		request, err := verifyRequest(r, k, s.arguments)
		if err != nil {
			return nil, err
		}
		// A check of entries that are not all held covers only the held ones. The check of a
		// snapshot names one index, which verifyRequest has accepted.
		if k != VerifySnapshot && r.first > 1 && request.From < r.first {
			// A result without findings would look like a result without faults.
			if request.To <= r.first {
				return nil, r.lacks()
			}
			r.lacking = true // no error, since each finding says where it begins
		}
		return r.source.Verify(r.ctx, request)
	})
}

// verifyRequest turns the arguments from and to into the half-open range [from, to). If from or
// to-1 is inside an atomic batch, it stands for the batch's end.
func verifyRequest(r *run, k VerifyKind, args [argumentsMax]argument) (VerifyRequest, error) {
	request := VerifyRequest{Kind: k, From: r.low, To: r.head.Index + 1}
	if args[0].given {
		at, err := r.heldIndex(args[0].value)
		if err != nil {
			return request, err
		}
		request.From = at
		if k == VerifySnapshot {
			request.To = at + 1
		}
	}
	if args[1].given {
		if to := args[1].value; to <= int64(request.From) && args[0].given {
			return request, refuse("to is the index after the last entry",
				"verify from %d to %d: the range is empty", request.From, to)
		}
		at, err := r.heldIndex(args[1].value - 1)
		if err != nil {
			return request, err
		}
		request.To = at + 1
	}
	return request, nil
}

// functionTable is like table, but for a table-valued function, which has arguments instead of
// as_of.
func functionTable[R any](t tableInfo, fields []field[R],
	open func(r *run, s *scan) (Cursor[R], error),
) *tableInfo {
	for _, f := range fields {
		t.columns = append(t.columns, f.columnInfo)
	}
	for i := range t.args[1] {
		t.columns = append(t.columns, columnInfo{
			name: "argument" + itoa(i+1), kind: t.argument(i),
			hidden: true, push: pushArg,
		})
	}
	t.open = func(r *run, s *scan) (reader, error) {
		cursor, err := open(r, s)
		if err != nil {
			return nil, err
		}
		given := s.arguments
		return &rows[R]{
			cursor: cursor, fields: fields, at: s.at, asOf: len(fields), given: &given,
			args: t.args[1],
		}, nil
	}
	return &t
}

// series is the cursor of generate_series.
type series struct {
	value, next, stop, step int64
	done                    bool
}

// Next implements Cursor.
func (s *series) Next() (*series, error) {
	if s.done || s.step > 0 && s.next > s.stop || s.step < 0 && s.next < s.stop {
		return nil, nil
	}
	s.value = s.next
	next, ok := add64(s.next, s.step)
	s.next, s.done = next, !ok
	return s, nil
}

// Close implements Cursor.
func (s *series) Close() {}

func seriesTable() *tableInfo {
	return functionTable(tableInfo{
		name: "generate_series", doc: "the integers from start to stop",
		usage: "generate_series(start [, stop [, step]])", args: [2]int{1, 3},
		access: accessPublic, exactWithoutHistory: true, cheap: true,
	}, []field[series]{
		f("value", kindInteger, pushNone, "the integer",
			func(o *result, r *series) { o.integer(r.value) }),
	}, func(_ *run, s *scan) (Cursor[series], error) {
		if slices.ContainsFunc(s.arguments[:], func(a argument) bool { return a.null }) {
			return &inMemory[series]{}, nil
		}
		r := &series{next: s.arguments[0].value, stop: math.MaxInt64, step: 1}
		if s.arguments[1].given {
			r.stop = s.arguments[1].value
		}
		if s.arguments[2].given {
			r.step = s.arguments[2].value
		}
		if r.step == 0 {
			return nil, refuse("", "generate_series with step 0")
		}
		return r, nil
	})
}

// inMemory is a cursor over rows in memory.
type inMemory[R any] struct{ rows []R }

// Next implements Cursor.
func (l *inMemory[R]) Next() (*R, error) {
	if len(l.rows) == 0 {
		return nil, nil
	}
	r := &l.rows[0]
	l.rows = l.rows[1:]
	return r, nil
}

// Close implements Cursor.
func (l *inMemory[R]) Close() {}

func tablesTable() *tableInfo {
	type row = juno.TableInfo
	return functionTable(tableInfo{
		name: "tables", doc: "the tables that can be queried",
		access: accessPublic, exactWithoutHistory: true,
	}, []field[row]{
		f("name", kindText, pushNone, "name of the table",
			func(o *result, r *row) { o.string(r.Name) }),
		f("usage", kindText, pushNone, "arguments of a table-valued function",
			func(o *result, r *row) { o.text(r.Usage) }),
		f("doc", kindText, pushNone, "what it holds",
			func(o *result, r *row) { o.string(r.Doc) }),
	}, func(r *run, _ *scan) (Cursor[row], error) {
		return r.tables()
	})
}

// columnRow is a row of the table columns.
type columnRow struct {
	table  string
	column juno.ColumnInfo
}

func columnsTable() *tableInfo {
	type row = columnRow
	return functionTable(tableInfo{
		name: "columns", doc: "their columns",
		access: accessPublic, exactWithoutHistory: true,
	}, []field[row]{
		f("table_name", kindText, pushNone, "name of the table",
			func(o *result, r *row) { o.string(r.table) }),
		f("name", kindText, pushNone, "name of the column",
			func(o *result, r *row) { o.string(r.column.Name) }),
		f("type", kindText, pushNone, "what its values are",
			func(o *result, r *row) { o.text(r.column.Kind.String()) }),
		f("doc", kindText, pushNone, "what they mean",
			func(o *result, r *row) { o.text(r.column.Doc) }),
	}, func(r *run, _ *scan) (Cursor[row], error) {
		tables, err := r.tables()
		return &columnRows{tables: tables}, err
	})
}

// tables returns all tables that the reader may know of, with the tables of contracts last.
func (r *run) tables() (*tableRows, error) {
	contracts, err := r.contracts(r.ctx)
	if err != nil {
		return nil, err
	}
	names := contracts.namesIn(scope.From(r.ctx))
	return &tableRows{own: catalog(), contracts: contracts, names: names}, nil
}

// tableRows describes tables one by one instead of all in memory, because clients can deploy any
// number of tables of contracts.
type tableRows struct {
	own       []*tableInfo
	contracts *contractSet
	names     []string
}

// Next implements Cursor.
func (c *tableRows) Next() (*juno.TableInfo, error) {
	var t juno.TableInfo
	switch {
	case len(c.own) > 0:
		t, c.own = c.own[0].info(), c.own[1:]
	case len(c.names) > 0:
		t, c.names = c.contracts.find(c.names[0]).info(), c.names[1:]
	default:
		return nil, nil
	}
	return &t, nil
}

// Close implements Cursor.
func (c *tableRows) Close() {}

// columnRows returns the columns of tables.
type columnRows struct {
	tables *tableRows
	left   []juno.ColumnInfo // the remaining columns of the current table
	row    columnRow
}

// Next implements Cursor.
func (c *columnRows) Next() (*columnRow, error) {
	for len(c.left) == 0 {
		t, err := c.tables.Next()
		if t == nil {
			return nil, err
		}
		c.row.table, c.left = t.Name, t.Columns
	}
	c.row.column, c.left = c.left[0], c.left[1:]
	return &c.row, nil
}

// Close implements Cursor.
func (c *columnRows) Close() {}
