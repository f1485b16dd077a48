package gateway

import (
	"bytes"
	"crypto/sha256"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"juno/internal/access/caller"
	"juno/internal/command/manage"
)

// manager serves the routes below /-/books, with which a managing token creates books and their
// tokens. No book can have the name "-".
type manager struct {
	// admitter has only the tokens and the host names by which a request is admitted.
	admitter *Gateway
	books    manage.Books
	log      *slog.Logger
}

// managingCall is one request to a manager, such as PUT /-/books/acme.
type managingCall struct {
	*http.Request
	book, token string
	// fields are the attributes that a handler adds to the call's line in the log.
	fields []any
}

// routes returns the routes of the manager. They name no role, because logged checks the token.
func (m *manager) routes() []route {
	const book, token = "/-/books/{book}", "/-/books/{book}/tokens/{token}"
	return []route{
		{pattern: "GET /-/books", serve: m.logged(m.list)},
		{pattern: "PUT " + book, serve: m.logged(m.create)},
		{pattern: "GET " + book + "/tokens", serve: m.logged(m.listTokens)},
		{pattern: "PUT " + token, serve: m.logged(m.putToken)},
		{pattern: "DELETE " + token, serve: m.logged(m.revokeToken)},
		{pattern: "/-/", serve: m.logged(refuseManagingRoute)},
	}
}

// logged returns a handler that admits only managing tokens, and sends the result of serve as JSON.
// It logs every call of a known token, including the refused ones.
func (m *manager) logged(
	serve func(*managingCall) (any, error),
) func(http.ResponseWriter, *http.Request) error {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := m.admitter.receive(w, r, &route{role: RoleRead}); err != nil {
			return err
		}
		given := m.admitter.credentialOf(r)
		found := given.lookup(m.admitter.options.Tokens.current())
		call := &managingCall{Request: r, book: r.PathValue("book"), token: r.PathValue("token")}
		var result any
		err := error(errNotManager)
		// A browser attaches a cookie to the requests that any page triggers.
		if found.manager && given.session == nil {
			result, err = serve(call)
		}
		status := http.StatusOK
		if err != nil {
			refusal := managingProblem(err)
			status, err = refusal.Status, refusal
			call.fields = append(call.fields, "why", caller.Clip(refusal.Title))
		}
		who := given.caller(r, found.name)
		m.log.Info("manage", append([]any{
			"event", "manage", "token", who.Token, "address", who.Address, "method", r.Method,
			"path", caller.Clip(who.Mask(r.URL.Path)), "status", status,
		}, call.fields...)...)
		if err != nil {
			return err
		}
		return answerJSON(w, status, result)
	}
}

var errNotManager = &problem{
	Status: http.StatusForbidden, Title: "This needs a token that may manage books",
	Hint: "juno token NAME read --manage makes one, for the gateway's file --tokens.",
}

// managingProblem returns the response for the error of a managing call.
func managingProblem(err error) *problem {
	failure, ok := errors.AsType[*manage.Error](err)
	if !ok {
		return problemOf(err)
	}
	p := map[manage.Kind]problem{
		manage.Invalid:  {Status: http.StatusBadRequest},
		manage.NoBook:   {Status: http.StatusNotFound},
		manage.NoToken:  {Status: http.StatusNotFound, Reason: reasonNoToken},
		manage.Conflict: {Status: http.StatusConflict},
		manage.Unavailable: {
			Status: http.StatusServiceUnavailable, Hint: "Nothing was changed.", after: time.Second,
		},
		manage.Unknown: {
			Status: http.StatusGatewayTimeout, Hint: "Repeat the call.", after: time.Second,
		},
	}[failure.Kind]
	p.Title = failure.Message
	return &p
}

func refuseManagingRoute(*managingCall) (any, error) {
	return nil, &problem{
		Status: http.StatusNotFound, Title: "There is no such route",
		Hint: "The routes are GET /-/books, PUT /-/books/BOOK, GET /-/books/BOOK/tokens, and " +
			"PUT or DELETE /-/books/BOOK/tokens/NAME. Only a shell closes or deletes a book.",
	}
}

