package postgres

import (
	"cmp"
	"context"
	"iter"
)

// errUnavailable refuses the users of a server without a ledger. Pools retry after this SQLSTATE.
var errUnavailable = fail("57P03", "the ledger is not open").
	advise("The gateway's log says why. It keeps trying to open it.")

// Route makes the server hand each connection, after TLS and the startup message, to the
// server of its database. An unknown database then fails like a wrong password. It must be called
// before Serve.
func (s *Server) Route(databases iter.Seq2[string, *Server]) {
	s.databases = databases
	// A connection that matches no database stays with this server. Its logins are empty but not
	// nil, so it asks for a password and accepts none.
	s.SetLogins(map[string]Login{})
}

// UseContext gives the values of a context to all sessions. It must be called before the
// first session begins.
func (s *Server) UseContext(ctx context.Context) {
	s.life, s.stop = context.WithCancelCause(ctx)
}

// databaseName returns the database in a startup message. As in PostgreSQL, it defaults to the
// user's name.
func databaseName(parameters map[string]string) string {
	return cmp.Or(parameters["database"], parameters["user"])
}

// databaseOf returns the server that Route gives a connection to, or nil.
func (s *Server) databaseOf(parameters map[string]string) *Server {
	if s.databases == nil {
		return nil
	}
	for name, database := range s.databases {
		if name == databaseName(parameters) {
			return database
		}
	}
	return nil
}

// decoyName returns the name from which Server.nobody derives the SCRAM salt of an unknown user.
// With several databases it includes the database. Real salts differ between databases, so equal
// salts would reveal that two databases do not exist.
func (s *session) decoyName() string {
	if s.server.databases == nil {
		return s.parameters["user"]
	}
	return s.parameters["user"] + "\x00" + databaseName(s.parameters)
}
