package gateway

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/access/budget"
	"juno/internal/access/caller"
	"juno/internal/access/proxy"
	"juno/internal/write/transaction"
	"juno/internal/write/typed"
)

// Options configure a gateway. The zero value serves programs on this machine, without tokens.
type Options struct {
	// Version is the program's version.
	Version string
	// Packed is as in explorer.Explorer.
	Packed string
	// Tokens say who may do what. If it is nil, every caller on this machine whose connection
	// passes caller.CheckUser may read, relay signed commands and, with Sign, have commands signed.
	Tokens *Tokens
	// Sign, if not nil, signs the commands that callers send as text. Every caller who may submit
	// them acts as this client.
	Sign Signer
	// CheckKey, if not nil, returns why the key of Sign cannot be used now. It signs nothing,
	// because a person may have to confirm each signature.
	CheckKey func(ctx context.Context) error
	// ParseWrite parses an INSERT or a CALL. If it is nil, writes in SQL are refused.
	ParseWrite func(text string, args []juno.Arg) (*juno.Write, error)
	// Parquet writes a query result as a Parquet file. If it is nil, that format is not offered.
	Parquet func(ctx context.Context, w io.Writer, rows juno.Rows) error
	// QueryReceipt proves the result of a statement. If it is nil, such receipts are not offered.
	QueryReceipt func(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error)
	// QueryOrdered, if not nil, records a query in the log and runs it at that entry. It gives
	// ReadOrdered to a ledger that is no Cluster.
	QueryOrdered func(ctx context.Context, q juno.Query) (juno.Rows, error)
	// Hosts are the gateway's host names, besides IP addresses and localhost. If it is empty, a
	// gateway with tokens accepts every name. One without tokens accepts only loopback names.
	Hosts []string
	// NumbersSpread bounds a random offset that is added to the next free request number in GET
	// /v1/keys/{key}, so that two programs of one client are unlikely to use the same numbers. Zero
	// adds none.
	NumbersSpread juno.RequestID
	// Postgres, if not nil, returns the statistics of the PostgreSQL port for /metrics.
	Postgres func() juno.PostgresReport
	// QueriesMax is how many statements of readers run at once; more are refused, unless their
	// token has less than an equal share of that number. The queries of INSERT … SELECT and the dry
	// runs for idempotency keys have the same limit, counted separately. Default: 64.
	QueriesMax int
	// FollowersMax is how many callers follow the log at once, with the same exception for an equal
	// share. Default: 256.
	FollowersMax int
}

const (
	queriesMaxDefault   = 64
	followersMaxDefault = 256
	// bodyBytesMax is above the longest command in base64, and the longest statement.
	bodyBytesMax = 2 << 20
	// formBytesMax bounds the body of a caller who is not known yet, and so has no share of the
	// memory. The sign-in form has only a token and a path.
	formBytesMax = 64 << 10
)

// Gateway is an http.Handler over a ledger.
type Gateway struct {
	ledger  Ledger
	options Options
	id      string // of the ledger
	book    string // its name, if the process serves several ledgers
	handler http.Handler
	metrics *metrics

	queries      *queryPlaces
	writeQueries *queryPlaces // for the lookups of writes
	followers    *queryPlaces
	// reports limits the concurrent calls of inTime to reportsMax.
	reports      chan struct{}
	largeBatches *queryPlaces
	tail         *tail         // of the log, for followers
	journalTail  *tail         // for journal=all
	pendingTail  *tail         // for pending=all
	admissions   sync.Map      // of writes: an *admission for the name of each token
	spooled      *atomic.Int64 // bytes in all spools
	registry     *activity.Registry
	budget       *budget.Book // nil: no limits
	// rules caches the ledger's rules version.
	rules typed.Rules
}

// New returns a gateway over a ledger.
func New(ledger Ledger, o Options) *Gateway { return newGateway("", ledger, o) }

func newGateway(book string, ledger Ledger, o Options) *Gateway {
	if o.QueriesMax <= 0 {
		o.QueriesMax = queriesMaxDefault
	}
	if o.FollowersMax <= 0 {
		o.FollowersMax = followersMaxDefault
	}
	g := &Gateway{
		ledger: ledger, options: o, book: book, id: ledger.Genesis().ID().String(),
		queries:   newQueryPlaces(o.QueriesMax),
		followers: newPlaces(o.FollowersMax, "followers of the log"),
		tail:      newTail(ledger, lineForm{}), reports: make(chan struct{}, reportsMax),
		journalTail:  newTail(ledger, lineForm{allJournal: true}),
		pendingTail:  newTail(ledger, lineForm{allJournal: true, allPending: true}),
		writeQueries: newQueryPlaces(o.QueriesMax),
		largeBatches: newPlaces(largeBatchesMax, "large batches"), registry: new(activity.Registry),
	}
	g.spooled, g.metrics = new(atomic.Int64), newMetrics(g)
	mux := http.NewServeMux()
	for _, r := range slices.Concat(g.routes(), g.pages()) {
		mux.Handle(r.pattern, g.route(r))
	}
	g.handler = mux
	return g
}

