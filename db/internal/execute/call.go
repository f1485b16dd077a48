package execute

import (
	"cmp"
	"math"
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// site is a place in the statement where a function is called, with the state that its calls share.
type site struct {
	types.Call
	m      *machine // the execution
	name   string
	strict bool          // a NULL argument makes the result NULL, or skips the row
	values []types.Value // a reused buffer for the arguments
	// json has the positions of the arguments that are marked with tree.AsJSON. If such an argument
	// is a text that another JSON function has produced, it keeps the mark types.JSONText, so that
	// a native JSON function embeds it without quotes.
	json []int
	// held is the number of bytes that are charged for the latest result, if that is long.
	held int
}

func (c *compiler) newSite(e *tree.Expr) *site {
	s := &site{
		Call: types.Call{Env: &c.env, Result: e.Type}, m: c.machine,
		name: cmp.Or(e.Func.Native, e.Func.Name), values: make([]types.Value, len(e.Args)),
		strict: e.Func.Flags&types.TakesNull == 0 && e.Func.Native == "",
	}
	c.onReuse(func() { s.Cache = nil })
	for i, a := range e.Args {
		s.Args = append(s.Args, a.Type)
		if a.Op == tree.OpRelabel && a.Name == tree.AsJSON {
			s.json = append(s.json, i)
		}
	}
	return s
}

// skips reports whether a NULL among the arguments makes the call unnecessary.
func (s *site) skips(args []value) bool { return s.strict && slices.Contains(args, value{}) }

// arguments converts the arguments of a call.
func (s *site) arguments(args []value) []types.Value {
	for i := range s.values {
		s.values[i] = s.m.texts.export(args[i])
	}
	for _, i := range s.json {
		if args[i].isText() && args[i].n&jsonFlag != 0 {
			s.values[i].Int = types.JSONText
		}
	}
	return s.values
}

// returned must be called after each call of the function, and raises its error.
func (s *site) returned(err error) {
	// Whatever a function keeps from now on is no longer charged to this call's operator.
	s.m.keeper = &s.m.general
	check(s.m.Returned(s.name, err))
}

// result converts the result of a call, and raises the call's error. A long text is charged until
// the next result replaces it.
func (s *site) result(v types.Value, err error) value {
	s.returned(err)
	checkValue(&v)
	if len(v.Text) > smallBytes || s.held > 0 {
		s.m.general.charge(len(v.Text) - s.held)
		s.held = len(v.Text)
	}
	return valueOf(v, s.Result)
}

// checkValue raises an error for a result that the executor does not support: a text that is too
// long, or NaN.
func checkValue(v *types.Value) {
	checkLength(len(v.Text))
	if math.IsNaN(v.Float) {
		check(types.Unsupported("the floating-point value NaN"))
	}
}

func checkLength(bytes int) {
	if bytes > types.TextBytesMax {
		check(types.Errorf("54000", "a value is longer than %d MiB", types.TextBytesMax>>20))
	}
}

// call compiles a call. The result of a window function, an aggregate or a set-returning function
// is read from a slot, which its own operator fills.
func (c *compiler) call(e *tree.Expr) eval {
	f := e.Func.Scalar
	switch {
	case e.Window != nil:
		return c.unmixed(e, c.slotIn(&c.ownerOf(e).windows, e))
	case e.Aggregate != nil:
		return c.unmixed(e, c.slotIn(&c.groupsOf(e).aggregates, e))
	case e.Func.Rows != nil:
		return reading(c.slotIn(&c.level.sets, e))
	case e.Func.Native == "min" || e.Func.Native == "max":
		return c.extremeArgument(e)
	case e.Func.Name == types.CurrencyUnlessZero:
		return currencyUnlessZero(c.expr(e.Args[0]), c.expr(e.Args[1]))
	case e.Func.Native != "":
		// A native function belongs to the Database of one execution, and knows its reader.
		f = c.Native(e.Func.Native)
		c.onReuse(func() { f = c.Native(e.Func.Native) })
	case f == nil:
		failAt(e.Offset, types.Unsupported("%s in this place", e.Func.Name))
	}
	s, operands, args := c.newSite(e), c.exprs(e.Args), make([]value, len(e.Args))
	apply := func() value {
		if s.skips(args) {
			return value{}
		}
		return s.result(f(&s.Call, s.arguments(args)))
	}
	if e.Func.Name == types.WatchedAmount {
		apply = c.watchOnce(args, apply)
	}
	// A shortcut computes common operations on short numbers and dates directly. It returns NULL if
	// it cannot, and the general implementation then runs.
	quick := c.shortcutOf(e)
	return func() value {
		fill(args, operands)
		if quick != nil {
			if v := quick(args[0], args[len(args)-1]); !v.isNull() {
				return v
			}
		}
		return apply()
	}
}

// currencyUnlessZero computes types.CurrencyUnlessZero: the currency, or NULL if the amount is zero
// or NULL.
func currencyUnlessZero(amount, currency eval) eval {
	return func() value {
		if amount().isZero() {
			return value{}
		}
		return currency()
	}
}

// watchOnce wraps a call of types.WatchedAmount. Its arguments are an amount, a number that
// identifies the call, a currency, and any keys. It returns the amount, and warns if it has had two
// currencies under the same keys. A repeated call with the same currency and keys cannot warn of
// anything new, so watchOnce skips it if it has remembered them.
func (c *compiler) watchOnce(args []value, watch eval) eval {
	const keysMax = 1 << 14
	seen := newKeySet(&memory{m: c.machine}, make([]*collation, len(args)-1))
	c.onReuse(seen.reset)
	return func() value {
		// An amount of zero has no currency, so it must not mark the currency and keys as seen.
		if args[0].isZero() {
			return watch()
		}
		n, added := seen.find(args[1:], seen.rows < keysMax && !seen.memory.full())
		if n < 0 || added {
			return watch()
		}
		return args[0]
	}
}
