package explorer

import (
	"juno"
	"juno/internal/query/nearby"
)

// A page is read at one index, so it can start a statement early without changing what it shows.

// prefetch announces a call of query.
func (v *visit) prefetch(text string, args ...juno.Value) {
	v.queries.Start(juno.Query{Text: text, Args: juno.Args(args...), At: v.At})
}

// beginQueries takes the distance from the last visit, so that even the first statements can start
// together. Another read consistency may have another distance.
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
