package soundness

import (
	"fmt"
	"math/big"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/db/hopper/script"
	"juno/internal/test/testenv"
)

// bank is a ledger on which random programs run.
type bank struct {
	t      testing.TB
	state  script.Memory
	env    hopper.Env
	warm   *hopper.Interpreter
	ended  map[juno.Code]int
	naive  int
	failed bool
}

func keyOf(name byte) hopper.Key {
	return hopper.Key(juno.NewPrivateKey([juno.SeedBytes]byte{name}).Public())
}

func newBank(t testing.TB) *bank {
	b := &bank{
		t: t, state: script.Memory{}, warm: hopper.New(), ended: map[juno.Code]int{},
		env: hopper.Env{Time: 1767225600_000000, Index: 1},
	}
	b.sign("o")
	keys := func(names string) string {
		s := ""
		for i := range names {
			s += " " + keyOf(names[i]).String()
		}
		return s
	}
	b.must(`(define-currency! "USD" 2 operators) (define-currency! "EUR" 2 operators)
		(define-currency! "JPY" 0 operators)
		(create-account! "alice" (keys-any (list` + keys("a") + `)))
		(create-account! "bob" (keys-any (list` + keys("b") + `)))
		(create-account! "carol" (all-of (keys-any (list` + keys("c") + `)) (after @2026-01-01)))
		(create-account! "joint" (keys-n 2 (list` + keys("abc") + `)))
		(create-account! "open" always)`)
	b.fund()
	return b
}

// sign says who signs from here on; o is the operator.
func (b *bank) sign(names string) {
	b.env.Signers = nil
	for i := range names {
		b.env.Signers = append(b.env.Signers, hopper.Signer{
			Key: keyOf(names[i]), Operator: names[i] == 'o',
		})
	}
}

func (b *bank) fund() {
	b.sign("o")
	for _, name := range []string{"alice", "bob", "carol", "joint", "open"} {
		b.must(fmt.Sprintf(`(deposit! %q (mint! "USD" 1000)) (deposit! %q (mint! "EUR" 500.25))
			(deposit! %q (mint! "JPY" 70))`, name, name, name))
	}
}

func (b *bank) must(text string) {
	b.t.Helper()
	if out := b.run(text, false); out.Err != nil {
		b.t.Fatalf("%s: %v", text, out.Err)
	}
}

func (b *bank) errorf(text, format string, args ...any) {
	b.t.Helper()
	b.failed = true
	b.t.Errorf("%s\nsigned by %d\n%s", fmt.Sprintf(format, args...), len(b.env.Signers), text)
}

// run runs a command in all ways there are, and checks what must hold of every one.
func (b *bank) run(text string, cold bool) *hopper.Outcome {
	out, err := b.warm.Exec(b.state, &b.env, text)
	if err != nil {
		b.t.Fatalf("%s: %v", text, err)
	}
	others := []*hopper.Interpreter{b.warm}
	if cold {
		others = append(others, hopper.New())
	}
	for _, x := range others {
		again, err := x.Exec(b.state, &b.env, text)
		if err != nil || fingerprint(again) != fingerprint(out) {
			b.errorf(text, "another outcome: %s\nand %s, %v", fingerprint(out), fingerprint(again),
				err)
		}
	}
	code := juno.Code("")
	if out.Err != nil {
		code = out.Err.Code
	}
	if b.ended[code]++; code == hopper.CodeConserve || code == hopper.CodeInternal {
		b.errorf(text, "%v", out.Err)
	}
	why, compared := contradiction(b.state, &b.env, text, out)
	if why != "" {
		b.errorf(text, "%s: %v", why, out.Err)
	}
	if compared {
		b.naive++
	}
	gained := make(map[string]*big.Rat)
	for _, c := range out.Diff {
		if c.Item.Kind != hopper.ItemBalance {
			continue
		}
		sum := gained[c.Item.Part]
		if sum == nil {
			sum = new(big.Rat)
			gained[c.Item.Part] = sum
		}
		if before, is := c.Before.(hopper.Rat); is {
			sum.Sub(sum, before.Big())
		}
		sum.Add(sum, c.After.(hopper.Rat).Big())
	}
	for currency, sum := range gained {
		if sum.Sign() != 0 {
			b.errorf(text, "%s %s appeared", sum, currency)
		}
	}
	b.state.Apply(out.Diff)
	b.env.Index++
	b.env.Time += 3600_000000
	return out
}

