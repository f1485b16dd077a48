package db

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

const counterModule = `(module counter (client-guard "alice")
  (defrecord Count (n Int))
  (deftable counts Count)
  (defpub set! ((id Text) (n Int)) Unit (insert! counts id (new Count (n n)))))`

// ordinaryCommand returns a command that is no journal command. Some are refused.
func ordinaryCommand(r *rand.Rand) string {
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	a, b, c := pick("a", "b", "c", "d"), pick("a", "b", "c", "e"), pick("a", "b", "f")
	n, code := r.IntN(12), pick("USD", "USD", "USD", "XXX", "GOLD")
	memo := pick("", "", "rent##CODE", "a \"b\"\n\\ };##CODE")
	transfer := fmt.Sprintf(`(transfer! "%s" "%s" "%s" %d)`, a, b, code, n)
	return pick(
		"CreateAccount "+pick(a, b, c, "sys:x"),
		"CreateCurrency "+code+" 2",
		fmt.Sprintf("%sAdjustAccount %s %d %s", memo, a, 4*n-8, code),
		fmt.Sprintf("%sAdjustAccount %s %d %s", memo, b, 9*n, code),
		fmt.Sprintf("%stransfer(%s->%s, %d.50 %s)", memo, a, b, n, code),
		fmt.Sprintf("%stransfer(%s->%s->%s, %d %s)", memo, a, b, c, n, code),
		fmt.Sprintf(`%s(#transfer "%s" "%s" (%% %d 3) "label %d")`, memo, a, b, n, n%2),
		fmt.Sprintf(`%s((lambda (x) (#transfer "%s" "%s" x "label 1")) (%% %d 1))`, memo, a, b, n),
		memo+transfer,
		memo+"(do "+transfer+" (tx-data))",
		fmt.Sprintf(`%s(deposit! "%s" (mint! "%s" %d))`, memo, a, code, n),
		fmt.Sprintf(`(burn! (withdraw! "%s" "%s" %d))`, a, code, n),
		fmt.Sprintf(`(create-account! "%s" (client-guard "%s"))`, c+"2", pick("alice", "bob")),
		pick("ObserveAccount "+a, "ObserveAccounts", "(+ 1 2)"),
		pick(counterModule, fmt.Sprintf(`(counter.set! "%s" %d)`, a, n)),
		pick("transfer(a, 1 USD)", "(+ 1", "hello", "EnableContracts", "Open a", `(+ 1 "x")`),
	)
}

// Queries whose rows do not depend on how a command was sent.
var sameForDo = []string{
	"SELECT * FROM accounts", "SELECT * FROM accounts AS OF 100", "SELECT * FROM currencies",
	"SELECT * FROM accounts_history", "SELECT * FROM accounts_history WHERE name = 'b'",
	"SELECT * FROM transfers", "SELECT * FROM transfers WHERE source = 'a'",
	"SELECT * FROM transfers WHERE reference = 'label 1'", "SELECT * FROM postings",
	"SELECT * FROM postings WHERE account = 'b' ORDER BY log_index DESC, op DESC",
	"SELECT * FROM journal", "SELECT * FROM operations", "SELECT * FROM modules",
	"SELECT * FROM counter.counts", "SELECT * FROM diffs ORDER BY log_index, item",
	"SELECT * FROM statement('a')", "SELECT * FROM account_statement('b')",
	"SELECT * FROM balances('2030-01-01')", "SELECT * FROM trial_balance",
	"SELECT log_index, status, error_code, result, cost FROM commands",
	"SELECT count(*) FROM entry_references",
}

// runWrapped applies texts to a new ledger, each as wrap makes it.
func runWrapped(
	t *testing.T, open bool, texts []string, wrap func(i int, text string) string,
) ([]juno.Result, *sql.Engine) {
	w := newBookWriter()
	w.genesis.Open = open
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	l := mustOpen(t, w.options(t.TempDir()))
	for i, text := range texts {
		w.text("%s", wrap(i, text))
	}
	w.commit()
	results := mustApply(t, l, w.log.entries...)
	for i := range results {
		results[i].Effects, results[i].Program = juno.Hash{}, "" // a group marks its statements
	}
	return results, mustEngine(t, l)
}

