package soundness

import (
	"fmt"
	"math/big"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
)

// The naive interpreter is a second one, written to be obviously right and in no other way good. It
// puts values into the text in the place of names, knows no types, keeps nothing, and computes with
// big rational numbers only. What it shares with package hopper is the reader, guards as data, and
// signatures.

// node is a piece of a program: a name, a value or a list.
type node struct {
	name   string
	val    any
	list   []*node
	isList bool
	braces bool
}

// The values that Go has no type for.
type (
	unit   struct{}
	number struct {
		*big.Rat
		rat bool // it is a Rat, which matters to who sees it as a text
	}
	raw    string // bytes
	list   []any
	tuple  []any
	option struct {
		v    any
		some bool
	}
	record struct {
		module, ctor string
		fields       []any
	}
	signed struct {
		v   any
		key hopper.Key
	}
	evidence struct{ key hopper.Key }
	owner    struct{ account string }
	// money is on its way. Whoever takes it marks it as gone, so taking it twice is noticed.
	money struct {
		currency string
		amount   *big.Rat
		gone     bool
		from     []string // the modules that withdrew or minted it; "" is the command
	}
	// function is a lambda, or a function by its name.
	function struct {
		params []string
		body   []*node
		named  *node
		module string
	}
)

func nodeOf(f *hopper.Form) *node {
	switch f.Kind {
	case hopper.FormLiteral:
		return &node{val: valueOf(f.Value)}
	case hopper.FormName:
		return &node{name: f.Name}
	}
	n := &node{isList: true, braces: f.Kind == hopper.FormBraces}
	for _, part := range f.List {
		n.list = append(n.list, nodeOf(part))
	}
	return n
}

func (n *node) head() string {
	if len(n.list) > 0 {
		return n.list[0].name
	}
	return ""
}

// put returns the node with a value in the place of a name.
func (w *world) put(n *node, name string, v any) *node {
	if !n.isList {
		if path, found := strings.CutPrefix(n.name, name+"."); found {
			for _, field := range strings.Split(path, ".") {
				v = w.field(v, field)
			}
			return &node{val: v}
		}
		if n.name == name {
			return &node{val: v}
		}
		return n
	}
	m := &node{isList: true, braces: n.braces, list: slices.Clone(n.list)}
	from := 1 // parts before it are no expressions
	switch n.head() {
	case "let":
		return w.putLet(m, name, v)
	case "lambda":
		if slices.ContainsFunc(n.list[1].list, func(p *node) bool { return named(p) == name }) {
			return n
		}
		from = 2
	case "match":
		m.list[1] = w.put(n.list[1], name, v)
		for i, c := range n.list[2:] {
			if !slices.ContainsFunc(c.list[0].list, func(p *node) bool { return p.name == name }) {
				m.list[i+2] = w.putAll(c, 1, name, v)
			}
		}
		return m
	case "new", "with":
		if from = 2; n.head() == "with" {
			m.list[1] = w.put(n.list[1], name, v)
		}
		for i, field := range n.list[2:] {
			m.list[i+2] = w.putAll(field, 1, name, v)
		}
		return m
	case "cond":
		for i, c := range n.list[1:] {
			m.list[i+1] = w.putAll(c, 0, name, v)
		}
		return m
	case "get", "fetch", "take!", "delete!", "insert!", "update!", "put!", "store!", "scan", "peek":
		from = 2
	case "":
		from = 0
	default:
		m.list[0] = w.put(n.list[0], name, v) // a variable may be a function
	}
	return w.putAll(m, from, name, v)
}

func (w *world) putAll(n *node, from int, name string, v any) *node {
	m := &node{isList: true, braces: n.braces, list: slices.Clone(n.list)}
	for i := from; i < len(n.list); i++ {
		m.list[i] = w.put(n.list[i], name, v)
	}
	return m
}

