package gateway

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"sync"

	"juno"
	"juno/internal/submit"
)

// sign signs a text with the key that the gateway keeps. Whoever sends a text again names the
// request that it is, by its number or by a key of the caller's own: otherwise it is a new one.
func (g *Gateway) sign(w http.ResponseWriter, r *http.Request, s *submission) error {
	signer := g.options.Sign
	if signer == nil {
		return &problem{
			Status: http.StatusForbidden, Title: "This gateway signs nothing",
			Hint: "Send a signed command, or start it with --sign-as CLIENT.",
		}
	}
	if err := checkText(s); err != nil {
		return err
	}
	number := s.Request
	if key := r.Header.Get("Idempotency-Key"); key != "" {
		if number != 0 {
			return bad("Want either Idempotency-Key or request, not both", "")
		}
		same, err := g.repeats.take(r.Context(), key, s.Text)
		if err != nil {
			return err
		}
		defer same.release()
		number = same.number
		defer func() { same.number = number }()
	}
	o, err := submitText(r.Context(), signer, number, s.Text)
	if (err == nil || errors.Is(err, juno.ErrUnknown)) && o.Request != 0 {
		number = o.Request // it is in the log, or may be
	}
	if err != nil {
		return unanswered(err, signer.Name(), o.Request)
	}
	return g.answerOutcome(w, signer.Name(), &o)
}

// checkText refuses what a signer would refuse before it signs, with the status of a caller's
// mistake.
func checkText(s *submission) error {
	if len(s.Text) > juno.CommandTextBytesMax {
		return &problem{
			Status: http.StatusRequestEntityTooLarge,
			Title: fmt.Sprintf("The command has %d bytes, at most %d are allowed", len(s.Text),
				juno.CommandTextBytesMax),
		}
	}
	_, err := submit.Commands([]string{s.Text})
	if err == nil && s.Request != 0 {
		err = submit.CheckNumber(s.Request)
	}
	if err != nil {
		return bad(err.Error(), "")
	}
	return nil
}

// submitText submits one text, under the next number if that is 0.
func submitText(ctx context.Context, signer Signer, number juno.RequestID, text string) (
	o juno.Outcome, err error,
) {
	var outcomes []juno.Outcome
	if number == 0 {
		outcomes, err = signer.Submit(ctx, []string{text}, juno.Single, nil)
	} else {
		outcomes, err = signer.SubmitAt(ctx, number, []string{text}, juno.Single, nil)
	}
	if err != nil {
		return o, err
	}
	return outcomes[0], outcomes[0].Err
}

// unanswered says how to ask again for a text whose outcome is unknown.
func unanswered(err error, client string, number juno.RequestID) error {
	if !errors.Is(err, juno.ErrUnknown) || number == 0 {
		return err
	}
	p := *problemOf(err)
	p.Request = requestPath(client, number)
	p.Hint = fmt.Sprintf("GET %s says what became of it. To send the text again, add "+
		`"request":%d: then it is executed once.`, p.Request, number)
	return &p
}

const (
	// repeatsMax is how many keys of callers are remembered, the newest ones: some 10 MB.
	repeatsMax = 1 << 16
	// idempotencyKeyBytesMax is more than any kind of random identifier has.
	idempotencyKeyBytesMax = 255
)

// repeats remembers which requests callers have named with Idempotency-Key. It forgets them when
// the gateway ends; the numbers of requests are in the log.
type repeats struct {
	mu     sync.Mutex
	byKey  map[[sha256.Size]byte]*repeat
	oldest [][sha256.Size]byte // the keys, in the order in which they came
}

// repeat is one request that may come several times.
type repeat struct {
	text [sha256.Size]byte
	turn chan struct{} // has room for the one that may use number
	// number is 0 as long as the text is not in the log, and cannot get there.
	number juno.RequestID
}

func (r *repeat) release() { <-r.turn }

// take returns what is known of a key, once nobody else uses it.
func (r *repeats) take(ctx context.Context, key, text string) (*repeat, error) {
	if len(key) > idempotencyKeyBytesMax {
		return nil, bad(fmt.Sprintf("Idempotency-Key has %d bytes, want at most %d", len(key),
			idempotencyKeyBytesMax), "")
	}
	same := r.find(sha256.Sum256([]byte(key)), sha256.Sum256([]byte(text)))
	if same == nil {
		return nil, &problem{
			Status: http.StatusUnprocessableEntity,
			Title:  "Idempotency-Key " + clip(key) + " came with another text before",
			Hint:   "Each command has a key of its own.",
		}
	}
	select {
	case same.turn <- struct{}{}:
		return same, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// find returns the entry of a key, a new one if need be; nil if it is that of another text.
func (r *repeats) find(key, text [sha256.Size]byte) *repeat {
	r.mu.Lock()
	defer r.mu.Unlock()
	if same := r.byKey[key]; same != nil {
		if same.text != text {
			return nil
		}
		return same
	}
	if r.byKey == nil {
		r.byKey = make(map[[sha256.Size]byte]*repeat)
	}
	if len(r.oldest) == repeatsMax {
		delete(r.byKey, r.oldest[0])
		r.oldest = r.oldest[1:]
	}
	same := &repeat{text: text, turn: make(chan struct{}, 1)}
	r.byKey[key], r.oldest = same, append(r.oldest, key)
	return same
}
