package backend

import (
	"context"
	"regexp"
	"slices"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/query"
)

// PlainSigner returns the client as which a server signs the commands of submit tokens with the
// clause "plain". It returns "" if the ledger's rules lack that clause.
type PlainSigner func(context.Context) (client string, err error)

type plainSignerKey struct{}

// WithPlainSigner returns the context of the callers of a server that signs for them.
func WithPlainSigner(ctx context.Context, signer PlainSigner) context.Context {
	return context.WithValue(ctx, plainSignerKey{}, signer)
}

// namesTrial matches every statement that reads the table trial, and some others.
var namesTrial = regexp.MustCompile(`(?i)trial\b|explain`)

// dryRunner returns the context of a query. If the query has dry runs and comes from a submit
// token, they get the limits that the token's commands will get. Other queries keep their context,
// so that they need no further setting on their way to a cluster.
func dryRunner(ctx context.Context, q *juno.Query) (context.Context, error) {
	rights := caller.From(ctx).Rights
	signer, _ := ctx.Value(plainSignerKey{}).(PlainSigner)
	isWrites := func(a juno.Arg) bool { return a.Name == query.WritesArg }
	if !rights.Plain || signer == nil ||
		!slices.ContainsFunc(q.Args, isWrites) && !namesTrial.MatchString(q.Text) {
		return ctx, nil
	}
	client, err := signer(ctx)
	if client == "" || err != nil {
		return ctx, err
	}
	if s := scope.From(ctx); !s.Owns(client) && caller.CheckSigner(rights.Scope, client) == nil {
		ctx = scope.With(scope.Lift(ctx), s.Sharing(client))
	}
	return scope.WithPlain(ctx), nil
}
