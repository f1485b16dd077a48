package gateway

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/write/submit"
	"juno/internal/write/typed"
)

const (
	eachRoute = "POST /v1/batches/each"
	// eachEntriesMax bounds the response, and the entries that a retry logs again.
	eachEntriesMax = 10_000
)

// applyEach is POST /v1/batches/each. Unlike an atomic batch, its commands are applied or refused
// independently, and each has an outcome. The body has either a signed batch, or entries for the
// gateway to sign.
func (g *Gateway) applyEach(w http.ResponseWriter, r *http.Request) error {
	s := submission{place: g.newPlace(r)}
	defer s.place.leave()
	switch body, field, err := openBatch(r); {
	case field == "batch":
		err := s.readSigned(body, submit.IsIndependent, "batch of independent commands")
		if err != nil {
			return err
		}
		return g.relayEach(w, r, s.signed)
	case g.options.Sign == nil:
		return errSignsNothing
	case field == "entries":
		return g.signEach(w, r, &s, body)
	default:
		return cmp.Or[error](err, errBatchForm)
	}
}

// signEach signs and submits the entries of a body as independent commands.
func (g *Gateway) signEach(
	w http.ResponseWriter, r *http.Request, s *submission, body entryReader,
) error {
	if err := g.requireRules(r.Context()); err != nil {
		return err
	}
	all, key, err := g.readEach(r, s, body)
	if err != nil {
		return err
	}
	// The signer makes this check too, but only after the key has been used up.
	if err := g.rules.RequireFor(r.Context(), g.ledger.Query, all.Texts...); err != nil {
		return err
	}
	if err := g.claimKey(r, key); err != nil {
		return err
	}
	outcomes, err := g.options.Sign.SubmitEach(r.Context(), all.Texts, juno.Batch, nil)
	if err == nil {
		err = typed.Incomplete(outcomes)
	}
	if errors.Is(err, juno.ErrUnknown) {
		p := *problemOf(err)
		p.Hint = "Some entries may have been applied. " + againByReference
		return &p
	}
	if err != nil {
		return err
	}
	return g.answerEach(w, r, g.options.Sign.Name(), outcomes)
}

// readEach reads independent commands. Any of them may be missing from the log after a failure, so
// with an Idempotency-Key each gets a key of its own. That key is the Idempotency-Key and the
// command's position, separated by a newline, which no header can contain.
func (g *Gateway) readEach(
	r *http.Request, s *submission, body entryReader,
) (all *typed.Batch, key scopedKey, err error) {
	header, err := keyHeader(r)
	if err != nil {
		return nil, key, err
	}
	token, err := g.keyOwner(r, header, claimOf)
	if err != nil {
		return nil, key, err
	}
	if key, err = scopeKey(token, header); err != nil {
		return nil, key, err
	}
	all, err = body.entries(&s.place, func(i int, write typed.Write) (typed.Write, error) {
		if i == eachEntriesMax {
			return write, tooLarge(fmt.Errorf("a batch with an outcome for each entry holds at "+
				"most %d", eachEntriesMax))
		}
		if header == "" {
			return write, nil
		}
		return write.WithKey(newScopedKey(token, key.given+"\n"+strconv.Itoa(i)).String()), nil
	})
	return all, key, err
}

// claimKey uses up the Idempotency-Key itself, if there is one, with the command "(now)", which has
// no effect. The entries have only derived keys, so without this a retry through another route
// could pay them again under the same Idempotency-Key.
func (g *Gateway) claimKey(r *http.Request, key scopedKey) error {
	if key.given == "" {
		return nil
	}
	o, err := g.submitKeyed(r, claimOf(key))
	if err == nil && o.Result.Code == journal.CodeKeyReused {
		return keyReused(key)
	}
	return err
}

func claimOf(key scopedKey) string { return keyed("(now)", key) }

// answerEach responds with the outcome of every command of a batch.
func (g *Gateway) answerEach(
	w http.ResponseWriter, r *http.Request, client string, all []juno.Outcome,
) error {
	keyed := r.Header.Get("Idempotency-Key") != ""
	answers := make([]*outcome, len(all))
	for i := range all {
		o := &all[i]
		// With an Idempotency-Key, a command that the ledger has refused before it looked at the
		// key fails the whole request.
		if err := g.checkKeyWasRead(o, nil); keyed && err != nil {
			return err
		}
		if o.Result.Status != juno.StatusOK {
			// Only the first attempt's log entry has the message of the refusal.
			g.completeReplay(r, o)
		}
		answers[i] = g.outcomeOf(r, client, o)
		g.metrics.command(answers[i].Status, string(answers[i].Code))
	}
	warnings := g.addBalances(r, answers...)
	return answerJSON(w, http.StatusOK, struct {
		Outcomes []*outcome `json:"outcomes"`
		Warnings []string   `json:"warnings,omitempty"`
	}{answers, warnings})
}
