package tls

import (
	"crypto/tls"
	"net"
	"testing"

	"juno"
	"juno/cluster/wire"
)

// Releases before 0.6.0 name no protocol in their handshake.
func TestCompressionNeedsBothEnds(t *testing.T) {
	certificate, err := newCertificate(juno.NewPrivateKey([juno.SeedBytes]byte{1}))
	if err != nil {
		t.Fatal(err)
	}
	config := func(released bool) *tls.Config {
		c := newConfig(certificate, func(wire.HandshakeKey) error { return nil })
		if released {
			c.NextProtos = nil
		}
		return c
	}
	for _, released := range []string{"client", "server", "neither"} {
		a, b := net.Pipe()
		client := tls.Client(a, config(released == "client"))
		server := tls.Server(b, config(released == "server"))
		go func() { _ = server.Handshake() }() // the call below returns the same result
		for _, end := range []*tls.Conn{client, server} {
			if err := end.Handshake(); err != nil {
				t.Fatal(err)
			}
			if got := newChannel(end).Compresses(); got != (released == "neither") {
				t.Errorf("released: %s; compresses: %v", released, got)
			}
		}
	}
}
