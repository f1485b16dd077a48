package emit

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// The arguments of a table-valued function are the one thing in FROM that SQLite lets refer to
// earlier sources. Set-returning calls and LATERAL subqueries are such functions, whose argument is
// a blob of packed values.

// widthMax bounds the columns of a table-valued function, which has two more for its arguments.
const widthMax = 496

type rowsFunc = func(c *types.Call, packed string) (types.Iterator, error)

// rows writes a table-valued function.
func (w *writer) rows(name string, columns int, packed string, open rowsFunc) string {
	if columns > widthMax {
		fail(-1, types.Errorf("54011", "too many columns in %s: more than %d", name, widthMax))
	}
	width := 4 // few widths, because each is a table that a connection must declare
	for width < columns {
		width = min(4*width, widthMax)
	}
	s := Site{Name: rowsPrefix + itoa(width), Width: width, Func: &types.Signature{
		Name: name,
		Rows: func(c *types.Call, args []types.Value) (types.Iterator, error) {
			return open(c, args[0].Text)
		},
	}}
	w.program.Sites = append(w.program.Sites, s)
	return s.Name + "(" + itoa(len(w.program.Sites)-1) + ", " + packed + ")"
}

// lateral writes a subquery whose rows an aggregate packs for each row on the left.
func (w *writer) lateral(q *tree.Query) string {
	width := max(len(q.Columns), 1)
	columns := make([]string, width)
	for i := range columns {
		columns[i] = columnName(i)
	}
	packed := "(SELECT " + w.helper(packRows, columns...) + " FROM " + w.subquery(q) + ")"
	return w.rows("LATERAL", width, packed, unpackRows(width))
}

func unpackRows(width int) rowsFunc {
	return func(_ *types.Call, packed string) (types.Iterator, error) {
		row := make([]types.Value, width)
		return func() ([]types.Value, error) {
			if packed == "" {
				return nil, nil
			}
			packed = unpack(packed, row)
			return row, nil
		}, nil
	}
}

// constantRows writes a long VALUES of constants, and returns "" for any other.
func (w *writer) constantRows(rows [][]*tree.Expr) string {
	if len(rows) <= inlineRowsMax || len(rows[0]) > widthMax {
		return ""
	}
	var packed []byte
	for _, row := range rows {
		for _, e := range row {
			if e = bare(e); e.Op != tree.OpConst {
				return ""
			}
			packed = pack(packed, e.Value)
		}
	}
	text, open := w.spend(string(packed)), unpackRows(len(rows[0]))
	w.program.DataBytes += len(text)
	return w.rows("VALUES", len(rows[0]), "x''",
		func(c *types.Call, _ string) (types.Iterator, error) { return open(c, text) })
}

// setCall is a set-returning call without its tree.
type setCall struct {
	f      *types.Signature
	args   []types.Type
	result types.Type
	// whole says that a row of several columns becomes one record.
	whole bool
	// data, unless it is empty, is the first argument: a long literal that SQLite need not copy.
	data string
}

// inlineBytesMax bounds the literal that a set-returning call gets through the statement's text.
const inlineBytesMax = 64 << 10

// oneRow is the set of a scalar expression in FROM.
var oneRow = &types.Signature{
	Name: "FROM", Flags: types.TakesNull,
	Rows: func(_ *types.Call, row []types.Value) (types.Iterator, error) {
		return func() (next []types.Value, _ error) {
			next, row = row, nil
			return next, nil
		}, nil
	},
}

// functionRows writes a call in FROM.
func (w *writer) functionRows(s *tree.Source) string {
	list, whole := []*tree.Expr{s.Call}, s.Call.Func == sideBySide
	if whole {
		list = s.Call.Args
	}
	var calls []setCall
	var args []string
	for _, e := range list {
		if !isSetCall(e) {
			e = callOf(oneRow, e)
		}
		call := setCall{f: e.Func, args: typesOf(e.Args), result: e.Type, whole: whole}
		passed := e.Args
		if len(passed) > 0 && isLongText(passed[0]) {
			call.data, passed = passed[0].Value.Text, passed[1:]
			w.program.DataBytes += len(call.data)
			args = append(args, "NULL")
		}
		calls = append(calls, call)
		args = append(args, w.exprs(passed)...)
	}
	checkArgs(s.Call.Offset, len(args))
	width, ordinality := len(s.Columns), s.Ordinality
	return w.rows(calls[0].f.Name, width, w.helper(packValues, args...),
		func(c *types.Call, packed string) (types.Iterator, error) {
			return openCalls(c.Env, calls, packed, width, ordinality)
		})
}

func isLongText(e *tree.Expr) bool {
	return e.Op == tree.OpConst && e.Type == types.Text && len(e.Value.Text) > inlineBytesMax
}

// openCalls returns the rows of one call, or of several with one column each.
func openCalls(
	env *types.Env, calls []setCall, packed string, width int, ordinality bool,
) (types.Iterator, error) {
	sets := make([]types.Iterator, len(calls))
	for i, c := range calls {
		args := make([]types.Value, len(c.args))
		packed = unpack(packed, args)
		if c.data != "" {
			args[0] = types.Str(c.data)
		}
		if c.f.Flags&types.TakesNull == 0 && slices.ContainsFunc(args, types.Value.IsNull) {
			continue
		}
		var err error
		sets[i], err = c.f.Rows(&types.Call{Env: env, Args: c.args, Result: c.result}, args)
		if err != nil {
			return nil, err
		}
	}
	row, n := make([]types.Value, width), int64(0)
	return func() (next []types.Value, _ error) {
		clear(row)
		for i, set := range sets {
			if set == nil {
				continue
			}
			values, err := set()
			switch {
			case err != nil:
				return nil, err
			case values == nil:
				sets[i] = nil
				continue
			case calls[i].whole && len(calls[i].f.Columns) > 1:
				row[i] = calls[i].record(values)
			default:
				copy(row[i:], values)
			}
			next = row
		}
		if n++; ordinality {
			row[width-1] = types.Int(n)
		}
		return next, nil
	}, nil
}

// record returns a row as one value. A column of type AnyElement has that of the first argument's
// elements.
func (s setCall) record(values []types.Value) types.Value {
	l := types.List{Lower: 1, Items: make([]types.Item, len(s.f.Columns))}
	for i, c := range s.f.Columns {
		if c.Type == types.AnyElement {
			c.Type = s.args[0].Element()
		}
		l.Items[i] = types.Item{Type: c.Type, Name: c.Name, Value: values[i]}
	}
	return l.Value()
}
