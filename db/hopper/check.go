package hopper

import (
	"strconv"
	"strings"

	"juno"
)

// A comment such as "let types (let …)" means that the method checks the types of that form and
// compiles it. It returns a closure of the type code, which takes the frame that holds the current
// variables, and the type of the closure's result. Its parameter want is the expected type, or nil.
// It usually begins with a call such as c.arity(f, 2, -1), which checks the least and the greatest
// number of arguments; -1 means no limit. The checker and the machine report an error by panicking
// in a method named fail, so code after such a call does not run; the interpreter recovers the
// panic.

// checker checks the types of forms and compiles them to code. It reports an error by calling fail,
// which panics with an *Error; the caller of the checker recovers it.
type checker struct {
	loader  *loader
	machine *machine             // where modules are looked up
	module  *module              // the module being checked; nil for a command
	deploys bool                 // the module is being deployed, not loaded from the state
	writes  bool                 // the code may call functions whose names end in !
	static  bool                 // the code is a constant, and must not read the ledger
	vars    []*variable          // the variables in scope, innermost last
	byName  map[string]*variable // vars by name; nil until there are more than variablesFew
	used    []*variable          // the linear variables that have been used, in that order
	scope   *scope
	ids     *int // the counter from which fresh makes new indices
}

// variablesFew is the number of variables up to which a name is found by linear search.
const variablesFew = 32

// scope is a function or a lambda, each of which has its own frame when it runs. It is unrelated to
// the scope that confines a command to some accounts.
type scope struct {
	level int // the number of lambdas around the code
	slots int // the number of frame slots assigned so far
}

// variable is a parameter, or a name that let or match binds.
type variable struct {
	name  string
	typ   *typ
	index string // its value as a type index: a fresh one ("#7"), or the index it aliases
	scope *scope
	slot  int       // its position in the frame of scope
	used  bool      // it is linear and has been consumed
	gone  bool      // it has gone out of scope
	outer *variable // the variable of the same name that it shadows, if byName is in use
	pos   Pos
}

func (c *checker) fail(pos Pos, code juno.Code, format string, args ...any) {
	panic(failure(pos, code, format, args...))
}

// in returns the context that the code runs in.
func (c *checker) in() context {
	if c.module == nil {
		return context{}
	}
	return context{module: c.module.name}
}

// fresh returns a type index that equals no other index. It stands for an unknown value.
func (c *checker) fresh() string {
	*c.ids++
	return "#" + strconv.Itoa(*c.ids)
}

// declare adds a variable to the innermost scope. index is the type index of the value that the
// variable is an alias of, or "" to give it a fresh index.
func (c *checker) declare(pos Pos, name string, t *typ, index string) *variable {
	if strings.ContainsAny(name, ".%") || reservedName(name) {
		c.fail(pos, CodeReserved, "%q cannot be the name of a variable", name)
	}
	if index == "" {
		index = c.fresh()
	}
	v := &variable{name: name, typ: t, index: index, scope: c.scope, slot: c.scope.slots, pos: pos}
	c.scope.slots++
	c.vars = append(c.vars, v)
	if c.byName != nil {
		v.outer, c.byName[name] = c.byName[name], v
	} else if len(c.vars) > variablesFew {
		c.byName = make(map[string]*variable)
		for _, v := range c.vars {
			v.outer, c.byName[v.name] = c.byName[v.name], v
		}
	}
	return v
}

// leave takes the variables c.vars[n:] out of scope. It fails if one of them is linear and unused,
// unless body, the type of the code in their scope, shows that this code never returns.
func (c *checker) leave(n int, body *typ) {
	for _, v := range c.vars[n:] {
		if v.typ.linear() && !v.used && body.kind != kindNever { // rule: linear-unused
			c.fail(v.pos, CodeUnused, "%s : %s is never used: deposit, return or burn it", v.name,
				v.typ)
		}
	}
	for len(c.vars) > n {
		last := len(c.vars) - 1
		v := c.vars[last]
		v.gone, c.vars = true, c.vars[:last]
		if c.byName != nil {
			c.byName[v.name] = v.outer
		}
	}
}

// variable returns the innermost variable with a name, or nil.
func (c *checker) variable(name string) *variable {
	if c.byName != nil {
		return c.byName[name]
	}
	for i := len(c.vars) - 1; i >= 0; i-- {
		if c.vars[i].name == name {
			return c.vars[i]
		}
	}
	return nil
}

