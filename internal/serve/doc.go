// Package serve runs the HTTP and PostgreSQL ports of a ledger: listeners, connection limits, TLS
// and tokens. Every program that serves a ledger starts them here, with [Start] or [StartBooks].
// Read serve.go first, and then book.go.
//
// Tokens and certificates are reloaded when their files change, and every write is logged with the
// name of its token. A port that fails makes [Server.Wait] return its error. Start does not open
// the ledger, and leaves it open. [StartBooks] serves all ledgers in a directory on the same ports,
// and opens and closes them as they come and go.
//
// # Terms
//
//   - A book is one served ledger with its sessions and limits. A tenant is a goroutine that keeps
//     one subdirectory of StartBooks served.
//   - A backend (package backend) is the ledger as the ports use it: a ledger in this process, a
//     cluster or a backup.
//   - A caller is a program at one of the ports, and a token is its credential. A client is an
//     identity in the ledger, whose key signs commands under unique request numbers.
//   - A signer signs the unsigned commands of callers with the key of the client that --sign-as
//     names. A caller that has a key of its own sends a signed payload instead.
//   - A token or a client is limited if it may read only some accounts.
//   - A connection is claimed once it has authenticated, and then counts against the share of its
//     book, token and address. A share is the number of connections that one of these holds. To
//     give way, or to be evicted, is to be closed in favour of another connection.
//   - A drain is a graceful stop: new requests are refused, and running writes get their responses.
package serve
