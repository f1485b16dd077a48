package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/embedded"
	"juno/internal/cli"
	"juno/internal/known"
	"juno/internal/serve/backend"
	"juno/verify"
	"juno/verify/files"
)

// requirements are what the flags of juno verify ask of a path.
type requirements struct {
	pinned    juno.ClusterID
	known     []juno.Pos // without those that against has
	witnesses *verify.Witnesses
	against   *otherLedger // may be nil
}

// judge returns the worst outcome for some evidence: that of its comparison with the other ledger,
// or one that own gives for a known entry. A contradiction is worse than what cannot be told.
func (r requirements) judge(shared error, own func(juno.Pos) error) (first error) {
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

// otherLedger is the verified ledger that --against names, such as an auditor's own copy. Evidence
// whose position it has is of one history with all its other entries.
type otherLedger struct {
	path        string
	ledger      *embedded.Ledger
	start, head juno.Index // of what was verified
	known       []juno.Pos // the known entries that it has
}

func (o *otherLedger) hashAt(index juno.Index) (juno.Hash, bool) {
	at, err := o.ledger.Position(index)
	return at.Hash, err == nil
}

func (o *otherLedger) judge(at juno.Pos) error {
	return known.Log(o.start, o.head, o.hashAt).Judge(at)
}

// settle judges the known entries that the ledger holds, and returns the others.
func (o *otherLedger) settle(all []juno.Pos) (rest []juno.Pos, _ error) {
	for _, at := range all {
		switch err := o.judge(at); {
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

// shares requires the ledger, if there is one, to have the position of some evidence.
func (o *otherLedger) shares(at juno.Pos) error {
	if o == nil {
		return nil
	}
	switch err := o.judge(at); {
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

// extend compares a verified log with the ledger, and adds the known entries of that to its
// verdict. A log that ends before one still fails, because it may have been cut off.
func (o *otherLedger) extend(v *verify.Verdict) error {
	if o == nil || !v.Verified() {
		return nil
	}
	head := v.Head()
	if err := o.shares(head); err != nil {
		return err
	}
	v.Findings = append(v.Findings, juno.Finding{
		Check: "against", From: head.Index, To: head.Index + 1, Items: 1, OK: true,
		Detail: o.path + " has the same history up to there",
	})
	for _, at := range o.known {
		outcome := known.Log(o.start, head.Index, o.hashAt).Judge(at)
		v.Findings = append(v.Findings,
			known.Finding(at, fmt.Sprint("entries up to ", head.Index), outcome))
		v.Known = v.Verified()
	}
	return nil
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
	if backend.IsClientDirectory(path) {
		return withDownload(ctx, c, "", &v.against, func() error {
			return v.withAgainst(ctx, c, pinned, use)
		})
	}
	kind, err := v.kindOf(ctx, path)
	if err != nil {
		return fmt.Errorf("--against: %w", err)
	}
	if kind != kindDirectory && kind != kindCarrier && kind != kindArchive {
		return cli.Usagef("--against %s is %s; want %s, %s or %s", path, kind, kindDirectory,
			kindCarrier, kindArchive)
	}
	verdict, err := v.verifyAgainst(ctx, c, kind, pinned)
	if err != nil {
		return err
	}
	o := embedded.ImportOptions{Pinned: verdict.Ledger, StateBytesMax: v.memory()}
	return withHistory(ctx, c, path, o, func(ledger *embedded.Ledger) error {
		return use(&otherLedger{
			path: path, ledger: ledger, start: min(verdict.Start.Index, ledger.Dropped()),
			// A later entry may never be committed.
			head: min(verdict.Held.Index, ledger.Head().Index),
		})
	})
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
