package gateway

import (
	"net/http"
	"net/url"
	"path"
	"strings"

	"juno/internal/access/proxy"
)

// signIn is POST /token. A browser cannot put a token into a header by itself, so it gets the
// cookie of a session.
func (g *Gateway) signIn(w http.ResponseWriter, r *http.Request) error {
	if err := r.ParseForm(); err != nil {
		return bad("The form cannot be read", "")
	}
	given := formCredential(r)
	// A gateway without tokens has nothing to check.
	if tokens := g.options.Tokens; tokens != nil {
		found := given.lookup(tokens.current())
		if found.role == RoleNone {
			p := given.reject(r, found)
			if !found.expired() {
				p.Title, p.Hint = "The gateway does not know this token", ""
			}
			return p
		}
		given.caller(r, found.name).LogLogin()
		tokens.endSession(g.signedIn(r).session) // the new cookie replaces its cookie
		http.SetCookie(w, g.cookie(r, tokens.beginSession(found.hash)))
	}
	http.Redirect(w, r, proxy.OriginOf(r).Prefix+requestedPage(r), http.StatusSeeOther)
	return nil
}

func formCredential(r *http.Request) credential {
	return credential{secret: strings.TrimSpace(r.PostForm.Get("token"))}
}

// signOut is POST /sign-out.
func (g *Gateway) signOut(w http.ResponseWriter, r *http.Request) error {
	g.options.Tokens.endSession(g.signedIn(r).session)
	expired := g.cookie(r, "")
	expired.MaxAge = -1
	http.SetCookie(w, expired)
	http.Redirect(w, r, proxy.OriginOf(r).Prefix+"/", http.StatusSeeOther)
	return nil
}

// cookie returns the sign-in cookie, whose value is the id of a session.
func (g *Gateway) cookie(r *http.Request, id string) *http.Cookie {
	origin := proxy.OriginOf(r)
	return &http.Cookie{
		Name: g.cookieName(), Value: id, Path: origin.Prefix + "/", HttpOnly: true,
		Secure: origin.Secure, SameSite: http.SameSiteStrictMode,
	}
}

// cookieName returns the name of the sign-in cookie. It differs from ledger to ledger, because a
// browser shares its cookies among all ports of a host. A book's cookie is named after the book,
// since the ledger's id is not known while the ledger is not open.
func (g *Gateway) cookieName() string {
	if g.book != "" || g.ledger == nil {
		return "juno-book-" + g.book
	}
	return "juno-" + g.id[:8]
}

// requestedPage returns the path and parameters that a reader has asked for, without the prefix.
// For a POST, such as the sign-in form, they are in the field next. Whatever that field contains,
// the result is a path within the gateway, so it cannot redirect to another site.
func requestedPage(r *http.Request) string {
	page := r.URL
	if r.Method == http.MethodPost {
		var err error
		if page, err = url.Parse(r.PostForm.Get("next")); err != nil || page.Host != "" {
			return "/"
		}
	}
	return (&url.URL{Path: path.Clean("/" + page.Path), RawQuery: page.RawQuery}).String()
}
