package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/books/handover"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/serve/backend"
)

var auditVerb = cli.Verb{
	Name:    "audit",
	Args:    "[DIR]",
	Summary: "write the books of a period as CSV files, with receipts that prove them",
	Help: `  juno audit books --from 2026-01-01 --to 2026-12-31 -o audit-2026
  juno audit books --after audit-2026 --to 2027-12-31 -o audit-2027
  juno audit --connect client --from 2026-01-01 --to 2026-03-31 --currency EUR -o q1
  juno verify audit-2026 audit-2027 --ledger 3fa0…

The folder has the financial statements, the trial balances, the journal with its tags, links and
cosigners, late and backdated entries, later reversals, pending entries, prices, restatements, the
accounts and the signers. README.txt and columns.csv describe them. The ledger must still have the
entries of the period, and the client must not be limited to some accounts. See docs/books/AUDIT.md.
` + sourceHelp + `From an export, an archive or a copy without a node's key, the files have no
receipts. They serve your own audit, and prove nothing to others.
`,
	Setup: setupAudit,
}

// auditCall holds the flags of one run of juno audit.
type auditCall struct {
	set                       *flag.FlagSet
	from, to, after, out, far string
	zone                      string
	options                   handover.Options
}

func setupAudit(set *flag.FlagSet) cli.Action {
	a := auditCall{set: set}
	set.StringVar(&a.from, "from", "", "first accounting `date` of the period")
	set.StringVar(&a.to, "to", "", "last accounting `date` of the period")
	set.StringVar(&a.after, "after", "",
		"continue the package in this `folder`, which gives --from, --timezone and --currency")
	set.StringVar(&a.zone, "timezone", "UTC",
		"time `zone` in which the period ends, for late entries")
	set.StringVar(&a.options.Currency, "currency", "",
		"add the financial statements in this reporting `currency`")
	set.StringVar(&a.out, "o", "", "write to this new or empty `folder`")
	set.Uint64Var((*uint64)(&a.options.At), "at", 0,
		"read the books at the entry with this `index` (default: the newest)")
	set.StringVar(&a.far, "connect", "", "read from the cluster of this client `directory`")
	as, from := readerFlag(set), sourceFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if from.path, _, err = place(words, a.far, ""); err != nil {
			return err
		}
		if err := a.checkFlags(); err != nil {
			return err
		}
		unsigned := a.far == "" && lacksNodeKey(from)
		err = a.choosePeriod(c, func(progress handover.Progress) (*handover.Report, error) {
			return handover.Verify(ctx, a.after, juno.ClusterID{}, progress)
		})
		// An earlier folder without receipts can be checked only once the ledger is open.
		if unsigned && (err == nil || errors.Is(err, handover.ErrUnsigned)) {
			compare := err != nil
			return from.withReader(ctx, c, func(ledger *node.Ledger) error {
				return a.writeUnsigned(ctx, c, ledger, compare)
			})
		} else if err != nil {
			return err
		}
		return from.withProver(ctx, c, a.far != "", *as,
			func(ledger prover) error { return a.writeSigned(ctx, c, ledger) })
	}
}

func (a *auditCall) checkFlags() error {
	if err := checkReader(a.set); err != nil {
		return err
	}
	switch given, o := cli.GivenFlags(a.set), &a.options; {
	case a.from == "" && a.after == "" || a.to == "" || a.out == "":
		return cli.Usagef("want --from DATE or --after FOLDER, --to DATE and -o FOLDER")
	case given["at"] && o.At == 0:
		return cli.Usagef("--at 0: want the index of an entry, from 1")
	// SQL counts an offset such as +02:00 westward, as PostgreSQL does, which few users expect.
	case !strings.Contains(a.zone, "/") && strings.ContainsAny(a.zone, "0123456789"):
		return cli.Usagef("--timezone %s: want a name, such as Europe/Berlin", a.zone)
	}
	return refuseEmpty(a.set, "after")
}

