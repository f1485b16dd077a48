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
)

var resumeVerb = cli.Verb{
	Name:    "resume",
	Summary: "resume writes after a freeze, and hold or release deadlines",
	Help: `  juno resume books --hold-deadlines    accept commands, and end no pending entry by time
  juno resume books                     accept commands, and end the overdue pending entries

It lists the pending entries whose deadline has passed. While deadlines are held, those can still be
voided or captured. DIR is the clients' directory of a cluster, or an embedded ledger that no
process has open. Administrators approve; in a ledger that has none, the key of its node does.

A backup of an embedded ledger takes over with this command, as with its first write.
`,
	Args:  "DIR",
	Setup: setupMode(false),
}

// overdueWithin bounds how long the list of overdue entries delays a resume.
const overdueWithin = 10 * time.Second

// listOverdue prints the overdue entries of a cluster. A failure must not prevent a resume.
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

// isEmbedded reports whether a party's directory is that of a ledger's only node, which no
// administrator can reach over the network.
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

// resumeDirectory holds or releases the deadlines of an embedded ledger.
func resumeDirectory(
	ctx context.Context, c cli.Console, party *cosign.Party, s *signing, change *juno.ModeChange,
) error {
	path := party.Dir.Path
	reader, err := backend.OpenReader(unlimitedOptions(c), path)
	if err != nil {
		return err
	}
	o, err := findOverdue(ctx, c, reader)
	if err == nil {
		err = checkTakeover(ctx, c, reader)
	}
	if err = errors.Join(err, reader.Close()); err != nil {
		return err
	}
	if !o.held && !change.HoldDeadlines && party.Members().AdminThreshold == 0 {
		if backend.IsBackup(path) {
			o.print(c.Out)
			return resumeBackup(c, path)
		}
		fmt.Fprintf(c.Out, "deadlines are not held in %s; nothing was changed\n", path)
		return nil
	}
	if change, err = approveEmbedded(ctx, c, party, s, change); change == nil {
		return err
	}
	ledger, err := backend.OpenResuming(unlimitedOptions(c), path, change)
	if errors.Is(err, datadir.ErrLocked) {
		return fmt.Errorf("%w; stop that process, and repeat the command", err)
	} else if err != nil {
		return err
	}
	if change.HoldDeadlines { // the start may have appended entries from the archive
		if o, err = findOverdue(ctx, c, ledger); err != nil {
			return errors.Join(err, ledger.Close())
		}
	}
	o.print(c.Out)
	o.warnOfContracts(c.Err, change.HoldDeadlines)
	if change.HoldDeadlines {
		o.advise(c.Out, path, true)
	} else {
		fmt.Fprintln(c.Out, "resumed; deadlines are no longer held")
	}
	return ledger.Close()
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
