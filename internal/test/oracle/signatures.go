// Package oracle compares Juno's SQL with a real PostgreSQL server. It is for tests alone.
//
// A family is one package's list of codecs (the text forms of types), casts and function
// signatures. [Checker.Signatures] checks these one by one, without the parser or the executor. An
// outcome is the same if both sides return the same text or the same SQLSTATE. Otherwise it is
// refused if Juno returns 0A000 (feature not supported). Anything else is a difference, and fails
// the test.
package oracle

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/types"
	"juno/internal/test/pgreference"
)

// Samples returns text forms for an argument of a function; name is "cast" for a cast, and "input"
// for a codec. An invalid text tests the error of the input function, and Null is NULL.
type Samples func(name string, position int, t types.Type) []string

// Checker calls functions on both sides.
type Checker struct {
	t    testing.TB
	conn *pgconn.PgConn
	// Env is the environment of Juno's side. Exec changes the session of PostgreSQL's side.
	Env *types.Env
	// Same and Refused count the outcomes so far.
	Same, Refused int
}

// Start starts PostgreSQL for a test, which must have called testenv.Long.
func Start(t testing.TB) *Checker {
	conn, err := pgconn.Connect(t.Context(), pgreference.Start(t).URL())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Conn().Close() })
	c := &Checker{t: t, conn: conn, Env: builtin.NewEnv(types.Postgres)}
	c.Env.Now = time.Now
	return c
}

// Exec returns the rows of a statement on PostgreSQL, and fails the test on an error.
func (c *Checker) Exec(text string) [][][]byte {
	r := c.conn.ExecParams(c.t.Context(), text, nil, nil, nil, nil).Read()
	if r.Err != nil {
		c.t.Fatalf("%s: %v", text, r.Err)
	}
	return r.Rows
}

// Answer returns the rows of a statement on PostgreSQL, or the SQLSTATE of its error.
func (c *Checker) Answer(text string) (rows [][][]byte, code string) {
	r := c.conn.ExecParams(c.t.Context(), text, nil, nil, nil, nil).Read()
	if failure, ok := errors.AsType[*pgconn.PgError](r.Err); ok {
		return nil, failure.Code
	} else if r.Err != nil {
		c.t.Fatalf("%s: %v", text, r.Err)
	}
	return r.Rows, ""
}

// Signatures checks every codec, cast and scalar or set-returning function of a family that
// PostgreSQL has, except volatile ones. A cast or function gets at most the given number of seeded
// combinations of samples. A pseudo-type is tried as int4, numeric and text. The test also fails if
// PostgreSQL has an overload of one of these names, with types that Juno knows, that Juno does not
// list. That check skips variadic overloads and those without arguments.
func (c *Checker) Signatures(f types.Family, samples Samples, combinations int) {
	identity := func(_ *types.Call, args []types.Value) (types.Value, error) { return args[0], nil }
	for _, codec := range f.Codecs {
		s := &types.Signature{Name: "input", Args: []types.Type{codec.Type}, Result: codec.Type}
		s.Scalar = identity
		c.signature(s, samples, math.MaxInt)
	}
	for _, cast := range f.Casts {
		s := &types.Signature{Name: "cast", Args: []types.Type{cast.From}, Result: cast.To}
		if s.Scalar = cast.Convert; s.Scalar == nil {
			s.Scalar = identity
		}
		if cast.Only != types.Juno && cast.Context != types.Loose {
			c.signature(s, samples, combinations)
		}
	}
	known := map[string]bool{}
	for _, s := range f.Signatures {
		if _, seen := known[s.Name]; !seen {
			known[s.Name] = c.overloads(s.Name)
		}
		if known[s.Name] && s.Only != types.Juno && s.Flags&types.Volatile == 0 &&
			(s.Scalar != nil || s.Rows != nil) {
			c.signature(s, samples, combinations)
		}
	}
	c.t.Logf("%d the same, %d refused", c.Same, c.Refused)
}

