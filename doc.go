// Package juno defines the values that an application exchanges with a Juno ledger, and the
// canonical encodings, hashes and signatures that all of Juno's packages share.
//
// This package is for applications (docs/CLIENTS.md#go-packages).
//
// # Writing an application
//
// An application imports this package for its types, and one or two of these:
//
//   - [juno/embedded] opens a ledger directory in the application's own process.
//   - [juno/client] connects to a cluster.
//   - [juno/datadir] creates a ledger directory.
//   - [juno/verify] checks a receipt without access to the ledger.
//
// A payment is a [JournalEntry] of two or more [Posting] values, each with an exact [Amount] (see
// [ParseAmount]). A [Hold] reserves funds for a later payment. The ledger returns a [PostedEntry],
// or a [RefusalError] with a [Code]. A [BalanceQuery] reads balances, and a [Query] runs SQL and
// returns [Rows]. docs/CLIENTS.md has examples.
//
// The sections below are for authors of verifiers, and for Juno's maintainers. In the source, read
// entry.go first, then command.go, signature.go and certificate.go.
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
// Every voter keeps the log. An [EpochConfig] is the membership of one epoch. Of its n voters, f =
// floor((n-1)/3) may be Byzantine, that is, behave arbitrarily. q = ceil((n+f+1)/2) voters are a
// quorum; any two quorums share a correct voter. An entry of type [EntryConfig] holds a
// [ConfigChange] and ends its epoch. A term belongs to an epoch and has one leader, which is a
// function of the term.
//
// A node reports its progress in a [Vote]. A [QuorumCertificate] holds the votes of a quorum in one
// term. A certificate of kind [Prepare] proves that no conflicting position can be committed in
// that term. A certificate of kind [Commit] proves that its position, and everything before it, is
// committed and can never change.
//
// A statement is anything that a client, a node or an administrator signs. An [Envelope] holds a
// statement's [Kind], the key id, the signed bytes and the signature. To open an envelope is to
// verify its signature, and the [Keyring] does that, because it knows whose key is valid at which
// index. Only a Keyring makes a [Verified], which has no encoding and so cannot be received from
// outside. A [BatchVerifier] checks many signatures together at a fraction of the cost.
//
// A command is identified permanently by the owner of its key and its [RequestID]. A client may
// sign many commands at once with a [BatchHead]. The outcome of a command is its [Result], which is
// equal on all correct nodes, except perhaps for the wording of its message. An [Answer] is a
// node's signature over a result; of f+1 equal answers, at least one comes from a correct node. A
// [Receipt] holds all this in one file. It proves, to a reader who has nothing else, that an entry
// is committed.
//
// A node is a process that keeps the ledger. An observer is a node that follows the log and does
// not vote. A client is a named key that signs commands and owns accounts. An operator is a client
// that may also issue money, and manage currencies and the keys of clients. An administrator holds
// a key that approves changes of the membership, halts and upgrades.
//
// The state is the result of executing the log: accounts, balances and the other tables. A snapshot
// is a copy of the state at one index. A [Checkpoint] is a voter's statement of the state's hash at
// an index. A witness is a third party's server that signs a ledger's newest position only if it
// continues the last one that it signed; see [WitnessProof].
//
// The rules version says how a ledger executes commands. Each version is frozen, so that old logs
// replay to the same state, and a [ModeChange] raises it; see [RulesJournal] and the constants
// beside it. Such a change can also halt the ledger, which then accepts no commands, or resume it.
// A [Recovery] continues a ledger that has lost its quorum under a new ClusterID.
//
// Commands are written in several languages; see [Language]. Hoplite is the language of the
// original Juno prototype, Hopper is the language of contracts, and journal commands do the
// bookkeeping. Gas measures the work of a program.
//
// A journal entry is one booking, and is not the same as an [Entry] of the log, which may hold
// several. A pending entry reserves money without moving it. It ends when it is captured (paid), is
// voided, or expires at its deadline. A partial capture may keep the rest pending. A reference is a
// name that a client gives to a command, such as an order number, so that a retry is applied only
// once. An account's floor and ceiling are its lowest and highest allowed balance. A deal is a
// command with a deadline that further clients, its cosigners, sign too. A front end is a layer
// that takes statements from users and submits commands, such as the shell or the PostgreSQL port.
//
// An [Amount] is an exact rational number. Floating point occurs only in a [Query] and its result,
// never in the ledger's own amounts.
//
// # Bytes
//
// A value has at most one binary encoding, written by hand. Numbers other than amounts are
// big-endian of fixed size, or unsigned LEB128 in its shortest form (uvarint). A text or list
// begins with its length (uvarint). A [Decoder] refuses everything that the encoder would not have
// written: longer forms, other versions, numbers and lengths beyond their limits, trailing bytes,
// booleans other than 0 and 1, and text that is not UTF-8. Lengths are checked before memory is
// allocated. Most payloads of entries, and most signed bodies, begin with a version;
// docs/FORMATS.md lists the versions.
//
//	what          layout at          payload of, or read by
//	Entry         AppendEntry        Decoder.Entry
//	EntryHeader   AppendEntryHeader  Decoder.EntryHeader
//	Pos           AppendPos          Decoder.Pos
//	Command       Command            EntryCommand
//	BatchHead     BatchHead          EntryBatchHead
//	KeyOp         KeyOp              EntryKeyOp
//	ConfigChange  ConfigChange       EntryConfig
//	ModeChange    ModeChange         EntryMode
//	Genesis       AppendGenesis      ParseGenesis
//	EpochConfig   AppendConfig       Decoder.Config
//	KeyRecord     AppendKeyRecord    Decoder.KeyRecord
//	Vote          Vote.Body          Decoder.SignedVote
//	Certificate   AppendCertificate  Decoder.Certificate
//	Result        AppendResult       Decoder.Result
//	Answer        Answer             Decoder.Answer
//	Amount        AppendAmount       Decoder.Amount
//	Receipt       FormatReceipt      ParseReceipt
//
// The payload of [EntryTermStart] is the hash of the proof that its leader was elected. That hash
// is zero in the first term of an epoch, which has no election. Under the CometBFT engine, the
// payload is the hash of the block that the log begins with. The payload of [EntryNoop] is empty.
//
// The input of a hash or a signature usually begins with a tag that says what it is. For example:
//
//	juno1/genesis  ClusterID: | genesis
//	juno1/entry    chain hash: | h_{i-1} | index (8) | term (8) | time (8) | type (1) |
//	               SHA-256(payload)
//	juno1/config   EpochConfig.Hash: | membership
//	juno1/result   Result.Hash: | the result as encoded, without its message
//	juno1          signatures: | Kind (1) | ClusterID (32) | body
//	00, 01         leaves and nodes of Merkle trees, RFC 6962 §2.1
//
// Hashes are SHA-256. Signatures are Ed25519 (RFC 8032). They are verified by the rules of ZIP-215,
// singly and in batches alike, so no two nodes can disagree about a signature. A [CommandID] is the
// plain hash of a command's payload, as in an [EntryHeader].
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
