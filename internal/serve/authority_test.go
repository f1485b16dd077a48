package serve

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/test/oldrules"
	"juno/internal/test/testenv"
)

// lender is a ledger whose gateway signs as the client app, for the admin token ann and the token
// clerk. The operator bank has opened the accounts for app.
type lender struct {
	*world
	clerk *pgconn.PgConn
}

func newLender(t *testing.T, rules uint8, app juno.Role, clerk string, setup ...string) *lender {
	w := &world{T: t, dir: t.TempDir()}
	_, err := datadir.Create(w.path("books"), datadir.Options{Clients: []string{"bank"}})
	w.must(err)
	w.must(oldrules.Set(w.path("books"), rules))
	w.ledger, err = node.Open(w.path("books"), node.Options{})
	w.must(err)
	t.Cleanup(func() { w.must(w.ledger.Close()) })
	bank, err := w.ledger.Client("bank")
	w.must(err)
	_, err = bank.Register(t.Context(), "app", app)
	w.must(err)
	outcomes, err := bank.SubmitEach(t.Context(), append([]string{
		"CreateCurrency USD 2", "CreateCurrency EUR 2",
		`Group { Open "cash" owner "app" floor none; Open "desk" owner "app"; Open "other";
			Open "desk:tips" owner "app"; Open "wallet" owner "app"; Open "cold" owner "app";
			Do "AdjustAccount desk 500 USD"; Do "AdjustAccount wallet 500 USD";
			Do "AdjustAccount other 500 USD"; SetAccount "cold" status frozen }`,
		`Post ref "banks" pending debit "other" 1 USD, credit "cash" 1 USD`,
		`(module tally operators (defpub one () Int 1))`,
	}, setup...), juno.Batch, nil)
	w.must(err)
	for _, o := range outcomes {
		if o.Result.Status != juno.StatusOK {
			t.Fatal(o.Result)
		}
	}
	w.write("tokens", tokenLines(t, "ann admin", "clerk "+clerk))
	w.Server, err = Start(backend.NewLocal(w.ledger), Options{HTTP: "127.0.0.1:0", Flags: Flags{
		Postgres: "127.0.0.1:0", SignAs: "app", Tokens: w.path("tokens"),
	}})
	w.must(err)
	t.Cleanup(func() { w.must(w.Close()) })
	return &lender{w, w.session("clerk")}
}

// call sends a JSON body as the clerk, and returns the response's body unless it is a success.
func (l *lender) call(route, key string, body any) string {
	text, err := json.Marshal(body)
	l.must(err)
	method, path, _ := strings.Cut(route, " ")
	r, err := http.NewRequestWithContext(l.Context(), method, l.URL()+path,
		strings.NewReader(string(text)))
	l.must(err)
	r.Header.Set("Authorization", "Bearer "+secret("clerk"))
	r.Header.Set("Content-Type", "application/json")
	if key != "" {
		r.Header.Set("Idempotency-Key", key)
	}
	answer, err := http.DefaultClient.Do(r)
	l.must(err)
	defer answer.Body.Close()
	got, err := io.ReadAll(answer.Body)
	l.must(err)
	if answer.StatusCode < http.StatusMultipleChoices {
		return ""
	}
	return string(got)
}

// exec runs statements as the clerk, one after the other, and returns the first error.
func (l *lender) exec(statements ...string) string {
	for i, text := range statements {
		if _, err := l.clerk.Exec(l.Context(), text).ReadAll(); err != nil {
			_, _ = l.clerk.Exec(l.Context(), "ROLLBACK").ReadAll() // there may be no transaction
			return fmt.Sprintf("statement %d: %v", i, err)
		}
	}
	return ""
}

type object = map[string]any

