package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"time"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/cli"
	"juno/internal/keys/cosign"
	"juno/internal/keys/inventory"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/copymark"
	"juno/internal/storage/halt"
	"juno/internal/storage/takeover"
	"juno/objects"
	"juno/vfs"
)

var promoteVerb = cli.Verb{
	Name:    "promote",
	Summary: "make a standby the primary, in a failover or a switch-over",
	Help: `  juno promote standby                     catch up, and replace the primary
  juno promote books --abandon             undo a mistaken promotion of another directory
  juno promote --books tenants             every book of a gateway, after juno restore --books

A failover of a ledger of one node takes three commands:

  juno gateway books --archive s3://bucket/books                           on the primary
  juno restore s3://bucket/books standby --update --follow --keys saved    on the standby
  juno promote standby                                                     when it is needed

Stop the old primary first if you can. It learns of the promotion only from the archive, so a
primary that cannot read the archive goes on accepting payments. After a clean stop nothing is lost,
and to fail back you promote the old primary in the same way.

The command waits for a running update, appends the entries that DIR lacks from its archive, and
makes DIR the primary. It then stores a signed promotion record in the archive, which begins a new
timeline. Every other directory that reads the record is fenced: it refuses writes. A running
primary reads the record within a minute. Entries that the old primary archives afterwards are
abandoned. They stay in the archive, juno status names them, and juno restore --writer restores them
read-only.

DIR may lack the old primary's last entries, which may have voided a scheduled payment. So if any
entry is pending, or with --hold-deadlines, the command holds deadlines. Send the lost commands
again, and then end the hold with juno resume.

The promotion is refused if it would give up archived entries. That happens if DIR has another
history than the archive, if the entries cannot be read, or if a copy wrote them without a
promotion. --abandon keeps the history of DIR, and abandons those entries.

It also refuses if the archive is not named, unreachable or empty, or has a forged or damaged
promotion record. --force promotes DIR anyway. Without the archive, nobody is fenced until a later
round of juno archive or of a gateway stores the record.

Exit code 0 means that the record is stored, unless a warning of --force says otherwise. Exit code 4
means that DIR accepts writes, but that the record may not be stored: repeat the command. A
promotion does not end a halt. See docs/FAILOVER.md.
`,
	Args:  "[DIR]",
	Setup: forBooks(setupPromote, "abandon"),
}

// lockPoll is the interval at which a promotion tries to lock a standby that is being updated.
const lockPoll = 20 * time.Millisecond

// lockGrace is how long a promotion tries to lock a directory that is not a copy. juno restore
// --follow may hold that lock for a moment, but a running primary keeps it.
const lockGrace = time.Second

// promotion is one run of juno promote.
type promotion struct {
	c      cli.Console
	party  *cosign.Party
	path   string
	intent takeover.Intent
	hold   bool
	yes    bool

	// waited reports whether the note about waiting for an update was printed.
	waited bool
}

