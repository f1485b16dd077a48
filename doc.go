// Package juno defines the values that an application exchanges with a Juno ledger, and the
// canonical encodings, hashes and signatures that all of Juno's packages share.
//
// This package is for applications (docs/develop/GO.md#go-packages).
//
// # Writing an application
//
// An application imports this package for its types, and one or two of these:
//
//   - [juno/internal/node] opens a ledger directory in the application's own process.
//   - [juno/client] connects to a cluster.
//   - [juno/datadir] creates a ledger directory.
//   - [juno/verify] checks a receipt without access to the ledger.
//
// A payment is a [JournalEntry] of two or more [Posting] values, each with an exact [Amount] (see
// [ParseAmount]). A [Hold] reserves funds for a later payment. The ledger returns a [PostedEntry],
// or a [RefusalError] with a [Code]. A [BalanceQuery] reads balances, and a [Query] runs SQL and
// returns [Rows]. docs/develop/GO.md has examples.
//
// docs/GLOSSARY.md defines the terms of a ledger. The sections below are for authors of verifiers,
// and for Juno's maintainers. In the source, read entry.go first, then command.go, signature.go and
// certificate.go. codec.go describes the encodings and hashes.
//
// # Concepts
//
// A ledger is a log of entries. An [Entry] has an [Index], counted from 1, a [Term], a time, a type
// and a payload, which for most entries is a client's [Command]. Entries are chained: the chain
// hash h_i covers entry i and h_{i-1}. A [Pos], which is an index and the chain hash at that index,
// therefore identifies a whole history.
//
// A ledger begins with a [Genesis], which lists its first members and clients. The hash of the
// genesis is h_0. It is also the [ClusterID], until a [Recovery] gives the ledger a new one. The
// ClusterID is part of what is signed, so a signature made for one ledger is invalid in every
// other. The exception is the proof in a [KeyRequest], which names no ledger.
//
// An [EpochConfig] is the membership of one epoch. An entry of type [EntryConfig] holds a
// [ConfigChange] and ends its epoch. A [QuorumCertificate] holds the [Vote] values of a quorum in
// one term, and a [Keyring] verifies all signatures.
//
// A command is identified permanently by the owner of its key and its [RequestID]. A client may
// sign many commands at once with a [BatchHead]. The outcome of a command is its [Result], which is
// equal on all correct nodes, except perhaps for the wording of its message. An [Answer] is a
// node's signature over a result; of f+1 equal answers, at least one comes from a correct node. A
// [Receipt] holds all this in one file. It proves, to a reader who has nothing else, that an entry
// is committed.
//
// A [ModeChange] halts or resumes the ledger, or raises its rules version; see [RulesJournal] and
// the constants beside it. Commands are written in several languages; see [Language]. A front end
// is a layer that takes statements from users and submits commands, such as the shell or the
// PostgreSQL port.
//
// An [Amount] is an exact rational number. Floating point occurs only in a [Query] and its result,
// never in the ledger's own amounts.
//
// # Guarantees
//
// Equal inputs give equal bytes, on every machine and in every run. The package uses no clock,
// goroutine, entropy or I/O, though an external signer ([NewSignerKey]) may. It computes no amount
// in floating point, and no result depends on the order of a map. What a binary decoder accepts,
// its encoder writes back byte for byte. A receipt is JSON, and [ParseReceipt] also accepts other
// spellings of the same values. No input from outside causes a panic, or an allocation that neither
// its length nor a fixed limit bounds; a panic is a mistake of the caller.
//
// # What it does not do
//
// The package does not decide what commands mean (package db/state does), which entries are
// committed (cluster/consensus), or where anything is stored (wal, db and snapshot). It does not
// protect secrets: a [PrivateKey] lies in memory as it is and is not erased.
//
// A certificate proves what a quorum signed. The signed statement is true as long as at most f
// voters of its epoch are Byzantine; with fewer than four voters, f is 0. Someone who obtains the
// old keys of a quorum can forge a history that departs from the true one in their epoch. Where
// that matters, pin a recent position or the membership: give the verifier a copy from a source
// that you trust.
package juno
