package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"

	"juno"
	"juno/client"
	"juno/internal/books/diff"
	"juno/internal/books/handover"
	"juno/internal/cli"
	"juno/internal/query"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/internal/sql/times"
	"juno/shell"
)

var diffVerb = cli.Verb{
	Name:    "diff",
	Summary: "show what has changed since a receipt, a point in time or a copy, and why",
	Help: `  juno diff books --receipt march.json          the receipt's rows that differ today
  juno diff books --receipt march.json --why    the entries that changed them
  juno diff books --receipt audit-2026          the same for the figures of an audit package
  juno diff books --since 900 --at 950          the balances that differ between two entries
  juno diff books --since 2026-03-31 --query "SELECT * FROM balances('2026-03-31')"
  juno diff books --against march.juno          compare an earlier copy with the ledger
  juno diff --connect books --receipt march.json --exit-code

The result has the columns of the query, after the column change: - for a row of the earlier side
only, and + for a row of the later side only. Repeated rows count, and their order does not. The
default query is

  ` + diff.Balances + `

That is the stored balance, which is negative for an asset that holds money; accountants select
book_balance. RECEIPT is the same as --receipt.

A point in time is an index, a time, or a date, which stands for the end of that day. With
--against, --since is a point in that copy.

--why lists up to 20 entries that changed the result, instead of the rows. It finds them by
bisection, so it can miss a change that a later entry has undone.

Exit code 3: the receipt is forged, or it or the copy is of another history, and no rows are
printed; or --exit-code was given, and the results differ. The log of a directory is not verified;
juno verify does that.
` + sourceHelp,
	Args:  "[DIR] [RECEIPT]",
	Setup: setupDiff,
}

// diffCall holds the flags of one run of juno diff.
type diffCall struct {
	since, at, against, receipt string
	format                      string
	why, exitCode               bool
	query                       juno.Query
	args                        texts
}

func setupDiff(set *flag.FlagSet) cli.Action {
	var d diffCall
	set.StringVar(&d.receipt, "receipt", "",
		"recheck the query receipt or the audit package at this `path`")
	set.StringVar(&d.since, "since", "", "read the earlier side at this `point` in time")
	set.StringVar(&d.at, "at", "", "read the later side at this `point` (default: the present)")
	set.StringVar(&d.against, "against", "", "read the earlier side from this `source`: a "+
		"directory, an export, an archive, or a cluster by its clients' directory")
	set.StringVar(&d.query.Text, "query", "",
		"compare the result of this `SQL` statement (default: the balances)")
	set.Var(&d.args, "arg", "bind a SQL parameter, `name=value`, as in juno shell; may be repeated")
	set.StringVar(&d.query.Dialect, "dialect", "", "SQL dialect: juno (default) or postgres")
	set.StringVar(&d.query.TimeZone, "timezone", "",
		"time `zone` of the statement and of the points in time (default: UTC)")
	set.BoolVar(&d.why, "why", false, "list the entries that changed the result")
	set.BoolVar(&d.exitCode, "exit-code", false, "exit with 3 if the results differ")
	set.StringVar(&d.format, "format", string(shell.FormatTable),
		"output format: table, csv, json, markdown or vertical")
	far := set.String("connect", "", "read from the cluster of this client `directory`")
	as, read := readerFlag(set), readFlag(set)
	from := sourceFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		ledger := sessionSource{source: from, far: *far != "", name: *as}
		if words, err = cutReceipt(set, words, *far); err != nil {
			return err
		}
		if ledger.path, _, err = place(words, *far, ""); err != nil {
			return err
		}
		if err := errors.Join(d.checkFlags(set), ledger.setRead(set, *read)); err != nil {
			return err
		}
		if d.query.Args, err = shell.ParseArgs(d.args); err != nil {
			return cli.Usagef("%v", err)
		}
		return ledger.with(ctx, c, func(s *backend.Session) error { return d.run(ctx, c, s) })
	}
}

// cutReceipt makes an argument after the ledger the value of --receipt, and returns the others. A
// second ledger is refused there, because its position would not say which side is the earlier one.
func cutReceipt(set *flag.FlagSet, words []string, far string) ([]string, error) {
	last := len(words) - 1
	if last != 1 && far == "" || last != 0 && far != "" {
		return words, nil
	}
	switch kind := salvage.KindOf(words[last]); {
	case cli.GivenFlags(set)["receipt"]:
		return nil, cli.Usagef("want one receipt, got --receipt and %s", words[last])
	case kind == salvage.Directory || kind == salvage.Export || kind == salvage.Archive:
		other := shellWord(salvage.NameOf(words[last]))
		return nil, cli.Usagef("%s is %s; if it is the earlier copy, write: juno diff %s "+
			"--against %[1]s", other, kind, shellWord(cmp.Or(far, words[0])))
	}
	return words[:last], set.Set("receipt", words[last])
}

