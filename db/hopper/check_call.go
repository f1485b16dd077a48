package hopper

import (
	"fmt"
	"slices"
	"strings"
)

// function is a built-in function, or a function that a module declares.
type function struct {
	name     string
	module   string // "" for a built-in function
	params   []param
	result   *typ
	writes   bool // its name ends in !
	public   bool
	variadic bool // the last parameter may repeat, or be missing
	ledger   bool // it may read the ledger, not only its arguments
	command  bool // only a command may call it, because it looks at the signers
	inModule bool // only a module may call it

	places []int // the positions in params of the parameters that are not implicit
	speaks bool  // a type in the signature depends on a parameter

	native native // the implementation of a built-in function; nil for others
	gas    int64

	slots int // the size of its frame, in which the parameters come first
	body  code
}

// native is the implementation of a built-in function. in is the context of the calling code. args
// is valid only until the function returns.
type native func(m *machine, pos Pos, in context, args []Value) Value

// param is a parameter of a function. An implicit parameter, declared in braces, is not passed by
// the caller: its value is the currency, key or account that the argument at position from carries
// in its type.
type param struct {
	name     string
	typ      *typ
	implicit bool
	from     int
}

// sign sets the signature of the function, and the fields that follow from it.
func (fn *function) sign(params []param, result *typ) {
	fn.params, fn.result, fn.speaks = params, result, result.speaksOfParam()
	for i := range params {
		fn.speaks = fn.speaks || params[i].typ.speaksOfParam()
		if !params[i].implicit {
			fn.places = append(fn.places, i)
		}
	}
}

// speaksOfParam reports whether the type depends on a parameter, as (Asset c) does on c. Its index,
// or an index inside it, is then a placeholder such as "@0".
func (t *typ) speaksOfParam() bool {
	return strings.HasPrefix(t.index, "@") || slices.ContainsFunc(t.parts, (*typ).speaksOfParam)
}

// title returns the name as callers elsewhere write it.
func (fn *function) title() string {
	if fn.module != "" {
		return fn.module + "." + fn.name
	}
	return fn.name
}

// function returns the function that a name refers to, or nil. It fails if the name is private to
// another module.
func (c *checker) function(pos Pos, name string) *function {
	if module, rest, found := strings.Cut(name, "."); found {
		m := c.foreign(pos, module)
		fn := m.functions[rest]
		if fn == nil && (m.tables[rest] != nil || m.constants[rest] != nil) ||
			fn != nil && !fn.public { // rule: authority-private
			c.fail(pos, CodePrivate, "%s is private to module %s", rest, module)
		}
		return fn
	}
	if c.module != nil && c.module.functions[name] != nil {
		return c.module.functions[name]
	}
	return c.native(name)
}

// global compiles a name that is not a variable: a constant of the module, or the name of a
// function where a function value is expected.
func (c *checker) global(f *Form, want *typ) (code, *typ) {
	if c.module != nil && c.module.constants[f.Name] != nil {
		k := c.module.constants[f.Name]
		pos := f.Pos
		return func(f *frame) Value {
			f.m.charge(pos, 1)
			return f.m.begin(pos, &k.block)
		}, k.typ
	}
	if numberForm(f.Name) == nil && c.function(f.Pos, f.Name) == nil {
		c.fail(f.Pos, CodeUnbound, "%s is not known here", f.Name)
	}
	if want == nil || want.kind != kindFn {
		c.fail(f.Pos, CodeType, "%s is a function; (%s …) calls it", f.Name, f.Name)
	}
	// Wrap the function in a lambda: (fold max 0 xs) is (fold (lambda (~0 ~1) (max ~0 ~1)) 0 xs).
	names := make([]*Form, len(want.parts)-1)
	for i := range names {
		names[i] = &Form{Kind: FormName, Pos: f.Pos, Name: fmt.Sprintf("~%d", i)}
	}
	call := &Form{Kind: FormList, Pos: f.Pos, List: append([]*Form{f}, names...)}
	head := &Form{Kind: FormName, Pos: f.Pos, Name: "lambda"}
	params := &Form{Kind: FormList, Pos: f.Pos, List: names}
	return c.lambda(&Form{Kind: FormList, Pos: f.Pos, List: []*Form{head, params, call}}, want)
}

