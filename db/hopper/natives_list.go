package hopper

import (
	"math/bits"
	"slices"
)

// listFunctions are the built-in functions on lists and options.
var listFunctions = []builtIn{
	{"(len (xs (List a))) Nat", 2, func(_ *machine, _ Pos, _ context, args []Value) Value {
		return NewInt(int64(len(args[0].(List))))
	}, "the number of elements"},
	{"(nth (xs (List a)) (n Nat)) a", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		xs := args[0].(List)
		n, ok := args[1].(Int).Int64()
		if !ok || n >= int64(len(xs)) {
			m.fail(pos, CodeRange, "element %s of a list of %d; the first one is 0", args[1].(Int),
				len(xs))
		}
		return xs[n]
	}, "the nth element; the first one is 0"},
	{
		"(append (xs (List a)) (ys (List a))) (List a)", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			xs, ys := args[0].(List), args[1].(List)
			m.newList(pos, len(xs)+len(ys))
			return slices.Concat(xs, ys)
		}, "the elements of xs, then those of ys",
	},
	{
		"(take (xs (List a)) (n Nat)) (List a)", 4,
		func(_ *machine, _ Pos, _ context, args []Value) Value {
			xs := args[0].(List)
			return xs[:within(xs, args[1])]
		}, "the first n elements, or all",
	},
	{
		"(drop (xs (List a)) (n Nat)) (List a)", 4,
		func(_ *machine, _ Pos, _ context, args []Value) Value {
			xs := args[0].(List)
			return xs[within(xs, args[1]):]
		}, "all but the first n elements",
	},
	{
		"(reverse (xs (List a))) (List a)", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			xs := args[0].(List)
			m.newList(pos, len(xs))
			xs = slices.Clone(xs)
			slices.Reverse(xs)
			return xs
		}, "the last element first",
	},
	{
		"(range (from Int) (to Int)) (List Int)", 2, rangeNative,
		"the whole numbers from from up to, and without, to",
	},
	{
		"(map (f (Fn (a) r)) (xs (List a))) (List r)", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			xs := args[1].(List)
			m.newList(pos, len(xs))
			ys := make(List, len(xs))
			for i, x := range xs {
				ys[i] = m.apply(pos, args[0].(*closure), x)
			}
			return ys
		}, "what f gives for each element",
	},
	{
		"(filter (f (Fn (a) Bool)) (xs (List a))) (List a)", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			var ys List
			for _, x := range args[1].(List) {
				if m.apply(pos, args[0].(*closure), x).(Bool) {
					ys = append(ys, x)
				}
			}
			m.newList(pos, len(ys))
			return ys
		}, "the elements for which f is true",
	},
	{
		"(any? (f (Fn (a) Bool)) (xs (List a))) Bool", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return Bool(slices.ContainsFunc(args[1].(List), func(x Value) bool {
				return bool(m.apply(pos, args[0].(*closure), x).(Bool))
			}))
		}, "whether f is true for an element",
	},
	{
		"(all? (f (Fn (a) Bool)) (xs (List a))) Bool", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return Bool(!slices.ContainsFunc(args[1].(List), func(x Value) bool {
				return !bool(m.apply(pos, args[0].(*closure), x).(Bool))
			}))
		}, "whether f is true for each element",
	},
	{
		"(fold (f (Fn (b a) b)) (start b) (xs (List a))) b", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			v := args[1]
			for _, x := range args[2].(List) {
				v = m.apply(pos, args[0].(*closure), v, x)
			}
			return v
		}, "start, changed by f with each element; it may be an asset",
	},
	{
		"(sort-by (f (Fn (a) k)) (xs (List a))) (List a)", 2, sortBy,
		"the elements in the order of what f gives for them; equal ones stay as they are",
	},
	{
		"(or-else (x (Option a)) (y a)) a", 2,
		func(_ *machine, _ Pos, _ context, args []Value) Value {
			if v := args[0].(Option).Some; v != nil {
				return v
			}
			return args[1]
		}, "what is in x, or y",
	},
}

// newList charges for a list of n elements.
func (m *machine) newList(pos Pos, n int) {
	m.charge(pos, int64(n)/2)
	m.allocate(pos, 16*int64(n))
}

// within returns the Nat n, or the length of xs if that is less.
func within(xs List, n Value) int {
	if i, ok := n.(Int).Int64(); ok && i < int64(len(xs)) {
		return int(i)
	}
	return len(xs)
}

// rangeNative implements range.
func rangeNative(m *machine, pos Pos, _ context, args []Value) Value {
	from, to := args[0].(Int), args[1].(Int)
	if to.cmp(from) <= 0 {
		return List(nil)
	}
	n, ok := subInt(to, from).Int64()
	if !ok || n > rangeMax {
		m.fail(pos, CodeRange, "a range of %s numbers, at most %d", subInt(to, from), rangeMax)
	}
	m.charge(pos, 2*n)
	m.allocate(pos, 32*n)
	all := make(List, n)
	for i := range all {
		all[i] = addInt(from, NewInt(int64(i)))
	}
	return all
}

// sortBy implements sort-by. It calls the function once for each element.
func sortBy(m *machine, pos Pos, _ context, args []Value) Value {
	type keyed struct{ key, value Value }
	xs := args[1].(List)
	m.newList(pos, 2*len(xs))
	all := make([]keyed, len(xs))
	longest := int64(0)
	for i, x := range xs {
		all[i] = keyed{key: m.apply(pos, args[0].(*closure), x), value: x}
		longest = max(longest, orderCost(all[i].key))
	}
	// Charge by the length of the list and not for each comparison: the number of comparisons may
	// change with the Go release, and the gas must not.
	m.charge(pos, int64(len(xs)*bits.Len(uint(len(xs))))*(2+longest))
	slices.SortStableFunc(all, func(a, b keyed) int { return compare(a.key, b.key) })
	ys := make(List, len(xs))
	for i := range all {
		ys[i] = all[i].value
	}
	return ys
}