// overloads reports whether PostgreSQL has a name, and fails if one of its overloads is not listed.
func (c *Checker) overloads(name string) bool {
	// The query returns the names of the argument types of each function and operator. For a
	// variadic function it returns none, so that its overloads are not checked below.
	rows := c.Exec(`SELECT array_to_string(ARRAY(SELECT t.typname FROM unnest(args) WITH ORDINALITY
		a(oid, n) JOIN pg_type t USING (oid) ORDER BY n), ' ') FROM (
		SELECT proname, proargtypes::oid[] FROM pg_proc WHERE provariadic = 0 UNION ALL
		SELECT proname, NULL FROM pg_proc WHERE provariadic <> 0 UNION ALL
		SELECT oprname, ARRAY[oprleft, oprright] FROM pg_operator) f(name, args)
		WHERE name = ` + quote(name))
	for _, row := range rows {
		var args []types.Type
		for typeName := range strings.FieldsSeq(string(row[0])) {
			args = append(args, types.Named(typeName))
		}
		listed := slices.ContainsFunc(builtin.Named(name), func(s *types.Signature) bool {
			return slices.Equal(s.Args, args) && s.Only != types.Juno
		})
		if args != nil && !listed && !slices.Contains(args, 0) {
			c.t.Errorf("the overload %s(%s) is not listed", name, row[0])
		}
	}
	return len(rows) > 0
}

// signature compares the calls of one signature with combinations of samples. It stops after the
// first element type if the signature has arguments and none of them has a pseudo-type.
func (c *Checker) signature(s *types.Signature, samples Samples, combinations int) {
	random := rand.New(rand.NewPCG(1, uint64(len(s.Args))))
	var last []types.Type
	for _, element := range []types.Type{types.Int4, types.Numeric, types.Text} {
		var args []types.Type
		var choices [][]string
		total := 1
		for i, t := range s.Args {
			args = append(args, concrete(t, element))
			choices = append(choices, samples(s.Name, i, args[i]))
			total *= len(choices[i])
		}
		if slices.Equal(args, last) && last != nil {
			return
		}
		last = args
		// n numbers a combination of samples, with one digit for each argument. If there are too
		// many combinations to try all, random ones are taken.
		for n := range min(total, combinations) {
			if total > combinations {
				n = random.IntN(total)
			}
			texts := make([]string, len(args))
			for i, of := range choices {
				texts[i], n = of[n%len(of)], n/len(of)
			}
			c.Call(s, args, concrete(s.Result, element), texts)
		}
	}
}

// concrete returns the type that a pseudo-type such as anyarray stands for, given the type of the
// elements. Other types are returned unchanged.
func concrete(t, element types.Type) types.Type {
	switch t {
	case types.Any, types.AnyElement, types.AnyNonArray, types.AnyCompatible:
		return element
	case types.AnyArray, types.AnyCompatibleArray:
		return element.Array()
	}
	return t
}

// Call compares one call of a scalar or set-returning function.
func (c *Checker) Call(s *types.Signature, args []types.Type, result types.Type, texts []string) {
	c.Compare(callText(s, args, result, texts), s, args, result, texts)
}

// Compare runs "SELECT " + text on PostgreSQL, and compares the outcome with the call of s in Juno.
// args and result are the types of that call, and texts are its arguments.
func (c *Checker) Compare(
	text string, s *types.Signature, args []types.Type, result types.Type, texts []string,
) {
	r := c.conn.ExecParams(c.t.Context(), "SELECT "+text, nil, nil, nil, nil).Read()
	var want []string
	for _, row := range r.Rows {
		if row[0] == nil {
			row[0] = []byte(Null)
		}
		want = append(want, string(row[0]))
	}
	if e, ok := errors.AsType[*pgconn.PgError](r.Err); ok {
		want = []string{"error " + e.Code}
	} else if r.Err != nil {
		c.t.Fatalf("%s: %v", text, r.Err)
	} else if len(r.Rows) > 0 && types.Type(r.FieldDescriptions[0].DataTypeOID) != result {
		c.t.Errorf("%s: the type is not %s", text, result)
	}
	got, err := Evaluate(s, &types.Call{Env: c.Env, Args: args, Result: result}, texts)
	switch {
	case slices.Equal(got, want):
		c.Same++
	case slices.Equal(got, []string{"error " + types.FeatureNotSupported}):
		c.Refused++
	default:
		c.t.Errorf("%s: got %.200q (%v), want %.200q", text, got, err, want)
	}
}

