package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/db/sql"
	"juno/embedded"
	"juno/gateway"
	"juno/internal/backend"
	"juno/internal/cli"
	"juno/internal/serve"
	"juno/postgres"
)

var gatewayVerb = cli.Verb{
	Name:    "gateway",
	Summary: "serve HTTP, the web UI and the PostgreSQL protocol",
	Help: `  juno gateway books --sign-as alice
  curl localhost:7180/v1/accounts
  juno gateway --connect town            a cluster; no single node is trusted

The same address serves the web UI. The gateway holds a local ledger's lock while it runs, so other
programs must go through it. A cluster node can serve its own copy with juno server --gateway.

On a loopback address, any local process may read and submit signed commands. On other addresses,
callers must authenticate with a token. juno token creates one, and its line for the --tokens file.
`,
	Args:  "[DIR]",
	Setup: setupGateway,
}

// gatewayFlags are what juno gateway and juno server have in common.
type gatewayFlags struct {
	tokens, cert, key, hosts, sign, postgres string

	traffic postgres.Traffic // of clients of PostgreSQL
}

func (f *gatewayFlags) add(set *flag.FlagSet) {
	set.StringVar(&f.postgres, "pg", "",
		"also serve the PostgreSQL protocol at this `host:port`")
	set.StringVar(&f.tokens, "tokens", "", "`file` of authentication tokens and their permissions")
	set.StringVar(&f.cert, "tls-cert", "", "TLS certificate `file`")
	set.StringVar(&f.key, "tls-key", "", "TLS private key `file`")
	set.StringVar(&f.hosts, "host", "", "host `names` that the gateway accepts, such as "+
		"a.example,b.example")
	set.StringVar(&f.sign, "sign-as", "",
		"sign unsigned commands as this `client`; any caller with write access can spend its funds")
}

// gatewayAddress is where a gateway listens if nobody says otherwise.
const gatewayAddress = "127.0.0.1:7180"

func setupGateway(set *flag.FlagSet) cli.Action {
	var f gatewayFlags
	listen := set.String("listen", gatewayAddress, "`host:port` to listen on")
	far := set.String("connect", "", "serve the cluster of this client `directory`")
	f.add(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		path, _, err := place(words, *far, "")
		if err != nil {
			return err
		}
		if *far != "" || backend.IsClientDirectory(path) {
			return f.serveCluster(ctx, c, path, *listen)
		}
		ledger, err := embedded.Open(path, embedded.Options{
			Warn: func(text string) { fmt.Fprintf(c.Err, "warning: %s\n", text) },
		})
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, ledger.Close()) }()
		defer keepWitnessed(ctx, c, ledger)()
		g, err := f.open(*listen, ledger, ledger.Report)
		if err != nil {
			return err
		}
		fmt.Fprintf(c.Out, "ledger %s is served at %s\n", ledger.Directory().Genesis.ID().Short(),
			g.url())
		p, err := f.openPostgres(c, backend.NewPostgresLedger(backend.NewServed(ledger, ledger.Report)),
			signerOf(ledger))
		if err != nil {
			return errors.Join(err, g.close())
		}
		newSupervisor().tell("READY=1")
		select {
		case <-ctx.Done():
		case <-ledger.Failed():
			err = ledger.Err()
		case err = <-g.failed:
		case err = <-p.failed:
		}
		return errors.Join(err, p.close(), g.close())
	}
}

// openGateway is a gateway that listens.
type openGateway struct {
	listener net.Listener
	server   *http.Server
	secure   bool
	failed   chan error
}

// open starts a gateway over a ledger in this process.
func (f *gatewayFlags) open(
	listen string, ledger *embedded.Ledger,
	report func(context.Context) (*juno.NodeReport, error),
) (*openGateway, error) {
	node := &backend.NodeGateway{Served: backend.NewServed(ledger, report), Version: version}
	g, err := f.openOver(listen, node, signerOf(ledger))
	if err == nil {
		g.server.RegisterOnShutdown(node.Disconnect)
	}
	return g, err
}

// signerOf returns what finds the clients whose keys are in the directory of a ledger.
func signerOf(ledger *embedded.Ledger) func(name string) (postgres.Signer, error) {
	return func(name string) (postgres.Signer, error) { return ledger.Client(name) }
}

