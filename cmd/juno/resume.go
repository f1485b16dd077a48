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
	"juno/internal/cli"
	"juno/internal/keys/cosign"
	"juno/internal/serve/backend"
	"juno/internal/storage/takeover"
)

var resumeVerb = cli.Verb{
	Name:    "resume",
	Summary: "resume writes after a freeze, and hold or release deadlines",
	Help: `  juno resume books --hold-deadlines    accept commands, and keep overdue entries pending
  juno resume books                     accept commands, and end the overdue pending entries
  juno resume --books tenants           the same for every book of a gateway

It lists the pending entries whose deadline has passed. While deadlines are held, those can still be
voided or captured. DIR is the clients' directory of a cluster, or an embedded ledger that no
process has open. Administrators approve; in a ledger that has none, the key of its node does.

On a single-node ledger, it also makes DIR the primary, even if DIR is a backup, a standby or a
restored copy. The next round of juno archive records that in the archive, and abandons any later
entries of the old primary that it finds there. Other directories that can read the archive then
refuse to write. The exception is a copy of DIR that is made or updated later: a write to it still
makes it take over.

For a failover, use juno promote instead, which catches up and fences the old primary at once. See
docs/FAILOVER.md, and docs/BACKUP.md for held deadlines.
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

// isEmbedded reports whether a party's directory is to be resumed in this process, and not over the
// network. That is so if the ledger has one voter and no administrators. With one voter and
// administrators, the directory must also have the node's key, and must not be in use.
func isEmbedded(party *cosign.Party) bool {
	m := party.Members()
	if len(m.Voters) > 1 || m.AdminThreshold == 0 {
		return len(m.Voters) == 1
	}
	if _, err := party.Dir.NodePublic(); err != nil {
		return false
	}
	lock, err := party.Dir.Lock()
	return err == nil && lock.Close() == nil
}

// resumeDirectory makes a directory the primary, and holds or releases its deadlines.
func resumeDirectory(
	ctx context.Context, c cli.Console, party *cosign.Party, s *signing, change *juno.ModeChange,
) error {
	path, holds := party.Dir.Path, change.HoldDeadlines
	warnOfBookName(c, path)
	if _, err := party.Dir.NodePublic(); err != nil {
		return resumeUnopened(ctx, c, path, holds, fmt.Errorf("%w: %w", juno.ErrReadOnly, err))
	}
	o, halted, err := prepareResume(ctx, c, path)
	if errors.Is(err, datadir.ErrLocked) {
		err = fmt.Errorf("%w; stop that process, and repeat the command", err)
		return resumeUnopened(ctx, c, path, holds, err)
	} else if err != nil {
		return err
	}
	// approved is true if administrators are to sign the resume: the directory has one of their
	// keys, or the flags ask for their signatures. They are not required, because a takeover needs
	// only the node's key, and a standby seldom has an administrator's.
	admins, _ := party.Dir.AdminNames()
	approved := party.Members().AdminThreshold > 0 && (len(admins) > 0 || s.shared() || *s.by != "")
	// No mode change is logged if there is no hold to begin or end, no halt to end, and no approval
	// to record. The directory then only takes over.
	if !holds && !o.held && !halted && !approved {
		change = nil
	} else if change, err = approveEmbedded(ctx, c, party, s, change); change == nil {
		return err
	}
	ledger, err := backend.OpenFor(ctx, unlimitedOptions(c), path, takeover.Resume, change)
	if err != nil {
		return err
	}
	halted = ledger.Status().Halted
	err = errors.Join(ledger.Internal().CheckWritable(), ledger.Close())
	if err != nil {
		return err
	}
	o.print(c.Out)
	o.warnOfContracts(c.Err, holds)
	switch {
	case holds:
		o.advise(c.Out, path, true)
	case change != nil:
		fmt.Fprintln(c.Out, "resumed; deadlines are no longer held")
	// The node is halted although this run has logged no resume, so the halt has come from the
	// archive.
	case halted:
		return fmt.Errorf("%s has taken over, and its archive records a halt: start it, and run "+
			"juno resume with the administrators' directory", path)
	default:
		fmt.Fprintf(c.Out, "resumed; %s has taken over the ledger\n", path)
	}
	return nil
}

// prepareResume first appends the entries that the directory lacks from its archive, so that the
// overdue entries and the halt that it returns are up to date.
func prepareResume(
	ctx context.Context, c cli.Console, path string,
) (o overdue, halted bool, err error) {
	ledger, err := backend.OpenFor(ctx, unlimitedOptions(c), path, takeover.Prepare, nil)
	if err != nil {
		return o, false, err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	if o, err = findOverdue(ctx, c, ledger); err != nil {
		return o, false, err
	}
	if halted, _, err = ledger.Halted(ctx); err != nil {
		return o, false, err
	}
	return o, halted, checkTakeover(ctx, c, ledger)
}

// resumeUnopened handles a directory that cannot be opened for writing, because it is in use or has
// no node key. obstacle is that error. It is returned if the resume would have to hold or release
// deadlines, which takes an entry in the log, or if the directory is a backup, a standby, or
// another copy that is in use.
//
// Otherwise, a directory that is in use is taken for a running primary. resumeUnopened then records
// in its files that an operator has confirmed it as the only writer, which needs no lock. A
// directory without a node key is not changed.
func resumeUnopened(
	ctx context.Context, c cli.Console, path string, holds bool, obstacle error,
) (err error) {
	inUse := errors.Is(obstacle, datadir.ErrLocked)
	if holds || backend.IsBackup(path) || inUse && backend.IsCopy(path) {
		return obstacle
	}
	reader, err := backend.OpenReader(unlimitedOptions(c), path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, reader.Close()) }()
	if report, err := reader.Report(ctx); err != nil || report.DeadlinesHeld {
		return cmp.Or(err, obstacle)
	}
	if !inUse {
		fmt.Fprintf(c.Out, "deadlines are not held in %s; nothing was changed\n", path)
		return nil
	}
	guard := reader.Internal().Guard()
	guard.Check(ctx)
	// Without a refresh, the archive could seem to be ahead of the running primary.
	if err := reader.Refresh(); err != nil {
		return err
	}
	if err := guard.Confirm(reader.Head().Index); err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "resumed; %s has taken over the ledger\n", path)
	return nil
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
