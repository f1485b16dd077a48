package handover

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query/known"
	"juno/verify"
)

// A package continues an earlier one by proving the chain hash at that package's position, and by
// listing all entries after it that are dated before its own period.

// hashStatement reads the chain hash of entry :after. If the log begins right after that entry,
// :entry is the next one, whose prev_hash has it.
var hashStatement = statement{
	text: "SELECT iif(log_index = :after, hash, prev_hash) FROM log WHERE log_index = :entry " +
		"LIMIT :rows",
	columns: 1,
}

var errChain = errors.New("the package does not continue the earlier one")

// checkAfter proves that the history has the position of the earlier package, and that the ledger
// holds every entry after it.
func (b *builder) checkAfter() error {
	r := &b.report
	switch after := r.After.Index; {
	case after == 0:
		return nil
	case after > r.Proof.Head.Index:
		return b.folder.wrong(fmt.Errorf("%w, which was read at entry %d: this one is read at %d",
			errChain, after, r.Proof.Head.Index))
	case after+1 < r.First:
		return b.folder.wrong(fmt.Errorf("%w: the earlier package was read at entry %d",
			errPartial, after))
	}
	hash, err := b.value(hashStatement, indexArg("after", r.After.Index),
		indexArg("entry", max(r.After.Index, r.First)))
	if err == nil && hash.Text != r.After.Hash.String() {
		return b.folder.wrong(fmt.Errorf("%w, which is of another history: entry %d is %s there, "+
			"and %.64s here", errChain, r.After.Index, r.After.Hash, hash.Text))
	}
	return err
}

// NextDay returns the day after the period.
func (p Period) NextDay() journal.Date { return journal.DateOfTime(p.To.Time().AddDate(0, 0, 1)) }

func (p Period) checkFollows(earlier Period) error {
	if p.dayBefore() == earlier.To {
		return nil
	}
	return fmt.Errorf("%w, which ends on %s: its period begins on %s, and not on the next day",
		errChain, earlier.To, p.From)
}

// checkContinues checks that a verified package continues an earlier one. It must be of the same
// ledger, or of a ledger that was recovered from that one and so continues its history. Its period
// and its position must follow on, and its opening balances must be the earlier closing balances
// plus the backdated entries.
func (r *Report) checkContinues(earlier *Report) error {
	ledger := earlier.Proof.Cluster
	recovered := slices.ContainsFunc(r.Proof.Recoveries,
		func(of verify.Recovery) bool { return of.Predecessor == ledger })
	if ledger != r.Proof.Cluster && !recovered {
		return fmt.Errorf("%w, which is of ledger %s: this one is of %s", errChain, ledger,
			r.Proof.Cluster)
	}
	if err := r.checkFollows(earlier.Period); err != nil {
		return err
	}
	if r.After.Index == 0 {
		return fmt.Errorf("%w: it was written without --after; write it again with that flag",
			errChain)
	}
	if r.After != earlier.Proof.Head.Pos {
		return fmt.Errorf("%w, which was read at %s: it continues one that was read at %s",
			errChain, earlier.position(), positionText(r.After))
	}
	all := slices.AppendSeq(slices.Collect(maps.Keys(r.figures)), maps.Keys(earlier.figures))
	slices.SortFunc(all, compareBalances)
	for _, of := range slices.Compact(all) {
		before, f := cmp.Or(earlier.figures[of], &figure{}), cmp.Or(r.figures[of], &figure{})
		if sum, err := before.closing.Add(f.backdated); err != nil || !sum.Equal(f.opening) {
			return fmt.Errorf("%w: account %q closed with %s %s and the backdated entries add %s, "+
				"but it opens with %s", errChain, of.account, before.closing, of.currency,
				f.backdated, f.opening)
		}
	}
	return nil
}

// Chain is verified packages of which each continues the one before.
type Chain []*Report

// Checks say what a verification requires beyond the receipts.
type Checks struct {
	// Pinned is the ID of the ledger that the last package must be of, or zero for any. The earlier
	// packages may be of a ledger from which that one was recovered.
	Pinned juno.ClusterID
	// Against, if not nil, is another copy of the ledger, which must give the rows of every
	// receipt.
	Against Queried
	// Genesis is the genesis of Against. With both, a package without receipts gets its rows from
	// Against, and then passes the same checks as any other.
	Genesis  *juno.Genesis
	Progress Progress
}

