package hopper

import (
	"slices"
	"strconv"
	"strings"
)

// compile checks and compiles the module that the form f declares, and whose source is text.
// deploys is true if the command deploys the module, and false if it loads it from the state.
// Compiling itself costs no gas: the deployment pays for the text once, and a module that is cached
// from an earlier command must not make a later command cheaper.
func (m *machine) compile(f *Form, version int, text string, deploys bool) *module {
	mod := &module{
		name: f.List[1].Name, version: version, source: text, hash: hashOf(f), depth: 1,
		types: map[string]*data{}, variants: map[string]variantOf{}, tables: map[string]*table{},
		constants: map[string]*constantDecl{}, functions: map[string]*function{},
		uses: map[string]*module{},
	}
	c := &checker{loader: m.loader, machine: m, module: mod, deploys: deploys, ids: new(int)}
	var later []func()
	// The form is (module NAME GUARD DECLARATION…).
	for _, d := range f.List[3:] {
		later = append(later, c.declaration(d)...)
	}
	mod.share()
	// A function may call functions declared after it, so the bodies are compiled once all
	// signatures are known.
	for _, body := range later {
		body()
	}
	return mod
}

// declaration processes one declaration of a module. It returns functions that compile its body,
// which the caller runs after all declarations have been processed.
func (c *checker) declaration(d *Form) (later []func()) {
	switch d.head() {
	case "doc":
		c.arity(d, 1, 1)
		if _, ok := d.List[1].Value.(Text); !ok {
			c.fail(d.Pos, CodeSyntax, "want (doc TEXT)")
		}
	case "use":
		c.declareUse(d)
	case "blesses":
		for _, h := range d.List[1:] {
			b, ok := h.Value.(Bytes)
			if !ok {
				c.fail(h.Pos, CodeSyntax, "want the hash of a text as bytes: 0h…")
			}
			c.module.blesses = append(c.module.blesses, b)
		}
	case "defrecord", "defresource", "defsum":
		c.declareType(d)
	case "deftable":
		c.arity(d, 2, 2)
		t := c.typ(d.List[2], nil)
		if t.kind != kindData || t.data.sum || t.data.module != c.module.name {
			c.fail(d.Pos, CodeType, "a table has rows of a record or resource of its module")
		}
		c.module.tables[c.newName(d.List[1])] = &table{name: d.List[1].Name, data: t.data}
	case "defconst":
		c.declareConstant(d)
	case "defun", "defpub":
		return []func(){c.declareFunction(d)}
	case "init", "migrate":
		return []func(){func() { c.declareStart(d) }}
	case "invariant":
		return []func(){func() { c.declareInvariant(d) }}
	default:
		c.fail(d.Pos, CodeSyntax, "%s is no declaration", d)
	}
	return nil
}

// newName returns the name that a declaration introduces. It fails if the name is malformed,
// reserved or already declared.
func (c *checker) newName(f *Form) string {
	m := c.module
	switch name := f.Name; {
	case f.Kind != FormName || strings.ContainsAny(name, ".%"):
		c.fail(f.Pos, CodeSyntax, "want a name, not %s", f)
	case reservedName(name) || c.loader.natives[name] != nil || simple[name] != nil:
		c.fail(f.Pos, CodeReserved, "%s belongs to the language", name)
	case m.types[name] != nil || m.tables[name] != nil || m.constants[name] != nil ||
		m.functions[name] != nil:
		c.fail(f.Pos, CodeDup, "%s is declared twice", name)
	}
	return f.Name
}

// declareUse processes (use NAME) and (use NAME :hash BYTES).
func (c *checker) declareUse(d *Form) {
	used := c.machine.pinned(d)
	if c.module.uses[used.name] != nil {
		c.fail(d.Pos, CodeDup, "(use %s) stands there twice", used.name)
	}
	// Look for a cycle. No module can use this one before its first version exists.
	if used.name == c.module.name || c.module.version > 1 &&
		used.reaches(c.module.name, make(map[*module]bool)) {
		c.fail(d.Pos, CodeCycle, "module %s uses %s", used.name, c.module.name)
	}
	c.module.uses[used.name] = used
	c.module.depth = max(c.module.depth, used.depth+1)
	// The depth is limited only at deployment. A deployed module must keep working when an upgrade
	// of a module that it uses makes it deeper.
	tooDeep := c.deploys && c.module.depth > usesDepthMax
	if len(c.module.uses) > usesMax || tooDeep {
		c.fail(d.Pos, CodeSize, "a module uses at most %d others, %d within each other", usesMax,
			usesDepthMax)
	}
}

// reaches reports whether m uses the named module, directly or indirectly. It visits each module
// once, because there may be far more paths than modules.
func (m *module) reaches(name string, seen map[*module]bool) bool {
	if seen[m] {
		return false
	}
	seen[m] = true
	for _, u := range m.uses { // order: any of them is enough
		if u.name == name || u.reaches(name, seen) {
			return true
		}
	}
	return false
}