// clerkInterfaces send a command text. n is a number that no other command has.
var clerkInterfaces = map[string]func(l *lender, text string, n int) string{
	"text": func(l *lender, text string, _ int) string {
		return l.call("POST /v1/commands", "", object{"text": text})
	},
	"keyed": func(l *lender, text string, n int) string {
		return l.call("POST /v1/commands", fmt.Sprint("key-", n), object{"text": text})
	},
	"sql": func(l *lender, text string, _ int) string {
		return l.call("POST /v1/commands", "", object{"sql": "CALL " + text})
	},
	"call": func(l *lender, text string, _ int) string { return l.exec("CALL " + text) },
	"transaction": func(l *lender, text string, n int) string {
		return l.exec("BEGIN", fmt.Sprintf("INSERT INTO transfers (source, target, amount, "+
			"currency, reference) VALUES ('desk', 'desk:tips', 0.01, 'USD', 'tip-%d')", n),
			"CALL "+text, "SELECT sum(balance) FROM accounts", "COMMIT")
	},
	"dry run": func(l *lender, text string, _ int) string {
		rows, err := l.clerk.Exec(l.Context(), "EXPLAIN CALL "+text+" AS app").ReadAll()
		if err != nil {
			return err.Error()
		} else if string(rows[0].Rows[0][1]) == "applied" {
			return ""
		}
		return string(rows[0].Rows[1][1]) + " " + string(rows[0].Rows[2][1])
	},
}

// clerkCommands have every kind of command. A and B stand for accounts, and N for a new number.
var clerkCommands = []string{
	`Post ref "r-N" debit "A" 2 USD, credit "B" 2 USD`,
	`Post force debit "A" 600 USD, credit "B" 600 USD`,
	`Post debit "desk:tips" all USD, credit "B" rest USD`,
	`Post debit "desk" fill USD, debit "wallet" rest USD, credit "desk:tips" 1 USD`,
	`Group expect "A" max 9999 USD { Open "A:N" kind liability max 5 USD }`,
	`Open "A:N" kind asset min 0 USD`,
	`Post ref "p-N" run (transfer! "A" "B" "USD" 1)`,
	`Post run (deposit! "A" (mint! "USD" 5))`,
	`Group { Post ref "h-N" pending debit "A" 3 USD, credit "B" 3 USD; Adjust "h-N" amount 2 USD;
		Capture "h-N" ref "c-N"; Tag "c-N" "k" "v"; Reverse "c-N" amount 1 USD }`,
	`Group { Post ref "h-N" pending debit "A" 1 USD, credit "B" 1 USD;
		Capture "h-N" amount 900 USD force }`,
	`Void "banks" of "bank"`, `Tag "banks" "k" "v" of "bank"`,
	`Open "A:N" kind liability`, `Open "A:N" floor -5 USD`, `Open "new-N" owner "app"`,
	`SetAccount "A" tag "n" "N"`, `SetAccount "A" status frozen`, `SetAccount "cold" status open`,
	`Price 2020-01-01 EUR 1.N USD`,
	`CloseBooks 2019-01-01`, `CloseBooks ahead N days`,
	`SetQuota "app" batch 1`, `SetQuota "bank" 1 TiB`, `SetScope "app" none`,
	`transfer(A->B, 1 USD)`, `CreateAccount plain-N`, `CreateCurrency XN 2`,
	`AdjustAccount A 5 USD`, `AdjustAccount A -5 USD`, `ObserveAccount A`,
	`(transfer! "A" "B" "USD" 1)`, `(define-currency! "CHF" 2 operators)`,
	`(module tally operators (defpub one () Int N))`, `(module escrow always (defpub f () Int 1))`,
	`Group { Open "desk:N"; Do "AdjustAccount desk:N 1 USD" }`,
	`SetAccount "A" kind income`, `SetAccount "cash" floor 0`,
}

// ownersCommands are what the client may do without being an operator, but a submit token may not.
var ownersCommands = []string{
	`Post tag "closing" "2026" debit "desk" 1 USD, credit "wallet" 1 USD`,
	`Post ref "import:1" debit "desk" 1 USD, credit "wallet" 1 USD`,
	`Assert "desk" 0 EUR on 2020-01-01`, `SetAccount "desk:tips" currencies USD`,
	`Group { Open "desk:old"; SetAccount "desk:old" status closed }`,
	`(define-currency! "PTS" 0 (client-guard "app"))`,
	`(module mine (client-guard "app") (defpub one () Int 1))`,
	`Open "given" owner "bank"`, `(create-account! "guarded" (client-guard "bank"))`,
	`(rotate-guard! "desk" (client-guard "bank"))`,
}

