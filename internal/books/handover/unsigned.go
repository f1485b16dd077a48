package handover

import (
	"context"
	"errors"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query/nearby"
	"juno/internal/query/reading"
	"juno/verify"
)

// The holder of an export has no node's key, and so cannot sign receipts. WriteUnsigned gives that
// reader the same CSV files, from the same queries and with the same checks of their sums.

// ErrUnsigned means that a folder is from WriteUnsigned, so that only a ledger can confirm it.
var ErrUnsigned = errors.New("its files were written without a node's key, so no receipts prove " +
	"them; juno verify FOLDER --against EXPORT compares them with the ledger")

// WriteUnsigned is like Write for a ledger that cannot sign. The folder has no receipts, and its
// README.txt and its manifest say so. g is the ledger's genesis, and o.At must not be 0.
func WriteUnsigned(
	ctx context.Context, ledger Queried, g *juno.Genesis, path string, o Options,
) (*Report, error) {
	if o.At == 0 {
		return nil, reading.ErrEmpty
	}
	members, err := verify.FromGenesis(g, verify.Unpinned)
	if err != nil {
		return nil, err
	}
	o.unsigned = newUnsigned(ledger, members)
	return Write(ctx, o.unsigned, path, o)
}

// unsignedBuilder returns the builder that checks a folder from WriteUnsigned. It takes the rows
// from the ledger to compare with, at the folder's position, and requires the same files.
func (c *checker) unsignedBuilder(
	ctx context.Context, claim Report, checks Checks,
) (*builder, error) {
	if checks.Against == nil || checks.Genesis == nil {
		return nil, c.wrong(ErrUnsigned)
	}
	members, err := verify.FromGenesis(checks.Genesis, checks.Pinned)
	if err != nil {
		return nil, c.wrong(err)
	}
	if err := checkReaches(checks.Against, c.unsignedAt.Index); err != nil {
		return nil, err
	}
	u := newUnsigned(checks.Against, members)
	// A folder from before a recovery names the predecessor, whose entries the ledger inherits.
	for i, r := range u.recoveries {
		if r.Predecessor.String() == c.unsignedOf && c.unsignedAt.Index <= r.Head.Index &&
			r.SandboxOf == (juno.ClusterID{}) {
			u.id, u.recoveries = r.Predecessor, u.recoveries[:i]
			break
		}
	}
	w := &writer{
		receipts: nearby.NewPrefetcher(ctx, u.QueryReceipt), at: c.unsignedAt.Index,
		rows: pageRows, unsigned: true,
	}
	b := newBuilder(ctx, rewriter{c, w, u}, claim, checks.Progress)
	b.prove = u.accept
	return b, nil
}

// rewriter implements folder: it gets rows as a writer does, and compares files as a checker does.
type rewriter struct {
	*checker
	rows   *writer
	ledger *unsigned
}

func (r rewriter) receipt(
	ctx context.Context, name string, q *question,
) (*juno.QueryReceipt, error) {
	found, err := r.rows.receipt(ctx, name, q)
	if err != nil {
		return nil, uncompared("the package", r.unsignedAt.Index, err)
	}
	if got := r.ledger.heads[found.Index].Pos; got != r.unsignedAt {
		return nil, r.wrong(errOtherHistory(r.unsignedAt, got))
	}
	return found, nil
}

// unsigned answers queries with receipts that have rows, but no proof. It is not safe for
// concurrent use.
type unsigned struct {
	ledger Queried
	id     juno.ClusterID
	// recoveries are read from the ledger's genesis.
	recoveries verify.Recoveries
	// heads has the position and the time of each entry at which a query was read. A signed receipt
	// has them in its proof.
	heads map[juno.Index]juno.Head
}

func newUnsigned(ledger Queried, members *verify.Memberships) *unsigned {
	return &unsigned{
		ledger: ledger, id: members.Cluster(), recoveries: members.Recoveries(),
		heads: map[juno.Index]juno.Head{},
	}
}

// QueryReceipt implements Ledger.
func (u *unsigned) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	d, err := reading.NewDraft(q, scope.From(ctx))
	if err != nil {
		return nil, err
	}
	rows, err := u.ledger.Query(ctx, d.Query)
	if err != nil {
		return nil, d.Explain(err)
	}
	u.heads[rows.Head().Index] = rows.Head()
	return d.Receipt, d.Collect(ctx, rows)
}

// accept stands in for verify.QueryReceipt.
func (u *unsigned) accept(r *juno.QueryReceipt, _ juno.ClusterID) (*verify.QueryReport, error) {
	return &verify.QueryReport{
		Cluster: u.id, Head: u.heads[r.Index], Rows: r.Rows, Recoveries: u.recoveries,
	}, nil
}
