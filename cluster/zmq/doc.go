// Package zmq is the transport over the protocol of ZeroMQ (ZMTP 3.1, RFC 37) between the nodes of
// a cluster, and between clients and nodes. Package wire defines what a transport does, and package
// stream opens the connections and moves the frames. This package authenticates the keys
// (handshake.go, to be read first), and encrypts and delimits the frames (channel.go). It
// implements the protocol itself, and is tested against libzmq.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// With the build tag libzmq, which needs cgo and Linux, libzmq does the authentication and the
// encryption instead. Each connection is then relayed to a libzmq socket of its own, which is a
// DEALER even on the listening side.
//
// # Terms
//
//	here            | in ZeroMQ
//	----------------|-----------------------------------------------------------
//	frame           | a ZeroMQ message of one part
//	connecting side | DEALER socket, CURVE client
//	listening side  | ROUTER socket, CURVE server with its ZAP handler (RFC 27)
//	command         | a message of the handshake, or a heartbeat (PING, PONG)
//
// # Keys
//
// Every connection is encrypted and authenticated with CURVE (ZeroMQ RFC 26, CurveZMQ), by
// long-term X25519 keys of both sides. These keys need not be stored or distributed. They follow
// from the ed25519 keys of nodes and clients by the birational map between the two forms of the
// curve (RFC 7748 §4.1):
//
//	public: u = (1 + y) / (1 - y) mod 2^255 - 19, where y is the ed25519 public key read as a
//	        little-endian number without its topmost bit; u as 32 bytes, little-endian
//	secret: SHA-512(seed)[0:32], with the bits 0, 1, 2 and 255 cleared and bit 254 set
//
// These are libsodium's crypto_sign_ed25519_pk_to_curve25519 and ..._sk_to_curve25519. A public
// key that [juno.PublicKey.Check] rejects has no curve key: with a point of small order anybody
// could complete the handshake.
//
// One scalar both signs and agrees on keys, which needs care. A peer must be able to compute a
// curve key from the ed25519 public key alone, and the secret of every key computed that way is a
// public function of the same scalar. A key of a separate domain would have to be published,
// signed, stored and rotated. The shared scalar is acceptable because the two uses never meet. An
// Ed25519 signature hides the scalar behind a secret nonce, which is derived from the message and
// the other half of SHA-512(seed). CURVE uses X25519 only through HSalsa20 and never reveals a raw
// shared point. Juno's own signed messages begin with a domain tag, and package cluster/tls signs
// only what X.509 and TLS define. Joint security has been proven for Ed25519 and a key
// encapsulation based on X25519 (E. Thormarker, "On using the same key pair for Ed25519 and an
// X25519 based KEM", IACR ePrint 2021/509). The keys P and -P have the same u; the allowlist of
// package wire says why that is harmless.
//
// The encryption keys are generated for each connection and discarded with it. So a node's key that
// is stolen later does not decrypt recorded frames.
//
// A client whose key is held by an external signer has no secret to convert. It uses a guest key in
// the handshake, and proves its identity afterwards; see package wire.
//
// # Difference from RFC 26
//
// Without the build tag libzmq, the cookie is 96 random bytes, which the client must return,
// instead of the server's sealed transient key. A client cannot tell the two apart. Sealing lets a
// server forget a handshake until the client answers; this one has a TCP connection for it anyway,
// and would hold the cookie's key in the same memory. Package wire bounds how many handshakes are
// open, and for how long.
//
// # Non-goals
//
// There are no other mechanisms than CURVE, no other sockets, and no messages of several parts.
package zmq
