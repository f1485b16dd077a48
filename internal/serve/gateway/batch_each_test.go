package gateway

import (
	"encoding/json"
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"juno"
	"juno/internal/test/testenv"
	"juno/internal/write/submit"
)

// A signed batch of independent commands has the outcomes of the same commands sent one by one,
// wherever it has new, repeated, conflicting and refused ones. So has the batch that is sent again.
func TestSignedEachEqualsSingleCommands(t *testing.T) {
	testenv.Slow(t)
	batched, single := newSite(t, Options{}), signingSite(t)
	key, err := batched.ledger.Directory().ClientKey("alice")
	must(t, err)
	next := juno.RequestID(100)
	verdict := func(o outcome) string { return fmt.Sprint(o.Status, " ", o.Code, " ", o.Replayed) }
	rapid.Check(t, func(t *rapid.T) {
		job := next
		payment := rapid.Custom(func(t *rapid.T) string {
			return fmt.Sprintf(`Post ref "%d-%d" debit "alice" %s USD, credit "bob" %[3]s USD`, job,
				rapid.IntRange(0, 3).Draw(t, "reference"),
				rapid.SampledFrom([]string{"0.01", "0.01", "0.02", "900"}).Draw(t, "amount"))
		})
		for _, texts := range rapid.SliceOfN(rapid.SliceOfN(payment, 1, 4), 1, 3).Draw(t, "runs") {
			commands, err := submit.Commands(texts)
			must(batched.t, err)
			head, all := juno.SignBatch(key, batched.ledger.Genesis().ID(), next, commands)
			next += juno.RequestID(len(texts))
			payload := append([]byte{0}, head.Payload()...)
			for _, c := range all {
				payload = juno.AppendBytes(payload, c)
			}
			var got [2]struct{ Outcomes []outcome }
			for i := range got {
				body := batched.ask("POST", "/v1/batches/each", signedBody(payload)).Body
				err := json.Unmarshal(body.Bytes(), &got[i])
				if err != nil || len(got[i].Outcomes) != len(texts) {
					t.Fatal(body, err)
				}
			}
			for i, text := range texts {
				first, again := got[0].Outcomes[i], got[1].Outcomes[i]
				if want := single.send("text", text); verdict(first) != verdict(want) {
					t.Fatalf("%s: %+v, and alone %+v", text, first, want)
				}
				if again.Index != first.Index || again.Code != first.Code {
					t.Fatalf("%s: %+v, and then %+v", text, first, again)
				}
			}
		}
	})
}
