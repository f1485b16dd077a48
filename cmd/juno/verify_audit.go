package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/embedded"
	"juno/internal/books/handover"
	"juno/internal/cli"
	"juno/verify"
	"juno/verify/files"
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

func (v *verifyCall) verifyAudit(
	ctx context.Context, c cli.Console, paths []string, pinned juno.ClusterID, known []juno.Pos,
	witnesses *verify.Witnesses,
) error {
	var chain handover.Chain
	err := v.withAgainst(ctx, c, pinned, func(against handover.Queried) (err error) {
		progress := fileProgress{c: c, verb: "verifying"}
		defer progress.stop()
		chain, err = handover.VerifyChain(ctx, paths, handover.Checks{
			Pinned: pinned, Against: against, Progress: progress.report,
		})
		return err
	})
	if errors.Is(err, handover.ErrInvalid) {
		return refuse(c, paths[len(chain)], err, v.format)
	} else if err != nil {
		return err
	}
	for _, at := range known {
		if err := chain.Known(at); err != nil {
			return refuse(c, paths[len(paths)-1], err, v.format)
		}
	}
	for i := 0; i < len(chain) && witnesses != nil; i++ {
		if err := chain[i].Proof.Witness(witnesses); err != nil {
			return refuse(c, paths[i], err, v.format)
		}
	}
	if v.format == "json" {
		return printJSON(c.Out, chain)
	}
	_, err = fmt.Fprint(c.Out, chain)
	return err
}

// withAgainst calls use with the verified ledger that --against names, or with nil. An export is
// imported into a temporary directory.
func (v *verifyCall) withAgainst(
	ctx context.Context, c cli.Console, pinned juno.ClusterID, use func(handover.Queried) error,
) error {
	if v.against == "" {
		return use(nil)
	}
	path := v.against
	kind, err := v.kindOf(ctx, path)
	if err != nil {
		return fmt.Errorf("--against: %w", err)
	}
	if kind != kindDirectory && kind != kindCarrier {
		return cli.Usagef("--against %s is %s; want %s or %s", path, kind, kindDirectory,
			kindCarrier)
	}
	if err := v.verifyAgainst(ctx, c, kind, pinned); err != nil {
		return err
	}
	if kind == kindCarrier {
		scratch, err := os.MkdirTemp("", "juno-against-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(scratch)
		path = filepath.Join(scratch, "ledger")
		phase := startPhase(c, "importing "+v.against)
		_, err = embedded.Import(ctx, v.against, path,
			embedded.ImportOptions{Pinned: pinned, StateBytesMax: v.memory()})
		phase.stop()
		if err != nil {
			return err
		}
	}
	ledger, err := openReader(c, path)
	if err != nil {
		return err
	}
	return errors.Join(use(ledger), ledger.Close())
}

// verifyAgainst verifies the ledger that --against names. The rows of a directory come from its
// state/, so that is verified too.
func (v *verifyCall) verifyAgainst(
	ctx context.Context, c cli.Console, kind pathKind, pinned juno.ClusterID,
) error {
	verdict, err := v.verdict(ctx, c, kind, v.against, files.Options{
		Pinned: pinned, StateBytesMax: v.memory(), CompareState: true,
	})
	if err != nil || verdict.Verified() {
		return err
	}
	return refuse(c, v.against,
		fmt.Errorf("the ledger to compare with is not verified: %s", verdict.Problem()), v.format)
}
