// Package backend connects the front ends to a ledger: the shell, the HTTP gateway, the PostgreSQL
// port, datasets and the subcommands.
package backend
