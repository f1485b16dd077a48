package hopper

import "strings"

// Limits of declarations.
const (
	paramsMax   = 32
	tupleMax    = 8
	fieldsMax   = 100 // of a record or a variant
	variantsMax = 100 // of a sum
)

// typ parses a type expression. params maps the names that its indices may refer to, which are the
// preceding parameters or fields, to their placeholders.
func (c *checker) typ(f *Form, params map[string]string) *typ {
	t := c.anyTyp(f, params)
	if t.count() > typeSizeMax {
		c.fail(f.Pos, CodeSize, "the type has more than %d parts", typeSizeMax)
	}
	return t
}

// anyTyp is typ without the limit on the size of the whole type.
func (c *checker) anyTyp(f *Form, params map[string]string) *typ {
	if f.Kind == FormName {
		if t := simple[f.Name]; t != nil {
			return t
		}
		if c.loader == nil { // only signatures of built-in functions have type variables
			return &typ{kind: kindVar, index: f.Name}
		}
		return &typ{kind: kindData, data: c.data(f.Pos, f.Name)}
	}
	if f.head() == "" {
		c.fail(f.Pos, CodeType, "%s is no type", f)
	}
	part := func(i int) *typ { return c.typ(f.List[i], params) }
	switch f.head() {
	case "List":
		c.arity(f, 1, 1)
		t := part(1)
		if t.linear() {
			c.fail(f.Pos, CodePlace, "a %s cannot be in a list", t)
		}
		return listOf(t)
	case "Option":
		c.arity(f, 1, 1)
		return optionOf(part(1))
	case "Tuple":
		c.arity(f, 2, tupleMax)
		t := &typ{kind: kindTuple}
		for i := range f.List[1:] {
			t.parts = append(t.parts, part(i+1))
		}
		return t
	case "Fn":
		c.arity(f, 2, 2)
		t := &typ{kind: kindFn}
		for _, p := range f.List[1].List {
			t.parts = append(t.parts, c.typ(p, params))
		}
		t.parts = append(t.parts, part(2))
		return t
	case "Asset":
		c.arity(f, 1, 1)
		return assetOf(c.typeIndex(f.List[1], params))
	case "Auth":
		c.arity(f, 1, 1)
		return &typ{kind: kindAuth, index: c.typeIndex(f.List[1], params)}
	case "Owner":
		c.arity(f, 1, 1)
		return &typ{kind: kindOwner, index: c.typeIndex(f.List[1], params)}
	case "Signed":
		c.arity(f, 2, 2)
		t := part(1)
		c.storable(f.Pos, t, "signed")
		return &typ{kind: kindSigned, parts: []*typ{t}, index: c.typeIndex(f.List[2], params)}
	}
	c.fail(f.Pos, CodeType, "%s is no type", f)
	return nil
}

// typeIndex returns the index for the value that a type depends on. The form must be a literal, a
// parameter, a variable, a constant or a path.
func (c *checker) typeIndex(f *Form, params map[string]string) string {
	if f.Kind == FormName {
		head, path, found := strings.Cut(f.Name, ".")
		if i, ok := params[head]; ok {
			if found {
				i += "." + path
			}
			return i
		}
		if c.variable(head) == nil && (c.module == nil || c.module.constants[f.Name] == nil) {
			c.fail(f.Pos, CodeUnbound, "%s is no value that is known here", f.Name)
		}
	} else if f.Kind != FormLiteral {
		c.fail(f.Pos, CodeType, "want a literal, a name or a path, not %s", f)
	}
	return c.index(f)
}

// data finds the declaration of a type by its name.
func (c *checker) data(pos Pos, name string) *data {
	if module, rest, found := strings.Cut(name, "."); found {
		if m := c.foreign(pos, module); m.types[rest] != nil {
			c.knows(pos, m, m.types[rest])
			return m.types[rest]
		}
	} else if c.module != nil && c.module.types[name] != nil {
		return c.module.types[name]
	}
	c.fail(pos, CodeUnbound, "there is no type %s", name)
	return nil
}

// knows fails unless this code may name the type d of module m. A type that appears in no public
// function of its module is private, because it may change with each version.
func (c *checker) knows(pos Pos, m *module, d *data) {
	if m != c.module && !m.public[d] {
		c.fail(pos, CodePrivate, "%s is private to module %s", d.name, m.name)
	}
}

// storable fails if values of type t cannot be stored in the state. where completes the message "a
// T cannot be …".
func (c *checker) storable(pos Pos, t *typ, where string) {
	switch {
	case t.linear() || t.contains(kindAsset): // rule: linear-store
		c.fail(pos, CodePlace, "a %s cannot be %s: money rests in accounts, resources in tables", t,
			where)
	case t.contains(kindAuth, kindOwner, kindFn):
		c.fail(pos, CodeStore, "a %s cannot be %s", t, where)
	case t.depth() > valueDepthMax:
		c.fail(pos, CodeNest, "more than %d values within each other cannot be %s", valueDepthMax,
			where)
	}
}

// constructor finds a variant of a sum, or the only constructor of a record, by its name, which may
// be qualified with a module.
func (c *checker) constructor(pos Pos, name string) (*data, *ctor) {
	m := c.module
	ctor := name
	if head, rest, found := strings.Cut(name, "."); found {
		m, ctor = c.foreign(pos, head), rest
	}
	if m != nil && m.variants[ctor].data != nil {
		found := m.variants[ctor]
		c.opens(pos, found.data)
		c.knows(pos, m, found.data)
		return found.data, found.ctor
	}
	c.fail(pos, CodeUnbound, "there is no record or variant %s", name)
	return nil, nil
}