// putLet puts a value into a let, up to where the name means something else.
func (w *world) putLet(m *node, name string, v any) *node {
	binds := &node{isList: true, list: slices.Clone(m.list[1].list)}
	m.list[1] = binds
	for i, b := range binds.list {
		last := len(b.list) - 1
		binds.list[i] = w.putAll(b, last, name, v)
		if b.list[0].name == name ||
			slices.ContainsFunc(b.list[0].list, func(p *node) bool { return p.name == name }) {
			return m
		}
	}
	return w.putAll(m, 2, name, v)
}

// named returns the name of a parameter: x, or (x Type).
func named(p *node) string {
	if p.isList {
		return p.list[0].name
	}
	return p.name
}

// refusal ends a command.
type refusal juno.Code

func refuse(code juno.Code) { panic(refusal(code)) }

func refuseIf(condition bool, code juno.Code) {
	if condition {
		refuse(code)
	}
}

// stepsMax ends programs that the naive interpreter is too slow for.
const stepsMax = 300_000

type tooSlow struct{}

// eval computes a node as code of the module in, or as code of the command if in is "".
func (w *world) eval(n *node, in string) any {
	if w.steps++; w.steps > stepsMax {
		panic(tooSlow{})
	}
	switch {
	case n.val != nil:
		return n.val
	case !n.isList:
		return w.name(n, in)
	}
	arg := func(i int) any { return w.eval(n.list[i], in) }
	switch head := n.head(); head {
	case "let":
		return w.let(n, in)
	case "lambda":
		f := function{body: n.list[2:], module: in}
		for _, p := range n.list[1].list {
			f.params = append(f.params, named(p))
		}
		return f
	case "do":
		return w.body(n.list[1:], in)
	case "if":
		if arg(1).(bool) {
			return arg(2)
		}
		return arg(3)
	case "when":
		if arg(1).(bool) {
			w.body(n.list[2:], in)
		}
		return unit{}
	case "cond":
		for _, c := range n.list[1:] {
			if c.list[0].name == "else" || w.eval(c.list[0], in).(bool) {
				return w.body(c.list[1:], in)
			}
		}
	case "and", "or":
		for i := range n.list[1:] {
			if arg(i+1).(bool) == (head == "or") {
				return head == "or"
			}
		}
		return head == "and"
	case "match":
		return w.match(n, in)
	case "require":
		if !arg(1).(bool) {
			arg(2)
			refuse(hopper.CodeRequire)
		}
		return unit{}
	case "fail":
		arg(1)
		refuse(hopper.CodeFail)
	case "new", "with":
		return w.construct(n, in)
	case "arg":
		v := w.env.Args[n.list[1].name]
		refuseIf(v == nil, hopper.CodeType)
		return valueOf(v)
	case "get", "fetch", "take!", "delete!", "insert!", "update!", "put!", "store!", "scan", "peek":
		return w.table(n, in)
	}
	if f, is := n.list[0].val.(function); is {
		return w.apply(f, w.evalAll(n.list[1:], in))
	}
	return w.call(n.head(), w.evalAll(n.list[1:], in), in)
}

func (w *world) evalAll(all []*node, in string) []any {
	values := make([]any, len(all))
	for i, n := range all {
		values[i] = w.eval(n, in)
	}
	return values
}

func (w *world) body(all []*node, in string) any {
	values := w.evalAll(all, in)
	return values[len(values)-1]
}

func (w *world) name(n *node, in string) any {
	switch n.name {
	case "true", "false":
		return n.name == "true"
	case "unit":
		return unit{}
	case "none":
		return option{}
	case "always":
		return hopper.AlwaysGuard()
	case "never":
		return hopper.NeverGuard()
	case "operators":
		return hopper.OperatorGuard()
	}
	if in != "" {
		for _, d := range w.module(in).declared("defconst") {
			if d.list[1].name == n.name {
				return w.eval(d.list[2], in)
			}
		}
	}
	return function{named: n, module: in}
}

