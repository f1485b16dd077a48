package gateway

import (
	"net/http"
	"strings"
)

// checkSite refuses what a page of another site makes a browser ask for. The browser sends it from
// inside the network, where no token may be wanted. Such a page cannot read the answer, but it sees
// whether there was an error, and how long it took: with a statement of its own choice that is one
// bit of the ledger each time. A port of the same machine is another site here, too.
//
// A reader may follow a link from there to a page. What needs no token tells nothing.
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

// unsafeRequests knows requests that change something by their Origin, too, which older browsers
// send.
var unsafeRequests = http.NewCrossOriginProtection()

// followsLink reports whether the answer is to be shown in a tab of its own, now.
func followsLink(r *http.Request) bool {
	return r.Header.Get("Sec-Fetch-Mode") == "navigate" &&
		r.Header.Get("Sec-Fetch-Dest") == "document" &&
		!strings.Contains(r.Header.Get("Sec-Purpose"), "prefetch")
}