// checkFlags refuses a flag that would be ignored, because exit code 0 would then stand for a
// comparison that was not made.
func (d *diffCall) checkFlags(set *flag.FlagSet) error {
	given := cli.GivenFlags(set)
	if !given["receipt"] && !given["since"] && !given["against"] {
		return cli.Usagef("want the earlier side: --receipt FILE, --since POINT or --against COPY")
	}
	for _, name := range []string{"since", "against", "query", "arg", "dialect"} {
		if given[name] && given["receipt"] {
			return cli.Usagef("--%s does not apply to --receipt, which has its own query and entry",
				name)
		}
	}
	if given["arg"] && !given["query"] {
		return cli.Usagef("--arg needs --query")
	}
	_, err := shell.ParseFormat(d.format)
	if err == nil && d.query.TimeZone != "" {
		_, err = times.LoadZone(d.query.TimeZone)
	}
	if err := errors.Join(err, query.Settings{Dialect: d.query.Dialect}.Check()); err != nil {
		return cli.Usagef("%v", err)
	}
	return errors.Join(checkReader(set),
		refuseEmpty(set, "receipt", "since", "at", "against", "query", "dialect", "timezone"))
}

func (d *diffCall) run(ctx context.Context, c cli.Console, ledger *backend.Session) error {
	at, err := diff.Point(ctx, ledger, "--at", d.at, d.query.TimeZone, warnTo(c))
	if err != nil {
		return err
	}
	var found *diff.Comparison
	switch r := (diff.Request{Ledger: ledger, At: at}); {
	case d.receipt != "":
		found, err = d.recheck(ctx, c, ledger, at)
	case d.against == "":
		found, err = d.compare(ctx, c, r, ledger)
	default:
		// The earlier side is meant as it is, even if it is the directory of a stopped node.
		other := sessionSource{source: &source{path: d.against}, how: client.Local}
		if backend.IsClientDirectory(d.against) {
			other.how = client.Quorum
		}
		err = other.with(ctx, c, func(earlier *backend.Session) (err error) {
			r.Against = earlier
			found, err = d.compare(ctx, c, r, earlier)
			if errors.Is(err, diff.ErrUnproven) {
				fmt.Fprintf(c.Err, "%s: %s\n", d.against, juno.Clean(err.Error()))
				return cli.ExitVerify
			}
			return err
		})
	}
	if err != nil {
		return err
	}
	err = shell.ShowComparison(ctx, shell.Options{
		Ledger: ledger.Shell(), Format: d.format, TimeZone: d.query.TimeZone, Stdout: c.Out,
		Stderr: c.Err,
	}, found, d.why)
	if err == nil && d.exitCode && found.Differs() {
		return cli.ExitVerify
	}
	return err
}

// compare completes a request with the query and the point of --since, which is looked up in the
// ledger of the earlier side.
func (d *diffCall) compare(
	ctx context.Context, c cli.Console, r diff.Request, earlier *backend.Session,
) (_ *diff.Comparison, err error) {
	r.Since, err = diff.Point(ctx, earlier, "--since", d.since, d.query.TimeZone, warnTo(c))
	if err != nil {
		return nil, err
	}
	if r.Query = d.query; r.Query.Text != "" {
		if err := includeFiles(ctx, c, &r.Query, earlier.Identity().Remote); err != nil {
			return nil, err
		}
	}
	return diff.Compare(ctx, r)
}

// recheck compares the receipt or the audit package of --receipt with the ledger.
func (d *diffCall) recheck(
	ctx context.Context, c cli.Console, ledger *backend.Session, at juno.Index,
) (found *diff.Comparison, err error) {
	if handover.Is(d.receipt) {
		var genesis *juno.Genesis
		if genesis, err = ledger.Genesis(); err != nil {
			return nil, err
		}
		progress := fileProgress{c: c, verb: "verifying"}
		found, err = handover.Recheck(ctx, ledger, genesis, d.receipt, at, progress.report)
		progress.stop()
	} else {
		var file *os.File
		if file, err = os.Open(d.receipt); err != nil {
			return nil, err
		}
		defer file.Close()
		found, err = diff.OfReceipt(ctx, ledger, file, at)
	}
	if errors.Is(err, diff.ErrUnproven) {
		fmt.Fprintf(c.Err, "%s: %s\n", d.receipt, juno.Clean(err.Error()))
		return nil, cli.ExitVerify
	}
	return found, err
}
