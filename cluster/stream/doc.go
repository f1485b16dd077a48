// Package stream holds the code that the transports over TCP share. It listens, connects, and moves
// frames, and so implements wire.Transport. A [Protocol], from package cluster/tls or cluster/zmq,
// encrypts the connections and authenticates the keys. Package wire has the logic that needs no
// socket, such as the send queues and the decision who may connect.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read transport.go first. listener.go handles inbound connections, and outbound.go outbound ones.
//
// # Terms
//
//   - A frame is one message. An endpoint is a node's listener together with its connections to the
//     other nodes, its peers.
//   - The handshake encrypts a connection. A proof is the public key that it has authenticated.
//   - The hello is the first frame after the handshake, and says who connects and why. The
//     listening side accepts or refuses it in an answer. A session is an inbound connection whose
//     hello was accepted, and its replies are the responses to a client's requests.
//   - A link is the state of an outbound connection, which is reconnected when it breaks. Its
//     outbox holds the frames that wait to be sent.
//   - A [Channel] is an encrypted connection that carries frames.
//   - The executor runs one function at a time, and so guards most state of an endpoint. It is a
//     mutex rather than a goroutine.
//   - The pulse is the common clock on which all connections of a transport send their heartbeats.
//
// # Guarantees
//
// The guarantees of package wire hold. The goroutine that reads a frame also runs its handler, so a
// frame waits for the executor, but in no queue of received frames. Beyond the first 256 KiB,
// memory for a frame is allocated as its bytes arrive. A compressed frame that has arrived gets its
// stated size at once, within the limit for frames. Both ends send a heartbeat about every two
// seconds. They close a connection on which nothing has arrived for five seconds, or on which far
// too many heartbeats arrive. With the build tag libzmq, that library buffers the frames of ZeroMQ
// connections in its own way, and sends their heartbeats by its own clock.
package stream
