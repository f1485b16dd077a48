package serve

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/db/sql"
	"juno/internal/access/activity"
	"juno/internal/access/budget"
	"juno/internal/access/caller"
	"juno/internal/books/dataset"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/serve/gateway"
	"juno/internal/serve/postgres"
	"juno/internal/write/transaction"
)

// book holds all that the ports keep for one ledger. Two books share no session, row lock or
// metric. They do compete for the cores, the memory and the connections of the process.
type book struct {
	name    string          // empty for the only ledger of a server
	backend backend.Backend // nil if no ledger is open
	options Options
	signer  postgres.Signer // nil without --sign-as, or without a ledger
	// share is the book's part of the process's query slots and memory. It is nil for the only
	// ledger of a server, which may use all of them.
	share   *budget.Client
	tenant  *backend.Tenant  // nil for the only ledger of a server
	budget  *budget.Book     // accounts for its memory for writes, and for its connections
	traffic postgres.Traffic // the counters of its PostgreSQL sessions
	size    sizeLimit
	drain   drain
	closed  atomic.Bool // set by close; it ends logKeyChanges

	coordinator transaction.Coordinator // shared by the writes of both ports; see coordinate.go
	registry    activity.Registry       // lists the sessions of both ports
	keyCheck    backend.KeyCheck        // checks the key of signer; may be nil
	tokens      *tokenFile              // nil if callers need no token

	// gateway is nil without an HTTP port. It is also nil in the server's own book under
	// StartBooks, where a router handles the requests.
	gateway  *gateway.Gateway
	sessions *postgres.Server // nil without a PostgreSQL port
	close    func() error     // ends the sessions; it may be called again
}

// newBook returns a book that has no signer and no servers until prepare or prepareRoutes is
// called. ledger may be nil.
func newBook(name string, ledger backend.Backend, o Options) *book {
	b := &book{name: name, backend: ledger, options: o, budget: o.buffers.Book(name, o.Log)}
	b.registry.Log, b.registry.Slow = o.Log, o.LogSlow
	// Only a Local backend lists the queries of the client protocol in the book's registry.
	if node, ok := ledger.(*backend.Local); ok {
		node.Internal().Registry().Store(&b.registry)
	}
	if disk, ok := ledger.(backend.Disk); ok {
		b.size.disk = disk
		b.size.readSetting()
	}
	if name != "" {
		b.share = budget.NewClient()
		b.tenant = &backend.Tenant{FreeBytes: b.size.freeBytes, Log: o.Log}
	}
	b.close = sync.OnceValue(func() error {
		b.closed.Store(true)
		if b.sessions == nil {
			return nil
		}
		return b.sessions.Close()
	})
	return b
}

// prepare creates the book's signer, and its servers for the ports that are enabled. The arguments
// may be nil.
func (b *book) prepare(tokens *tokenFile, config *tls.Config) error {
	o := &b.options
	b.tokens = tokens
	if node, ok := b.backend.(*backend.Local); ok && o.WriteTimeout > 0 {
		node.QuorumWithin = o.WriteTimeout
	}
	if b.backend != nil && o.SignAs != "" {
		signer, err := backend.Guard(b.backend).Signer(o.SignAs)
		if err != nil {
			return explainSigner(err, o.SignAs)
		}
		if b.keyCheck, err = backend.NewKeyCheck(b.backend, o.SignAs); err != nil {
			return err
		}
		b.signer = loggedSigner{signer, b}
		b.coordinator.Rules.Begin(b.backend.Genesis().Contracts)
	}
	if b.keyCheck != nil {
		go b.logKeyChanges()
	}
	if o.HTTP != "" {
		b.gateway = b.newGateway(tokens)
	}
	if o.Postgres != "" {
		b.sessions = b.newSessions(config)
		if tokens != nil {
			tokens.attach(b.sessions)
		}
	}
	return nil
}

// CheckSigner fails if a directory lacks a usable key file for --sign-as, which may be empty.
func CheckSigner(path, signAs string) error {
	dir, err := datadir.Open(path)
	if err != nil || signAs == "" {
		return err
	}
	_, err = dir.ClientKey(signAs)
	return explainSigner(err, signAs)
}

