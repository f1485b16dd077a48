package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/cosign"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/outage"
	"juno/internal/archive/tail"
	"juno/internal/cli"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
)

var promoteVerb = cli.Verb{
	Name:    "promote",
	Summary: "make a copy the primary: after a restore or a move, or in a failover",
	Help: `  juno promote west                    replace the primary, and lose nothing
  juno promote west --accept-loss      the same if the archive is absent, lost, or only a backup
  juno promote --books tenants         every book of a gateway

A failover of a ledger of one node takes these commands:

  juno gateway east --archive s3://bucket/books                  on the primary
  juno restore s3://bucket/books west --keys saved               on the standby
  juno gateway west --archive s3://bucket/books --standby
  juno promote west                                              when it is needed

The command asks the gateway that runs in DIR, or else opens DIR itself. DIR then has every entry
that the old primary has acknowledged or shown. The old primary can commit nothing more, and becomes
a standby, so you need not stop it. To fail back, promote it in the same way.

That needs an archive in which the primary commits its entries, as it does with --archive. Without
one, the last acknowledged entries may never have reached DIR or its archive, and --accept-loss
accepts that. It stops no other machine, so do that first, and stop the gateway of DIR too. A
primary that was closed cleanly and then moved to another disk needs no flag.

--accept-loss gives up nothing that the command can see. If the archive has entries, another history
or a list of tokens that DIR cannot take, the command refuses. It also refuses while an archive of
DIR cannot be read. If that one is lost for good, first run juno archive DIR --to ARCHIVE --detach.
DIR continues an archive that is only a backup, and leaves any other for good: give its next gateway
a new, empty --archive.

A directory that was copied or moved archives no entries of its own until it is promoted. After a
promotion, its rounds refuse every other archive that its original has written. To continue one,
name it with --archive. DIR may be running for that.

Lost entries may have voided a scheduled payment. So --accept-loss holds deadlines if any entry is
pending. Send the lost commands again, and then end the hold with juno resume. A halt or the
revocation of a token is lost too, unless DIR has heard of it. Repeat those before you serve DIR.

The command also refuses if DIR has a key that cannot sign, such as one from before a rotation.
--accept-unusable-keys promotes it all the same.

Exit code 4 means that the old primary may have been stopped, and DIR has not taken over: repeat the
command. A promotion does not end a halt. See docs/operate/FAILOVER.md.
`,
	Args:  "[DIR]",
	Setup: setupPromoteBooks,
}

// lockPoll is the interval at which a promotion tries to lock a directory, or to reach its gateway.
const lockPoll = 20 * time.Millisecond

// lockGrace is how long a promotion waits for the lock of a directory before it says so.
const lockGrace = time.Second

// promotion is one run of juno promote.
type promotion struct {
	c                                 cli.Console
	party                             *cosign.Party
	path                              string
	acceptLoss, acceptKeys, hold, yes bool
	// addedArchive is the value of --archive if it has become the setting archive, or else "".
	addedArchive string
}

func setupPromote(set *flag.FlagSet) cli.Action {
	address := set.String("archive", "",
		"the `directory` or s3://BUCKET/PREFIX of the archive, if DIR has no setting archive")
	hold := set.Bool("hold-deadlines", false, holdUsage)
	accept := set.Bool("accept-loss", false,
		"accept that the last acknowledged entries may never have reached DIR or its archive")
	acceptKeys := set.Bool("accept-unusable-keys", false, unusableKeysUsage)
	yes := yesFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if err := refuseEmpty(set, "archive"); err != nil {
			return err
		}
		if !archiver.FitsSetting(*address) {
			return cli.Usagef("--archive begins or ends with a blank, or has a line break")
		}
		p := &promotion{
			c: c, path: words[0], acceptLoss: *accept, acceptKeys: *acceptKeys, hold: *hold,
			yes: *yes,
		}
		if p.party, err = cosign.Open(p.path, nil); err != nil {
			return err
		}
		if err := p.checkDirectory(); err != nil {
			return err
		}
		if done, err := p.continueArchive(ctx, *address); done {
			return err
		}
		undo, err := keepSettings(p.path)
		if err != nil {
			return err
		}
		if err := p.useArchive(ctx, *address); err != nil {
			return err
		}
		defer func() {
			// A directory that has followed the tail, or may have claimed it, needs the setting.
			if err != nil && p.addedArchive != "" && !takeover.IsBound(vfs.OS{}, p.path) {
				err = errors.Join(err, undo())
			}
		}()
		if err := p.checkVersions(ctx); err != nil {
			return err
		}
		if err := p.revokeTokens(ctx); err != nil {
			return err
		}
		return p.run(ctx)
	}
}

