package serve

import (
	"crypto/tls"
	"fmt"
	"os"

	"juno/gateway"
	"juno/internal/cli"
	"juno/postgres"
)

// access is the tokens and the certificate of both ports.
type access struct {
	tokens *gateway.Tokens // nil: no authentication
	logins map[string]postgres.Login
	pair   *tls.Certificate // nil: no TLS
}

func newAccess(o Options) (*access, error) {
	if (o.Cert == "") != (o.Key == "") {
		return nil, cli.Usagef("--tls-cert and --tls-key belong together")
	}
	a := &access{}
	if o.Cert != "" {
		pair, err := tls.LoadX509KeyPair(o.Cert, o.Key)
		if err != nil {
			return nil, err
		}
		a.pair = &pair
	}
	if o.Tokens == "" {
		return a, nil
	}
	file, err := os.Open(o.Tokens)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if a.tokens, err = gateway.ReadTokens(file); err != nil {
		return nil, fmt.Errorf("%s: %w", o.Tokens, err)
	}
	if o.Postgres != "" {
		a.logins, err = logins(a.tokens)
	}
	return a, err
}

// tlsConfig returns the TLS settings of one port; nil: no TLS.
func (a *access) tlsConfig() *tls.Config {
	if a.pair == nil {
		return nil
	}
	return &tls.Config{Certificates: []tls.Certificate{*a.pair}}
}

// logins are tokens as users with passwords.
func logins(tokens *gateway.Tokens) (map[string]postgres.Login, error) {
	if tokens == nil {
		return nil, nil
	}
	all := make(map[string]postgres.Login)
	for _, l := range tokens.Logins() {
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
		}
	}
	return all, nil
}
