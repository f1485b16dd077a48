// Package juno defines the values that an application exchanges with a Juno ledger: amounts,
// journal entries, outcomes, queries and receipts. It also has the canonical encodings, hashes and
// signatures that Juno's own packages share.
//
// This package is for applications (docs/develop/GO.md#go-packages). They get a client from
// [juno/client], which connects to a cluster, or from [juno/embedded], which runs a ledger in their
// own process. docs/GLOSSARY.md defines the terms of a ledger.
//
// # Posting a payment
//
// A payment is a [JournalEntry] of two or more [Posting] values. Its reference makes a retry safe:
//
//	price, err := juno.ParseAmount("12.50")
//	if err != nil {
//		return err
//	}
//	sale := juno.JournalEntry{Reference: "order-17", Postings: []juno.Posting{
//		{Account: "cash", Side: juno.Debit, Amount: price, Currency: "USD"},
//		{Account: "sales", Side: juno.Credit, Amount: price, Currency: "USD"},
//	}}
//	outcome, err := shop.Post(ctx, sale) // shop is a client
//	if errors.Is(err, juno.ErrUnknown) {
//		fmt.Println("it may have been applied: post it again")
//	} else if refusal, ok := errors.AsType[*juno.RefusalError](err); ok {
//		fmt.Println("nothing changed:", refusal.Code)
//	} else if err != nil {
//		fmt.Println("it is not in the log:", err)
//	} else {
//		fmt.Println("applied as entry", outcome.Index)
//	}
//
// # Names for applications
//
//   - Money: an [Amount] is an exact rational number; see [ParseAmount] and [NewAmount].
//   - Writing: [AccountSettings] describe an account. A [Hold] reserves funds for a later payment,
//     and an [Amendment] captures, voids or refunds one. A [Mode] makes several commands atomic.
//   - Outcomes: a write returns an [Outcome] with a [Result]. Its error may be [ErrUnknown], or a
//     [RefusalError] with a [Code] such as [CodeFunds].
//   - Reading: a [BalanceQuery] gives a [BalancePage], and [Funds] include what is pending. A
//     lookup by reference gives a [PostedEntry] or a [PendingEntry].
//   - SQL: a [Query] with [Args] returns [Rows] of [Value], or a [QueryError].
//   - Receipts: [ParseReceipt] and [ParseQueryReceipt] read the files that [juno/verify] checks.
//     The [ClusterID] (see [ParseHash]) says which ledger is expected.
//   - Keys: [NewSignerKey] makes a [PrivateKey] that signs through an external signer.
//   - Monitoring: a [NodeReport] describes the state of a node.
//
// # Names for Juno's own packages
//
// The remaining names are exported because Juno's packages share them. Unless the manual shows one,
// it may change in any release. In the source, read entry.go first, then command.go, signature.go
// and certificate.go.
//
//   - Encodings: [Decoder], and the functions that begin with Append or Merkle; see codec.go.
//   - The log: an [Entry] has an [Index], a [Term], a time, a type and a payload, which is usually
//     a client's [Command]. A [BatchHead] signs many commands at once. The chain hash of an entry
//     covers all earlier ones, so a [Pos], an index with its chain hash, identifies a history.
//   - Signatures: an [Envelope] holds a signed statement, which a [Keyring] verifies. A [KeyOp]
//     changes the keyring. The ClusterID is part of what is signed, so a signature is invalid in
//     every other ledger. Only the proof in a [KeyRequest] names no ledger.
//   - Membership: a ledger begins with a [Genesis], whose hash is the ClusterID until a [Recovery]
//     gives the ledger a new one. An [EpochConfig] is the membership of one epoch, which a
//     [ConfigChange] ends. A [ModeChange] halts or resumes the ledger, or raises its rules version
//     ([RulesJournal]).
//   - Proofs: a [QuorumCertificate] holds a quorum's [Vote] values of one term. An [Answer] is a
//     node's signature over a result; of f+1 equal answers, one comes from a correct node. A
//     [Receipt] holds both.
//   - Front ends, such as the shell and the PostgreSQL port: [Language] and the constants that
//     begin with Verb classify commands, [Schema] describes tables, and [Write] a change to one.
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