func (m *manager) list(c *managingCall) (any, error) {
	if err := c.read(&struct{}{}); err != nil {
		return nil, err
	}
	all, err := m.books.List(c.Context())
	return map[string]any{"books": append([]manage.Status{}, all...)}, err
}

func (m *manager) create(c *managingCall) (any, error) {
	if err := c.read(&struct{}{}); err != nil {
		return nil, err
	}
	ledger, err := m.books.Create(c.Context(), c.book)
	return map[string]string{"book": c.book, "ledger": ledger.String()}, err
}

func (m *manager) listTokens(c *managingCall) (any, error) {
	if err := c.read(&struct{}{}); err != nil {
		return nil, err
	}
	all, err := m.books.Tokens(c.Context(), c.book)
	return map[string]any{"tokens": all}, err
}

// Describe returns the names and rights of the tokens, in the order of their names. It includes
// those that have expired.
func (t *Tokens) Describe() []manage.Token {
	all := []manage.Token{}
	for _, one := range t.current() {
		described := manage.Token{
			Name: one.name, Role: roleNames[one.role], Accounts: one.accounts.Prefixes(),
			Client: one.accounts.Client(), Monitor: one.monitor, Manage: one.manager,
		}
		if !one.until.IsZero() {
			described.Until = one.until.UTC().Format(time.RFC3339Nano)
		}
		all = append(all, described)
	}
	slices.SortStableFunc(all,
		func(a, b manage.Token) int { return strings.Compare(a.Name, b.Name) })
	return all
}

func (m *manager) putToken(c *managingCall) (any, error) {
	var body struct {
		Role     string   `json:"role"`
		Secret   string   `json:"secret"`
		Accounts []string `json:"accounts"`
		Client   string   `json:"client"`
		Until    string   `json:"until"`
	}
	if err := c.read(&body); err != nil {
		return nil, err
	}
	c.fields = []any{
		"role", caller.Clip(body.Role), "accounts", caller.Clip(strings.Join(body.Accounts, ",")),
		"client", caller.Clip(body.Client), "until", caller.Clip(body.Until),
	}
	if find(m.admitter.options.Tokens.current(), sha256.Sum256([]byte(body.Secret))).name != "" {
		return nil, bad("secret: it belongs to a token of the gateway, which may read no book",
			"Generate a new secret for each token.")
	}
	err := m.books.PutToken(c.Context(), c.book, manage.Token{
		Name: c.token, Role: body.Role, Accounts: body.Accounts, Client: body.Client,
		Until: body.Until,
	}, body.Secret)
	return map[string]string{"book": c.book, "token": c.token}, err
}

func (m *manager) revokeToken(c *managingCall) (any, error) {
	if err := c.read(&struct{}{}); err != nil {
		return nil, err
	}
	err := m.books.RevokeToken(c.Context(), c.book, c.token)
	return map[string]string{"book": c.book, "token": c.token}, err
}

// read decodes the body of a call, which may be absent. It refuses parameters, and fields that are
// unknown, repeated, null or empty, because a token would get more rights if one were ignored.
func (c *managingCall) read(body any) error {
	if c.URL.RawQuery != "" {
		return bad("The routes below /-/books take no parameters", "")
	}
	text, err := io.ReadAll(c.Body)
	if err != nil {
		return unreadable(err)
	} else if len(bytes.TrimSpace(text)) == 0 {
		return nil
	}
	var fields map[string]jsontext.Value
	if json.Unmarshal(text, &fields) != nil || fields == nil {
		// The decoder's message could quote the secret.
		return bad("The body is to be a JSON object, with each field at most once", "")
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if value := string(fields[name]); value == "null" || value == `""` {
			return bad(clip(name)+": it is "+value, "Give a value, or leave the field out.")
		}
	}
	err = json.Unmarshal(text, body, json.RejectUnknownMembers(true))
	if wrong, ok := errors.AsType[*json.SemanticError](err); ok {
		return bad("The field "+clip(strings.TrimPrefix(string(wrong.JSONPointer), "/"))+
			" is unknown, or has the wrong type", "A token has the texts role, secret, client and "+
			"until, and the list accounts. The other calls have no fields.")
	}
	return err
}
