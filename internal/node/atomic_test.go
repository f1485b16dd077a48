package node

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/internal/test/testenv"
	"juno/internal/write/submit"
)

// payroll returns n payments of 1 from a to b with references.
func payroll(run string, n int) []string {
	texts := make([]string, n)
	for i := range texts {
		texts[i] = fmt.Sprintf(`Post ref "%s-%d" debit "a" 1 XXX, credit "b" 1 XXX`, run, i)
	}
	return texts
}

// funded returns a ledger in which the account a holds an amount.
func funded(t *testing.T, amount int) (*Ledger, string) {
	path := newLedger(t, true, "alice")
	l := open(t, path)
	must(t, l, "alice", `Open "a" floor 0`, `Open "b"`,
		fmt.Sprintf("AdjustAccount a %d XXX", amount))
	return l, path
}

func atomically(t *testing.T, l *Ledger, texts ...string) []juno.Outcome {
	t.Helper()
	c, err := l.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := c.SubmitEach(t.Context(), texts, juno.Atomic, nil)
	if err != nil {
		t.Fatal(err)
	}
	if outcomes[0].Err != nil {
		t.Fatal(outcomes[0].Err)
	}
	return outcomes
}

// verdicts returns the code of each outcome, "ok" or "replay".
func verdicts(outcomes []juno.Outcome) string {
	var all []string
	for _, o := range outcomes {
		switch {
		case o.Result.Code != "":
			all = append(all, string(o.Result.Code))
		case o.Replayed:
			all = append(all, "replay")
		default:
			all = append(all, "ok")
		}
	}
	return strings.Join(all, " ")
}

const received = "SELECT count(*) FROM transfers WHERE target = 'b'"

func TestAtomicBatchAppliesAllOrNone(t *testing.T) {
	l, _ := funded(t, 10)
	one := `Post debit "a" 1 XXX, credit "b" 1 XXX`
	keyed := func(key string) string { return `Group key "` + key + `" { ` + one + ` }` }
	for _, c := range []struct {
		texts      []string
		want, paid string
	}{
		{[]string{one, "transfer(a->b, 10 XXX)", one}, "E-ATOMIC E-FUNDS E-ATOMIC", "0"},
		{
			[]string{`Open "c"`, "transfer(a->c, 2 XXX)", `(transfer! "c" "b" "XXX" 2)`},
			"ok ok ok", "1",
		},
		{[]string{`Open "d"`, "no command"}, "E-ATOMIC E-LANG", "1"},
		{[]string{`Open "d"`}, "ok", "1"}, // the refused batch left no account
		{payroll("r", 2), "ok ok", "3"},
		{payroll("r", 2), "replay replay", "3"},
		{payroll("r", 3), "E-REFERENCE E-ATOMIC E-ATOMIC", "3"},
		{append([]string{one}, payroll("r", 1)...), "E-ATOMIC E-REFERENCE", "3"},
		{slices.Repeat(payroll("s", 1), 2), "E-ATOMIC E-REFERENCE", "3"},
		{[]string{keyed("k"), one}, "ok ok", "5"},
		{[]string{keyed("k"), one}, "replay E-ATOMIC", "5"},
		{[]string{keyed("l"), "transfer(a->b, 10 XXX)"}, "E-ATOMIC E-FUNDS", "5"},
		{[]string{keyed("l"), one}, "E-ATOMIC E-ATOMIC", "5"},
		{
			[]string{`Open "e"`, "transfer(a->e, 1 XXX)", `SetAccount "e" status closed`},
			"E-ATOMIC E-ATOMIC E-STATUS", "5",
		},
	} {
		if got := verdicts(atomically(t, l, c.texts...)); got != c.want {
			t.Errorf("%q: %s, want %s", c.texts, got, c.want)
		}
		if got := query(t, l, received); strings.TrimSpace(got) != c.paid {
			t.Fatalf("%q: %s payments, want %s", c.texts, got, c.paid)
		}
	}
}

func TestNoReaderSeesAPartOfAnAtomicBatch(t *testing.T) {
	testenv.Slow(t)
	const n = 20_000
	l, path := funded(t, n)
	var reader sync.WaitGroup
	done := make(chan struct{})
	reader.Go(func() {
		for {
			got := strings.TrimSpace(query(t, l, received))
			if got != "0" && got != fmt.Sprint(n) {
				t.Errorf("a reader saw %s payments of the batch", got)
				return
			}
			select {
			case <-done:
				return
			default:
			}
		}
	})
	if refused := atomically(t, l, payroll("r", n+1)...); submit.Culprit(refused) != n {
		t.Errorf("the culprit is command %d, want %d", submit.Culprit(refused), n)
	}
	outcomes := atomically(t, l, payroll("r", n)...)
	close(done)
	reader.Wait()
	must(t, l, "alice", "CreateAccount later")
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l = open(t, path)
	first := outcomes[0].Index
	wanted := map[juno.Index]int{first - 1: 0, first: n, first + n/2: n, first + n - 1: n}
	for at, want := range wanted {
		text := fmt.Sprintf("SELECT count(*) FROM transfers AS OF %d WHERE target = 'b'", at)
		if got := strings.TrimSpace(query(t, l, text)); got != fmt.Sprint(want) {
			t.Errorf("%s: %s, want %d", text, got, want)
		}
	}
	if _, err := l.Receipt(t.Context(), first+n-1); err != nil {
		t.Error(err)
	}
}

func TestAtomicBatchPastTheLimit(t *testing.T) {
	l, _ := funded(t, 1)
	c, err := l.Client("alice")
	if err != nil {
		t.Fatal(err)
	}
	for _, texts := range [][]string{
		slices.Repeat([]string{"transfer(a->b, 1 XXX)"}, juno.AtomicCommandsMax+1),
		slices.Repeat([]string{strings.Repeat("m", 60_000) + "##CODEtransfer(a->b, 1 XXX)"}, 300),
	} {
		_, err := c.SubmitEach(t.Context(), texts, juno.Atomic, nil)
		if r, ok := errors.AsType[*juno.RefusalError](err); !ok || r.Code != juno.CodeSize {
			t.Errorf("%d commands: %v, want %s", len(texts), err, juno.CodeSize)
		}
	}
}
