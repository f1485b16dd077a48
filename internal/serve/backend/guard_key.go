package backend

import (
	"context"
	"fmt"

	"juno"
	"juno/client"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
)

// A gateway reads a cluster with one key, and the nodes filter the rows by the scope of that key's
// client. An unlimited token is promised all rows, so it is refused while the key is limited.

// promisesAll reports whether the caller has a token without a scope, and the backend is a Remote.
func (g guard) promisesAll(ctx context.Context) bool {
	_, remote := g.backend.(*Remote)
	return remote && caller.From(ctx).Token != "" && !scope.From(ctx).Limited()
}

// checkKey refuses an unlimited token while the gateway's key is limited.
func (g guard) checkKey(ctx context.Context) error {
	if !g.promisesAll(ctx) {
		return nil
	}
	// The check is the gateway's own query, so it is not logged as an ordered read.
	return unordered(g.backend).(*Remote).CheckUnlimited(ctx)
}

// checkRows is checkKey for a query result. It needs no further request if a quorum has signed a
// chain hash, which nodes withhold from a limited key.
func (g guard) checkRows(ctx context.Context, rows juno.Rows) error {
	if !g.promisesAll(ctx) ||
		g.backend.(*Remote).how != client.Local && rows.Head().Hash != (juno.Hash{}) {
		return nil
	}
	return g.checkKey(ctx)
}

// CheckUnlimited returns an error that wraps scope.ErrForbidden if the nodes limit what k reads. It
// recognizes that by a result whose head has an index and no chain hash.
func (k *Remote) CheckUnlimited(ctx context.Context) error {
	rows, err := k.Client.Query(ctx, juno.Query{Text: "SELECT 1"}, k.how)
	if err != nil {
		return err
	}
	defer rows.Close()
	for more := true; more; { // only the end of a local answer names its head
		_, more = rows.Next()
	}
	if head := rows.Head(); rows.Err() != nil || head.Index == 0 || head.Hash != (juno.Hash{}) {
		return rows.Err()
	}
	return caller.Refusal(
		fmt.Sprintf("unlimited tokens cannot read here: the gateway has the key of client %q, "+
			"which is limited to some accounts", k.As),
		"Use a token with --accounts, or a gateway whose --sign-as names an unlimited client.")
}
