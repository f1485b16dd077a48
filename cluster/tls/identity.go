package tls

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"math/big"

	"juno"
	"juno/cluster/wire"
)

// identify returns the key that a handshake proves: the ed25519 key itself.
func identify(key juno.PublicKey) (wire.HandshakeKey, error) {
	return wire.HandshakeKey(key), key.Check()
}

// newCertificate returns a self-signed certificate for a key, together with the private key. The
// certificate contains no other information.
func newCertificate(key juno.PrivateKey) (tls.Certificate, error) {
	seed := key.Seed()
	private := ed25519.NewKeyFromSeed(seed[:])
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	if err != nil {
		return tls.Certificate{}, fmt.Errorf("make a certificate of key %s: %w",
			key.Public().ID(), err)
	}
	return tls.Certificate{Certificate: [][]byte{cert}, PrivateKey: private}, nil
}

// newConfig returns the TLS configuration for one side, with its own certificate. admit is called
// with the key in the other side's certificate. If it returns an error, the handshake fails. The
// key is proven only once the handshake has succeeded, because TLS verifies the other side's
// signature after that call.
func newConfig(own tls.Certificate, admit func(wire.HandshakeKey) error) *tls.Config {
	return &tls.Config{
		Certificates: []tls.Certificate{own},
		MinVersion:   tls.VersionTLS13,
		NextProtos:   []string{compressedProtocol},
		ClientAuth:   tls.RequireAnyClientCert,
		// Names, dates and authorities are irrelevant here, because VerifyConnection pins the key.
		InsecureSkipVerify:          true,
		SessionTicketsDisabled:      true,
		DynamicRecordSizingDisabled: true, // a frame is of use only once it is whole
		VerifyConnection: func(state tls.ConnectionState) error {
			proof, err := proofOf(&state)
			if err != nil {
				return err
			}
			return admit(proof)
		},
	}
}

// proofOf returns the key in the certificate of the other side of a connection.
func proofOf(state *tls.ConnectionState) (wire.HandshakeKey, error) {
	if len(state.PeerCertificates) == 0 {
		return wire.HandshakeKey{}, errors.New("the remote end has no certificate")
	}
	key, ok := state.PeerCertificates[0].PublicKey.(ed25519.PublicKey)
	if !ok || len(key) != juno.PublicKeyBytes {
		return wire.HandshakeKey{}, errors.New("the certificate has no ed25519 key")
	}
	return wire.HandshakeKey(key), nil
}
