package soundness

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"juno/db/hopper"
	"juno/internal/test/testenv"
)

// tokens returns the pieces of a program: parentheses, texts, names and what is between them.
func tokens(text string) []string {
	var all []string
	for at := 0; at < len(text); {
		end := at + 1
		switch {
		case text[at] == '"':
			for end < len(text) && text[end] != '"' {
				end++
			}
			end = min(end+1, len(text))
		case !strings.ContainsRune("(){} \n", rune(text[at])):
			for end < len(text) && !strings.ContainsRune("(){} \n\"", rune(text[end])) {
				end++
			}
		}
		all = append(all, text[at:end])
		at = end
	}
	return all
}

// strange are pieces that a program is not made of, or in other places.
var strange = strings.Fields(`( ) { } "" "a" 0 -1 1%0 0.5 % @2026-01-01 k:00 0h00 none _ else x1 c
	withdraw! deposit! merge split some match lambda let amount list tuple mint! auth vault new with
	module use defpub fold map USD "USD" #x : . a.b 99999999999999999999999999 (Asset c)
	(Fn (Int) Int)`)

// mutate changes a program in a few places: whole pieces, or bytes.
func mutate(r *rand.Rand, text string) string {
	if r.IntN(10) == 0 && text != "" {
		b := []byte(text)
		for range 1 + r.IntN(3) {
			b[r.IntN(len(b))] = byte(r.IntN(256))
		}
		return string(b)
	}
	all := tokens(text)
	place := func() int { // picks a token, mostly a name or a value
		for range 10 {
			if i := r.IntN(len(all)); !strings.Contains("(){} \n", all[i]) {
				return i
			}
		}
		return r.IntN(len(all))
	}
	for range 1 + r.IntN(2) {
		i, j := place(), place()
		switch r.IntN(5) {
		case 0:
			all[i], all[j] = all[j], all[i]
		case 1:
			all[i] = all[j]
		case 2:
			all = slices.Insert(all, i, strange[r.IntN(len(strange))], " ")
		case 3:
			all[i] = strange[r.IntN(len(strange))]
		case 4:
			i, j = min(i, j), max(i, j)
			all = slices.Insert(all, r.IntN(len(all)), all[i:min(j, i+20)]...)
		}
	}
	return strings.Join(all, "")
}

// TestMutatedPrograms: what is nearly a program is refused, or does no harm.
func TestMutatedPrograms(t *testing.T) {
	n, b := programs(t, testenv.Size(t, 2000, 20_000)), newBank(t)
	g := &generator{Rand: rand.New(rand.NewPCG(11, 11))}
	text, functions := g.moduleText("m", "")
	b.must(text)
	for i := range n {
		b.sign(pick(g, "a", "ab", "abco"))
		g.vars, g.callable = nil, functions
		text := g.command()
		if i%10 == 0 {
			g.callable = nil
			text, _ = g.moduleText("m", "")
		}
		if b.run(mutate(g.Rand, text), i%100 == 0); b.failed {
			t.Fatalf("program %d", i)
		}
	}
	t.Logf("%d programs ended with %v; %d were compared", n, b.ended, b.naive)
	if b.ended[hopper.CodeSyntax] == 0 || b.ended[hopper.CodeType] == 0 || b.ended[""] == 0 {
		t.Errorf("one-sided: %v", b.ended)
	}
}

// FuzzProgram shows the interpreter any text.
func FuzzProgram(f *testing.F) {
	g := &generator{Rand: rand.New(rand.NewPCG(3, 3))}
	for range 40 {
		g.callable = nil
		f.Add(g.command())
		text, _ := g.moduleText("m", "")
		f.Add(text)
	}
	b := newBank(f)
	b.sign("abco")
	f.Fuzz(func(t *testing.T, text string) {
		b := &bank{t: t, state: b.state, env: b.env, warm: hopper.New(), ended: b.ended}
		b.env.Gas = 20_000
		b.state = maps.Clone(b.state)
		if forms, err := hopper.Read("fuzz", text); err == nil && !utf8.ValidString(text) {
			t.Errorf("%d forms of what is not UTF-8", len(forms))
		}
		b.run(text, false)
	})
}
