package gateway

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/query"
	"juno/internal/write/submit"
)

// The Idempotency-Key of an atomic batch is signed with its first command, together with a digest
// of all commands. That one key protects the whole batch, for two reasons. The ledger refuses a
// batch that mixes a replayed command with new payments, so a retry cannot pay again. And the
// ledger stores the first result of a key even if the batch is refused.

const (
	// largeBatchesMax is how many batches with more than largeBatchBytes of text are in memory at
	// once, apart from the shares of further tokens (see queryPlaces). The ledger executes them one
	// after the other anyway.
	largeBatchesMax = 2
	largeBatchBytes = 1 << 20
)

// batch holds commands that are applied atomically.
type batch struct {
	texts []string
	// rows has, for an INSERT, the index of the first row of each command.
	rows []int
}

// place holds what one request has reserved for its batch: memory and, once the batch is large, one
// of the largeBatchesMax slots in places. release frees that slot, and is nil until it is taken.
type place struct {
	places  *queryPlaces
	token   string
	memory  *requestMemory
	release func()
}

func (g *Gateway) newPlace(r *http.Request) place {
	return place{places: g.largeBatches, token: caller.From(r.Context()).Token, memory: memoryOf(r)}
}

// grow reserves the memory for a batch with textBytes of commands so far, and takes a slot when the
// batch has become large.
func (p *place) grow(textBytes int) (err error) {
	if p.release == nil && textBytes > largeBatchBytes {
		if p.release, err = p.places.take(p.token); err != nil {
			return err
		}
	}
	return p.reserve(batchFactor * textBytes)
}

func (p *place) reserve(bytes int) error { return p.memory.commands.Grow(p.memory.ctx, bytes) }

func (p *place) leave() {
	if p.release != nil {
		p.release()
	}
}

// batchDigest identifies the commands of a batch. It must never change: ledgers keep it.
type batchDigest [sha256.Size]byte

func (d *batchDigest) add(text string) {
	*d = sha256.Sum256(slices.Concat([]byte("juno1/http-batch"), d[:], []byte(text)))
}

// String returns the digest in the form that is signed with the idempotency key.
func (d *batchDigest) String() string { return base64.RawURLEncoding.EncodeToString(d[:16]) }

// tooLarge returns the refusal of a batch that is past a limit as status 413.
func tooLarge(err error) error {
	p := *problemOf(err)
	p.Status, p.Hint = http.StatusRequestEntityTooLarge, nothingWritten
	return &p
}

// signBatch signs and submits an atomic batch that has no Idempotency-Key.
func (g *Gateway) signBatch(w http.ResponseWriter, r *http.Request, s *submission) error {
	outcomes, err := submitAtomic(r.Context(), g.options.Sign, s.batch.texts)
	if err != nil {
		return unanswered(err, g.options.Sign.Name(), outcomes[0].Request, againByReference)
	}
	return g.answerAll(w, r, g.options.Sign.Name(), s, outcomes)
}

// relayBatch submits a batch that its client has signed.
func (g *Gateway) relayBatch(w http.ResponseWriter, r *http.Request, payload []byte) error {
	key, first, err := submit.SignerOf(payload)
	if err != nil {
		return err
	}
	client, o, err := g.relay(r, payload, key, first)
	if err != nil {
		return err
	}
	return g.answerAll(w, r, client, &submission{batch: &batch{}}, []juno.Outcome{o})
}

// submitAtomic signs and submits an atomic batch. It returns at least one outcome, even with an
// error. The first outcome has the batch's first request number, or 0 if that is not known.
func submitAtomic(ctx context.Context, signer Signer, texts []string) ([]juno.Outcome, error) {
	if err := submit.CheckMode(texts, juno.Atomic); err != nil {
		return make([]juno.Outcome, 1), tooLarge(err)
	}
	outcomes, err := signer.SubmitEach(ctx, texts, juno.Atomic, nil)
	if err != nil {
		return make([]juno.Outcome, 1), err
	}
	return outcomes, juno.Unanswered(outcomes)
}

