package gateway

import (
	"net/http"
	"slices"
	"time"
)

var errUnavailable = &problem{
	Status: http.StatusServiceUnavailable, Title: "The ledger is not open", after: time.Second,
	Hint: "Nothing was sent. The gateway's log says why, and it keeps trying to open the ledger.",
}

// NewBook is New for a book with the given name, which is empty if the process serves only
// one ledger. With a nil ledger, the gateway answers 503 to the admitted requests that need a
// ledger.
func NewBook(name string, ledger Ledger, o Options) *Gateway {
	if ledger != nil {
		return newGateway(name, ledger, o)
	}
	g := &Gateway{book: name, options: o}
	routes := slices.Concat(g.routes(), g.pages())
	// Every route that needs a token, and the readiness probe, answers errUnavailable. The probe is
	// admitted as a read here.
	for i := range routes {
		if r := &routes[i]; r.role != RoleNone || r.pattern == "GET /readyz" {
			r.role = max(r.role, RoleRead)
			r.serve = func(http.ResponseWriter, *http.Request) error { return errUnavailable }
		}
	}
	g.serveWithoutLedger(routes)
	return g
}

// serveWithoutLedger sets the gateway's handler to serve routes with only the checks of receive. It
// skips the other steps of Gateway.route, some of which need a ledger.
func (g *Gateway) serveWithoutLedger(routes []route) {
	mux := http.NewServeMux()
	for _, r := range routes {
		mux.HandleFunc(r.pattern, func(w http.ResponseWriter, request *http.Request) {
			err := g.receive(w, request, &r)
			if err == nil {
				err = r.serve(w, request)
			}
			if err != nil {
				r.fail(w, request, err)
			}
		})
	}
	g.handler = mux
}

// KnowsToken reports whether the gateway's tokens have a line for the sender of a request.
func (g *Gateway) KnowsToken(r *http.Request) bool {
	given := g.credentialOf(r)
	if r.Method == http.MethodPost && r.URL.Path == "/token" {
		r.Body = http.MaxBytesReader(nil, r.Body, formBytesMax)
		_ = r.ParseForm() // a form that cannot be read has no token
		given = formCredential(r)
	}
	return given.lookup(g.options.Tokens.current()).name != ""
}
