package main

import (
	"context"
	"errors"
	"fmt"

	"juno/internal/books/handover"
	"juno/internal/cli"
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
		checks.Genesis = want.against.ledger.Directory().Genesis
	}
	chain, err := handover.VerifyChain(ctx, paths, checks)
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
