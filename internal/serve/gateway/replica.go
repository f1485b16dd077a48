package gateway

import (
	"context"
	"net/http"

	"juno"
	"juno/internal/node/health"
)

// unfitHeader marks the local reads of an unfit node, so that a client with several addresses asks
// another one. The header Juno-Warning cannot serve for that, because read replicas send it too.
const unfitHeader = "Juno-Unfit"

// replica returns the ledger if the gateway reads the rows of a single node, which may be behind
// the other nodes. Otherwise it returns nil.
func (g *Gateway) replica() Ledger {
	if _, several := g.ledger.(Cluster); several {
		return nil
	}
	return g.ledger
}

// orderedReplica is a single node whose queries are ordered reads.
type orderedReplica struct {
	Ledger
	query func(context.Context, juno.Query) (juno.Rows, error)
}

// Query implements Ledger.
func (l orderedReplica) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	return l.query(ctx, q)
}

// prepareReplica prepares a request to a gateway that serves a single node. A read waits until the
// node is up to date, once for all queries of the request, unless it is local. The gateway of a
// cluster only warns local readers here.
func (g *Gateway) prepareReplica(
	w http.ResponseWriter, r *http.Request, to *route,
) (*http.Request, error) {
	if g.replica() == nil {
		if to.role == RoleRead && readingOf(r) == ReadLocal {
			g.warnIfStale(w, r)
		}
		return r, nil
	}
	if to.role != RoleRead {
		// A write asks a quorum by itself wherever its outcome depends on a read.
		if readingOf(r) == ReadQuorum {
			return g.confirm(w, r)
		}
		return r, nil
	}
	entry := r.URL.Query().Get("at")
	switch to.pattern {
	case "POST /v1/query", "POST /v1/query/receipt":
		return r, nil // The handler calls prepareRead, because the body may name an entry.
	case "GET /v1/status", "GET /metrics", "GET /nodes", "GET /v1/entries", "GET /v1/genesis",
		"GET /v1/epochs":
		// Monitors, feeds and the verification of proofs must go on during an outage.
		if readingOf(r) != ReadQuorum {
			g.warnIfStale(w, r)
			return r, nil
		}
		entry = ""
	case "GET /v1/entries/{index}", "GET /v1/entries/{index}/receipt":
		entry = r.PathValue("index")
	}
	at, _ := indexOf(entry, 0) // The handler refuses an invalid index.
	return g.prepareRead(w, r, at)
}

// prepareRead prepares a read as of an entry, or of the present if at is 0. The state at an entry
// that the node has cannot change, so such a read is always local. Some ledgers, such as a copy
// without a running node, are read locally by default.
func (g *Gateway) prepareRead(
	w http.ResponseWriter, r *http.Request, at juno.Index,
) (*http.Request, error) {
	replica, how := g.replica(), readingOf(r)
	if replica == nil {
		return r, nil
	}
	isPast := at != 0 && at <= g.ledger.Head().Index
	if isPast || how == ReadLocal || how == "" && !replica.ConfirmsByDefault() {
		g.warnIfStale(w, r)
		return r, nil
	}
	return g.confirm(w, r)
}

// confirm waits until the node has every acknowledged write.
func (g *Gateway) confirm(w http.ResponseWriter, r *http.Request) (*http.Request, error) {
	ctx, err := g.replica().Confirm(r.Context())
	// The wait may have advanced the head, so the header is set anew.
	w.Header().Set("Juno-Head", shownHead(ctx, g.ledger.Head()).Pos.String())
	return r.WithContext(ctx), err
}

// warnIfStale warns a local reader if the server is stale. The warning is a header, so that an
// error response such as a 404 has it too.
func (g *Gateway) warnIfStale(w http.ResponseWriter, r *http.Request) {
	verdict := health.Of(g.ledger)
	warning := health.GatewayWarning(verdict)
	if replica := g.replica(); replica != nil {
		warning = replica.Stale(r.Context())
	}
	if warning != "" {
		w.Header().Set(warningHeader, warning)
	}
	if verdict.Unfit != nil {
		w.Header().Set(unfitHeader, "1")
	}
}

// readingOf returns the parameter read of a request. It is empty for the default.
func readingOf(r *http.Request) Reading { return Reading(r.URL.Query().Get("read")) }
