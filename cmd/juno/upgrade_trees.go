package main

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/internal/cli"
	"juno/internal/command/journal"
	"juno/internal/command/payment"
	"juno/internal/serve/backend"
)

// parentsListedMax is the number of accounts that confirmTrees names.
const parentsListedMax = 50

// confirmTrees asks before an upgrade from below juno.RulesControls if the status of an account
// would begin to stop the payments of the accounts below it. yes is the flag --yes.
func confirmTrees(
	ctx context.Context, c cli.Console, ledger backend.Queried, rules int, yes bool,
) error {
	if rules >= juno.RulesControls {
		return nil
	}
	parents, err := bindingParents(ctx, ledger)
	switch {
	case err != nil:
		fmt.Fprintf(c.Err, "warning: the accounts whose status will also apply to the accounts "+
			"below them cannot be listed: %v\n", err)
	case len(parents) == 0:
		return nil
	default:
		fmt.Fprintln(c.Err, "warning: the status of these accounts will also apply to the "+
			"accounts below them:")
	}
	for i, name := range slices.Sorted(maps.Keys(parents)) {
		if i == parentsListedMax {
			fmt.Fprintf(c.Err, "  and %d more\n", len(parents)-i)
			break
		}
		fmt.Fprintf(c.Err, "  %s is %s\n", juno.Clean(journal.Quote(name)), parents[name])
	}
	fmt.Fprintln(c.Err, "  where those must go on paying, first run: SetAccount NAME status open")
	return confirm(c, yes, "Upgrade?", "not upgraded")
}

// bindingParents returns the status of each account that is not open, and has an account below it
// that can do more than that status allows.
func bindingParents(ctx context.Context, ledger backend.Queried) (map[string]string, error) {
	// A parent's name sorts before the names below it.
	const statuses = "SELECT name, status FROM accounts ORDER BY name"
	rows, err := ledger.Query(ctx, juno.Query{Text: statuses})
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	restricted, parents := make(map[string]string), make(map[string]string)
	for row, more := rows.Next(); more; row, more = rows.Next() {
		name, status := row[0].Text, row[1].Text
		if status != "open" {
			restricted[name] = status
		}
		for p := journal.Parent(name); p != "" && !payment.IsReserved(name); p = journal.Parent(p) {
			if above := restricted[p]; above != "" &&
				(status == "open" || status == "blocked" && above != "blocked") {
				parents[p] = above
			}
		}
	}
	return parents, rows.Err()
}