// pinned returns the module that a (use …) form names. The form may pin the module to one text by
// giving its hash. The module must then have that hash, or list it in (blesses …), which declares
// that the current text may replace the pinned one.
func (m *machine) pinned(f *Form) *module {
	if len(f.List) != 2 && len(f.List) != 4 || f.List[1].Kind != FormName {
		m.fail(f.Pos, CodeSyntax, "want (use NAME) or (use NAME :hash BYTES)")
	}
	used := m.module(f.Pos, f.List[1].Name)
	if used == nil {
		m.fail(f.List[1].Pos, CodeNoModule, "there is no module %s", f.List[1])
	}
	if len(f.List) == 4 {
		pin, ok := f.List[3].Value.(Bytes)
		if !f.List[2].isName(":hash") || !ok {
			m.fail(f.Pos, CodeSyntax, "want (use NAME :hash BYTES)")
		}
		if string(pin) != string(used.hash[:]) && !slices.Contains(used.blesses, pin) {
			m.fail(f.Pos, CodePin, "module %s has the hash %s, want %s, and does not bless that",
				used.name, Format(Bytes(used.hash[:])), Format(pin))
		}
	}
	return used
}

// declareType reads a record, a resource or a sum.
func (c *checker) declareType(d *Form) {
	c.arity(d, 1, -1)
	name := c.newName(d.List[1])
	t := &data{
		module: c.module.name, name: name,
		sum: d.head() == "defsum", resource: d.head() == "defresource",
	}
	// A record or a resource has one constructor, with the name of the type. A sum has one for each
	// variant, which the loop below adds.
	if !t.sum {
		c.variantOf(d, t, &ctor{name: name, fields: c.fields(d.List[2:])})
	} else if len(d.List) < 3 || len(d.List)-2 > variantsMax {
		c.fail(d.Pos, CodeArity, "a sum of %d variants, want 1 to %d", len(d.List)-2, variantsMax)
	}
	for _, k := range d.List[2:] {
		if !t.sum {
			break
		}
		if k.head() == "" {
			c.fail(k.Pos, CodeSyntax, "want a variant: (NAME (FIELD TYPE) …)")
		}
		c.variantOf(k, t, &ctor{name: k.List[0].Name, fields: c.fields(k.List[1:])})
	}
	c.module.types[name] = t
}

// variantOf adds the variant k to the type t. The names of variants are unique within a module.
func (c *checker) variantOf(f *Form, t *data, k *ctor) {
	if c.module.variants[k.name].data != nil || k.name == "some" || k.name == "none" ||
		k.name == "_" {
		c.fail(f.Pos, CodeDup, "%s is declared twice, or belongs to the language", k.name)
	}
	t.ctors = append(t.ctors, k)
	for i := range k.fields {
		t.depth = max(t.depth, k.fields[i].typ.depth())
	}
	c.module.variants[k.name] = variantOf{data: t, ctor: k}
}

// fields parses the fields (name Type)…. The type of a field may depend on the fields before it.
func (c *checker) fields(all []*Form) []field {
	if len(all) > fieldsMax {
		c.fail(all[0].Pos, CodeArity, "%d fields, at most %d", len(all), fieldsMax)
	}
	var fields []field
	before := map[string]string{}
	for i, f := range all {
		if len(f.List) != 2 || f.head() == "" {
			c.fail(f.Pos, CodeSyntax, "want a field: (NAME TYPE)")
		}
		name := f.head()
		if before[name] != "" {
			c.fail(f.Pos, CodeDup, "field %s stands there twice", name)
		}
		if strings.Contains(name, ".") {
			c.fail(f.Pos, CodeSyntax, "a name of a field has no dot")
		}
		t := c.typ(f.List[1], before)
		c.storable(f.List[1].Pos, t, "in a record")
		before[name] = at(i)
		fields = append(fields, field{name: name, typ: t, speaks: t.speaksOfField(fields)})
	}
	return fields
}

// speaksOfField reports whether t depends on any of the fields, and sets the flag spoken of each
// field that it depends on.
func (t *typ) speaksOfField(fields []field) bool {
	head, _, _ := strings.Cut(t.index, ".")
	place, is := strings.CutPrefix(head, "@")
	if is {
		n, _ := strconv.Atoi(place)
		fields[n].spoken = true
	}
	for _, p := range t.parts {
		is = p.speaksOfField(fields) || is
	}
	return is
}

// declareConstant types (defconst NAME VALUE). The value is not computed here, but each time that
// code uses the constant.
func (c *checker) declareConstant(d *Form) {
	c.arity(d, 2, 2)
	k := &constantDecl{form: d.List[2]}
	c.begin(false)
	c.static = true
	k.run, k.typ = c.expr(d.List[2], nil)
	c.storable(d.List[2].Pos, k.typ, "a constant")
	k.slots, c.static = c.scope.slots, false
	c.module.constants[c.newName(d.List[1])] = k
}

