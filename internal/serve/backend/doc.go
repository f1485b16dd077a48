// Package backend connects the front ends to a ledger. The shell, the HTTP gateway, the PostgreSQL
// port, datasets and the subcommands all use a [Backend], which is [Local] (a ledger in this
// process), [Remote] (a cluster) or [Standby] (a backup that is served). The rules that they share
// are written here once. Read backend.go first, and then session.go.
//
// The released interfaces of the front ends differ in their signatures, so each has a view:
// [Gateway], [Postgres] and [Session.Shell]. A view only forwards. It returns rows as they are, so
// that their optional methods, Lacks and Vouchers, reach the front end. The views of the ports
// forward through [Guard], which decides what a token with a scope may call.
//
// # Terms
//
//   - A scope limits a token or a client to some accounts. Such a caller is called limited.
//   - A reader is a ledger that is opened read-only, without a running node.
//   - The holder is the process that has a directory's lock and runs its node. Other processes
//     submit their commands to it through the directory's socket.
//   - A backup is passive until it takes over, which means that it starts its node and continues
//     the ledger.
//   - The head is the newest log entry that queries see.
//   - A request number identifies a command of a client, which is executed at most once under it.
//     The outcome of a command that was executed before is called replayed.
//   - A proposal is a signed command or batch on its way into the log. A flight is a proposal or a
//     batch that has been sent and has no outcome yet.
//   - An observation is a command that only reads balances, such as ObserveAccount.
//   - A trial executes a command without committing it.
//   - A client directory has the genesis and the clients' keys of a cluster, but no log.
//   - The tracker of a Remote follows the head of the cluster's log in the background.
//   - A node is stale if it may lack acknowledged writes. For a quorum read it first asks the other
//     voters how far the log is committed.
package backend
