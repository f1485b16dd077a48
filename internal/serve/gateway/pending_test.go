package gateway

import (
	"fmt"
	"testing"

	"juno"
)

const (
	placeRoute, captureRoute = "POST /v1/pending", "POST /v1/pending/captures"
	adjustRoute, voidRoute   = "POST /v1/pending/adjustments", "POST /v1/pending/voids"
	refundRoute, tagRoute    = "POST /v1/journal/refunds", "POST /v1/journal/tags"
	isReplayed               = `"replayed":true`
)

// amendments are a request to each route, in an order in which they apply. Their objects are open.
var amendments = [][2]string{
	{placeRoute, `{"reference":"h","memo":"m","for":"7 days",` + oneDollar},
	{adjustRoute, `{"entry":"h","amount":"10","currency":"USD","until":"2099-01-01T00:00:00Z"`},
	{captureRoute, `{"entry":"h","amount":"4","currency":"USD","keep":true`},
	{tagRoute, `{"entry":"h","key":"k","value":"v"`},
	{voidRoute, `{"entry":"h"`},
	{refundRoute, `{"entry":"sale","amount":"0.25","currency":"USD"`},
}

func TestPendingRetries(t *testing.T) {
	for _, by := range []string{"reference", "key"} {
		s := signingSite(t)
		s.expect("POST /v1/journal", `{"reference":"sale",`+oneDollar+`}`, 200, isApplied)
		for _, want := range []string{isApplied, isReplayed} {
			for i, a := range amendments {
				body, headers := a[1], []string(nil)
				if by == "key" {
					headers = append(headers, fmt.Sprint("Idempotency-Key: ", i))
				} else if i > 0 {
					body += fmt.Sprintf(`,"reference":"r%d"`, i)
				}
				s.expect(a[0], body+"}", 200, want, headers...)
			}
		}
		s.expect("GET /v1/balances?account=alice", "", 200, `"balance":"82.75"`)
		s.expect("GET /v1/pending?reference=h&client=alice", "", 200, `"client":"alice",`+
			`"reference":"h","holder":"alice","state":"voided","scheduled":false,`+
			`"expires_at":"T","memo":"m","tags":{"k":"v"},"committed_at":"T","ended_index":`)
		s.expect("GET /v1/pending?reference=h", "", 200, `"postings":[{"account":"alice",`+
			`"side":"debit","currency":"USD","amount":"0","captured":"4","released":"6"},`)
	}
}

func TestPendingReads(t *testing.T) {
	s := signingSite(t)
	s.expect(placeRoute, `{"reference":"h","holder":"bob",`+oneDollar+`}`, 200, isApplied)
	s.expect("GET /v1/balances?account=alice", "", 200,
		`"pending_debits":"1","pending_credits":"0","available":"86.5"`)
	s.expect("GET /v1/journal?reference=h", "", 409, "GET /v1/pending")
	s.expect("GET /v1/pending?reference=h", "", 200,
		`"holder":"bob","state":"pending","scheduled":false,"expires_at":null`)
	s.expect("GET /v1/pending?reference=h&client=bob", "", 200, `"entries":[]`)
	s.expect("GET /v1/pending?reference=h&at=5", "", 200, `"entries":[]`)
	s.expect(captureRoute, `{"entry":"h"}`, 422, `"code":"E-AUTH"`)

	s.expect("POST /v1/accounts", `{"name":"c","currencies":["EUR"]}`, 422, `"status":`)
	s.expect("PATCH /v1/accounts/bob", `{"currencies":["USD"],"status":"blocked"}`, 200, isApplied)
	s.expect("PATCH /v1/accounts/bob", `{"currencies":"any"}`, 200, isApplied)
}