// ServeHTTP implements http.Handler.
func (g *Gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	r, err := proxy.Resolve(r)
	if err != nil {
		refuse(w, bad(err.Error(), "Check the configuration of the proxy."))
		return
	}
	// The mux would redirect a path such as //journal to one outside the prefix.
	if prefix := proxy.OriginOf(r).Prefix; prefix != "" {
		given := r.URL.EscapedPath()
		if clean := path.Clean("/" + given); clean != given {
			parameters := url.URL{RawQuery: r.URL.RawQuery}
			http.Redirect(w, r, prefix+clean+parameters.String(), http.StatusTemporaryRedirect)
			return
		}
	}
	g.handler.ServeHTTP(w, r)
}

// route describes one endpoint.
type route struct {
	pattern string // of http.ServeMux
	role    Role
	serve   func(w http.ResponseWriter, r *http.Request) error
	// refuse writes an error response. If it is nil, the response is a problem in JSON.
	refuse func(w http.ResponseWriter, r *http.Request, p *problem)
	// linked lets a browser follow a link from another site to this route. A route that needs no
	// token allows that anyway.
	linked bool
}

func (r *route) takesBatch() bool { return r.pattern == batchRoute || r.pattern == eachRoute }

// bodyLimit returns how many bytes the body of a request may have.
func (r *route) bodyLimit() int64 {
	switch {
	case r.takesBatch():
		return batchBodyBytesMax
	case r.role == RoleNone:
		return formBytesMax
	}
	return bodyBytesMax
}

// routes lists the endpoints of the API. The fields of each are its pattern, the role that it
// needs, its handler, refuse and linked.
func (g *Gateway) routes() []route {
	return []route{
		{"GET /v1/head", RoleRead, g.head, nil, false},
		{"GET /v1/genesis", RoleRead, g.genesis, nil, false},
		{"GET /v1/epochs", RoleRead, g.epochs, nil, false},
		{"GET /v1/status", RoleRead, g.status, nil, false},
		{"GET /v1/query", RoleRead, g.queryText, nil, false},
		{"POST /v1/query", RoleRead, g.queryJSON, nil, false},
		{"POST /v1/query/receipt", RoleRead, g.queryReceipt, nil, false},
		{"GET /v1/accounts", RoleRead, g.accounts, nil, false},
		{"GET /v1/accounts/{name}", RoleRead, g.account, nil, false},
		{"GET /v1/accounts/{name}/history", RoleRead, g.accountHistory, nil, false},
		{"POST /v1/accounts", RoleSubmit, g.writing("open_account"), nil, false},
		{"PATCH /v1/accounts/{name}", RoleSubmit, g.setAccount, nil, false},
		{"GET /v1/balances", RoleRead, g.balances, nil, false},
		{"GET /v1/journal", RoleRead, g.lookup, nil, false},
		{"POST /v1/journal", RoleSubmit, g.writing("post"), nil, false},
		{"POST /v1/journal/reversals", RoleSubmit, g.writing("reverse"), nil, false},
		{"POST /v1/journal/refunds", RoleSubmit, g.writing("refund"), nil, false},
		{"POST /v1/journal/tags", RoleSubmit, g.writing("tag"), nil, false},
		{"GET /v1/pending", RoleRead, g.lookupPending, nil, false},
		{"POST /v1/pending", RoleSubmit, g.writing("post_pending"), nil, false},
		{"POST /v1/pending/captures", RoleSubmit, g.writing("capture"), nil, false},
		{"POST /v1/pending/adjustments", RoleSubmit, g.writing("adjust"), nil, false},
		{"POST /v1/pending/voids", RoleSubmit, g.writing("void"), nil, false},
		{batchRoute, RoleSubmit, g.postAll, nil, false},
		{eachRoute, RoleSubmit, g.applyEach, nil, false},
		{"GET /v1/entries", RoleRead, g.entries, nil, false},
		{"GET /v1/entries/{index}", RoleRead, g.entry, nil, false},
		{"GET /v1/entries/{index}/receipt", RoleRead, g.receipt, nil, false},
		{"GET /v1/keys/{key}", RoleRead, g.key, nil, false},
		{"GET /v1/requests/{client}/{number}", RoleRead, g.request, nil, false},
		{"POST /v1/commands", RoleSubmit, g.commands, nil, false},
		{"GET /livez", RoleNone, g.live, nil, false},
		{"GET /readyz", RoleNone, g.ready, nil, false},
		{"GET /metrics", RoleRead, g.metrics.serve, nil, true},
		{"GET /openapi.json", RoleNone, openAPI, nil, false},
	}
}

// Patterns returns the routes of the API and of the web UI, as patterns of http.ServeMux.
func Patterns() (all []string) {
	g := new(Gateway)
	for _, r := range slices.Concat(g.routes(), g.pages()) {
		all = append(all, r.pattern)
	}
	return all
}

