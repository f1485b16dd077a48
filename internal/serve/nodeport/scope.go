package nodeport

import (
	"context"
	"slices"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
	"juno/internal/query/reading"
	"juno/internal/sys/optional"
)

var _ optional.ScopedLedger = (*Port)(nil)

// AsReader returns a context with the scope of the session's key. If any client is limited, a key
// that belongs to no client may read no account, unless it is a member's or an administrator's.
func (p *Port) AsReader(ctx context.Context, key juno.PublicKey) (context.Context, error) {
	id := key.ID()
	ctx = context.WithValue(ctx, readerKey{}, id)
	reader, err := p.ledger.AsReader(ctx, id)
	if err != nil || scope.From(reader) != scope.Nothing() {
		return reader, err
	}
	config := p.ledger.Membership()
	has := func(m juno.Member) bool { return m.Public == key }
	if p.IsAdmin(key) || slices.ContainsFunc(config.Voters, has) ||
		slices.ContainsFunc(config.Observers, has) {
		return ctx, nil
	}
	return reader, nil
}

// IsAdmin reports whether a key is an administrator's.
func (p *Port) IsAdmin(key juno.PublicKey) bool {
	for _, a := range p.ledger.Membership().Admins {
		if a.Public == key {
			return true
		}
	}
	return false
}

// limitedRows is an answer within a scope. The engine withholds the chain hash of its head, and
// without that hash no receipt can be made of the node's signature.
type limitedRows struct {
	query.Rows
	port *Port
	ctx  context.Context // with the scope of the session
}

// withHead returns rows whose head may show its hash, if a receipt of them would be truthful. For
// that the statement, which the node signs, must name exactly the scope that it was read in.
func (p *Port) withHead(ctx context.Context, q juno.Query, rows juno.Rows) juno.Rows {
	own, _ := query.Decode(q) // the engine has accepted it
	stated, _ := own.Scope()
	if !stated.Limited() || stated.Intersect(scope.From(ctx)) != stated {
		return rows
	}
	return &limitedRows{query.Wrap(rows), p, ctx}
}

// Head implements juno.Rows. A limited session gets the hashes of its own entries only.
func (r *limitedRows) Head() juno.Head {
	head := r.Rows.Head()
	if reading.CheckEntry(r.ctx, r.port.ledger.Query, head.Index) == nil {
		if pos, err := r.port.ledger.Position(head.Index); err == nil {
			head.Pos = pos
		}
	}
	return head
}
