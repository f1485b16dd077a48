// Package tls is the transport over TLS 1.3 between the nodes of a cluster, and between clients and
// nodes. Package wire defines what a transport does, and package stream opens the connections and
// moves the frames. This package authenticates the keys (identity.go) and delimits the frames
// (channel.go).
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Keys
//
// Each side presents a self-signed certificate whose key is the ed25519 key of the node or client
// itself, or a guest key if the client has an external signer (see package wire). The other side
// pins that key, like a raw public key of RFC 7250 but without its extension, and ignores names,
// dates and authorities. The certificate is created in memory, and proves nothing. The proof is the
// handshake's signature with the key (CertificateVerify, RFC 8446 §4.4.3).
//
// The bytes that TLS signs begin with 64 spaces and a context string, and everything that Juno
// signs begins with a domain tag of its own. So neither kind of signature can be mistaken for the
// other. Session tickets are disabled, so that a removed key cannot resume a session.
//
// # Format
//
// A frame is its length in four bytes, big-endian, followed by its bytes. The length is checked
// before memory is allocated. The limit is 512 bytes until the hello is accepted, and afterwards at
// most the configured one. Long frames are compressed if the handshake has negotiated that (see
// package stream). An empty frame is a heartbeat. Each side sends one every two seconds, and closes
// a connection on which nothing has arrived for five.
//
// # Non-goals
//
// The package does not use certificates from an authority, and cannot run behind a proxy that
// terminates TLS. A proxy that only passes bytes on works.
package tls
