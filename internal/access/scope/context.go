package scope

import "context"

type key struct{}

// With returns a context whose reader sees only what both s and the scope of ctx cover.
func With(ctx context.Context, s Scope) context.Context {
	if !s.Limited() {
		return ctx
	}
	return context.WithValue(ctx, key{}, From(ctx).Intersect(s))
}

// From returns the scope of the reader of ctx. It is unlimited unless With has narrowed it.
func From(ctx context.Context) Scope {
	s, _ := ctx.Value(key{}).(Scope)
	return s
}

// Refuse returns the error of [Forbid] if the reader of ctx is limited, and nil otherwise.
func Refuse(ctx context.Context, what string) error {
	if From(ctx).Limited() {
		return Forbid(what)
	}
	return nil
}

// Lift returns a context without the scope of ctx. It is for reads that a program makes for itself,
// and whose results it does not pass on to the limited reader.
func Lift(ctx context.Context) context.Context {
	if !From(ctx).Limited() {
		return ctx
	}
	return context.WithValue(ctx, key{}, Scope{})
}

type plainKey struct{}

// WithPlain returns a context whose dry runs execute every command as if it had the clause "plain".
func WithPlain(ctx context.Context) context.Context {
	return context.WithValue(ctx, plainKey{}, true)
}

// IsPlain reports whether a context is from WithPlain.
func IsPlain(ctx context.Context) bool { return ctx.Value(plainKey{}) != nil }

// Reader is implemented by a view of the ledger's state (state.View) that belongs to a limited
// reader. Dry runs of commands and calls of contracts on that view are confined to its scope.
type Reader interface {
	// Scope returns the scope of whoever reads the view.
	Scope() Scope
	// Plain reports whether the reader's commands have no operator's rights; see WithPlain.
	Plain() bool
}
