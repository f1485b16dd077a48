package hopper

import (
	"crypto/sha256"
	"maps"
	"slices"
	"strings"

	"juno"
)

// Limits of modules.
const (
	moduleNameBytesMax = 64
	usesMax            = 32 // the modules that one module may use directly
	usesDepthMax       = 16 // the longest chain of modules that use each other
)

// module is a compiled module, ready to run.
type module struct {
	name       string
	version    int
	source     string
	depth      int // the longest chain of uses, including this module
	types      map[string]*data
	variants   map[string]variantOf // the variants of all its types, by name
	tables     map[string]*table
	constants  map[string]*constantDecl
	functions  map[string]*function
	uses       map[string]*module
	public     map[*data]bool // the types that other modules may name; see share
	parts      map[*data]bool // the types that occur in a field of another type
	blesses    []Bytes        // the hashes of earlier texts whose pins it accepts
	hash       juno.Hash
	invariants []invariant
	init       *block
	migrate    *block
}

// variantOf is a constructor with the type that declares it.
type variantOf struct {
	data *data
	ctor *ctor
}

// constantDecl is a compiled (defconst …). form is the expression of its value.
type constantDecl struct {
	form *Form
	typ  *typ
	block
}

// block is code that runs in a frame of its own.
type block struct {
	run   code
	slots int
}

// invariant is a compiled (invariant …). Its block yields a Bool.
type invariant struct {
	name string
	pos  Pos
	block
}

// inOrder returns the values of a map in the order of their names.
func inOrder[T any](all map[string]T) []T {
	sorted := make([]T, 0, len(all))
	for _, name := range slices.Sorted(maps.Keys(all)) {
		sorted = append(sorted, all[name])
	}
	return sorted
}

// loader holds the built-in functions and caches compiled modules. The cache affects neither the
// result nor the cost of a command.
type loader struct {
	natives  map[string]*function
	payments map[string]*function // see paymentFunctions
	pending  map[string]*function // see pendingFunctions
	compiled map[string]*module   // by module name
	bytes    int                  // the size of the sources in compiled; see loadedBytesMin
}

// Limits of compiled modules. Compiling costs no gas, because it is cached, so the amount of source
// that one command may load is limited instead.
const (
	loadedBytesMax = 512 << 10 // the sources that one command may load
	loadedBytesMin = 1 << 10   // the least that a module counts for
	keptBytesMax   = 4 << 20   // the sources of the modules in the cache
)

// module loads the named module, and the modules that it uses, from the state. It returns nil if
// there is no such module.
func (m *machine) module(pos Pos, name string) *module {
	if loaded, ok := m.modules[name]; ok {
		return loaded
	}
	record, ok := m.read(pos, Item{Kind: ItemModule, Name: name}).(*Module)
	if !ok {
		return nil
	}
	m.charge(pos, int64(len(record.Source))/16)
	if m.loaded += max(len(record.Source), loadedBytesMin); m.loaded > loadedBytesMax {
		m.fail(pos, CodeSize, "the command needs modules of more than %d KiB", loadedBytesMax>>10)
	}
	uses := make(map[string]*module, len(record.Uses))
	for _, u := range record.Uses {
		uses[u.Name] = m.module(pos, u.Name)
	}
	// The cached module is valid only if it has the same text and version, and was compiled against
	// the very modules that it uses now. All gas was charged above, so the cache does not change
	// the cost.
	loaded := m.loader.compiled[name]
	if loaded == nil || loaded.version != record.Version || loaded.source != record.Source ||
		!maps.Equal(loaded.uses, uses) {
		source := sourceName(record.Name, record.Version)
		forms, err := Read(source, record.Source)
		if err != nil {
			panic(err)
		}
		loaded = m.compile(forms[0], record.Version, record.Source, false)
		m.loader.keep(loaded)
	}
	m.modules[name] = loaded
	m.texts[sourceName(record.Name, record.Version)] = record.Source
	return loaded
}

// keep adds a compiled module to the cache. If the cache would exceed keptBytesMax, it drops all
// other modules.
func (l *loader) keep(m *module) {
	if old := l.compiled[m.name]; old != nil {
		l.bytes -= max(len(old.source), loadedBytesMin)
	}
	if l.bytes += max(len(m.source), loadedBytesMin); l.bytes > keptBytesMax {
		clear(l.compiled)
		l.bytes = max(len(m.source), loadedBytesMin)
	}
	l.compiled[m.name] = m
}

// sourceName returns the name of a module's text in positions, such as "escrow@3".
func sourceName(module string, version int) string {
	return module + "@" + NewInt(int64(version)).String()
}

