package audit

import (
	"testing"

	"juno/internal/bench/stats"
)

// BenchmarkEveryday measures the fixed queries beside the peers. It also compares them with an
// ordinary reader's, and with books of a tenth of the size.
func BenchmarkEveryday(b *testing.B) {
	var results stats.Results
	s, small := bothSizes(b)
	queries, names := books().Everyday()
	smallQueries, _ := books().tenth().Everyday()
	for i, q := range queries {
		if !wanted(names[i]) {
			continue
		}
		t, _ := s.run(b, names[i], q)
		results.Add("juno/"+names[i], "ms", t.ours.least).Note = names[i]
		results.Add("postgres/"+names[i], "ms", t.peer.least)
		results.Add("juno/ratio", "×", t.ours.least/t.peer.least)
		if s.duck != nil {
			results.Add("duckdb/"+names[i], "ms", t.duck.least)
			results.Add("duckdb/ratio", "×", t.duck.least/t.peer.least)
		}
		over := func(result string, other *gateway, q Query) {
			took, _, err := other.measure(q)
			must(b, err)
			results.Add(result, "×", t.ours.least/took.least)
		}
		switch {
		case q.Shape == "page":
			over("juno/growth", small.ours, smallQueries[i])
		case q.Shape == Limited || q.Shape == Transaction:
			over("juno/readers", s.ours, Query{Text: q.Text})
		}
	}
	save(b, results, s.peer)
}