// clerkRoutes are the typed routes that can ask for an operator's rights, with their bodies.
var clerkRoutes = [][2]string{
	{"POST /v1/accounts", `{"name":"A:N","floor":{"USD":"-5"}}`},
	{"POST /v1/accounts", `{"name":"A:N"}`},
	{"PATCH /v1/accounts/A", `{"status":"blocked"}`},
	{"POST /v1/journal", `{"reference":"j-N","force":true,` + clerkPostings + `}`},
	{"POST /v1/journal", `{"reference":"j-N",` + clerkPostings + `}`},
	{"POST /v1/pending", `{"reference":"j-N",` + clerkPostings + `}`},
	{"POST /v1/batches", `{"entries":[{"reference":"j-N","force":true,` + clerkPostings + `}]}`},
	{"POST /v1/batches", `{"entries":[{"reference":"j-N",` + clerkPostings + `}]}`},
}

// clerkStatements are the writes of SQL that are no CALL. The rows of a COPY follow its first line.
var clerkStatements = []string{
	"INSERT INTO transfers (source, target, amount, currency) VALUES ('A', 'B', 1, 'USD')",
	"INSERT INTO postings (account, side, amount, currency, reference) " +
		"VALUES ('A', 'D', 1, 'USD', 's-N'), ('B', 'C', 1, 'USD', 's-N')",
	"INSERT INTO accounts (name) VALUES ('A:N')",
	"INSERT INTO accounts (name, kind, min, currency) VALUES ('A:N', 'liability', -5, 'USD')",
	"COPY transfers (source, target, amount, currency) FROM stdin\nA\tB\t1\tUSD\n",
	"COPY accounts (name, floor) FROM stdin\nA:N\tnone\n",
}

func sendStatement(l *lender, text string, _ int) string {
	statement, rows, copies := strings.Cut(text, "\n")
	if !copies {
		return l.exec(text)
	}
	if _, err := l.clerk.CopyFrom(l.Context(), strings.NewReader(rows), statement); err != nil {
		return fmt.Sprintf("statement 0: %v", err)
	}
	return ""
}

// sendToRoute takes a route and a body, on two lines.
func sendToRoute(l *lender, request string, _ int) string {
	route, body, _ := strings.Cut(request, "\n")
	return l.call(route, "", json.RawMessage(body))
}

const clerkPostings = `"postings":[{"account":"A","debit":"1","currency":"USD"},` +
	`{"account":"B","credit":"1","currency":"USD"}]`

var (
	placeholder = regexp.MustCompile(`\b[AB]\b|N\b`)
	// verdictOf finds the code of a refusal, and the statement of a transaction that has got it.
	verdictOf = regexp.MustCompile(`^statement \d+|E-[A-Z-]+`)
)

// books returns what the clerk's commands may have changed.
func (l *lender) books() string {
	var all []string
	for _, text := range []string{
		"SELECT name, currency, balance, available, status, kind, floor, tags FROM accounts",
		"SELECT name FROM currencies", "SELECT rate FROM prices",
		"SELECT name, version FROM modules",
		"SELECT name, value FROM settings WHERE name ~ 'quota|closed|ahead'",
	} {
		rows, err := l.ledger.Query(l.Context(), juno.Query{Text: text + " ORDER BY 1"})
		l.must(err)
		for row, ok := rows.Next(); ok; row, ok = rows.Next() {
			all = append(all, fmt.Sprint(row))
		}
		l.must(cmp.Or(rows.Err(), rows.Close()))
	}
	return strings.Join(all, "\n")
}

