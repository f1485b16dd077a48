// Package gateway serves a ledger over HTTP: to curl and browsers, to programs in any language, to
// Prometheus and to the probes of a scheduler.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// # Who may do what
//
// A command is signed by its client. The gateway carries the bytes: it can delay them, and cannot
// change or forge them. Only where an operator has given it the key of a client (Options.Sign) does
// it sign texts itself, and then it says so wherever it describes itself.
//
// Every node of a ledger shows all of it, so reading is allowed or it is not. On a loopback address
// it is, for programs and not for pages of other sites. Elsewhere callers need a token.
//
// # Answers
//
// Amounts are JSON strings, because numbers of JSON are floating point to most readers. So are
// integers beyond 2^53. An answer that is streamed ends with a line that says it is complete; where
// something fails half-way, that line is missing and the connection is cut.
//
// The document that describes every request and answer is served at /openapi.json.
package gateway
