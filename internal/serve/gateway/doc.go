// Package gateway serves a ledger over HTTP: to curl and browsers, to programs in any language, to
// Prometheus and to the probes of a scheduler.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read gateway.go first: it lists the routes of the API, and the steps that their requests pass
// through. The file port.go has the interfaces that the gateway needs of a ledger, and command.go
// begins the path of a write. The API is described at /openapi.json.
//
// # Terms
//
// docs/GLOSSARY.md defines the terms of the product. This package also uses these:
//
//   - A gateway serves either one node, or a cluster as its client. A node's report is its own
//     account of its status, which no other node confirms.
//   - A token is called limited if it has a scope.
//   - The bare word "entry" can name a log entry, a journal entry or one element of a batch.
//   - A submission is a write on its way to the ledger: one command or one batch, with the
//     request's idempotency key or request number.
//   - A problem is an error response in the format of RFC 9457.
//   - A typed route takes or returns JSON objects, such as journal entries, instead of command text
//     or SQL.
//   - A follower is a caller that keeps the change feed open.
//   - A place is one slot of a limit on concurrent requests; see queryPlaces.
//   - A tenant is a caller of a book who does not operate the host, and must learn nothing about
//     the other books.
//   - The URL parameter read chooses the read consistency (see [Reading]), and Gateway.read returns
//     the ledger with that setting.
//   - A server is unfit if clients should try another one; see health.Verdict.
//   - The rules are the version of the ledger's command language. Until a ledger with old rules is
//     upgraded, the only writes are command texts without a key, and what clients have signed.
//   - A result lacks history if the ledger no longer retains log entries that the query needs.
//   - The budget limits the memory and the connections that all books and tokens of a process
//     share. A handler that builds a large response reserves its memory there first; see
//     budget.ReserveResponse. Write deadlines are the job of the server, in package serve.
//   - The registry lists the running requests, so that an administrator can cancel one.
//   - The explorer is the web UI (package explorer). The prefix is the path under which a proxy or
//     a process with several books serves the gateway, such as /books.
//
// # Who may do what
//
// A command is signed by its client. The gateway only relays the bytes: it can delay them, but
// cannot change or forge them. It signs callers' commands only if an operator has given it the key
// of a client (Options.Sign), and then it reports that client in its status. An ordered read of a
// cluster also logs a command, which is signed with the key that the gateway connects with.
//
// Without Options.Tokens, the programs of the gateway's own user and of root may read and submit
// commands (sender.go). With tokens, a caller's role and scope decide. In both cases a page of
// another site can only link to some routes, and request the routes that need no token (site.go).
// For a GET, that check relies on the browser's header Sec-Fetch-Site.
//
// # Responses
//
// Amounts are JSON strings, because most JSON libraries read numbers as floating point. So are
// integers beyond 2^53 in the rows of a query result. A query result that is streamed as JSON lines
// ends with a line that counts the rows. If the query fails after the response has begun, that line
// is missing and the connection is cut.
package gateway
