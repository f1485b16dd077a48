package hopper

import (
	"strings"

	"juno"
)

// Call runs a read-only public function, such as "hold.due", with SQL values as arguments. Each
// argument is converted to the type of its parameter. A NULL becomes none if the parameter is an
// Option; for any other parameter the function is not run and the value of the outcome is nil, as
// with SQL functions. If function begins with a parenthesis, such as "(+ 1 2)", it is evaluated as
// an expression and args must be empty.
func (x *Interpreter) Call(
	state State, env *Env, function string, args []juno.Value,
) (*Outcome, error) {
	return x.exec(state, env, function, func(m *machine, text string) Value {
		if !strings.HasPrefix(text, "(") {
			var ok bool
			if text, ok = m.application(function, args); !ok {
				return nil
			}
			m.texts[CommandSource] = text
		} else if len(args) > 0 {
			m.fail(start, CodeArity, "an expression takes no arguments; name a function instead")
		}
		value := m.command(text)
		if len(m.written) > 0 || len(m.ops) > 0 {
			m.fail(start, CodeEffect, "a query cannot write; send it as a command, or see with "+
				"EXPLAIN CALL what it would do")
		}
		return value
	})
}

// application returns the source text of a call of the named function with args. It returns false
// if an argument is NULL and its parameter is not an Option.
func (m *machine) application(name string, args []juno.Value) (string, bool) {
	module, local, found := strings.Cut(name, ".")
	if !found {
		m.fail(start, CodeSyntax, "want module.function or an expression in brackets, not %q", name)
	}
	of := m.module(start, module)
	if of == nil {
		m.fail(start, CodeNoModule, "there is no module %s", module)
	}
	fn := of.functions[local]
	if fn == nil || !fn.public {
		m.fail(start, CodeUnbound, "module %s has no public function %s", module, local)
	}
	places := fn.places
	if len(places) != len(args) {
		m.fail(start, CodeArity, "%s takes %d arguments, not %d", name, len(places), len(args))
	}
	var b strings.Builder
	b.WriteString("(" + name)
	for i, place := range places {
		text, ok := m.literal(fn.params[place].typ, &args[i])
		if !ok {
			return "", false
		}
		b.WriteString(" " + text)
	}
	return b.String() + ")", true
}

// literal returns the Hopper source text of a SQL value as a value of type t. It returns false if
// the value is NULL and t is not an Option.
func (m *machine) literal(t *typ, cell *juno.Value) (string, bool) {
	if t.kind == kindOption {
		if cell.Kind == juno.Null {
			return "none", true
		}
		text, ok := m.literal(t.parts[0], cell)
		return "(some " + text + ")", ok
	}
	text := cell.Text
	switch cell.Kind {
	case juno.Null:
		return "", false
	case juno.Integer, juno.Boolean, juno.LogIndex:
		text = NewInt(cell.Integer).String()
	}
	// The value is written as a literal of the parameter's type, whatever its SQL type is. For
	// example, the SQL text '12.50' becomes 25%2 for a Rat. The text of the call is then parsed and
	// checked like any command.
	switch t.kind {
	case kindText:
		var b strings.Builder
		quote(&b, text)
		return b.String(), true
	case kindBool:
		switch text {
		case "0":
			return "false", true
		case "1":
			return "true", true
		}
	case kindNat, kindInt, kindRat:
		a, err := juno.ParseAmount(text)
		if err != nil {
			m.fail(start, CodeType, "%q is no %s", text, t)
		}
		if r := RatOf(a.Rat()); t.kind == kindRat {
			return r.String(), true
		}
		return a.String(), true
	case kindTime:
		return "@" + strings.TrimPrefix(text, "@"), true
	case kindKey:
		return "k:" + strings.TrimPrefix(text, "k:"), true
	}
	return text, true // for other types, the SQL text is Hopper source text already
}