// call types (f e…).
func (c *checker) call(f *Form, want *typ) (code, *typ) {
	head, name := f.List[0], f.head()
	if v, _, path := strings.Cut(name, "."); c.variable(v) != nil {
		if path {
			c.fail(head.Pos, CodeType, "%s is no function", name)
		}
		return c.callValue(f, c.variable(v))
	}
	fn := c.function(head.Pos, name)
	switch {
	case fn == nil && c.module != nil && c.module.tables[name] != nil:
		c.fail(head.Pos, CodeType, "%s is a table", name)
	case fn == nil:
		c.fail(head.Pos, CodeUnbound, "there is no function %s", name)
	case fn.writes && !c.writes: // rule: effect-call
		c.fail(head.Pos, CodeEffect, "%s writes: the name of the function around it must end in !",
			name)
	case fn.command && c.module != nil: // rule: authority-ambient
		c.fail(head.Pos, CodeAmbient,
			"%s is for commands only; module %s needs a parameter (Auth k)",
			name, c.module.name)
	case fn.inModule && c.module == nil: // rule: authority-vault-name
		c.fail(head.Pos, CodeAmbient, "%s is for modules only", name)
	case c.static && (fn.ledger || fn.module != ""): // rule: effect-constant
		c.fail(head.Pos, CodeEffect, "a constant cannot call %s", name)
	}
	a := c.arguments(f, fn, want)
	result := a.resolve(fn.result)
	if fn.native != nil {
		return callNative(f.Pos, fn, c.in(), a.runs), result
	}
	return callFunction(f.Pos, fn, a.runs), result
}

// callNative returns the code of a call of a built-in function. runs computes the arguments.
func callNative(pos Pos, fn *function, in context, runs []code) code {
	return func(f *frame) Value {
		m := f.m
		first := m.push(f, runs)
		m.charge(pos, fn.gas)
		v := fn.native(m, pos, in, m.stack[first:])
		m.stack = m.stack[:first]
		return v
	}
}

// callFunction returns the code of a call of a module's function. runs computes the arguments that
// are not implicit.
func callFunction(pos Pos, fn *function, runs []code) code {
	places, title := fn.places, fn.title()
	return func(f *frame) Value {
		f.m.charge(pos, 5+int64(len(runs)))
		// fn.slots is read at run time: the body of fn may not be compiled yet when this call is.
		g := f.m.frame(pos, nil, fn.slots)
		for i, run := range runs {
			g.slots[places[i]] = run(f)
		}
		for i := range fn.params {
			if p := &fn.params[i]; p.implicit {
				g.slots[i] = carried(g.slots[p.from])
			}
		}
		f.m.enter(pos, title)
		v := fn.body(g)
		g.leave()
		f.m.calls = f.m.calls[:len(f.m.calls)-1]
		return v
	}
}

// carried returns the value that the type of v depends on: a currency, a key or an account.
func carried(v Value) Value {
	switch v := v.(type) {
	case *asset:
		return Text(v.currency)
	case evidence:
		return v.key
	case ownership:
		return v.account
	}
	return v.(*Signed).Key
}

// callValue types a call of a variable that is a function.
func (c *checker) callValue(f *Form, v *variable) (code, *typ) {
	callee, t := c.use(f.List[0].Pos, v, false)
	if t.kind != kindFn {
		c.fail(f.List[0].Pos, CodeType, "%s is a %s, no function", v.name, t)
	}
	c.arity(f, len(t.parts)-1, len(t.parts)-1)
	runs := make([]code, len(f.List)-1)
	for i, e := range f.List[1:] {
		runs[i] = c.check(e, t.parts[i])
	}
	pos := f.Pos
	return func(f *frame) Value {
		fn, m := callee(f).(*closure), f.m
		first := m.push(f, runs)
		v := m.apply(pos, fn, m.stack[first:]...)
		m.stack = m.stack[:first]
		return v
	}, t.parts[len(runs)]
}

// arguments holds the compiled arguments of a call, and what was inferred from their types.
type arguments struct {
	runs    []code
	indices map[string]string // the index of each parameter, if the signature depends on any
	types   map[string]*typ   // the type of each type variable of a built-in function
}

// resolve substitutes the indices and types inferred so far into a type of the signature.
func (a *arguments) resolve(t *typ) *typ { return t.substitute(a.indices).bind(a.types) }

// bind returns t with its type variables replaced by the given types.
func (t *typ) bind(types map[string]*typ) *typ {
	if t.kind == kindVar {
		if to := types[t.index]; to != nil {
			return to
		}
		return t
	}
	if !t.contains(kindVar) {
		return t
	}
	next := *t
	next.parts = make([]*typ, len(t.parts))
	for i, p := range t.parts {
		next.parts[i] = p.bind(types)
	}
	return &next
}

