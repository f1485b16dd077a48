package oracle

import (
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"
)

// production is a line of testdata/grammar, whose head explains the flags.
type production struct {
	text                      string
	leaf, column, fails, lazy bool
}

type grammar map[string][]production

var symbol = regexp.MustCompile(`<([A-Za-z_]+[0-9]?)(#[0-9])?>`)

func readGrammar(t *testing.T, name string) grammar {
	text, err := os.ReadFile("testdata/" + name)
	check(t, err)
	g := grammar{}
	for line := range strings.Lines(string(text)) {
		head, alternatives, found := strings.Cut(strings.TrimSpace(line), ": ")
		if !found || head[0] == '#' {
			continue
		}
		names, flags, _ := strings.Cut(head, " ")
		for name := range strings.SplitSeq(names, ",") {
			for text := range strings.SplitSeq(alternatives, " ¦ ") {
				g[name] = append(g[name], production{
					text:   strings.ReplaceAll(text, "<T>", "<"+name+">"),
					leaf:   strings.Contains(flags, "leaf") || flags == "column",
					column: flags == "column",
					fails:  strings.Contains(flags, "fails"), lazy: flags == "lazy",
				})
			}
		}
	}
	return g
}

// position is where a symbol is expanded.
type position struct {
	depth   int
	columns bool // a table is in scope
	mayFail bool // the value is always computed, so both sides must raise the same error
}

// expand returns a random text of a symbol.
func (g grammar) expand(r *rand.Rand, name string, at position) string {
	var fitting []production
	leaf := at.depth <= 0 || r.IntN(5) == 0
	column := leaf && at.columns && r.IntN(3) > 0
	for tries := 0; len(fitting) == 0; tries++ {
		for _, p := range g[name] {
			wanted := tries > 1 || p.leaf == leaf && (tries > 0 || p.column == column)
			if wanted && (!p.fails || at.mayFail) && (!p.column || at.columns) {
				fitting = append(fitting, p)
			}
		}
		if tries > 2 {
			panic("the grammar lacks " + name)
		}
	}
	p := fitting[r.IntN(len(fitting))]
	at.depth, at.mayFail = at.depth-1, at.mayFail && !p.lazy
	repeated := map[string]string{}
	return symbol.ReplaceAllStringFunc(p.text, func(s string) string {
		parts := symbol.FindStringSubmatch(s)
		if repeated[s] == "" || parts[2] == "" {
			repeated[s] = g.expand(r, parts[1], at)
		}
		return repeated[s]
	})
}

// query returns the statement of a seed.
func (g grammar) query(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	if depth := 2 + r.IntN(3); r.IntN(3) > 0 {
		name := "any"
		if seed%100 == 0 {
			name = "outermost"
		}
		return "SELECT " + g.expand(r, name, position{depth: depth, mayFail: true})
	}
	return g.expand(r, "query", position{depth: 3 + r.IntN(3), columns: true})
}

// statement is query for a grammar without recursion.
func (g grammar) statement(seed uint64) string {
	return g.expand(rand.New(rand.NewPCG(seed, 0)), "statement", position{})
}
