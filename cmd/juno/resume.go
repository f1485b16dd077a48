package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/admin/cosign"
	"juno/internal/cli"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/backend"
)

var resumeVerb = cli.Verb{
	Name:    "resume",
	Summary: "resume writes after a freeze or a restore, and hold or release deadlines",
	Help: `  juno resume books --hold-deadlines       accept commands; keep overdue entries pending
  juno resume books                        accept commands; end the overdue pending entries
  juno resume books --release-deadlines    the same if its takeover has begun the hold
  juno resume books --accept-loss          make a restored copy the primary
  juno resume --books tenants              every book of a gateway

It lists the pending entries whose deadline has passed. While deadlines are held, those can still be
voided or captured. DIR is the clients' directory of a cluster, or the directory of a single node,
which a gateway may have open. Administrators approve; in a ledger that has none, the key of its
node does.

If DIR is a backup or a restored copy without an archive, --accept-loss makes it the primary. The
old primary is not fenced, so keep it stopped. The copy may lack entries, so its deadlines are held
if any entry is pending. Send the lost commands again, and then end the hold with
--release-deadlines. Without that flag, repeating the command keeps the hold.

A copy with an archive is refused. It needs juno promote, which catches up and fences the old
primary. See docs/operate/FAILOVER.md, and docs/operate/BACKUP.md for held deadlines.
`,
	Args:  "[DIR]",
	Setup: forBooks(setupMode(false), "sign-only", "with"),
}

// overdueWithin bounds how long the list of overdue entries delays a resume.
const overdueWithin = 10 * time.Second

// listOverdue prints the overdue entries of a cluster. holds is true if the resume is to hold
// deadlines. A failure is only a warning, because it must not prevent a resume.
func listOverdue(ctx context.Context, c cli.Console, k *backend.Remote, holds bool) {
	ctx, cancel := context.WithTimeout(ctx, overdueWithin)
	defer cancel()
	o, err := findOverdue(ctx, c, k.Reading(client.Local)) // a halt can prevent a quorum read
	if err != nil {
		warnUnlisted(c, err)
	}
	o.print(c.Out)
	o.warnOfContracts(c.Err, holds)
}

// isEmbedded reports whether a party's directory is to be resumed in place, and not over the
// network. That is so if the ledger has one voter. If it has administrators, the directory must
// also have the node's key.
func isEmbedded(party *cosign.Party) bool {
	m := party.Members()
	_, errKey := party.Dir.NodePublic()
	return len(m.Voters) == 1 && (m.AdminThreshold == 0 || errKey == nil)
}

// resumption is one run of juno resume on the directory of a single node.
type resumption struct {
	c       cli.Console
	party   *cosign.Party
	signing *signing
	// asked is the change that the command line asks for, without approvals.
	asked *juno.ModeChange
	// release is --release-deadlines.
	release, acceptLoss, acceptKeys, yes bool
}

// resumeState is what a resume finds in a directory.
type resumeState struct {
	overdue
	halted, copied bool
	// running says that another process has the directory open.
	running bool
}

// run holds or releases the directory's deadlines, and lets a copy take over.
func (r *resumption) run(ctx context.Context) error {
	path := r.party.Dir.Path
	warnOfBookName(r.c, path)
	if _, err := r.party.Dir.NodePublic(); err != nil {
		return fmt.Errorf("%w: %w", juno.ErrReadOnly, err)
	}
	found, err := r.inspect(ctx)
	if err != nil {
		return err
	}
	// keeps says that a hold after this command is one that a repetition must not end.
	keeps := found.copied && !r.asked.HoldDeadlines ||
		found.held && !r.release && hasResumeHold(path)
	logs, err := r.plan(&found, keeps)
	if err != nil {
		return err
	}
	var change *juno.ModeChange
	if logs {
		if change, err = approveEmbedded(ctx, r.c, r.party, r.signing, r.asked); change == nil {
			return err
		}
	}
	holds := r.asked.HoldDeadlines || found.held && !logs
	// The mark is set before the takeover and removed after the release, so that a crash in between
	// leaves no hold without it.
	if keeps && holds {
		if err := markResumeHold(path, true); err != nil {
			return err
		}
	}
	if err := r.apply(ctx, found.running, change); err != nil {
		return err
	}
	if !keeps {
		if err := markResumeHold(path, false); err != nil {
			return err
		}
	}
	found.print(r.c.Out)
	found.warnOfContracts(r.c.Err, holds)
	switch {
	case found.copied:
		fmt.Fprintf(r.c.Out, "resumed; %s has taken over the ledger\n", path)
	case !logs && !holds:
		fmt.Fprintf(r.c.Out, "resumed; deadlines are not held in %s\n", path)
	case !holds:
		fmt.Fprintln(r.c.Out, "resumed; deadlines are no longer held")
	}
	if holds {
		found.advise(r.c.Out, path, true)
	}
	return nil
}