func plainText(_ int, text string) string { return text }

func inGroup(texts ...string) string {
	c := journal.Command{Group: true}
	for _, text := range texts {
		c.Statements = append(c.Statements, journal.Statement{Verb: journal.Do, Text: text})
	}
	return c.String()
}

func sameRows(t *testing.T, plain, wrapped *sql.Engine, queries ...string) {
	t.Helper()
	for _, q := range queries {
		got, want := query(t, wrapped, q), query(t, plain, q)
		if len(want) == 0 {
			t.Errorf("%s has no rows", q)
		}
		if !slices.Equal(got, want) {
			i := 0
			for i < min(len(got), len(want)) && got[i] == want[i] {
				i++
			}
			t.Errorf("%s: row %d\n got %q\nwant %q", q, i, append(got, "")[i], append(want, "")[i])
		}
	}
}

func ordinaryCommands(seed uint64) []string {
	r := rand.New(rand.NewPCG(seed, 0))
	texts := []string{"CreateCurrency USD 2", counterModule, `(counter.set! "k" 1)`}
	for len(texts) < store.TimeBlock+50 { // so that one block is indexed
		texts = append(texts, ordinaryCommand(r))
	}
	return texts
}

func TestDoIsThePlainCommand(t *testing.T) {
	testenv.Slow(t)
	for seed, open := range []bool{false, true} {
		texts := ordinaryCommands(uint64(seed))
		want, plain := runWrapped(t, open, texts, plainText)
		for name, wrap := range map[string]func(int, string) string{
			"group": func(_ int, text string) string { return inGroup(text) },
			"key": func(i int, s string) string {
				c, _ := command.Read(s)
				return c.Fields().WithKey(fmt.Sprint(i), "").String()
			},
		} {
			t.Run(fmt.Sprintf("%s, open %v", name, open), func(t *testing.T) {
				got, wrapped := runWrapped(t, open, texts, wrap)
				for i := range want {
					if got[i] != want[i] {
						t.Fatalf("%s\n got %+v\nwant %+v", texts[i], got[i], want[i])
					}
				}
				sameRows(t, plain, wrapped, sameForDo...)
				if name == "key" {
					sameRows(t, plain, wrapped, "SELECT * FROM commands")
				}
			})
		}
	}
}

// A group of the commands that were applied one by one moves the same money.
func TestGroupIsItsCommandsInOrder(t *testing.T) {
	for seed, open := range []bool{false, true} {
		texts := ordinaryCommands(uint64(seed) + 2)
		results, plain := runWrapped(t, open, texts, plainText)
		var applied, groups []string
		for i, text := range texts {
			if results[i].Status == juno.StatusOK {
				applied = append(applied, text)
			}
		}
		for some := range slices.Chunk(applied, 12) {
			groups = append(groups, inGroup(some...))
		}
		got, grouped := runWrapped(t, open, groups, plainText)
		for i := range got {
			if got[i].Status != juno.StatusOK {
				t.Fatalf("%s: %+v", groups[i], got[i])
			}
		}
		sameRows(t, plain, grouped, strings.Split(`SELECT name, currency, balance FROM accounts
			;SELECT source, target, amount, currency, kind, reference, memo FROM transfers
			;SELECT source, amount FROM transfers WHERE reference = 'label 1'
			;SELECT account, side, amount, currency, balance_after, memo FROM postings
			;SELECT memo FROM journal;SELECT kind, account, target, amount, name FROM operations
			;SELECT name, currency, sum(delta) FROM accounts_history WHERE currency IS NOT NULL
				GROUP BY 1, 2`, ";")...)
	}
}
