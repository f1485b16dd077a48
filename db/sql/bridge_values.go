package sql

import (
	"errors"
	"math"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/emit"
	"juno/internal/sql/schema"
	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"

	lite "modernc.org/sqlite/lib"
)

// executable is what the execution of a statement needs of its tree.
type executable struct {
	program *emit.Program
	hints   []hint
	env     *types.Env
	params  []types.Type
	width   int          // of its rows
	times   []*tree.Expr // tree.Statement.Moments
	// results and resultTypes describe the columns that SQLite returns, except for hidden ones.
	results     []juno.Column
	resultTypes []types.Type
	money       []bool // see tree.Column.Money
}

// compile writes a statement for SQLite, which computes no results if they are read directly.
func compile(s *tree.Statement, direct bool) (executable, error) {
	written := s
	if direct {
		written = withoutResults(s)
	}
	hints, remove := addHints(written)
	program, err := emit.Statement(written)
	remove()
	x := executable{program: program, hints: hints, env: s.Env, params: s.Params, times: s.Moments}
	columns := s.Query.Columns
	if s.Explain {
		number := tree.Column{Type: types.Int8, Kind: juno.Integer}
		columns = []tree.Column{number, number, number, {Type: types.Text, Kind: juno.Text}}
	}
	x.width = len(columns)
	for _, c := range columns {
		if direct && c.Written != "" { // such results have always been named as they are written
			c.Name = c.Written
		}
		if !c.Hidden {
			x.results = append(x.results, juno.Column{Name: c.Name, Kind: c.Kind})
			x.resultTypes, x.money = append(x.resultTypes, c.Type), append(x.money, c.Money)
		}
	}
	return x, err
}

// size returns about how much memory a compiled statement takes.
func (x *executable) size() int {
	const siteBytes, itemBytes = 256, 64
	names := 0
	for _, c := range x.results {
		names += len(c.Name)
	}
	for i := range x.hints {
		names += x.hints[i].bytes()
	}
	return len(x.program.Text) + x.program.DataBytes + names +
		siteBytes*(len(x.program.Sites)+len(x.times)) + itemBytes*(len(x.results)+len(x.params))
}

// arguments converts the arguments of a statement to the types of its parameters.
func (x *executable) arguments(env *types.Env, args []juno.Arg) ([]types.Value, error) {
	values := make([]types.Value, min(len(args), len(x.params)))
	for i := range values {
		var err error
		if values[i], err = convertArgument(env, &args[i].Value, x.params[i]); err == nil {
			continue
		}
		q, ok := errors.AsType[*juno.QueryError](err)
		if !ok {
			return nil, err
		}
		placed, p := *q, emit.Param{Name: "$" + strconv.Itoa(i+1), Offset: -1}
		if i < len(x.program.Params) && x.program.Params[i].Name != "" {
			p = x.program.Params[i]
		}
		placed.Message, placed.Offset = "parameter "+p.Name+": "+q.Message, p.Offset
		return nil, &placed
	}
	return values, nil
}

// convertArgument returns a value as a type. A text is in PostgreSQL's input form.
func convertArgument(env *types.Env, arg *juno.Value, to types.Type) (v types.Value, err error) {
	switch arg.Kind {
	case juno.Null:
		return v, nil
	case juno.Text:
		if to == types.Text {
			return types.Str(arg.Text), nil
		}
		return env.Input(to, arg.Text)
	case juno.Exact:
		v = types.Str(arg.Text)
	case juno.Float:
		if v = types.Real(arg.Float); math.IsNaN(arg.Float) {
			return v, errNaN
		}
	case juno.Blob:
		v = types.Bytes(string(arg.Blob))
	case juno.Instant:
		v, err = times.FromTime(time.UnixMilli(arg.Integer))
	default:
		v = types.Int(arg.Integer)
	}
	from := schema.TypeOf(arg.Kind)
	if from == to || err != nil {
		return v, err
	}
	// A cast to an integer would round, where its text is refused.
	cast := builtin.Cast(env.Profile, from, to)
	if cast == nil || v.Class != types.Integer && schema.KindOf(to) == juno.Integer {
		text, err := env.Output(from, v)
		if err != nil {
			return v, err
		}
		return env.Input(to, text)
	}
	if cast.Convert == nil {
		return v, nil
	}
	call := &types.Call{Env: env, Args: []types.Type{from}, Result: to}
	return cast.Convert(call, []types.Value{v})
}

// latestMoment returns the latest time that AS OF names by constants and arguments, or 0. A time
// that depends on the clock, or is invalid, is left to the execution.
func (x *executable) latestMoment(args []juno.Arg) (latest juno.Millis) {
	if len(x.times) == 0 {
		return 0
	}
	env, clock := *x.env, false
	env.Now = func() time.Time { clock = true; return time.Unix(0, 0) }
	values, err := x.arguments(&env, args)
	if err != nil || clock {
		return 0
	}
	for _, e := range x.times {
		v, err := emit.Evaluate(&env, e, values)
		if t, ok := parseInstant(v.Text); ok && err == nil && !clock {
			latest = max(latest, t.at)
		}
		clock = false
	}
	return latest
}

// startProgram prepares the statement, binds its arguments and runs it to its first row.
func (a *answer) startProgram(args []juno.Arg) error {
	results := a.plan.results
	a.columns = append(make([]juno.Column, 0, len(results)), results...)
	a.row, a.ends = make([]juno.Value, len(a.columns)), make([]int, len(a.columns))
	return a.runProgram(a.plan, args)
}

