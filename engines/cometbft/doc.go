// Package cometbft lets the nodes of a Juno ledger agree by CometBFT instead of package cluster. It
// is a module of its own, so that nobody else has to carry CometBFT.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// # Concepts
//
// [Engine] takes the place of the consensus below package embedded. Everything above stays as it
// is: the log, the state machine with its contracts, SQL, snapshots, and what clients speak to a
// node.
//
// A *transaction* is what one signature covers: a command, a whole batch of a client, or a change
// of keys, membership or mode. Its bytes are version (1), number of entries (uvarint), and of each
// entry its type (1) and payload (length-prefixed).
//
// A *block* brings the entries of its transactions into the log, in their order. Their time is that
// of the block, and their term is the epoch of the membership and the height of the block. The
// application hash in the header of the next block is the state hash. The result of a transaction
// in CometBFT's sense is the Merkle root (RFC 6962) over index (8) and result hash of each entry.
//
// The validators are the voters of the membership, with their keys and equal power. The ledger's
// genesis names the first ones, so whoever knows the name of the ledger can check every block.
//
// A ledger can begin with Juno's own consensus and move. Its *origin* is where it stood then: the
// first block follows that entry, and the terms of its entries begin after all of before.
//
// After each block every voter signs the end of its log, and sends that to the others over Juno's
// own transport. A quorum of these votes is a certificate like one of package cluster, so receipts,
// exports, reads of a quorum and the proofs of memberships are what they are on any ledger
// (docs/adr/0020-validators-of-cometbft-sign-for-juno.md).
//
// A *checkpoint* is a state that a quorum of voters has signed, as in package cluster. A node
// without blocks takes one over by CometBFT's state sync, with a *bootstrap*, which proves it. A
// new node also fetches the entries before it, as an export.
//
// Peers of CometBFT are members of the ledger: each shows in the handshake that a key which the
// membership names has signed for it. A command travels from the client to one node, which sends it
// to the others. A block is held back until no more commands come. A *heartbeat* on Juno's
// transport says how far a node is, and on which port its CometBFT listens. An observer that
// lags fetches many blocks at once (follow.go).
//
// # Guarantees
//
// Two nodes that have executed the same blocks have the same log and the same state, as Juno's own
// consensus would have given for the same commands. Clients are answered when this node and a
// quorum of voters have stored the certificate. After a crash at any point the blocks that CometBFT
// holds and the log lacks are executed, and none twice. A state that others send is taken over only
// if it is the one that a quorum has signed.
//
// # What it does not do
//
// No block is ever removed: CometBFT's files grow, also where the log drops what is certified.
package cometbft
