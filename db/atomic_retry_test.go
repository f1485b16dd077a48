package db

import (
	"fmt"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

func TestRetryOfABatchThatOpensAccounts(t *testing.T) {
	testenv.Slow(t)
	const pay = ` debit "world" 5 USD, credit "new" 5 USD`
	const open, paid, exists = `Open "new"`, `Post ref "r"` + pay, "E-ACCT-EXISTS;E-ATOMIC"
	first := []string{open, paid, "CreateAccount old", `SetAccount "old" ceiling 9 USD`}
	// A number stands for the replay of that entry.
	for rules, cases := range map[uint8][]struct {
		texts []string
		want  string
	}{
		juno.RulesHold: {{first[:2], exists}, {[]string{paid, first[3]}, "E-REFERENCE;E-ATOMIC"}},
		juno.RulesParties: {
			{first, "4;5;6;5"},
			{[]string{`Group nonce "n" { Open "new" if not exists }`, paid}, "4;5"},
			{[]string{`Open "world" if not exists`, paid}, "5;5"},
			{[]string{open, first[2]}, exists},
			{[]string{open, `Post ref "s"` + pay}, exists},
			{[]string{open, paid, `Post` + pay}, exists + ";E-ATOMIC"},
			{[]string{open, `Void "none"`}, exists},
			{[]string{`Open "new" owner "bob"`, paid}, exists},
			{[]string{`Group { Open "new"; Open "other" }`, paid}, exists},
			{[]string{paid, `SetAccount "old" ceiling 8 USD`}, "E-REFERENCE;E-ATOMIC"},
			{[]string{paid, `Open "other" if not exists`}, "E-REFERENCE;E-ATOMIC"},
			{[]string{`Open "new" if not exists`, `Open "other"`}, "ok;ok"},
		},
	} {
		w := newWriter()
		w.genesis.Open, w.genesis.Contracts = false, rules
		w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
		w.text(`CreateCurrency USD 2`)
		w.text(`Open "world" floor none`)
		w.atomic(first)
		queries := []queryCase{{"SELECT balance FROM accounts WHERE name = 'new'", "5"}}
		for _, c := range cases {
			head := len(w.log.entries) + 1
			w.atomic(c.texts)
			queries = append(queries, queryCase{
				fmt.Sprintf("SELECT coalesce(error_code, "+
					"iif(result LIKE 'replay of entry %%', substr(result, 17, 1), 'ok')) "+
					"FROM commands WHERE log_index BETWEEN %d AND %d", head, len(w.log.entries)),
				c.want,
			})
		}
		whole, single := mustOpen(t, w.options(t.TempDir())), mustOpen(t, w.options(t.TempDir()))
		mustApply(t, whole, w.log.entries...)
		for _, e := range w.log.entries { // so that each batch is decided on a copy
			mustApply(t, single, e)
		}
		checkQueries(t, mustEngine(t, whole), queries)
		checkQueries(t, mustEngine(t, single), queries)
	}
}
