package soundness

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// generator writes random programs that are well-typed, or meant to be: all but those in which it
// has made a mistake about money on purpose.
type generator struct {
	*rand.Rand
	vars     []variable // in scope
	names    int        // made so far
	budget   int        // parts that may still be written
	module   string     // the module that the code is in; "" for a command
	mistakes int        // left to be made
	callable []callable // functions of modules
}

// variable is one that a program may use as often as it likes.
type variable struct{ name, typ string }

// coin is a variable that holds money, which a program has to use once.
type coin struct{ name, currency string }

// callable is a function that takes simple values and maybe money.
type callable struct {
	name   string
	params []string // types
	money  bool     // a last parameter takes money of any currency
	result string   // "Asset" for the money, otherwise a type
}

var simpleTypes = []string{
	"Int", "Nat", "Rat", "Text", "Bool", "Time", "(List Int)",
	"(Option Rat)",
}

func pick[T any](g *generator, all ...T) T { return all[g.IntN(len(all))] }

func (g *generator) fresh() string {
	g.names++
	return fmt.Sprintf("x%d", g.names)
}

// account returns an expression for who is paid; in commands mostly one that exists.
func (g *generator) account() string {
	if g.module != "" && g.IntN(2) == 0 {
		return pick(g, `(vault "a")`, `(vault "b")`)
	}
	return pick(g, `"alice"`, `"bob"`, `"carol"`, `"joint"`, `"open"`, `"alice"`, `"nobody"`)
}

// source returns an expression for an account that the code may take money from, mostly.
func (g *generator) source() string {
	if g.module != "" {
		return pick(g, `(vault "a")`, `(vault "b")`, `(vault "a")`, `"open"`)
	}
	return pick(g, `"alice"`, `"bob"`, `"carol"`, `"joint"`, `"open"`)
}

func (g *generator) amount() string {
	if g.IntN(6) == 0 {
		return g.expr("Rat", 1)
	}
	return pick(g, "0", "1", "2", "0.5", "0.25", "3", "1", "10", "0.001", "-1")
}

func (g *generator) currency() string { return pick(g, `"USD"`, `"EUR"`, `"USD"`, `"JPY"`) }

// within writes something with variables in scope.
func (g *generator) within(vars []variable, write func() string) string {
	n := len(g.vars)
	g.vars = append(g.vars, vars...)
	defer func() { g.vars = g.vars[:n] }()
	return write()
}

// expr writes an expression of a type.
func (g *generator) expr(t string, depth int) string {
	g.budget--
	if depth <= 0 || g.budget < 0 {
		return g.leaf(t)
	}
	e := func(t string) string { return g.expr(t, depth-1) }
	switch g.IntN(14) {
	case 0:
		return fmt.Sprintf("(if %s %s %s)", e("Bool"), e(t), e(t))
	case 1:
		name, typ := g.fresh(), pick(g, simpleTypes...)
		bound := e(typ)
		return fmt.Sprintf("(let ((%s %s %s)) %s)", name, typ, bound,
			g.within([]variable{{name, typ}}, func() string { return e(t) }))
	case 2:
		name := g.fresh()
		return fmt.Sprintf("(match %s ((some %s) %s) (none %s))", e("(Option Rat)"), name,
			g.within([]variable{{name, "Rat"}}, func() string { return e(t) }), e(t))
	case 3:
		a, x := g.fresh(), g.fresh()
		vars := []variable{{a, t}, {x, "Int"}}
		return fmt.Sprintf("(let ((%s %s (fold (lambda ((%s %s) (%s Int)) %s) %s "+
			"(range 0 %d)))) %s)",
			a, t, a, t, x, g.within(vars, func() string { return e(t) }), e(t), g.IntN(4), a)
	case 4:
		return fmt.Sprintf("(cond (%s %s) (%s %s) (else %s))", e("Bool"), e(t), e("Bool"), e(t),
			e(t))
	case 5:
		return fmt.Sprintf(`(do (require %s "no") %s)`, e("Bool"), e(t))
	case 6:
		for _, f := range g.callable {
			if f.result == t && !f.money && !strings.HasSuffix(f.name, "!") && g.IntN(3) == 0 {
				return g.call(f, depth, "")
			}
		}
	}
	return g.typed(t, e)
}

