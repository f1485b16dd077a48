package budget

import "context"

// ResponseStep is the unit in which the memory of a response is reserved. Amounts are rounded down
// to it, so a small response reserves nothing, and counts as part of the cost of its connection.
const ResponseStep = 64 << 10

type responseKey struct{}

// WithResponse returns a context in which ReserveResponse grows a holding.
func WithResponse(ctx context.Context, h *Holding) context.Context {
	return context.WithValue(ctx, responseKey{}, h)
}

// ReserveResponse is called by code that is about to keep n bytes in all for the response to a
// caller, such as the rows of a receipt. It grows the context's holding as Holding.Grow does, and
// does nothing if the context has none. The server releases the holding when the response is sent.
// Only the goroutine that builds the response may call it.
func ReserveResponse(ctx context.Context, n int) error {
	if n < ResponseStep {
		return nil
	}
	if h, ok := ctx.Value(responseKey{}).(*Holding); ok {
		return h.Grow(ctx, n/ResponseStep*ResponseStep)
	}
	return nil
}