// route wraps a handler in the steps that all routes share: authentication, limits, the choice of
// read consistency, metrics and error responses.
func (g *Gateway) route(r route) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		started := time.Now()
		out := &response{ResponseWriter: w, status: http.StatusOK}
		defer func() { g.metrics.served(r.pattern, out.status, time.Since(started)) }()
		err := g.receive(out, request, &r)
		if err == nil {
			var done func()
			request, done, err = g.identify(request, r.role)
			defer done()
		}
		if err == nil {
			var done func()
			done, err = g.claimConnection(out, request, &r)
			defer done()
		}
		if err == nil && r.role == RoleRead && request.Method != http.MethodPost {
			logRead(request, juno.Query{}) // readQueryBody logs a POST, with its body
		}
		// A token with a scope may use only the routes and ledgers that enforce scopes.
		if err == nil {
			err = g.admitLimited(request.Context(), &r)
		}
		if err == nil {
			var done func()
			request, done = g.register(request, &r)
			defer done()
			request, done = g.openMemory(out, request, &r)
			defer done()
			out.request = request.Context()
			defer out.interruptWhenEnded()()
			out.Header().Set("Juno-Ledger", g.id)
			out.Header().Set("Juno-Head", shownHead(out.request, g.headFor(&r)).Pos.String())
			err = out.memory.reserveHeader(request)
		}
		if err == nil {
			err = checkReadParameters(request, &r)
		}
		if err == nil {
			request, err = g.choose(request)
		}
		// A gateway on a single node may first have to catch up, or warn that the node is stale.
		if err == nil && r.role != RoleNone {
			request, err = g.prepareReplica(out, request, &r)
		}
		switch {
		case err != nil:
		case r.role == RoleSubmit:
			err = transaction.OfWrite(g.serveWrite(out, request, &r))
		case request.Proto == "HTTP/1.0":
			// HTTP/1.0 cannot show that a response was cut off, so the response is held back until
			// it is complete (spool.go).
			err = g.serveSpooled(out, request, &r)
		default:
			err = r.serve(out, request)
		}
		out.finish(request, &r, err)
	})
}

// receive sets the headers that the responses of all routes have, and limits the body. It returns
// an error if checkSite refuses the request as coming from another site, or if it lacks the route's
// role.
func (g *Gateway) receive(w http.ResponseWriter, request *http.Request, r *route) error {
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	request.Body = http.MaxBytesReader(w, request.Body, r.bodyLimit())
	if err := checkSite(request, r); err != nil {
		return err
	}
	return g.admit(request, r.role)
}

func (r *route) fail(w http.ResponseWriter, request *http.Request, err error) {
	if r.refuse != nil {
		r.refuse(w, request, problemOf(err))
		return
	}
	refuse(w, problemOf(err))
}

func logRead(r *http.Request, q juno.Query) {
	caller.From(r.Context()).LogRead(r.RequestURI, q.Text, q.Args)
}

// headFor returns the head for the header Juno-Head. Right after a write, finding the head of a
// cluster takes a request to its nodes. Writes and probes do not wait for that, and take the last
// known head. So do queries, whose rows name their own head.
func (g *Gateway) headFor(r *route) juno.Head {
	cluster, several := g.ledger.(Cluster)
	if several && (r.role != RoleRead || strings.Contains(r.pattern, " /v1/query")) {
		return cluster.KnownHead()
	}
	return g.ledger.Head()
}

// readingKey is the context key of the Ledger that has the request's read consistency. The
// consistency says how fresh a result is, and how many nodes vouch for it; see Reading.
type readingKey struct{}

// choose applies the parameter read, which selects the read consistency.
func (g *Gateway) choose(r *http.Request) (*http.Request, error) {
	if r.URL.RawQuery == "" {
		return r, nil
	}
	how := readingOf(r)
	cluster, several := g.ledger.(Cluster)
	switch {
	case how == "":
		return r, nil
	case how != ReadLocal && how != ReadQuorum && how != ReadOrdered:
		return r, bad("read="+clip(string(how))+": want local, quorum or ordered", "")
	case several:
		if err := g.admitReading(r, how); err != nil {
			return r, err
		}
		view := cluster.Reading(how)
		return r.WithContext(context.WithValue(r.Context(), readingKey{}, view)), nil
	// A single node of a cluster serves read=quorum by first catching up; see prepareReplica.
	case how != ReadOrdered:
	case g.options.QueryOrdered == nil:
		return r, bad("read=ordered writes to the log, and this server cannot do that",
			"Ask a node that runs with --sign-as, or leave out the parameter read.")
	default:
		if err := g.admitReading(r, how); err != nil {
			return r, err
		}
		view := orderedReplica{g.ledger, g.options.QueryOrdered}
		return r.WithContext(context.WithValue(r.Context(), readingKey{}, view)), nil
	}
	return r, nil
}

// read returns the ledger with the read consistency that the request has chosen.
func (g *Gateway) read(r *http.Request) Ledger { return g.readIn(r.Context()) }

// readIn is like the method read, but takes the request's context.
func (g *Gateway) readIn(ctx context.Context) Ledger {
	if view, chosen := ctx.Value(readingKey{}).(Ledger); chosen {
		return view
	}
	return g.ledger
}

func tooManyAtOnce(what string) error {
	return &problem{
		Status: http.StatusTooManyRequests, Title: "Too many " + what + " at once",
		Hint: "Try again in a moment.", after: time.Second,
	}
}
