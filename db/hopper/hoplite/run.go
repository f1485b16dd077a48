// Package hoplite runs programs in the language of the 2016 prototype, as the prototype did.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// A program is one form, such as (#transfer "a" "b" (% 5 2) "label"), which pays 5/2 from the
// account a to b. It may have let, lambda and the primitives #+ and #- around it. A primitive is a
// built-in operation, whose name begins with #.
//
// A program may take 10,000 steps. A step is one look at a value: reading a variable takes one, a
// call takes one for the function and one for each argument, and a primitive takes two for each
// argument. So 1,249 transfers fit into one program.
//
// The package differs from the prototype in these ways:
//   - Text is UTF-8; the prototype read it as Latin-1.
//   - Blanks may precede the form, and only blanks may follow it; the prototype ignored whatever
//     followed.
//   - The primitives #* and #/ can be called.
//   - A computed numerator or denominator has at most 4,096 bits.
//
// [Run] parses the program (read.go), compiles it to terms (compile.go) and evaluates them.
package hoplite

import (
	"fmt"
	"math/big"

	"juno"
)

// Codes of errors for which package juno has no constant.
const (
	CodeUnbound = juno.Code("E-UNBOUND")
	CodeArity   = juno.Code("E-ARITY")
	CodeType    = juno.Code("E-TYPE")
	CodeDivide  = juno.Code("E-DIV0")
	CodeGas     = juno.Code("E-GAS")
)

// Limits of a program.
const (
	stepsMax      = 10_000
	turnsMax      = 1_000_000 // iterations of the machine; ends loops that take no steps
	numberBitsMax = 4096
)

// Error is why a program was refused.
type Error struct {
	Code    juno.Code
	Message string
}

// Error returns the code and the message.
func (e *Error) Error() string { return string(e.Code) + ": " + e.Message }

// Transfer is what a program does to the ledger.
type Transfer struct {
	Source, Target string
	Amount         *big.Rat // not negative
	Label          string
}

// Ledger is the callback that carries out the transfers of a program, in their order. An error from
// it ends the program and is returned unchanged; the caller must then undo the earlier transfers.
type Ledger func(Transfer) error

// Run runs a program and returns how many steps it made. The error is an *Error or the ledger's.
func Run(program string, ledger Ledger) (steps int, err error) {
	r := reader{text: program}
	r.blanks()
	f, ok := r.form()
	if !ok || r.at != len(program) {
		message := r.err
		if message == "" {
			message = "want one form, such as (#transfer \"a\" \"b\" (% 5 2) \"label\")"
		}
		return 0, &Error{juno.CodeSyntax, message}
	}
	if err := check(&f); err != nil {
		return 0, &Error{juno.CodeSyntax, err.Error()}
	}
	c := compiler{names: make(map[string][]place)}
	t := c.compile(&f)
	if c.unbound != "" {
		return 0, &Error{CodeUnbound, fmt.Sprintf("%.80q is not known here", c.unbound)}
	}
	m := machine{ledger: ledger, left: stepsMax}
	_, err = m.run(t, &frame{slots: make([]*value, c.slots)})
	return stepsMax - m.left, err
}

// value is the result of an expression. A rational number with a nil ratio comes from a division by
// zero, which is an error only when the program looks at the value.
type value struct {
	kind    valueKind
	text    string
	ratio   *big.Rat
	closure *term
	frame   *frame // the frame in which the closure was made
}

type valueKind uint8

const (
	valueInteger valueKind = iota // an integer; no primitive accepts one, so its value is not kept
	valueText
	valueRational
	valueClosure
)

// frame holds the variables of one call.
type frame struct {
	up    *frame
	slots []*value
}

// machine evaluates terms. It uses an explicit stack, because a program can recurse thousands of
// calls deep.
type machine struct {
	ledger Ledger
	left   int // the steps that remain
	stack  []pending
}

// pending is a term that waits for the value of one of its parts: a let, or a call with the
// arguments evaluated so far.
type pending struct {
	term  *term
	frame *frame
	args  []*value
}

// step uses up n steps, or returns an error if too few remain. Making a value calls step(0): it
// costs nothing, but requires that a step remains.
func (m *machine) step(n int) error {
	if m.left < max(n, 1) {
		m.left = 0
		return &Error{CodeGas, fmt.Sprintf("the program makes more than %d steps", stepsMax)}
	}
	m.left -= n
	return nil
}

// look takes one step for each value, and returns an error if a value was divided by zero.
func (m *machine) look(all ...*value) error {
	for _, v := range all {
		if err := m.step(1); err != nil {
			return err
		}
		if v.kind == valueRational && v.ratio == nil {
			return &Error{CodeDivide, "a number is divided by zero"}
		}
	}
	return nil
}