// runProgram makes a.stmt the program of a plan, and runs it to its first row.
func (a *answer) runProgram(plan *plan, args []juno.Arg) error {
	if err := a.bindProgram(plan, args); err != nil {
		return err
	}
	a.watchRescans(plan, args)
	return a.step()
}

// bindProgram is runProgram without the first step.
func (a *answer) bindProgram(plan *plan, args []juno.Arg) error {
	x, c := &plan.executable, a.conn
	a.run.beginSites(plan)
	if err := c.provide(x.program); err != nil {
		return err
	}
	if err := c.openCatalog(a.run); err != nil {
		return err
	}
	p, _, err := c.prepare(x.program.Text)
	if err != nil {
		return a.unprepared(err)
	}
	a.stmt = p
	values, err := x.arguments(&a.run.env, args)
	if a.run.giveBack(); err != nil {
		return err
	}
	a.run.closeHashes()
	a.run.programUse = programUse{plan: plan, params: values}
	for i := range min(len(values), len(x.program.Params)) {
		if err := c.bindTyped(p, int32(i+1), &values[i]); err != nil {
			return err
		}
	}
	for _, o := range x.program.Offsets {
		v, err := o.Value(&a.run.env, values)
		if a.run.giveBack(); err == nil {
			err = c.bindTyped(p, int32(o.Param), &v)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// bindTyped binds one value, which SQLite copies.
func (c *conn) bindTyped(p *prepared, n int32, v *types.Value) error {
	if n > lite.Xsqlite3_bind_parameter_count(c.tls, p.handle) {
		return nil
	}
	c.out.grow(len(v.Text)) // the buffer, because no address would be NULL, and not empty
	size := int32(copy(c.out.buf, v.Text))
	switch v.Class {
	case types.Null:
		return c.check(lite.Xsqlite3_bind_null(c.tls, p.handle, n))
	case types.Integer:
		return c.check(lite.Xsqlite3_bind_int64(c.tls, p.handle, n, v.Int))
	case types.Float:
		return c.check(lite.Xsqlite3_bind_double(c.tls, p.handle, n, v.Float))
	case types.Blob:
		return c.check(lite.Xsqlite3_bind_blob(c.tls, p.handle, n, c.out.word, size, transient))
	}
	return c.check(lite.Xsqlite3_bind_text(c.tls, p.handle, n, c.out.word, size, transient))
}

// readTyped reads one cell, but for its text, which it appends to texts.
func (a *answer) readTyped(i int, cell *juno.Value) (err error) {
	tls, handle, n := a.conn.tls, a.stmt.handle, int32(i)
	var v types.Value
	switch lite.Xsqlite3_column_type(tls, handle, n) {
	case lite.SQLITE_INTEGER:
		v.Class, v.Int = types.Integer, lite.Xsqlite3_column_int64(tls, handle, n)
	case lite.SQLITE_FLOAT:
		v.Class, v.Float = types.Float, lite.Xsqlite3_column_double(tls, handle, n)
	case lite.SQLITE_BLOB:
		v.Class = types.Blob
		v.Text, err = a.cell(lite.Xsqlite3_column_blob(tls, handle, n), n)
	case lite.SQLITE_TEXT:
		v.Class = types.String
		v.Text, err = a.cell(lite.Xsqlite3_column_text(tls, handle, n), n)
	}
	if err != nil {
		return err
	}
	return a.setCell(i, &v, cell)
}

// setCell makes a cell of a value in its representation. A floating-point number where none can be
// is refused: it would be an amount that has lost its exactness.
func (a *answer) setCell(i int, v *types.Value, cell *juno.Value) (err error) {
	t := a.plan.resultTypes[i]
	if v.Class == types.Float && t != types.Float8 && t != types.Float4 &&
		(t != types.Dynamic || a.plan.money[i]) {
		return refuseAs(stateDatatype, "exact(x) and approx(x) say which of the two is meant",
			"column %s came out as a floating-point number", a.columns[i].Name)
	}
	if !a.isShown(t, v) {
		stored := len(v.Text)
		*v, err = a.run.env.Show(t, *v)
		if a.run.giveBack(); err != nil {
			return err
		}
		a.bytes += len(v.Text) - stored
		if err := a.reserve(a.bytes); err != nil {
			return err
		}
	}
	switch v.Class {
	case types.Null:
		*cell = juno.Value{}
	case types.Integer:
		*cell = juno.Value{Kind: juno.Integer, Integer: v.Int}
	case types.Float:
		*cell = juno.Value{Kind: juno.Float, Float: v.Float}
	case types.Blob:
		*cell = juno.Value{Kind: juno.Blob, Blob: []byte(v.Text)}
	default:
		a.texts = append(a.texts, v.Text...)
		if *cell = (juno.Value{Kind: juno.Text}); t == types.Numeric { // readRow fills in the text
			cell.Kind = juno.Exact
		}
	}
	return nil
}

// isShown reports whether a cell has a value as it is.
func (a *answer) isShown(t types.Type, v *types.Value) bool {
	switch t {
	case types.Numeric:
		return v.Class == types.String &&
			(a.run.env.ExactQuotients || !strings.Contains(v.Text, "%"))
	case types.Timestamptz:
		return len(v.Text) <= millisBytes
	}
	return types.ShownAsStored(t)
}
