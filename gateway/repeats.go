package gateway

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"net/http"
	"sync"
	"sync/atomic"

	"juno"
)

// repeatsMax is how many of the newest idempotency keys are remembered, in about 17 MB.
const repeatsMax = 1 << 16

// warningKeyInMemory accompanies an outcome whose key is not in the ledger.
const warningKeyInMemory = "This Idempotency-Key is kept in the memory of one gateway: after a " +
	"restart, or at another gateway, the command is executed again. After juno upgrade the " +
	"ledger keeps new keys permanently."

// repeats remembers the request numbers of Idempotency-Keys while the ledger is below
// juno.RulesJournal, and so cannot keep keys. A retry is signed with the request number of its
// first attempt, under which the ledger executes at most one command. The keys are lost when the
// gateway ends.
type repeats struct {
	// closed is set once the ledger stores keys itself. The keys that are already here stay, since
	// the ledger does not know them.
	closed atomic.Bool

	mu     sync.Mutex
	byKey  map[[16]byte]*repeat
	oldest [][16]byte // the keys, in the order in which they came
}

// repeat is the state that all attempts with one idempotency key share.
type repeat struct {
	// text is the hash of submission.identity, which all attempts must have in common.
	text [sha256.Size]byte
	// turn is a lock, of capacity 1, that guards the fields below.
	turn chan struct{}
	// number is the request number. It is 0 until an attempt may have reached the log.
	number juno.RequestID
	// The command of an INSERT … SELECT may differ in a retry, and the ledger would refuse another
	// text under the same number. So the text is kept in sent while its outcome is unknown. Once
	// the outcome is known, it is kept in first instead.
	sent  string
	first *juno.Outcome
}

func (r *repeat) release() { <-r.turn }

// submit submits an attempt under the key's request number, or under a new one if the key has none
// yet. If an earlier attempt of an INSERT … SELECT may have reached the log, it repeats that
// attempt's text or returns its outcome. The caller holds r.turn.
func (r *repeat) submit(ctx context.Context, signer Signer, s *submission) (juno.Outcome, error) {
	if r.first != nil {
		return *r.first, nil
	}
	text := cmp.Or(r.sent, s.parsed.Text)
	o, err := submitText(ctx, signer, r.number, text)
	// After a definite failure, or without a request number, there is nothing to remember.
	if err != nil && !errors.Is(err, juno.ErrUnknown) || o.Request == 0 {
		return o, err
	}
	r.number = o.Request // it is in the log, or may be
	// A digest marks an INSERT … SELECT, and an error here means that the outcome is unknown.
	if s.digest != "" && err != nil {
		r.sent = text
	} else if s.digest != "" {
		first := o
		first.Replayed = true
		r.sent, r.first = "", &first
	}
	return o, err
}

// signRemembered submits a text under the request number that its key has, or gets now.
func (g *Gateway) signRemembered(
	w http.ResponseWriter, r *http.Request, same *repeat, s *submission,
) error {
	// This attempt has no rows, and there is no earlier attempt whose outcome it could return.
	if s.rowsErr != nil && same.number == 0 {
		return s.rowsErr
	}
	signer := g.options.Sign
	o, err := same.submit(r.Context(), signer, s)
	if err != nil {
		return unanswered(err, signer.Name(), o.Request, againByNumber(o.Request))
	}
	a := g.outcomeOf(r, signer.Name(), &o)
	a.Warning = warningKeyInMemory
	return g.answerCommand(w, r, a, s.notes)
}

// take locks and returns the state of a key, which the caller must release. text is the
// submission's identity. take returns nil if the key is not in memory and the ledger stores keys.
func (r *repeats) take(ctx context.Context, key scopedKey, text string) (*repeat, error) {
	same, err := r.find(key, text)
	if same == nil {
		return nil, err
	}
	select {
	case same.turn <- struct{}{}:
		return same, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// find returns the entry of a key, a new one unless r is closed. It reads closed under the lock, so
// no key is added here once an attempt with it has gone to the ledger.
func (r *repeats) find(key scopedKey, text string) (*repeat, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	same := r.byKey[key.digest]
	if same == nil && r.closed.Load() {
		return nil, nil
	}
	sum := sha256.Sum256([]byte(text))
	if same != nil {
		if same.text != sum {
			return nil, keyReused(key)
		}
		return same, nil
	}
	if r.byKey == nil {
		r.byKey = make(map[[16]byte]*repeat)
	}
	if len(r.oldest) == repeatsMax {
		delete(r.byKey, r.oldest[0])
		r.oldest = r.oldest[1:]
	}
	same = &repeat{text: sum, turn: make(chan struct{}, 1)}
	r.byKey[key.digest], r.oldest = same, append(r.oldest, key.digest)
	return same, nil
}
