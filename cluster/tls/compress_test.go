package tls

import (
	"crypto/tls"
	"net"
	"testing"

	"juno"
	"juno/cluster/wire"
)

// An end that names no protocol in its handshake gets no compressed frames.
func TestCompressionNeedsBothEnds(t *testing.T) {
	certificate, err := newCertificate(juno.NewPrivateKey([juno.SeedBytes]byte{1}))
	if err != nil {
		t.Fatal(err)
	}
	config := func(plain bool) *tls.Config {
		c := newConfig(certificate, func(wire.HandshakeKey) error { return nil })
		if plain {
			c.NextProtos = nil
		}
		return c
	}
	for _, plain := range []string{"client", "server", "neither"} {
		a, b := net.Pipe()
		client := tls.Client(a, config(plain == "client"))
		server := tls.Server(b, config(plain == "server"))
		go func() { _ = server.Handshake() }() // the call below returns the same result
		for _, end := range []*tls.Conn{client, server} {
			if err := end.Handshake(); err != nil {
				t.Fatal(err)
			}
			if got := newChannel(end).Compresses(); got != (plain == "neither") {
				t.Errorf("without a protocol: %s; compresses: %v", plain, got)
			}
		}
	}
}
