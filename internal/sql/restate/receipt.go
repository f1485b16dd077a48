package restate

import (
	"strings"

	"juno"
	"juno/internal/query"
)

// Receipt gets the receipt of a query, which is its result signed by the nodes, for a human reader.
// prove sends a query to the nodes. If the query has warnings, it is sent again with the warnings
// as comments in its text, so that the nodes sign them and verifiers of every release show them.
// Programs must not use Receipt: they compare the statement, and need it back unchanged.
func Receipt(
	q juno.Query, prove func(juno.Query) (*juno.QueryReceipt, error),
) (*juno.QueryReceipt, error) {
	r, err := withZoneVersion(q, prove)
	if err != nil {
		return nil, err
	}
	comments := ""
	for _, text := range r.Warnings {
		if line := "-- warning: " + juno.Clean(text) + "\n"; !strings.Contains(q.Text, line) {
			comments += line
		}
	}
	if comments == "" {
		return r, nil
	}
	// The second query reads at the same entry as the first, unless it has a scope: a client that
	// is limited to some accounts may not name another client's entry.
	if r.Settings["scope"] == "" {
		q.At = r.At
	}
	_, start, _ := query.Cut(q.Text) // the query has been answered, so its prefix is valid
	q.Text = q.Text[:start] + comments + q.Text[start:]
	return withZoneVersion(q, prove)
}
