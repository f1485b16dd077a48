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
// its first members. A lost directory can be rebuilt from the genesis and the keys.
//
// The writes and reads that a [Client] shares with an embedded ledger, such as Post and Balance,
// are described at [api.Methods].
//
// [Keys] changes the keys of clients. [Client.ChangeMembers] and [Client.ChangeMode] submit a
// change that administrators have signed, and wait until it is in force.
//
// This package is for applications (docs/develop/GO.md#go-packages). docs/GLOSSARY.md defines the
// terms of a ledger.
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
// the command, and SubmitAt with the same number and text sends it again. Neither executes
// it twice.
//
// Any number of programs can act for one client; numbers.go explains how they get their request
// numbers. A program that must keep count across a crash takes its numbers from [Client.Reserve],
// stores them, and uses them with SubmitAt.
//
// # What it does not do
//
// It has no database, and no part of a node: it executes neither commands nor SQL. Besides the
// keys, the end of the numbers that were taken, and the proofs of the membership in the file
// "epochs" of its directory, it keeps nothing on disk. A large query result may pass through a
// temporary file.
//
// # The source
//
// Read client.go first, which defines the terms of the source. Then read submit.go and pending.go
// for commands, or read.go and quorum.go for queries.
package client
