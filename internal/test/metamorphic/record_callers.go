package metamorphic

import (
	"crypto/sha256"
	"fmt"
	"os"
	"sync"

	"juno"
	"juno/internal/serve"
	"juno/internal/serve/postgres"
)

// The gateways of a ledger with juno.RulesShares record their callers. The properties
// thus also check that recording changes nothing else.

// callerName is the name of the only token, and callerSecret is its secret.
const callerName, callerSecret = "clerk", "secret-of-the-clerk"

var callerVerifier = sync.OnceValue(func() string { return must(postgres.Verifier(callerSecret)) })

// callerTokens returns the token file of a client's gateway. The scripts use all rights of their
// clients, so the token has the role admin. checkTokens covers the role submit.
func callerTokens() []byte {
	return fmt.Appendf(nil, "%s %x admin %s\n", callerName, sha256.Sum256([]byte(callerSecret)),
		callerVerifier())
}

// gatewayFlags returns the flags of a gateway that signs for a client.
func (w *world) gatewayFlags(client string) serve.Flags {
	f := serve.Flags{Postgres: "127.0.0.1:0", SignAs: client}
	if w.rules >= juno.RulesShares {
		f.Tokens, f.RecordCallers = w.newPath("tokens"), true
		check(os.WriteFile(f.Tokens, callerTokens(), 0o600))
	}
	return f
}

// postgresURL returns the address of a PostgreSQL port with the token, which a port without tokens
// ignores.
func postgresURL(ports *serve.Server) string {
	return ports.PostgresURL() + "?user=" + callerName + "&password=" + callerSecret
}
