package serve

import (
	"net"

	"juno/internal/cli"
)

// A port that other machines can reach needs tokens. Those tokens and the payments are encrypted,
// unless the operator has said otherwise.

const (
	lacksTokens = "%s can be reached from other machines, and every node shows the whole ledger: " +
		"say with --tokens who may read it"
	lacksTLS = "%s can be reached from other machines, and tokens would cross the network in " +
		"clear text: add --tls-cert and --tls-key, or "
)

// checkPublicHTTP returns why other machines must not reach the HTTP port at an address, or nil.
func (o *Options) checkPublicHTTP(at net.Addr) error {
	switch {
	case !o.authenticates():
		return cli.Usagef(lacksTokens, at)
	case o.Cert == "" && !o.Plaintext && len(o.Trust.Proxies) == 0:
		return cli.Usagef(lacksTLS+"--trusted-proxy with the address of a proxy that has TLS, or "+
			"--plaintext on a private network", at)
	}
	return nil
}

// checkPublicPostgres is checkPublicHTTP for the PostgreSQL port. A trusted proxy does not count,
// because the clients of this port do not pass through it.
func (o *Options) checkPublicPostgres(at net.Addr) error {
	switch {
	case !o.authenticates():
		return cli.Usagef("--pg "+lacksTokens, at)
	case o.Cert == "" && !o.Plaintext:
		return cli.Usagef("--pg "+lacksTLS+"--plaintext on a private network", at)
	}
	return nil
}
