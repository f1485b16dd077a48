package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"juno"
	"juno/internal/admin/unpack"
	"juno/internal/cli"
	"juno/internal/directory/lineage"
	"juno/internal/node"
	"juno/internal/query/known"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/verify"
	"juno/verify/files"
)

// requirements holds the conditions that the flags of juno verify put on a path.
type requirements struct {
	pinned juno.ClusterID
	// known has the entries of --known, except those that were found in against.
	known     []juno.Pos
	witnesses *verify.Witnesses
	// against is nil without --against.
	against *otherLedger
}

// checkKnown returns the worst result of the comparisons of a receipt or an audit package with
// other histories. shared is the result of its comparison with the ledger of --against. own is
// called to check it against each known entry. A contradiction is worse than an undecided check.
func (r requirements) checkKnown(shared error, own func(juno.Pos) error) (first error) {
	outcomes := []error{shared}
	for _, k := range r.known {
		outcomes = append(outcomes, own(k))
	}
	for _, err := range outcomes {
		if errors.Is(err, known.ErrContradicted) {
			return err
		}
		first = cmp.Or(first, err)
	}
	return first
}

// otherLedger is the verified ledger that --against names, such as an auditor's own copy. A
// position is the index and the hash of an entry, and identifies the whole history up to there. So
// if this ledger has the position of a receipt, a package or a log, both have the same history up
// to that entry.
type otherLedger struct {
	path   string
	ledger *node.Ledger
	// start and head are the bounds of the verified part of its log.
	start, head juno.Index
	// known has the entries of --known that were found in it.
	known []juno.Pos
	// restoreWhole, unless it is nil, replaces a directory that has dropped old entries by its
	// whole history, which it restores with the help of the archive.
	restoreWhole func()
}

func (o *otherLedger) hashAt(index juno.Index) (juno.Hash, bool) {
	at, err := o.ledger.Position(index)
	return at.Hash, err == nil
}

// checkPosition returns nil if the ledger has a position. Otherwise the error wraps
// known.ErrContradicted or known.ErrUndecided.
func (o *otherLedger) checkPosition(at juno.Pos) error {
	if at.Index < o.start && o.restoreWhole != nil {
		o.restoreWhole()
	}
	return known.Log(o.start, o.head, o.hashAt).Check(at)
}

// resolveKnown checks the known entries against the ledger, and fails if it contradicts one. It
// returns the entries that the ledger cannot decide.
func (o *otherLedger) resolveKnown(all []juno.Pos) (rest []juno.Pos, _ error) {
	for _, at := range all {
		switch err := o.checkPosition(at); {
		case err == nil:
			o.known = append(o.known, at)
		case errors.Is(err, known.ErrUndecided):
			rest = append(rest, at)
		default:
			return nil, err
		}
	}
	return rest, nil
}

// shares returns an error unless the ledger has the position at, so that both have the same history
// up to there. A nil ledger accepts any position.
func (o *otherLedger) shares(at juno.Pos) error {
	if o == nil {
		return nil
	}
	switch err := o.checkPosition(at); {
	case err == nil:
		return nil
	case errors.Is(err, known.ErrContradicted):
		other, _ := o.hashAt(at.Index)
		return fmt.Errorf("%w than %s: its entry %d is %s, and there %s", known.ErrContradicted,
			o.path, at.Index, at.Hash, other)
	case at.Index > o.head:
		return fmt.Errorf("%w whether its entry %d continues %s, which ends with entry %d; "+
			"compare it with a newer copy", known.ErrUndecided, at.Index, o.path, o.head)
	}
	return fmt.Errorf("%w whether its entry %d leads to %s, which begins with the state at entry "+
		"%d; compare it with an export that was made with --whole", known.ErrUndecided, at.Index,
		o.path, o.start)
}

// extend checks that a verified log and the ledger have the same history, up to the end of the
// shorter one. passing verifies the log's hash chain again, through the given positions. extend
// then adds a finding to the log's verdict for each known entry that was found in the ledger. A log
// that ends before a known entry still fails, because it may have been truncated.
func (o *otherLedger) extend(
	v *verify.Verdict, passing func(...juno.Pos) (*verify.Verdict, error),
) error {
	if o == nil || !v.Verified() {
		return nil
	}
	head := v.Head()
	shared, detail, err := head.Index, o.path+" has the same history up to there", o.shares(head)
	// A recovered ledger or a sandbox also has the entries of its original, but does not continue
	// it under the same keys.
	if head.Index > o.head && v.Ledger == o.ledger.Directory().Genesis.ID() {
		shared, err = o.head, o.precedes(v, passing)
		detail = fmt.Sprintf("all of %s is intact here; it ends there, so the later entries, up "+
			"to %d, are not compared", o.path, head.Index)
	}
	if err != nil {
		return err
	}
	v.Findings = append(v.Findings, juno.Finding{
		Check: "against", From: shared, To: shared + 1, Items: 1, OK: true, Detail: detail,
	})
	for _, at := range o.known {
		outcome := known.Log(o.start, head.Index, o.hashAt).Check(at)
		v.Findings = append(v.Findings,
			known.Finding(at, fmt.Sprint("entries up to ", head.Index), outcome))
		// The log counts as containing a known entry only if none of the findings has failed.
		v.Known = v.Verified()
	}
	return nil
}