func (g *generator) call(f callable, depth int, money string) string {
	parts := []string{f.name}
	for _, p := range f.params {
		parts = append(parts, g.expr(p, min(depth-1, 1)))
	}
	if f.money {
		parts = append(parts, money)
	}
	return "(" + strings.Join(parts, " ") + ")"
}

// typed writes an expression that only some types have.
func (g *generator) typed(t string, e func(string) string) string {
	switch t {
	case "Int":
		return pick[pattern](g, "(+ %a %a)", "(- %a %a)", "(* %a %a)", "(div %a %a)",
			"(mod %a %a)", "(abs %a)", "(neg %a)", "(floor %r)", "(ceiling %r)", "(len %l)",
			"(text-len %t)", "(days-between %i %i)",
			"(year %i)", "(or-else (text->int %t) %a)", "(fold + 0 %l)",
			"(nth (list %a %a) 1)").fill(e)
	case "Nat":
		return pick[pattern](g, "(len %l)", "(+ %n %n)", "(* %n %n)", "(nat %a)", "(text-len %t)",
			"(tx-id)").fill(e)
	case "Rat":
		return pick[pattern](g, "(+ %r %r)", "(- %r %a)", "(* %r %r)", "(/ %r %r)", "(min %r %a)",
			"(max %r %r)", `(round %r 2 "half-even")`, `(round %r 1 "up")`, "(abs %r)",
			"(or-else %o %r)",
			"(pow %r 3)", `(balance "alice" "USD")`, `(supply "EUR")`,
			`(round-money "USD" %r "half-up")`).fill(e)
	case "Text":
		return pick[pattern](g, "(concat %t %t)", "(to-text %a)", "(upper %t)", "(lower %t)",
			"(to-text %b)", "(substr %t 0 1)", "(to-text %i)").fill(e)
	case "Bool":
		return pick[pattern](g, "(= %a %r)", "(< %r %r)", "(and %b %b)", "(or %b %b)", "(not %b)",
			"(= %t %t)", "(any? (lambda (z) (> z %a)) %l)", "(starts-with? %t %t)", "(<= %i %i)",
			"(!= %o %o)",
			`(payable? %t)`, "(all? (lambda (z) (= z %a)) %l)").fill(e)
	case "Time":
		return pick[pattern](g, "(time+ %i %a)", "(now)", "(time+ %i (days %a))",
			"(months+ %i %a)").fill(e)
	case "(List Int)":
		return pick[pattern](g, "(list %a %a)", "(range 0 3)", "(append %l %l)",
			"(map (lambda (z) (+ z %a)) %l)", "(filter (lambda (z) (< z %a)) %l)", "(reverse %l)",
			"(take %l %n)", "(drop %l %n)",
			"(sort-by (lambda (z) (neg z)) %l)", "(sort-by abs %l)").fill(e)
	}
	return pick[pattern](g, "(some %r)", "(text->rat %t)", "none", "(some %r)").fill(e)
}

// pattern is an expression in which letters stand for types.
type pattern string

var letters = map[byte]string{
	'a': "Int", 'n': "Nat", 'r': "Rat", 't': "Text", 'b': "Bool", 'i': "Time", 'l': "(List Int)",
	'o': "(Option Rat)",
}

func (p pattern) fill(e func(string) string) string {
	var b strings.Builder
	for i := 0; i < len(p); i++ {
		if p[i] == '%' {
			i++
			b.WriteString(e(letters[p[i]]))
			continue
		}
		b.WriteByte(p[i])
	}
	return b.String()
}

func (g *generator) leaf(t string) string {
	for range 3 {
		if len(g.vars) > 0 {
			if v := pick(g, g.vars...); v.typ == t {
				return v.name
			}
		}
	}
	switch t {
	case "Int":
		return pick(g, "0", "1", "-3", "7", "1000000007", "-9223372036854775808")
	case "Nat":
		return pick(g, "0", "1", "2", "5")
	case "Rat":
		return pick(g, "0.0", "1.5", "1%3", "-2.25", "100.0", "9223372036854775807%2")
	case "Text":
		return pick(g, `"alice"`, `""`, `"aé"`, `"12"`, `"USD"`, `"1%7"`)
	case "Bool":
		return pick(g, "true", "false")
	case "Time":
		return pick(g, "@2026-01-31", "(now)", "@1969-12-31T23:59:59.5Z")
	case "(List Int)":
		return pick(g, "(list 1 2 3)", "(list 5)", "(range 0 2)")
	}
	return pick(g, "(some 1.5)", "(some 0.0)")
}