// check compiles a form that must have the type want.
func (c *checker) check(f *Form, want *typ) code {
	run, t := c.expr(f, want)
	return c.coerce(f.Pos, run, t, want)
}

// fits reports whether t is a subtype of u: every value of t is a value of u without conversion.
func fits(t, u *typ) bool {
	switch {
	case t == u || t.kind == kindNever || t.kind == kindNat && u.kind == kindInt:
		return true
	case t.kind != u.kind || t.data != u.data || len(t.parts) != len(u.parts):
		return false
	case t.index != u.index: // rule: index
		return false
	}
	for i := range t.parts {
		given, wanted := t.parts[i], u.parts[i]
		if t.kind == kindFn && i < len(t.parts)-1 {
			given, wanted = wanted, given // parameters are contravariant
		}
		if !fits(given, wanted) {
			return false
		}
	}
	return true
}

// coerce converts code of type t to the type want, or fails. The only conversion that changes a
// value is from an integer to a Rat.
func (c *checker) coerce(pos Pos, run code, t, want *typ) code {
	switch {
	case fits(t, want):
		return run
	case t.number() && want.kind == kindRat:
		return func(f *frame) Value { return ratOfInt(run(f).(Int)) }
	case t.sameShape(want):
		c.fail(pos, CodeIndex, "this is a %s, want a %s", t, want)
	}
	c.fail(pos, CodeType, "this is a %s, want a %s", t, want)
	return nil
}

// unite returns the common type of t and u, or fails. what is the format of the error message, with
// a %s for each of the two types.
func (c *checker) unite(pos Pos, t, u *typ, what string) *typ {
	switch {
	case fits(t, u):
		return u
	case fits(u, t):
		return t
	case t.number() && u.number():
		return typeRat
	case t.sameShape(u):
		c.fail(pos, CodeIndex, what, t, u)
	}
	c.fail(pos, CodeType, what, t, u)
	return nil
}

// twoBranches is the error format that unite uses for the branches of an if, a cond or a match.
const twoBranches = "one branch gives a %s, another one a %s"

// expr compiles a form and returns its code and its type. want is the expected type, or nil. It is
// a hint, which for example makes the literal 1 a Rat and gives the parameters of a lambda their
// types. The result may have another type; check enforces one.
func (c *checker) expr(f *Form, want *typ) (code, *typ) {
	run, t := c.form(f, want)
	if len(t.parts) > 0 && t.count() > typeSizeMax {
		c.fail(f.Pos, CodeSize, "the type of this has more than %d parts", typeSizeMax)
	}
	return run, t
}

// form is expr without the limit on the size of the type.
func (c *checker) form(f *Form, want *typ) (code, *typ) {
	switch f.Kind {
	case FormLiteral:
		return c.literal(f, want)
	case FormName:
		return c.name(f, want)
	case FormBraces:
		c.fail(f.Pos, CodeSyntax, "{ } stands around parameters of a function only")
	}
	if len(f.List) == 0 {
		c.fail(f.Pos, CodeSyntax, "() is nothing; the value without content is unit")
	}
	name := f.List[0]
	if name.Kind != FormName {
		c.fail(name.Pos, CodeType, "%s is no function", name)
	}
	if special := specialForm(name.Name); special != nil {
		return special(c, f, want)
	}
	return c.call(f, want)
}

// literal compiles a literal. An integer has the type Int, but becomes a Rat where a Rat is wanted,
// and a Nat where a Nat is wanted and it is not negative.
func (c *checker) literal(f *Form, want *typ) (code, *typ) {
	v, t, pos := f.Value, typeOf(f.Value), f.Pos
	if n, ok := v.(Int); ok && want != nil {
		switch {
		case want.kind == kindRat:
			v, t = ratOfInt(n), typeRat
		case want.kind == kindNat && n.sign() >= 0:
			t = typeNat
		}
	}
	return constant(pos, v), t
}

// constant returns code that yields v.
func constant(pos Pos, v Value) code {
	return func(f *frame) Value {
		f.m.charge(pos, 1)
		return v
	}
}

// typeOf returns the type of a literal.
func typeOf(v Value) *typ {
	switch v.(type) {
	case Int:
		return typeInt
	case Rat:
		return typeRat
	case Text:
		return typeText
	case Bytes:
		return typeBytes
	case Key:
		return typeKey
	case Time:
		return typeTime
	}
	panic("hopper: no literal")
}

