package submit

import (
	"context"

	"juno"
)

// Numbered is called when n commands of a call, beginning at index at, have got the request numbers
// from first on. They are not sent yet, and will not be if it returns an error.
type Numbered func(at int, first juno.RequestID, n int) error

type numberedKey struct{}

// WithNumbered returns a context for one call of a client's Submit, which then calls f with the
// request numbers. The caller may pass them on before Submit returns, so the commands of that call
// are never renumbered.
func WithNumbered(ctx context.Context, f Numbered) context.Context {
	return context.WithValue(ctx, numberedKey{}, f)
}

func numberedOf(ctx context.Context) Numbered {
	f, _ := ctx.Value(numberedKey{}).(Numbered)
	return f
}
