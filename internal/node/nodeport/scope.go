package nodeport

import (
	"context"
	"slices"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
	"juno/internal/query/reading"
)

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

// limitedRows is the result of a query with a limited scope. The SQL engine withholds the chain
// hash of such a result's head. A client needs that hash to turn the node's signature into a
// receipt, so Head restores it where the session may see it.
type limitedRows struct {
	query.Rows
	port *Port
	ctx  context.Context // with the scope of the session
}

// withHead wraps rows in limitedRows if a receipt of them would be truthful. The node signs the
// statement, so the statement must itself name the scope in which it was read. That is so if it
// states a limited scope that lies within the session's scope. Other rows are returned unchanged.
func (p *Port) withHead(ctx context.Context, q juno.Query, rows juno.Rows) juno.Rows {
	own, _ := query.Decode(q) // the engine has accepted it
	stated, _ := own.Scope()
	if !stated.Limited() || stated.Intersect(scope.From(ctx)) != stated {
		return rows
	}
	return &limitedRows{query.Wrap(rows), p, ctx}
}

// Head implements juno.Rows. It adds the chain hash if the session may read the whole entry at the
// head, as reading.CheckEntry decides. An unlimited session may read every entry.
func (r *limitedRows) Head() juno.Head {
	head := r.Rows.Head()
	if reading.CheckEntry(r.ctx, r.port.ledger.Query, head.Index) == nil {
		if pos, err := r.port.ledger.Position(head.Index); err == nil {
			head.Pos = pos
		}
	}
	return head
}
