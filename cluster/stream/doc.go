// Package stream holds the code that the transports over TCP share. It listens, connects, and moves
// frames, and so implements wire.Transport. A [Protocol], from package cluster/tls or cluster/zmq,
// encrypts the connections and authenticates the keys. Package wire defines the other terms, such
// as endpoint, link and hello.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// Read transport.go first. listener.go handles inbound connections, and outbound.go outbound ones.
//
// # Terms
//
//   - A [Channel] is an encrypted connection that carries frames.
//   - The executor runs one function at a time, and so guards all state of an endpoint. It is a
//     mutex rather than a goroutine.
//   - The pulse is the common clock on which all connections of a transport send their heartbeats.
//
// # Guarantees
//
// The guarantees of package wire hold. The goroutine that reads a frame also runs its handler, so a
// frame waits only for the handlers that are running at that moment. Memory for a frame is
// allocated as its bytes arrive. Both ends receive a frame or a heartbeat every two seconds. They
// close a connection on which nothing has arrived for five seconds, or on which far too many
// heartbeats arrive.
package stream
