package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strconv"

	"juno"
	"juno/internal/cli"
	"juno/internal/serve/backend"
)

var receiptVerb = cli.Verb{
	Name:    "receipt",
	Summary: "print a self-contained proof of an entry or a query, as JSON",
	Help: `  juno receipt books 812 > receipt.json
  juno receipt --connect books 812      from a cluster, with results signed by its nodes
  juno receipt books -o march.json --at 812 --arg who=alice \
      --query 'SELECT currency, balance FROM accounts WHERE name = :who'
  juno verify receipt.json --ledger 3fa0…

The command that checks the receipt is printed to standard error, with the ledger's hash. Give that
hash to the recipient once, in a way that they trust, and not only together with the file.

A receipt includes the command's result only if that can be proven. With four or more voters, this
requires signatures from several nodes, and therefore --connect.

With --query, the receipt has the statement, its arguments and settings, all rows, and the position
at which they were read. It has no other rows or entries. With four or more voters it requires
--connect. A result that differs from node to node, or needs history that is not held, is an error.
`,
	Args:  "[DIR] [INDEX]",
	Setup: setupReceipt,
}

func setupReceipt(set *flag.FlagSet) cli.Action {
	file := set.String("o", "", "write to this `file`; - is standard output")
	far := set.String("connect", "", "ask the cluster of this client `directory`")
	as := readerFlag(set)
	var query queryFlags
	query.add(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		if err := checkReader(set); err != nil {
			return err
		}
		switch wanted, err := query.wanted(set); {
		case err != nil:
			return err
		case wanted:
			text, err := query.receipt(ctx, c, words, *far, *as)
			if err != nil {
				return err
			}
			return writeReceipt(c, *file, text)
		}
		path, word, err := place(words, *far, "INDEX")
		if err != nil {
			return err
		}
		index, err := strconv.ParseUint(word, 10, 64)
		if err != nil || index == 0 {
			return cli.Usagef("index %q: want a number from 1", word)
		}
		var text []byte
		if *far != "" {
			text, err = receiptOfCluster(ctx, c, path, *as, juno.Index(index))
		} else {
			text, err = receiptHere(ctx, c, path, juno.Index(index))
		}
		if err != nil {
			return err
		}
		return writeReceipt(c, *file, text)
	}
}

// writeReceipt writes a receipt, and prints the command that checks it.
func writeReceipt(c cli.Console, file string, text []byte) (err error) {
	if file = cmp.Or(file, "-"); file == "-" {
		_, err = fmt.Fprintf(c.Out, "%s\n", text)
	} else {
		err = os.WriteFile(file, text, 0o644)
	}
	if err != nil {
		return err
	}
	if juno.IsQueryReceipt(text) {
		r, err := juno.ParseQueryReceipt(text)
		if err != nil {
			return err
		}
		return printCheck(c.Err, r.Genesis.ID(), file)
	}
	r, err := juno.ParseReceipt(text)
	switch {
	case err != nil:
		return err
	case backend.LacksResult(r):
		fmt.Fprintln(c.Err, "note: the receipt proves the entry, but not its result, which "+
			"too few voters signed; --connect asks all nodes of a cluster that are up")
	case r.Result != nil && r.Result.Status != juno.StatusOK:
		fmt.Fprintf(c.Err, "note: the receipt proves that the command was refused with %s\n",
			r.Result.Code)
	default:
		return printCheck(c.Err, r.Genesis.ID(), file)
	}
	return printCheck(c.Err, r.Genesis.ID(), file, "--any-result")
}

// receiptHere makes the receipt from the ledger in a directory.
func receiptHere(
	ctx context.Context, c cli.Console, path string, index juno.Index,
) (text []byte, err error) {
	d, err := backend.OpenSession(backendOptions(c), path, "")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	return d.Receipt(ctx, index)
}

// receiptOfCluster gets the receipt from the nodes of a cluster.
func receiptOfCluster(
	ctx context.Context, c cli.Console, path, as string, index juno.Index,
) ([]byte, error) {
	k, err := connect(ctx, c, path, as)
	if err != nil {
		return nil, err
	}
	defer k.Close()
	if err := k.AwaitQuorum(ctx); err != nil {
		return nil, err
	}
	return k.Receipt(ctx, index)
}