// construct types (new Ctor (field e)…), with all fields.
func (c *checker) construct(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 1, -1)
	if f.List[1].Kind != FormName {
		c.fail(f.List[1].Pos, CodeSyntax, "want the name of a record or variant")
	}
	d, k := c.constructor(f.List[1].Pos, f.List[1].Name)
	given := f.List[2:]
	if len(given) != len(k.fields) {
		c.fail(f.Pos, CodeArity, "%s has %d fields, not %d", k.name, len(k.fields), len(given))
	}
	// The fields may be given in any order. places has the declared position of each. with maps the
	// placeholder of each field to the type index of its value, for the field types that depend on
	// it.
	places, with := make([]int, len(given)), make(map[string]string, len(given))
	for i, g := range given {
		places[i] = c.fieldPlace(g, k.fields)
		if with[at(places[i])] != "" {
			c.fail(g.Pos, CodeDup, "field %s stands there twice", g.head())
		}
		with[at(places[i])] = c.index(g.List[1])
	}
	runs := make([]code, len(given))
	for i, g := range given {
		runs[i] = c.check(g.List[1], k.fields[places[i]].typ.substitute(with))
	}
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 2)
		f.m.allocate(pos, 16*int64(len(runs)))
		r := &Record{Module: d.module, Type: d.name, Ctor: k.name, Fields: make([]Value, len(runs))}
		for i, run := range runs {
			r.Fields[places[i]] = run(f)
		}
		return r
	}, &typ{kind: kindData, data: d}
}

// fieldPlace returns the position in fields of the field that the form (name value) sets.
func (c *checker) fieldPlace(f *Form, fields []field) int {
	if len(f.List) != 2 || f.head() == "" {
		c.fail(f.Pos, CodeSyntax, "want (FIELD VALUE)")
	}
	for i := range fields {
		if fields[i].name == f.head() {
			return i
		}
	}
	c.fail(f.Pos, CodeUnbound, "there is no field %s", f.head())
	return 0
}

// with types (with e (field e)…), which copies a record and replaces some of its fields.
func (c *checker) with(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 2, -1)
	value, t := c.expr(f.List[1], nil)
	if t.kind != kindData || t.data.sum || t.data.resource {
		c.fail(f.Pos, CodeType, "a %s is no record", t)
	}
	fields := t.data.ctors[0].fields
	index := c.index(f.List[1])
	var places []int
	var runs []code
	for _, g := range f.List[2:] {
		place := c.fieldPlace(g, fields)
		// Replacing a field on which another field's type depends would make that type wrong.
		if fields[place].spoken { // rule: index-with
			c.fail(g.Pos, CodeIndex, "the type of another field speaks of %s: make a new record",
				g.head())
		}
		places = append(places, place)
		runs = append(runs, c.check(g.List[1], fields[place].of(fields, index)))
	}
	pos := f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 2)
		next := *value(f).(*Record)
		f.m.allocate(pos, 16*int64(len(next.Fields)))
		next.Fields = append([]Value(nil), next.Fields...)
		for i, run := range runs {
			next.Fields[places[i]] = run(f)
		}
		return &next
	}, t
}

// borrow types (amount x) and (currency-of x), which read an asset without consuming it.
func (c *checker) borrow(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 1, 1)
	var v *variable
	if f.List[1].Kind == FormName {
		v = c.variable(f.List[1].Name)
	}
	if v == nil {
		// The argument is no variable, which is an error. It is compiled only to choose the
		// message.
		_, t := c.expr(f.List[1], nil)
		if t.linear() {
			c.fail(f.Pos, CodeDiscard, "a %s would be lost here; give it a name first", t)
		}
		c.fail(f.Pos, CodeType, "this is a %s, want an asset", t)
	}
	run, t := c.use(f.List[1].Pos, v, true)
	if t.kind != kindAsset {
		c.fail(f.Pos, CodeType, "this is a %s, want an asset", t)
	}
	if f.head() == "amount" {
		return func(f *frame) Value { return run(f).(*asset).amount }, typeRat
	}
	return func(f *frame) Value { return Text(run(f).(*asset).currency) }, typeText
}

// argument types (arg name Type), which reads a value that was sent along with the text of the
// command (Env.Args).
func (c *checker) argument(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 2, 2)
	if c.module != nil {
		c.fail(f.Pos, CodeAmbient, "a module has no arguments; pass the value to it")
	}
	t := c.typ(f.List[2], nil)
	c.storable(f.Pos, t, "an argument")
	name, pos := f.List[1].String(), f.Pos
	return func(f *frame) Value {
		f.m.charge(pos, 2)
		v, ok := f.m.env.Args[name]
		if !ok || !conforms(v, t) {
			f.m.fail(pos, CodeType, "the command has no argument %s of type %s", name, t)
		}
		return v
	}, t
}

// conforms reports whether v, an argument of the command, is a value of the scalar type t.
func conforms(v Value, t *typ) bool {
	switch v := v.(type) {
	case Int:
		return t.kind == kindInt || t.kind == kindNat && v.sign() >= 0
	case Bool:
		return t.kind == kindBool
	case Rat, Text, Bytes, Key, Time:
		return t.kind == typeOf(v).kind
	}
	return false
}
