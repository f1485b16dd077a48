package operator

import (
	"flag"
	"io"
	"log/slog"
	"slices"
	"time"

	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
)

// beyondRound is long enough for a round, which runs once a minute.
const beyondRound = 3 * time.Minute

// startArchiving starts a stopped node as a service with --archive does. The subcommand itself
// would open real ports, which virtual time cannot wait for.
func (l *life) startArchiving(n *instance) error {
	set, o := flag.NewFlagSet("service", flag.ContinueOnError), backend.Options{Err: io.Discard}
	flags := archiver.AddFlags(set)
	l.check(set.Parse([]string{"--archive", l.vault}))
	l.check(flags.Check())
	flags, err := flags.Prepare(l.Context(), n.path)
	if err != nil {
		l.Log("--archive:", err)
		return err
	}
	l.check(l.start(n))
	l.served = append(l.served, n.path)
	log := slog.New(slog.NewTextHandler(l.Output(), nil))
	n.close, err = flags.Start(l.Context(), n.Ledger, n.close, o, log)
	return err
}

func (l *life) isServed(n *instance) bool { return slices.Contains(l.served, n.path) }

// payWhileArchiving pays before and after a round of the service, and stops it. The final round
// must archive everything.
func (l *life) payWhileArchiving(n *instance) {
	l.pay()
	<-time.After(beyondRound)
	l.pay()
	l.stop(n)
	l.archived = len(l.paid)
}

// withTail calls f while the primary is stopped, and its archive has a tail with its last payment.
func (l *life) withTail(f func()) {
	n := l.nodes[0]
	l.stop(n)
	l.check(l.startArchiving(n))
	l.stop(n)
	// Without the service there are no rounds, so only the tail has this payment.
	l.check(l.start(n))
	l.pay()
	l.stop(n)
	f()
	l.detach(n.path)
}

// detach ends the tail of a stopped primary, and starts it. The other events use the archive only
// as a backup.
func (l *life) detach(path string) {
	l.must("archive", path, "--detach")
	l.continueIn(path)
}

// switchOverServices switches over to a copy that juno restore --update keeps. A second such copy
// follows the change.
func (l *life) switchOverServices() {
	old, standby, second := l.nodes[0], l.newPath("standby"), l.newPath("standby")
	update := func(path string) result {
		return l.must("restore", l.vault, path, "--update", "--keys", old.path)
	}
	l.archive()
	update(standby)
	update(second)
	l.stop(old)
	l.check(l.startArchiving(old))
	l.payWhileArchiving(old)
	l.must("promote", standby)
	l.nodes[0] = &instance{path: standby}
	l.check(l.startArchiving(l.nodes[0]))
	l.payWhileArchiving(l.nodes[0])
	update(second).lacks("warning")
	l.wantCopy(second, l.paid)
	l.wantFenced(old.path)
	l.detach(standby)
	l.wantOnlyPrimary(old.path)
}

// serveCopy starts a copy with --archive, which must be refused until the copy is promoted.
func (l *life) serveCopy() {
	old, n := l.nodes[0], &instance{path: l.behindCopy(1)}
	l.stop(old)
	l.check(l.startArchiving(old))
	l.payWhileArchiving(old)
	err := l.startArchiving(n)
	if err == nil {
		l.Fatal("a copy archives itself")
	}
	l.follow(result{t: l.T, said: err.Error()}, `juno promote \S+ --archive \S*vault\d*`)
	l.nodes[0] = n
	l.check(l.startArchiving(n))
	l.payWhileArchiving(n)
	l.wantFenced(old.path)
	l.detach(n.path)
	l.wantOnlyPrimary(old.path)
}
