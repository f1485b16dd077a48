package gateway

import (
	"net/http"
	"strconv"
	"testing"

	"juno"
)

func TestRetryPaysOnceAfterTokensAreIntroduced(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	const tooMuch, withParameters = "transfer(alice->bob, 500 USD)", `"whole";v=1`
	const entry = `{"postings":[{"account":"alice","currency":"USD","debit":"1"},` +
		`{"account":"bob","currency":"USD","credit":"1"}]}`
	const entries = `{"entries":[` + entry + "," + entry + "]}"
	postAll := func(headers ...string) {
		t.Helper()
		for path, body := range map[string]string{
			"/v1/journal": entry, "/v1/batches": entries, "/v1/batches/each": entries,
		} {
			w := s.ask("POST", path, body, append(headers, "Idempotency-Key: "+path)...)
			if w.Code != http.StatusOK {
				t.Errorf("%s: status %d: %s", path, w.Code, w.Body)
			}
		}
	}
	paid, refused := s.keyed("paid", payOne), s.keyed("refused", tooMuch)
	// Earlier releases stored a header with parameters whole, as this one does if it is quoted.
	whole := s.keyed(strconv.Quote(withParameters), payOne)
	postAll()
	s.keyed("more", "AdjustAccount alice 1000 USD") // the refused payment would apply now
	s.wantCell("19.5", bobBalance)

	s.withTokens()
	for _, token := range []string{bearer + "1", bearer + "3"} {
		s.wantReplay(paid, "paid", payOne, token)
		s.wantReplay(paid, `"paid";v=2`, payOne, token)
		s.wantReplay(refused, "refused", tooMuch, token)
		s.wantReplay(whole, withParameters, payOne, token)
		postAll(token)
		if got := s.keyed("paid", "transfer(alice->bob, 9 USD)", token); got.Status != "422" {
			t.Errorf("another text: %+v", got)
		}
	}
	s.wantCell("19.5", bobBalance)
}

func TestRetryWithTokenIsReplayedBeyondTheQuota(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	paid := s.keyed("paid", payOne)
	s.keyed("limit", `SetQuota "alice" 1`)
	s.withTokens()
	s.wantReplay(paid, "paid", payOne, bearer+"1")
	if got := s.keyed("new", payOne, bearer+"1"); got.Code != juno.CodeQuota {
		t.Errorf("a new payment: %+v", got)
	}
}

func TestOwnKeyPrecedesOneWithoutToken(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	open := *s
	s.withTokens()
	own := s.keyed("k", payOne, bearer+"1")
	if other := open.keyed("k", "transfer(alice->bob, 9 USD)"); other.Status != statusApplied {
		t.Fatalf("%+v", other)
	}
	s.wantReplay(own, "k", payOne, bearer+"1")
}

func TestKeyThatCannotBeLookedUpPaysNothing(t *testing.T) {
	s := newSite(t, Options{Sign: forgetful{}})
	s.keyed("k", payOne)
	s.withTokens()
	s.Gateway = New(withoutTrials{s.ledger}, s.options)
	if got := s.keyed("k", payOne, bearer+"1"); got.Status != "429" {
		t.Errorf("%+v, want 429", got)
	}
	s.wantCell("13.5", bobBalance)
}