// run evaluates the term t in the frame f. Each turn either descends into the first part of a term,
// which then waits on the stack, or has a value and passes it to the waiting terms.
func (m *machine) run(t *term, f *frame) (*value, error) {
	for range turnsMax {
		var v *value
		var err error
		switch t.kind {
		case termVariable:
			at := f
			for range t.up {
				at = at.up
			}
			v = at.slots[t.slot]
			err = m.look(v)
		case termLiteral:
			v, err = t.value, m.step(0)
		case termLambda:
			v, err = &value{kind: valueClosure, closure: t, frame: f}, m.step(0)
		case termPrimitive:
			if len(t.parts) == 0 {
				return nil, m.unknown(t.name, 0)
			}
			fallthrough
		default:
			m.stack = append(m.stack, pending{term: t, frame: f})
			t = t.parts[0]
			continue
		}
		if err != nil {
			return nil, err
		}
		// Pass the value to the pending terms until one of them has another part to evaluate.
		for t = nil; t == nil; {
			if len(m.stack) == 0 {
				return v, nil
			}
			if t, f, v, err = m.resume(v); err != nil {
				return nil, err
			}
		}
	}
	return nil, &Error{CodeGas, "the program does not end"}
}

// resume passes a value to the innermost pending term. It returns either the next term to evaluate
// with its frame, or the result of the pending term if it is complete.
func (m *machine) resume(v *value) (*term, *frame, *value, error) {
	top := &m.stack[len(m.stack)-1]
	t, f := top.term, top.frame
	if t.kind == termLet {
		m.stack = m.stack[:len(m.stack)-1]
		f.slots[t.slot] = v
		return t.parts[1], f, nil, nil
	}
	if top.args = append(top.args, v); len(top.args) < len(t.parts) {
		return t.parts[len(top.args)], f, nil, nil
	}
	args := top.args
	m.stack = m.stack[:len(m.stack)-1]
	if err := m.look(args...); err != nil {
		return nil, nil, nil, err
	}
	if t.kind == termPrimitive {
		v, err := m.primitive(t.name, args)
		return nil, nil, v, err
	}
	callee, args := args[0], args[1:]
	switch {
	case callee.kind != valueClosure:
		return nil, nil, nil, &Error{CodeType, "what is called is no function"}
	case callee.closure.names != len(args):
		return nil, nil, nil, &Error{CodeArity, fmt.Sprintf("a function of %d parameters gets %d",
			callee.closure.names, len(args))}
	}
	inner := &frame{up: callee.frame, slots: make([]*value, callee.closure.slots)}
	copy(inner.slots, args)
	return callee.closure.parts[0], inner, nil, nil
}

func (m *machine) unknown(name string, args int) error {
	return &Error{CodeType, fmt.Sprintf("there is no #%.80s of %d arguments", name, args)}
}

// primitive runs a built-in operation: a transfer or arithmetic.
func (m *machine) primitive(name string, args []*value) (*value, error) {
	if name == "transfer" && len(args) == 4 {
		return m.transfer(args)
	}
	if len(name) != 1 || len(args) != 2 || name != "+" && name != "-" && name != "*" &&
		name != "/" {
		return nil, m.unknown(name, len(args))
	}
	// resume has looked at the arguments already. This second look, as in transfer, is why a
	// primitive takes two steps for each argument.
	if err := m.look(args...); err != nil {
		return nil, err
	}
	a, b := args[0].ratio, args[1].ratio
	if a == nil || b == nil {
		return nil, &Error{CodeType, "#" + name + " wants two rational numbers, such as (% 1 3)"}
	}
	v := &value{kind: valueRational, ratio: new(big.Rat)}
	switch name {
	case "+":
		v.ratio.Add(a, b)
	case "-":
		v.ratio.Sub(a, b)
	case "*":
		v.ratio.Mul(a, b)
	default:
		if v.ratio = nil; b.Sign() != 0 {
			v.ratio = new(big.Rat).Quo(a, b)
		}
	}
	if r := v.ratio; r != nil && max(r.Num().BitLen(), r.Denom().BitLen()) > numberBitsMax {
		return nil, &Error{juno.CodeNumSize, fmt.Sprintf("a number of more than %d bits",
			numberBitsMax)}
	}
	return v, m.step(0)
}

// transfer runs (#transfer FROM TO AMOUNT LABEL).
func (m *machine) transfer(args []*value) (*value, error) {
	if err := m.look(args...); err != nil {
		return nil, err
	}
	from, to, amount, label := args[0], args[1], args[2], args[3]
	if from.kind != valueText || to.kind != valueText || amount.ratio == nil ||
		label.kind != valueText {
		return nil, &Error{CodeType, "#transfer wants two accounts, a rational number and a label"}
	}
	if amount.ratio.Sign() < 0 {
		return nil, &Error{juno.CodeAmount, "#transfer of a negative amount"}
	}
	err := m.ledger(Transfer{
		Source: from.text, Target: to.text, Amount: amount.ratio, Label: label.text,
	})
	if err != nil {
		return nil, err
	}
	return &value{kind: valueText, text: "success"}, m.step(0)
}
