package gateway

import (
	"context"
	"net/http"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// keyedText returns the command that a request submits, with a given key.
type keyedText func(scopedKey) string

// keyOwner returns the name under which the ledger stores, or will store, an Idempotency-Key
// header. That is the name of the caller's token, unless only a gateway without tokens has used the
// key. The request may then be a retry from before tokens were introduced, and gets the empty name.
func (g *Gateway) keyOwner(r *http.Request, header string, text keyedText) (string, error) {
	token := caller.From(r.Context()).Token
	if token == "" || header == "" {
		return token, nil
	}
	// The lookups are the gateway's own, so they also work for a token that may not read here.
	ctx := caller.With(scope.Lift(r.Context()), &caller.Caller{})
	// The empty name comes first, because a new key then needs only one lookup.
	if used, err := g.hasUsedKey(ctx, "", header, text); err != nil || !used {
		return token, err
	}
	if used, err := g.hasUsedKey(ctx, token, header, text); err != nil || used {
		return token, err
	}
	return "", nil
}

// hasUsedKey reports whether the ledger stores a header's key under a name, in either of the forms
// that storedKey describes.
func (g *Gateway) hasUsedKey(
	ctx context.Context, name, header string, text keyedText,
) (bool, error) {
	key, err := scopeKey(name, header)
	if err != nil {
		return false, err
	}
	used, err := g.isUsed(ctx, key, text)
	if err != nil || used || !mayBeStoredWhole(key, header) {
		return used, err
	}
	return g.isUsed(ctx, newScopedKey(name, header), text)
}

// isUsed reports whether the ledger stores a key, by a dry run of a text that no caller has used.
func (g *Gateway) isUsed(ctx context.Context, key scopedKey, text keyedText) (bool, error) {
	code, err := g.tryBy(ctx, queryWithoutSlot, keyed(textOfUnusedKey, key))
	if err != nil || code != juno.CodeQuota {
		return code == journal.CodeKeyReused, err
	}
	// An exhausted quota hides every other refusal, but lets the replay of the same command pass.
	code, err = g.tryBy(ctx, queryWithoutSlot, text(key))
	return code != juno.CodeQuota, err
}

// queryWithoutSlot starts a lookup that every keyed write needs. Admission has limited those writes
// already, and the few query slots would refuse many of them.
func queryWithoutSlot(ctx context.Context, l Ledger, q juno.Query) (juno.Rows, error) {
	return l.Query(ctx, q)
}
