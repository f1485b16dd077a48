package emit

import (
	"encoding/hex"
	"errors"
	"math"
	"strconv"
	"strings"

	"juno/internal/sql/arrays"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// expr writes an expression so that it can be the operand of any operator.
func (w *writer) expr(e *tree.Expr) string { return w.spend(w.operation(e)) }

func (w *writer) exprs(list []*tree.Expr) []string {
	texts := make([]string, len(list))
	for i, e := range list {
		texts[i] = w.expr(e)
	}
	return texts
}

func (w *writer) operation(e *tree.Expr) string {
	switch e.Op {
	case tree.OpConst:
		return w.constant(e.Value)
	case tree.OpParam:
		return w.param(e)
	case tree.OpColumn:
		return w.column(e)
	case tree.OpGroupKey:
		return w.groupKey(e)
	case tree.OpGrouping:
		return w.grouping(e)
	case tree.OpCall:
		return w.call(e)
	case tree.OpRelabel:
		return w.relabel(e)
	case tree.OpCollate:
		w.collates = true
		return w.expr(e.Args[0]) // see namedCollation
	case tree.OpCompare:
		operands := w.compared(e.Args...)
		return "(" + operands[0] + " " + e.Name + " " + operands[1] + ")"
	case tree.OpAnd:
		return chain(w.exprs(e.Args), " AND ", "1")
	case tree.OpOr:
		return chain(w.exprs(e.Args), " OR ", "0")
	case tree.OpNot:
		if in := e.Args[0]; in.Op == tree.OpAny && len(in.Args) > 1 && in.Name == "=" {
			all := *in
			all.Op, all.Name = tree.OpAll, "<>"
			return w.quantified(&all)
		}
		return "(NOT " + w.expr(e.Args[0]) + ")"
	case tree.OpIn:
		operands := w.compared(e.Args...)
		return "(" + operands[0] + " IN (" + commas(operands[1:]) + "))"
	case tree.OpCase:
		return choice("", w.exprs(e.Args))
	case tree.OpSwitch:
		return w.switchCase(e)
	case tree.OpCoalesce:
		return coalesce(w.exprs(e.Args))
	case tree.OpSubquery:
		return w.scalarSubquery(e)
	case tree.OpExists:
		return "(EXISTS (" + w.query(e.Query) + "))"
	case tree.OpAny, tree.OpAll:
		return w.quantified(e)
	}
	fail(e.Offset, types.Unsupported("this expression in this place"))
	return ""
}

func (w *writer) param(e *tree.Expr) string {
	for len(w.program.Params) <= e.Index {
		w.program.Params = append(w.program.Params, Param{})
	}
	if p := &w.program.Params[e.Index]; p.Name == "" || e.Offset < p.Offset {
		*p = Param{e.Name, e.Offset}
	}
	return "?" + itoa(e.Index+1)
}

func (w *writer) constant(v types.Value) string {
	switch v.Class {
	case types.Integer:
		if v.Int < 0 {
			return "(" + strconv.FormatInt(v.Int, 10) + ")"
		}
		return strconv.FormatInt(v.Int, 10)
	case types.Float: // SQLite does not promise to read a decimal as the nearest number
		bits := w.constant(types.Int(int64(math.Float64bits(v.Float))))
		return w.helper(floatFromBits, bits)
	case types.String:
		if strings.IndexByte(v.Text, 0) >= 0 {
			return "(x'" + hex.EncodeToString([]byte(v.Text)) + "' || '')"
		}
		return "'" + strings.ReplaceAll(v.Text, "'", "''") + "'"
	case types.Blob:
		return "x'" + hex.EncodeToString([]byte(v.Text)) + "'"
	}
	return "NULL"
}

// chainMax is how many operands one chain has. SQLite nests a chain as deep as it is long.
const chainMax = 16

func chain(operands []string, operator, empty string) string {
	switch n := len(operands); {
	case n == 0:
		return empty
	case n > chainMax:
		operands = []string{
			chain(operands[:n/2], operator, empty), chain(operands[n/2:], operator, empty),
		}
	}
	return "(" + strings.Join(operands, operator) + ")"
}

func coalesce(args []string) string {
	switch {
	case len(args) == 1:
		return args[0]
	case len(args) > ArgsMax:
		args = append(args[:ArgsMax-1:ArgsMax-1], coalesce(args[ArgsMax-1:]))
	}
	return "coalesce(" + commas(args) + ")"
}

// choice writes CASE from pairs of a condition and a result, and the ELSE.
func choice(operand string, parts []string) string {
	if len(parts) == 1 {
		return parts[0]
	}
	var b strings.Builder
	b.WriteString("CASE " + operand)
	for ; len(parts) >= 2; parts = parts[2:] {
		b.WriteString(" WHEN " + parts[0] + " THEN " + parts[1])
	}
	if len(parts) == 1 {
		b.WriteString(" ELSE " + parts[0])
	}
	b.WriteString(" END")
	return b.String()
}

func (w *writer) switchCase(e *tree.Expr) string {
	operands := []*tree.Expr{e.Args[0]}
	for i := 1; i+1 < len(e.Args); i += 2 {
		operands = append(operands, e.Args[i])
	}
	texts := w.compared(operands...)
	parts := make([]string, len(e.Args)-1)
	for i := range parts {
		if i%2 == 0 && i+1 < len(parts) {
			parts[i] = texts[1+i/2]
		} else {
			parts[i] = w.expr(e.Args[i+1])
		}
	}
	return choice(texts[0], parts)
}

// bare returns an expression without what only changes its type or collation.
func bare(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpRelabel || e.Op == tree.OpCollate {
		e = e.Args[0]
	}
	return e
}

// Evaluate computes an expression of constants, parameters and scalar functions in Go. It returns
// NULL for any other expression.
func Evaluate(env *types.Env, e *tree.Expr, params []types.Value) (types.Value, error) {
	v, _, err := evaluate(env, e, params)
	return v, err
}

func evaluate(
	env *types.Env, e *tree.Expr, params []types.Value,
) (_ types.Value, known bool, err error) {
	switch e = bare(e); {
	case e.Op == tree.OpConst:
		return e.Value, true, nil
	case e.Op == tree.OpParam && e.Index < len(params):
		return params[e.Index], true, nil
	case e.Op == tree.OpCompare && e.Name[0] != 'I' && e.Args[0].Type.Category() == 'N':
		test := *e
		test.Op, test.Func = tree.OpCall, arrays.Comparison(e.Name, e.Args[0].Type)
		return evaluate(env, &test, params)
	case e.Op == tree.OpCall && e.Func.Native == "||":
		a, errA := Evaluate(env, e.Args[0], params)
		b, errB := Evaluate(env, e.Args[1], params)
		err := errors.Join(errA, errB, env.Reserve(len(a.Text)+len(b.Text)))
		if err != nil || a.Class != types.String || b.Class != types.String {
			return types.Value{}, false, err
		}
		a.Text += b.Text
		return a, true, nil
	case e.Op != tree.OpCall || e.Func.Scalar == nil || e.Func.Flags&types.Volatile != 0:
		return types.Value{}, false, nil
	}
	args := make([]types.Value, len(e.Args))
	for i, a := range e.Args {
		if args[i], known, err = evaluate(env, a, params); !known || err != nil {
			return types.Value{}, false, err
		}
		if args[i].IsNull() && e.Func.Flags&types.TakesNull == 0 {
			return types.Value{}, true, nil
		}
	}
	v, err := e.Func.Scalar(&types.Call{Env: env, Args: typesOf(e.Args), Result: e.Type}, args)
	return v, err == nil, err
}

func typesOf(list []*tree.Expr) []types.Type {
	all := make([]types.Type, len(list))
	for i, e := range list {
		all[i] = e.Type
	}
	return all
}
