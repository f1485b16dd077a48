package server

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"juno"
)

// resolver returns the IP addresses of a host name.
type resolver func(ctx context.Context, host string) ([]netip.Addr, error)

func resolveHost(ctx context.Context, host string) ([]netip.Addr, error) {
	return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
}

// warnOfLoopback warns if the node's host name has made it listen where its peers cannot connect.
// Debian and Ubuntu map a machine's own name to 127.0.1.1, so the node looks healthy to its owner.
func (s *Server) warnOfLoopback(ctx context.Context) {
	if s.net.Listen != "" {
		// The operator has chosen the address, perhaps for a tunnel or a proxy.
		return
	}
	members := s.Ledger.Membership()
	var others []string
	for _, m := range slices.Concat(members.Voters, members.Observers) {
		if m.ID != s.Ledger.NodeID() {
			others = append(others, outgoing{s.net}.Address(m.ID))
		}
	}
	own := outgoing{s.net}.Address(s.Ledger.NodeID())
	if err := checkLoopback(ctx, resolveHost, s.Ledger.NodeID(), own, others); ctx.Err() == nil {
		s.complain(err)
	}
}

// checkLoopback returns an error if the node's address is a name of the loopback interface, and the
// address of another member is not.
func checkLoopback(
	ctx context.Context, resolve resolver, id juno.NodeID, own string, others []string,
) error {
	host, port, _ := net.SplitHostPort(own)
	// An address that is given as an IP number was chosen deliberately, so only names are checked.
	if _, err := netip.ParseAddr(host); err == nil || !isLoopback(ctx, resolve, own) {
		return nil
	}
	for _, other := range others {
		if other != "" && !isLoopback(ctx, resolve, other) {
			return fmt.Errorf("%s is a loopback address on this machine, so %s listens only "+
				"there, and the member at %s cannot reach it: start the node with "+
				"--listen 0.0.0.0:%s", host, id, other, port)
		}
	}
	return nil
}

// isLoopback reports whether the host of an address has only loopback addresses. A name that cannot
// be resolved is taken for the name of another machine.
func isLoopback(ctx context.Context, resolve resolver, address string) bool {
	host, _, _ := net.SplitHostPort(address)
	if ip, err := netip.ParseAddr(host); err == nil {
		return ip.IsLoopback()
	}
	all, err := resolve(ctx, host)
	return err == nil && !slices.ContainsFunc(all, func(ip netip.Addr) bool {
		return !ip.IsLoopback()
	})
}