// begin resets the checker for a new top-level body. writes says whether that body may write.
func (c *checker) begin(writes bool) {
	c.vars, c.byName, c.used, c.scope, c.writes = nil, nil, nil, &scope{}, writes
}

// declareStart types (init …), which runs when the module is first deployed, or (migrate …), which
// runs when it is upgraded.
func (c *checker) declareStart(d *Form) {
	place := &c.module.init
	if d.head() == "migrate" {
		place = &c.module.migrate
	}
	if *place != nil {
		c.fail(d.Pos, CodeDup, "%s stands there twice", d.head())
	}
	c.begin(true)
	run, t := c.body(d.Pos, d.List[1:], nil)
	if t.linear() { // rule: linear-start
		c.fail(d.Pos, CodeDiscard, "a %s would be lost here", t)
	}
	*place = &block{run: run, slots: c.scope.slots}
}

// declareInvariant types (invariant NAME CONDITION).
func (c *checker) declareInvariant(d *Form) {
	c.arity(d, 2, 2)
	c.begin(false)
	i := invariant{name: d.List[1].String(), pos: d.Pos}
	i.run = c.check(d.List[2], typeBool)
	i.slots = c.scope.slots
	c.module.invariants = append(c.module.invariants, i)
}

// declareFunction declares a function by its signature, and returns a function that compiles its
// body.
func (c *checker) declareFunction(d *Form) func() {
	c.arity(d, 4, -1)
	fn := &function{module: c.module.name, public: d.head() == "defpub", ledger: true}
	fn.name = c.newName(d.List[1])
	fn.writes = strings.HasSuffix(fn.name, "!")
	if d.List[2].Kind != FormList {
		c.fail(d.List[2].Pos, CodeSyntax, "want parameters: ((NAME TYPE) …)")
	}
	fn.sign(c.signature(d.List[2].List, d.List[3]))
	if fn.public && (fn.result.contains(kindFn) || slices.ContainsFunc(fn.params,
		func(p param) bool {
			return p.typ.contains(kindFn)
		})) {
		c.fail(d.Pos, CodeBoundary, "%s takes or gives a function; only a defun can", fn.name)
	}
	c.module.functions[fn.name] = fn
	return func() { c.functionBody(d, fn) }
}

// signature parses the parameters and the result type of a function. A type may depend on the
// parameters before it.
func (c *checker) signature(forms []*Form, result *Form) ([]param, *typ) {
	if len(forms) > paramsMax {
		c.fail(result.Pos, CodeArity, "%d parameters, at most %d", len(forms), paramsMax)
	}
	var params []param
	before := map[string]string{}
	for i, f := range forms {
		if len(f.List) != 2 || f.List[0].Kind != FormName {
			c.fail(f.Pos, CodeSyntax, "want a parameter: (NAME TYPE), or {NAME TYPE} for one that "+
				"follows from the type of another one")
		}
		name := f.List[0].Name
		if before[name] != "" {
			c.fail(f.Pos, CodeDup, "parameter %s stands there twice", name)
		}
		p := param{name: name, implicit: f.Kind == FormBraces, from: -1}
		if p.typ = c.typ(f.List[1], before); p.implicit && p.typ.kind != kindText &&
			p.typ.kind != kindKey {
			c.fail(f.Pos, CodeType, "{%s …} is a Text or a Key", name)
		}
		before[name] = at(i)
		params = append(params, p)
	}
	// Each implicit parameter needs an explicit one whose type carries its value. In ({c Text}
	// (money (Asset c))), c is the currency of money.
	for i := range params {
		if p := &params[i]; p.implicit {
			p.from = slices.IndexFunc(params, func(q param) bool {
				return !q.implicit && q.typ.index == at(i) && q.typ.speaksOf() == p.typ.kind
			})
			if p.from < 0 { // rule: index-kind
				c.fail(forms[i].Pos, CodeType,
					"nothing says what {%s %s} is: the type of a later parameter has to; "+
						"Asset and Owner speak of a Text, Auth and Signed of a Key", p.name, p.typ)
			}
		}
	}
	return params, c.typ(result, before)
}

// functionBody compiles the body of fn, which d declares. Inside the body, each placeholder of the
// signature is replaced by the type index of the parameter's variable.
func (c *checker) functionBody(d *Form, fn *function) {
	c.begin(fn.writes)
	indices := map[string]string{}
	for i, p := range fn.params {
		pos := d.List[2].List[i].Pos
		indices[at(i)] = c.declare(pos, p.name, p.typ.substitute(indices), "").index
	}
	run, t := c.body(d.Pos, d.List[4:], fn.result.substitute(indices))
	fn.body = c.coerce(d.List[len(d.List)-1].Pos, run, t, fn.result.substitute(indices))
	c.leave(0, t)
	fn.slots = c.scope.slots
}
