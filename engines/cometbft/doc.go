// Package cometbft lets the nodes of a Juno ledger reach consensus by CometBFT instead of package
// cluster. It is a module of its own, so that other programs need not depend on CometBFT.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read application.go first, which is the ledger as CometBFT's application (ABCI). Then read
// start.go, which assembles a node, and notary.go, which makes Juno's certificates.
// docs/GLOSSARY.md defines the terms of a ledger, and node.go the further terms of the source and
// of CometBFT.
//
// # Concepts
//
// [Engine] replaces the consensus below package node. Everything above stays as it is: the log,
// the state machine with its contracts, SQL, snapshots, and the client protocol.
//
// A *transaction* is a command, a whole batch of a client, a change of keys, membership or mode, or
// the steps of a block (see below). The *mode* says whether the ledger is halted, and which version
// of its *rules* is in force. The bytes of a transaction are version (1), number of entries
// (uvarint), and for each entry its type (1) and payload (length-prefixed). Numbers in parentheses
// are lengths in bytes.
//
// A *block* appends the entries of its valid transactions to the log, in their order. They get the
// block's time, and a term that consists of the epoch and the block's height, plus an offset after
// a move (see below). An *epoch* is the period in which one membership is in force. The application
// hash in the header of the next block is the state hash. The result of a transaction in CometBFT's
// sense is the Merkle root (RFC 6962) over index (8) and result hash of each entry. *Steps* are
// no-op entries at the beginning of a block, in which pending entries reach their deadlines.
//
// The validators are the voters of the membership, with their keys and equal power. A change of
// them takes effect two blocks later. The ledger's genesis normally names the first ones, so
// whoever knows the ledger's id can check every block. A ledger can instead begin with Juno's own
// consensus and *move* to CometBFT. Its *origin* is its last entry and state before the move: the
// first block follows that entry, and its terms are higher than all earlier ones. A node's *home*
// is the folder with CometBFT's files.
//
// After each block that adds entries, every voter signs the end of its log, and sends that vote to
// the others over Juno's own transport. The *notary* combines a quorum of these votes into a
// certificate like one of package cluster, and the entries up to it are then *proven*. So receipts,
// exports, quorum reads and the proofs of memberships work as on any ledger.
//
// A *checkpoint* is a state that a quorum of voters has signed, as in package cluster. A node
// without blocks can install one by CometBFT's state sync, together with a *bootstrap*, which
// proves it. A new node also fetches the entries before it, as an export, if a member has them all.
// Peers of CometBFT are members of the ledger: each shows in the handshake an *introduction*,
// signed by a key that the membership names. A node that is behind also admits the peers that
// config.toml names, unless it knows that their keys are no longer in force (admission.go).
//
// A command travels from the client to one node, which sends it to the others. A block is held back
// briefly while more commands arrive. A *heartbeat* on Juno's transport reports a node's position,
// and the port on which its CometBFT listens. Heartbeats also confirm a node's reads
// (read_index.go). An observer that lags fetches many blocks at once (follow.go).
//
// # Guarantees
//
// Two nodes that have executed the same blocks have the same log and the same state. Entries are
// executed as under Juno's own consensus. A client gets the outcome of a logged command when this
// node and a quorum of voters have stored the certificate. After a crash at any point, the blocks
// that CometBFT holds and the log lacks are executed, and none twice. A state that others send is
// installed only if a quorum has signed it.
//
// # What it does not do
//
// A running node never removes a block. CometBFT's files keep growing, even if the log drops its
// certified entries.
package cometbft
