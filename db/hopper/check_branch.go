package hopper

import "slices"

// fork tracks the linear variables across branches of which exactly one runs. Each branch begins
// with the variables as they were before the fork, and all branches that return must use the same
// ones. For example, if one branch of an if deposits an asset, the other one must use that asset
// too, unless it always fails.
type fork struct {
	c        *checker
	start    int         // len(c.used) at the fork
	before   int         // len(c.used) where the next branch begins: conditions use some too
	returned bool        // some branch so far returns, rather than always failing
	agreed   []*variable // the variables that the first returning branch used
}

func (c *checker) fork() *fork { return &fork{c: c, start: len(c.used), before: len(c.used)} }

// branch begins a branch. The caller then compiles the branch and calls end.
func (k *fork) branch() { k.c.unuse(k.before) }

// unuse marks the variables c.used[n:] as unused again.
func (c *checker) unuse(n int) {
	for _, v := range c.used[n:] {
		v.used = false
	}
	c.used = c.used[:n]
}

// end ends a branch of type t. It fails if the branch returns and has used other linear variables
// than the earlier branches that return.
func (k *fork) end(pos Pos, t *typ) {
	if t.kind == kindNever {
		return
	}
	var after []*variable
	for _, v := range k.c.used[k.start:] {
		if !v.gone {
			after = append(after, v)
		}
	}
	if !k.returned {
		k.returned, k.agreed = true, after
		return
	}
	differ := append(unlike(k.agreed, after), unlike(after, k.agreed)...)
	if len(differ) > 0 { // rule: linear-branch
		k.c.fail(pos, CodeBranch, "%s : %s is used in one branch and not in another",
			differ[0].name, differ[0].typ)
	}
}

// unlike returns the variables of a that are not in b.
func unlike(a, b []*variable) []*variable {
	if slices.Equal(a, b) {
		return nil
	}
	in := make(map[*variable]bool, len(b))
	for _, v := range b {
		in[v] = true
	}
	return slices.DeleteFunc(slices.Clone(a), func(v *variable) bool { return in[v] })
}

// join ends the fork: the variables that its branches used count as used from here on.
func (k *fork) join() {
	if !k.returned {
		return
	}
	k.c.unuse(k.start)
	for _, v := range k.agreed {
		v.used = true
	}
	k.c.used = append(k.c.used, k.agreed...)
}

// choice is one compiled branch. test is its condition, or nil if it always applies; run is its
// body.
type choice struct {
	test code
	run  code
	typ  *typ
	pos  Pos
}

// conditional types (if c a b), (when c body…) and (cond (c body…)… (else body…)).
func (c *checker) conditional(f *Form, want *typ) (code, *typ) {
	k := c.fork()
	var all []choice
	// add compiles one branch. A nil test stands for else, and a nil body for the missing else of a
	// when, which gives unit.
	add := func(test *Form, pos Pos, body []*Form) {
		one := choice{pos: pos, typ: typeUnit, run: func(*frame) Value { return Unit{} }}
		if test != nil {
			one.test = c.check(test, typeBool)
			k.before = len(c.used) // what the condition used stays used in later branches
		}
		k.branch()
		if body != nil {
			one.run, one.typ = c.body(pos, body, want)
		}
		k.end(pos, one.typ)
		// Undo the uses of this branch before the next condition is compiled.
		k.branch()
		all = append(all, one)
	}
	switch args := f.List[1:]; f.head() {
	case "if":
		c.arity(f, 3, 3)
		add(args[0], args[1].Pos, args[1:2])
		add(nil, args[2].Pos, args[2:])
	case "when":
		c.arity(f, 2, -1)
		add(args[0], args[1].Pos, args[1:])
		add(nil, f.Pos, nil)
	default:
		c.arity(f, 2, -1)
		for i, clause := range args {
			if clause.Kind != FormList || len(clause.List) < 2 {
				c.fail(clause.Pos, CodeSyntax, "want a clause: (CONDITION VALUE)")
			}
			test := clause.List[0]
			if last := i == len(args)-1; last != test.isName("else") {
				c.fail(clause.Pos, CodeMatch, "the last clause, and only that, begins with else")
			} else if last {
				test = nil
			}
			add(test, clause.Pos, clause.List[1:])
		}
	}
	k.join()
	return c.choose(f, all)
}

