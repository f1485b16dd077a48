package gateway

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/test/oldrules"
)

const insertOne = `{"sql":"INSERT INTO transfers (source, target, amount, currency) ` +
	`VALUES ('alice', 'bob', 1, 'USD')"}`

// builtWrites are requests whose commands the gateway builds: a route, a body and a header.
var builtWrites = [][]string{
	{"POST /v1/commands", insertOne},
	{"POST /v1/commands", insertOne, "Idempotency-Key: insert"},
	{"POST /v1/commands", `{"text":"transfer(alice->bob, 1 USD)"}`, "Idempotency-Key: text"},
	{"POST /v1/journal", `{` + oneDollar + `}`},
	{"POST /v1/accounts", `{"name":"c"}`},
	{batchRoute, batchOf(entryOf("1", ""))},
	{eachRoute, batchOf(entryOf("1", "")), "Idempotency-Key: each"},
}

func TestOldRulesTakeOnlyCommandTexts(t *testing.T) {
	for _, rules := range []uint8{juno.ContractsVersion, juno.RulesHold} {
		s := newSiteUnder(t, rules, Options{})
		s.newGateway()
		before := s.ledger.Head()
		for _, w := range builtWrites {
			s.expect(w[0], w[1], 422, fmt.Sprintf("has rules version %d,", rules), w[2:]...)
			s.expect(w[0], w[1], 422, `juno upgrade","code":"E-LANG"`, w[2:]...)
		}
		_, err := s.alice.OpenAccount(t.Context(), "d", juno.AccountSettings{})
		if e, ok := errors.AsType[*juno.RefusalError](err); !ok || e.Code != juno.CodeLanguage {
			t.Errorf("OpenAccount: %v", err)
		}
		if got := s.ledger.Head(); got != before {
			t.Errorf("the log went from entry %d to %d", before.Index, got.Index)
		}
		s.expect("GET /v1/balances?account=alice", "", 200, `"available":"87.5"`)
		s.expect("GET /v1/balances?account=alice&date=9999-01-01", "", 200, `"balance":"87.5"`)
		s.expect("GET /v1/pending?reference=h", "", 200, `"entries":[]`)
		s.expect("GET /v1/journal?reference=r", "", 200, `"entries":[]`)
		s.expect("POST /v1/commands", `{"text":"transfer(alice->bob, 1 USD)"}`, 200, isApplied)
		s.expect("POST /v1/commands", `{"sql":"CALL transfer(alice->bob, 1 USD)"}`, 200, isApplied)

		// Neither the gateway nor the client needs a restart.
		must(t, oldrules.Upgrade(t.Context(), s.ledger))
		for _, w := range builtWrites {
			s.expect(w[0], w[1], 200, isApplied, w[2:]...)
		}
		_, err = s.alice.OpenAccount(t.Context(), "d", juno.AccountSettings{})
		must(t, err)
	}
}

// The ledger itself refuses an atomic batch of texts if its rules have none.
func TestOldRulesRefuseAnAtomicBatchWhole(t *testing.T) {
	s := newSiteUnder(t, juno.RulesJournal, Options{})
	outcomes, err := s.alice.SubmitEach(t.Context(), []string{payOne, payOne}, juno.Atomic, nil)
	if got := fmt.Sprint(err, juno.Unanswered(outcomes)); !strings.Contains(got, "juno upgrade") {
		t.Errorf("got %s, want an error that names juno upgrade", got)
	}
	s.wantCell("12.5", bobBalance)
}

func TestKeyAndReferenceOfOldRulesStillCount(t *testing.T) {
	s := newSiteUnder(t, juno.RulesJournal, Options{})
	s.newGateway()
	// Release 0.9.0 has signed these texts for the Idempotency-Key "paid" and the reference "r".
	for _, text := range []string{
		`Group key "CQfsHQlS4TH3Omr-dRmwoQ" { Do "transfer(alice->bob, 1 USD)" }`,
		`Post ref "r" debit "alice" 1 USD, credit "bob" 1 USD`,
	} {
		_, err := s.alice.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		must(t, err)
	}
	s.wantCell("14.5", bobBalance)
	must(t, oldrules.Upgrade(t.Context(), s.ledger))
	const replayed = `"replayed":true`
	s.expect("POST /v1/commands", `{"text":"transfer(alice->bob, 1 USD)"}`, 200, replayed,
		"Idempotency-Key: paid")
	s.expect("POST /v1/journal", `{"reference":"r",`+oneDollar+`}`, 200, replayed)
	s.wantCell("14.5", bobBalance)
}

// rulesCounter counts the queries for the rules version.
type rulesCounter struct {
	books
	asked *int
}

func (c rulesCounter) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if strings.Contains(q.Text, "rules_version") {
		*c.asked++
	}
	return c.books.Query(ctx, q)
}

func TestCurrentRulesAreAskedForOnce(t *testing.T) {
	s, asked := newSite(t, Options{}), 0
	s.Gateway = New(rulesCounter{s.ledger, &asked},
		Options{Sign: s.alice, ParseWrite: sql.ParseWrite})
	for _, w := range builtWrites {
		s.expect(w[0], w[1], 200, isApplied, w[2:]...)
	}
	if asked != 1 {
		t.Errorf("%d writes asked %d times for the rules, want once", len(builtWrites), asked)
	}
}
