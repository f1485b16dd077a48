package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"

	"juno"
	"juno/internal/books/handover"
	"juno/internal/cli"
	"juno/verify"
)

var auditVerb = cli.Verb{
	Name:    "audit",
	Args:    "[DIR]",
	Summary: "write the books of a period as CSV files, with receipts that prove them",
	Help: `  juno audit books --from 2026-01-01 --to 2026-12-31 -o audit-2026
  juno audit --connect client --from 2026-01-01 --to 2026-03-31 -o q1
  juno verify audit-2026 --ledger 3fa0…

The folder has the journal, the opening and closing trial balance, the entries recorded after the
period, control totals, the chart of accounts, its changes, and the signers. README.txt and
columns.csv describe them. The ledger must hold the entries of the period, and the client have no
scope.
`,
	Setup: setupAudit,
}

func setupAudit(set *flag.FlagSet) cli.Action {
	from := set.String("from", "", "first accounting `date` of the period")
	to := set.String("to", "", "last accounting `date` of the period")
	zone := set.String("timezone", "UTC", "time `zone` in which the period ends, for late entries")
	out := set.String("o", "", "write to this new or empty `folder`")
	at := set.Uint64("at", 0, "read the books at the entry with this `index` (default: the newest)")
	far := set.String("connect", "", "read from the cluster of this client `directory`")
	as := readerFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		path, _, err := place(words, *far, "")
		if err != nil {
			return err
		}
		if err := checkReader(set); err != nil {
			return err
		}
		if *from == "" || *to == "" || *out == "" {
			return cli.Usagef("want --from DATE, --to DATE and -o FOLDER")
		}
		if givenFlags(set)["at"] && *at == 0 {
			return cli.Usagef("--at 0: want the index of an entry, from 1")
		}
		period, err := handover.ParsePeriod(*from, *to)
		if err != nil {
			return cli.Usagef("%v", err)
		}
		// SQL counts an offset westward, as PostgreSQL does, and hardly anybody means that.
		if !strings.Contains(*zone, "/") && strings.ContainsAny(*zone, "0123456789") {
			return cli.Usagef("--timezone %s: want a name, such as Europe/Berlin", *zone)
		}
		period.Zone = *zone
		return withProver(ctx, c, path, *far != "", *as, func(ledger handover.Ledger) error {
			progress := fileProgress{c: c, verb: "writing"}
			r, err := handover.Write(ctx, ledger, *out, handover.Options{
				Period: period, At: juno.Index(*at), Progress: progress.report,
			})
			if progress.stop(); err != nil {
				return err
			}
			if r.First > 1 {
				fmt.Fprintln(c.Err, "note: the package lacks", r.Omission())
			}
			_, err = fmt.Fprintf(c.Out, "%s: %s\nto check it: juno verify %[1]s --ledger %[3]s\n",
				*out, r.Summary(), r.Proof.Cluster)
			return err
		})
	}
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

func (v *verifyCall) verifyAudit(
	ctx context.Context, c cli.Console, path string, pinned juno.ClusterID, known juno.Pos,
	witnesses *verify.Witnesses,
) error {
	progress := fileProgress{c: c, verb: "verifying"}
	r, err := handover.Verify(ctx, path, pinned, progress.report)
	if progress.stop(); err != nil && !errors.Is(err, handover.ErrInvalid) {
		return err
	}
	if err == nil && known.Index != 0 && known != r.Proof.Head.Pos {
		err = fmt.Errorf("it was read at entry %d/%s, and proves no other; juno audit --at %d "+
			"reads at the known one", r.Proof.Head.Index, r.Proof.Head.Hash, known.Index)
	}
	if err == nil && witnesses != nil {
		err = r.Proof.Witness(witnesses)
	}
	switch {
	case err != nil:
		return refuse(c, path, err, v.format)
	case v.format == "json":
		return printJSON(c.Out, r)
	}
	_, err = fmt.Fprint(c.Out, r)
	return err
}
