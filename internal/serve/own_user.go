package serve

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"net"
	"os"

	"juno/internal/access/caller"
	"juno/internal/cli"
	"juno/internal/sys/peer"
	"juno/internal/sys/rawconn"
)

// Without tokens, the ports serve only the user of this process and root, who could read the
// ledger's files and keys anyway.

// generatedName is the name of the token that Options.GenerateToken allows.
const generatedName = "owner"

var errOtherUser = errors.New("a gateway without tokens serves only its own system user and root")

var _ caller.UserChecker = (*connection)(nil)

// CheckUser implements caller.UserChecker.
func (c *connection) CheckUser() error {
	if !c.of.ownUserOnly || c.ownUser.Load() {
		return nil
	}
	user, err := peer.User(rawconn.Unwrap(c.Conn))
	if err != nil {
		return fmt.Errorf("%w, and cannot tell who has connected: %w", errOtherUser, err)
	}
	if user != 0 && user != os.Geteuid() {
		return errOtherUser
	}
	c.ownUser.Store(true)
	return nil
}

// checksUsers reports whether the connections of a listener need CheckUser. A listener in the
// memory of a test (package network) has no callers but this process.
func (s *Server) checksUsers(socket net.Listener) bool {
	_, isSocket := socket.(*net.TCPListener)
	return isSocket && s.access.tokens == nil && !s.options.books
}

// prepareWithoutTokens makes sure that ports without a token file are closed to other users. If the
// system cannot tell who has connected, it generates a token or fails.
func (a *access) prepareWithoutTokens() error {
	o := a.options
	if o.Hosts != "" || len(o.Trust.Proxies) > 0 {
		return cli.Usagef("--host and --trusted-proxy need --tokens: without tokens, a gateway " +
			"serves only its own system user and root, under the names of loopback")
	}
	err := o.checkSystem()
	if err == nil {
		return nil
	}
	if !o.GenerateToken {
		return cli.Usagef("every user of this machine could use the gateway (%v): create a token "+
			"with juno token NAME admin >> FILE, and add --tokens FILE", err)
	}
	a.generated, a.tokens = rand.Text(), newTokenFile(o)
	line := fmt.Appendf(nil, "%s %x %s admin\n", generatedName, sha256.Sum256([]byte(a.generated)),
		caller.MonitorMark)
	return a.tokens.setTokens([][]byte{line})
}

// Token returns the token that Start has generated, or "" if callers need no such token.
func (s *Server) Token() string { return s.access.generated }
