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
	Summary: "end a halt, and hold or release deadlines",
	Help: `  juno resume books                     accept commands; end the overdue pending entries
  juno resume books --hold-deadlines    accept commands; keep overdue entries pending
  juno resume --books tenants           every book of a gateway

It lists the pending entries whose deadline has passed. While deadlines are held, those can still be
voided or captured. DIR is the clients' directory of a cluster, or the directory of a single node,
which a gateway may have open. Administrators approve; in a ledger that has none, the key of its
node does.

A backup or a restored copy is refused: juno promote makes it the primary. See
docs/operate/BACKUP.md for held deadlines.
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
	release bool
}

// resumeState is what a resume finds in a directory.
type resumeState struct {
	overdue
	halted bool
	// running says that another process has the directory open.
	running bool
}

// run ends the directory's halt, and holds or releases its deadlines.
func (r *resumption) run(ctx context.Context) error {
	path, s := r.party.Dir.Path, r.signing
	warnOfBookName(r.c, path)
	if _, err := r.party.Dir.NodePublic(); err != nil {
		return fmt.Errorf("%w: %w", juno.ErrReadOnly, err)
	}
	found, err := r.inspect(ctx)
	if err != nil {
		return err
	}
	// A resume that administrators sign is logged even if the directory knows of no halt, so that
	// it outranks one which only the archive has.
	admins, _ := r.party.Dir.AdminNames()
	signed := r.party.Members().AdminThreshold > 0 && (len(admins) > 0 || s.shared() || *s.by != "")
	// A halted ledger has refused the commands that its hold waits for, so the hold outlasts the
	// halt. A change in a file stays as the other administrators have signed it.
	if found.halted && found.held && !r.release && !s.shared() {
		r.asked.HoldDeadlines = true
	}
	holds := r.asked.HoldDeadlines
	logs := holds || found.held || found.halted || signed
	var change *juno.ModeChange
	if logs {
		if change, err = approveEmbedded(ctx, r.c, r.party, s, r.asked); change == nil {
			return err
		}
	}
	if err := r.apply(ctx, found.running, change); err != nil {
		return err
	}
	found.print(r.c.Out)
	found.warnOfContracts(r.c.Err, holds)
	switch {
	case holds:
		found.advise(r.c.Out, path, true)
	case logs:
		fmt.Fprintln(r.c.Out, "resumed; deadlines are no longer held")
	default:
		fmt.Fprintf(r.c.Out, "resumed; deadlines are not held in %s\n", path)
	}
	return nil
}

// inspect reads the directory. Unless it is in use, it first appends the entries that it has
// committed in its archive, so that the result is up to date. It fails for a copy.
func (r *resumption) inspect(ctx context.Context) (found resumeState, err error) {
	path, o := r.party.Dir.Path, unlimitedOptions(r.c)
	ledger, err := backend.OpenFor(ctx, o, path, takeover.Prepare, nil)
	if found.running = errors.Is(err, datadir.ErrLocked); found.running {
		ledger, err = backend.OpenPresent(o, path)
	}
	if err != nil {
		return found, err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	if err := ledger.Internal().Guard().CheckCopy(); err != nil {
		return found, err
	}
	if found.overdue, err = findOverdue(ctx, r.c, ledger); err != nil {
		return found, err
	}
	found.halted, _, err = ledger.Halted(ctx)
	return found, err
}

// apply logs a change, unless it is nil. If no node runs in the directory, it starts one for a
// moment, which ends the overdue entries.
func (r *resumption) apply(ctx context.Context, running bool, change *juno.ModeChange) error {
	dir := r.party.Dir
	if running && change == nil {
		return nil
	} else if running {
		return backend.ResumeRunning(ctx, dir, change)
	}
	ledger, err := backend.OpenFor(ctx, unlimitedOptions(r.c), dir.Path, takeover.Ordinary, change)
	if err != nil {
		return err
	}
	halted := ledger.Status().Halted
	err = errors.Join(ledger.Internal().CheckWritable(), ledger.Close())
	if err == nil && halted && change == nil {
		return fmt.Errorf("%s is halted: start it, and run juno resume with the administrators' "+
			"directory", dir.Path)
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
