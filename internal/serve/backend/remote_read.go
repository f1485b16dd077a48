package backend

import (
	"context"
	"fmt"

	"juno"
	"juno/client"
	"juno/db/sql"
	"juno/internal/access/scope"
	"juno/internal/node/health"
	"juno/internal/node/nodeport"
	"juno/internal/query"
)

// Reading returns the same connection with another read consistency. The default is quorum.
func (k *Remote) Reading(how client.Consistency) *Remote {
	view := *k
	view.how = how
	return &view
}

// Query implements Backend. The rows of a local read have a warning if they may be stale.
func (k *Remote) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	// A gateway names the entry to read at, so the node gives no such warning itself.
	stale := ""
	if k.how == client.Local {
		stale = health.GatewayWarning(k.Verdict())
	}
	rows, err := k.query(ctx, q)
	if err != nil {
		return nil, err
	}
	return nodeport.Warn(rows, stale), nil
}

// query does the work of Query.
func (k *Remote) query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	t := k.tracker
	// A local read is served by one node, which may be behind. So the query is pinned to an entry
	// that the tracker chooses, and then sees the acknowledged writes.
	pinned := t != nil && k.how == client.Local
	var head juno.Head
	switch {
	case !pinned && q.At <= k.Client.Head().Index:
		// The query names no entry, or one that is known to exist, so the nodes will not wait in
		// vain.
	case t != nil && q.At != 0:
		// The entry may not exist yet. That is refused here, because the nodes would wait for it.
		head = t.reach(ctx, q.At)
		if _, exists := t.known(); q.At > exists {
			return nil, query.NotThereYet(q.At, exists)
		}
	case pinned: // read at the newest entry that the tracker knows to exist
		_, exists := t.known()
		head = t.current(ctx)
		q.At = max(head.Index, exists)
	}
	// The head is before q.At if the quorum was lost right after a write. The rows then report
	// their own head.
	pinned = pinned && q.At <= head.Index
	if t != nil { // a gateway returns plain rows
		ctx = query.WithoutProof(ctx)
	}
	rows, err := k.Client.Query(ctx, q, k.how)
	if err != nil {
		return nil, err
	}
	// f+1 voters have named the head of this result, so the tracker can use it. That is not so
	// if the result is about one node itself (Own). A limited result has no chain hash, which
	// other callers of the tracker need.
	if t != nil && q.At == 0 && k.how != client.Local && !rows.Proof().Own &&
		rows.Head().Hash != (juno.Hash{}) {
		t.confirmed(rows.Head())
	}
	if pinned && q.At < head.Index { // the caller has named an earlier entry
		if head, err = k.headAt(ctx, q.At); err != nil {
			_ = rows.Close() // it was only read
			return nil, err
		}
	}
	if pinned {
		// A limited caller must not see the chain hash.
		if scope.From(ctx).Limited() {
			head.Hash = juno.Hash{}
		}
		return pinnedRows{vouchedRows{rows}, head}, nil
	}
	return vouchedRows{rows}, nil
}

// headAt asks one node for the head of a query that reads at an entry. That is the entry itself, or
// the end of its atomic batch.
func (k *Remote) headAt(ctx context.Context, at juno.Index) (juno.Head, error) {
	rows, err := k.Client.Query(ctx, juno.Query{Text: "SELECT 1", At: at}, client.Local)
	if err != nil {
		return juno.Head{}, err
	}
	defer rows.Close()
	for _, more := rows.Next(); more; { // the stream names its head after the rows
		_, more = rows.Next()
	}
	return rows.Head(), rows.Err()
}

// vouchedRows are rows that name the nodes which have confirmed them.
type vouchedRows struct{ *client.Rows }

var _ query.Vouched = vouchedRows{}

// Vouchers implements query.Vouched.
func (r vouchedRows) Vouchers() string {
	p := r.Proof()
	text := juno.NodeNames(p.Nodes)
	switch {
	case len(p.Nodes) > 1:
		text += " agree"
	case p.Own:
		text += " says so of itself"
	case len(p.Nodes) == 1:
		text += " says so"
	}
	if len(p.Disagree) > 0 {
		text += "; DISAGREEING: " + juno.NodeNames(p.Disagree)
	}
	return text
}

// pinnedRows are streamed rows whose head was chosen in advance. The stream itself names its head
// only at its end.
type pinnedRows struct {
	vouchedRows
	head juno.Head
}

// Head implements juno.Rows.
func (r pinnedRows) Head() juno.Head { return r.head }

// Schema implements Backend.
func (k *Remote) Schema(ctx context.Context) (juno.Schema, error) {
	if k.how == client.Local {
		return k.schemas.ofOneNode.get(ctx, k.Query)
	}
	return k.schemas.get(ctx, unordered(k).Query)
}

// unordered returns b, or a Remote with the consistency quorum if b has the consistency
// ordered. An ordered read adds an entry to the log, which the server's own queries should not
// do.
func unordered(b Backend) Backend {
	if k, remote := b.(*Remote); remote && k.how == client.Ordered {
		return k.Reading(client.Quorum)
	}
	return b
}

// Describe implements Backend.
func (k *Remote) Describe(ctx context.Context, text string, given []juno.ValueKind) (
	[]juno.ValueKind, []juno.Column, error,
) {
	args, columns, err := sql.Describe(text, given, nil)
	if err != nil {
		// The statement may name a table of a contract, which only the ledger's schema has.
		schema, unknown := k.Schema(ctx)
		if unknown != nil {
			return nil, nil, err
		}
		args, columns, err = sql.Describe(text, given, schema.Tables)
	}
	return args, columns, err
}

// ClientOf implements Backend.
func (k *Remote) ClientOf(ctx context.Context, key juno.KeyID) (string, error) {
	if name, known := k.owners.Load(key); known {
		return name.(string), nil
	}
	v, err := k.value(ctx, "SELECT subject FROM keys WHERE key_id = ? "+
		"AND role IN ('client', 'operator')", juno.TextValue(key.String()))
	if err != nil || v.Text == "" {
		return "", err
	}
	k.owners.Store(key, v.Text)
	return v.Text, nil
}

// value runs a query with the consistency quorum, and returns its first cell, or NULL if there
// is no row.
func (k *Remote) value(ctx context.Context, text string, args ...juno.Value) (juno.Value, error) {
	q := juno.Query{Text: text, Args: juno.Args(args...)}
	rows, err := k.Client.Query(ctx, q, client.Quorum)
	if err != nil {
		return juno.Value{}, err
	}
	defer rows.Close()
	if row, ok := rows.Next(); ok {
		return row[0], nil
	}
	return juno.Value{}, rows.Err()
}

// ConfirmsByDefault implements Backend. The queries of a Remote ask a quorum themselves.
func (k *Remote) ConfirmsByDefault() bool { return false }

// Confirm implements Backend. A Remote has no node of its own that could catch up.
func (k *Remote) Confirm(ctx context.Context) (context.Context, error) {
	return ctx, fmt.Errorf("%w: this server cannot ask other nodes", juno.ErrNoQuorum)
}

// Stale implements Backend. Verdict reports whether a Remote is stale.
func (k *Remote) Stale(context.Context) string { return "" }

// Writers implements Backend. A Remote knows of no takeovers.
func (k *Remote) Writers() string { return "" }