// A submit token of an operator's gateway gets the answers, and leaves the books, that the same
// client would if the ledger itself limited it: as no operator, and by SetScope.
func TestSubmitTokenIsNoOperator(t *testing.T) {
	rounds := testenv.Size(t, 1, 4)
	accounts := []string{"desk", "desk", "desk:tips", "wallet", "cash", "other"}
	for clerk, setup := range map[string][]string{
		"submit": nil, "accounts=desk submit": {`SetScope "app" "desk"`},
	} {
		t.Run(clerk, func(t *testing.T) {
			t.Parallel()
			token := newLender(t, juno.RulesControls, juno.RoleOperator, clerk)
			model := newLender(t, juno.RulesControls, juno.RoleClient, "admin", setup...)
			random, n, refused := rand.New(rand.NewPCG(1, 2)), 0, 0
			compare := func(via, form string, send func(*lender, string, int) string) {
				n++
				values := map[string]string{
					"A": accounts[random.IntN(len(accounts))],
					"B": accounts[random.IntN(len(accounts))], "N": fmt.Sprint(n),
				}
				text := placeholder.ReplaceAllStringFunc(form,
					func(s string) string { return values[s] })
				got, want := send(token, text, n), send(model, text, n)
				if (got == "") != (want == "") || fmt.Sprint(verdictOf.FindAllString(got, 2)) !=
					fmt.Sprint(verdictOf.FindAllString(want, 2)) {
					t.Fatalf("%s: %s\n got %s\nwant %s", via, text, got, want)
				}
				if got != "" && !verdictOf.MatchString(got) || strings.Contains(got, "E-SYNTAX") {
					t.Errorf("%s: %s is malformed: %s", via, text, got)
				}
				refused += min(len(got), 1)
			}
			for range rounds {
				for _, via := range slices.Sorted(maps.Keys(clerkInterfaces)) {
					for _, form := range clerkCommands {
						compare(via, form, clerkInterfaces[via])
					}
					if got, want := token.books(), model.books(); got != want {
						t.Fatalf("after %s:\n got %s\nwant %s", via, got, want)
					}
				}
				for _, route := range clerkRoutes {
					compare("route", route[0]+"\n"+route[1], sendToRoute)
				}
				for _, form := range clerkStatements {
					compare("statement", form, sendStatement)
				}
			}
			if got, want := token.books(), model.books(); got != want || n-refused < n/10 {
				t.Fatalf("%d of %d were refused:\n got %s\nwant %s", refused, n, got, want)
			}
			token.wantRows("SELECT count(*) FROM commands LEFT JOIN callers USING (log_index) "+
				"WHERE client = 'app' AND plain IS NOT TRUE", "0")
		})
	}
}

func TestSubmitTokenHasNoSayInTheBooks(t *testing.T) {
	l := newLender(t, juno.RulesControls, juno.RoleClient, "submit")
	n := 0
	for _, text := range ownersCommands {
		for _, via := range slices.Sorted(maps.Keys(clerkInterfaces)) {
			n++
			if got := clerkInterfaces[via](l, text, n); !strings.Contains(got, "role admin") {
				t.Errorf("%s: %s\n got %q, want a refusal that names the role", via, text, got)
			}
		}
		l.wantHTTP("ann", text, http.StatusOK)
	}
	for _, got := range []string{
		l.call("POST /v1/accounts", "", object{"name": "loans", "owner": "bank"}),
		l.exec("INSERT INTO accounts (name, owner) VALUES ('loans', 'bank')"),
		sendStatement(l, "COPY accounts (name, owner) FROM stdin\nloans\tbank\n", 0),
	} {
		if !strings.Contains(got, "for another owner") {
			t.Errorf("an account for another client gets %q", got)
		}
	}
}

