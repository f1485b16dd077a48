package db

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

func TestAccountChanges(t *testing.T) {
	_, e := runWrapped(t, true, []string{
		`CreateCurrency USD 2`,
		`Open "s" kind liability tag "iban" "DE11"`,
		`SetAccount "s" status frozen tag "iban" "LT99" ceiling 5 USD`,
		`SetAccount "s" status frozen`,
		// 5: it leaves the account as it was.
		`Group { SetAccount "s" status open; Open "new"; ` +
			`Post debit "s" 1 USD, credit "new" 1 USD; ` +
			`SetAccount "s" status frozen }`,
		`SetAccount "s" status closed`, // refused
		`SetAccount "s" tag "iban" "" ceiling none`,
		`Group { Open "t"; SetAccount "t" floor 0 }`,
	}, plainText)
	const columns = "SELECT log_index, step, account, field, old_value, new_value " +
		"FROM account_changes "
	for where, want := range map[string]string{
		"WHERE log_index = 2": "2|0|s|floor|NULL|none;2|0|s|kind|NULL|liability;" +
			"2|0|s|owner|NULL|alice;2|0|s|status|NULL|open;2|0|s|tag/iban|NULL|DE11",
		"WHERE account = 's' AND log_index > 2": "3|0|s|ceiling/USD|NULL|5;" +
			"3|0|s|status|open|frozen;3|0|s|tag/iban|DE11|LT99;5|0|s|status|frozen|open;" +
			"5|2|s|status|open|frozen;7|0|s|ceiling/USD|5|NULL;7|0|s|tag/iban|LT99|NULL",
		"WHERE account = 'new' AND field = 'status'": "5|1|new|status|NULL|open",
		"WHERE account = 't' AND field = 'floor'":    "8|0|t|floor|NULL|none;8|1|t|floor|none|0",
		"AS OF 4 WHERE actor = 'alice' AND field = 'status' ORDER BY log_index DESC": "" +
			"3|0|s|status|open|frozen;2|0|s|status|NULL|open",
		"WHERE account = 'nobody'": "",
	} {
		if got := strings.Join(query(t, e, columns+where), ";"); got != want {
			t.Errorf("%s\n got %s\nwant %s", where, got, want)
		}
	}
}

// TestAccountChangesGiveTheAccounts replays the rows: each must continue the one before, and
// together they must give the table accounts after every entry.
func TestAccountChangesGiveTheAccounts(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(4) {
		r := rand.New(rand.NewPCG(seed, 0))
		pick := func(all ...string) string { return all[r.IntN(len(all))] }
		setting := func() string {
			return fmt.Sprintf(`%s "%s" %s`, pick("Open", "SetAccount", "SetAccount"),
				pick("a", "b", "g", "b2"), pick("kind asset", "kind income", "status frozen",
					"status open", `tag "k" "1"`, `tag "k" "2"`, `tag "k" ""`, "floor none"))
		}
		var texts []string
		for range 120 {
			texts = append(texts, pick(ordinaryCommand(r), inGroup(ordinaryCommand(r)), setting(),
				"Group { "+setting()+"; "+setting()+" }",
				fmt.Sprintf(`(rotate-guard! "%s" (client-guard "bob"))`, pick("a2", "b2", "f2"))))
		}
		_, e := runWrapped(t, seed%2 == 0, texts, plainText)
		if twice := query(t, e, "SELECT log_index FROM account_changes "+
			"GROUP BY log_index, step, field HAVING count(*) > 1"); len(twice) > 0 {
			t.Errorf("seed %d: entries %q repeat a key", seed, twice)
		}
		fields := map[string]string{}
		for index := 1; index <= len(texts); index++ {
			for _, row := range query(t, e, fmt.Sprint("SELECT account || '|' || field, "+
				"old_value, new_value FROM account_changes WHERE field IN ('status', 'kind', "+
				"'guard', 'tag/k') AND log_index = ", index)) {
				c := strings.Split(row, "|")
				name := c[0] + "|" + c[1]
				if was, known := fields[name]; known && was != c[2] || !known && c[2] != "NULL" {
					t.Fatalf("seed %d, entry %d: %s follows %q", seed, index, row, was)
				}
				fields[name] = c[3]
			}
			var got []string
			for name, value := range fields {
				if value != "NULL" {
					got = append(got, name+"|"+value)
				}
			}
			want := query(t, e, fmt.Sprintf(`WITH a AS (SELECT * FROM accounts AS OF %d
				WHERE opened_index > 0) SELECT * FROM (SELECT name, 'status', status AS v FROM a
				UNION SELECT name, 'kind', kind FROM a UNION SELECT name, 'guard', guard FROM a
				UNION SELECT name, 'tag/k', tags->>'k' FROM a) WHERE v IS NOT NULL`, index))
			slices.Sort(got)
			if slices.Sort(want); !slices.Equal(got, want) {
				t.Fatalf("seed %d, after %s\n got %q\nwant %q", seed, texts[index-1], got, want)
			}
		}
	}
}

// A scan takes the earlier versions of accounts from a walk over the store. That walk meets only
// some versions of an account that was changed often, or whose changes were spilled before a
// restart.
func TestAccountChangesOfManyVersions(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	w, values := rareBooks(t, 0), map[int]string{}
	var want []string
	change := func(account int) {
		value := fmt.Sprintf("%0200d", len(want))
		w.text(`SetAccount "n%d" tag "k" %q`, account, value)
		want = append(want, fmt.Sprintf("n%d|%s|%s", account, values[account], value))
		values[account] = value
	}
	for account := range 40 {
		w.text(`Open "n%d"`, account)
	}
	for account := range 40 {
		for range account {
			change(account)
		}
	}
	for range 200 {
		change(5)
	}
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	mustApply(t, l, w.log.entries...)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l, applied := mustOpen(t, o), len(w.log.entries)
	for range 3 {
		change(5)
	}
	mustApply(t, l, w.log.entries[applied:]...)
	e := mustEngine(t, l)
	for _, order := range []string{"", " ORDER BY log_index DESC"} {
		got := query(t, e, "SELECT account, coalesce(old_value, ''), new_value "+
			"FROM account_changes WHERE field = 'tag/k'"+order)
		if !slices.Equal(got, want) {
			t.Errorf("order %q: %d rows differ from the %d changes", order, len(got), len(want))
		}
		slices.Reverse(want)
	}
}