// foreign returns the module that qualifies a name, or fails. A command may name any module; a
// module may name only itself and the modules that it uses.
func (c *checker) foreign(pos Pos, name string) *module {
	var m *module
	switch {
	case c.module == nil && c.machine != nil:
		m = c.machine.module(pos, name)
	case c.module != nil && c.module.name == name:
		m = c.module
	case c.module != nil:
		m = c.module.uses[name]
	}
	if m == nil && c.module != nil {
		c.fail(pos, CodeNoModule, "module %s says no (use %s)", c.module.name, name)
	} else if m == nil {
		c.fail(pos, CodeNoModule, "there is no module %s", name)
	}
	return m
}

// hashOf returns the hash that identifies a module. It covers the forms, so it does not depend on
// comments or layout.
func hashOf(f *Form) juno.Hash { return sha256.Sum256(appendForm([]byte("hopper/1\x00"), f)) }

// deploy creates or upgrades the module that the form f declares. text is the source of that form.
// An upgrade must satisfy the guard of the previous version. The module's init block, or for an
// upgrade its migrate block, runs last.
func (m *machine) deploy(f *Form, text string) {
	if len(f.List) < 3 || f.List[1].Kind != FormName {
		m.fail(f.Pos, CodeSyntax, "want (module NAME GUARD …)")
	}
	name := f.List[1].Name
	// Trim leaves nothing exactly if all characters of the name are allowed.
	if strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-/") != "" ||
		len(name) > moduleNameBytesMax || strings.HasPrefix(name, "sys/") || name == "sys" {
		m.fail(f.List[1].Pos, CodeReserved, "a module is called by up to %d of a-z, 0-9, - and /, "+
			"and does not begin with sys/", moduleNameBytesMax)
	}
	m.charge(f.Pos, 500+2*int64(len(appendForm(nil, f))))
	item := Item{Kind: ItemModule, Name: name}
	old, _ := m.read(f.Pos, item).(*Module)
	next := &Module{Name: name, Version: 1, Source: text, Hash: hashOf(f)}
	var before *module
	if old != nil {
		if !m.satisfied(f.Pos, old.Guard, context{}, 0) { // rule: authority-govern
			m.fail(f.Pos, CodeGovern,
				"module %s exists, and the signers may not upgrade it; its guard "+
					"is %s", name, old.Guard)
		}
		before, next.Version = m.module(f.Pos, name), old.Version+1
	} else {
		m.claim(f.Pos, context{}, item)
	}
	next.Guard = m.run(f.List[2], typeGuard).(*Guard)

	// Parse the text again, so that positions count from the beginning of the module, as they will
	// when it is loaded from the state.
	m.texts[sourceName(name, next.Version)] = text
	forms, err := Read(sourceName(name, next.Version), text)
	if err != nil {
		panic(err)
	}
	after := m.compile(forms[0], next.Version, text, true)
	if before != nil {
		m.compatible(forms[0].Pos, before, after)
	}
	for _, u := range inOrder(after.uses) {
		next.Uses = append(next.Uses, Use{Name: u.name, Hash: u.hash})
	}
	m.write(f.Pos, item, next, int64(len(text)))
	m.did(f.Pos, Op{Kind: OpDeploy, Name: name, Version: next.Version})
	clear(m.modules) // modules that use this one must be compiled against it again
	m.modules[name] = after
	m.touch(f.Pos, name)
	start := after.init
	if before != nil {
		start = after.migrate
	}
	if start != nil {
		m.begin(f.Pos, start)
	}
}

// run compiles and runs a top-level form of the command. want is its required type, or nil.
func (m *machine) run(f *Form, want *typ) Value {
	c := &checker{loader: m.loader, machine: m, writes: true, scope: &scope{}, ids: new(int)}
	var run code
	if want != nil {
		run = c.check(f, want)
	} else {
		var t *typ
		if run, t = c.expr(f, nil); t.linear() { // rule: linear-end
			m.fail(f.Pos, CodeDiscard, "a %s would be lost at the end of the form", t)
		}
	}
	return m.begin(f.Pos, &block{run: run, slots: c.scope.slots})
}

// begin runs a block in a new frame.
func (m *machine) begin(pos Pos, b *block) Value {
	f := m.frame(pos, nil, b.slots)
	v := b.run(f)
	f.leave()
	return v
}

// holds checks the invariants of all modules that the command changed, and fails if one of them
// does not hold.
func (m *machine) holds(pos Pos) {
	if len(m.touched) == 0 {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(m.touched)) {
		module := m.module(pos, name)
		if module == nil {
			continue
		}
		for _, i := range module.invariants {
			if !m.begin(pos, &i.block).(Bool) {
				m.fail(i.pos, CodeInvariant, "invariant %s of module %s does not hold", i.name,
					name)
			}
		}
	}
}