func TestLogShowsTheLimitsOfEachCommand(t *testing.T) {
	l := newLender(t, juno.RulesControls, juno.RoleOperator, "accounts=desk,cash submit")
	l.wantHTTP("clerk", `Post debit "desk" 1 USD, credit "wallet" 1 USD`, http.StatusOK)
	l.wantHTTP("ann", "AdjustAccount wallet 1 USD", http.StatusOK)
	got := l.call("POST /v1/commands", "", object{"text": "AdjustAccount desk 1 USD"})
	if !strings.Contains(got, "role admin") {
		t.Errorf("the refusal does not name the role: %s", got)
	}
	for _, text := range []string{`Open plain "desk:a"`, `Open within "wallet" "wallet:a"`} {
		if got := l.exec("CALL " + text); !strings.Contains(got, "leave out the clauses") {
			t.Errorf("%s: %s", text, got)
		}
	}
	l.wantRows("SELECT kind, caller, plain, within FROM commands LEFT JOIN callers "+
		"USING (log_index) WHERE client = 'app' ORDER BY log_index",
		`Post||t|["cash","desk"];AdjustAccount|||;AdjustAccount||t|["cash","desk"]`)
}

// The commands of the gateway's client are also those of other tokens.
func TestTokenWithoutAClientSeesNoCommands(t *testing.T) {
	l := newLender(t, juno.RulesControls, juno.RoleOperator, "accounts=desk submit")
	l.wantHTTP("ann", `Post debit "wallet" 1 USD, credit "cash" 1 USD`, http.StatusOK)
	for _, prefix := range []string{"", `SET STATEMENT scope = '"desk" as "app"' FOR `} {
		rows, err := l.clerk.Exec(t.Context(),
			prefix+"SELECT body AS trial FROM commands").ReadAll()
		if err != nil || len(rows[0].Rows) != 0 {
			t.Errorf("%s: %v, %v", prefix, rows, err)
		}
	}
	l.wantSQL(l.clerk, `EXPLAIN CALL Open "desk:a" AS bank`, "42501")
	got := l.call("POST /v1/commands", "", object{"text": `Open "desk:a"`, "request": 7000})
	if !strings.Contains(got, `"status":403`) {
		t.Errorf("a request number gets %q", got)
	}
	l.wantSQL(l.clerk, `SET juno.request = 7000; CALL Open "desk:a"`, "42501")
}

func TestSubmitTokenBeforeTheUpgrade(t *testing.T) {
	l := newLender(t, juno.RulesShares, juno.RoleOperator, "submit")
	l.wantHTTP("clerk", "AdjustAccount desk 1 USD", http.StatusOK)
	l.wantRows("SELECT count(*) FROM callers", "0")
	app, err := l.ledger.Client("app")
	l.must(err)
	_, err = app.SubmitEach(t.Context(), []string{`Open plain "a"`}, juno.Single, nil)
	if !strings.Contains(fmt.Sprint(err), "juno upgrade") {
		t.Errorf("a client with its own key gets %v", err)
	}

	l = newLender(t, juno.RulesShares, juno.RoleOperator, "accounts=desk submit")
	const pay = `Post debit "desk" 1 USD, credit "wallet" 1 USD`
	if got := l.exec("CALL " + pay); !strings.Contains(got, "juno upgrade") {
		t.Errorf("a limited token gets %s", got)
	}
	l.must(oldrules.Upgrade(t.Context(), l.ledger))
	// The gateway would read the rules again within a second.
	l.coordinator.Rules.Begin(juno.RulesControls)
	l.wantHTTP("clerk", pay, http.StatusOK)
	l.wantHTTP("clerk", "AdjustAccount desk 1 USD", http.StatusUnprocessableEntity)
}

func TestSessionEndsWhenItsTokenIsNoLongerAdmin(t *testing.T) {
	w := newWorld(t, false, "ann admin")
	before := w.session("ann")
	w.wantSQL(before, "CALL CreateCurrency USD 2", "")
	w.reload("tokens", tokenLines(t, "ann submit"), "reloaded")
	if _, err := before.Exec(t.Context(), "CALL CreateCurrency EUR 2").ReadAll(); err == nil {
		t.Error("the session has kept an operator's rights")
	}
	w.wantSQL(w.session("ann"), "CALL CreateCurrency EUR 2", "42501")
}
