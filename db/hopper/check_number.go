package hopper

// numberForm returns the compiler of an arithmetic or comparison operator, or nil for any other
// name. They are special forms because their types depend on the types of their operands.
func numberForm(name string) special {
	switch name {
	case "+", "-", "*", "/":
		return (*checker).arithmetic
	case "abs", "neg":
		return (*checker).sign
	case "=", "!=", "<", "<=", ">", ">=":
		return (*checker).comparison
	}
	return nil
}

// arithmetic types (+ a b…) and its like. Nat and Nat give Nat for + and *, Int for -; with an Int
// the result is an Int, with a Rat a Rat. The result of / is a Rat.
func (c *checker) arithmetic(f *Form, want *typ) (code, *typ) {
	c.arity(f, 2, -1)
	op := f.head()
	// The wanted type is passed on to the operands as a hint, unless it is no number type, or is
	// Nat for a subtraction.
	hint := want
	if want != nil && (!want.number() || op == "-" && want.kind == kindNat) {
		hint = nil
	}
	result := typeNat
	if op == "-" {
		result = typeInt
	}
	runs := make([]code, len(f.List)-1)
	types := make([]*typ, len(runs))
	for i, e := range f.List[1:] {
		runs[i], types[i] = c.expr(e, hint)
		if !types[i].number() && types[i].kind != kindNever {
			c.fail(e.Pos, CodeType, "this is a %s, want a number", types[i])
		}
		result = c.unite(e.Pos, types[i], result, "a %s and a %s have no sum")
	}
	if op == "/" {
		result = typeRat
	}
	for i, e := range f.List[1:] {
		runs[i] = c.coerce(e.Pos, runs[i], types[i], result)
	}
	if result.kind == kindRat {
		return ratArithmetic(f.Pos, op, runs), result
	}
	return intArithmetic(f.Pos, op, runs), result
}

// intArithmetic returns the code that applies the operator op to the Int values of runs, from left
// to right.
func intArithmetic(pos Pos, op string, runs []code) code {
	return func(f *frame) Value {
		a := runs[0](f).(Int)
		for _, run := range runs[1:] {
			b := run(f).(Int)
			if op == "*" {
				f.m.charge(pos, 3+(a.limbs()+b.limbs())/4+a.limbs()*b.limbs()/32)
				a = mulInt(a, b)
			} else if f.m.charge(pos, 2+(a.limbs()+b.limbs())/4); op == "+" {
				a = addInt(a, b)
			} else {
				a = subInt(a, b)
			}
			f.m.checkNumber(pos, a)
		}
		return a
	}
}

// ratArithmetic is intArithmetic for Rat values.
func ratArithmetic(pos Pos, op string, runs []code) code {
	return func(f *frame) Value {
		a := runs[0](f).(Rat)
		for _, run := range runs[1:] {
			b := run(f).(Rat)
			f.m.chargeRat(pos, a, b)
			switch op {
			case "+":
				a = addRat(a, b)
			case "-":
				a = subRat(a, b)
			case "*":
				a = mulRat(a, b)
			default:
				if b.sign() == 0 {
					f.m.fail(pos, CodeDivide, "%s is divided by zero", a.decimal())
				}
				a = quoRat(a, b)
			}
			f.m.checkNumber(pos, a)
		}
		return a
	}
}

// chargeRat charges for an operation on two rational numbers, including the reduction of the result
// to lowest terms.
func (m *machine) chargeRat(pos Pos, a, b Rat) { m.charge(pos, 12+2*ratCost(a, b)) }

// ratCost returns what multiplying the parts of two rational numbers costs: nearly the square of
// their length.
func ratCost(a, b Rat) int64 {
	l := a.limbs() + b.limbs()
	return l/4 + l*l/64
}