func setupPromote(set *flag.FlagSet) cli.Action {
	address := set.String("archive", "",
		"the `directory` or s3://BUCKET/PREFIX of the archive, if DIR has no setting archive")
	hold := set.Bool("hold-deadlines", false, holdUsage)
	abandon := set.Bool("abandon", false, "keep the history of DIR, and give up other entries")
	force := set.Bool("force", false, "promote without the archive, or despite a bad record")
	yes := yesFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if err := refuseEmpty(set, "archive"); err != nil {
			return err
		}
		if !archiver.FitsSetting(*address) {
			return cli.Usagef("--archive begins or ends with a blank, or has a line break")
		}
		p := &promotion{c: c, path: words[0], intent: takeover.Promote, hold: *hold, yes: *yes}
		if *abandon {
			p.intent |= takeover.Abandon
		}
		if *force {
			p.intent |= takeover.Force
		}
		if p.party, err = cosign.Open(p.path, nil); err != nil {
			return err
		}
		if err := p.checkDirectory(); err != nil {
			return err
		}
		if err := p.useArchive(ctx, *address); err != nil {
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
		return fmt.Errorf("nothing was promoted, because that could fence another book: %w", err)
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

// useArchive stores the address of --archive as the directory's setting archive. It does nothing if
// the address is empty, and fails if the setting names another archive.
func (p *promotion) useArchive(ctx context.Context, address string) error {
	if address == "" {
		return nil
	}
	dir := p.party.Dir
	configured, err := archiver.CheckSetting(dir, address)
	if err != nil {
		return err
	}
	if !configured && !p.intent.Has(takeover.Force) {
		// A mistyped address must not become the setting, which would contradict the right one.
		if _, err := salvage.Open(ctx, address, dir.Genesis.ID(), warnTo(p.c)); err != nil {
			return fmt.Errorf("--archive: %w. Is it mounted, and is the address right? To go on "+
				"without its entries, and without fencing the old primary, add --force", err)
		}
	}
	return archiver.WriteSetting(dir, address)
}

// run opens the directory twice. The first time, prepare lets it catch up and runs the checks, and
// no node is started. The second time, the directory takes over. run then stores the promotion
// record in the archive.
func (p *promotion) run(ctx context.Context) (err error) {
	o, change, err := p.prepare(ctx)
	if err != nil {
		return err
	}
	// This start catches up once more, because the old primary may still be archiving.
	ledger, err := p.open(ctx, p.intent, change)
	if err != nil {
		return err
	}
	err = ledger.Internal().CheckWritable()
	// The entries of that start may include the first pending one.
	if err == nil && change == nil && !o.pending {
		if o, change, err = p.planHold(ctx, ledger); change != nil && err == nil {
			_, err = ledger.Propose(ctx, juno.EntryMode, change.Payload())
		}
	}
	if err == nil {
		err = p.publish(ctx, ledger)
	}
	last := lastEntry(ledger)
	if err = errors.Join(err, ledger.Close()); err != nil {
		return err
	}
	o.print(p.c.Out)
	o.warnOfContracts(p.c.Err, change != nil || o.held)
	fmt.Fprintf(p.c.Out, "promoted; %s is the primary, and its last entry is %d\n", p.path, last)
	// The deadlines are held, by this promotion or since earlier.
	if change != nil || o.held {
		o.advise(p.c.Out, p.path, true)
	}
	return nil
}

// lastEntry returns the newest committed entry, which may not have been executed yet.
func lastEntry(ledger *embedded.Ledger) juno.Index {
	return max(ledger.Head().Index, ledger.Status().Committed.Index)
}

// open opens the directory with an intent, which says whether it only catches up or also takes
// over. change, unless nil, is logged first. No overdue entry is ended. If another process has the
// lock, open waits: without a limit for a copy, which is probably being updated, and otherwise for
// lockGrace.
func (p *promotion) open(
	ctx context.Context, intent takeover.Intent, change *juno.ModeChange,
) (*embedded.Ledger, error) {
	o := unlimitedOptions(p.c)
	o.DeferDeadlines = true
	for began := time.Now(); ; {
		ledger, err := backend.OpenFor(ctx, o, p.path, intent, change)
		if !errors.Is(err, datadir.ErrLocked) {
			return ledger, err
		}
		if waited := time.Since(began) > lockGrace; waited && !backend.IsCopy(p.path) {
			return nil, fmt.Errorf("%w; stop that process, and repeat the command", err)
		} else if waited && !p.waited {
			p.waited = true
			fmt.Fprintf(p.c.Err, "note: waiting for the update of %s to end\n", p.path)
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(lockPoll):
		}
	}
}

// prepare appends the entries that the directory lacks from its archive, or fails if the promotion
// must be refused. It returns the overdue entries, and the signed mode change that holds the
// deadlines, if one is needed.
func (p *promotion) prepare(ctx context.Context) (o overdue, _ *juno.ModeChange, err error) {
	ledger, err := p.open(ctx, p.intent|takeover.Prepare, nil)
	if err != nil {
		return o, nil, err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	for _, problem := range inventory.Compare(ctx, ledger.Directory(), ledger.Directory(), 0) {
		warnTo(p.c)(problem)
	}
	// Ask for a confirmation if a recovery has replaced this ledger.
	if text := ledger.Internal().Guard().Last().Superseded(); text != "" {
		if err := confirmTakeover(p.c, p.yes, text); err != nil {
			return o, nil, err
		}
	}
	if halted, _ := isHalted(ctx, ledger); halted { // planHold returns the error
		fmt.Fprintf(p.c.Err, "note: the ledger is halted, and stays so until juno resume, which "+
			"also takes --hold-deadlines\n")
	}
	return p.planHold(ctx, ledger)
}

// planHold returns the overdue entries, and the signed mode change that holds the deadlines, if one
// is needed.
func (p *promotion) planHold(
	ctx context.Context, ledger *embedded.Ledger,
) (o overdue, _ *juno.ModeChange, err error) {
	if o, err = findOverdue(ctx, p.c, ledger); err != nil {
		return o, nil, err
	}
	// A hold is logged as a resume, which would end a halt. A halted ledger acts on no deadline.
	halted, err := isHalted(ctx, ledger)
	if err != nil || halted || o.held || !p.hold && !needsHold(p.path, &o) {
		return o, nil, err
	}
	if obstacle := holdObstacle(p.party, ledger.Membership(), &o); obstacle != "" && !p.hold {
		return o, nil, confirmUnheld(p.c, p.yes, obstacle)
	}
	change, err := p.approveHold(ledger.Membership())
	return o, change, err
}

// isHalted reports whether the ledger is halted, according to the directory or to a signed mode
// change in its archive.
func isHalted(ctx context.Context, ledger *embedded.Ledger) (bool, error) {
	halted, number, err := ledger.Halted(ctx)
	if err != nil {
		return false, err
	}
	own := halt.State{Halted: halted, Number: number}
	guard := ledger.Internal().Guard()
	state, err := guard.Last().NewestHalt(ctx, own, ledger.Membership())
	return state.Halted, err
}

// approveHold signs the change that holds the deadlines, with the keys of the directory.
func (p *promotion) approveHold(members *juno.EpochConfig) (*juno.ModeChange, error) {
	hold := &juno.ModeChange{HoldDeadlines: true, Nonce: nowMillis(), Reason: "promote"}
	keys, err := cosign.Approvers(p.path, members, p.party.Dir.NodeKey)
	for i := 0; err == nil && i < len(keys); i++ {
		err = keys[i].Try(func(key juno.PrivateKey) { hold.Approve(key, p.party.Dir.Genesis.ID()) })
	}
	return hold, err
}

// publish runs the round that stores the promotion record, and archives the first entries.
func (p *promotion) publish(ctx context.Context, ledger *embedded.Ledger) error {
	guard := ledger.Internal().Guard()
	var failure error
	// The guard compares the directory with the archive. It does so again after the round, because
	// only the archive shows whether the record was stored.
	found := guard.Check(ctx)
	if found.HasFiles() && !found.IsFenced() {
		failure = p.round(ctx, ledger, guard.Archive)
		found = guard.Check(ctx)
	}
	switch {
	// Another directory has replaced this one as the primary.
	case found.IsFenced():
		return errors.New(found.Describe())
	// The record is in the archive, and names this directory.
	case found.IsPrimary():
		if failure != nil {
			warnTo(p.c)(fmt.Sprintf("the promotion is stored, but the round has failed: %v",
				failure))
		}
		noteAbandoned(ctx, p.c, guard)
	// The archive is not named, cannot be read, or is empty, which --force accepts.
	case p.intent.Has(takeover.Force) && !found.HasFiles():
		warnTo(p.c)("no promotion record is stored, so nobody is fenced: keep the old primary " +
			"stopped. The first round that reaches the archive stores the record")
	default:
		fmt.Fprintf(p.c.Err, "juno promote: %s is the writer, but its promotion record may not be "+
			"stored, so the old primary may not be fenced: %v. Repeat the command\n", p.path,
			cmp.Or(failure, found.Err))
		return cli.ExitUnknown
	}
	return nil
}

// round runs one round of the archiver, without printing its result.
func (p *promotion) round(ctx context.Context, ledger *embedded.Ledger, address string) error {
	store, err := objects.Open(address, vfs.OS{})
	if err != nil {
		return err
	}
	output := archiverOutput(p.c)
	output.Results = io.Discard
	a, err := archiver.New(ledger, archiver.Options{Address: address, Store: store, Output: output})
	if err != nil {
		return err
	}
	return a.RoundWhenUnlocked(ctx)
}
