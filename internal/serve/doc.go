// Package serve runs the HTTP and PostgreSQL ports of a ledger: listeners, connection limits, TLS
// and tokens. Every program that serves a ledger starts them here, with [Start].
//
// Tokens and certificates are reloaded when their files change, and every write is logged with the
// name of its token.
//
// A port that fails ends [Server.Wait], and so the program. Start does not open the ledger, and
// leaves it open. [StartBooks] serves all ledgers in a directory on the same ports, and opens and
// closes them as they come and go.
package serve
