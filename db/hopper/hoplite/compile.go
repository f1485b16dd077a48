package hoplite

import (
	"errors"
	"math/big"
	"strings"
)

// term is an expression of the core language, with its variables resolved to places in frames.
type term struct {
	kind  termKind
	up    int     // variable: the number of frames between its use and its binding
	slot  int     // variable and let: the position in the frame
	value *value  // literal
	name  string  // primitive
	parts []*term // a call: function and arguments; a let: value and body
	names int     // lambda: the number of parameters, which take the first slots
	slots int     // lambda: the size of its frame
}

type termKind uint8

const (
	termVariable termKind = iota
	termLiteral
	termApply
	termPrimitive
	termLambda
	termLet
)

// check returns the first syntax error in a program. It looks for errors in the same order as the
// prototype did.
func check(f *form) error {
	if f.kind != formList {
		return nil
	}
	if len(f.list) == 0 {
		return errors.New("an empty list means nothing")
	}
	head, args := f.list[0], f.list[1:]
	if head.kind != formAtom {
		return errors.New("a list begins with the name of what it calls")
	}
	switch {
	case head.text == "let" && len(args) > 0 && args[0].kind == formList:
		for _, b := range args[0].list {
			if b.kind != formList || len(b.list) != 2 || b.list[0].kind != formAtom {
				return errors.New("a binding of let is (NAME VALUE)")
			}
			if err := check(&b.list[1]); err != nil {
				return err
			}
		}
		if len(args[0].list) == 0 {
			return errors.New("let binds nothing")
		}
		args = args[1:]
	case head.text == "lambda" && len(args) == 2 && args[0].kind == formList:
		for _, name := range args[0].list {
			if name.kind != formAtom {
				return errors.New("a parameter of a lambda is a name")
			}
		}
		args = args[1:]
	}
	for i := range args {
		if err := check(&args[i]); err != nil {
			return err
		}
	}
	return nil
}

// place is where a variable is stored: the nesting level of its lambda, and its slot in that frame.
type place struct{ level, slot int }

// compiler turns forms that have passed check into terms.
type compiler struct {
	names   map[string][]place // the bindings of each name, innermost last
	level   int                // the number of lambdas around the current form
	slots   int                // the slots assigned so far in the current frame
	unbound string             // the first name that nothing binds
}

// compile turns a form into a term. A "let", a "lambda" or a "%" that does not have the expected
// shape is compiled as an ordinary call.
func (c *compiler) compile(f *form) *term {
	switch f.kind {
	case formNumber:
		return &term{kind: termLiteral, value: &value{kind: valueInteger}}
	case formText:
		return &term{kind: termLiteral, value: &value{kind: valueText, text: f.text}}
	case formAtom:
		return c.variable(f.text)
	}
	head, args := f.list[0], f.list[1:]
	switch {
	case head.text == "let" && len(args) > 0 && args[0].kind == formList:
		return c.let(args[0].list, args[1:])
	case head.text == "%" && len(args) == 2 && args[0].kind == formNumber &&
		args[1].kind == formNumber:
		return &term{kind: termLiteral, value: ratio(args[0].number, args[1].number)}
	case strings.HasPrefix(head.text, "#") && len(head.text) > 1:
		return &term{kind: termPrimitive, name: head.text[1:], parts: c.all(args)}
	case head.text == "lambda" && len(args) == 2 && args[0].kind == formList:
		return c.lambda(args[0].list, &args[1])
	}
	return &term{kind: termApply, parts: append([]*term{c.variable(head.text)}, c.all(args)...)}
}

func (c *compiler) all(forms []form) []*term {
	parts := make([]*term, len(forms))
	for i := range forms {
		parts[i] = c.compile(&forms[i])
	}
	return parts
}

// variable returns the term that reads the innermost binding of a name. If there is none, it
// records the name in c.unbound and returns a placeholder, which is never run.
func (c *compiler) variable(name string) *term {
	bound := c.names[name]
	if len(bound) == 0 {
		if c.unbound == "" {
			c.unbound = name
		}
		return &term{}
	}
	at := bound[len(bound)-1]
	return &term{up: c.level - at.level, slot: at.slot}
}

// bind gives a name the next slot of the current frame, and returns that slot. release undoes the
// binding, but not the use of the slot.
func (c *compiler) bind(name string) int {
	c.names[name] = append(c.names[name], place{level: c.level, slot: c.slots})
	c.slots++
	return c.slots - 1
}

func (c *compiler) release(name string) { c.names[name] = c.names[name][:len(c.names[name])-1] }

// lambda compiles (lambda (a b) body). If two parameters have the same name, the last one wins.
func (c *compiler) lambda(names []form, body *form) *term {
	outer := c.slots
	c.level, c.slots = c.level+1, 0
	for i := range names {
		c.bind(names[i].text)
	}
	inner := c.compile(body)
	t := &term{kind: termLambda, names: len(names), slots: c.slots, parts: []*term{inner}}
	for i := range names {
		c.release(names[i].text)
	}
	c.level, c.slots = c.level-1, outer
	return t
}

// let compiles (let ((a x) (b y) …) body…) in the peculiar order of the prototype. The first name
// is bound first, and then the others from the last to the second. The forms of the body run from
// the last to the first, and the first gives the result. Each is bound to the name __, so it sees
// the value of the form that ran before it. For example, (let ((a x) (b y) (c z)) p q) evaluates x,
// z, y, q and p.
func (c *compiler) let(bindings, body []form) *term {
	order := []form{bindings[0]}
	for i := len(bindings) - 1; i > 0; i-- {
		order = append(order, bindings[i])
	}
	for i := len(body) - 1; i >= 0; i-- {
		order = append(order, form{list: []form{{text: "__"}, body[i]}})
	}
	first := &term{}
	at := first
	for i := range order {
		name, bound := order[i].list[0].text, c.compile(&order[i].list[1])
		next := &term{}
		*at = term{kind: termLet, slot: c.bind(name), parts: []*term{bound, next}}
		at = next
	}
	*at = *c.variable("__")
	for i := range order {
		c.release(order[i].list[0].text)
	}
	return first
}

// ratio returns the value n/d. If d is 0, its ratio is nil (see value).
func ratio(n, d *big.Int) *value {
	v := &value{kind: valueRational}
	if d.Sign() != 0 {
		v.ratio = new(big.Rat).SetFrac(n, d)
	}
	return v
}
