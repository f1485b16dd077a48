package gateway

import (
	"crypto/sha256"
	"net/http"
	"strings"
	"time"

	"juno/internal/access/caller"
	"juno/internal/access/proxy"
)

// credential is what selects a line of the token file, which gives each token a name, a role and
// possibly a scope. It is a token's secret, a session of the web UI, or the name of a user, such
// as ann@example.com, whom a trusted proxy has authenticated. The zero value represents an
// anonymous request.
type credential struct {
	user    string
	secret  string // the token, or the id of the session
	session *session
}

// credentialOf prefers the proxy's user, because such a proxy may forward its own bearer token.
func (g *Gateway) credentialOf(r *http.Request) credential {
	if user := proxy.OriginOf(r).User; user != "" {
		return credential{user: user}
	}
	scheme, secret, found := strings.Cut(r.Header.Get("Authorization"), " ")
	if found && strings.EqualFold(scheme, "Bearer") {
		return credential{secret: secret}
	}
	return g.signedIn(r)
}

// signedIn returns the credential of a request's cookie. The cookie of a session that has ended
// counts as none.
func (g *Gateway) signedIn(r *http.Request) credential {
	if cookie, err := r.Cookie(g.cookieName()); err == nil {
		if s := g.options.Tokens.session(cookie.Value); s != nil {
			return credential{secret: cookie.Value, session: s}
		}
	}
	return credential{}
}

// lookup returns the credential's line, or one that allows nothing. The line of an expired secret
// keeps its name, so that the refusal can say that it has expired.
func (c credential) lookup(all []token) token {
	switch {
	case c == credential{}:
		return token{}
	case c.user != "":
		return findUser(all, c.user)
	}
	var found token
	if c.session == nil {
		found = find(all, sha256.Sum256([]byte(c.secret)))
	} else {
		// A session may only read, because a browser attaches its cookie to requests that a page
		// triggers.
		found = find(all, c.session.token)
		found.role = min(found.role, RoleRead)
	}
	if found.expired() {
		found.role = RoleNone
	}
	return found
}

// findUser returns the line of a name. A name has two lines while its token is rotated; if their
// rights differ, the user gets neither.
func findUser(all []token, name string) (found token) {
	for _, one := range all {
		if one.name != name || one.expired() {
			continue
		}
		if found.name != "" && !found.sameRights(one) {
			return token{}
		}
		found = one
	}
	return found
}

// caller returns the sender of a request. The name comes from its line in the token file, if any.
func (c credential) caller(r *http.Request, name string) *caller.Caller {
	return &caller.Caller{
		Token: name, Port: "http", Address: proxy.OriginOf(r).Address,
		Cookie: c.session != nil, Secret: c.secret, Log: caller.LogOf(r.Context()),
	}
}

// reject logs and refuses a credential whose lookup has found nothing, or an expired line.
func (c credential) reject(r *http.Request, found token) *problem {
	if found.expired() {
		c.caller(r, found.name).LogFailedLogin("expired token")
		return &problem{
			Status: http.StatusUnauthorized,
			Title:  "The token expired at " + found.until.Format(time.RFC3339),
		}
	}
	// The caller for the log is built without the wrong secret. The log masks a caller's secret
	// wherever it occurs, and masking a short one in "unknown token" would reveal it.
	who := credential{}.caller(r, c.user)
	if c.user != "" {
		who.LogFailedLogin("unknown user")
		return &problem{
			Status: http.StatusForbidden,
			Title:  "The gateway does not know the user " + clip(c.user),
			Hint:   "Its token file needs exactly one line with this name that has not expired.",
		}
	}
	if c != (credential{}) {
		who.LogFailedLogin("unknown token")
	}
	return &problem{
		Status: http.StatusUnauthorized, Title: "This needs a token that the gateway knows",
		Hint: tokenHint,
	}
}
