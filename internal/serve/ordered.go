package serve

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/access/scope"
	questions "juno/internal/query/reading"
	"juno/internal/serve/backend"
)

// orderer returns the function with which the ports of a node make ordered reads. It is nil unless
// the book signs, and has a node in this process.
func (b *book) orderer() func(context.Context, juno.Query) (juno.Rows, error) {
	if _, node := b.backend.(*backend.Local); !node || b.signer == nil {
		return nil
	}
	return b.queryOrdered
}

// queryOrdered submits the marker of a query, and runs the query at the marker's entry. A query
// that names an entry gets no marker.
func (b *book) queryOrdered(ctx context.Context, q juno.Query) (_ juno.Rows, err error) {
	if q.At == 0 {
		if q.At, err = b.submitMarker(ctx, q); err != nil {
			return nil, fmt.Errorf("order the query: %w", err)
		}
	}
	return backend.Guard(b.backend).Query(ctx, q)
}

// submitMarker returns the index of the marker of a query. The marker has no effect and its result
// is not shown, so it needs none of the limits that loggedSigner adds to a caller's commands.
func (b *book) submitMarker(ctx context.Context, q juno.Query) (juno.Index, error) {
	signer, err := b.backend.Signer(b.options.SignAs)
	if err != nil {
		return 0, err
	}
	texts := []string{questions.Marker(questions.Asked(q.Text, q.RowsMax, 0, q.Args))}
	sent := submission{client: signer.Name(), texts: texts}
	outcomes, err := b.write(ctx, sent, func(ctx context.Context) ([]juno.Outcome, error) {
		return signer.SubmitEach(scope.Lift(ctx), texts, juno.Single, nil)
	})
	if err != nil {
		return 0, err
	}
	return outcomes[0].Index, outcomes[0].Err
}
