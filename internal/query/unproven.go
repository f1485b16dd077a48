package query

import "context"

type unprovenKey struct{}

// WithoutProof returns a context for reads whose caller shows no signature or certificate to
// anybody, as a gateway that returns plain rows. The client of a cluster then takes each voter's
// word from the connection that the voter's key has authenticated. It still needs f+1 equal
// results, and it verifies everything that goes into a receipt.
func WithoutProof(ctx context.Context) context.Context {
	return context.WithValue(ctx, unprovenKey{}, true)
}

// NeedsProof reports whether a context is not from WithoutProof.
func NeedsProof(ctx context.Context) bool { return ctx.Value(unprovenKey{}) == nil }