// fingerprint has everything of an outcome that nodes agree on.
func fingerprint(out *hopper.Outcome) string {
	s := fmt.Sprintf("%d gas", out.Gas)
	if out.Err != nil {
		return fmt.Sprintf("%s %s at %s %v", s, out.Err.Code, out.Err.Pos, out.Err.Calls)
	}
	effects := hopper.AppendEffects(nil, &hopper.Effects{Ops: out.Ops, Diff: out.Diff})
	return fmt.Sprintf("%s %s %x", s, hopper.Format(out.Value), effects)
}

// reload writes the rows and modules of the state, and reads them again, as a snapshot does.
func (b *bank) reload() {
	for i, v := range b.state {
		var bytes []byte
		var read hopper.Value
		var err error
		switch v := v.(type) {
		case *hopper.Module:
			bytes = hopper.AppendModule(nil, v)
			read, err = hopper.ParseModule(bytes)
		case *hopper.Account, *hopper.Currency:
			continue
		default:
			bytes = hopper.AppendValue(nil, v)
			read, err = hopper.ParseValue(bytes)
		}
		if err != nil {
			b.t.Fatalf("%s = %.200s cannot be read: %v", i, hopper.Format(v), err)
		}
		b.state[i] = read
	}
}

// programs returns how many random programs to run.
func programs(t testing.TB, most int) int {
	if s := os.Getenv("JUNO_PROGRAMS"); s != "" {
		n, err := strconv.Atoi(s)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	return most
}

// TestRandomPrograms: whatever the checker lets through neither makes nor loses money, does not
// crash, and does the same everywhere.
func TestRandomPrograms(t *testing.T) {
	n, b := programs(t, testenv.Size(t, 2000, 20_000)), newBank(t)
	var g *generator
	var functions [2][]callable
	first := uint64(1)
	if s := os.Getenv("JUNO_SEED"); s != "" {
		first, _ = strconv.ParseUint(s, 10, 64)
	}
	for i := range n {
		seed := first + uint64(i)/500
		if i%500 == 0 {
			if g = (&generator{Rand: rand.New(rand.NewPCG(seed, 7))}); i%10_000 == 0 {
				b = &bank{
					t: t, state: b.state, warm: hopper.New(), ended: b.ended, naive: b.naive,
					env: b.env,
				}
			}
			b.reload()
			b.fund()
			if i > 0 && i%50_000 == 0 {
				t.Logf("%d programs so far", i)
			}
		}
		b.sign(pick(g, "a", "b", "ab", "abc", "co", "o", ""))
		g.vars, g.callable = nil, nil
		if i%20 == 0 {
			which, uses := i/20%2, ""
			if which == 1 && functions[0] != nil {
				g.callable = functions[0]
				uses, _, _ = strings.Cut(functions[0][0].name, ".")
			}
			text, made := g.moduleText(fmt.Sprintf("m%d", i/20%100), uses)
			if out := b.run(text, true); out.Err == nil {
				functions[which] = made
			}
			continue
		}
		g.callable, g.mistakes = append(functions[0], functions[1]...), 0
		if g.IntN(4) == 0 {
			g.mistakes = 1
		}
		if b.run(g.command(), i%50 == 1); b.failed {
			t.Fatalf("with JUNO_SEED=%d, program %d", seed, i%500)
		}
	}
	t.Logf("%d programs ended with %v; %d were compared", n, b.ended, b.naive)
	if b.ended[""] < n/4 || b.naive < n/2 || b.ended[hopper.CodeReused] == 0 {
		t.Errorf("too few ran to their end: %v", b.ended)
	}
}
