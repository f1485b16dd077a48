package handover

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/books/diff"
	"juno/internal/query/known"
)

// These statements give the figures of a package as one result, in which each row names its file.
// balance_sheet.csv follows from the closing balances. The debits of control_totals.csv show
// entries that cancel each other out. statementFigures takes the name of a file and a report.
const (
	balanceFigures = "SELECT 'opening_balances.csv' AS file, kind AS section, account, currency, " +
		"net_debit AS amount FROM balances(:before) " +
		"UNION ALL SELECT 'closing_balances.csv', kind, account, currency, net_debit " +
		"FROM balances(:to) " +
		"UNION ALL SELECT 'control_totals.csv', 'debits', NULL, currency, sum(debits) " +
		"FROM trial_balance_for(:from, :to) GROUP BY currency HAVING sum(debits) <> 0"
	statementFigures = " UNION ALL SELECT '%s', section, account, currency, " +
		"coalesce(amount, total) FROM %s WHERE amount IS NOT NULL OR depth = 0"
)

// Recheck compares the figures of the package at path with a ledger's at the entry at, or
// today if at is 0. It first verifies the package against the ledger. The error wraps
// diff.ErrUnproven if that fails. genesis is the ledger's genesis.
func Recheck(
	ctx context.Context, ledger diff.Ledger, genesis *juno.Genesis, path string, at juno.Index,
	progress Progress,
) (*diff.Comparison, error) {
	last, err := diff.Newest(ctx, ledger)
	if err != nil {
		return nil, err
	}
	checks := Checks{Against: endingAt{ledger, last}, Genesis: genesis, Progress: progress}
	chain, err := VerifyChain(ctx, []string{path}, checks)
	e, ok := errors.AsType[*PackageError](err)
	switch {
	case ok && (errors.Is(e, ErrInvalid) || errors.Is(e, known.ErrUndecided)):
		return nil, fmt.Errorf("%w: %w", diff.ErrUnproven, e.Err)
	case err != nil:
		return nil, err
	case len(chain) > 1:
		return nil, fmt.Errorf("%s has %d packages; unpack it, and name the folder of one", path,
			len(chain))
	}
	r := chain[0]
	return diff.Compare(ctx,
		diff.Request{Ledger: ledger, Query: r.figuresQuery(), Since: r.Proof.Head.Index, At: at})
}

// endingAt is a ledger whose last entry is known. builder.compare then does not ask for a later
// one, for which the nodes of a cluster would wait.
type endingAt struct {
	Queried
	last juno.Index
}

// Head returns the position of the last entry, without its hash.
func (e endingAt) Head() juno.Head { return juno.Head{Index: e.last} }

func (r *Report) figuresQuery() juno.Query {
	q := juno.Query{
		Text: balanceFigures, Args: append(r.args(), textArg("before", r.dayBefore().String())),
	}
	add := func(f *file, report string) { q.Text += fmt.Sprintf(statementFigures, f.name, report) }
	if r.Version > 1 {
		add(&incomeFile, "income_statement(:from, :to)")
	}
	if r.Currency != "" {
		add(convertedFiles[0], "income_statement(:from, :to, :currency)")
		add(convertedFiles[1], "balance_sheet(:to, :currency)")
		q.Args = append(q.Args, textArg("currency", r.Currency))
	}
	return q
}