// nameValues holds the predefined values. Their names are reserved.
var nameValues = map[string]struct {
	value Value
	typ   *typ
}{
	"true":   {Bool(true), typeBool},
	"false":  {Bool(false), typeBool},
	"unit":   {Unit{}, typeUnit},
	"none":   {Option{}, optionOf(typeNever)},
	"always": {guardAlways, typeGuard},
	"never":  {guardNever, typeGuard},

	"operators": {guardOps, typeGuard},
}

// name compiles a name: a predefined value, a variable, a constant, or a path such as x.field.
func (c *checker) name(f *Form, want *typ) (code, *typ) {
	if n, ok := nameValues[f.Name]; ok {
		return constant(f.Pos, n.value), n.typ
	}
	head, path, _ := strings.Cut(f.Name, ".")
	v := c.variable(head)
	if v == nil {
		return c.global(f, want)
	}
	// Reading a field only borrows the variable, so a resource is not consumed.
	run, t := c.use(f.Pos, v, path != "")
	index := v.index
	for path != "" {
		head, path, _ = strings.Cut(path, ".")
		run, t = c.field(f.Pos, run, t, index, head)
		index += "." + head
	}
	return run, t
}

// use compiles a read of a variable. The read consumes a linear variable unless borrow is true.
func (c *checker) use(pos Pos, v *variable, borrow bool) (code, *typ) {
	if v.typ.linear() {
		switch {
		case v.scope != c.scope: // rule: linear-capture
			c.fail(pos, CodeCapture, "a lambda cannot hold %s : %s, because it may run more than "+
				"once; let it take and return the value", v.name, v.typ)
		case v.used: // rule: linear-reused
			c.fail(pos, CodeReused, "%s : %s was used before", v.name, v.typ)
		}
		if v.used = !borrow; v.used {
			c.used = append(c.used, v)
		}
	}
	// up is the number of lambdas between the variable's declaration and this use, and so the
	// number of frames to go up at run time.
	slot, up := v.slot, c.scope.level-v.scope.level
	if up == 0 {
		return func(f *frame) Value {
			f.m.charge(pos, 1)
			return f.slots[slot]
		}, v.typ
	}
	return func(f *frame) Value {
		f.m.charge(pos, 1)
		g := f
		for range up {
			g = g.up
		}
		return g.slots[slot]
	}, v.typ
}

// field compiles a read of the named field from the record that run yields. index is the type index
// of that record, which is needed if the type of the field depends on another field.
func (c *checker) field(pos Pos, run code, t *typ, index, name string) (code, *typ) {
	if t.kind != kindData || t.data.sum {
		c.fail(pos, CodeType, "a %s has no fields", t)
	}
	c.opens(pos, t.data)
	fields := t.data.ctors[0].fields
	for i := range fields {
		if fields[i].name == name {
			read := func(f *frame) Value { return run(f).(*Record).Fields[i] }
			return read, fields[i].of(fields, index)
		}
	}
	c.fail(pos, CodeUnbound, "a %s has no field %q", t, name)
	return nil, nil
}

// fieldIndices returns the substitution for field types that depend on other fields: it maps the
// placeholder of each such field ("@0") to its path in the given record ("#7.currency").
func fieldIndices(fields []field, record string) map[string]string {
	with := make(map[string]string)
	for i, f := range fields {
		if f.spoken {
			with[at(i)] = record + "." + f.name
		}
	}
	return with
}

// opens fails unless this code may look into values of a type: a resource is opaque outside of the
// module that declares it.
func (c *checker) opens(pos Pos, d *data) {
	if d.resource && (c.module == nil || c.module.name != d.module) { // rule: authority-resource
		c.fail(pos, CodePrivate, "%s.%s is a resource: module %s alone makes it and takes it apart",
			d.module, d.name, d.module)
	}
}

// index returns the type index that stands for the value of a form. Literals, variables, paths and
// constants that are literals have a stable index; every other form gets a fresh one.
func (c *checker) index(f *Form) string {
	switch f.Kind {
	case FormLiteral:
		return Format(f.Value)
	case FormName:
		head, path, found := strings.Cut(f.Name, ".")
		if v := c.variable(head); v != nil && found {
			return v.index + "." + path
		} else if v != nil {
			return v.index
		}
		if c.module != nil {
			if k := c.module.constants[f.Name]; k != nil && k.form.Kind == FormLiteral {
				return Format(k.form.Value)
			}
		}
	}
	return c.fresh()
}
