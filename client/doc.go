// Package client connects an application to a cluster. It signs, numbers and submits commands, runs
// queries, and verifies the responses of the nodes, so that it need not trust any single node.
// Programs that use a ledger that runs elsewhere begin here:
//
//	c, err := client.Connect(ctx, "books", client.Options{})
//	defer c.Close()
//	outcome, err := c.Post(ctx, juno.JournalEntry{Reference: "order-17", Postings: postings})
//	rows, err := c.Query(ctx, juno.Query{Text: "SELECT * FROM accounts"}, client.Quorum)
//
// [Connect] reads a clients' directory (package datadir), which `juno init --nodes` creates. The
// directory holds the client's keys and the ledger's genesis, which identifies the ledger and lists
// its first members. A lost directory can be rebuilt from the genesis and the keys. [Open] takes
// the same information, and the transport, from the caller instead.
//
// [Keys] changes the keys of clients. [Client.ChangeMembers] and [Client.ChangeMode] submit a
// change that administrators have signed, and wait until it is in force.
//
// This package is for applications (docs/CLIENTS.md#go-packages).
//
// # Terms
//
// A cluster tolerates f Byzantine voters, so any f+1 voters include a correct one. A quorum is the
// number of voters that commits an entry. An epoch is a period with one fixed membership. An answer
// sheet is a node's signed list of command results. A verdict is a node's unsigned explanation of
// why it did not accept a command or has no result. A reading is a node's signature on the result
// of a query. In the source, a link is the client's state for one node, a call is a request that
// awaits responses, and a unit is one signed submission: a command or a batch. Read client.go
// first, then submit.go and pending.go for commands, or read.go and quorum.go for queries.
//
// The source also uses these terms:
//
//   - A session is one run of a Client. Its random id is in every request, and a node keeps it
//     alive as long as requests arrive.
//   - A frame is one message to or from a node (package cluster/rpc). A response repeats the frame
//     number of its request. Frame numbers are unrelated to the request numbers of commands.
//   - A hello is a periodic request to each node. Its response, an rpc.Info, has the node's term,
//     its head, the client's next request number, and proofs of new epochs.
//   - A certificate is the signed votes of a quorum for an entry. A commit certificate proves that
//     the entry is committed. A receipt is a file that proves an entry, or a query result, offline.
//   - A term is a period with one leader. The mode of a ledger is whether it is halted, together
//     with its rules version and similar settings; see juno.ModeChange.
//   - The window is the range of request numbers that a node remembers; see Commands below.
//   - The head is the newest executed entry, of one node or as far as the client knows.
//   - Credit is the number of frames of a long response that a node may send before the client has
//     consumed the earlier ones.
//   - A node's distance is its round-trip time, rounded down so that it is 0 within one site.
//   - A limited client or reader may see only a part of the ledger, which is its scope.
//   - A trial is a query that reports what the uncommitted writes of a SQL transaction would do. A
//     node can keep those writes, so that the next trial need not send them again.
//   - The field mu, which many functions require the caller to hold, is Client.mu.
//
// The methods for bookkeeping use the terms of package juno, such as journal entry, pending entry,
// reference and deal.
//
// # What it trusts
//
// The client accepts a membership only if a chain of certified epoch changes leads to it from the
// genesis, whose hash is the ledger's id. It ignores a node's claim of an epoch without such a
// proof.
//
// It accepts the result of a command once f+1 voters of the present epoch have signed the same
// result. If a node signs a different result for a recent command, that is reported as [Evidence].
//
// How it checks the rows of a query depends on the [Consistency]. A [Local] query, a query of
// node-local data, and some calls such as [Client.Accounts] and [Client.Snapshots] rely on one
// node. A node that lags is replaced by a faster one, and for a while later queries ask it last.
//
// # Commands
//
// A command first goes to the leader of the term that the nodes report, or to all voters if that
// leader is unreachable. If its answer is late, it goes to all voters, repeatedly and with growing
// pauses. Every copy has the same request number, so the command is executed once however often it
// arrives. All nodes answer the commands that they execute, and the client waits for the fastest
// f+1.
//
// Each command has a request number. A node remembers individually which of a client's newest 4096
// numbers are used, and refuses all older numbers. The client therefore keeps the numbers of its
// commands in flight within that window, and pipelines a long submission. Only an atomic batch may
// be longer than the window.
//
// While administrators have halted the ledger, a command is refused once a quorum reports the halt
// and every copy that was sent has been rejected. The command is not in the log then. A Byzantine
// node could still keep it and submit it after the resume, unless it has expired or its number has
// left the window. If a copy has not been rejected, the outcome is unknown instead.
//
// If a command has no outcome by its deadline, its outcome is unknown: it may be in the log, or get
// there later. The outcome includes its request number. [Client.Ask] finds out later what became of
// the command, and [Client.SubmitAt] with the same number and text sends it again. Neither executes
// it twice.
//
// # Numbers
//
// The client's first request number is above the highest that any of a quorum of voters has in its
// log. That is safe, because every acknowledged command is in the log of a correct voter of any
// quorum. So that a Byzantine voter cannot use up the numbers, a report counts only up to
// requestsAhead beyond the number that f+1 voters have reached. A program that must keep count
// across a crash takes its numbers from [Client.Reserve], stores them, and uses them with SubmitAt.
//
// Any number of programs can act for one client. Programs that share a directory take their numbers
// from its file keys/NAME.requests, and so get different ones. They may pick the same number if
// their directories are different or read-only, or if they pass their key in Options.Key. They may
// also do so in a long atomic batch, which picks its numbers far ahead without reserving them. Each
// command of Submit carries a tag of its Client, so the ledger can distinguish it from the other
// program's command. Once f+1 voters report that the number is taken or too old, the command is
// signed again under a new number, up to submit.RenumberMax times. SubmitAt identifies a command by
// its number and text alone, whoever sent it first.
//
// # What it does not do
//
// It has no database, and no part of a node: it executes neither commands nor SQL. Besides the
// keys, the end of the numbers that were taken, and the proofs of the membership in the file
// "epochs" of its directory, it keeps nothing on disk. A large query result may pass through a
// temporary file.
package client