// explainSigner adds the remedy for a missing key to an error, which may be nil.
func explainSigner(err error, signAs string) error {
	if !errors.Is(err, datadir.ErrNoKey) {
		return err
	}
	return fmt.Errorf("%w; to sign as this client, bring its key into this directory: juno join "+
		"DIR --key CLIENTDIR/keys/%s.key", err, signAs)
}

// context returns the context of the book's callers: ctx with the access log, and with the share
// and the tenant if the book has them. The ports confirm each read that is not local themselves.
func (b *book) context(ctx context.Context) context.Context {
	ctx = node.WithLocalReads(ctx)
	if b.options.AccessLog {
		ctx = caller.WithLog(ctx, b.options.Log)
	}
	if b.share != nil {
		ctx = backend.WithTenant(budget.WithClient(ctx, b.share), b.tenant)
	}
	return ctx
}

// serveHTTP answers a request of one of the book's callers.
func (b *book) serveHTTP(w http.ResponseWriter, r *http.Request) {
	b.tokens.checkAge()
	b.drain.guard(b.gateway).ServeHTTP(w, r.WithContext(b.withPlainSigner(r.Context())))
}

// newGateway returns the HTTP handler of the book. If tokens is nil, callers need no token. If the
// book has no ledger, the handler answers admitted requests for the ledger with status 503.
func (b *book) newGateway(tokens *tokenFile) *gateway.Gateway {
	o := gateway.Options{Version: b.options.Version, Packed: b.options.Packed}
	if tokens != nil {
		o.Tokens = tokens.tokens
	}
	if b.options.Hosts != "" {
		o.Hosts = strings.Split(b.options.Hosts, ",")
	}
	if b.backend == nil {
		return gateway.NewBook(b.name, nil, o)
	}
	o.Sign, o.ParseWrite, o.NumbersSpread = b.httpSigner(), sql.ParseWrite, client.NumbersSpread
	if b.signer != nil {
		o.CheckKey = b.checkSigner
	}
	o.Parquet, o.QueryReceipt = b.parquet, backend.Guard(b.backend).QueryReceipt
	o.QueryOrdered = b.orderer()
	if b.options.Postgres != "" {
		o.Postgres = b.traffic.Report
	}
	g := gateway.NewBook(b.name, b.logged(backend.Gateway(b.backend)), o)
	g.UseRegistry(&b.registry)
	g.UseBudget(b.budget)
	return g
}

// newSessions returns the PostgreSQL server of the book. config is nil if that server does no TLS
// handshake itself.
func (b *book) newSessions(config *tls.Config) *postgres.Server {
	var ledger postgres.Ledger
	if b.backend != nil {
		ledger = backend.Postgres(b.backend)
	}
	sessions := postgres.New(ledger, postgres.Options{
		Version:  b.options.Version,
		Sign:     b.postgresSigner(),
		CheckKey: b.keyCheck.CheckKey,
		TLS:      config,
		Idle:     noteIdle,
		Traffic:  &b.traffic,
		Warn:     b.warn,

		BeforeMessage: b.tokens.checkAge,
		QueryOrdered:  b.orderer(),
		RequireTLS:    b.options.Cert != "" && !b.options.Plaintext,
		Transactions:  string(b.options.Transactions),
	})
	sessions.UseRegistry(&b.registry)
	sessions.UseBudget(b.budget)
	sessions.UseContext(b.withPlainSigner(b.context(context.Background())))
	return sessions
}

// parquet writes a query result as Parquet, in the form in which juno export writes tables.
func (b *book) parquet(ctx context.Context, w io.Writer, rows juno.Rows) error {
	scale, err := backend.FixedScale(ctx, b.backend, rows.Head().Index)
	if err != nil {
		return err
	}
	_, err = dataset.WriteParquet(w, dataset.Table{
		Name: "query", Ledger: b.backend.Genesis().ID(), Decimals: scale,
		Software: b.options.Version,
		Reserve:  func(bytes int) error { return budget.ReserveResponse(ctx, bytes) },
	}, rows)
	return err
}

func (b *book) warn(text string) { fmt.Fprintf(b.options.Err, "warning: %s\n", text) }