// PackageError names the package of a chain that has failed.
type PackageError struct {
	Path string
	Err  error
}

// Error implements error.
func (e *PackageError) Error() string { return e.Path + ": " + e.Err.Error() }

// Unwrap returns the cause.
func (e *PackageError) Unwrap() error { return e.Err }

// VerifyChain checks the packages in folders and zip files, oldest first. The error of a package is
// a PackageError.
func VerifyChain(ctx context.Context, paths []string, checks Checks) (chain Chain, _ error) {
	var all []*checker
	for _, path := range paths {
		found, release, err := openPackages(path)
		if err != nil {
			return nil, &PackageError{path, err}
		}
		defer release()
		all = append(all, found...)
	}
	for i, c := range all {
		own := checks
		// Only the last package is pinned. checkContinues ties the others to it.
		if i < len(all)-1 {
			own.Pinned = juno.ClusterID{}
		}
		r, err := c.verify(ctx, own)
		if err != nil {
			return nil, &PackageError{c.path, err}
		}
		if i > 0 {
			if err := r.checkContinues(chain[i-1]); err != nil {
				return nil, &PackageError{c.path, c.wrong(err)}
			}
			r.follows, chain[i-1].continued = true, true
			// Drop the figures that no later step needs, to save memory.
			chain[i-1].figures = chain[i-1].figures.moved()
		}
		chain = append(chain, r)
	}
	for _, r := range chain {
		r.Proof.Pinned = checks.Pinned != juno.ClusterID{}
	}
	chain.reviewVerified(ctx, checks.Against)
	return chain, ctx.Err()
}

// Known checks that the chain's history includes a position that the user has from another source.
// That is proven if it is the position of one of the packages, or of the package that the first one
// continues.
func (c Chain) Known(at juno.Pos) error {
	return known.Evidence{HashAt: c.hashAt, Lack: func(index juno.Index) string {
		return fmt.Sprintf("it was read at entry %d; verify it --against a ledger's directory, or "+
			"an export that was made with --whole, or ask for a package that juno audit wrote "+
			"with --at %d or --after such a one", c[len(c)-1].Proof.Head.Index, index)
	}}.Check(at)
}

func (c Chain) hashAt(index juno.Index) (juno.Hash, bool) {
	for _, r := range c {
		for _, at := range []juno.Pos{r.After, r.Proof.Head.Pos} {
			if at.Index == index {
				return at.Hash, true
			}
		}
	}
	return juno.Hash{}, false
}

// String begins with the warnings. It then says what each package proves, the limits of all, and
// what they prove together.
func (c Chain) String() string {
	var b strings.Builder
	for _, warning := range c.Warnings() {
		fmt.Fprintln(&b, "warning:", juno.Clean(warning))
	}
	var limits []string
	for _, r := range c {
		b.WriteString(r.describe())
		limits = appendNew(limits, r.limits()...)
		if len(c) > 1 {
			b.WriteByte('\n')
		}
	}
	fmt.Fprintln(&b, strings.Join(limits, "\n"))
	if len(c) == 1 {
		return b.String()
	}
	last := c[len(c)-1]
	fmt.Fprintf(&b, "proven: the %d packages are of one history, and cover %s to %s\n", len(c),
		c[0].From, last.To)
	fmt.Fprintf(&b, "proven: up to entry %d, each entry with one of these dates is in exactly one "+
		"journal.csv or backdated_entries.csv\n", last.Proof.Head.Index)
	b.WriteString("proven: closing balances plus backdated entries give the next opening " +
		"balances\n")
	return b.String()
}

// MarshalJSON returns the record of a single package, or a list of them.
func (c Chain) MarshalJSON() ([]byte, error) {
	if len(c) == 1 {
		return json.Marshal(c[0])
	}
	changed := []ChangedResult{}
	for _, r := range c {
		changed = append(changed, r.Changed...)
	}
	return json.Marshal(map[string]any{
		"verified": true, "from": c[0].From.String(), "to": c[len(c)-1].To.String(),
		"packages": []*Report(c), "changed_results": changed,
		"warnings": append([]string{}, c.Warnings()...),
	})
}