// choose coerces all branches to their common type, and returns code that runs the first branch
// whose condition holds.
func (c *checker) choose(f *Form, all []choice) (code, *typ) {
	t := typeNever
	for i := range all {
		// A when has no value, so the value of its body is dropped. A linear value must not be
		// dropped: it keeps its type, and unite then refuses it.
		if one := &all[i]; f.head() == "when" && !one.typ.linear() {
			run := one.run
			one.typ, one.run = typeUnit, func(f *frame) Value {
				run(f)
				return Unit{}
			}
		}
		t = c.unite(all[i].pos, all[i].typ, t, twoBranches)
	}
	for i := range all {
		all[i].run = c.coerce(all[i].pos, all[i].run, all[i].typ, t)
	}
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 1)
		for _, one := range all {
			if one.test == nil || bool(one.test(f).(Bool)) {
				return one.run(f)
			}
		}
		panic("hopper: no branch")
	}, t
}

// logic types (and …) and (or …). Only the first operand is certain to run, so the others must not
// use linear variables.
func (c *checker) logic(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 1, -1)
	runs := make([]code, len(f.List)-1)
	var k *fork
	for i, e := range f.List[1:] {
		runs[i] = c.check(e, typeBool)
		if k == nil {
			// The later operands may be skipped. The fork therefore begins with an empty branch, so
			// that end refuses an operand that uses a linear variable.
			k = c.fork()
			k.end(f.Pos, typeBool)
			continue
		}
		k.end(e.Pos, typeBool)
	}
	// stop is the value that decides the result at once: true for or, and false for and.
	pos, stop := f.Pos, Bool(f.head() == "or")
	return func(f *frame) Value {
		f.m.charge(pos, 1)
		for _, run := range runs {
			if run(f).(Bool) == stop {
				return stop
			}
		}
		return !stop
	}, typeBool
}

// require types (require condition text).
func (c *checker) require(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 2, 2)
	test, k := c.check(f.List[1], typeBool), c.fork()
	// The message is evaluated only if the condition is false, so it must not use a linear
	// variable. The first, empty branch makes the second end refuse that.
	k.end(f.Pos, typeUnit)
	text := c.check(f.List[2], typeText)
	k.end(f.Pos, typeUnit)
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 1)
		if !test(f).(Bool) {
			f.m.fail(pos, CodeRequire, "%s", string(text(f).(Text)))
		}
		return Unit{}
	}, typeUnit
}

// failForm types (fail text).
func (c *checker) failForm(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 1, 1)
	text, pos := c.check(f.List[1], typeText), f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 1)
		f.m.fail(pos, CodeFail, "%s", string(text(f).(Text)))
		return nil
	}, typeNever
}

// match types (match e (pattern body…)…). Every variant must have a clause, and every clause must
// be reachable.
func (c *checker) match(f *Form, want *typ) (code, *typ) {
	c.arity(f, 2, -1)
	value, t := c.expr(f.List[1], nil)
	of := c.variants(f.List[1], t)
	k := c.fork()
	var all []clause
	for _, form := range f.List[2:] {
		if form.Kind != FormList || len(form.List) < 2 {
			c.fail(form.Pos, CodeSyntax, "want a clause: (PATTERN VALUE)")
		}
		k.branch()
		outside := len(c.vars)
		one := clause{first: c.scope.slots, choice: choice{pos: form.Pos}}
		one.name = c.pattern(form.List[0], t, of)
		one.run, one.typ = c.body(form.Pos, form.List[1:], want)
		c.leave(outside, one.typ)
		k.end(form.Pos, one.typ)
		all = append(all, one)
	}
	k.join()
	for _, v := range of {
		if !v.matched {
			c.fail(f.Pos, CodeMatch, "no clause for %s", v.name)
		}
	}
	result := typeNever
	for _, one := range all {
		result = c.unite(one.pos, one.typ, result, twoBranches)
	}
	for i := range all {
		all[i].run = c.coerce(all[i].pos, all[i].run, all[i].typ, result)
	}
	return matching(f.Pos, value, all), result
}

