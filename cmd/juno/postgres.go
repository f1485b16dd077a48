package main

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net"

	"juno/gateway"
	"juno/internal/cli"
	"juno/internal/serve"
	"juno/postgres"
)

// openPostgres is a server of PostgreSQL's protocol that listens.
type openPostgres struct {
	server  *postgres.Server
	address net.Addr
	failed  chan error
}

// postgresAddress is where the demo listens for clients of PostgreSQL, whose own port is 5432.
const postgresAddress = "127.0.0.1:7132"

// openPostgres starts a server over a ledger, if one is asked for, and says where it is.
func (f *gatewayFlags) openPostgres(
	c cli.Console, ledger postgres.Ledger, sign func(name string) (postgres.Signer, error),
) (*openPostgres, error) {
	if f.postgres == "" {
		return &openPostgres{}, nil
	}
	p, err := f.listenPostgres(c, ledger, sign)
	if err != nil {
		return nil, err
	}
	fmt.Fprintf(c.Out, "psql %s\n", p.url())
	if f.sign != "" {
		fmt.Fprintf(c.Err, "warning: whoever may write there speaks for %s\n", f.sign)
	}
	return p, nil
}

// postgresOptions returns who may connect, and how.
func (f *gatewayFlags) postgresOptions(
	sign func(name string) (postgres.Signer, error),
) (o postgres.Options, err error) {
	o.Version, o.Traffic = version, &f.traffic
	if f.cert != "" {
		pair, err := tls.LoadX509KeyPair(f.cert, f.key)
		if err != nil {
			return o, err
		}
		o.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	}
	tokens, err := f.readTokens()
	if err == nil {
		o.Logins, err = logins(tokens)
	}
	if err == nil && f.sign != "" {
		o.Sign, err = sign(f.sign)
	}
	return o, err
}

// listenPostgres starts a server over a ledger.
func (f *gatewayFlags) listenPostgres(
	c cli.Console, ledger postgres.Ledger, sign func(name string) (postgres.Signer, error),
) (*openPostgres, error) {
	o, err := f.postgresOptions(sign)
	if err != nil {
		return nil, err
	}
	listener, err := net.Listen("tcp", f.postgres)
	if err != nil {
		return nil, err
	}
	address := listener.Addr().(*net.TCPAddr)
	if !address.IP.IsLoopback() && o.Logins == nil {
		return nil, errors.Join(listener.Close(), cli.Usagef("--pg %s can be reached from other "+
			"machines, and every node shows the whole ledger: say with --tokens who may read it",
			address))
	}
	bounded := serve.Limit(listener)
	o.Idle = bounded.NoteIdle
	o.Warn = func(text string) { fmt.Fprintf(c.Err, "warning: %s\n", text) }
	p := &openPostgres{
		server: postgres.New(ledger, o), address: listener.Addr(), failed: make(chan error, 1),
	}
	go func() {
		if err := p.server.Serve(bounded); !errors.Is(err, net.ErrClosed) {
			p.failed <- fmt.Errorf("PostgreSQL: %w", err)
		}
	}()
	return p, nil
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

// url is what psql and every driver take.
func (p *openPostgres) url() string { return "postgresql://" + p.address.String() + "/juno" }

func (p *openPostgres) close() error {
	if p.server == nil {
		return nil
	}
	return p.server.Close()
}
