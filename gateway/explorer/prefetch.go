package explorer

import (
	"juno"
	"juno/internal/query/nearby"
)

// A page is read at one index, so it can start a statement early without changing what it shows.

// prefetch starts a statement that the page will soon pass to query.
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

func (v *visit) endQueries() {
	if v.Read() == "" {
		v.site.distant.Store(v.queries.Distant.Load())
	}
	v.queries.Discard(func(rows juno.Rows) { _ = rows.Close() })
}
