package partname

import (
	"context"
	"fmt"

	"juno"
)

// Lister is the part of objects.Store that List needs.
type Lister interface {
	// List returns the names of all files.
	List(ctx context.Context) ([]string, error)
}

// afterLister is a store that can list the end of a folder, as those of package objects can.
type afterLister interface {
	ListAfter(ctx context.Context, folder, after string) ([]string, error)
}

// List returns names that include those of a ledger's parts from an entry on, and of its writers.
func List(
	ctx context.Context, at Lister, ledger juno.ClusterID, from juno.Index,
) ([]string, error) {
	if s, ok := at.(afterLister); ok {
		return s.ListAfter(ctx, ledger.String(), fmt.Sprintf("%s/%012d", ledger, from))
	}
	return at.List(ctx)
}
