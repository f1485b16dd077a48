package serve

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
)

// marker is in every name and memo outside the scope.
const marker = "zebra"

// hidden is what two ledgers differ in.
type hidden struct {
	name   string
	amount int
}

var hiddenA, hiddenB = hidden{marker + "one", 700}, hidden{"a" + marker + "elevens", 654321}

// privateLimits are the limits and roles of the tokens.
var privateLimits = map[string]string{
	"all":    "admin",
	"ops":    "monitor read",
	"reader": "accounts=shop,Café%20Nord read",
	"till":   "accounts=shop,Café%20Nord client=shop submit",
	"boss":   "accounts=shop,Café%20Nord client=bank submit", // whose client is not limited
}

func limitLines(limits map[string]string) (text string) {
	for name, words := range limits {
		text += fmt.Sprintf("%s %x %s\n", name, sha256.Sum256([]byte(secret(name))), words)
	}
	return text
}

// newPrivate returns a ledger of the operator bank and the limited client shop, without ports. It
// is embedded if it has no voters.
func newPrivate(t *testing.T, voters int, h hidden) *world {
	w := &world{T: t, dir: t.TempDir()}
	o := datadir.Options{Clients: []string{"bank", "shop"}, Admins: []string{"admin"}}
	if voters > 0 {
		w.ledger = servers.Start(t, voters, o).Nodes[0].Ledger
	} else {
		dir, err := datadir.Create(w.path("books"), o)
		w.must(err)
		w.ledger, err = node.Open(dir.Path, node.Options{})
		w.must(err)
		t.Cleanup(func() { w.must(w.ledger.Close()) })
	}
	w.fill(h)
	return w
}

// fill writes the history.
func (w *world) fill(h hidden) {
	fill := strings.NewReplacer("HIDDEN", h.name, "AMOUNT", fmt.Sprint(h.amount),
		"REST", fmt.Sprint(h.amount+5)).Replace
	for line := range strings.Lines(fill(`bank CreateCurrency USD 2
		bank SetScope "shop" "shop" "Café Nord"
		shop Open "shop:till" kind asset
		shop Open "Café Nord" kind income
		shop CreateAccount shop
		bank CreateAccount HIDDEN
		bank CreateAccount shopHIDDEN
		bank AdjustAccount HIDDEN AMOUNT000 USD
		bank AdjustAccount shop 100 USD
		bank for HIDDEN##CODEtransfer(HIDDEN->shopHIDDEN, AMOUNT USD)
		bank ObserveAccounts
		bank Post ref "HIDDEN" memo "HIDDEN" debit "HIDDEN" AMOUNT USD, ` +
		`credit "shopHIDDEN" AMOUNT USD
		bank Post ref "inv-1" date 2026-01-05 memo "Lamp" debit "HIDDEN" REST USD, ` +
		`credit "shopHIDDEN" AMOUNT USD, credit "Café Nord" 5 USD
		bank (module HIDDEN operators (defrecord Row (HIDDEN Text)) (deftable rows Row))
		bank transfer(HIDDEN->shop, 7 USD)
		shop Post ref "own-1" date 2026-01-06 debit "shop" 2 USD, credit "Café Nord" 2 USD`)) {
		name, text, _ := strings.Cut(strings.TrimSpace(line), " ")
		if o := w.submit(name, text); o.Result.Status != juno.StatusOK {
			w.Fatalf("%s: %+v", text, o.Result)
		}
	}
	bank, err := w.ledger.Client("bank")
	w.must(err)
	o, err := bank.Register(w.Context(), h.name, juno.RoleClient)
	w.must(err)
	w.must(w.ledger.AwaitExecuted(w.Context(), o.Index))
}

func (w *world) submit(name, text string) juno.Outcome {
	w.Helper()
	c, err := w.ledger.Client(name)
	w.must(err)
	_, next := w.ledger.ClientOf(c.KeyID()) // automatic numbers begin at random
	all, err := c.SubmitEachAt(w.Context(), next, []string{text}, juno.Single, nil)
	w.must(err)
	w.must(all[0].Err)
	w.must(w.ledger.AwaitExecuted(w.Context(), all[0].Index))
	return all[0]
}

