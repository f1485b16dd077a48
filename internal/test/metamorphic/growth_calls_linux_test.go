package metamorphic

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

const latestPostings = "SELECT log_index, date, reference, side, amount, balance_after " +
	"FROM postings WHERE account = 'WHO' ORDER BY "

// everydayCalls are commands, paths and queries of a payment service. WHO is a wallet, and then a
// busy shop; NEW is an unused name.
var everydayCalls = append([]string{
	`Post ref "NEW" debit "w1" 7 USD, credit "shop" 7 USD`,
	`Group key "NEW" { Post debit "w1" 7 USD, credit "shop" 7 USD }`,
	"/v1/journal?reference=p100", "/v1/journal?reference=c101", "/v1/journal?reference=NEW",
	"/v1/pending?reference=p101", "/v1/entries/500/receipt", "/v1/balances?account=WHO",
	"/metrics", "/readyz", "/pending?state=all&account=bea",
	"SELECT DISTINCT reference FROM pending_postings WHERE account = 'WHO' ORDER BY 1 LIMIT 20",
	"SELECT * FROM pending_entries ORDER BY reference LIMIT 20",
	"SELECT amount FROM transfers WHERE reference = 'p100'",
	"SELECT log_index FROM journal_tags WHERE key = 'order' AND value = '100'",
	"SELECT * FROM transfers ORDER BY log_index DESC LIMIT 20",
	"SELECT amount FROM transfers WHERE source = 'WHO' OR target = 'WHO' " +
		"ORDER BY log_index DESC, op DESC LIMIT 20",
	latestPostings + "log_index DESC, op DESC LIMIT 20",
	latestPostings + "committed_at DESC LIMIT 20",
	latestPostings + "date DESC, log_index DESC LIMIT 20",
}, indexedCalls...)

// indexedCalls are those that are also measured as the first query of a process.
var indexedCalls = []string{
	"SELECT reference FROM pending_entries WHERE state = 'pending' ORDER BY log_index LIMIT 1",
	"SELECT reference, amount FROM pending_postings WHERE account = 'WHO' AND state = 'pending'",
	"SELECT * FROM pending_entries WHERE source = 'bea'",
	"SELECT * FROM pending_entries AS OF 5119 WHERE target = 'WHO' AND state = 'pending'",
	"SELECT * FROM pending_entries ORDER BY log_index DESC LIMIT 20",
	"SELECT * FROM pending_entries WHERE target = 'WHO' ORDER BY log_index DESC LIMIT 20",
	"SELECT * FROM pending_changes WHERE account = 'bea'",
	"SELECT * FROM account_changes WHERE account = 'WHO'",
}

// TestGrowthOfCalls asks, writes ten times the history in the same process, and asks again. So it
// also sees structures in memory that are only fast while they are new. A reader beside it sees
// those that a process has to fill first.
func TestGrowthOfCalls(t *testing.T) {
	testenv.Long(t)
	const payments, slackKiB = 10_000, 256
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		w.home = w.newPath("books")
		must(datadir.Create(w.home, datadir.Options{Clients: []string{operator}}))
		l := must(node.Open(w.home, node.Options{}))
		w.nodes = []*instance{{Ledger: l, close: l.Close, path: w.home}}
		setup := []string{
			"CreateCurrency USD 2", `Open "shop"`, `Open "ann"`, `Open "bea" floor none`,
			`Post ref "b" pending debit "bea" 1 USD, credit "ann" 1 USD`, `Capture "b"`,
		}
		for i := range 101 {
			setup = append(setup, fmt.Sprintf(`Open "w%d" floor none`, i))
		}
		check(w.submit(operator, setup, juno.Batch))
		w.payByCard(0, payments)
		young := w.workOfCalls()
		w.payByCard(payments, 10*payments)
		for call, old := range w.workOfCalls() {
			t.Logf("%d KiB, and %d: %s", young[call], old, call)
			if old > 2*young[call]+slackKiB {
				t.Errorf("ten times the history takes over twice the work: %s", call)
			}
		}
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

// payByCard makes some payments. Half are holds, of which 25 stay open, and 2 % are refunded. The
// wallet ann gets one more page of postings.
func (w *world) payByCard(from, to int) {
	var texts []string
	for i := from; i < to; i++ {
		texts = append(texts, fmt.Sprintf(`Post ref "p%d" tag "order" "%[1]d" %s `+
			`debit "w%d" 7 USD, credit "shop" 7 USD`,
			i, strings.Repeat("pending for 7 days", i%2), i%101))
		if i%((to-from)/20) == 0 {
			texts = append(texts, `Post debit "w1" 1 USD, credit "ann" 1 USD`)
		}
		if i%2 == 1 && i > 50 {
			texts = append(texts, fmt.Sprintf(`Capture "p%d" ref "c%[1]d"`, i))
		} else if i%50 == 0 {
			texts = append(texts, fmt.Sprintf(`Reverse "p%d" ref "r%[1]d"`, i))
		}
	}
	check(w.submit(operator, texts, juno.Batch))
	w.ask("SELECT sum(amount) FROM postings") // which waits for the column blocks
}

// workOfCalls returns the KiB that each call reads and allocates. It takes the least of several
// rounds, because the counts include the work in the background.
func (w *world) workOfCalls() map[string]int {
	least := map[string]int{}
	note := func(call string, before work) {
		after := workSoFar()
		used := after.read - before.read + after.allocated - before.allocated
		if known, ok := least[call]; !ok || used < known {
			least[call] = used
		}
	}
	for round := range 16 {
		for _, call := range everydayCalls {
			call = strings.ReplaceAll(call, "WHO", []string{"ann", "shop"}[round%2])
			text := strings.ReplaceAll(call, "NEW", fmt.Sprint("n", w.nodes[0].Head().Index))
			before := workSoFar()
			switch {
			case isQuery(text):
				w.request(operator, http.MethodGet, "/v1/query?sql="+url.QueryEscape(text), nil)
			case text[0] == '/':
				w.request(operator, http.MethodGet, text, nil)
			default:
				check(w.submit(operator, []string{text}, juno.Single))
			}
			note(call, before)
		}
	}
	for round := range 4 {
		for _, call := range indexedCalls {
			call = strings.ReplaceAll(call, "WHO", []string{"ann", "shop"}[round%2])
			reader := must(node.OpenReader(w.home, node.Options{}))
			ask := func(text string) {
				rows := must(reader.Query(w.ctx, juno.Query{Text: text}))
				for _, more := rows.Next(); more; _, more = rows.Next() {
					continue
				}
				check(errors.Join(rows.Err(), rows.Close()))
			}
			// This uses none of the indexes, and waits for the work that the opening has begun.
			ask("SELECT sum(amount) FROM postings")
			before := workSoFar()
			ask(call)
			note("at first, "+call, before)
			check(reader.Close())
		}
	}
	return least
}
