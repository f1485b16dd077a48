// Package backend connects the front ends to a ledger. The shell, the HTTP gateway, the PostgreSQL
// port, datasets and the subcommands all use a [Backend], which is [Local] (a ledger in this
// process) or [Remote] (a cluster). The rules that they share are written here once.
//
// The released interfaces of the front ends differ in their signatures, so each has a view:
// [Gateway], [Postgres] and [Session.Shell]. A view only forwards. It returns rows as they are, so
// that their optional methods, Lacks and Vouchers, reach the front end. The views of the
// ports forward through [Guard], which decides what a token with a scope may call.
package backend
