package state

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/cost"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
	"juno/internal/test/worstcase"
)

const burner = `(fold (lambda (n i) (+ n (len (range 0 10000)))) 0 (range 0 10000))`

// sendBatch executes texts as one batch of alice, and returns their results.
func (l *ledger) sendBatch(texts ...string) (results []juno.Result) {
	l.t.Helper()
	commands := make([]juno.Command, len(texts))
	for i, text := range texts {
		commands[i] = l.command(keyAlice, text)
		commands[i].Language = juno.CommandLanguage(text)
	}
	head, payloads := juno.SignBatch(keyAlice, l.genesis.ID(), commands[0].Request, commands)
	l.apply(juno.EntryBatchHead, head.Payload())
	for _, p := range payloads {
		results = append(results, l.apply(juno.EntryCommand, p))
	}
	return results
}

func executed(results []juno.Result) int {
	n := slices.IndexFunc(results, func(r juno.Result) bool { return r.Code == juno.CodeBatch })
	if n < 0 {
		return len(results)
	}
	return n
}

func TestBatchBudget(t *testing.T) {
	l := books(t, juno.RulesJournal)
	// 19 programs and one text that is no command bring the batch to one unit below its budget.
	programs := slices.Repeat([]string{burner}, 19)
	left := cost.Budget - len(programs)*(hopper.GasDefault+len(burner))
	filler := func(n int) []string {
		return []string{"Open" + strings.Repeat(" ", n/2-4), "Open" + strings.Repeat(" ", n-n/2-4)}
	}
	below := l.sendBatch(slices.Concat(programs, filler(left-1), []string{`Open "a"`})...)
	if last := below[len(below)-1]; last.Status != juno.StatusOK {
		t.Errorf("just below the budget: %+v", last)
	}
	at := l.sendBatch(slices.Concat(programs, filler(left), []string{`Open "b"`, `Open "c"`})...)
	if got, want := executed(at), len(at)-2; got != want || at[len(at)-1].Code != juno.CodeBatch {
		t.Errorf("at the budget: %d commands were executed, want %d and no later one", got, want)
	}
	if r := l.sendBatch(`Open "b"`)[0]; r.Status != juno.StatusOK {
		t.Errorf("the next batch: %+v", r)
	}
}

// TestEveryCostCounts fills a batch with each kind of expensive command.
func TestEveryCostCounts(t *testing.T) {
	testenv.Slow(t)
	l := books(t, juno.RulesJournal)
	for _, text := range worstcase.Setup() {
		if r := l.sendBatch(text)[0]; r.Status != juno.StatusOK {
			t.Fatalf("%.40s: %+v", text, r)
		}
	}
	for text, most := range map[string]int{ // order: independent checks
		"ObserveAccounts":                       60,
		"(z.value)":                             30,
		"transfer(zdeep->zfree, 0 USD)":         460,
		`Group { Reverse "zlong"; Open "z:1" }`: 10,
		`Open "zz" owner "nobody"`:              2000,
	} {
		if got := executed(l.sendBatch(slices.Repeat([]string{text}, most+1)...)); got > most {
			t.Errorf("%s: executed more than %d times in one batch", text, most)
		}
	}
}

func TestEarlierRulesHaveNoBudget(t *testing.T) {
	l := books(t, juno.ContractsMovable)
	if got := executed(l.sendBatch(slices.Repeat([]string{burner}, 22)...)); got != 22 {
		t.Errorf("%d of 22 commands were executed", got)
	}
}

func TestGuardAllowance(t *testing.T) {
	l := books(t, juno.RulesJournal)
	for _, text := range []string{
		`(define-guard! "a" (any-of ` + strings.Repeat("never ", 50) + `))`,
		`(create-account! "x" (any-of ` + strings.Repeat(`(guard-ref "a") `, 9) + `always))`,
	} {
		if r := l.send("alice", text); r.Status != juno.StatusOK {
			t.Fatalf("%s: %+v", text, r)
		}
	}
	need := int(l.send("alice", `(transfer! "x" "x" "USD" 0)`).Gas) // a little more than the guard
	pay := func(bytes int) juno.Code {
		return l.send("alice", fmt.Sprintf("%-*s", bytes, "transfer(x->x, 0 USD)")).Code
	}
	enough := (need - cost.GuardsFirst) / cost.GuardsPerByte
	first := 0
	for ; first <= enough && pay(first) == hopper.CodeGas; first++ {
	}
	if first <= 21 || first > enough || pay(first) != "" {
		t.Errorf("the guard passes from %d bytes of text on, want 22 to %d", first, enough)
	}
}

func (l *ledger) quotaOf(client string) journal.Quota {
	l.t.Helper()
	q, err := journal.ParseQuota(l.view[string(appendQuotaKey(nil, client))])
	if err != nil {
		l.t.Fatal(err)
	}
	return q
}

// TestQuotaIsExact finds what a command needs, and gives it one byte less and exactly that.
func TestQuotaIsExact(t *testing.T) {
	run := func(limit string) (juno.Result, uint64) {
		l := books(t, juno.RulesJournal)
		l.send("ops", `SetQuota "alice" `+limit)
		return l.send("alice", `Open "a"`), l.quotaOf("alice").Used
	}
	_, need := run("none")
	if r, used := run(fmt.Sprint(need)); r.Status != juno.StatusOK || used != need {
		t.Errorf("with %d bytes: %+v, %d used", need, r, used)
	}
	if r, used := run(fmt.Sprint(need - 1)); r.Code != juno.CodeQuota || used == 0 {
		t.Errorf("with %d bytes: %+v, %d used", need-1, r, used)
	}
	short, used := run("0")
	long, usedToo := run("10")
	if len(short.Message) == len(long.Message) || used != usedToo {
		t.Errorf("%d and %d bytes used for %q and %q: the wording must not count", used, usedToo,
			short.Message, long.Message)
	}
}
