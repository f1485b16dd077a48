package serve

import (
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"juno/internal/access/proxy"
	"juno/internal/admin/bookroot"
	"juno/internal/serve/gateway"
	"juno/internal/serve/postgres"
)

// router passes a request for /north/v1/head to the book north, as a request for /v1/head. It uses
// the name only as the key of a map, and never as a path in the file system.
type router struct {
	books *bookSet
	// overview answers /livez, /readyz and /metrics of the process, and every path that does not
	// begin with a valid name of a book, such as /-/books.
	overview http.Handler
	// unknown admits nobody. It answers for a name that is no book, and for a book that does not
	// know the caller's token, so that the two cannot be told apart.
	unknown http.Handler
}

// styleFile matches the style sheets, scripts and images of the web UI. It takes no route away from
// a book that is named static, because no route of a book has a path such as /app.css.
var styleFile = regexp.MustCompile(`^/static/[a-z.]+\.(css|js|svg)$`)

// prepareRoutes makes the server's own book hand its callers to the others, and returns the handler
// of the HTTP port.
func (s *Server) prepareRoutes() http.Handler {
	if s.options.Postgres != "" {
		s.sessions = s.newSessions(s.access.postgresTLS())
		s.sessions.Route(func(yield func(string, *postgres.Server) bool) {
			for name, b := range *s.books.served.Load() {
				if !yield(name, b.sessions) {
					return
				}
			}
		})
	}
	// This token file is never loaded, so it admits nobody.
	nobody := newTokenFile(s.options)
	operators := nobody
	if s.access.tokens != nil {
		operators = s.access.tokens
	}
	o := gateway.Options{Tokens: operators.tokens}
	if s.options.Hosts != "" {
		o.Hosts = strings.Split(s.options.Hosts, ",")
	}
	overview := gateway.NewOverview(o, s.budget, s.books.gateways, s.books, s.options.Log)
	return router{s.books, s.drain.guard(overview), s.drain.guard(s.newGateway(nobody))}
}

// gateways returns the HTTP handlers of the books that are served, for their metrics.
func (s *bookSet) gateways() (all []*gateway.Gateway) {
	for _, b := range *s.served.Load() {
		all = append(all, b.gateway)
	}
	return all
}

// ServeHTTP implements http.Handler.
func (t router) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// below says that a slash follows the first segment, as in /north/ but not in /north.
	segment, rest, below := strings.Cut(strings.TrimPrefix(r.URL.EscapedPath(), "/"), "/")
	name, _ := url.PathUnescape(segment) // EscapedPath is valid
	resolved, err := proxy.Resolve(r)
	// own says that the path is a route of the process. A book may still have such a name, because
	// its paths have a further slash.
	own := !below && slices.Contains([]string{"livez", "readyz", "metrics"}, name)
	if err != nil || own || !bookroot.IsName(name) {
		t.overview.ServeHTTP(w, r) // it also reports the error of Resolve
		return
	}
	// The overview's page, which asks for the name of a book, needs these files. The handler
	// unknown serves them without a token.
	if styleFile.MatchString(r.URL.Path) {
		t.unknown.ServeHTTP(w, resolved)
		return
	}
	r = proxy.Below(resolved, name)
	// Redirect /north to /north/, which is the book's home page.
	if !below {
		home := url.URL{Path: "/", RawQuery: r.URL.RawQuery}
		http.Redirect(w, r, proxy.OriginOf(r).Prefix+home.String(), http.StatusTemporaryRedirect)
		return
	}
	// The book sees the path without its name.
	within := *r.URL
	within.Path, within.RawPath = strings.TrimPrefix(r.URL.Path, "/"+name), "/"+rest
	r.URL = &within
	b := (*t.books.served.Load())[name]
	if b == nil {
		t.unknown.ServeHTTP(w, r)
		return
	}
	r = r.WithContext(b.context(r.Context()))
	if !b.gateway.KnowsToken(r) {
		t.unknown.ServeHTTP(w, r)
		return
	}
	b.serveHTTP(w, r)
}
