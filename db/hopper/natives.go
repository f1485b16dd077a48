package hopper

import (
	"fmt"
	"strings"
)

// builtIn describes a built-in function.
//
// Its signature has the syntax of a declaration. A lower-case letter is a type variable (see
// admit), and {c Text} is an implicit parameter, such as the currency of an asset. The words
// "repeated", "ledger", "command" and "module" after the result type set the flags variadic,
// ledger, command and inModule of the function. gas is the fixed cost of a call; run may charge
// more.
type builtIn struct {
	signature string
	gas       int64
	run       native
	doc       string
}

// builtIns returns the functions that all rules versions have.
func builtIns() []builtIn {
	var all []builtIn
	for _, some := range [][]builtIn{
		numberFunctions, textFunctions, listFunctions, timeFunctions, guardFunctions,
		ledgerFunctions,
		contextFunctions,
	} {
		all = append(all, some...)
	}
	return all
}

// Function describes a function or a special form for documentation.
type Function struct {
	Name      string
	Signature string // in the syntax of a declaration; for a special form, a pattern
	Doc       string
}

// Functions describes the built-in functions, grouped by topic. Arithmetic, comparisons and
// operations on tables are not included: they are special forms, whose types depend on their
// arguments.
func Functions() []Function {
	return functionsOf(append(append(builtIns(), paymentFunctions...), pendingFunctions...))
}

// functionsOf returns the documentation of built-in functions. It removes the words that set flags
// from their signatures.
func functionsOf(natives []builtIn) []Function {
	var all []Function
	for _, b := range natives {
		signature := b.signature
		for _, word := range []string{" ledger", " command", " module", " repeated"} {
			signature = strings.TrimSuffix(signature, word)
		}
		name, _, _ := strings.Cut(signature[1:], " ")
		all = append(all, Function{strings.TrimSuffix(name, ")"), signature, b.doc})
	}
	return all
}

// declareNatives parses the signatures of built-in functions, and returns the functions by name.
func declareNatives(natives []builtIn) map[string]*function {
	all := make(map[string]*function)
	for _, b := range natives {
		forms, err := Read("built-in", b.signature)
		if err != nil || len(forms) < 2 {
			panic(fmt.Sprintf("hopper: signature %q: %v", b.signature, err))
		}
		c := &checker{ids: new(int)}
		fn := &function{name: forms[0].head(), native: b.run, gas: b.gas}
		fn.writes = fn.name[len(fn.name)-1] == '!'
		fn.sign(c.signature(forms[0].List[1:], forms[1]))
		for _, word := range forms[2:] {
			fn.variadic = fn.variadic || word.isName("repeated")
			fn.ledger = fn.ledger || word.isName("ledger")
			fn.command = fn.command || word.isName("command")
			fn.inModule = fn.inModule || word.isName("module")
		}
		fn.ledger = fn.ledger || fn.writes || fn.command || fn.inModule
		all[fn.name] = fn
	}
	return all
}

// numberFunctions are the built-in functions on numbers, and the function "not". Arithmetic and
// comparisons are special forms (see numberForm).
var numberFunctions = []builtIn{
	{"(div (a Int) (b Int)) Int", 0, func(m *machine, pos Pos, _ context, args []Value) Value {
		q, _ := m.divide(pos, args)
		return q
	}, "the quotient, rounded down"},
	{"(mod (a Int) (b Int)) Int", 0, func(m *machine, pos Pos, _ context, args []Value) Value {
		_, r := m.divide(pos, args)
		return r
	}, "what div leaves"},
	{"(nat (n Int)) Nat", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		if n := args[0].(Int); n.sign() < 0 {
			m.fail(pos, CodeNegative, "%s is negative", n)
		}
		return args[0]
	}, "the same number, which is not negative"},
	{"(floor (x Rat)) Int", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		m.chargeRat(pos, args[0].(Rat), Rat{})
		return floorRat(args[0].(Rat))
	}, "the largest whole number that is not above x"},
	{"(ceiling (x Rat)) Int", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		m.chargeRat(pos, args[0].(Rat), Rat{})
		return subInt(Int{}, floorRat(negRat(args[0].(Rat))))
	}, "the smallest whole number that is not below x"},
	{"(min (a Rat) (b Rat)) Rat", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		m.charge(pos, ratCost(args[0].(Rat), args[1].(Rat)))
		if args[1].(Rat).cmp(args[0].(Rat)) < 0 {
			return args[1]
		}
		return args[0]
	}, "the smaller one"},
	{"(max (a Rat) (b Rat)) Rat", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		m.charge(pos, ratCost(args[0].(Rat), args[1].(Rat)))
		if args[1].(Rat).cmp(args[0].(Rat)) > 0 {
			return args[1]
		}
		return args[0]
	}, "the larger one"},
	{"(pow (x Rat) (n Nat)) Rat", 24, func(m *machine, pos Pos, _ context, args []Value) Value {
		return m.power(pos, args[0].(Rat), args[1].(Int))
	}, "x multiplied n times"},
	{
		"(round (x Rat) (places Nat) (mode Text)) Rat", 40, roundNative,
		"x with so many decimal places; mode is down, up, floor, ceiling, half-even or half-up",
	},
	{"(not (a Bool)) Bool", 1, func(_ *machine, _ Pos, _ context, args []Value) Value {
		return !args[0].(Bool)
	}, "the opposite"},
}

// divide returns the quotient, rounded down, and the remainder of two Int arguments.
func (m *machine) divide(pos Pos, args []Value) (q, r Int) {
	a, b := args[0].(Int), args[1].(Int)
	m.charge(pos, 3+a.limbs()+b.limbs()+a.limbs()*b.limbs()/32)
	if b.sign() == 0 {
		m.fail(pos, CodeDivide, "%s is divided by zero", a)
	}
	return divMod(a, b)
}
