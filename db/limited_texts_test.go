package db

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/sql/schema"
	"juno/internal/test/testenv"
)

// mixedCommands touch the account "in" beside others. $ is a text that its reader may not see.
const mixedCommands = `Group { Open "in" kind income floor none; Open "in:2" floor none }
Group { Open "$a" floor none tag "$" "$"; Open "$b" floor none }
Group ref "$1" key "$" nonce "$" { Post id "$1" memo "$" tag "$" "$" OUTSIDE; Post ACROSS }
Reverse "$1" ref "r1"
Group ref "$2" { Post ref "member" INSIDE; Post tag "closing" "x" ACROSS; Post ACROSS }
Reverse "$2"
Group ref "$3" { Post INSIDE }
Reverse "$3" ref "r3"
Group { Post ref "$4" OUTSIDE; Post ref "sale" ACROSS }
Group { Tag "$4" "$" "$"; Tag "sale" "k" "v" ref "$5"; Reverse "$4"; Reverse "sale" amount 1 USD }
Post ref "program" run (do (transfer! "in" "in:2" "USD" 1) (define-guard! "$" operators))
Group ref "$6" { Post ref "$7" memo "$" pending OUTSIDE; Post ref "hold" pending ACROSS }
Group { Adjust "$7" amount 3 USD; Adjust "hold" ref "$8" memo "$" amount 3 USD }
Group { Capture "$7" ref "$9"; Capture "hold" ref "capture" amount 1 USD keep }
Void "hold" ref "$10" memo "$"
Assert "in" 0 USD on 2020-01-01 ref "$11" memo "$"
CreateCurrency EUR 2
Price 2020-01-01 EUR 2 USD ref "$12" memo "$"`

func worldWithSecret(t *testing.T, secret string) *world {
	w := &world{writer: newestBookWriter()}
	commands := strings.NewReplacer(
		"OUTSIDE", `debit "$a" 2 USD, credit "$b" 2 USD`,
		"ACROSS", `debit "$a" 2 USD, credit "in" 2 USD`,
		"INSIDE", `debit "in" 2 USD, credit "in:2" 2 USD`).Replace(mixedCommands)
	for text := range strings.SplitSeq(strings.ReplaceAll(commands, "$", secret), "\n") {
		w.text("%s", text)
	}
	w.text(`SetScope "bob" "in"`)
	w.ledger = mustOpen(t, w.options(t.TempDir()))
	for i, result := range mustApply(t, w.ledger, w.log.entries...) {
		if result.Status != juno.StatusOK {
			t.Fatalf("entry %d: %s", i+1, result.Message)
		}
	}
	w.engine = mustEngine(t, w.ledger)
	return w
}

// TestNoColumnDependsOnHiddenTexts also reads the columns that * leaves out.
func TestNoColumnDependsOnHiddenTexts(t *testing.T) {
	testenv.Slow(t)
	a, b := worldWithSecret(t, "hidden"), worldWithSecret(t, "secret")
	for _, table := range query(t, a.engine, "SELECT name FROM tables") {
		from := table
		if strings.HasSuffix(table, "statement") {
			from += "('in')"
		}
		for _, c := range schema.Ledger(table).Columns {
			q := juno.Query{Text: fmt.Sprintf("SELECT %q FROM %s", c.Name, from)}
			for _, token := range []bool{false, true} {
				x := fmt.Sprint(a.ask(a.reader(t, token), q))
				if y := fmt.Sprint(b.ask(b.reader(t, token), q)); x != y {
					t.Errorf("%s\n%s\n%s", q.Text, x, y)
				}
			}
		}
	}
}

func TestLimitedReadersFollowReversals(t *testing.T) {
	w := worldWithSecret(t, "hidden")
	bob := w.reader(t, false)
	for _, text := range []string{
		"SELECT log_index FROM journal WHERE reverses_reference = 'sale'",
		"SELECT reverses FROM journal WHERE reference = 'r1'",
		"SELECT digest FROM entry_references WHERE reference = 'member'",
		"SELECT * FROM income_statement('2020-01-01', '2030-01-01') WHERE account = 'in'",
	} {
		got, err := w.ask(bob, juno.Query{Text: text})
		want, _ := w.ask(t.Context(), juno.Query{Text: text})
		if got != want || !strings.Contains(want, "|") {
			t.Errorf("%s: %v\n got %s\nwant %s", text, err, got, want)
		}
	}
	signer := scope.With(t.Context(), scope.From(bob).For("alice"))
	got, err := w.ask(signer, juno.Query{Text: "SELECT reverses_reference FROM journal"})
	if !strings.Contains(got, "hidden1|") {
		t.Errorf("the client of the group gets %s, %v", got, err)
	}
}
