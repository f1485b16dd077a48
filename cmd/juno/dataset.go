package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/access/scope"
	"juno/internal/archive/objects"
	"juno/internal/books/dataset"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
	"juno/shell"
)

var datasetVerb = cli.Verb{
	Name:    "dataset",
	Summary: "write the history as Parquet files, for DuckDB, Spark and others",
	Help: `  juno dataset books --to data
  juno dataset books --to s3://bucket/books --follow
  juno dataset --connect books --to data --as-of 2026-03-31 --as-of 4711
  juno dataset books.juno --to data                    from an export or an archive
  juno verify data --against books

A dataset has one directory per table, with one file per range of entries. Each run resumes where
the last one ended, up to the newest certified entry. --follow repeats that until SIGINT or SIGTERM.
S3 is configured by AWS_ENDPOINT_URL, AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or by
the standard AWS configuration files.

Exact amounts are text. Each also has a column NAME_decimal, a DECIMAL(38), which is NULL where the
amount does not fit. The tables and the entries per file are fixed when a dataset is created.
` + sourceHelp,
	Args:  "[DIR]",
	Setup: setupDataset,
}

// datasetCall holds the flags of one run of juno dataset.
type datasetCall struct {
	to, connect string
	follow      bool
	every       time.Duration
	moments     []string
}

func setupDataset(set *flag.FlagSet) cli.Action {
	var d datasetCall
	var o dataset.Options
	set.StringVar(&d.to, "to", "", "`directory` or s3://BUCKET/PREFIX")
	set.StringVar(&d.connect, "connect", "", "read from the cluster of this client `directory`")
	as, from := readerFlag(set), sourceFlag(set)
	set.BoolVar(&d.follow, "follow", false, "keep running as the ledger grows")
	set.DurationVar(&d.every, "every", 10*time.Second, "polling interval with --follow")
	set.Func("as-of", "also write the balances at this `point` in time: an index, a time, or "+
		"the end of a day", func(text string) error {
		d.moments = append(d.moments, text)
		return nil
	})
	set.Func("tables", "table `names` (default "+strings.Join(dataset.Tables, ",")+")",
		func(text string) error {
			o.Tables = strings.Split(text, ",")
			return nil
		})
	set.Uint64Var(&o.EntriesPerFile, "entries", 0,
		fmt.Sprintf("`entries` per file (default %d)", dataset.EntriesPerFileDefault))
	set.IntVar(&o.Decimals, "decimals", 0,
		"decimal `places` of amounts (default: 9, or a currency's own scale)")
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if d.to == "" || d.every <= 0 {
			return cli.Usagef("want --to, and --every more than 0")
		}
		if err := checkFollow(set, d.follow); err != nil {
			return err
		}
		if err := checkReader(set); err != nil {
			return err
		}
		if from.path, _, err = place(words, d.connect, ""); err != nil {
			return err
		}
		if salvage.KindOf(from.path) == salvage.Unknown && !from.isDamagedExport() {
			return salvage.Explain(from.path)
		}
		if d.follow && from.isPacked() {
			return cli.Usagef("--follow: %s, which is read only once", from.describe())
		}
		if o.To, err = objects.Open(d.to, vfs.OS{}); err != nil {
			return err
		}
		return from.withDirectory(ctx, c, func(dir string) error {
			ledger, closing, err := openSource(ctx, c, from, dir, *as, d.connect != "", &o)
			if err != nil {
				return err
			}
			return errors.Join(d.run(ctx, c, ledger, o), closing())
		})
	}
}

// openSource opens path, the directory of a source, or, if far is true, connects to the cluster of
// that directory. It also returns a function that closes the ledger. It sets the ledger's hash
// in o, and the key that signs the dataset if the directory has one.
func openSource(
	ctx context.Context, c cli.Console, from *source, path, as string, far bool,
	o *dataset.Options,
) (backend.Backend, func() error, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, nil, err
	}
	o.ID = dir.Genesis.ID()
	// The dataset is signed by the client of --as, or else by the node, or else by the default
	// client.
	key, err := dir.NodeKey()
	if as != "" {
		key, err = dir.ClientKey(as)
	} else if errors.Is(err, datadir.ErrNoKey) {
		var name string
		if name, err = dir.DefaultClient(); err == nil {
			key, err = dir.ClientKey(name)
		}
	}
	switch {
	case err == nil:
		o.Key = &key
	case !errors.Is(err, datadir.ErrNoKey) && !errors.Is(err, datadir.ErrNoClientKey):
		return nil, nil, err
	}
	if far {
		k, err := connect(ctx, c, path, as)
		if err != nil {
			return nil, nil, err
		}
		closing := func() error { k.Close(); return nil }
		if err = k.AwaitQuorum(ctx); err == nil {
			err = k.CheckUnlimited(ctx)
		}
		if errors.Is(err, scope.ErrForbidden) {
			err = fmt.Errorf("a dataset has the whole ledger, but client %q is limited to some "+
				"accounts: name another with --as", k.As)
		}
		if err != nil {
			return nil, nil, errors.Join(err, closing())
		}
		return k, closing, nil
	}
	ledger, err := openBooks(from.options(c), path)
	if err != nil {
		return nil, nil, err
	}
	return backend.NewLocal(ledger), ledger.Close, nil
}

// run updates the dataset from a ledger, once or, with --follow, repeatedly.
func (d *datasetCall) run(
	ctx context.Context, c cli.Console, from backend.Backend, o dataset.Options,
) error {
	o.Ledger, o.Software = from, version
	if o.Key == nil {
		fmt.Fprintln(c.Err, "note: no key signs the dataset, so juno verify needs --against")
	}
	for _, text := range d.moments {
		at, err := indexAt(ctx, from, text, "")
		if err != nil {
			return err
		}
		o.AsOf = append(o.AsOf, at)
	}
	// shown is the last entry that was reported, so that a round without new entries prints
	// nothing.
	shown := juno.Index(0)
	// A cluster needs no refresh, because its queries see the newest entries.
	refresh := func() error { return nil }
	if local, ok := from.(*backend.Local); ok {
		refresh = func() error { return refreshReader(c, local.Ledger) }
	}
	return repeat(ctx, c, d.follow, d.every, refresh, func(ctx context.Context) error {
		bar := shell.NewProgressBar(c.Err, "writing")
		o.Progress = bar.Report
		m, err := dataset.Update(ctx, o)
		bar.Stop()
		if err == nil && m.Head.Index != shown {
			shown = m.Head.Index
			fmt.Fprintf(c.Out, "%s has entries %d to %d in %d files\n", o.To, m.From, shown,
				len(m.Files))
		}
		return err
	})
}

// verifyDataset verifies a dataset, and compares it with the ledger of --against if there is one.
func (v *verifyCall) verifyDataset(
	ctx context.Context, c cli.Console, path string, want requirements,
) error {
	from, err := objects.Open(path, vfs.OS{})
	if err != nil {
		return err
	}
	bar := shell.NewProgressBar(c.Err, "verifying")
	checks := dataset.Checks{Pinned: want.pinned, Manifest: v.manifest, Progress: bar.Report}
	if want.against != nil {
		checks.Against = backend.NewLocal(want.against.ledger)
	}
	r, err := dataset.Verify(ctx, from, checks)
	bar.Stop()
	if errors.Is(err, dataset.ErrManifest) {
		return refuse(c, path, err, v.format)
	}
	if err != nil {
		return err
	}
	if v.format == "json" {
		err = printJSON(c.Out, r.Record())
	} else {
		printFindings(c.Out, r.Findings)
		if r.Verified() {
			fmt.Fprint(c.Out, r.Receipt.Recoveries)
		}
		fmt.Fprintf(c.Out, "%s: %s\n", path, r.Summary())
	}
	if err == nil && !r.Verified() {
		return cli.ExitVerify
	}
	return err
}
