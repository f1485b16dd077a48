// Package libzmq runs one connection of ZeroMQ's protocol in libzmq, through github.com/pebbe/zmq4.
// It has sockets only with the build tag libzmq, which needs cgo and Linux. Package cluster/zmq
// relays between such a socket and a TCP connection; docs/internals/DECISIONS.md#the-network says
// why libzmq does not get the TCP connection itself.
//
// The pipe is the Unix socket through which libzmq exchanges the bytes of the protocol with this
// process. CURVE is ZeroMQ's encryption, in which one end is the server and the other the client.
// ZAP is the protocol by which libzmq asks the application whether to accept a client's key.
//
// Without the build tag, the package has only Descriptors and VersionSuffix.
package libzmq
