package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"

	"juno"
	"juno/db/sql"
	"juno/internal/books/handover"
	"juno/internal/cli"
	"juno/internal/query"
	"juno/internal/serve/backend"
	"juno/internal/sql/restate"
	"juno/internal/sql/ties"
	"juno/shell"
	"juno/shell/expand"
)

// queryFlags are the flags of juno receipt that describe a statement.
type queryFlags struct {
	query juno.Query
	args  texts
}

func (f *queryFlags) add(set *flag.FlagSet) {
	set.StringVar(&f.query.Text, "query", "", "prove the result of this `SQL` statement")
	set.Var(&f.args, "arg", "bind a SQL parameter, `name=value`, as in juno shell; may be repeated")
	set.Uint64Var((*uint64)(&f.query.At), "at", 0,
		"run the statement at the entry with this `index` (default: the newest)")
	set.StringVar(&f.query.Dialect, "dialect", "", "SQL dialect: juno (default) or postgres")
	set.StringVar(&f.query.TimeZone, "timezone", "", "time `zone` of the statement (default: UTC)")
}

// wanted reports whether the call is for a query receipt.
func (f *queryFlags) wanted(set *flag.FlagSet) (bool, error) {
	given := cli.GivenFlags(set)
	for _, name := range []string{"arg", "at", "dialect", "timezone"} {
		if given[name] && !given["query"] {
			return false, cli.Usagef("--%s needs --query", name)
		}
	}
	if given["at"] && f.query.At == 0 {
		return false, cli.Usagef("--at 0: want the index of an entry, from 1")
	}
	return given["query"], refuseEmpty(set, "query", "dialect", "timezone")
}

// receipt returns the text of the query's receipt, from a directory or from its cluster. The
// arguments far and as are the values of --connect and --as.
func (f *queryFlags) receipt(
	ctx context.Context, c cli.Console, from *source, words []string, far, as string,
) (_ []byte, err error) {
	if from.path, _, err = place(words, far, ""); err != nil {
		return nil, err
	}
	if from.isPacked() {
		return nil, fmt.Errorf("%s, which has no key of a voter to sign the result with. Ask the "+
			"ledger's operator for the receipt, or get the rows without a proof from juno export "+
			"--query", from.describe())
	}
	q := f.query
	if q.Args, err = shell.ParseArgs(f.args); err != nil {
		return nil, cli.Usagef("%v", err)
	}
	remote := far != "" || backend.IsClientDirectory(from.path)
	if err := includeFiles(ctx, c, &q, remote); err != nil {
		return nil, err
	}
	var r *juno.QueryReceipt
	err = from.withProver(ctx, c, remote, as, func(ledger prover) (err error) {
		// If the query has warnings, restate.Receipt asks again with them as comments in the SQL
		// text, so that the nodes sign them too.
		r, err = restate.Receipt(q, func(q juno.Query) (*juno.QueryReceipt, error) {
			return ledger.QueryReceipt(ctx, q)
		})
		return err
	})
	if err != nil {
		return nil, err
	}
	printWarnings(c, r.Warnings)
	// The note says if the result can depend on the order of rows that the query leaves open.
	if note := ties.Note(r); note != "" {
		fmt.Fprintln(c.Err, "note:", note)
	}
	return juno.FormatQueryReceipt(r)
}

// includeFiles replaces each call of read_csv in a query by the contents of its file, and drops the
// arguments that only named those files. remote is true if the query goes to a cluster.
func includeFiles(ctx context.Context, c cli.Console, q *juno.Query, remote bool) error {
	s, err := expand.Scope{Dialect: q.Dialect, Args: q.Args, Remote: remote}.Expand(ctx, q.Text)
	if err != nil || s.Text == q.Text {
		return err
	}
	printWarnings(c, query.Texts(s.Warnings))
	// A malformed query is reported by the ledger, so the errors are ignored here.
	before, _, _ := sql.Parameters(q.Text)
	after, _, _ := sql.Parameters(s.Text)
	q.Text, q.Args = s.Text, slices.DeleteFunc(q.Args, func(a juno.Arg) bool {
		return slices.Contains(before, a.Name) && !slices.Contains(after, a.Name)
	})
	return nil
}

// prover is a ledger that makes receipts, of queries and of entries.
type prover interface {
	handover.Ledger
	backend.Queried
	Receipt(ctx context.Context, index juno.Index) ([]byte, error)
}

// withProver calls use with a ledger that can make receipts: the ledger in the source, or the
// cluster of a clients' directory. far is true if the path was given with --connect.
func (s *source) withProver(
	ctx context.Context, c cli.Console, far bool, as string, use func(prover) error,
) error {
	return s.withDirectory(ctx, c, func(dir string) error {
		if !far && !backend.IsClientDirectory(dir) {
			d, err := backend.OpenSession(s.options(c), dir, "")
			if err != nil {
				return err
			}
			return errors.Join(use(d), d.Close())
		}
		k, err := connect(ctx, c, dir, as)
		if err != nil {
			return err
		}
		defer k.Close()
		if err := k.AwaitQuorum(ctx); err != nil {
			return err
		}
		return use(k)
	})
}