// Null stands for NULL among texts.
const Null = "<NULL>"

// Evaluate calls a function in Juno alone, and returns a text for each row, or "error" and the
// SQLSTATE. The texts for an aggregate are the arguments of all its rows.
func Evaluate(s *types.Signature, c *types.Call, texts []string) ([]string, error) {
	out, err := call(s, c, texts)
	if e, ok := errors.AsType[*juno.QueryError](err); ok {
		out = []string{"error " + e.Code}
	}
	return out, err
}

// scalar wraps a scalar function or an aggregate as a function that handles NULL arguments as the
// executor does. For an aggregate, args holds the arguments of all rows, one row after another.
func scalar(s *types.Signature) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		if s.Aggregate == nil {
			if skips(s, args) {
				return types.Value{}, nil
			}
			return s.Scalar(c, args)
		}
		state := s.Aggregate()
		for row := range slices.Chunk(args, len(c.Args)) {
			if skips(s, row) {
				continue
			}
			if err := state.Step(c, row); err != nil {
				return types.Value{}, err
			}
		}
		return state.Result(c)
	}
}

func skips(s *types.Signature, args []types.Value) bool {
	return s.Flags&types.TakesNull == 0 && slices.ContainsFunc(args, types.Value.IsNull)
}

// record returns the one value of a row, or its columns as a record.
func record(columns []types.Column, row []types.Value) types.Value {
	if len(row) == 1 {
		return row[0]
	}
	var l types.List
	for i, column := range columns {
		l.Items = append(l.Items, types.Item{Type: column.Type, Value: row[i]})
	}
	return l.Value()
}

// Literal returns a text, or Null, as a constant of a type.
func Literal(t types.Type, text string) string {
	if text == Null {
		return fmt.Sprintf("(NULL::%q)", t.Name())
	}
	return fmt.Sprintf("(%s::%q)", quote(text), t.Name())
}

func call(s *types.Signature, c *types.Call, texts []string) (out []string, err error) {
	args := make([]types.Value, len(texts))
	for i, text := range texts {
		if text == Null {
			continue
		}
		if args[i], err = c.Input(c.Args[i%len(c.Args)], text); err != nil {
			return nil, err
		}
	}
	add := func(v types.Value) (err error) {
		text := Null
		if !v.IsNull() {
			text, err = c.Output(c.Result, v)
		}
		out = append(out, text)
		return err
	}
	if s.Rows == nil {
		v, err := scalar(s)(c, args)
		if err == nil {
			err = add(v)
		}
		return out, err
	}
	if skips(s, args) {
		return nil, nil
	}
	next, err := s.Rows(c, args)
	for err == nil {
		var row []types.Value
		if row, err = next(); row == nil {
			break
		}
		err = add(record(s.Columns, row))
	}
	return out, err
}

// callText writes a call in SQL: as a cast, a function call, or a prefix or infix operator.
func callText(s *types.Signature, args []types.Type, result types.Type, texts []string) string {
	literals := make([]string, len(args))
	for i, t := range args {
		literals[i] = Literal(t, texts[i])
	}
	switch first := s.Name[0]; {
	case s.Name == "input" || s.Name == "cast":
		return fmt.Sprintf("%s::%q", literals[0], result.Name())
	case first == '_' || 'a' <= first && first <= 'z':
		return fmt.Sprintf("%q(%s)", s.Name, strings.Join(literals, ", "))
	case len(args) == 1:
		return s.Name + literals[0]
	}
	return strings.Join(literals, " "+s.Name+" ")
}

func quote(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }
