package postgres

import (
	"context"
	"crypto/tls"
	"slices"

	"github.com/xdg-go/scram"

	"juno/internal/access/caller"
	"juno/internal/access/scope"
)

// errRevoked ends a session whose login has changed. Pools reconnect after this SQLSTATE.
var errRevoked = fail("57P01", "terminating connection: %v", caller.ErrRevoked).
	advise("An open transaction is rolled back.")

// SetLogins replaces Options.Logins. It ends the sessions of users who are gone, have another
// password, or have lost a right or access to some accounts. A write that has been submitted gets
// its response first.
func (s *Server) SetLogins(logins map[string]Login) {
	var all map[string][]Login
	if logins != nil {
		all = make(map[string][]Login, len(logins))
	}
	for name, login := range logins { // order: each by itself
		all[name] = []Login{login}
	}
	s.SetLoginLists(all)
}

// SetLoginLists is SetLogins for users that may have several passwords. Each user's logins must
// have passed through UsableLogins.
func (s *Server) SetLoginLists(logins map[string][]Login) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.logins.Store(&logins)
	for _, of := range s.sessions { // order: each by itself
		if !of.stillAdmitted() {
			of.terminate(errRevoked)
		}
	}
}

// Suspend ends all sessions, and refuses every login for a cause, until it is called with nil. A
// driver with several hosts then tries the next one.
func (s *Server) Suspend(cause error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.suspended = nil
	if cause == nil {
		return
	}
	s.suspended = fail("57P03", "%v", cause)
	for _, of := range s.sessions { // order: each by itself
		of.terminate(s.suspended)
	}
}

// terminate ends the session. If its current request has begun a write, that request is not
// canceled, so that the client learns the outcome. Any goroutine may call it.
func (s *session) terminate(cause error) {
	if writing := s.caller.End(cause); !writing {
		s.stop(cause)
		s.out.hurry()
	}
	s.in.interrupt()
}

// stillAdmitted reports whether the server requires no password, or the user still has a login with
// the same password and with at least the rights and the scope that the session was given.
func (s *session) stillAdmitted() bool {
	logins := *s.server.logins.Load()
	return logins == nil || slices.ContainsFunc(logins[s.parameters["user"]], func(now Login) bool {
		accounts, err := caller.ParseLimit(now.Limit)
		return err == nil && caller.Within(s.scope, accounts) &&
			now.Password == s.login.Password && (now.Monitor || !s.monitors()) &&
			now.Verifier == s.login.Verifier && (now.Writes || !s.submits) &&
			(!now.Plain || s.login.Plain || !s.submits)
	})
}

// context returns the context in which the session's statements run. Every call to the ledger has
// it, because it carries the scope.
func (s *session) context() context.Context {
	return scope.With(caller.With(s.life, s.caller), s.scope)
}

// identity is how the server presents itself in TLS.
type identity struct {
	config  *tls.Config
	binding scram.ChannelBinding
}

// encrypted is a TLS connection, with the channel binding of the certificate that it was shown.
type encrypted struct {
	*tls.Conn
	binding scram.ChannelBinding
}

// SetCertificate replaces the certificates of Options.TLS, which must not be nil, for new
// connections.
func (s *Server) SetCertificate(c tls.Certificate) {
	config := s.options.TLS.Clone()
	config.Certificates = []tls.Certificate{c}
	// A resumed session would bind SCRAM to the previous certificate.
	config.SessionTicketsDisabled = true
	s.identity.Store(&identity{config, bindingOf(config)})
}