// checkNumber fails for results that are too large, and charges for their bytes.
func (m *machine) checkNumber(pos Pos, v interface {
	limbs() int64
	tooLarge() bool
},
) {
	if v.tooLarge() {
		m.fail(pos, CodeNumSize, "the result needs more than %d bits", numberBitsMax)
	}
	// A number of up to two words is not charged, which includes every Rat whose parts fit into 64
	// bits.
	if n := v.limbs(); n > 2 {
		m.allocate(pos, 8*n)
	}
}

// sign types (abs x) and (neg x). The result has the type of x, except that the negation of a Nat
// is an Int.
func (c *checker) sign(f *Form, want *typ) (code, *typ) {
	c.arity(f, 1, 1)
	run, t := c.expr(f.List[1], want)
	if !t.number() {
		c.fail(f.Pos, CodeType, "this is a %s, want a number", t)
	}
	if t.kind == kindNat && f.head() == "neg" {
		t = typeInt
	}
	pos, neg := f.Pos, f.head() == "neg"
	return func(f *frame) Value {
		v := run(f)
		f.m.charge(pos, 2+size(v)/16)
		switch v := v.(type) {
		case Int:
			if neg || v.sign() < 0 {
				return subInt(Int{}, v)
			}
			return v
		case Rat:
			if neg || v.sign() < 0 {
				return negRat(v)
			}
			return v
		}
		panic("hopper: no number")
	}, t
}

// comparison types (= a b), (< a b) and the other comparisons. Both operands are coerced to their
// common type, so an Int and a Rat are compared as two Rats.
func (c *checker) comparison(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 2, 2)
	op := f.head()
	a, t := c.expr(f.List[1], nil)
	b, u := c.expr(f.List[2], t)
	both := c.unite(f.Pos, t, u, "a %s cannot be compared with a %s")
	switch {
	case both.linear() || both.contains(kindFn, kindAuth, kindOwner): // rule: linear-compare
		c.fail(f.Pos, CodeType, "a %s cannot be compared", both)
	case op != "=" && op != "!=" && !both.ordered():
		c.fail(f.Pos, CodeType, "a %s has no order", both)
	}
	a, b = c.coerce(f.List[1].Pos, a, t, both), c.coerce(f.List[2].Pos, b, u, both)
	pos := f.Pos
	return func(f *frame) Value {
		x, y := a(f), b(f)
		if op[0] == '=' || op[0] == '!' {
			f.m.charge(pos, 2+(f.m.weight(pos, x)+f.m.weight(pos, y))/64)
		} else {
			f.m.charge(pos, 2+max(orderCost(x), orderCost(y)))
		}
		switch op {
		case "=":
			return Bool(equal(x, y))
		case "!=":
			return Bool(!equal(x, y))
		case "<":
			return Bool(compare(x, y) < 0)
		case "<=":
			return Bool(compare(x, y) <= 0)
		case ">":
			return Bool(compare(x, y) > 0)
		}
		return Bool(compare(x, y) >= 0)
	}, typeBool
}

// orderCost returns the gas for ordering v against another value of the same size.
func orderCost(v Value) int64 {
	if r, ok := v.(Rat); ok {
		return ratCost(r, r)
	}
	return size(v) / 64
}

// weight returns the size of a value in bytes, including all nested values. Values may share their
// parts and so be far larger than the memory that they take; therefore the counting itself is
// charged.
func (m *machine) weight(pos Pos, v Value) int64 {
	var parts []Value
	switch v := v.(type) {
	case List:
		parts = v
	case Tuple:
		parts = v
	case *Record:
		parts = v.Fields
	case Option:
		if v.Some != nil {
			parts = []Value{v.Some}
		}
	case *Signed:
		// The key takes 32 bytes, and the signature 64.
		return 96 + m.weight(pos, v.Value)
	case *Guard:
		return 16 + v.bytes()
	default:
		return size(v)
	}
	m.charge(pos, 1+int64(len(parts))/4)
	sum := 16 * int64(len(parts))
	for _, p := range parts {
		sum += m.weight(pos, p)
	}
	return sum
}