// submitKeyedBatch submits a batch whose first command is replaced by first, which carries the
// idempotency key.
//
// It begins with a dry run of another text under the same key, which the ledger refuses with
// CodeKeyReused if the key is already used. It then submits only an empty command with the same key
// and digest. That returns the stored outcome, so a retry does not log the whole batch again.
func (g *Gateway) submitKeyedBatch(
	r *http.Request, key scopedKey, s *submission, first string,
) ([]juno.Outcome, error) {
	code, err := g.try(r.Context(), keyed(textOfUnusedKey, key))
	if err == nil && code == journal.CodeKeyReused {
		o, err := g.submitKeyed(r, command.Do("").WithKey(key.String(), s.digest).String())
		return []juno.Outcome{o}, err
	}
	s.batch.texts[0] = first
	outcomes, err := submitAtomic(r.Context(), g.options.Sign, s.batch.texts)
	return outcomes, g.checkKeyWasRead(&outcomes[0], err)
}

// answerAll responds with the one outcome that represents a submission. That is the outcome of the
// command that was refused by its own fault, which is called the culprit, or else the outcome of
// the first command. If the first is a replay, the other outcomes are ignored. The slice may hold
// only the first outcome.
func (g *Gateway) answerAll(
	w http.ResponseWriter, r *http.Request, client string, s *submission, outcomes []juno.Outcome,
) error {
	at := 0
	if !outcomes[0].Replayed {
		at = max(submit.Culprit(outcomes), 0)
	}
	o := outcomes[at]
	// CodeAtomic only says that another command of the batch was refused.
	if o.Result.Code == juno.CodeAtomic {
		at = g.findCulprit(r, &o)
	}
	g.completeReplay(r, &o)
	query.RestateUnapplied(&o.Result, o.Index-juno.Index(at))
	a := g.outcomeOf(r, client, &o)
	// These two codes concern the batch as a whole, so no entry is named for them.
	ofAll := a.Code == juno.CodeAtomic || a.Code == journal.CodeKeyReused
	if s.batch != nil && a.Status == statusRefused && !ofAll {
		s.batch.name(a, at)
	}
	s.skipConflict(a)
	return g.answerCommand(w, r, a, s.notes)
}

// findCulprit replaces the outcome of a refused batch's first command with the outcome of the
// command that caused the refusal, and returns that command's position in the batch. If the log
// cannot be read, it returns 0 and leaves the outcome, which is still correct.
func (g *Gateway) findCulprit(r *http.Request, o *juno.Outcome) int {
	if g.ledger.AwaitExecuted(r.Context(), o.Index) != nil {
		return 0
	}
	row, lacks, err := g.row(r, "SELECT log_index, error_code, request_id, cost, result "+
		"FROM commands WHERE log_index > ? AND log_index < ? AND error_code <> ? "+
		"ORDER BY log_index LIMIT 1",
		juno.IndexValue(o.Index), juno.IndexValue(o.Index+juno.AtomicCommandsMax),
		juno.TextValue(string(juno.CodeAtomic)))
	if err != nil || row == nil || lacks > 0 {
		return 0
	}
	first := o.Index
	o.Index, o.Result.Code = juno.Index(row[0].Integer), juno.Code(row[1].Text)
	o.Request, o.Result.Gas = juno.RequestID(row[2].Integer), uint64(row[3].Integer)
	o.Result.Message = row[4].Text
	return int(o.Index - first)
}

// name adds to a refusal which entry or row it is about. at is the position of the refused command
// in the batch.
func (b *batch) name(a *outcome, at int) {
	if b.rows == nil {
		a.Entry, a.Message = &at, fmt.Sprintf(entryFormat, at, a.Message)
		return
	}
	if at < len(b.rows) { // a retry may have computed fewer rows
		at = b.rows[at]
	}
	a.Message = fmt.Sprintf("row %d: %s", at+1, a.Message)
}
