package reach

import (
	"strings"
	"testing"

	"juno"
)

func TestAccountsAndBalances(t *testing.T) {
	const a = " FROM accounts WHERE name = 'a'"
	for _, c := range []struct{ text, accounts, balances string }{
		{"SELECT balance" + a, "a", "a"},
		{"SELECT sum(balance)" + a + " AND currency = 'USD'", "a", "a"},
		{"SELECT balance" + a + " OR name IN ('b', ?)", "a b p", "a b p"},
		{"SELECT balance" + a + " OR balance > 0", "*", "*"},
		{"SELECT balance FROM accounts WHERE name LIKE 'a%'", "*", "*"},
		{"SELECT balance FROM accounts WHERE NOT name = 'a'", "*", "*"},
		{"SELECT *" + a, "a", "*"},
		{"SELECT balance" + a + " ORDER BY version + 1", "a", "*"},
		{"SELECT count(*) FILTER (WHERE version > 1)" + a, "a", "*"},
		{"SELECT balance('b')" + a, "*", "*"},
		{"SELECT last_index()" + a, "*", "*"},
		{"SELECT (SELECT count(*) FROM transfers)" + a, "*", "*"},
		{"SELECT amount FROM transfers WHERE source = 'a'", "a", "*"},
		{"SELECT amount FROM transfers WHERE memo = 'a'", "*", "*"},
		{"SELECT 1", "", "*"},
		{"SELECT nothing" + a, "*", "*"},
	} {
		q := juno.Query{Text: c.text}
		if strings.Contains(c.text, "?") {
			q.Args = juno.Args(juno.TextValue("p"))
		}
		show := func(names []string, ok bool) string {
			if !ok {
				return "*"
			}
			return strings.Join(names, " ")
		}
		accounts := show(Parse(q).Accounts(juno.RulesAtomic))
		balances := show(Parse(q).Balances(juno.RulesAtomic))
		if accounts != c.accounts || balances != c.balances {
			t.Errorf("%s: accounts %q and balances %q", c.text, accounts, balances)
		}
	}
}
