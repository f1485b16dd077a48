package postgres

import (
	"context"
	"strings"
	"testing"

	"juno"
	"juno/internal/query"
)

// restored is a cluster that refuses queries of commands and transfers, unless they begin after its
// snapshot.
type restored struct {
	Ledger
	base juno.Index
}

func (r restored) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	for _, a := range q.Args {
		needs := strings.Contains(q.Text, "FROM commands") && a.Value.Integer < int64(r.base) ||
			strings.Contains(q.Text, "FROM transfers") && a.Value.Integer <= int64(r.base)
		if a.Value.Kind == juno.LogIndex && needs {
			return nil, query.NoEntries(10, "")
		}
	}
	return r.Ledger.Query(ctx, q)
}

func TestRetriesWithoutHistory(t *testing.T) {
	ledger, alice := shop(t)
	ledger.send(t, `Post ref "old"`+onePayment)
	conn := connect(t, listen(t, restored{ledger, ledger.Head().Index}, Options{Sign: alice}))
	for range 2 {
		wantAnswer(t, conn, "BEGIN; SET LOCAL juno.request = 900; PAY <1>; PAY <1>; COMMIT;"+
			"BALANCE", "…COMMIT\n84.5\n…")
	}
	wantAnswer(t, conn, "PAYREF <1|'old'), <1|'new') RETURNING payment_id, replayed",
		"|t\n…|f\nINSERT 0 2\n")
}
