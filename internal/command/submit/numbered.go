package submit

import (
	"context"

	"juno"
)

// Numbered is told that n commands of a call, from the one at a place on, have the request numbers
// from first on. They are not sent yet, and will not be if it returns an error.
type Numbered func(at int, first juno.RequestID, n int) error

type numberedKey struct{}

// WithNumbered returns a context for one call of a client's Submit, whose caller passes request
// numbers on before the call returns. The commands of that call are therefore never renumbered.
func WithNumbered(ctx context.Context, f Numbered) context.Context {
	return context.WithValue(ctx, numberedKey{}, f)
}

func numberedOf(ctx context.Context) Numbered {
	f, _ := ctx.Value(numberedKey{}).(Numbered)
	return f
}
