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
		{"SELECT status FROM accounts WHERE name = 'a:b'", "a:b settings:a", "a:b"},
		{"SELECT own_status FROM accounts WHERE name = 'a:b'", "a:b", "a:b"},
		{"SELECT balance" + a + " ORDER BY version + 1", "a", "*"},
		{"SELECT count(*) FILTER (WHERE version > 1)" + a, "a", "*"},
		{"SELECT balance('b')" + a, "*", "*"},
		{"SELECT last_index()" + a, "*", "*"},
		{"SELECT (SELECT count(*) FROM transfers)" + a, "*", "*"},
		{"SELECT amount FROM transfers WHERE source = 'a'", "a", "*"},
		{"SELECT amount FROM transfers WHERE memo = 'a'", "*", "*"},
		{"SELECT 1 FROM pending_entries WHERE reference = ?", "ref:p", "*"},
		{"SELECT 1 FROM transfers WHERE reference = 'r'", `ref:r element:"sl"`, "*"},
		{"SELECT 1 FROM transfers WHERE reference = 'r' AND source = 'a'", "a", "*"},
		{"SELECT balance_after FROM postings WHERE reference = 'r'", "*", "*"},
		{"SELECT 1 FROM transfers WHERE payment_id = 'i#2'", "id:i", "*"},
		{"SELECT 1 FROM transfers WHERE payment_id = '7.0'", "*", "*"},
		{"SELECT 1 FROM my__shop_a.items WHERE key = 'k'", `row:my-shop/a "k"`, "*"},
		{"SELECT 1 FROM accounts WHERE name = ANY(ARRAY['a', 'b'])", "a b", "a b"},
		{"SELECT 1 FROM accounts WHERE name = ANY($1)", "a b c", "a b c"},
		{"SELECT EXISTS (SELECT 1" + a + ")", "a", "a"},
		{"SELECT 1 FROM accounts LEFT JOIN postings ON account=name WHERE name = 'a'", "a a", "*"},
		{"SELECT 1 FROM accounts LEFT JOIN postings ON account = name AND name = 'a'", "*", "*"},
		{"SELECT 1 FROM accounts x, accounts y WHERE x.name = 'a'", "*", "*"},
		{"SELECT rank() OVER (ORDER BY last_index())" + a, "*", "*"},
		{"SELECT 1", "", "*"},
		{"SELECT nothing" + a, "*", "*"},
	} {
		q := juno.Query{Text: c.text}
		if strings.Contains(c.text, "?") {
			q.Args = juno.Args(juno.TextValue("p"))
		}
		if strings.Contains(c.text, "ANY") {
			q.Dialect, q.Args = juno.DialectPostgres, juno.Args(juno.TextValue(`{a,"b c"}`))
		}
		parsed := Parse(q, func() []juno.TableInfo {
			key := juno.ColumnInfo{Name: "key", Kind: juno.Text}
			return []juno.TableInfo{{Name: "my__shop_a.items", Columns: []juno.ColumnInfo{key}}}
		})
		keys, confined := parsed.Keys()
		var names []string
		for _, k := range keys {
			names = append(names, strings.ReplaceAll(string(k), "\t", ":"))
		}
		show := func(names []string, ok bool) string {
			if !ok {
				return "*"
			}
			return strings.Join(names, " ")
		}
		accounts := show(names, confined)
		balances := show(parsed.Balances())
		if accounts != c.accounts || balances != c.balances {
			t.Errorf("%s: accounts %q and balances %q", c.text, accounts, balances)
		}
	}
}
