package hopper

// special compiles a special form: a form that is not a function call, for example because some of
// its parts may not run. In this package "x types (form …)" means that x checks the types of that
// form and compiles it.
type special func(c *checker, f *Form, want *typ) (code, *typ)

// specialForm returns the compiler of the special form with the given name, or nil if there is
// none.
func specialForm(name string) special {
	switch name {
	case "let":
		return (*checker).let
	case "lambda":
		return (*checker).lambda
	case "if", "when", "cond":
		return (*checker).conditional
	case "do":
		return (*checker).do
	case "match":
		return (*checker).match
	case "and", "or":
		return (*checker).logic
	case "require":
		return (*checker).require
	case "fail":
		return (*checker).failForm
	case "list":
		return (*checker).list
	case "tuple":
		return (*checker).tuple
	case "some":
		return (*checker).some
	case "new":
		return (*checker).construct
	case "with":
		return (*checker).with
	case "amount", "currency-of":
		return (*checker).borrow
	case "arg":
		return (*checker).argument
	case "module", "use", "defun", "defpub", "defrecord", "defresource", "defsum", "deftable",
		"defconst", "init", "migrate", "invariant", "doc", "blesses":
		return (*checker).misplaced
	}
	if table := tableForm(name); table != nil {
		return table
	}
	return numberForm(name)
}

// reservedName reports whether a name is a keyword or a predefined value. The names of built-in
// functions do not count.
func reservedName(name string) bool {
	_, value := nameValues[name]
	return value || specialForm(name) != nil || name == "else" || name == "_"
}

// misplaced refuses a module or a declaration that stands where an expression is expected.
func (c *checker) misplaced(f *Form, _ *typ) (code, *typ) {
	c.fail(f.Pos, CodeSyntax, "(%s …) cannot stand here: modules stand by themselves, and "+
		"declarations in a module", f.head())
	return nil, nil
}

// arity fails unless a form has from least to most arguments. A negative most means no upper limit.
func (c *checker) arity(f *Form, least, most int) {
	if n := len(f.List) - 1; n < least || most >= 0 && n > most {
		c.fail(f.Pos, CodeArity, "%s has %d arguments, want %s", f.head(), n, count(least, most))
	}
}

// body types forms that run one after the other. The last form gives the value.
func (c *checker) body(pos Pos, forms []*Form, want *typ) (code, *typ) {
	if len(forms) == 0 {
		c.fail(pos, CodeArity, "an expression is missing")
	}
	last := len(forms) - 1
	if last == 0 {
		return c.expr(forms[0], want)
	}
	runs := make([]code, last)
	never := false
	for i, f := range forms[:last] {
		run, t := c.expr(f, nil)
		if t.linear() { // rule: linear-discard
			c.fail(f.Pos, CodeDiscard, "a %s would be lost here", t)
		}
		runs[i], never = run, never || t.kind == kindNever
	}
	final, t := c.expr(forms[last], want)
	// If an earlier form never returns, as (fail "…") does, neither does the body.
	if never {
		t = typeNever
	}
	return func(f *frame) Value {
		for _, run := range runs {
			run(f)
		}
		return final(f)
	}, t
}

func (c *checker) do(f *Form, want *typ) (code, *typ) { return c.body(f.Pos, f.List[1:], want) }

// let types (let ((name e) (name Type e) ((a b) e)) body…). Each binding sees those before it.
func (c *checker) let(f *Form, want *typ) (code, *typ) {
	c.arity(f, 2, -1)
	if f.List[1].Kind != FormList {
		c.fail(f.List[1].Pos, CodeSyntax, "want bindings: (let ((NAME VALUE) …) …)")
	}
	outside := len(c.vars)
	var binds []code
	for _, b := range f.List[1].List {
		binds = append(binds, c.bind(b))
	}
	body, t := c.body(f.Pos, f.List[2:], want)
	c.leave(outside, t)
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 1)
		for _, bind := range binds {
			bind(f)
		}
		return body(f)
	}, t
}

// bind types one binding of a let, and returns code that stores its value in the frame.
func (c *checker) bind(b *Form) code {
	if b.Kind != FormList || len(b.List) < 2 || len(b.List) > 3 {
		c.fail(b.Pos, CodeSyntax, "want (NAME VALUE), (NAME TYPE VALUE) or ((NAME NAME) VALUE)")
	}
	names, value := b.List[0], b.List[len(b.List)-1]
	if names.Kind == FormList && len(b.List) == 2 {
		return c.bindTuple(names, value)
	}
	if names.Kind != FormName {
		c.fail(names.Pos, CodeSyntax, "want a name, not %s", names)
	}
	var run code
	var t *typ
	if len(b.List) == 3 {
		t = c.typ(b.List[1], nil)
		run = c.check(value, t)
	} else {
		run, t = c.expr(value, nil)
	}
	// A variable that is not linear shares the type index of its value. If d is bound to the
	// variable c, for example, (Asset d) and (Asset c) are the same type.
	index := ""
	if !t.linear() {
		index = c.index(value)
	}
	slot := c.declare(names.Pos, names.Name, t, index).slot
	return func(f *frame) Value {
		f.slots[slot] = run(f)
		return nil
	}
}

