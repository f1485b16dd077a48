package proxy

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strings"
)

// Trust lists the proxies whose headers are accepted: for example the proxies in 10.0.0.0/24, which
// name the user in X-User. The zero value trusts nobody.
type Trust struct {
	Proxies    Networks
	UserHeader Header // empty: proxies do not name users
}

type trustKey struct{}

// With returns a context whose requests are resolved under t.
func With(ctx context.Context, t Trust) context.Context {
	return context.WithValue(ctx, trustKey{}, t)
}

// Networks are ranges of IP addresses, written as in 127.0.0.1,10.0.0.0/24.
type Networks []netip.Prefix

// Set implements flag.Value. It adds to the list.
func (n *Networks) Set(list string) error {
	for text := range strings.SplitSeq(list, ",") {
		network, err := parseNetwork(strings.TrimSpace(text))
		if err != nil {
			return fmt.Errorf("%.60q is not an IP address or a network such as 10.0.0.0/24", text)
		}
		*n = append(*n, network)
	}
	return nil
}

func parseNetwork(text string) (netip.Prefix, error) {
	address, err := netip.ParseAddr(text)
	if err != nil {
		return netip.ParsePrefix(text)
	}
	address = address.Unmap()
	return address.Prefix(address.BitLen())
}

// String implements flag.Value.
func (n Networks) String() string {
	texts := make([]string, len(n))
	for i, network := range n {
		texts[i] = network.String()
	}
	return strings.Join(texts, ",")
}

func (n Networks) contain(address netip.Addr) bool {
	return slices.ContainsFunc(n, func(p netip.Prefix) bool { return p.Contains(address) })
}

// Header is the name of the header that names a user, such as X-User.
type Header string

// Set implements flag.Value. A user's name is logged, so the headers of secrets are refused.
func (h *Header) Set(name string) error {
	if !regexp.MustCompile(`^[\w-]+$`).MatchString(name) {
		return errors.New("want the name of a header, such as X-User")
	}
	if strings.EqualFold(name, "Authorization") || strings.EqualFold(name, "Cookie") {
		return errors.New("that header carries tokens: want one with only the user's name")
	}
	*h = Header(name)
	return nil
}

// String implements flag.Value.
func (h Header) String() string { return string(h) }
