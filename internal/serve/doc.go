// Package serve runs the HTTP and PostgreSQL ports of a ledger: listeners, connection limits, TLS
// and tokens. Every program that serves a ledger starts them here, with [Start]. Read serve.go
// first, and then book.go.
//
// Tokens and certificates are reloaded when their files change, and every write is logged with the
// name of its token. A port that fails ends [Server.Wait], and so the program. Start does not open
// the ledger, and leaves it open. [StartBooks] serves all ledgers in a directory on the same ports,
// and opens and closes them as they come and go.
//
// # Terms
//
//   - A book is one served ledger with its sessions and limits. A tenant is a goroutine that keeps
//     one subdirectory of StartBooks served.
//   - A caller is a program at one of the ports, and a token is its credential. A client is an
//     identity in the ledger, whose key signs commands under unique request numbers.
//   - A connection is claimed once it has authenticated, and then counts against the share of its
//     book, token and address. To give way is to be closed in favour of another connection.
//   - A drain is a graceful stop: new requests are refused, and running writes get their responses.
package serve
