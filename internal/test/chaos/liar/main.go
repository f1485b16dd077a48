// Command "liar" runs a Byzantine node for package chaos:
//
//	liar server --listen HOST:PORT [--honest] DIR
//
// Its consensus core is correct, but the messages that leave it are not. As the leader it signs a
// second chain, and it votes for chains that nobody has, with its own key. It repeats its own
// frames and other nodes' frames, keeps silent for a while, floods its peers, and keeps sending
// evidence against itself. It prints counts of these actions on standard error.
//
// With --honest it sends only correct messages. In either case its clock and its disk have the
// faults that the file DIR.ill describes.
//
// It runs until SIGINT or SIGTERM, like juno server, and prints the same first line.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"juno/internal/node/server"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "liar:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) (err error) {
	set := flag.NewFlagSet("liar server", flag.ContinueOnError)
	listen := set.String("listen", "", "`host:port` to listen on")
	honest := set.Bool("honest", false, "do not lie")
	if len(args) == 0 || args[0] != "server" || set.Parse(args[1:]) != nil || set.NArg() != 1 {
		return errors.New("usage: liar server --listen HOST:PORT [--honest] DIR")
	}
	transport := lying
	if *honest {
		transport = nil
	}
	bad := conditions{set.Arg(0) + ".ill"}
	s, err := server.Open(set.Arg(0), server.Options{
		Listen: *listen, Software: "liar", Transport: transport, FS: bad.disk(), Clock: bad.clock,
		Warn: func(text string) { fmt.Fprintln(os.Stderr, "warning:", text) },
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	fmt.Printf("%s listens on %s\n", s.Ledger.NodeID(), s.Address())
	return s.Wait(ctx)
}
