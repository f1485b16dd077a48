package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/importer"
	"juno/internal/cli"
)

var reconcileVerb = cli.Verb{
	Name:    "reconcile",
	Summary: "compare a bank statement with the books",
	Help: `  juno reconcile books statement.csv --account assets:bank
  juno reconcile --connect cluster statement.ofx --rules bank.rules

Reads and matches FILE as juno import does, and writes nothing. Prints the balance at the bank and
in the books, the rows that are only at the bank, and the postings that are only in the books. The
exit code is 0 if these explain the difference. It is 1 if they do not, if a payment may be booked
twice, or if neither the file nor --balance gives the balance.
`,
	Args: "[DIR] FILE...",
	Setup: func(set *flag.FlagSet) cli.Action {
		var i importCall
		i.declare(set)
		return i.reconcile
	},
}

func (i *importCall) reconcile(ctx context.Context, c cli.Console, words []string) (err error) {
	path, name, err := i.placeFiles(words, "FILE")
	if err != nil {
		return err
	}
	s, err := i.begin(ctx, c, path, name, true)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	all, err := importer.Reconcile(ctx, s.ledger, s.file, s.client, s.o)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	for _, r := range all {
		if !printReconciliation(c.Out, &r) {
			err = cli.Exit(1)
		}
	}
	return err
}

// printReconciliation prints the balances and the open items of one account, and reports whether
// the exit code may be 0.
func printReconciliation(w io.Writer, r *importer.Reconciliation) bool {
	money := func(a juno.Amount) string { return bookfile.Money(a, r.Currency) }
	const balance = "%-12s %16s"
	fmt.Fprintf(w, "%s, %s to %s\n", r.Account, r.From, r.To)
	if r.Bank != nil {
		fmt.Fprintf(w, balance+"\n", "bank", money(*r.Bank))
	}
	fmt.Fprintf(w, balance+"\n", "books", money(r.Books))
	if r.Estimated {
		fmt.Fprintln(w, "  may include later entries, whose dates the ledger's snapshot lacks")
	}
	headings := [...]string{"only at the bank:", "only in the books:", "matches to check:"}
	for i, items := range [][]importer.OpenItem{r.OnlyAtBank, r.OnlyInBooks, r.Inferred} {
		if len(items) > 0 {
			fmt.Fprintln(w, headings[i])
		}
		for _, item := range items {
			if item.Memo != "" {
				item.Name += ": " + item.Memo
			}
			if item.Warning != "" {
				item.Name += "; " + item.Warning
			}
			fmt.Fprintf(w, balance+"  %s\n", "  "+item.Date.String(),
				money(item.Amount), printable(item.Name))
		}
	}
	if r.Objection != "" {
		fmt.Fprintf(w, "not reconciled: %s\n", printable(r.Objection))
		// A balance that proves nothing, because the opening balance was derived from it, is no
		// failure.
		return r.Unconfirmed
	}
	fmt.Fprintln(w, "reconciled")
	return true
}
