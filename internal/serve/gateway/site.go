package gateway

import (
	"net/http"
	"strings"
)

// checkSite refuses cross-site requests. A browser sends them from inside the network, where no
// token may be required. The page that triggers one cannot read the response, but it sees whether
// there was an error, and how long it took. With a statement of its own choice, the page so learns
// one bit of the ledger each time. Another port of the same machine counts as another site.
//
// Two kinds of cross-site GET and HEAD are allowed: following a link to a route that is marked
// linked, and a route that needs no token, which reveals no account or payment.
func checkSite(r *http.Request, to *route) error {
	if unsafeRequests.Check(r) == nil {
		if !fromOtherSite(r) {
			return nil
		}
		if reads := r.Method == http.MethodGet || r.Method == http.MethodHead; reads &&
			(to.role == RoleNone || to.linked && followsLink(r)) {
			return nil
		}
	}
	return errOtherSite
}

var errOtherSite = &problem{
	Status: http.StatusForbidden, Title: "This was asked for by a page of another site",
	Hint: "Copy the address into a new tab.",
}

func fromOtherSite(r *http.Request) bool {
	switch r.Header.Get("Sec-Fetch-Site") {
	case "", "none", "same-origin": // no browser, its address bar, a page of the gateway
		return false
	}
	return true
}

// unsafeRequests also recognizes cross-site requests that change something by their Origin header,
// which older browsers send.
var unsafeRequests = http.NewCrossOriginProtection()

// followsLink reports whether the request is a navigation of a whole tab, and not a frame, an
// embedded resource or a prefetch.
func followsLink(r *http.Request) bool {
	return r.Header.Get("Sec-Fetch-Mode") == "navigate" &&
		r.Header.Get("Sec-Fetch-Dest") == "document" &&
		!strings.Contains(r.Header.Get("Sec-Purpose"), "prefetch")
}
