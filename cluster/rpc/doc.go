// Package rpc is the protocol between clients and nodes. It defines the messages and their
// encodings, and implements the server side on top of the interface Ledger. Applications use
// package client, which implements the other side.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read frame.go first, for the list of messages and their encoding, and then server.go.
// docs/GLOSSARY.md defines the terms of a ledger.
//
// # Sessions and requests
//
// A client has a separate connection to every node. The transport (package wire) has authenticated
// it, so each side knows the other's key. The connection carries frames, which arrive whole or not
// at all, and in order for as long as the connection lasts. Any frame may be lost with its
// connection, and a response also if too many are queued. The protocol never depends on a frame
// arriving.
//
// A session is the state that a node keeps for one running client. It is identified by the client's
// key and a random number that the client chooses. Any well-formed request opens the session or
// keeps it open, unless the node is stopping or answers CodeBusy because it has too many sessions
// or waiting frames. After SessionLease without a request, the node closes it and cancels its
// requests, but not the commands that it has submitted. An idle session may be closed sooner if its
// key has too many.
//
// The client numbers its requests, and a response carries the number of its request. A response
// that was not requested carries 0. These numbers are unrelated to the request ids inside commands
// (juno.RequestID). A command and its result are matched by the request id, which outlives a
// connection.
//
// # Results of commands
//
// As a node executes commands, it sends their results to the open sessions of the keys that signed
// them, without being asked. Every node does that, whichever node received the command. A node
// drops results if too many are waiting or it is between two epochs, and the client then asks
// again. A client may sign a tag into a command, which names its session. The other sessions of the
// key are then left out; see audienceOf. A result travels in a juno.AnswerSheet, a signed list of
// results for one key. A session that submits a command again gets the original result, which is
// called a replay, even if another key signed the command. A client with a scope may submit only
// commands of its own keys. A command that the node does not accept gets a Verdict instead, and so
// does one whose outcome the node cannot tell (CodeUnknown).
//
// # Other terms
//
//   - A head (juno.Head) is a position with the time of its entry.
//   - A certificate is detached if it can be checked without the log. See package consensus.
//   - A juno.Ask identifies one command by its key, its request id and a hash of its text. It is
//     unrelated to the request Ask of this package, which asks for earlier results.
//   - A reading (juno.Reading) is a node's signature over a read request, the position at which it
//     read, and the hash of the result.
//   - A fact (juno.Fact) is one named value in a node's status report.
//
// # Streams
//
// Rows, receipts and exports are sent as a stream of frames of about StreamFrameBytes, numbered
// from 0. A stream of Rows ends with an End, and a stream of Chunks with a Chunk that has Last set.
// An Error can end either. The server sends CreditFirst frames, and further ones only as the client
// grants them with Credit. An End or an Error needs no credit. A gap in the numbers means that a
// frame was lost, and the request must be repeated. Cancel ends a stream early.
//
// # Trust
//
// The results of commands (juno.AnswerSheet) and of Query and Position (juno.Reading) are signed,
// so a client can keep them as evidence. Errors, verdicts, status reports, the Notes of a query and
// the names from Complete are the unverified claims of one node.
//
// # What it does not do
//
// The package opens no connection and signs no command. It does not decide which answers to trust:
// package client does that.
package rpc
