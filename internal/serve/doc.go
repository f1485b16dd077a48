// Package serve runs the HTTP and PostgreSQL ports of a ledger: listeners, connection limits, TLS
// and tokens. Every program that serves a ledger starts them here.
package serve
