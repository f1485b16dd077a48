package main

import (
	"context"
	"errors"
	"flag"
	"fmt"

	"juno"
	"juno/internal/admin/restore"
	"juno/internal/admin/successor"
	"juno/internal/cli"
	"juno/internal/directory/recovery"
	"juno/internal/node"
)

// recoveryMode holds the flags that decide whether a recovered ledger begins halted, or with its
// deadlines held.
type recoveryMode struct {
	hold, release, resume bool
	// automatic says that choose has held the deadlines only because entries are pending.
	automatic bool
	// haltUnknown says that choose has warned of a halt that the sources may not show.
	haltUnknown bool
	// spare, unless it is empty, is the folder for a temporary copy that does not fit into TMPDIR.
	spare string
}

func recoveryModeFlags(set *flag.FlagSet) *recoveryMode {
	m := &recoveryMode{}
	set.BoolVar(&m.hold, "hold-deadlines", false, holdUsage)
	set.BoolVar(&m.release, "release-deadlines", false,
		"let pending entries end at their deadlines, even if a lost command has voided them")
	set.BoolVar(&m.resume, "resume", false,
		"accept commands at once, even if the sources are frozen")
	return m
}

var errLoggedHalt = errors.New("the halt is an entry of the log, which the new ledger inherits: " +
	"omit --resume, and run juno resume once the new ledger has started")

// choose decides from the flags and all sources in which mode the recovered ledger begins, and
// stores that in best.Mode. It prints and returns the entries that are overdue in best.
func (m *recoveryMode) choose(
	ctx context.Context, c cli.Console, best *successor.Source, all []*successor.Source,
) (o overdue, err error) {
	if m.hold && m.release {
		return o, errHoldAndRelease
	}
	mode := successor.ModeOf(best, all)
	mode.HoldDeadlines = (mode.HoldDeadlines || m.hold) && !m.release
	// refusal is set if deadlines are to be held, but the ledger's rules cannot hold them. It is
	// kept apart from err, which is only a warning below.
	var refusal error
	// logged says that the log has a halt in force, which the successor inherits.
	var logged bool
	err = best.Inspect(ctx, m.spare, func(l *node.Ledger) (err error) {
		if logged, err = hasLoggedHalt(l); err != nil {
			return err
		}
		if mode.HoldDeadlines {
			refusal = restore.CheckHold(ctx, l)
		}
		o, err = findOverdue(ctx, c, l)
		return err
	})
	// The recovery asks for a halt if the newest halt or resume that the sources have noted is a
	// halt, unless --resume is given.
	newest := successor.HaltOf(all)
	mode.Halted = newest.Halted && !m.resume
	if warning := newest.Warning(); warning != "" {
		warnTo(c)(warning)
	}
	// A lost command may have voided or captured a pending entry. An unread state may have one.
	m.automatic = (o.pending || err != nil) && !mode.HoldDeadlines && !m.release
	mode.HoldDeadlines = mode.HoldDeadlines || m.automatic
	switch {
	case refusal != nil:
		return o, refusal
	case logged && m.resume:
		return o, errLoggedHalt
	// This is only a warning, because the other sources may supply the damaged parts.
	case err != nil:
		fmt.Fprintf(c.Err, "warning: the state of %s cannot be read, so overdue pending entries "+
			"are not listed, and a freeze or a hold applies only if the ledger has rules version "+
			"%d: %v\n", best.Source, juno.RulesHold, err)
	case mode.Halted && o.rules < juno.RulesHold:
		o.print(c.Out)
		return o, fmt.Errorf("the ledger is frozen, and only rules version %d recovers it frozen. "+
			"It would accept commands, and end its overdue entries, from its start until you "+
			"freeze it again. To accept that, add --resume", juno.RulesHold)
	case m.automatic && o.rules < juno.RulesHold:
		o.print(c.Out)
		return o, fmt.Errorf("pending entries would be paid or expire at their deadlines, "+
			"although a lost command may have voided or captured them, because a hold needs rules "+
			"version %d. To accept that, add --release-deadlines", juno.RulesHold)
	}
	if logged && !mode.Halted {
		fmt.Fprintln(c.Err, "note: the ledger is frozen, and so is the new one, until juno resume")
	} else if cause := successor.UnknownHalt(best, all); cause != nil && !mode.Halted && !m.resume {
		m.haltUnknown = true
		warnTo(c)(fmt.Sprintf("the ledger may be frozen, and would accept commands again: %v. If "+
			"it is, run juno freeze as soon as it starts", cause))
	}
	o.print(c.Out)
	o.warnOfContracts(c.Err, mode.HoldDeadlines)
	best.Mode = mode
	return o, nil
}

// hasLoggedHalt reports whether a ledger's entries end with a halt that a successor inherits.
func hasLoggedHalt(l *node.Ledger) (bool, error) {
	prefix, err := l.Internal().Prefix()
	if err != nil {
		return false, err
	}
	halted, number := prefix.Halted()
	return halted && number != juno.FinalNonce, nil
}

// review refuses the plan in a file if its mode contradicts this administrator's flags or sources:
// for example, if it does not hold deadlines despite --hold-deadlines. own is the administrator's
// best source, or nil.
func (m *recoveryMode) review(file string, plan *successor.Plan, own *successor.Source) error {
	asked := recovery.Mode{HoldDeadlines: m.hold}
	if own != nil {
		asked = own.Mode
	}
	// The pending entries of an older source may have ended before the plan's head.
	if m.automatic && own.Pos != plan.Head.Pos {
		asked.HoldDeadlines = false
	}
	switch theirs := plan.Head.Mode; {
	case asked.HoldDeadlines && !theirs.HoldDeadlines:
		return fmt.Errorf("%s does not hold deadlines: accept that with --release-deadlines, or "+
			"begin a new recovery, without --with", file)
	case m.release && theirs.HoldDeadlines:
		return fmt.Errorf("%s holds deadlines: omit --release-deadlines, or begin a new recovery",
			file)
	case asked.Halted && !theirs.Halted:
		return fmt.Errorf("your sources are frozen, and %s is not: accept that with --resume, or "+
			"begin a new recovery, without --with", file)
	case m.resume && theirs.Halted:
		return fmt.Errorf("%s begins frozen: omit --resume, or begin a new recovery", file)
	}
	return nil
}

func printRecoveryMode(c cli.Console, mode recovery.Mode) {
	if mode.Rewound {
		fmt.Fprintln(c.Out, "  it records that a point-in-time restore left later entries behind")
	}
	if mode.Halted {
		fmt.Fprintln(c.Out, "  it begins frozen, until juno resume")
	}
	if mode.HoldDeadlines {
		fmt.Fprintln(c.Out, "  its deadlines are held, until juno resume")
	}
}