// inspect reads the directory. Unless it is in use, it first appends the entries that it lacks from
// its archive, so that the result is up to date. It fails for a copy that must not take over.
func (r *resumption) inspect(ctx context.Context) (found resumeState, err error) {
	path, o := r.party.Dir.Path, unlimitedOptions(r.c)
	found.copied = backend.IsCopy(path)
	if found.copied && r.release {
		return found, fmt.Errorf("%s is a copy, and must take over first: leave out "+
			"--release-deadlines", path)
	}
	ledger, err := backend.OpenFor(ctx, o, path, takeover.Prepare|takeover.Resume, nil)
	found.running = errors.Is(err, datadir.ErrLocked)
	if found.running && found.copied {
		return found, fmt.Errorf("%w; stop that process, and repeat the command", err)
	} else if found.running {
		ledger, err = backend.OpenPresent(o, path)
	}
	if err != nil {
		return found, err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	if found.overdue, err = findOverdue(ctx, r.c, ledger); err != nil {
		return found, err
	}
	if found.halted, _, err = ledger.Halted(ctx); err != nil || !found.copied {
		return found, err
	}
	if !r.acceptLoss {
		return found, fmt.Errorf("%s is a copy without an archive, so it may lack the newest "+
			"entries, and cannot stop the old primary. If the ledger has an archive, use juno "+
			"promote with --archive. Otherwise stop the old primary for good, and run: juno "+
			"resume %s --accept-loss", path, shellWord(path))
	}
	if err := checkTakeoverKeys(r.c, ledger, r.acceptKeys); err != nil {
		return found, err
	}
	return found, checkTakeover(r.c, r.yes, ledger)
}

// plan reports whether a mode change is to be logged. For a takeover, it adds a hold to that change
// if one is needed. keeps says that an existing hold must stay.
func (r *resumption) plan(found *resumeState, keeps bool) (logs bool, _ error) {
	// approved is true if administrators are to sign the resume: the directory has one of their
	// keys, or the flags ask for their signatures. They are not required, because a takeover needs
	// only the node's key, and a standby seldom has an administrator's.
	members, s := r.party.Members(), r.signing
	admins, _ := r.party.Dir.AdminNames()
	approved := members.AdminThreshold > 0 && (len(admins) > 0 || s.shared() || *s.by != "")
	if !found.copied && keeps {
		r.asked.HoldDeadlines = true
		return found.halted, nil
	}
	if !found.copied || r.asked.HoldDeadlines {
		return r.asked.HoldDeadlines || found.held || found.halted || approved, nil
	}
	if !found.held && !needsHold(r.party.Dir.Path, &found.overdue) {
		return approved, nil
	}
	obstacle := holdObstacle(r.party, members, &found.overdue)
	switch {
	case obstacle == "":
		r.asked.HoldDeadlines = true
		return true, nil
	case found.held || found.halted:
		// The takeover ends neither, so no deadline passes until the administrators resume.
		return false, nil
	}
	return approved, confirmUnheld(r.c, r.yes, obstacle)
}

// apply logs a change, unless it is nil. If no node runs in the directory, it starts one for a
// moment, with which a copy takes over.
func (r *resumption) apply(ctx context.Context, running bool, change *juno.ModeChange) error {
	dir := r.party.Dir
	if running && change == nil {
		return nil
	} else if running {
		return backend.ResumeRunning(ctx, dir, change)
	}
	ledger, err := backend.OpenFor(ctx, unlimitedOptions(r.c), dir.Path, takeover.Resume, change)
	if err != nil {
		return err
	}
	halted := ledger.Status().Halted
	err = errors.Join(ledger.Internal().CheckWritable(), ledger.Close())
	if err == nil && halted && change == nil {
		return fmt.Errorf("%s is the primary, and the ledger is halted: start it, and run juno "+
			"resume with the administrators' directory", dir.Path)
	}
	return err
}

// approveEmbedded is signing.approveMode for a ledger that may have no administrators.
func approveEmbedded(
	ctx context.Context, c cli.Console, party *cosign.Party, s *signing, change *juno.ModeChange,
) (*juno.ModeChange, error) {
	if party.Members().AdminThreshold > 0 {
		party, err := cosign.Open(party.Dir.Path, words(*s.by))
		if err != nil {
			return nil, err
		}
		return s.approveMode(ctx, c, party, change)
	}
	if s.shared() || *s.by != "" {
		return nil, cli.Usagef("%s has no administrators, so its node approves: omit --by, "+
			"--sign-only and --with", party.Dir.Path)
	}
	key, err := party.Dir.NodeKey()
	if err != nil {
		return nil, fmt.Errorf("%w: %w", juno.ErrReadOnly, err)
	}
	change.Nonce = cmp.Or(change.Nonce, nowMillis())
	change.Approve(key, party.Dir.Genesis.ID())
	return change, nil
}
