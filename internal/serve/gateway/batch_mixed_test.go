package gateway

import (
	"context"
	"encoding/json"
	"slices"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

// everyType leaves bob 5 USD richer.
var everyType = []string{
	`{"type":"command","text":"CreateCurrency EUR 2"}`,
	`{"type":"open_account","name":"card","tags":{"type":"debit"}}`,
	`{"type":"set_account","name":"card","status":"blocked"}`,
	entryOf("1", `"id":"p","tags":{"type":"sale"},`),
	entryOf("1", `"type":"post","reference":"q","force":true,`),
	entryOf("5", `"type":"post_pending","reference":"a",`),
	entryOf("5", `"type":"post_pending","reference":"b",`),
	`{"type":"adjust","entry":"a","amount":"6","currency":"USD"}`,
	`{"type":"capture","entry":"a","reference":"c","amount":"7","currency":"USD","force":true}`,
	`{"type":"void","entry":"b"}`,
	`{"type":"tag","entry":"c","key":"k","value":"v"}`,
	`{"type":"refund","entry":"c","of":"alice","amount":"2","currency":"USD"}`,
	`{"type":"reverse","payment_id":"p"}`,
	`{"type":"reverse","reverses":"q"}`,
}

func TestBatchOfEveryType(t *testing.T) {
	s := signingSite(t)
	refused := append(slices.Clip(everyType), entryOf("900", ""))
	s.expect(batchRoute, batchOf(refused...), 422, `"E-FUNDS","message":"entries[14]: `)
	s.wantCell("12.5", bobBalance)
	s.expect(batchRoute, batchOf(everyType...), 200, isApplied, "Idempotency-Key: k")
	s.expect(batchRoute, batchOf(everyType...), 200, `"replayed":true`, "Idempotency-Key: k")
	s.wantCell("17.5", bobBalance)
	for range 2 {
		s.expect(batchRoute, batchOf(`{"type":"command","text":"transfer(x"}`), 422, "E-SYNTAX",
			"Idempotency-Key: invalid")
	}
}

// interrupted is a signer that gets only the first three commands of a call into the log.
type interrupted struct{ Signer }

func (s interrupted) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := s.Signer.SubmitEach(ctx, texts[:min(3, len(texts))], mode, progress)
	rest := slices.Repeat([]juno.Outcome{{Err: juno.ErrBusy}}, len(texts)-len(outcomes))
	return append(outcomes, rest...), err
}

func TestEachContinuesAfterAFailure(t *testing.T) {
	s := signingSite(t)
	entries := append([]string{entryOf("1", ""), entryOf("900", "")}, everyType...)
	s.options.Sign = interrupted{s.alice}
	s.expect(eachRoute, batchOf(entries...), 504, "may have been applied", "Idempotency-Key: k")
	s.options.Sign = s.alice
	var got struct{ Outcomes []outcome }
	body := s.ask("POST", "/v1/batches/each", batchOf(entries...), "Idempotency-Key: k").Body
	must(t, json.Unmarshal(body.Bytes(), &got))
	if len(got.Outcomes) != len(entries) {
		t.Fatal(body)
	}
	for i, o := range got.Outcomes {
		if o.Replayed != (i < 3) || (o.Status == statusRefused) != (i == 1) {
			t.Errorf("entry %d: %+v", i, o)
		}
	}
	s.expect(eachRoute, batchOf(entryOf("2", "")), 200, "E-IDEMPOTENCY", "Idempotency-Key: k")
	s.wantCell("18.5", bobBalance)
}

func TestBothBatchRoutesShareKeys(t *testing.T) {
	s, body := signingSite(t), batchOf(entryOf("1", ""), entryOf("1", ""))
	s.expect(batchRoute, body, 200, "applied", "Idempotency-Key: a")
	s.expect(eachRoute, body, 422, "Idempotency-Key", "Idempotency-Key: a")
	s.expect(eachRoute, body, 200, "applied", "Idempotency-Key: b")
	s.expect(batchRoute, body, 422, "Idempotency-Key", "Idempotency-Key: b")
	s.wantCell("16.5", bobBalance)
}

func TestMixedBatchMistakes(t *testing.T) {
	s := newSite(t, Options{Sign: &node.Client{}})
	before, one := s.count(logLength), entryOf("1", "")
	for _, route := range []string{batchRoute, eachRoute} {
		for _, entry := range []string{
			entryOf("1", `"type":"pending",`), entryOf("1", `"type":null,`),
			entryOf("1", `"type":"post_pending","type":"post",`),
			entryOf("1", `"type":"post_pending","reference":"a","force":true,`),
			`{"type":"capture","entry":"a","amount":null}`,
			`{"type":"capture","payment_id":"a"}`,
			`{"type":"void","entry":"a","force":true}`,
			`{"type":"reverse","reverses":"a","amount":"1","currency":"USD"}`,
			`{"type":"reverse","reverses":"a","payment_id":"p"}`,
			`{"type":"reverse","reverses":"a","of":""}`,
			`{"type":"refund","payment_id":"p"}`,
			`{"type":"command"}`, `{"type":"command","text":"Post debit"}`,
			`{"type":"command","text":"Group key \"k\" { Open \"a\" }"}`,
		} {
			s.expect(route, batchOf(one, entry), 400, `"entry":1`)
		}
		s.expect(route, batchOf(), 400, "at least one")
	}
	s.expect("POST /v1/journal", entryOf("1", `"type":"post_pending",`), 400, "unknown field")
	s.expect("POST /v1/journal/reversals", `{"reverses":"o","index":null}`, 400, "index")
	s.expect(eachRoute, `{"batch":"AA=="}`, 400, "want a signed batch")
	if got := s.count(logLength); got != before {
		t.Errorf("the log has grown from %d to %d entries", before, got)
	}
	newSite(t, Options{}).expect(eachRoute, batchOf(one), 403, "signs nothing")
}

func TestEachBoundary(t *testing.T) {
	testenv.Slow(t)
	s := signingSite(t)
	s.expect(eachRoute, repeated(entryOf("0.01", ""), eachEntriesMax+1), 413, "at most 10000")
	s.wantCell("12.5", bobBalance)
	s.expect(eachRoute, repeated(entryOf("0.01", ""), eachEntriesMax), 200, "E-FUNDS")
	s.wantCell("100", bobBalance)
}
