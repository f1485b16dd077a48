package gateway

import (
	"encoding/base64"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/write/submit"
)

// signedBatch returns an atomic batch under a key, from request 100 on.
func (s *site) signedBatch(key juno.PrivateKey, texts ...string) []byte {
	commands, err := submit.Commands(texts)
	must(s.t, err)
	head, all := juno.SignAtomicBatch(key, s.ledger.Genesis().ID(), 100, commands)
	payload := head.Payload()
	for _, c := range all {
		payload = juno.AppendBytes(payload, c)
	}
	return payload
}

func signedBody(payload []byte) string {
	return `{"batch":"` + base64.StdEncoding.EncodeToString(payload) + `"}`
}

func TestSignedBatchMistakes(t *testing.T) {
	s := newSite(t, Options{})
	key, err := s.ledger.Directory().ClientKey("alice")
	must(t, err)
	good := s.signedBatch(key, cent, cent)
	changed := func(at int) string {
		payload := slices.Clone(good)
		payload[at] ^= 1
		return signedBody(payload)
	}
	large := signedBody(s.signedBatch(key, slices.Repeat([]string{cent}, 30_000)...))
	for range largeBatchesMax {
		_, _ = s.largeBatches.take("")
	}
	before := s.count(logLength)
	for _, c := range []struct {
		body   string
		status int
		says   string
	}{
		{`{"batch":null}`, 400, "want a signed atomic batch"},
		{`{"batch":"?"}`, 400, "base64"},
		{strings.TrimSuffix(signedBody(good), "}") + `,"entries":[]}`, 400, "The body is to be"},
		{changed(0), 400, "want a signed atomic batch"},
		{signedBody(good[:50]), 422, "batch head"},
		{signedBody(good[:len(good)-1]), 422, "the commands of the batch"},
		{signedBody(append(slices.Clone(good), 0)), 422, "the commands of the batch"},
		{changed(len(good) - 1), 422, "signed root"},
		{changed(80), 422, "signature"},
		{changed(1), 422, "belongs to no client"},
		{large, 429, "large batches"},
	} {
		got := s.ask("POST", "/v1/batches", c.body)
		if got.Code != c.status || !strings.Contains(got.Body.String(), c.says) {
			t.Errorf("%.60s: %d %s, want %d with %q", c.body, got.Code, got.Body, c.status, c.says)
		}
	}
	s.expect(eachRoute, signedBody(good), 400, "want a signed batch of independent commands")
	s.expect(eachRoute, signedBody(append([]byte{0, 1}, good[1:]...)), 422, "signature")
	s.expect(eachRoute, signedBody([]byte{0, 1}), 422, "batch head")
	s.expect(batchRoute, signedBody([]byte{0, 1}), 400, "want a signed atomic batch")
	if logged := s.count(logLength) - before; logged != 0 {
		t.Errorf("%d entries were logged", logged)
	}
	s.ask("POST", "/v1/batches", signedBody(good))
	s.wantCell("12.52", bobBalance)
}