// open reports whether t still contains a type variable or the placeholder of a parameter.
func (t *typ) open() bool {
	if t.kind == kindVar || strings.HasPrefix(t.index, "@") {
		return true
	}
	for _, p := range t.parts {
		if p.open() {
			return true
		}
	}
	return false
}

// arguments compiles the arguments of a call. Arguments that are functions are compiled last,
// because the types of their parameters are inferred from the other arguments. In (map (lambda (x)
// …) xs), for example, the type of x comes from xs.
func (c *checker) arguments(f *Form, fn *function, want *typ) *arguments {
	places := fn.places
	least, most := len(places), len(places)
	if fn.variadic {
		least, most = least-1, -1
	}
	c.arity(f, least, most)
	args := f.List[1:]
	place := func(i int) int { return places[min(i, len(places)-1)] }
	a := &arguments{runs: make([]code, len(args))}
	if fn.speaks {
		a.indices = make(map[string]string)
	}
	// The type variable b is the accumulator and the result of fold. It begins as the wanted type,
	// so that the start value 0 is a Rat where a Rat is wanted.
	if fn.name == "fold" && want != nil && !want.open() {
		a.types = map[string]*typ{"b": want}
	}
	types := make([]*typ, len(args))
	for _, functions := range []bool{false, true} {
		for i, e := range args {
			p := &fn.params[place(i)]
			if (p.typ.kind == kindFn) != functions {
				continue
			}
			t := a.resolve(p.typ)
			if fn.speaks {
				a.indices[at(place(i))] = c.index(e)
			}
			// If the type of the parameter is known, the argument is checked against it. Otherwise
			// the argument's own type determines the rest of it.
			if !t.open() {
				a.runs[i], types[i] = c.check(e, t), t
				continue
			}
			hint := t
			if t.kind != kindFn {
				hint = nil
			}
			a.runs[i], types[i] = c.expr(e, hint)
			c.infer(e.Pos, t, types[i], a)
		}
	}
	// Coerce last, because a later argument may have widened a type variable, for example from Int
	// to Rat.
	for i, e := range args {
		a.runs[i] = c.coerce(e.Pos, a.runs[i], types[i], a.resolve(fn.params[place(i)].typ))
	}
	return a
}

// infer matches the type of an argument against the type of its parameter, and records in a the
// type variables and indices that this determines.
func (c *checker) infer(pos Pos, param, arg *typ, a *arguments) {
	if param.kind == kindVar {
		if known := a.types[param.index]; known != nil {
			arg = c.unite(pos, arg, known, "this is a %s, where the other argument is a %s")
		}
		c.admit(pos, param.index, arg)
		if a.types == nil {
			a.types = make(map[string]*typ)
		}
		a.types[param.index] = arg
		return
	}
	if param.kind != arg.kind || len(param.parts) != len(arg.parts) {
		return // coerce reports the mismatch later
	}
	if strings.HasPrefix(param.index, "@") {
		a.indices[param.index] = arg.index
	}
	for i := range param.parts {
		c.infer(pos, param.parts[i], arg.parts[i], a)
	}
}

// admit fails if t is not allowed for a type variable. The letter of the variable is its
// constraint:
//   - a and r: any type that is not linear
//   - b: any type
//   - k: a type with an order
//   - t: a type that can be converted to a text
//   - v: a type that can be stored in the state
func (c *checker) admit(pos Pos, letter string, t *typ) {
	switch {
	case letter == "b" || t.kind == kindNever:
	case letter == "v":
		c.storable(pos, t, "signed or part of an event")
	case t.linear(): // rule: linear-any
		c.fail(pos, CodePlace, "a %s cannot be used here", t)
	case letter == "k" && !t.ordered():
		c.fail(pos, CodeType, "a %s has no order", t)
	case letter == "t" && !t.ordered() && t.kind != kindBool:
		c.fail(pos, CodeType, "a %s has no text", t)
	}
}

// count describes an expected number of arguments for an error message. A negative most means that
// there is no upper limit.
func count(least, most int) string {
	switch {
	case most < 0:
		return fmt.Sprintf("at least %d", least)
	case least == most:
		return fmt.Sprint(least)
	}
	return fmt.Sprintf("%d to %d", least, most)
}