// checkDirectory refuses a directory that cannot be the primary as it is.
func (p *promotion) checkDirectory() error {
	if err := takeover.CheckRetired(vfs.OS{}, p.path); err != nil {
		return err
	}
	if err := bookroot.CheckPlace(p.party.Dir); err != nil {
		return fmt.Errorf("nothing was promoted, because that could replace another book: %w", err)
	}
	_, errKey := p.party.Dir.NodePublic()
	switch {
	case len(p.party.Members().Voters) > 1:
		return fmt.Errorf("%s belongs to a cluster, which chooses its leader itself; if it has "+
			"lost its quorum, use juno recover", p.path)
	case copymark.Read(vfs.OS{}, p.path).Rewound:
		return fmt.Errorf("%s ends at a chosen point, so a write would fork the ledger; to "+
			"continue it: juno recover continue %s NEWDIR", p.path, shellWord(p.path))
	case errKey != nil:
		return fmt.Errorf("%w; a primary needs the node's key: juno restore %s NEWDIR --keys KEYS "+
			"&& juno promote NEWDIR", errKey, shellWord(p.path))
	}
	return nil
}

// continueArchive is the promotion of a directory that has taken over without an archive, and now
// only needs the right to add to it. done is false for any other directory. The address may be a
// second archive, and the directory's node may be running.
func (p *promotion) continueArchive(ctx context.Context, address string) (done bool, err error) {
	if p.hold || backend.IsCopy(p.path) {
		return false, nil
	}
	withGuard(p.c, p.path, func(guard *takeover.Guard) {
		address = cmp.Or(address, guard.Archive)
		if done = guard.IsExcludedFrom(ctx, address); !done {
			return
		} else if !p.acceptLoss {
			err = fmt.Errorf("the archive %s belongs to another directory, whose last entries may "+
				"never have reached it. If %s replaces that directory, stop the other one for "+
				"good, and add --accept-loss", salvage.NameOf(address), p.path)
		} else if err = guard.Continue(ctx, address); err == nil && guard.Archive == "" {
			err = archiver.WriteSetting(p.party.Dir, address)
		}
	})
	if done && err == nil {
		fmt.Fprintf(p.c.Out, "%s is the primary, and its rounds now continue the archive %s\n",
			p.path, salvage.NameOf(address))
	}
	return done, err
}

// keepSettings returns a function that puts back the present juno.conf of a directory.
func keepSettings(dir string) (undo func() error, _ error) {
	path := filepath.Join(dir, "juno.conf")
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return func() error { return os.Remove(path) }, nil
	}
	return func() error { return vfs.WriteFile(vfs.OS{}, path, text) }, err
}

// useArchive stores the address of --archive as the directory's setting archive. It does nothing if
// the address is empty. It fails if the setting names another archive, unless that is lost; see
// takeover.Guard.IsReplacement.
func (p *promotion) useArchive(ctx context.Context, address string) error {
	if address == "" {
		return nil
	}
	dir := p.party.Dir
	configured, err := archiver.CheckSetting(dir, address)
	if _, overridden := os.LookupEnv("JUNO_ARCHIVE"); err != nil && !overridden {
		withGuard(p.c, p.path, func(guard *takeover.Guard) {
			switch replaces := guard.IsReplacement(ctx, address); {
			case replaces && p.acceptLoss:
				err = nil
			case replaces:
				err = p.refuseWithoutTail(fmt.Errorf("the archive %s of the settings is lost",
					salvage.NameOf(guard.Archive)), address)
			case guard.LacksArchive(ctx) && !outage.IsGivenUp(vfs.OS{}, p.path, guard.Archive):
				err = fmt.Errorf("%w. %s", err, guard.ReplacingAdvice(salvage.NameOf(address)))
			}
		})
	}
	if err != nil {
		return err
	} else if configured {
		return archiver.WriteSetting(dir, address)
	}
	// A mistyped address must not become the setting, which would contradict the right one.
	if _, err := salvage.Open(ctx, address, dir.Genesis.ID(), warnTo(p.c)); err != nil {
		return fmt.Errorf("--archive: %w. Check the address. %s", err, tail.OutageAdvice)
	}
	p.addedArchive = address
	return dir.SetArchive(archivefile.Absolute(address))
}

