package metamorphic

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// TestFullBook runs a script, and then fills the ledger beyond its size limit. Commands of every
// kind that the model applies must then be refused on both ports, and change nothing.
func TestFullBook(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	eachSeed(t, consecutive(1), func(t *testing.T, seed uint64) {
		rules := juno.RulesVersion()
		c := reference(testenv.Juno(t), rules)
		c.front = &postgresFront
		s := drawScript(rand.New(rand.NewPCG(seed, 0)), vocabulary{rules, rules}, scriptSteps)
		report(t, seed, s, func(s script) *failure {
			return inWorld(t.Context(), c, func(w *world) {
				w.create()
				w.run(s)
				w.checkFullBook(s)
			})
		})
	})
}

func (w *world) checkFullBook(s script) {
	const smallestLimit, refusedCommands = 16 << 20, 24
	n := w.nodes[0]
	filler := []string{fmt.Sprintf("(list %q)", strings.Repeat("x", 60_000))}
	for size := int64(0); size <= smallestLimit; size, _, _ = n.DiskBytes() {
		check(w.submit(operator, filler, juno.Single))
	}
	path := filepath.Join(n.path, "juno.conf")
	settings := must(os.ReadFile(path))
	check(os.WriteFile(path, fmt.Appendf(settings, "size_bytes_max = %d\n", smallestLimit), 0o600))
	restart(w, n)

	d, head := w.sideDraw(w.rules), w.catchUp()
	var last command
	for range refusedCommands {
		last = d.forBatch()
		w.expectFull(d.client, last)
	}
	if got := w.catchUp(); got != head {
		fullBook.failf("refused writes have moved the log from entry %d to %d", head, got)
	}
	w.checkReplays(s) // it sends each group of retries to the PostgreSQL port too
	w.checkModel()

	check(os.WriteFile(path, settings, 0o600))
	restart(w, n)
	w.send(w.front, step{client: d.client, commands: []command{last}}, []bool{w.model.try(last)})
	w.checkModel()
}

// expectFull sends a new command over HTTP, and alone and in a transaction over SQL.
func (w *world) expectFull(client string, c command) {
	body := must(json.Marshal(object{"text": c.text}))
	response, text := w.respond(w.gateway(client), http.MethodPost, "/v1/commands", body)
	if response.StatusCode != http.StatusTooManyRequests ||
		!strings.Contains(string(text), "E-FULL") {
		fullBook.failf("%s\n%s: %s", c.text, response.Status, text)
	}
	statement := w.statement(w.front, c)
	for _, statements := range [][]string{{statement}, {"BEGIN", statement, "COMMIT"}} {
		_, err := runPostgres(w, client, statements)
		if err == nil || !strings.Contains(err.Error(), "E-FULL") {
			fullBook.failf("%q: %v", statements, err)
		}
	}
}
