package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"

	"juno/internal/books/bookfile"
	"juno/internal/books/importer"
	"juno/internal/cli"
)

// readDecisions reads the file of --decisions. That is a plan from --plan, in which the user may
// have changed the verdicts.
func readDecisions(path string) (*importer.Decisions, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return importer.ReadDecisions(path, file)
}

// writePlan implements --plan. A plan is a CSV file with the verdict on each row of the input, such
// as post, skip, or link to an existing entry. writePlan writes it to the path of that flag, or to
// standard output for "-". It does not overwrite a file whose content is not a plan.
func (i *importCall) writePlan(
	ctx context.Context, c cli.Console, ledger importer.Ledger, file *bookfile.File, client string,
	o importer.Options,
) error {
	if info, err := os.Stat(i.plan); err == nil && info.Mode().IsRegular() && info.Size() > 0 {
		if _, err := readDecisions(i.plan); errors.Is(err, importer.ErrNoPlan) {
			return fmt.Errorf("%s exists and is no plan: give --plan another name", i.plan)
		}
	}
	var plan bytes.Buffer
	phase := startPhase(c, "checking rows")
	v, err := importer.WritePlan(ctx, ledger, file, client, o, &plan)
	phase.stop()
	if err != nil {
		return fmt.Errorf("%s: %w; nothing was written", o.Name, err)
	}
	if i.plan == "-" {
		_, err = plan.WriteTo(c.Out)
		return err
	}
	if err := os.WriteFile(i.plan, plan.Bytes(), 0o600); err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "%s: %d to review, %d to link, %d to post, %d known, %d skipped; the "+
		"ledger is unchanged\n", i.plan, v.Review, v.Link, v.Post, v.Known, v.Skip+file.Skipped)
	if v.Weak > 0 {
		fmt.Fprintf(c.Err, "note: %d of the links may be wrong; check their columns reason and "+
			"candidates\n", v.Weak)
	}
	return nil
}
