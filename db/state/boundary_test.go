package state

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/internal/test/testenv"
)

// withGas applies an operator's command, and gives it a gas limit if it has a program.
func (l *ledger) withGas(gas uint64, text string) juno.Result {
	c := l.command(keyOperator, text)
	c.Language = juno.CommandLanguage(text)
	if strings.HasPrefix(text, "(") || strings.HasPrefix(text, "Post run") {
		c.Gas = gas
	}
	c.Sign(keyOperator, l.genesis.ID())
	return l.apply(juno.EntryCommand, c.Payload())
}

func numbered(n int, format string) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, format, i)
	}
	return b.String()
}

func xs(n int) string { return strings.Repeat("x", n) }

// longValue is a program whose value is printed with n bytes.
func longValue(n int) string {
	return fmt.Sprintf(`(let ((a %q)) (concat a a %q))`, xs(30_000), xs(n-60_000-len(`""`)))
}

const postings = ` debit "a" 1 USD, credit "b" 1 USD`

// commandBoundaries are commands that succeed at a limit and are refused one above.
var commandBoundaries = []struct {
	name  string
	limit int
	code  juno.Code
	text  func(n int) string
}{
	{"account name", 256, juno.CodeSize, func(n int) string { return "CreateAccount " + xs(n) }},
	{"route", 256, juno.CodeSize, func(n int) string {
		return "transfer(" + strings.Repeat("a->", n-1) + "b, 1 USD)"
	}},
	{"decimal places", 18, juno.CodeRange, func(n int) string {
		return fmt.Sprintf("CreateCurrency FINE%d %[1]d", n)
	}},
	{"reference", 256, juno.CodeSize, func(n int) string {
		return fmt.Sprintf("Post ref %q", xs(n)) + postings
	}},
	{"tag key", 256, juno.CodeSize, func(n int) string {
		return fmt.Sprintf(`Post tag %q "v"`, xs(n)) + postings
	}},
	{"tag value", 1024, juno.CodeSize, func(n int) string {
		return fmt.Sprintf(`Post tag "k" %q`, xs(n)) + postings
	}},
	{"tags of an entry", 32, juno.CodeSize, func(n int) string {
		return "Post" + numbered(n, ` tag "k%d" "v"`) + postings
	}},
	{"tags of an account, over two commands", 32, juno.CodeSize, func(n int) string {
		return fmt.Sprintf(`SetAccount "tagged" tag "last%d" "v"`, n)
	}},
	{"floors", 64, juno.CodeSize, func(n int) string {
		return `SetAccount "b"` + numbered(n, " floor -1 COIN%d")
	}},
	{"ceilings", 64, juno.CodeSize, func(n int) string {
		return `SetAccount "b"` + numbered(n, " ceiling 1 COIN%d")
	}},
	{"operations, one for the statement", 10_000, juno.CodeSize, func(n int) string {
		const program = `(fold (lambda (a i) (do (emit! "e" 1) a)) 1 (range 0 %d))`
		return "Post run " + fmt.Sprintf(program, n-1)
	}},
	{"result", 64 << 10, juno.CodeSize, longValue},
	{"result of Post run", 64<<10 - 128, juno.CodeSize, func(n int) string {
		return "Post run " + longValue(n)
	}},
	{"value of a group", 65_408, juno.CodeSize, func(n int) string {
		return groupOf("(+ 1 2)", longValue(n-len("1\t3\n2\t\n")))
	}},
}

func TestCommandBoundaries(t *testing.T) {
	l := books(t, juno.RulesJournal)
	setup := numbered(65, "CreateCurrency COIN%d 2\n") + "Open \"a\" floor none\nOpen \"b\"\n" +
		`Open "tagged"` + numbered(31, ` tag "k%d" "v"`)
	for text := range strings.SplitSeq(setup, "\n") {
		if r := l.withGas(0, text); r.Status != juno.StatusOK {
			t.Fatalf("%s: %+v", text, r)
		}
	}
	for _, c := range commandBoundaries {
		at := l.withGas(hopper.GasMax, c.text(c.limit))
		above := l.withGas(hopper.GasMax, c.text(c.limit+1))
		if at.Status != juno.StatusOK || above.Code != c.code {
			t.Errorf("%s: at %d: %s %.200s; above: %q %.200s, want %s", c.name, c.limit, at.Code,
				at.Message, above.Code, above.Message, c.code)
		}
	}
}

func TestEffectsBoundary(t *testing.T) {
	l := books(t, juno.RulesJournal)
	emit := func(last int) juno.Result {
		return l.withGas(hopper.GasMax, fmt.Sprintf(`(let ((s %q))
			(do (emit! "e" %q) (fold (lambda ((n Int) i) (do (emit! "e" s) n)) 0 (range 0 26))))`,
			xs(30_000), xs(last)))
	}
	var need int
	_, size, _ := strings.Cut(emit(8000).Message, "needs ")
	if _, err := fmt.Sscan(size, &need); err != nil {
		t.Fatalf("the size in %q: %v", size, err)
	}
	last := 8000 - (need - 768<<10)
	if at, above := emit(last), emit(last+1); at.Code != "" || above.Code != hopper.CodeWrites {
		t.Errorf("768 KiB: %q; one byte more: %q", at.Code, above.Code)
	}
}

// A command that asks for more than the highest gas limit gets that.
func TestHighestGasLimit(t *testing.T) {
	testenv.Slow(t)
	l := books(t, juno.RulesJournal)
	text := fmt.Sprintf(`(let ((s %q))
		(fold (lambda ((n Int) i) (do (hash s) n)) 0 (range 0 10000)))`, xs(60_000))
	for _, asked := range []uint64{5_000_000, 5_000_001} {
		r := l.withGas(asked, text)
		if want := min(asked, 5_000_000); r.Code != hopper.CodeGas || uint64(r.Gas) != want {
			t.Errorf("a limit of %d: %q after %d gas, want E-GAS after %d", asked, r.Code, r.Gas,
				want)
		}
	}
}

func TestObserveBoundaries(t *testing.T) {
	const tail = len("\tUSD\t0\n")
	for _, c := range []struct {
		lines, lineBytes, extra int
		cut                     bool
	}{{1000, 16, 0, false}, {1001, 16, 0, true}, {384, 128, 0, false}, {384, 128, 1, true}} {
		l := newLedger(t, true)
		maps.DeleteFunc(l.view, func(key string, _ []byte) bool {
			return Kind(key[0]) == KindAccount
		})
		account := AppendAccount(nil, &Account{Owner: "alice"})
		for i := range c.lines {
			name := fmt.Sprintf("a%0*d", c.lineBytes-tail-1, i)
			if i == 0 {
				name += xs(c.extra)
			}
			l.view[string(AppendAccountKey(nil, name))] = account
		}
		got := l.do(keyAlice, "ObserveAccounts").Value
		cut := strings.HasSuffix(got, observeMore)
		if cut != c.cut || !cut && len(got) != c.lines*c.lineBytes {
			t.Errorf("%+v: %d bytes that end in %q", c, len(got), got[max(0, len(got)-20):])
		}
	}
}
