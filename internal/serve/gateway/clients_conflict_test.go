package gateway

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"juno"
)

var (
	saysTaken = problem{
		Status: http.StatusConflict, Reason: reasonUsed,
		Title: juno.ErrReused.Error() + ": it is the one at index 1",
	}
	saysTooOld = problem{Status: http.StatusConflict, Reason: reasonTooOld, Title: "old"}
)

// falseConflict is a proxy that forwards every command, and reports a conflict.
type falseConflict struct {
	*site
	says    *problem                // nil: the outcome of entry 1
	receipt func(own *juno.Receipt) // turns the command's receipt into the one that is shown
	shown   []byte
	index   juno.Index
}

func (f *falseConflict) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.URL.Path == "/v1/commands":
		answer := httptest.NewRecorder()
		f.site.ServeHTTP(answer, r)
		var o outcome
		if err := json.Unmarshal(answer.Body.Bytes(), &o); err != nil {
			f.t.Error(err)
		}
		if f.index = 1; f.receipt != nil {
			own := f.receiptOf(o.Index)
			f.receipt(own)
			text, err := juno.FormatReceipt(own)
			if err != nil {
				f.t.Error(err)
			}
			f.index, f.shown = own.Entry.Index, text
		}
		if f.says != nil {
			refuse(w, f.says)
			return
		}
		o.Index, o.PayloadHash = 1, fmt.Sprintf("%x", sha256.Sum256(f.receiptOf(1).Entry.Payload))
		_ = json.NewEncoder(w).Encode(o)
	case r.URL.Path == "/v1/query":
		_, _ = fmt.Fprintf(w, `{"rows":[[%d]]}`, f.index)
	case strings.HasSuffix(r.URL.Path, "/receipt") && f.shown == nil:
		http.NotFound(w, r)
	case strings.HasSuffix(r.URL.Path, "/receipt"):
		_, _ = w.Write(f.shown)
	default:
		f.site.ServeHTTP(w, r)
	}
}

func (s *site) receiptOf(index juno.Index) *juno.Receipt {
	r, err := juno.ParseReceipt([]byte(s.body(fmt.Sprintf("/v1/entries/%d/receipt", index))))
	if err != nil {
		s.t.Error(err)
	}
	return r
}

// submitAs logs a command of a client under a number, and returns its receipt.
func (s *site) submitAs(name string, number juno.RequestID) *juno.Receipt {
	client, err := s.ledger.Client(name)
	must(s.t, err)
	outcomes, err := client.SubmitEachAt(s.t.Context(), number,
		[]string{"transfer(alice->bob, 1000 USD)"}, juno.Single, nil)
	must(s.t, err)
	return s.receiptOf(outcomes[0].Index)
}

func requestOf(t *testing.T, signed string) (juno.RequestID, []byte) {
	payload, err := hex.DecodeString(signed)
	must(t, err)
	c, err := juno.ParseCommand(payload)
	must(t, err)
	return c.Request, payload
}

func TestClientsPayOnceAfterAFalseConflict(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for says, receipts := range map[*problem][]string{
			&saysTaken: {
				"none", "own", "own, no result", "other number", "other client", "other ledger",
				"forged",
			},
			nil: {"none"},
		} {
			for _, shown := range receipts {
				s := newSite(t, Options{})
				proxy := &falseConflict{site: s, says: says}
				twin, l := twins(d, s, proxy)
				var signed string
				twin.get(&signed, "sign", cent) // never submitted
				number, payload := requestOf(t, signed)
				replace := func(with *juno.Receipt) {
					proxy.receipt = func(r *juno.Receipt) { *r = *with }
				}
				switch shown {
				case "own":
					proxy.receipt = func(*juno.Receipt) {}
				case "own, no result":
					proxy.receipt = func(r *juno.Receipt) { r.Result, r.Answers = nil, nil }
				case "other number":
					replace(s.submitAs("alice", number-1))
				case "other client":
					replace(s.submitAs("bob", number))
				case "other ledger":
					replace(newSite(t, Options{}).submitAs("alice", number))
				case "forged":
					proxy.receipt = func(r *juno.Receipt) {
						r.Entry.Payload, r.Result, r.Answers = payload, nil, nil
					}
				}
				_, exception := l.try("send", cent, 1)
				paid := s.count(countCents)
				if paid != 1 || !strings.HasPrefix(exception, "Unknown") {
					t.Errorf("%v, receipt %q: %d payments, %q", says, shown, paid, exception)
				}
			}
		}
	})
}

