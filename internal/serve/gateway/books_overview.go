package gateway

import (
	"context"
	"log/slog"
	"net/http"
	"slices"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"juno/internal/access/budget"
	"juno/internal/access/scope"
	"juno/internal/command/manage"
	"juno/internal/node/health"
	"juno/internal/serve/explorer"
)

// NewOverview returns the routes of a process that serves several books: its probes, and
// for the operators' tokens the metrics of all books, and the routes that manage them. It uses only
// Tokens and Hosts of o. The budget own counts the connections that belong to no book. log gets the
// managing calls.
func NewOverview(
	o Options, own *budget.Book, books func() []*Gateway, managed manage.Books, log *slog.Logger,
) http.Handler {
	g, operators := &Gateway{options: Options{Tokens: o.Tokens}, budget: own}, o.Tokens
	managing := &manager{&Gateway{options: o}, managed, log}
	process := prometheus.NewRegistry()
	process.MustRegister(runtimeCollectors()...)
	process.MustRegister(&queryCollector{process: true}, tokenCollector{operators},
		bookCollector{books})
	// Connections of no book are reported with an empty label book.
	prometheus.WrapRegistererWith(prometheus.Labels{"book": ""}, process).
		MustRegister(budgetCollector{gateway: g, process: true})
	metrics := func(w http.ResponseWriter, r *http.Request) error {
		// The metrics cover all accounts of all books, so a token with a scope gets none.
		if g.credentialOf(r).lookup(operators.current()).accounts.Limited() {
			return scope.Forbid("GET /metrics")
		}
		all := append(gatherBooks(books()), process)
		promhttp.HandlerFor(all, promhttp.HandlerOpts{}).ServeHTTP(w, r)
		return nil
	}
	// A book that has failed must not take the others out of a load balancer.
	ready := func(w http.ResponseWriter, r *http.Request) error {
		want, err := parseReadiness(r.URL.Query())
		if err != nil {
			return err
		}
		reasons := []string{}
		open := slices.DeleteFunc(books(), func(b *Gateway) bool { return b.ledger == nil })
		// The books share one store. If two of them hang, asking the others would only take longer.
		all, cancel := context.WithTimeout(r.Context(), 2*reportWithin)
		defer cancel()
		serves := func(b *Gateway) bool {
			return !(want.writes && health.Of(b.ledger).Copy) && b.checkCurrent(all) == nil
		}
		if len(open) == 0 {
			ctx, cancel := context.WithTimeout(r.Context(), reportWithin)
			defer cancel()
			if err := managed.CheckRoot(ctx); err != nil {
				reasons = append(reasons, err.Error())
			}
		} else if (want.writes || want.reads) && !slices.ContainsFunc(open, serves) {
			reasons = append(reasons, "every open book is a copy, or cannot reach its archive")
		}
		return answerReadiness(w, reasons)
	}
	noBook := func(http.ResponseWriter, *http.Request) error {
		return &problem{
			Status: http.StatusNotFound, Title: "This gateway serves several books",
			Hint: "Begin the path with the name of a book, as in /NAME/ or /NAME/v1/head.",
		}
	}
	// The last two fields of a route are refuse and linked. The last route serves the paths that
	// name no book, and sends a browser its error as a page of the web UI.
	g.serveWithoutLedger(append(managing.routes(), []route{
		{"GET /-/openapi.json", RoleNone, openAPI, nil, false},
		{"GET /livez", RoleNone, g.live, nil, false},
		{"GET /readyz", RoleNone, ready, nil, false},
		{"GET /metrics", RoleRead, metrics, nil, true},
		{"/", RoleNone, noBook, g.pageRefusal(new(explorer.Explorer)), true},
	}...))
	return g
}

// gatherBooks starts to read the metrics of all open books in parallel, since each may take
// reportWithin. Each returned gatherer waits for its book's result.
func gatherBooks(books []*Gateway) (all prometheus.Gatherers) {
	for _, b := range books {
		if b.ledger != nil {
			gather := sync.OnceValues(b.metrics.registry.Gather)
			go func() { _, _ = gather() }()
			all = append(all, prometheus.GathererFunc(gather))
		}
	}
	return all
}

// bookCollector says which books are open.
type bookCollector struct{ books func() []*Gateway }

var bookOpen = prometheus.NewDesc("juno_book_open",
	"1 if the ledger of a book is open; only with --books.", []string{"book"}, nil)

// Describe implements prometheus.Collector.
func (c bookCollector) Describe(to chan<- *prometheus.Desc) { to <- bookOpen }

// Collect implements prometheus.Collector.
func (c bookCollector) Collect(to chan<- prometheus.Metric) {
	for _, b := range c.books() {
		to <- prometheus.MustNewConstMetric(bookOpen, prometheus.GaugeValue, yes(b.ledger != nil),
			b.book)
	}
}