func TestLookupOfScheduledPayment(t *testing.T) {
	s := signingSite(t)
	s.expect(placeRoute, `{"reference":"rent","for":"1 second","scheduled":true,`+oneDollar+`}`,
		200, isApplied)
	placed := s.ledger.Head().Index
	must(t, s.ledger.AwaitExecuted(t.Context(), placed+1))
	s.expect("GET /v1/pending?reference=rent", "", 200, `"state":"captured","scheduled":true`)
	s.expect("GET /v1/journal?reference=rent", "", 200,
		fmt.Sprintf(`"entries":[{"index":%d,"client":"alice","reference":"rent"`, placed+1))
	s.expect("GET /v1/journal?reference=rent", "", 200, oneDollar)
	s.expect(fmt.Sprint("GET /v1/journal?reference=rent&at=", placed), "", 409, "pending")
	s.expect(refundRoute, `{"entry":"rent","amount":"0.5","currency":"USD"}`, 200, isApplied)
}

func TestPendingMistakes(t *testing.T) {
	s := signingSite(t)
	head := s.ledger.Head().Index
	const hold = `{"reference":"h",` + oneDollar
	for _, c := range [][3]string{
		{placeRoute, `{` + oneDollar + `}`, "ref"},
		{placeRoute, hold + `,"until":"2099-01-01T00:00:00"}`, "until"},
		{placeRoute, hold + `,"until":"2099-01-01T00:00:00Z","for":"1 day"}`, "not both"},
		{placeRoute, hold + `,"for":"1 day then capture"}`, "for"},
		{placeRoute, hold + `,"for":""}`, "for: it is empty"},
		{placeRoute, hold + `,"holder":""}`, "holder: it is empty"},
		{placeRoute, hold + `,"scheduled":true}`, "E-SYNTAX"},
		{"POST /v1/journal", hold + `,"for":"1 day"}`, "unknown field"},
		{captureRoute, `{}`, "entry: want the reference"},
		{captureRoute, `{"entry":"h","amount":"1"}`, "both amount and currency"},
		{captureRoute, `{"entry":"h","amount":"","currency":""}`, "it is empty"},
		{captureRoute, `{"entry":"h","amount":null}`, "cannot be null"},
		{captureRoute, `{"entry":"h","postings":null}`, "cannot be null"},
		{captureRoute, `{"entry":"h","postings":[{"sum":"1"}]}`, "unknown field"},
		{captureRoute, `{"entry":"h","postings":[]}`, "postings"},
		{captureRoute, `{"entry":"h","amount":"1","currency":"USD",` + oneDollar + `}`, "E-SYNTAX"},
		{captureRoute, `{"entry":"h","for":"1 day"}`, "E-SYNTAX"},
		{adjustRoute, `{"entry":"h"}`, "E-SYNTAX"},
		{voidRoute, `{"entry":"h","amount":"1","currency":"USD"}`, "E-SYNTAX"},
		{voidRoute, `{"entry":"h","keep":true}`, "E-SYNTAX"},
		{refundRoute, `{"entry":"h"}`, "an amount or postings"},
		{tagRoute, `{"entry":"h","key":"k"}`, "value: want a string"},
		{"PATCH /v1/accounts/bob", `{"currencies":[]}`, "currencies"},
		{"GET /v1/pending", "", "Want the parameter reference"},
	} {
		s.expect(c[0], c[1], 400, c[2])
	}
	if got := s.ledger.Head().Index; got != head {
		t.Errorf("invalid input was logged: the head is %d, was %d", got, head)
	}
}

// TestCapturesShareBatches relies on one report of progress for each batch.
func TestCapturesShareBatches(t *testing.T) {
	s := signingSite(t)
	const n = 3000
	batches := func(format string) (calls int) {
		texts := make([]string, n)
		for i := range texts {
			texts[i] = fmt.Sprintf(format, i)
		}
		all, err := s.alice.SubmitEach(t.Context(), texts, juno.Batch, func(int, int) { calls++ })
		must(t, err)
		for i, o := range all {
			if o.Err != nil || o.Result.Status != juno.StatusOK {
				t.Fatalf("%s: %+v", texts[i], o)
			}
		}
		return calls
	}
	batches(`Post ref "h%d" pending debit "alice" 0.01 USD, credit "bob" 0.01 USD`)
	if got := batches(`Capture "h%d" ref "c%[1]d"`); got > 3 {
		t.Errorf("%d captures took %d batches", n, got)
	}
}
