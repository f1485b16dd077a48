// Package libzmq runs one connection of ZeroMQ's protocol in libzmq, through github.com/pebbe/zmq4.
// It has sockets only with the build tag libzmq, which needs cgo and Linux. Package cluster/zmq
// relays between such a socket and a TCP connection; docs/adr/0025-zeromq-without-its-library.md
// says why libzmq does not get the TCP connection itself.
//
// Without the tag the package only says so, in its constant and its version.
package libzmq