func TestClientsPayOnceAfterAFalseTooOld(t *testing.T) {
	const postings = `debit "alice" 0.01 USD, credit "bob" 0.01 USD`
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l := d.open(s, &falseConflict{site: s, says: &saysTooOld}, true)
		for i, text := range []string{
			cent, `Post ` + postings, `Post memo " ref \"r\"" ` + postings,
			`Post ref "memo"##CODE` + cent,
		} {
			l.fails("NumberTooOld", "send", text)
			if paid := s.count(countCents); paid != i+1 {
				t.Fatalf("%s: %d payments after %d calls", text, paid, i+1)
			}
		}
		s = newSite(t, Options{})
		l = d.open(s, &falseConflict{site: s, says: &saysTooOld}, true)
		l.fails("NumberTooOld", "post", pay("alice", "bob", "0.01"), named{"reference": "r"})
		l.fails("NumberTooOld", "post", pay("alice", "bob", "0.01"), named{"idempotency_key": "k"})
		if paid := s.count(countCents); paid != 2 {
			t.Errorf("%d payments after 2 calls", paid)
		}
	})
}

// A refused command uses its number, and its receipt may be late.
func TestClientsWaitForTheReceiptOfAConflict(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s, asked := newSite(t, Options{}), 0
		twin, l := twins(d, s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, "/receipt") {
				if asked++; asked == 1 {
					http.NotFound(w, r)
					return
				}
			}
			s.ServeHTTP(w, r)
		}))
		var refused told
		twin.get(&refused, "send", "transfer(alice->bob, 1000 USD)")
		if l.applied("send", cent); asked != 2 || s.count(countCents) != 1 {
			t.Errorf("%d payments, after %d requests for a receipt", s.count(countCents), asked)
		}
	})
}

func TestClientsSkipAheadWhenBehind(t *testing.T) {
	const lagMax = 2048
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, lag := range []juno.RequestID{lagMax - 1, lagMax} {
			s := newSite(t, Options{})
			l := d.open(s, s, true)
			first, _ := requestOf(t, hex.EncodeToString(l.applied("send", cent).Command))
			s.submitAs("alice", first+1+lag)
			next, _ := requestOf(t, hex.EncodeToString(l.applied("send", cent).Command))
			if (next == first+1) != (lag < lagMax) {
				t.Errorf("%d behind: request %d follows %d", lag, next, first)
			}
		}
	})
}

func TestLookupOfANumberThatIsTooOld(t *testing.T) {
	s := newSite(t, Options{})
	s.submitAs("alice", 10_000)
	s.submitAs("alice", 9_000)
	s.expect("GET /v1/requests/alice/5905", "", 404, "It may still come")
	s.expect("GET /v1/requests/alice/5904", "", 404, "never will be")
	s.expect("GET /v1/requests/alice/5904", "", 404, `"reason":"number_too_old"`)
	s.submitAs("alice", 5905)
	s.submitAs("alice", 20_000)
	s.expect("GET /v1/requests/alice/5905", "", 200, `"status":"refused"`)
	if hint := problemOf(juno.ErrTooOld).Hint; !strings.Contains(hint, "a new number") {
		t.Errorf("the conflict has the hint %q", hint)
	}
}

func TestConflictHasAReason(t *testing.T) {
	for err, want := range map[error]string{
		juno.ErrReused: "number_used", juno.ErrTooOld: "number_too_old", juno.ErrBusy: "",
	} {
		if got := problemOf(fmt.Errorf("request 7: %w", err)).Reason; got != want {
			t.Errorf("%v: reason %q, want %q", err, got, want)
		}
	}
}
