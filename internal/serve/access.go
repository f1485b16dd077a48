package serve

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"sync/atomic"

	"juno/internal/cli"
	"juno/internal/serve/postgres"
)

// access is the tokens and the certificate of both ports. Once the ports are open, only the
// goroutine that watches the files changes it.
type access struct {
	options Options
	files   []*watched // the token file and the certificate, if they are configured

	tokens   *tokenFile                      // nil if the ports have no tokens
	pair     atomic.Pointer[tls.Certificate] // nil without TLS
	postgres *postgres.Server                // nil until the PostgreSQL port is open

	generated string // the secret of the token that Options.GenerateToken allows, or empty
}

// newAccess checks the flags for tokens and TLS, and loads the files that they name.
func newAccess(o Options) (*access, error) {
	if (o.Cert == "") != (o.Key == "") {
		return nil, cli.Usagef("--tls-cert and --tls-key belong together")
	}
	if o.RequireTLS && o.Cert == "" {
		return nil, cli.Usagef("--require-tls needs --tls-cert and --tls-key")
	}
	if o.RequireTLS && o.Plaintext {
		return nil, cli.Usagef("--plaintext contradicts --require-tls: leave one of them out")
	}
	if o.Trust.UserHeader != "" && (len(o.Trust.Proxies) == 0 || !o.authenticates()) {
		return nil, cli.Usagef("--user-header needs --trusted-proxy and --tokens")
	}
	if o.RecordCallers && (o.SignAs == "" || !o.authenticates()) {
		return nil, cli.Usagef("--record-callers needs --sign-as and --tokens")
	}
	a := &access{options: o}
	if o.Tokens != "" {
		a.tokens = newTokenFile(o)
		a.files = append(a.files, &a.tokens.watched)
	}
	if o.Cert != "" {
		a.files = append(a.files, &watched{
			what: "certificate", paths: []string{o.Cert, o.Key}, apply: a.setCertificate,
			afterFailure: "the previous one stays in effect",
		})
	}
	for _, w := range a.files {
		if err := w.load(); err != nil {
			return nil, err
		}
	}
	return a, nil
}

// setCertificate gives both ports a certificate and its key. contents has the two PEM files, in
// that order.
func (a *access) setCertificate(contents [][]byte) error {
	pair, err := tls.X509KeyPair(contents[0], contents[1])
	count := func(mark string) int { return bytes.Count(contents[0], []byte(mark)) }
	// X509KeyPair ignores an unfinished block at the end of the chain. A reload refuses such a
	// file, and so keeps the previous certificate. The first load accepts it.
	if err == nil && a.pair.Load() != nil && count("-----BEGIN") > count("-----END") {
		err = errors.New("the certificate chain is cut off")
	}
	if err != nil {
		return fmt.Errorf("%s and %s: %w", a.options.Cert, a.options.Key, err)
	}
	a.pair.Store(&pair)
	if a.postgres != nil {
		a.postgres.SetCertificate(pair)
	}
	return nil
}

// tlsConfig returns TLS settings that always present the current certificate, or nil without TLS.
func (a *access) tlsConfig() *tls.Config {
	if a.pair.Load() == nil {
		return nil
	}
	return &tls.Config{GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
		return a.pair.Load(), nil
	}}
}

// postgresTLS returns TLS settings that contain the current certificate, or nil without TLS. The
// PostgreSQL server needs the certificate itself, and not a callback, for the channel binding of
// SCRAM. setCertificate passes later certificates to that server.
func (a *access) postgresTLS() *tls.Config {
	pair := a.pair.Load()
	if pair == nil {
		return nil
	}
	return &tls.Config{Certificates: []tls.Certificate{*pair}}
}

// WatchCertificate returns TLS settings for a server outside this package, such as a witness. They
// present the certificate that o names, which is reloaded until stop is called. The settings are
// nil if o names no certificate. Otherwise o.Log must not be nil.
func WatchCertificate(o Options) (_ *tls.Config, stop func(), _ error) {
	a, err := newAccess(o)
	if err != nil {
		return nil, nil, err
	}
	return a.tlsConfig(), watch(a.files, o.Reload, o.Log), nil
}
