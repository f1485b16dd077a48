package serve

import (
	"net"
	"strings"
	"testing"

	"juno/internal/sys/network"
)

// publicIP is an address that other machines could reach. Its ports are really on loopback.
const publicIP = "192.0.2.9"

type publicHost struct{ network.Host }

type publicListener struct{ net.Listener }

func (publicHost) Listen(string) (net.Listener, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	return publicListener{l}, err
}

func (publicListener) Addr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(publicIP), Port: 1} }

func TestClearTextNeedsAFlag(t *testing.T) {
	network.Replace(publicIP, publicHost{})
	w := newWorld(t, true, "shop submit")
	const public, local = publicIP + ":1", "127.0.0.1:0"
	certificate := " --tls-cert " + w.path("cert") + " --tls-key " + w.path("key")
	for _, c := range []struct{ http, flags, refusal string }{
		{local, "--pg " + local, ""},
		{public, "", "--tls-cert and --tls-key, or --trusted-proxy"},
		{public, certificate, ""},
		{public, "--trusted-proxy 192.0.2.1", ""},
		{public, "--plaintext", ""},
		{public, "--plaintext --tokens=", "--tokens"},
		{local, "--pg " + public, "--pg " + public},
		{local, "--pg " + public + certificate, ""},
		{local, "--plaintext --pg " + public, ""},
		// A reverse proxy is in front of the HTTP port only.
		{public, "--trusted-proxy 192.0.2.1 --pg " + public, "--plaintext"},
		{public, "--trusted-proxy 192.0.2.1 --pg " + local, ""},
		{local, "--require-tls", "needs --tls-cert"},
		{local, "--require-tls --plaintext" + certificate, "contradicts"},
	} {
		w.options.HTTP, w.options.Flags = c.http, Flags{Tokens: w.path("tokens")}
		err := w.restart(c.flags)
		if (err == nil) != (c.refusal == "") ||
			err != nil && !strings.Contains(err.Error(), c.refusal) {
			t.Errorf("HTTP at %s, %s: got %v, want %q", c.http, c.flags, err, c.refusal)
		}
	}
	if s, err := StartBooks(t.TempDir(), nil, Options{HTTP: public}); err == nil {
		t.Error("books are served in clear text")
		w.must(s.Close())
	}
}

func TestCertificateRequiresTLS(t *testing.T) {
	w := newWorld(t, true, "shop read")
	want := func(mode, state string) {
		t.Helper()
		if _, err := w.login("shop", "sslmode="+mode); stateOf(err) != state {
			t.Errorf("sslmode=%s: %v, want %q", mode, err, state)
		}
	}
	want("disable", "28000")
	want("require", "")
	w.must(w.restart("--plaintext"))
	want("disable", "")
	want("require", "")
}
