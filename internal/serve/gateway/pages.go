package gateway

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"juno"
	"juno/internal/access/proxy"
	"juno/internal/serve/explorer"
)

// These hints are written for programs. pageRefusal recognizes them, and shows a browser something
// else.
const (
	apiHint   = "GET /openapi.json describes what there is."
	tokenHint = "Authorization: Bearer TOKEN"
	localHint = "Ask another node, or add read=local to accept a result that may be stale."
)

// pages returns the routes of the web UI. They are admitted and limited as the API is, but show
// their errors as pages.
func (g *Gateway) pages() []route {
	signs := ""
	if g.options.Sign != nil {
		signs = g.options.Sign.Name()
	}
	// Without a ledger, the zero Explorer still serves static files and bare error pages.
	site := new(explorer.Explorer)
	if g.ledger != nil {
		site = explorer.New(limited{g}, signs)
		site.Packed = g.options.Packed
	}
	refusePage := g.pageRefusal(site)
	recheck := func(w http.ResponseWriter, r *http.Request) error {
		logRead(r, juno.Query{}) // route leaves a POST to its handler
		return site.Recheck(w, r)
	}
	// The last field says whether a browser may follow a link from another site to the route.
	all := []route{
		{"POST /token", RoleNone, g.signIn, refusePage, false},
		{"POST /sign-out", RoleNone, g.signOut, refusePage, false},
		{"POST /verify", RoleRead, recheck, refusePage, false},
		{"/", RoleNone, g.nothing, refusePage, true},
	}
	for _, path := range explorer.Patterns() {
		role := RoleRead
		if strings.HasPrefix(path, explorer.StaticPath) {
			role = RoleNone // how a page looks is no secret
		}
		// A link from another site may lead to any page but /sql, which would run a statement of
		// that site's choice; see checkSite.
		all = append(all, route{"GET " + path, role, site.Serve, refusePage, path != "/sql"})
	}
	return all
}

// pageRefusal returns a function that shows a problem to a browser as a page, and to any other
// caller as JSON.
func (g *Gateway) pageRefusal(
	site *explorer.Explorer,
) func(http.ResponseWriter, *http.Request, *problem) {
	return func(w http.ResponseWriter, r *http.Request, p *problem) {
		if !strings.Contains(r.Header.Get("Accept"), "text/html") {
			refuse(w, p)
			return
		}
		shown := explorer.Problem{
			// A bare page shows nothing about the ledger.
			Status: p.Status, Title: p.Title, Hint: p.Hint, Bare: g.ledger == nil || !g.mayRead(r),
		}
		switch {
		case p.Hint == apiHint:
			shown.Hint = "Check the address."
		case p.Hint == tokenHint: // the reader has made no mistake yet
			shown.Title = ""
		case p == errUnavailable, p.Hint == localHint:
			shown.Hint = "Try again in a minute. If it lasts, tell the ledger's administrator."
		}
		// On a stale node the missing thing may exist elsewhere, so the page includes the warning.
		if stale := w.Header().Get(warningHeader); stale != "" && p.Status == http.StatusNotFound {
			shown.Title += "; " + stale
		}
		values := r.URL.Query()
		_, several := g.ledger.(Cluster)
		late := p.Status == http.StatusGatewayTimeout
		if late {
			shown.Title = "The page took too long to load"
		}
		// If the cluster is slow or unavailable, offer a link that reads the page from one node.
		unconfirmed := several && (late || p.Status == http.StatusServiceUnavailable)
		if p.Hint == localHint || unconfirmed && !values.Has("read") {
			values.Set("read", string(ReadLocal))
			shown.OneNode = r.URL.Path + "?" + values.Encode()
		}
		// A browser withholds the cookie when it follows a link from another site. The error page
		// then offers its own link to the page, with which the request may succeed.
		denied := p == errOtherSite || p.Status == http.StatusUnauthorized
		site.Refuse(proxy.ErrorPage{
			ResponseWriter: w, Request: r, Page: requestedPage(r),
			Linked: denied && r.Method == http.MethodGet && fromOtherSite(r),
		}, shown)
	}
}

// nothing answers 404 for a path that matches no other route.
func (g *Gateway) nothing(_ http.ResponseWriter, r *http.Request) error {
	p := &problem{
		Status: http.StatusNotFound, Title: "There is nothing at " + clip(r.URL.Path),
		Hint: apiHint,
	}
	// In a process with several books, the first segment of the path is taken for the book. So
	// /v1/head asks for a book named v1, at which the caller's token is not valid. The hint
	// explains that mistake.
	if book := proxy.OriginOf(r).Book; book != "" && !g.mayRead(r) {
		p.Title += " in the book " + clip(book)
		p.Hint = "This gateway serves several books, so a path begins with the name of a book, " +
			"as in /NAME/journal or /NAME/v1/head."
	}
	return p
}

// limited is the ledger as the web UI sees it. Its statements count against Options.QueriesMax.
type limited struct{ *Gateway }

// Genesis implements explorer.Ledger.
func (l limited) Genesis() *juno.Genesis { return l.ledger.Genesis() }

// Epochs implements explorer.Ledger.
func (l limited) Epochs(from uint32) ([]juno.EpochChange, error) { return l.ledger.Epochs(from) }

// Head implements explorer.Ledger.
func (l limited) Head() juno.Head { return l.ledger.Head() }

// Report implements explorer.Ledger.
func (l limited) Report(ctx context.Context) (*juno.NodeReport, error) {
	return l.ledger.Report(ctx)
}

// Query implements explorer.Ledger. A query of data that differs from node to node cannot be read
// by quorum, so it is repeated on one node.
func (l limited) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	rows, err := l.query(ctx, l.readIn(ctx), q)
	if cluster, several := l.ledger.(Cluster); several && errors.Is(err, juno.ErrLocal) {
		return l.query(ctx, cluster.Reading(ReadLocal), q)
	}
	return rows, err
}
