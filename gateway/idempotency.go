package gateway

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"time"

	"juno"
	"juno/internal/caller"
	"juno/internal/journal"
)

// idempotencyKeyBytesMax is more than any kind of random identifier has.
const idempotencyKeyBytesMax = 255

// scopedKey is an Idempotency-Key together with the name of its caller's token.
type scopedKey struct {
	given  string
	digest [16]byte
}

// String returns the key as the ledger has it. It must never change: ledgers keep it for ever.
func (k scopedKey) String() string { return base64.RawURLEncoding.EncodeToString(k.digest[:]) }

// keyHeader returns the Idempotency-Key header of a request, "" if there is none. A header that
// names no single key is an error: its caller counts on a retry being safe.
func keyHeader(r *http.Request) (string, error) {
	all := r.Header.Values("Idempotency-Key")
	for _, header := range all {
		switch key := unquoteKey(header); {
		case strings.TrimSpace(key) == "":
			return "", bad("Idempotency-Key is empty", "Send a key, or no such header.")
		case key != unquoteKey(all[0]):
			return "", bad("Idempotency-Key is given twice, with different values", "")
		}
	}
	return r.Header.Get("Idempotency-Key"), nil
}

// scopeKey returns the key of a header within the scope of a token's name, which is empty without
// tokens.
func scopeKey(token, header string) (scopedKey, error) {
	k := scopedKey{given: unquoteKey(header)}
	if len(k.given) > idempotencyKeyBytesMax {
		return k, bad(fmt.Sprintf("Idempotency-Key has %d bytes, want at most %d", len(k.given),
			idempotencyKeyBytesMax), "")
	}
	sum := sha256.Sum256(append(juno.AppendText([]byte("juno1/idempotency"), token), k.given...))
	copy(k.digest[:], sum[:])
	return k, nil
}

// unquoteKey returns the content of a header that is a string of RFC 8941, the form of the IETF
// draft. Any other header is the key as it stands.
func unquoteKey(header string) string {
	if len(header) < len(`""`) || header[0] != '"' {
		return header
	}
	var key []byte
	for i := 1; i < len(header); i++ {
		c := header[i]
		switch last := i == len(header)-1; {
		case c == '"' && last:
			return string(key)
		case c == '\\' && !last && (header[i+1] == '"' || header[i+1] == '\\'):
			i++
		case c == '"' || c == '\\':
			return header
		}
		key = append(key, header[i])
	}
	return header
}

// signOnce executes a text at most once for an Idempotency-Key.
func (g *Gateway) signOnce(w http.ResponseWriter, r *http.Request, s *submission) error {
	key, err := scopeKey(caller.From(r.Context()).Token, s.key)
	if err == nil {
		err = g.noticeUpgrade(r)
	}
	if err != nil {
		return err
	}
	same, err := g.repeats.take(r.Context(), key, s.identity())
	if err != nil {
		return err
	}
	if same != nil {
		defer same.release()
		if same.number != 0 || !g.repeats.closed.Load() {
			return g.signRemembered(w, r, same, s)
		}
	}
	return g.signKeyed(w, r, key, s)
}

// noticeUpgrade closes the memory of keys as soon as the ledger can keep them.
func (g *Gateway) noticeUpgrade(r *http.Request) error {
	has, err := g.rules.Journal(r.Context(), g.ledger.Query)
	if has {
		g.repeats.closed.Store(true)
	}
	return err
}

// signKeyed submits a text as a group with the key, so that the ledger decides which attempt is the
// first.
func (g *Gateway) signKeyed(
	w http.ResponseWriter, r *http.Request, key scopedKey, s *submission,
) error {
	signer := g.options.Sign
	text := journal.WithDigest(s.Text, key.String(), s.digest)
	if len(text) > juno.CommandTextBytesMax {
		return &problem{
			Status: http.StatusRequestEntityTooLarge,
			Title: fmt.Sprintf("Quoted and with its Idempotency-Key the command has %d bytes, at "+
				"most %d are allowed", len(text), juno.CommandTextBytesMax),
			Hint: `Retry it by a number in "request" instead.`,
		}
	}
	const again = "Send it again with the same Idempotency-Key: it is executed once."
	o, err := submitText(r.Context(), signer, 0, text)
	if err != nil {
		return unanswered(err, signer.Name(), o.Request, again)
	}
	switch o.Result.Code {
	case journal.CodeKeyReused:
		return keyReused(key)
	case juno.CodeBatch, juno.CodeExpired, codeUsed:
		// The ledger did not read the key, under which another attempt may have paid.
		return &problem{
			Status: http.StatusServiceUnavailable, Title: o.Result.Message,
			Code: string(o.Result.Code), Hint: again, after: time.Second,
		}
	}
	if s.digest != "" && o.Result.Code == juno.CodeSyntax && (o.Replayed || s.rowsErr != nil) {
		// The first use of the key was textWithoutRows.
		return cmp.Or(s.rowsErr, errNoRowsBefore)
	}
	g.completeReplay(r, &o)
	return g.answerOutcome(w, signer.Name(), &o)
}

// codeUsed refuses a request number that was used before.
const codeUsed juno.Code = "E-USED"

func keyReused(key scopedKey) error {
	return &problem{
		Status: http.StatusUnprocessableEntity,
		Title:  "Idempotency-Key " + clip(key.given) + " came with another text before",
		Hint:   "Each command has a key of its own.",
	}
}

// completeReplay adds to a replayed outcome what only the first entry has: its request number, its
// gas and the message of a refusal. The outcome is true without them, so it stays as it is if that
// entry cannot be read, as on a node that began from a later snapshot.
func (g *Gateway) completeReplay(r *http.Request, o *juno.Outcome) {
	if !o.Replayed || g.ledger.AwaitExecuted(r.Context(), o.Index) != nil {
		return
	}
	row, _, err := g.row(r, "SELECT request_id, cost, result FROM commands WHERE log_index = ?",
		juno.IndexValue(o.Index))
	if err != nil || row == nil {
		return
	}
	o.Request, o.Result.Gas = juno.RequestID(row[0].Integer), uint64(row[1].Integer)
	if o.Result.Status == juno.StatusOK {
		o.Result.Value = row[2].Text
	} else {
		o.Result.Message = row[2].Text
	}
}