// let binds the first name, and leaves a let of those after it.
func (w *world) let(n *node, in string) any {
	binds := n.list[1].list
	if len(binds) == 0 {
		return w.body(n.list[2:], in)
	}
	b := binds[0]
	v := w.eval(b.list[len(b.list)-1], in)
	if len(b.list) == 3 {
		v = w.as(v, b.list[1])
	}
	names, values := []*node{b.list[0]}, []any{v}
	if b.list[0].isList {
		names, values = b.list[0].list, v.(tuple)
	}
	left := &node{isList: true, list: slices.Clone(n.list)}
	left.list[1] = &node{isList: true, list: binds[1:]}
	for i := len(names) - 1; i >= 0; i-- { // of two equal names the last one counts
		left = w.put(left, names[i].name, values[i])
	}
	return w.let(left, in)
}

func (w *world) match(n *node, in string) any {
	ctor, parts := "none", []any(nil)
	switch v := w.eval(n.list[1], in).(type) {
	case option:
		if v.some {
			ctor, parts = "some", []any{v.v}
		}
	case *record:
		ctor, parts = v.ctor, v.fields
	}
	for _, c := range n.list[2:] {
		p := c.list[0]
		name := p.name
		if p.isList {
			name = p.head()
		}
		if _, short, found := strings.Cut(name, "."); found {
			name = short
		}
		if name != ctor && name != "_" {
			continue
		}
		body := &node{isList: true, list: append([]*node{{name: "do"}}, c.list[1:]...)}
		for i := len(p.list) - 1; i > 0; i-- {
			if p.list[i].name != "_" {
				body = w.put(body, p.list[i].name, parts[i-1])
			}
		}
		return w.eval(body, in)
	}
	panic(fmt.Sprintf("no clause for %s", ctor))
}

// apply calls a function value.
func (w *world) apply(f function, args []any) any {
	if f.named != nil {
		return w.call(f.named.name, args, f.module)
	}
	body := &node{isList: true, list: append([]*node{{name: "do"}}, f.body...)}
	for i := len(args) - 1; i >= 0; i-- {
		body = w.put(body, f.params[i], args[i])
	}
	return w.eval(body, f.module)
}

// call calls a function by its name: one of a module, or of the language.
func (w *world) call(name string, args []any, in string) any {
	module, short := in, name
	if head, rest, found := strings.Cut(name, "."); found {
		module, short = head, rest
	}
	if module != "" {
		for _, d := range append(w.module(module).declared("defun"),
			w.module(module).declared("defpub")...) {
			if d.list[1].name == short {
				return w.callDeclared(d, args, module)
			}
		}
	}
	return w.native(name, args, in)
}

func (w *world) callDeclared(d *node, args []any, module string) any {
	params := d.list[2].list
	body := &node{isList: true, list: append([]*node{{name: "do"}}, d.list[4:]...)}
	var values []any
	for _, p := range params {
		if p.braces {
			values = append(values, nil)
			continue
		}
		values = append(values, w.as(args[0], p.list[1]))
		args = args[1:]
	}
	for i, p := range params {
		if p.braces {
			values[i] = carried(params, values, p.list[0].name)
		}
	}
	for i := len(params) - 1; i >= 0; i-- {
		body = w.put(body, params[i].list[0].name, values[i])
	}
	return w.as(w.eval(body, module), d.list[3])
}

// carried returns the currency or the key that follows from another argument.
func carried(params []*node, values []any, name string) any {
	for i, p := range params {
		if t := p.list[1]; !t.isList || t.list[len(t.list)-1].name != name {
			continue
		}
		switch v := values[i].(type) {
		case *money:
			return v.currency
		case owner:
			return v.account
		case evidence:
			return v.key
		case signed:
			return v.key
		}
	}
	panic("nothing says what " + name + " is")
}

// as turns whole numbers into rational ones where a Rat is wanted.
func (w *world) as(v any, t *node) any {
	if n, is := v.(number); is && t.name == "Rat" {
		return number{n.Rat, true}
	}
	return v
}
