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
	"juno/internal/books/diff"
	"juno/internal/cli"
	"juno/internal/command/cost"
	"juno/internal/query/find"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/wal"
)

var receiptVerb = cli.Verb{
	Name:    "receipt",
	Summary: "print a self-contained proof of an entry or a query, as JSON",
	Help: `  juno receipt books 812 > receipt.json
  juno receipt books inv-17             the entry with this reference or payment id
  juno receipt --connect books 812      from a cluster, with results signed by its nodes
  juno receipt books -o march.json --at 812 --arg who=alice \
      --query 'SELECT currency, balance FROM accounts WHERE name = :who'
  juno verify receipt.json --ledger 3fa0…

ENTRY is a log index, a reference or a payment id. A number is always an index; see --reference.

The command that checks the receipt is printed to standard error, with the ledger's hash. Give that
hash to the recipient once, in a way that they trust, and not only together with the file.

A receipt includes the command's result only if that can be proven. With four or more voters, this
requires signatures from several nodes, and therefore --connect.

With --query, the receipt has the statement, its arguments and settings, all rows, and the position
at which they were read. It has no other rows or entries. With four or more voters it requires
--connect. A result that differs from node to node, or needs history that is not held, is an error.
` + sourceHelp + `Both lack a node's key, so they prove an entry, but no result and no query.
`,
	Args:  "[DIR] [ENTRY]",
	Setup: setupReceipt,
}

func setupReceipt(set *flag.FlagSet) cli.Action {
	file := set.String("o", "", "write to this `file`; - is standard output")
	far := set.String("connect", "", "ask the cluster of this client `directory`")
	as, from := readerFlag(set), sourceFlag(set)
	reference := set.String("reference", "",
		"prove the entry with this reference or payment `id`, even if that is a number")
	var query queryFlags
	query.add(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		if err := cmp.Or(checkReader(set), refuseEmpty(set, "reference")); err != nil {
			return err
		}
		switch wanted, err := query.wanted(set); {
		case err != nil:
			return err
		case wanted && *reference != "":
			return cli.Usagef("--reference names an entry, and --query a result: give one of them")
		case wanted:
			text, err := query.receipt(ctx, c, from, words, *far, *as)
			if err != nil {
				return err
			}
			return writeReceipt(c, *file, text)
		}
		text, err := receiptOfEntry(ctx, c, from, words, *far, *as, *reference)
		if err != nil {
			return err
		}
		return writeReceipt(c, *file, text)
	}
}

const lacksResultNote = "note: the receipt proves the entry, but not its result, which too few " +
	"voters signed. The directory of a ledger's only node can sign it, and --connect asks all " +
	"nodes of a cluster that are up"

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
		fmt.Fprintln(c.Err, lacksResultNote)
	// The result of a step names the pending entries that it has ended.
	case r.Result == nil && cost.IsStep(r.Entry.Type):
		fmt.Fprintln(c.Err, lacksResultNote)
		return printCheck(c.Err, r.Genesis.ID(), file)
	case r.Result != nil && r.Result.Status != juno.StatusOK:
		fmt.Fprintf(c.Err, "note: the receipt proves that the command was refused with %s\n",
			r.Result.Code)
	// Only a result from before juno.RulesControls lacks the names of those entries.
	case r.Result != nil && r.Result.Value == "" && cost.IsStep(r.Entry.Type):
		fmt.Fprintf(c.Err, "note: the receipt does not name the pending entries that the entry "+
			"has ended. To prove them, give --query 'SELECT description FROM log WHERE "+
			"log_index = %d'\n", r.Entry.Index)
		fallthrough
	default:
		return printCheck(c.Err, r.Genesis.ID(), file)
	}
	return printCheck(c.Err, r.Genesis.ID(), file, "--any-result")
}

// receiptOfEntry returns the receipt of the entry that an argument or --reference names. far and as
// are the values of --connect and --as.
func receiptOfEntry(
	ctx context.Context, c cli.Console, from *source, words []string, far, as, reference string,
) (text []byte, err error) {
	argument := "ENTRY"
	if reference != "" {
		argument = ""
	}
	var word string
	if from.path, word, err = place(words, far, argument); err != nil {
		return nil, err
	}
	var index juno.Index
	if find.IsNumber(word) {
		n, err := strconv.ParseUint(word, 10, 63)
		if err != nil || n == 0 {
			return nil, cli.Usagef("index %q: want a number from 1", word)
		}
		index = juno.Index(n)
	}
	err = from.withProver(ctx, c, far != "", as, func(ledger prover) (err error) {
		if index == 0 {
			if index, err = find.Entry(ctx, ledger.Query, reference+word); err != nil {
				return err
			}
		} else if note := find.Namesake(ctx, ledger.Query, index); note != "" {
			fmt.Fprintf(c.Err, "%s, which --reference %d looks up\n", note, index)
		}
		text, err = ledger.Receipt(ctx, index)
		if errors.Is(err, wal.ErrOutOfRange) {
			if last, failed := diff.Newest(ctx, ledger); failed == nil && last < index {
				return fmt.Errorf("%s has no entry %d: it ends with entry %d",
					salvage.NameOf(from.path), index, last)
			}
		}
		return err
	})
	return text, err
}
