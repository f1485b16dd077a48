package gateway

import (
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"juno/internal/access/caller"
	"juno/internal/access/proxy"
)

// admitWithoutTokens returns a problem unless a request comes straight from a program of the
// gateway's own user or of root.
func admitWithoutTokens(r *http.Request) error {
	if err := caller.CheckUser(caller.ConnFrom(r.Context())); err != nil {
		return &problem{Status: http.StatusForbidden, Title: err.Error(), Hint: caller.TokensHint}
	}
	// A proxy that runs as one of those users would lend its right to all of its clients.
	if proxy.IsForwarded(r) {
		return &problem{
			Status: http.StatusForbidden, Hint: caller.TokensHint,
			Title: "A gateway without tokens serves no request that a proxy has forwarded",
		}
	}
	if host := hostOf(r); !isLoopbackName(host) {
		return &problem{
			Status: http.StatusMisdirectedRequest,
			Title:  "A gateway without tokens is not called " + clip(host),
			Hint:   "Use localhost, 127.0.0.1 or [::1], or start the gateway with --tokens.",
		}
	}
	return nil
}

// isLoopbackName reports whether browsers treat a host as this machine. Other names can reach it
// too, but another site's page could then read the ledger. A page can make its own name point here,
// which is called DNS rebinding. And to addresses such as 0.0.0.0 and ::ffff:127.0.0.1, a browser
// does not send the headers by which checkSite recognizes another site.
func isLoopbackName(host string) bool {
	address, err := netip.ParseAddr(host)
	return strings.EqualFold(host, "localhost") ||
		err == nil && address.IsLoopback() && !address.Is4In6()
}

// checkHost refuses a DNS name that Options.Hosts lacks, if that list is given.
func (g *Gateway) checkHost(r *http.Request) error {
	host := hostOf(r)
	isHost := func(name string) bool { return strings.EqualFold(name, host) }
	if len(g.options.Hosts) == 0 || net.ParseIP(host) != nil || isHost("localhost") ||
		slices.ContainsFunc(g.options.Hosts, isHost) {
		return nil
	}
	return &problem{
		Status: http.StatusMisdirectedRequest, Title: "This gateway is not called " + clip(host),
		Hint: "Use its address, or add that name to its flag --host.",
	}
}

// hostOf returns the host that a request names, without a port and brackets.
func hostOf(r *http.Request) string {
	host, _, err := net.SplitHostPort(r.Host)
	if err != nil {
		host = r.Host
	}
	return strings.Trim(host, "[]")
}