// choosePeriod sets the period and its options, from the flags and from the package that --after
// names. check checks that package.
func (a *auditCall) choosePeriod(
	c cli.Console, check func(handover.Progress) (*handover.Report, error),
) (err error) {
	if a.after != "" {
		if !handover.Is(a.after) {
			return cli.Usagef("--after %s: want a folder that juno audit wrote", a.after)
		}
		progress := fileProgress{c: c, verb: "verifying"}
		defer progress.stop()
		earlier, err := check(progress.report)
		if err != nil {
			return fmt.Errorf("--after %w", err)
		}
		a.options.After, a.from = earlier, cmp.Or(a.from, earlier.NextDay().String())
		given := cli.GivenFlags(a.set)
		if !given["timezone"] {
			a.zone = earlier.Zone
		}
		if !given["currency"] {
			a.options.Currency = earlier.Currency
		}
	}
	if a.options.Period, err = handover.ParsePeriod(a.from, a.to); err != nil {
		return cli.Usagef("%v", err)
	}
	a.options.Zone = a.zone
	return nil
}

// lacksNodeKey reports whether a source has a ledger's entries, but no node's key to sign receipts.
func lacksNodeKey(from *source) bool {
	dir, err := datadir.Open(from.path)
	if err != nil {
		return from.isPacked()
	}
	_, err = dir.NodePublic()
	return errors.Is(err, datadir.ErrNoKey) && !backend.IsClientDirectory(from.path)
}

func (a *auditCall) writeSigned(ctx context.Context, c cli.Console, ledger handover.Ledger) error {
	r, err := a.write(c, func() (*handover.Report, error) {
		return handover.Write(ctx, ledger, a.out, a.options)
	})
	if err != nil {
		return err
	}
	if a.after != "" {
		return printCheck(c.Out, r.Proof.Cluster, a.after, a.out)
	}
	return printCheck(c.Out, r.Proof.Cluster, a.out)
}

// writeUnsigned writes a folder without receipts. compare says that the folder of --after has none
// either, and has yet to be compared with the ledger.
func (a *auditCall) writeUnsigned(
	ctx context.Context, c cli.Console, ledger *node.Ledger, compare bool,
) error {
	a.options.At = cmp.Or(a.options.At, ledger.Head().Index)
	genesis := ledger.Directory().Genesis
	if compare {
		err := a.choosePeriod(c, func(progress handover.Progress) (*handover.Report, error) {
			checks := handover.Checks{Against: ledger, Genesis: genesis, Progress: progress}
			chain, err := handover.VerifyChain(ctx, []string{a.after}, checks)
			if err != nil {
				return nil, err
			}
			return chain[len(chain)-1], nil
		})
		if err != nil {
			return err
		}
	}
	_, err := a.write(c, func() (*handover.Report, error) {
		return handover.WriteUnsigned(ctx, ledger, genesis, a.out, a.options)
	})
	if err == nil {
		fmt.Fprintln(c.Err, "note: the files have no receipts, which need a node's key, so they "+
			"prove nothing to others. For a signed package, ask the operator or use --connect")
	}
	return err
}

// write calls files, which writes the folder, and prints its progress and its report.
func (a *auditCall) write(
	c cli.Console, files func() (*handover.Report, error),
) (*handover.Report, error) {
	progress := fileProgress{c: c, verb: "writing"}
	a.options.Progress = progress.report
	r, err := files()
	progress.stop()
	if err != nil {
		return nil, err
	}
	printWarnings(c, handover.Chain{r}.Warnings())
	// The package begins after the ledger's first entry, and so omits a part of the history.
	if r.First > 1 {
		fmt.Fprintln(c.Err, "note: the package lacks", r.Omission())
	}
	if r.Reduced != "" {
		fmt.Fprintf(c.Err, "note: %s, so the package is of version 1; juno verify lists what it "+
			"does not cover\n", r.Reduced)
	}
	fmt.Fprintf(c.Out, "%s: %s\n", a.out, r.Summary())
	return r, nil
}

// fileProgress shows one phase for each file of an audit package.
type fileProgress struct {
	c          cli.Console
	verb, file string
	phase      *phase
}

func (p *fileProgress) report(file string, done, total int) {
	if file != p.file {
		p.stop()
		p.file, p.phase = file, startPhase(p.c, p.verb+" "+file)
	}
	if total > 0 {
		p.phase.report(done, total)
	}
}

func (p *fileProgress) stop() {
	if p.phase != nil {
		p.phase.stop()
	}
}