// served returns the world with both ports open, which sign as a client. With connect they reach
// the ledger over the network, with that client's key.
func (w *world) served(as string, connect bool) *world {
	s := &world{
		T: w.T, dir: w.dir, ledger: w.ledger, reloads: make(chan os.Signal),
		events: make(events, 1000),
	}
	b := backend.Backend(backend.NewLocal(w.ledger))
	if connect {
		o := backend.Options{Err: io.Discard}
		remote, err := backend.Connect(w.Context(), o, w.ledger.Directory().Path, as)
		w.must(err)
		w.Cleanup(remote.Close)
		remote.Track()
		w.must(remote.Meet(w.Context()))
		w.must(remote.AwaitExecuted(w.Context(), w.ledger.Head().Index))
		b = remote
	}
	w.write("tokens", limitLines(privateLimits))
	var err error
	s.Server, err = Start(b, Options{
		Err:  &s.warnings,
		HTTP: testcluster.Address(w, 1), Reload: s.reloads,
		Log:   slog.New(slog.NewJSONHandler(s.events, nil)),
		Flags: Flags{Postgres: testcluster.Address(w, 1), SignAs: as, Tokens: w.path("tokens")},
	})
	w.must(err)
	w.Cleanup(func() { w.must(s.Close()) })
	return s
}

// fetch sends "METHOD PATH [BODY]", and returns the status, the headers and the body.
func (w *world) fetch(token, request string) string {
	w.Helper()
	method, rest, _ := strings.Cut(request, " ")
	path, body, _ := strings.Cut(rest, " ")
	r, err := http.NewRequestWithContext(w.Context(), method, w.URL()+path, strings.NewReader(body))
	w.must(err)
	r.Header.Set("Authorization", "Bearer "+secret(token))
	r.Header.Set("Content-Type", "application/json")
	client := http.Client{Transport: &http.Transport{DialContext: testcluster.Dial}}
	defer client.CloseIdleConnections()
	answer, err := client.Do(r)
	w.must(err)
	defer answer.Body.Close()
	var text strings.Builder
	fmt.Fprintln(&text, answer.StatusCode)
	w.must(answer.Header.WriteSubset(&text, map[string]bool{"Date": true, "Content-Length": true}))
	_, err = io.Copy(&text, answer.Body)
	w.must(err)
	return text.String()
}

// exec returns all that a session is told of a statement.
func (w *world) exec(conn *pgconn.PgConn, statement string) string {
	var text strings.Builder
	var err error
	if strings.HasPrefix(statement, "COPY") {
		_, err = conn.CopyTo(w.Context(), &text, statement)
	} else if prepared, ok := strings.CutPrefix(statement, "DESCRIBE "); ok {
		var d *pgconn.StatementDescription
		d, err = conn.Prepare(w.Context(), "", prepared, nil)
		fmt.Fprintf(&text, "%+v", d)
	} else {
		var results []*pgconn.Result
		results, err = conn.Exec(w.Context(), statement).ReadAll()
		for _, r := range results {
			fmt.Fprintf(&text, "%s %s\n", r.Rows, r.CommandTag)
		}
	}
	if e, refused := errors.AsType[*pgconn.PgError](err); refused {
		fmt.Fprintln(&text, e.Code, e.Message, e.Detail, e.Hint)
	} else {
		w.must(err)
	}
	return text.String()
}

var (
	encoded = regexp.MustCompile(`[A-Za-z0-9+/]{40,}={0,2}`)
	// incidental matches hashes, identities and times, and which certificate proves an entry: a
	// node that was briefly behind has only a later one.
	incidental = regexp.MustCompile(encoded.String() + `|\b[0-9a-f]{8,}\b(\.\d+)?|` +
		`\d{4}-\d\d-\d\d[T ][0-9:.]+|node\d(, node\d)*|127\.[\d.]+:\d+|` +
		`_request":\d+|"expires": \d+|"links": \[[^\]]*\]|"certificate": \{\s+"index": \d+`)
)

// reveals reports whether a response has the marker, in any encoding that the ports use.
func reveals(response string) bool {
	for _, text := range encoded.FindAllString(response, -1) {
		decoded, _ := base64.StdEncoding.DecodeString(text)
		response += string(decoded)
	}
	return strings.Contains(response, marker) ||
		strings.Contains(strings.ToLower(response), hex.EncodeToString([]byte(marker)))
}
