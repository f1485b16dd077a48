package explorer

import (
	"juno"
	"juno/internal/query/nearby"
)

// A page runs several statements in sequence, and each costs a round trip if the nodes are distant.
// All are read at one index, so a statement can start early without changing what the page shows.

// prefetch announces a statement that the page will soon pass to query. The statement may start at
// once if the nodes are distant. Otherwise prefetch does nothing.
func (v *visit) prefetch(text string, args ...juno.Value) {
	v.queries.Start(juno.Query{Text: text, Args: juno.Args(args...), At: v.At})
}

// beginQueries prepares the prefetching. It assumes that the nodes are as distant as they were for
// the last request, so that even the first statements can start together. That assumption holds
// only for the default read consistency.
func (v *visit) beginQueries() {
	v.queries = nearby.NewPrefetcher(v.ctx, v.site.ledger.Query)
	v.queries.Distant.Store(v.Read() == "" && v.site.distant.Load())
}

// endQueries remembers for the next request whether the nodes were distant, and closes the
// prefetched results that the page has not used.
func (v *visit) endQueries() {
	if v.Read() == "" {
		v.site.distant.Store(v.queries.Distant.Load())
	}
	v.queries.Discard(func(rows juno.Rows) { _ = rows.Close() })
}
