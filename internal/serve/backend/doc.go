// Package backend connects the front ends to a ledger. The shell, the HTTP gateway, the PostgreSQL
// port, datasets and many subcommands use a [Backend], which is [Local] (a ledger in this process),
// [Remote] (a cluster) or [Standby] (a backup that is served). The rules that they share are
// written here once. Read backend.go first, and then session.go.
//
// [Guard] decides what a token with a scope may call, and is the ledger of both ports. [Gateway],
// [Postgres] and [Session.Shell] return the view of each front end, which adds the choice of a read
// consistency for a Remote. A view lets the optional methods of a query's rows (see query.Rows)
// reach the front end.
//
// # Terms
//
// docs/GLOSSARY.md defines the terms of the product. This package also uses these:
//
//   - A port is the HTTP or the PostgreSQL interface of a server. A service is a long-running
//     server, such as juno gateway.
//   - A caller is called limited if its token or its client has a scope.
//   - A reader is a ledger that is opened read-only, without a running node.
//   - The holder is the process that has a directory's lock and runs its node. Other processes
//     submit their commands to it through the directory's socket, if it has opened one; see
//     [Share].
//   - A copy is a directory that a backup, a restore, an import or a tool such as cp has made, and
//     in which no node has started since; see [IsCopy].
//   - A copy is passive, and refuses writes, until juno promote makes it take over.
//     It then starts its node and continues the ledger; see [IsPassive].
//   - The head is the newest log entry that queries see. Its chain hash covers all entries up to
//     it, and is hidden from limited callers.
//   - A proposal is a signed command or batch on its way into the log. A flight is a proposal or a
//     batch that has been sent and has no outcome yet.
//   - An observation is a command that only reads balances, such as ObserveAccount.
//   - A trial executes a command without committing it.
//   - A query decides a write if its result determines what is signed or refused, as in INSERT …
//     SELECT. The context of such a query is marked by nearby.Deciding.
//   - A client directory has the genesis and the clients' keys of a cluster, but no log.
//   - The tracker of a Remote follows the head of the cluster's log in the background.
//   - A node is stale if it may lack acknowledged writes. For a quorum read it first asks the other
//     voters how far the log is committed.
package backend