// run promotes the directory itself, or asks the gateway that has it open. It waits while another
// process has the lock of a copy, which is then being updated, or opened by a gateway.
func (p *promotion) run(ctx context.Context) error {
	// asked says that a gateway has promoted the directory, and is opening it again.
	asked, waited := false, false
	// A standby may become the primary without a reply, so asked does not show every promotion.
	wasPrimary := !backend.IsCopy(p.path)
	for began := time.Now(); ; {
		err := datadir.ErrLocked
		if p.acceptLoss && backend.RunsNode(p.party.Dir) {
			return runningError{p.path, "stop its gateway before --accept-loss"}
		}
		if !asked && backend.HasStandby(p.path) {
			wasPrimary = false
			err = p.askStandby(ctx)
			if asked = err == nil; !asked && !errors.Is(err, backend.ErrNoStandby) {
				return err
			}
		} else if last, errRunning := backend.RunningPrimary(ctx, p.party.Dir); errRunning == nil {
			return p.concludeRunning(last, wasPrimary)
		} else if !asked {
			if err = p.promoteHere(ctx); !errors.Is(err, datadir.ErrLocked) {
				return err
			}
		} else if backend.IsCopy(p.path) {
			return fmt.Errorf("%s was promoted, but another copy has taken over since; to replace "+
				"that one, repeat the command", p.path)
		}
		waiting := time.Since(began)
		if waiting > backend.ConnectWithin && !backend.IsCopy(p.path) {
			return p.giveUp(asked, err)
		} else if waiting > lockGrace && !waited && !asked {
			waited = true
			fmt.Fprintf(p.c.Err, "note: waiting for the process that has %s open\n", p.path)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(lockPoll):
		}
	}
}

// askStandby promotes the directory through the socket of its gateway.
func (p *promotion) askStandby(ctx context.Context) error {
	if p.acceptLoss || p.hold {
		return fmt.Errorf("a gateway runs in %s: stop it before --accept-loss or --hold-deadlines",
			p.path)
	}
	return backend.PromoteRunning(ctx, p.path, p.acceptKeys)
}

// concludeRunning ends the promotion of a directory whose node runs, and has the entry last.
// wasPrimary says that the directory was the primary before the command.
func (p *promotion) concludeRunning(last juno.Index, wasPrimary bool) error {
	if p.hold || !takeover.IsBound(vfs.OS{}, p.path) {
		return runningError{p.path, "stop that process, and repeat the command"}
	}
	if wasPrimary {
		p.printUnchanged(last)
	} else {
		p.printPromoted(last)
	}
	return nil
}

// runningError refuses the promotion of a directory whose node runs. It does not have the text of
// its vfs.LockedError, which suggests another directory.
type runningError struct{ path, remedy string }

// Error implements error.
func (e runningError) Error() string {
	return fmt.Sprintf("%s: %v; %s", e.path, datadir.ErrLocked, e.remedy)
}

// Unwrap lets explainOpenBook say how to close only one book.
func (e runningError) Unwrap() error { return &vfs.LockedError{Dir: e.path} }

// giveUp ends the wait for a directory that is no copy, and whose node does not answer.
func (p *promotion) giveUp(promoted bool, locked error) error {
	if !promoted {
		return fmt.Errorf("%w; stop that process, and repeat the command", locked)
	}
	fmt.Fprintf(p.c.Out, "promoted; %s is the primary, and its gateway is still starting\n", p.path)
	return nil
}

func (p *promotion) printPromoted(last juno.Index) {
	fmt.Fprintf(p.c.Out, "promoted; %s is the primary, and its last entry is %d\n", p.path, last)
}

func (p *promotion) printUnchanged(last juno.Index) {
	fmt.Fprintf(p.c.Out, "%s is the primary already, and its last entry is %d\n", p.path, last)
}
