package main

import (
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/node/witness"
	"juno/internal/serve"
	"juno/internal/serve/service"
	"juno/internal/sys/vfs"
	"juno/verify"
)

var witnessVerb = cli.Verb{
	Name:    "witness",
	Summary: "run or consult a witness, which detects forks",
	Help: `  juno witness init notary --name notary.example    a witness, at another organisation
  juno witness add notary "$(juno witness key books)"
  juno witness serve notary --listen 127.0.0.1:7190
  juno witness ask books                            request a cosignature of the current head
  juno verify receipt.json --ledger 3fa0… --witness KEY

A witness cosigns a ledger's head only if it extends the last head that it cosigned. All verifiers
that require its signature therefore see the same history, even if every node key is stolen. See
docs/operate/WITNESSES.md.
`,
	Verbs: []cli.Verb{
		{
			Name: "init", Args: "DIR", Summary: "create a witness and print its public key",
			Help:  "  juno witness init notary --name notary.example\n",
			Setup: setupWitnessInit,
		},
		{
			Name: "key", Args: "DIR", Summary: "print the public key of a witness or of a ledger",
			Help:  "  juno witness key books\n",
			Setup: cli.NoFlags(printWitnessKey),
		},
		{
			Name: "add", Args: "DIR KEY", Summary: "register a ledger with a witness",
			Help:  "  juno witness add notary \"$(juno witness key books)\"\n",
			Setup: cli.NoFlags(addWitnessed),
		},
		{
			Name: "serve", Args: "DIR", Summary: "run a witness",
			Help:  "  juno witness serve notary --listen 127.0.0.1:7190\n",
			Setup: setupWitnessServe,
		},
		{
			Name: "ask", Args: "DIR", Summary: "request cosignatures from a ledger's witnesses now",
			Help: `  juno witness ask books

juno gateway and juno server request cosignatures automatically.
`,
			Setup: cli.NoFlags(askWitnesses),
		},
	},
}

func setupWitnessInit(set *flag.FlagSet) cli.Action {
	name := set.String("name", "", "the witness's `name` in signatures, such as "+
		"notary.example/juno")
	algorithm := set.String("algorithm", "ed25519", "signature `algorithm`: ed25519 or ml-dsa-44")
	return func(_ context.Context, c cli.Console, words []string) error {
		if *name == "" {
			return cli.Usagef("want --name: what the witness signs as")
		}
		kind, known := map[string]verify.NoteKind{
			"ed25519": verify.NoteByWitness, "ml-dsa-44": verify.NoteByWitnessMLDSA,
		}[*algorithm]
		if !known {
			return cli.Usagef("--algorithm %.40q: want ed25519 or ml-dsa-44", *algorithm)
		}
		var seed [juno.SeedBytes]byte
		if _, err := rand.Read(seed[:]); err != nil {
			return err
		}
		key, err := witness.Create(vfs.OS{}, words[0], *name, kind, seed)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintln(c.Out, key)
		return err
	}
}

func printWitnessKey(_ context.Context, c cli.Console, words []string) error {
	if witness.IsWitness(vfs.OS{}, words[0]) {
		key, err := witness.ReadKey(vfs.OS{}, words[0])
		if err != nil {
			return err
		}
		_, err = fmt.Fprintln(c.Out, key)
		return err
	}
	dir, err := datadir.Open(words[0])
	if err != nil {
		return err
	}
	public, err := dir.NodePublic()
	if err != nil {
		return err
	}
	key, err := witness.KeyOf(dir.Genesis.ID(), public)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(c.Out, key)
	return err
}

func addWitnessed(_ context.Context, c cli.Console, words []string) error {
	key, err := verify.ParseNoteKey(words[1])
	if err != nil {
		return err
	}
	if !witness.IsWitness(vfs.OS{}, words[0]) {
		return fmt.Errorf("%s: no witness here; make one with: juno witness init DIR", words[0])
	}
	if err := witness.AddLog(vfs.OS{}, words[0], key); err != nil {
		return err
	}
	_, err = fmt.Fprintf(c.Out, "%s cosigns %s\n", words[0], juno.Clean(key.Name()))
	return err
}

func setupWitnessServe(set *flag.FlagSet) cli.Action {
	listen := set.String("listen", "127.0.0.1:7190", "`host:port` to listen on")
	cert := set.String("tls-cert", "", "TLS certificate `file`")
	key := set.String("tls-key", "", "TLS private key `file`")
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		config, unwatch, err := serve.WatchCertificate(serve.Options{
			Flags: serve.Flags{Cert: *cert, Key: *key},
			Log:   service.EventLog(c), Reload: serve.Hangups(),
		})
		if err != nil {
			return err
		}
		defer unwatch()
		now := func() juno.Millis { return juno.Millis(time.Now().UnixMilli()) }
		w, err := witness.Open(vfs.OS{}, words[0], now)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, w.Close()) }()
		listener, err := net.Listen("tcp", *listen)
		if err != nil {
			return err
		}
		// Limit the number of open connections.
		bounded := serve.Limit(listener)
		server := &http.Server{
			Handler:           serve.DropStalled(w.Handler(service.EventLog(c))),
			ReadHeaderTimeout: 10 * time.Second, ReadTimeout: time.Minute,
			IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 16 << 10, ConnState: bounded.Note,
			TLSConfig: config,
		}
		fmt.Fprintf(c.Out, "witness %s listens on %s\n", juno.Clean(w.Key().Name()),
			listener.Addr())
		failed := make(chan error, 1)
		go func() {
			if *cert != "" {
				failed <- server.ServeTLS(bounded, "", "")
			} else {
				failed <- server.Serve(bounded)
			}
		}()
		service.Ready()
		select {
		case <-ctx.Done():
			return server.Close()
		case err := <-failed:
			return err
		case <-w.Done():
			return errors.Join(w.Failed(), server.Close())
		}
	}
}

// askWitnesses asks a ledger's witnesses to cosign its head. It only needs a reader, so it also
// works while another process has the ledger open.
func askWitnesses(ctx context.Context, c cli.Console, words []string) (err error) {
	ledger, err := openPresent(c, words[0])
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	answers, err := ledger.AskWitnesses(ctx)
	if err != nil {
		return err
	}
	failed := 0
	for _, a := range answers {
		fmt.Fprintln(c.Out, &a)
		if a.Err != nil {
			failed++
		}
	}
	if failed > 0 {
		return fmt.Errorf("%d of %d witnesses did not cosign", failed, len(answers))
	}
	return nil
}

// keepWitnessed asks the witnesses of a ledger for cosignatures in the background, until ctx ends
// or stop is called.
func keepWitnessed(ctx context.Context, c cli.Console, ledger *node.Ledger) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		ledger.KeepWitnessed(ctx, func(a witness.Answer) { fmt.Fprintln(c.Err, &a) })
	}()
	return func() {
		cancel()
		<-done
	}
}
