package operator

import (
	"context"
	"flag"
	"io"
	"log/slog"
	"slices"
	"time"

	"juno/internal/cli"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
)

// beyondRound is long enough for a round and the update after it, which each run once a minute.
const beyondRound = 3 * time.Minute

// startArchiving starts a stopped node as a service with --archive does. The subcommand itself
// would open real ports, which virtual time cannot wait for.
func (l *life) startArchiving(n *node) error {
	set, o := flag.NewFlagSet("service", flag.ContinueOnError), backend.Options{Err: io.Discard}
	flags := archiver.AddFlags(set)
	l.check(set.Parse([]string{"--archive", l.vault}))
	l.check(flags.Check())
	if err := flags.Prepare(l.Context(), o, n.path); err != nil {
		l.Log("--archive:", err)
		return err
	}
	l.check(l.start(n))
	l.served = append(l.served, n.path)
	var err error
	n.close, err = flags.Start(n.Ledger, n.close, o, slog.New(slog.NewTextHandler(l.Output(), nil)))
	return err
}

func (l *life) isServed(n *node) bool { return slices.Contains(l.served, n.path) }

// payWhileArchiving pays before and after a round of the service, and stops it. The final round
// must archive everything.
func (l *life) payWhileArchiving(n *node) {
	l.pay()
	<-time.After(beyondRound)
	l.pay()
	l.stop(n)
	l.archived = len(l.paid)
}

// follower is a running juno restore --follow.
type follower struct {
	path  string
	stop  func()
	ended chan result
}

func (l *life) startFollower() follower {
	ctx, stop := context.WithCancel(l.Context())
	f := follower{l.newPath("standby"), stop, make(chan result, 1)}
	keys := l.nodes[0].path
	go func() {
		f.ended <- l.runIn(ctx, []string{
			"restore", l.vault, f.path, "--update", "--follow", "--keys", keys,
		})
	}()
	<-time.After(time.Second)
	return f
}

// switchOverServices runs the three commands of the manual. A second standby follows the change.
func (l *life) switchOverServices() {
	old := l.nodes[0]
	l.archive()
	standby, second := l.startFollower(), l.startFollower()
	defer standby.stop()
	defer second.stop()
	l.stop(old)
	l.check(l.startArchiving(old))
	l.payWhileArchiving(old)
	l.must("promote", standby.path)
	(<-standby.ended).exits(0).says("promoted")
	l.nodes[0] = &node{path: standby.path}
	l.check(l.startArchiving(l.nodes[0]))
	l.payWhileArchiving(l.nodes[0])
	<-time.After(beyondRound)
	second.stop()
	(<-second.ended).exits(0).lacks("warning")
	l.wantCopy(second.path, l.paid)
	l.continueIn(standby.path)
	l.wantOnlyPrimary(old.path)
}

// serveCopy starts a copy with --archive, and follows the refusal's advice.
func (l *life) serveCopy() {
	old, n := l.nodes[0], &node{path: l.behindCopy(1)}
	l.stop(old)
	err := l.startArchiving(n)
	if err == nil {
		l.Fatal("a copy archives itself")
	}
	l.tryEach(result{t: l.T, said: err.Error()}, []string{old.path, n.path}, func(each remedy) {
		l.nodes[0] = &node{path: l.apply(each, old.path)}
		l.check(l.startArchiving(l.nodes[0]))
		l.payWhileArchiving(l.nodes[0])
		l.continueIn(l.nodes[0].path)
		l.wantOnlyPrimary(old.path)
	})
}

// followAbandoned lets a standby fetch entries that a promotion then abandons.
func (l *life) followAbandoned() {
	l.archive()
	c, old := l.behindCopy(0), l.nodes[0]
	kept, end := len(l.paid), l.archiveEnd()
	l.abandon(l.archiveDoomed())
	ahead := l.startFollower()
	defer ahead.stop()
	l.stop(old)
	history := l.model.clone().paid
	l.loseAfter(kept, end)
	l.must("promote", c, "--abandon")
	(<-ahead.ended).exits(cli.ExitVerify).says("abandoned")
	l.wantCopy(ahead.path, history)
	l.continueIn(c)
	l.wantOnlyPrimary(old.path)
	l.wantListed(history)
}
