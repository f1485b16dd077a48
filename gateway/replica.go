package gateway

import (
	"net/http"

	"juno/internal/health"
	methods "juno/internal/sys/optional"
)

// unfitHeader marks the local reads of an unfit node, so that a client with several addresses asks
// another one. The header Juno-Warning cannot serve for that, because read replicas send it too.
const unfitHeader = "Juno-Unfit"

// replica returns the ledger as a Replica if the gateway reads the rows of a single node, which may
// be behind the other nodes. Otherwise it returns nil.
func (g *Gateway) replica() methods.Replica {
	if _, several := g.ledger.(Cluster); several {
		return nil
	}
	replica, _ := g.ledger.(methods.Replica)
	return replica
}

// readReplica prepares a request to a gateway that serves a single node. With read=quorum it waits
// until the node is up to date, once for all queries of the request. Otherwise it warns a reader if
// the node is stale. The warning is a header, so that an error response such as a 404 has it too.
func (g *Gateway) readReplica(
	w http.ResponseWriter, r *http.Request, to *route,
) (*http.Request, error) {
	replica := g.replica()
	if replica == nil {
		return r, nil
	}
	if r.URL.RawQuery != "" && Reading(r.URL.Query().Get("read")) == ReadQuorum {
		ctx, err := replica.Confirm(r.Context())
		// The wait may have advanced the head, so the header is set anew.
		w.Header().Set("Juno-Head", shownHead(ctx, g.ledger.Head()).Pos.String())
		return r.WithContext(ctx), err
	}
	if to.role == RoleRead {
		if warning := replica.Stale(r.Context()); warning != "" {
			w.Header().Set(warningHeader, warning)
		}
		if health.Of(g.ledger).Unfit != nil {
			w.Header().Set(unfitHeader, "1")
		}
	}
	return r, nil
}