// openOver starts a gateway; sign returns who signs for a client.
func (f *gatewayFlags) openOver(
	listen string, ledger gateway.Ledger, sign func(name string) (postgres.Signer, error),
) (*openGateway, error) {
	o := gateway.Options{
		Version: version, Parquet: parquetAnswers(ledger), ParseWrite: sql.ParseWrite,
		NumbersSpread: client.NumbersSpread,
	}
	if f.hosts != "" {
		o.Hosts = strings.Split(f.hosts, ",")
	}
	if f.postgres != "" {
		o.Postgres = f.traffic.Report
	}
	var err error
	if o.Tokens, err = f.readTokens(); err != nil {
		return nil, err
	}
	if (f.cert == "") != (f.key == "") {
		return nil, cli.Usagef("--tls-cert and --tls-key belong together")
	}
	if f.sign != "" {
		if o.Sign, err = sign(f.sign); err != nil {
			return nil, err
		}
	}
	listener, err := net.Listen("tcp", listen)
	if err != nil {
		return nil, err
	}
	address := listener.Addr().(*net.TCPAddr)
	if !address.IP.IsLoopback() && o.Tokens == nil {
		return nil, errors.Join(listener.Close(), cli.Usagef("%s can be reached from other "+
			"machines, and every node shows the whole ledger: say with --tokens who may read it",
			address))
	}
	bounded := serve.Limit(listener)
	g := &openGateway{
		listener: bounded, secure: f.cert != "", failed: make(chan error, 1),
		server: &http.Server{
			Handler:           gateway.New(ledger, o),
			ReadHeaderTimeout: 10 * time.Second, ReadTimeout: time.Minute,
			IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 64 << 10, ConnState: bounded.Note,
		},
	}
	go func() {
		err := error(nil)
		if g.secure {
			err = g.server.ServeTLS(bounded, f.cert, f.key)
		} else {
			err = g.server.Serve(bounded)
		}
		if !errors.Is(err, http.ErrServerClosed) {
			g.failed <- fmt.Errorf("gateway: %w", err)
		}
	}()
	return g, nil
}

// readTokens returns who may do what; nil: everybody on this machine may read.
func (f *gatewayFlags) readTokens() (*gateway.Tokens, error) {
	if f.tokens == "" {
		return nil, nil
	}
	file, err := os.Open(f.tokens)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	tokens, err := gateway.ReadTokens(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.tokens, err)
	}
	return tokens, nil
}

// parquetAnswers writes what a ledger answers as juno export writes tables.
func parquetAnswers(ledger gateway.Ledger) func(context.Context, io.Writer, juno.Rows) error {
	return func(ctx context.Context, w io.Writer, rows juno.Rows) error {
		scale, err := fixedScale(ctx, ledger, rows.Head().Index)
		if err != nil {
			return err
		}
		return writeParquet(w, "query", ledger.Genesis(), scale, rows)
	}
}

func (g *openGateway) url() string {
	scheme := "http"
	if g.secure {
		scheme = "https"
	}
	return scheme + "://" + g.listener.Addr().String()
}

// gatewayClosesWithin is how long requests that run have to end. Those who follow the log are cut
// off, and go on where they were.
const gatewayClosesWithin = 2 * time.Second

func (g *openGateway) close() error {
	ctx, cancel := context.WithTimeout(context.Background(), gatewayClosesWithin)
	defer cancel()
	if err := g.server.Shutdown(ctx); err != nil {
		return g.server.Close()
	}
	return nil
}

// serveCluster serves the cluster of a client's directory until ctx ends.
func (f *gatewayFlags) serveCluster(
	ctx context.Context, c cli.Console, path, listen string,
) (err error) {
	k, err := connect(ctx, c, path, f.sign)
	if err != nil {
		return err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		k.Close()
		return err
	}
	ledger := backend.NewDistant(k.Client, dir.Genesis, version)
	defer ledger.Close()
	// Without a quorum it serves all the same, and says so. A key that is refused stays refused.
	var reach *client.ReachError
	err = ledger.Meet(ctx, k)
	if err != nil && !errors.Is(err, backend.ErrNoHead) &&
		(!errors.As(err, &reach) || reach.KeyRefused || reach.MembersChanged) {
		return err
	}
	if err != nil {
		fmt.Fprintf(c.Err, "warning: %v\n", err)
	}
	sign := ledger.Signer
	g, err := f.openOver(listen, ledger, sign)
	if err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "ledger %s is served at %s\n", k.Cluster().Short(), g.url())
	p, err := f.openPostgres(c, backend.NewPostgresCluster(ledger), sign)
	if err != nil {
		return errors.Join(err, g.close())
	}
	newSupervisor().tell("READY=1")
	select {
	case <-ctx.Done():
	case err = <-g.failed:
	case err = <-p.failed:
	}
	return errors.Join(err, p.close(), g.close())
}
