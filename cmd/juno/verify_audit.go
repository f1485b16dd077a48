package main

import (
	"context"
	"errors"
	"fmt"

	"juno/internal/books/handover"
	"juno/internal/cli"
	"juno/verify"
)

// checkPackages refuses several paths unless all are audit packages.
func checkPackages(paths []string) error {
	for _, path := range paths {
		if len(paths) > 1 && !handover.Is(path) {
			return cli.Usagef("want one PATH, or several audit packages; %s is none", path)
		}
	}
	return nil
}

// verifyAudit verifies audit packages that continue each other, oldest first, and prints the
// report.
func (v *verifyCall) verifyAudit(
	ctx context.Context, c cli.Console, paths []string, want requirements,
) error {
	progress := fileProgress{c: c, verb: "verifying"}
	checks := handover.Checks{Pinned: want.pinned, Progress: progress.report}
	if want.against != nil {
		checks.Against = want.against.ledger
	}
	chain, err := handover.VerifyChain(ctx, paths, checks)
	if errors.Is(err, handover.ErrUnsigned) && want.against != nil && want.witnesses == nil {
		if err = v.compareUnsigned(ctx, c, paths, want, &progress); err == nil {
			return nil
		}
	}
	progress.stop()
	e, ok := errors.AsType[*handover.PackageError](err)
	if ok && (errors.Is(e, handover.ErrInvalid) || isUndecided(e)) {
		return refuse(c, e.Path, e.Err, v.format)
	} else if err != nil {
		return err
	}
	last := chain[len(chain)-1]
	// A known entry that was found in the ledger of --against says something about the packages
	// only if both have the same history. So the verified log of that ledger must then have the
	// head of the last package. Equal rows do not prove that, because they may have been read from
	// its archive.
	var shared error
	if want.against != nil && len(want.against.known) > 0 {
		shared = want.against.shares(last.Proof.Head.Pos)
	}
	if err := want.checkKnown(shared, chain.Known); err != nil {
		return refuse(c, last.Path, err, v.format)
	}
	for i := 0; i < len(chain) && want.witnesses != nil; i++ {
		if err := chain[i].Proof.Witness(want.witnesses); err != nil {
			return refuse(c, chain[i].Path, err, v.format)
		}
	}
	if v.format == "json" {
		return printJSON(c.Out, chain)
	}
	_, err = fmt.Fprint(c.Out, chain, want.against.describeKnown())
	return err
}

// compareUnsigned compares folders without receipts with the verified ledger of --against, and
// prints the outcome if all have its rows.
func (v *verifyCall) compareUnsigned(
	ctx context.Context, c cli.Console, paths []string, want requirements, progress *fileProgress,
) error {
	type outcome struct {
		Path     string `json:"path"`
		Ledger   string `json:"ledger"`
		Verified bool   `json:"verified"`
		Summary  string `json:"summary"`
	}
	ledger := want.against.ledger
	id := ledger.Directory().Genesis.ID()
	if _, err := verify.FromGenesis(ledger.Directory().Genesis, want.pinned); err != nil {
		return &handover.PackageError{
			Path: v.against, Err: fmt.Errorf("%w: %w", handover.ErrInvalid, err),
		}
	}
	var all []outcome
	for _, path := range paths {
		r, err := handover.CompareUnsigned(ctx, ledger, id, path, progress.report)
		if err != nil {
			return err
		}
		all = append(all, outcome{path, id.String(), true, r.Summary()})
	}
	progress.stop()
	if v.format == "json" {
		return printJSON(c.Out, all)
	}
	for _, o := range all {
		fmt.Fprintf(c.Out, "%s: it has no receipts, and every file is what ledger %s gives: %s\n",
			o.Path, o.Ledger, o.Summary)
	}
	return nil
}
