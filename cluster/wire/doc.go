// Package wire holds the logic that all transports share, between the nodes of a cluster and
// between clients and nodes: send queues, connection limits, the hello, authorization and status.
// It does not interpret the callers' frames, and opens no socket except for the probe of
// [CheckTransport]. Package cluster/stream opens the connections and moves the frames, and packages
// cluster/zmq and cluster/tls encrypt them. Package wiretest has the tests that every transport
// must pass. Applications use these packages through the packages server and client.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read endpoint.go first. listener.go is the inbound side, and link.go the outbound side. budget.go
// lists the limits on connections, and docs/GLOSSARY.md defines the terms of a cluster.
//
// # Terms
//
//   - A frame is one message. It arrives whole or not at all.
//   - An [Endpoint] is a node's listener together with its connections to its peers.
//   - A [Conn] is a client's connection to one node. It carries requests and their responses.
//   - A [Lane] is a priority class of frames, with its own send queue.
//   - The consensus protocol sends votes on entries of the log, and evidence, which proves that a
//     node has misbehaved. Commands are the writes of clients, which nodes forward to the leader.
//   - A [Link] is an outbound connection, which is reconnected with a backoff.
//   - The handshake is the transport's own, such as the TLS handshake. The [Hello] and its [Answer]
//     follow it, and identify the cluster, the node and the purpose of the connection.
//   - A newcomer is an inbound connection whose hello has not been accepted yet. A [Session] is one
//     whose hello was accepted.
//   - The [Gate] counts the inbound connections, and closes those that exceed a limit.
//   - The allowlist holds the public keys that may connect.
//   - A proof, in the names of this package, is the [HandshakeKey] that a handshake authenticates.
//   - An external signer, such as an SSH agent, signs with a key whose secret it does not reveal.
//   - The executor is a part of the transport. It runs one function at a time, so the state that
//     it owns needs no lock.
//
// An endpoint listens on one port for peers and clients. It makes two connections to every peer: an
// urgent one for votes and evidence, and a bulk one for entries and commands. A vote therefore
// never waits behind megabytes of entries in a socket buffer. Within a connection, lower lanes are
// sent first. The connections from node A to node B carry only A's frames, and B makes its own
// connections to A.
//
// # Admission
//
// The handshake authenticates a key. It admits the keys of peers, of the clients given to
// [Endpoint.SetClients] and of the administrators given to [Endpoint.SetAdmins]. Apart from the
// guest keys described below, a connection with any other key is closed before it can send a frame.
// That key, and not the content of a frame, determines which node or client sent the frame.
//
// A client whose key is held by an external signer performs the handshake with a guest key, which
// is derived from its public key, and signs its hello for this node instead. Its connection counts
// as a newcomer until then, and may send only one hello.
//
// # Format
//
// The first frame of the connecting side is the hello, and the first frame of the listening side is
// the answer. See [AppendHello] and [AppendAnswer] for the bytes. Once the hello is accepted, all
// frames belong to the caller, with one exception: a node sends a peer a second answer when it no
// longer admits the peer's key. The peer then reconnects, and learns the reason.
//
// # Guarantees
//
// The frames of one lane arrive in order, at most once, unchanged, and from the node that is named
// as their sender. Frames are lost when a connection breaks, when a lane is full (Send returns
// false), and when newer votes displace older ones. A reply to a client is dropped without notice
// if it is too long or its queue is full. The caller must repeat the frames that have to arrive.
// Nothing blocks the caller: a peer that is slow, stopped or gone fills only its own lanes. All
// send queues are bounded in frames and in bytes. A broken connection is retried after 10 ms at
// first, and after a second at most. A dead peer is noticed within about five seconds.
//
// # Non-goals
//
// The package does not repeat, persist or order frames across connections. Excess connections are
// closed, but each of them is first accepted for a moment. A firewall that admits only known
// addresses avoids that. The local key cannot change while an endpoint is open: close the endpoint
// and listen again.
package wire
