package serve

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"sync/atomic"

	"juno/gateway"
	"juno/internal/cli"
	"juno/postgres"
)

// access is the tokens and the certificate of both ports. Once the ports are open, only the
// goroutine that watches the files changes it.
type access struct {
	options Options
	files   []*watched

	tokens   *gateway.Tokens // nil: no authentication
	logins   map[string]postgres.Login
	pair     atomic.Pointer[tls.Certificate] // nil: no TLS
	postgres *postgres.Server                // nil: not served, or not yet
}

func newAccess(o Options) (*access, error) {
	if (o.Cert == "") != (o.Key == "") {
		return nil, cli.Usagef("--tls-cert and --tls-key belong together")
	}
	if o.RequireTLS && o.Cert == "" {
		return nil, cli.Usagef("--require-tls needs --tls-cert and --tls-key")
	}
	if o.Trust.UserHeader != "" && (len(o.Trust.Proxies) == 0 || o.Tokens == "") {
		return nil, cli.Usagef("--user-header needs --trusted-proxy and --tokens")
	}
	a := &access{options: o}
	if o.Tokens != "" {
		a.tokens = &gateway.Tokens{}
		a.files = append(a.files,
			&watched{what: "tokens", paths: []string{o.Tokens}, apply: a.setTokens})
	}
	if o.Cert != "" {
		a.files = append(a.files,
			&watched{what: "certificate", paths: []string{o.Cert, o.Key}, apply: a.setCertificate})
	}
	for _, w := range a.files {
		if err := w.load(); err != nil {
			return nil, err
		}
	}
	return a, nil
}

// setTokens gives both ports the tokens of a file, or neither.
func (a *access) setTokens(contents [][]byte) error {
	tokens, err := gateway.ReadTokens(bytes.NewReader(contents[0]))
	if err != nil {
		return fmt.Errorf("%s: %w", a.options.Tokens, err)
	}
	if a.options.Postgres != "" {
		all, err := logins(tokens)
		if err != nil {
			return err
		}
		a.logins = all
	}
	a.tokens.Replace(tokens)
	if a.postgres != nil {
		a.postgres.SetLogins(a.logins)
	}
	return nil
}

// setCertificate gives both ports a certificate and its key.
func (a *access) setCertificate(contents [][]byte) error {
	pair, err := tls.X509KeyPair(contents[0], contents[1])
	count := func(mark string) int { return bytes.Count(contents[0], []byte(mark)) }
	if err == nil && a.pair.Load() != nil && count("-----BEGIN") > count("-----END") {
		err = errors.New("the certificate chain is cut off") // which X509KeyPair ignores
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

// tlsConfig returns TLS settings that always present the current certificate; nil: no TLS.
func (a *access) tlsConfig() *tls.Config {
	if a.pair.Load() == nil {
		return nil
	}
	return &tls.Config{GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
		return a.pair.Load(), nil
	}}
}

// WatchCertificate returns TLS settings for another server, with the certificate that o names,
// which is reloaded until stop is called. They are nil if o names none.
func WatchCertificate(o Options) (_ *tls.Config, stop func(), _ error) {
	a, err := newAccess(o)
	if err != nil {
		return nil, nil, err
	}
	return a.tlsConfig(), watch(a.files, o.Reload, o.Log), nil
}

// logins are tokens as users with passwords.
func logins(tokens *gateway.Tokens) (map[string]postgres.Login, error) {
	all := make(map[string]postgres.Login)
	for _, l := range append(tokens.Logins(), tokens.LimitedLogins()...) {
		if _, twice := all[l.Name]; twice {
			return nil, fmt.Errorf("tokens: %s is there twice: no user has two passwords", l.Name)
		}
		if l.Verifier != "" {
			if err := postgres.CheckVerifier(l.Verifier); err != nil {
				return nil, fmt.Errorf("tokens: %s: %w", l.Name, err)
			}
		}
		all[l.Name] = postgres.Login{
			Password: l.Hash, Verifier: l.Verifier, Writes: l.Role >= gateway.RoleSubmit,
			Limit: l.Limit, Monitor: l.Monitor,
		}
	}
	return all, nil
}
