package spelling

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster/servers"
)

// signer sends all payments. It is no operator.
const signer = "alice"

// world is a node with all its front ends.
type world struct {
	t                  *testing.T
	ctx                context.Context
	local              *backend.Local
	operator, embedded *node.Client
	client             *client.Client
	ports              *serve.Server
}

func newWorld(t *testing.T, open bool) *world {
	w := &world{t: t, ctx: t.Context()}
	c := servers.Start(t, 1, datadir.Options{Clients: []string{"bank", signer, "bob"}, Open: open})
	node, path := c.Nodes[0], c.Paths[0]
	var err error
	w.local = backend.NewLocal(node.Ledger)
	w.operator, err = node.Ledger.Client("bank")
	w.must(err)
	w.embedded, err = node.Ledger.Client(signer)
	w.must(err)
	w.client, err = client.Connect(context.Background(), path, client.Options{Name: signer})
	w.must(err)
	t.Cleanup(w.client.Close)
	w.must(w.client.Await(w.ctx))
	w.ports, err = serve.Start(w.local, serve.Options{
		HTTP: "127.0.0.1:0", Flags: serve.Flags{Postgres: "127.0.0.1:0", SignAs: signer},
	})
	w.must(err)
	t.Cleanup(func() { w.must(w.ports.Close()) })
	w.operate("CreateCurrency USD 2")
	return w
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// operate applies a command of the operator.
func (w *world) operate(text string) {
	outcomes, err := w.operator.SubmitEach(w.ctx, []string{text}, juno.Single, nil)
	if err != nil || outcomes[0].Result.Status != juno.StatusOK {
		w.t.Fatalf("%s: %+v, %v", text, outcomes, err)
	}
}

// request returns the body of a response. A status other than 200 is an error.
func (w *world) request(method, path string, header http.Header, body any) ([]byte, error) {
	text, err := json.Marshal(body)
	w.must(err)
	r, err := http.NewRequestWithContext(w.ctx, method, w.ports.URL()+path, bytes.NewReader(text))
	w.must(err)
	r.Header = header
	response, err := http.DefaultClient.Do(r)
	w.must(err)
	defer response.Body.Close()
	text, err = io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", response.Status, text)
	}
	return text, err
}

// rows returns the result of a query, with NULL as the empty string.
func (w *world) rows(text string) (all [][]string) {
	rows, err := w.local.Query(w.ctx, juno.Query{Text: text})
	w.must(err)
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		cells := make([]string, len(row))
		for i := range row {
			if row[i].Kind != juno.Null {
				cells[i] = row[i].Plain()
			}
		}
		all = append(all, cells)
	}
	w.must(rows.Err())
	return all
}

// transfers returns the rows of that table as payments.
func (w *world) transfers() (all []payment) {
	for _, r := range w.rows("SELECT source, target, amount, currency, memo FROM transfers " +
		"ORDER BY log_index") {
		all = append(all, payment{r[0], r[1], r[2], r[3], r[4], ""})
	}
	return all
}

// feed returns the journal entries of the feed as payments.
func (w *world) feed() (all []payment) {
	text, err := w.request(http.MethodGet, "/v1/entries?limit=100000&journal=all", nil, nil)
	w.must(err)
	for line := range bytes.Lines(text) {
		var e struct {
			Journal []struct {
				Memo     string
				Postings []struct{ Account, Side, Amount, Currency string }
			}
		}
		w.must(json.Unmarshal(line, &e))
		for _, j := range e.Journal {
			p := j.Postings
			if len(p) == 2 && p[0].Side == "credit" { // an import names the payee first
				p[0], p[1] = p[1], p[0]
			}
			if len(p) != 2 || p[0].Side != "debit" || p[1].Side != "credit" ||
				p[0].Amount != p[1].Amount || p[0].Currency != p[1].Currency {
				w.t.Fatalf("the feed has no payment in %s", line)
			}
			all = append(all,
				payment{p[0].Account, p[1].Account, p[0].Amount, p[0].Currency, j.Memo, ""})
		}
	}
	return all
}
