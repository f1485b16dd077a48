// Package wire is what all transports between the nodes of a cluster, and between clients and
// nodes, have in common: lanes, budgets, the hello, who may connect, what is reported. It opens no
// socket and does not interpret frames. Package cluster/stream opens connections and moves frames,
// packages cluster/zmq and cluster/tls encrypt them, and package wiretest has the tests that every
// transport must pass.
//
// # Concepts
//
// An [Endpoint] is a node's listener and its connections to peers. It listens on one port for
// peers and clients, and makes two connections to every peer: an urgent one for votes and
// evidence, and a bulk one for entries and commands. So a vote never queues behind megabytes of
// entries in a socket buffer. The sender names the [Lane] of a frame; within a connection lower
// lanes go first. Node A's connections to B carry frames of A only; B makes its own. A [Conn] is a
// client's connection to one node: it carries requests, and the responses to them.
//
//	here         | elsewhere
//	-------------|-------------------------------------------------------------------
//	lane         | traffic class, priority queue
//	session      | connection that was accepted
//	link         | connection that this side makes, with its backoff
//	hello, answer| handshake of the application, after that of the transport
//	allowlist    | pinned public keys
//	executor     | event loop, reactor; or a mutex around the state
//
// # Admission
//
// The handshake of the transport proves a key, and admits those of peers and of the clients given
// to [Endpoint.SetClients] and of the administrators given to [Endpoint.SetAdmins]. A connection
// under any other key is closed before it can send a frame. That key, and not the content of a
// frame, decides which node or client sent it.
//
// A client whose key is held by an external signer shakes hands under a guest key, which is derived
// from its public key, and signs its hello for this node instead. Its connection counts as one
// without a hello until then, and gets one hello only.
//
// # Budgets
//
// What others may use of an endpoint is bounded for everybody by itself, so that nobody can use up
// what others need; [Endpoint.Inbound] has the counts, and what was refused.
//
//	who                    | bound
//	-----------------------|-----------------------------------------------------------------
//	a connection           | five seconds until a valid hello; one more after a refused one
//	an address             | 64 connections without a hello: the oldest is closed
//	all addresses          | 256 of them: the oldest of the address with most is closed
//	a client's key         | ConnsPerClientMax, RequestBytesMax a frame, RequestRateMax a second
//	all clients            | ClientConnsMax
//	all administrators     | AdminConnsMax, beside those of clients
//	peers                  | two connections each, which count for none of these
//
// Where the process may open few files there are fewer; see budgetOf.
//
// # Format
//
// The first frame of the connecting side is the hello; the first frame of the listening side is the
// answer. See [AppendHello] and [AppendAnswer] for the bytes. All later frames belong to the
// caller, with one exception: a node sends a peer a second answer when it no longer admits the
// peer's key; the peer reconnects, and learns the reason.
//
// # Guarantees
//
// Frames of one lane arrive in order, at most once, unchanged, and from the node named. Frames are
// lost when a connection breaks, when a lane is full (Send returns false) and when newer votes
// push out older ones; the caller repeats what must arrive. Nothing blocks the caller: a peer that
// is slow, stopped or gone fills only its own lanes. All send queues are bounded in frames and
// bytes. A broken connection is made again after 10 ms at first, and after a second at most. A
// dead peer is noticed within about five seconds.
//
// # Non-goals
//
// The package does not repeat, persist or order frames across connections. Connections that are too
// many are closed, but each was accepted, for a moment; a firewall that lets only known addresses
// in saves that. The local key cannot change while an endpoint is open: close the endpoint and
// listen again.
package wire