// precedes returns an error unless a longer log, with the verdict v, has the ledger's last entry.
func (o *otherLedger) precedes(
	v *verify.Verdict, passing func(...juno.Pos) (*verify.Verdict, error),
) error {
	if v.Start.Index > o.head {
		return fmt.Errorf("%w whether it continues %s, which ends with entry %d: it begins with "+
			"the state at entry %d; verify an export that was made with --whole",
			known.ErrUndecided, o.path, o.head, v.Start.Index)
	}
	last, err := o.ledger.Position(o.head)
	if err != nil {
		return err
	}
	// The log's own head ties the second reading to the one that was verified in full.
	again, err := passing(last, v.Head())
	if err == nil && !again.Verified() {
		return fmt.Errorf("%w than %s, whose entry %d is %s: %s", known.ErrContradicted, o.path,
			last.Index, last.Hash, again.Problem())
	}
	return err
}

// describeKnown returns a line for each known entry that the ledger has proven.
func (o *otherLedger) describeKnown() (text string) {
	if o == nil {
		return ""
	}
	for _, at := range o.known {
		text += fmt.Sprintf("proven: that history has the entry %d that you know\n", at.Index)
	}
	return text
}

// withAgainst calls use with the verified ledger that --against names.
func (v *verifyCall) withAgainst(
	ctx context.Context, c cli.Console, pinned juno.ClusterID, use func(*otherLedger) error,
) error {
	path := v.against
	// A cluster is first downloaded, which sets v.against to the temporary copy.
	if backend.IsClientDirectory(path) {
		return withDownload(ctx, c, "", &v.against, func() error {
			return v.withAgainst(ctx, c, pinned, use)
		})
	}
	kind, err := v.kindOfAgainst(ctx)
	if err != nil {
		return err
	}
	verdict, err := v.verifyAgainst(ctx, c, kind, pinned)
	if err != nil {
		return err
	}
	o := node.ImportOptions{Pinned: verdict.Ledger, StateBytesMax: v.memory()}
	return withHistory(ctx, c, path, o, func(ledger *node.Ledger) error {
		other := &otherLedger{
			path: path, ledger: ledger, start: min(verdict.Start.Index, ledger.Dropped()),
			// An entry after the verified ones may never be committed.
			head: min(verdict.Held.Index, ledger.Head().Index),
		}
		// done closes the restored ledger, if restoreWhole has made one.
		done := func() error { return nil }
		other.restoreWhole = sync.OnceFunc(func() {
			if whole, closeIt, err := withArchived(ctx, c, ledger, o); err != nil {
				warnTo(c)(err.Error())
			} else if whole != nil {
				other.ledger, other.start, done = whole, whole.Dropped(), closeIt
			}
		})
		err := use(other)
		return cmp.Or(err, done())
	})
}

// withHistory calls use with a reader of a directory, an export or an archive. An export or an
// archive is first restored into a temporary directory.
func withHistory(
	ctx context.Context, c cli.Console, path string, o node.ImportOptions,
	use func(*node.Ledger) error,
) error {
	source, err := salvage.Identify(ctx, path, o.Pinned, o.Pinned, warnTo(c))
	if err != nil {
		return err
	}
	progress := phases{console: c}
	defer progress.stop()
	o.Open = node.Options{Warn: warnTo(c), Progress: progress.of("executing")}
	history := &salvage.History{Source: source}
	return unpack.With(ctx, history, o, "", func(l *node.Ledger) error {
		progress.stop()
		return use(l)
	})
}

// kindOfAgainst returns the kind of the path of --against, and fails unless it has a history.
func (v *verifyCall) kindOfAgainst(ctx context.Context) (pathKind, error) {
	kind, err := v.kindOf(ctx, v.against)
	if err != nil {
		return 0, fmt.Errorf("--against: %w", err)
	}
	if kind != kindDirectory && kind != kindExport && kind != kindArchive {
		return 0, cli.Usagef("--against %s is %s; want %s, %s or %s", v.against, kind,
			kindDirectory, kindExport, kindArchive)
	}
	return kind, nil
}

// withArchived restores the whole history of a directory that has dropped old entries, with the
// help of the archive of its settings. It returns nil if there is no archive. The directory's own
// state/ cannot be used instead, because its rows from before the snapshot are not verified.
func withArchived(
	ctx context.Context, c cli.Console, shortened *node.Ledger, o node.ImportOptions,
) (_ *node.Ledger, done func() error, _ error) {
	g := shortened.Internal().Guard()
	source, err := salvage.Open(ctx, g.Dir, g.Ledger, warnTo(c))
	if err != nil || g.Archive == "" {
		return nil, nil, err
	}
	o.Open.Warn = warnTo(c)
	archive := lineage.HistoryArchive(g.FS, g.Dir, g.Archive, g.Genesis)
	return unpack.Restore(ctx, &salvage.History{Source: source, Earlier: []string{archive}}, o)
}

// verifyAgainst verifies the ledger that --against names. The rows of a directory come from its
// state/, so that is verified too.
func (v *verifyCall) verifyAgainst(
	ctx context.Context, c cli.Console, kind pathKind, pinned juno.ClusterID,
) (*verify.Verdict, error) {
	verdict, err := v.verdict(ctx, c, kind, v.against, files.Options{
		Pinned: pinned, StateBytesMax: v.memory(), CompareState: true,
	})
	if err != nil || verdict.Verified() {
		return verdict, err
	}
	return nil, refuse(c, v.against,
		fmt.Errorf("the ledger to compare with is not verified: %s", verdict.Problem()), v.format)
}
