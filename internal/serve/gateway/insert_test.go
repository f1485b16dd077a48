package gateway

import (
	"fmt"
	"testing"

	"juno/db/sql"
)

// insertBody returns the body of a request that inserts rows of a reference, an id and an amount.
func insertBody(rows, clause string) string {
	return fmt.Sprintf(`{"sql":"INSERT INTO transfers (reference, payment_id, amount, source, `+
		`target, currency) SELECT *, 'alice', 'bob', 'USD' FROM (VALUES %s) v %s"}`, rows, clause)
}

// TestInsertIgnoresNoClause: the gateway honours RETURNING and ON CONFLICT, or refuses them.
func TestInsertIgnoresNoClause(t *testing.T) {
	s := newSite(t, Options{})
	s.Gateway = New(s.ledger, Options{Sign: s.alice, ParseWrite: sql.ParseWrite})
	const (
		first, otherAmount = "('r', 'p', 1)", "('r', 'p', 2)"
		usedID, two        = "('s', 'p', 1)", "('a', 'a', 1), ('b', 'b', 1)"
		skipped, replayed  = `"status":"skipped"`, `"replayed":true`
	)
	for _, c := range []struct {
		rows, clause string
		status       int
		want         string
	}{
		{first, "RETURNING payment_id", 400, `"sqlstate":"0A000"`},
		{first, "RETURNING log_index, amount", 400, "not supported over HTTP"},
		{first, "RETURNING *", 400, "Nothing was written"},
		{first, "RETURNING 1", 400, `"sqlstate":"0A000"`},
		{first, "RETURNING log_index, replayed", 200, isApplied},
		{first, "", 200, replayed},
		{first, "ON CONFLICT DO NOTHING", 200, replayed},
		{otherAmount, "", 422, "E-REFERENCE"},
		{otherAmount, "ON CONFLICT DO NOTHING", 200, skipped},
		{otherAmount, "ON CONFLICT (reference) DO NOTHING", 200, `"warnings":["`},
		{otherAmount, "ON CONFLICT (payment_id) DO NOTHING", 422, "E-REFERENCE"},
		{usedID, "ON CONFLICT (payment_id) DO NOTHING", 200, skipped},
		{usedID, "ON CONFLICT (reference) DO NOTHING", 422, "E-ID"},
		{"('t', 't', 99999)", "ON CONFLICT DO NOTHING", 422, "E-FUNDS"},
		{two, "ON CONFLICT DO NOTHING", 400, "one row"},
		{two, "", 200, isApplied},
		{two, "RETURNING replayed", 200, replayed},
		{"('n', 'n', NULL)", "", 400, `"sqlstate":"23502"`},
		{"('n', 'n', -1)", "", 400, `"sqlstate":"22023"`},
	} {
		s.expect("POST /v1/commands", insertBody(c.rows, c.clause), c.status, c.want)
	}
	for range 2 {
		s.expect("POST /v1/commands", insertBody(otherAmount, "ON CONFLICT DO NOTHING"), 200,
			skipped, "Idempotency-Key: k")
	}
	s.expect("POST /v1/commands",
		`{"sql":"INSERT INTO accounts (name) VALUES ('bob') ON CONFLICT DO NOTHING"}`, 200, skipped)
	s.wantCell("3", "SELECT sum(amount) FROM transfers WHERE reference IS NOT NULL")
}

func TestCorrectionNamesItsMissingField(t *testing.T) {
	s := newSite(t, Options{})
	s.newGateway()
	for _, body := range []string{`{}`, `{"reverses":""}`, `{"index":3}`, `{"of":"alice"}`} {
		s.expect("POST /v1/journal/reversals", body, 400, "reverses: want the reference")
	}
	for _, route := range []string{
		"/v1/journal/refunds", "/v1/journal/tags", "/v1/pending/captures", "/v1/pending/voids",
	} {
		s.expect("POST "+route, `{}`, 400, "entry: want the reference")
	}
}
