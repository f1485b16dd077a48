package gateway

import (
	"context"
	"net/http"
	"strings"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/serve/explorer"
)

// forLimited has the routes that a token with a scope may use, keyed by pattern, such as "GET
// /v1/head". Such a token is refused all other routes that need a token. The listed routes query
// the ledger with the context of the request, which carries the scope, and do not use the feed's
// shared cache for such a token. The explorer decides for itself which of its pages such a token
// may see.
var forLimited = func() map[string]bool {
	all := make(map[string]bool)
	for method, paths := range map[string]string{
		"GET": `/v1/head /v1/genesis /v1/epochs /v1/query /v1/accounts /v1/accounts/{name}
			/v1/accounts/{name}/history /v1/balances /v1/journal /v1/entries /v1/entries/{index}
			/v1/pending /v1/entries/{index}/receipt /v1/keys/{key}
			/v1/requests/{client}/{number} ` +
			strings.Join(explorer.Patterns(), " "),
		"POST": `/v1/query /v1/query/receipt /v1/accounts /v1/journal /v1/journal/reversals
			/v1/journal/refunds /v1/journal/tags /v1/pending /v1/pending/captures
			/v1/pending/adjustments /v1/pending/voids /v1/batches /v1/batches/each /v1/commands
			/verify`,
		"PATCH": "/v1/accounts/{name}",
	} {
		for path := range strings.FieldsSeq(paths) {
			all[method+" "+path] = true
		}
	}
	return all
}()

// admitLimited refuses a request whose token has a scope, unless both the ledger and the route are
// known to enforce scopes.
func (g *Gateway) admitLimited(ctx context.Context, r *route) error {
	if !scope.From(ctx).Limited() {
		return nil
	}
	if _, guarded := g.ledger.(caller.Guarded); !guarded {
		return caller.ErrUnguarded
	}
	if !forLimited[r.pattern] {
		return scope.Forbid(r.pattern)
	}
	return nil
}

// shownHead returns a head as the caller may see it. A token with a scope gets no hash, because two
// consecutive chain hashes would confirm a guess of the hidden entry between them.
func shownHead(ctx context.Context, h juno.Head) juno.Head {
	if scope.From(ctx).Limited() {
		h.Hash = juno.Hash{}
	}
	return h
}

// allowCache lets a browser keep an answer about the past, unless it depends on a scope.
func allowCache(w http.ResponseWriter, r *http.Request) {
	if !scope.From(r.Context()).Limited() {
		w.Header().Set("Cache-Control", cacheHistory)
	}
}