// clause is a branch of a match. name is the variant that it matches, or "_" for all remaining
// variants. The fields of the value are copied to the frame slots that begin at first.
type clause struct {
	choice
	name  string
	first int
}

// matching returns the code of a match: it evaluates value and runs the first clause for its
// variant.
func matching(pos Pos, value code, all []clause) code {
	return func(f *frame) Value {
		f.m.charge(pos, 2)
		var name string
		var parts []Value
		switch v := value(f).(type) {
		case Option:
			if name = "none"; v.Some != nil {
				name, parts = "some", []Value{v.Some}
			}
		case *Record:
			name, parts = v.Ctor, v.Fields
		}
		for _, one := range all {
			if one.name == name {
				copy(f.slots[one.first:], parts)
			} else if one.name != "_" {
				continue
			}
			return one.run(f)
		}
		panic("hopper: no clause for " + name)
	}
}

// variant is one case of the type that a match takes apart. matched is set once a clause covers it.
type variant struct {
	name    string
	fields  []field
	matched bool
}

// variants returns the cases of the type t that a match must cover. f is the matched expression.
func (c *checker) variants(f *Form, t *typ) []*variant {
	switch t.kind {
	case kindOption:
		return []*variant{{name: "some", fields: []field{{typ: t.parts[0]}}}, {name: "none"}}
	case kindData:
		c.opens(f.Pos, t.data)
		of := make([]*variant, len(t.data.ctors))
		for i, ctor := range t.data.ctors {
			of[i] = &variant{name: ctor.name, fields: ctor.fields}
		}
		return of
	}
	c.fail(f.Pos, CodeType, "a %s has no variants to match", t)
	return nil
}

// pattern checks a pattern, (Ctor x…), none or _, declares its variables, and returns the name of
// the variant that it matches.
func (c *checker) pattern(p *Form, t *typ, of []*variant) string {
	name, names := p.Name, []*Form(nil)
	if p.Kind == FormList {
		if name = p.head(); name != "" {
			names = p.List[1:]
		}
	}
	if name == "_" && p.Kind == FormName {
		if t.linear() { // rule: linear-match
			c.fail(p.Pos, CodeUnused, "_ would lose a %s", t)
		}
		left := false
		for _, v := range of {
			left, v.matched = left || !v.matched, true
		}
		if !left {
			c.fail(p.Pos, CodeMatch, "nothing is left for this clause")
		}
		return name
	}
	for _, v := range of {
		// The pattern may qualify the variant with the name of its module.
		if v.name != name && (t.data == nil || t.data.module+"."+v.name != name) {
			continue
		}
		switch {
		case v.matched:
			c.fail(p.Pos, CodeMatch, "nothing is left for this clause: %s stands above", name)
		case len(names) != len(v.fields):
			c.fail(p.Pos, CodeArity, "%s has %d parts, not %d", name, len(v.fields), len(names))
		}
		v.matched = true
		c.declareParts(names, v.fields)
		return v.name
	}
	c.fail(p.Pos, CodeMatch, "a %s is never %s", t, p)
	return ""
}

// declareParts declares a variable for each field of a matched value. The type of a field may
// depend on the fields before it.
func (c *checker) declareParts(names []*Form, fields []field) {
	with := make(map[string]string, len(fields))
	for i, n := range names {
		if n.Kind != FormName {
			c.fail(n.Pos, CodeSyntax, "want a name, not %s", n)
		}
		t := fields[i].typ.substitute(with)
		if n.Name == "_" {
			if t.linear() { // rule: linear-match-part
				c.fail(n.Pos, CodeUnused, "_ would lose a %s", t)
			}
			// The field gets no variable, but needs a slot, because matching copies all fields.
			c.scope.slots++
			with[at(i)] = c.fresh()
			continue
		}
		with[at(i)] = c.declare(n.Pos, n.Name, t, "").index
	}
}