// bindTuple types the binding ((a b) e), which takes a tuple apart.
func (c *checker) bindTuple(names, value *Form) code {
	run, t := c.expr(value, nil)
	if t.kind != kindTuple || len(t.parts) != len(names.List) {
		c.fail(value.Pos, CodeType, "this is a %s, want a tuple of %d", t, len(names.List))
	}
	first := c.scope.slots
	for i, n := range names.List {
		if n.Kind != FormName {
			c.fail(n.Pos, CodeSyntax, "want a name, not %s", n)
		}
		c.declare(n.Pos, n.Name, t.parts[i], "")
	}
	return func(f *frame) Value {
		copy(f.slots[first:], run(f).(Tuple))
		return nil
	}
}

// lambda types (lambda (x (y Type)) body…). Where a function is wanted, its parameters need no
// type.
func (c *checker) lambda(f *Form, want *typ) (code, *typ) {
	c.arity(f, 2, -1)
	params := f.List[1]
	if params.Kind != FormList {
		c.fail(params.Pos, CodeSyntax, "want parameters: (lambda (NAME …) …)")
	}
	var wanted []*typ // parameters, then the result
	if want != nil && want.kind == kindFn {
		if wanted = want.parts; len(wanted)-1 != len(params.List) {
			c.fail(f.Pos, CodeArity, "a lambda of %d parameters, want %d", len(params.List),
				len(wanted)-1)
		}
	}
	// before is the number of the last fresh index outside the lambda. The types of its parameters
	// and its result must not depend on a later one.
	outer, outside, before := c.scope, len(c.vars), *c.ids
	c.scope = &scope{level: outer.level + 1}
	parts := make([]*typ, 0, len(params.List)+1)
	for i, p := range params.List {
		name, t := p, (*typ)(nil)
		switch {
		case p.Kind == FormList && len(p.List) == 2 && p.List[0].Kind == FormName:
			name, t = p.List[0], c.typ(p.List[1], nil)
		case p.Kind != FormName:
			c.fail(p.Pos, CodeSyntax, "want a parameter: NAME or (NAME TYPE)")
		case wanted != nil:
			t = wanted[i]
		default:
			c.fail(p.Pos, CodeType, "the type of %s is not known here; write (%s TYPE)", p, p)
		}
		c.declare(name.Pos, name.Name, t, "")
		parts = append(parts, t)
	}
	var result *typ
	if wanted != nil && wanted[len(wanted)-1].kind != kindVar {
		result = wanted[len(wanted)-1]
	}
	body, t := c.body(f.Pos, f.List[2:], result)
	if result != nil {
		body, t = c.coerce(f.Pos, body, t, result), result
	}
	c.leave(outside, t)
	for _, part := range append(parts, t) {
		if part.speaksOfLater(before) { // rule: index-lambda
			c.fail(f.Pos, CodeIndex, "a %s speaks of a value inside of the lambda, which is "+
				"another one each time it runs", part)
		}
	}
	inner := c.scope
	c.scope = outer
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 2)
		f.m.hold(pos, frameBytes)
		// The closure refers to this frame and may outlive the call, so the frame's memory stays
		// counted.
		f.kept = true
		return &closure{slots: inner.slots, body: body, up: f}
	}, &typ{kind: kindFn, parts: append(parts, t)}
}

// list types (list e…). The elements are coerced to their common type.
func (c *checker) list(f *Form, want *typ) (code, *typ) {
	element := typeNever
	if want != nil && want.kind == kindList {
		element = want.parts[0]
	}
	runs := make([]code, len(f.List)-1)
	types := make([]*typ, len(runs))
	for i, e := range f.List[1:] {
		runs[i], types[i] = c.expr(e, element)
		if types[i].linear() { // rule: linear-list
			c.fail(e.Pos, CodePlace, "a %s cannot be in a list", types[i])
		}
		element = c.unite(e.Pos, types[i], element,
			"this is a %s, and the list begins with a %s")
	}
	for i, e := range f.List[1:] {
		runs[i] = c.coerce(e.Pos, runs[i], types[i], element)
	}
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 1+int64(len(runs)))
		f.m.allocate(pos, 16*int64(len(runs)))
		return List(evaluate(f, runs))
	}, listOf(element)
}

func evaluate(f *frame, runs []code) []Value {
	all := make([]Value, len(runs))
	for i, run := range runs {
		all[i] = run(f)
	}
	return all
}

// tuple types (tuple a b…). A number is coerced to the numeric type that is wanted in its position.
func (c *checker) tuple(f *Form, want *typ) (code, *typ) {
	c.arity(f, 2, tupleMax)
	runs := make([]code, len(f.List)-1)
	t := &typ{kind: kindTuple, parts: make([]*typ, len(runs))}
	for i, e := range f.List[1:] {
		var part *typ
		if want != nil && want.kind == kindTuple && len(want.parts) == len(runs) {
			part = want.parts[i]
		}
		runs[i], t.parts[i] = c.expr(e, part)
		if part != nil && t.parts[i].number() && part.number() {
			runs[i], t.parts[i] = c.coerce(e.Pos, runs[i], t.parts[i], part), part
		}
	}
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 2)
		f.m.allocate(pos, 16*int64(len(runs)))
		return Tuple(evaluate(f, runs))
	}, t
}

// some types (some e).
func (c *checker) some(f *Form, want *typ) (code, *typ) {
	c.arity(f, 1, 1)
	var run code
	var t *typ
	if want != nil && want.kind == kindOption && want.parts[0].kind != kindNever {
		t = want.parts[0]
		run = c.check(f.List[1], t)
	} else {
		run, t = c.expr(f.List[1], nil)
	}
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 1)
		return Option{Some: run(f)}
	}, optionOf(t)
}
