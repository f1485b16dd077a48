package gateway

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/query/nearby"
	"juno/internal/write/submit"
)

// idempotencyKeyBytesMax limits a key's length. It is enough for the usual random identifiers.
const idempotencyKeyBytesMax = 255

// scopedKey is an Idempotency-Key of one token. given is the key as the caller sent it. digest is a
// hash of the key and the token's name, so that the keys of different tokens never collide.
type scopedKey struct {
	given  string
	digest [16]byte
}

// String returns the key as the ledger stores it. It must never change: ledgers keep it for ever.
func (k scopedKey) String() string { return base64.RawURLEncoding.EncodeToString(k.digest[:]) }

// keyHeader returns the first Idempotency-Key header of a request, or "" if there is none. Headers
// that name an empty key or different keys are an error. They cannot be ignored, because the caller
// counts on a retry being safe.
func keyHeader(r *http.Request) (string, error) {
	var all []string
	for _, header := range r.Header.Values("Idempotency-Key") {
		all = append(all, keysOf(header)...)
	}
	for _, key := range all {
		switch {
		case strings.TrimSpace(key) == "":
			return "", bad("Idempotency-Key is empty", "Send a key, or no such header.")
		case key != all[0]:
			return "", bad("Idempotency-Key is given twice, with different values", "")
		}
	}
	return r.Header.Get("Idempotency-Key"), nil
}

// scopeKey returns the first key of a header, combined with the name of a token; see keyOwner.
func scopeKey(token, header string) (scopedKey, error) {
	key := keysOf(header)[0]
	if len(key) > idempotencyKeyBytesMax {
		return scopedKey{}, bad(fmt.Sprintf("Idempotency-Key has %d bytes, want at most %d",
			len(key), idempotencyKeyBytesMax), "")
	}
	return newScopedKey(token, key), nil
}

func newScopedKey(token, key string) scopedKey {
	sum := sha256.Sum256(append(juno.AppendText([]byte("juno1/idempotency"), token), key...))
	return scopedKey{key, [16]byte(sum[:16])}
}

// keysOf returns the keys that a header names, at least one. The IETF draft of Idempotency-Key
// makes the header an item of RFC 8941: a quoted string, which may be followed by parameters that
// are no part of the key. A proxy may join several headers with commas. So `"a";x=1, "b"` names the
// keys a and b. Text that does not begin with such an item is one key as it stands, except as
// unjoined describes.
func keysOf(header string) (keys []string) {
	for rest := header; ; {
		key, after, ok := cutItem(rest)
		if !ok {
			return append(keys, unjoined(rest))
		}
		keys = append(keys, key)
		if after == "" {
			return keys
		}
		rest = strings.TrimLeft(after[len(","):], " \t")
	}
}

// unjoined returns k for a header such as "k, k", in which a proxy has joined equal unquoted keys.
// It returns any other header unchanged.
func unjoined(header string) string {
	for _, separator := range []string{", ", ","} {
		keys := slices.Compact(strings.Split(header, separator))
		if len(keys) == 1 && keys[0] != "" && keys[0] != header {
			return keys[0]
		}
	}
	return header
}

// cutItem parses the item that s begins with: a quoted string and its parameters. It returns the
// content of the string, and the text after the parameters, which is empty or begins with a comma.
func cutItem(s string) (key, rest string, ok bool) {
	key, rest, ok = cutString(s)
	rest = strings.TrimLeft(rest, " \t")
	if !ok || rest != "" && rest[0] != ';' && rest[0] != ',' {
		return "", "", false
	}
	// Skip the parameters. A comma inside a quoted value does not end the item.
	for rest != "" && rest[0] != ',' {
		if _, after, quoted := cutString(rest); quoted {
			rest = after
		} else {
			rest = rest[1:]
		}
	}
	return key, rest, true
}

// cutString returns the content of the string of RFC 8941 that s begins with, and what follows it.
func cutString(s string) (content, rest string, ok bool) {
	if !strings.HasPrefix(s, `"`) {
		return "", "", false
	}
	var b []byte
	for i := 1; i < len(s); i++ {
		switch c := s[i]; {
		case c == '"':
			return string(b), s[i+1:], true
		case c == '\\' && i+1 < len(s) && (s[i+1] == '"' || s[i+1] == '\\'):
			i++
		case c == '\\':
			return "", "", false
		}
		b = append(b, s[i])
	}
	return "", "", false
}

// signOnce executes a submission at most once for its Idempotency-Key, which the ledger stores.
func (g *Gateway) signOnce(w http.ResponseWriter, r *http.Request, s *submission) error {
	if err := g.requireRules(r.Context()); err != nil {
		return err
	}
	key, err := g.storedKey(r, s.key, s.withKey)
	if err != nil {
		return err
	}
	return g.signKeyed(w, r, key, s)
}

// These texts are invalid commands, which move no money. Submitting one under a key reveals whether
// the key was used for another text, and uses it up if it was free.
const (
	textOfUnusedKey = "transfer(the parameters of an Idempotency-Key are no part of it)"
	textOfWholeKey  = "transfer(this Idempotency-Key is stored together with its parameters)"
)

// keyed returns the command that submits a text under a key.
func keyed(text string, key scopedKey) string {
	return command.Do(text).WithKey(key.String(), "").String()
}

// storedKey returns the key under which the ledger stores, or will store, an Idempotency-Key
// header.
//
// The header `"a";x=1` has the bare key a. Earlier releases used the whole header as the key,
// including any parameters or list, so a first attempt may be stored under either. To find out,
// storedKey submits an invalid command under the whole header:
//
//   - If that key was free, or has only this invalid command, the bare key is returned. The whole
//     header is now used up, so a gateway of an earlier release cannot pay under it later.
//   - If it has another command, the whole key is returned. The bare key is used up in the same
//     way, so that no other spelling of the header pays again.
func (g *Gateway) storedKey(r *http.Request, header string, text keyedText) (scopedKey, error) {
	owner, err := g.keyOwner(r, header, text)
	if err != nil {
		return scopedKey{}, err
	}
	key, err := scopeKey(owner, header)
	if err != nil || !mayBeStoredWhole(key, header) {
		return key, err
	}
	whole := newScopedKey(owner, header)
	o, err := g.submitKeyed(r, keyed(textOfUnusedKey, whole))
	if o.Result.Code != journal.CodeKeyReused {
		return key, err
	}
	_, err = g.submitKeyed(r, keyed(textOfWholeKey, key))
	return whole, err
}

// mayBeStoredWhole reports whether an earlier release has stored a header differently from its key.
// A header without parameters or a list has only one reading, and a header that is too long was
// never stored whole.
func mayBeStoredWhole(key scopedKey, header string) bool {
	_, rest, quoted := cutString(header)
	isBare := key.given == header || quoted && rest == ""
	return !isBare && len(header) <= idempotencyKeyBytesMax
}

// refuseUsedKey returns the problem for a key that the ledger has stored with another text. That
// text may be textOfWholeKey, with which storedKey has used up the key. The caller's command may
// then have been executed under the whole header, so the caller must not be advised to take a new
// key, which would pay twice. Trying textOfWholeKey under the key tells the two cases apart: it
// gets CodeKeyReused only if the stored text is a different one.
func (g *Gateway) refuseUsedKey(r *http.Request, key scopedKey) error {
	text := keyed(textOfWholeKey, key)
	code, err := g.try(r.Context(), text)
	// The dry run has failed, or suggests the rare second case. Only a logged command is certain.
	if err != nil || code != journal.CodeKeyReused {
		var o juno.Outcome
		o, err = g.submitKeyed(r, text)
		code = o.Result.Code
	}
	if err != nil || code == journal.CodeKeyReused {
		return cmp.Or(err, keyReused(key))
	}
	return &problem{
		Status: http.StatusUnprocessableEntity,
		Title: "Idempotency-Key " + clip(key.given) + " was used with other parameters, which " +
			"an earlier release stored as part of the key",
		Hint: "Send the header of the first attempt to get its outcome.",
	}
}

// try returns the code with which the ledger would refuse a text now, or "" if it would apply it.
// It is a dry run through the table trial, and logs nothing.
func (g *Gateway) try(ctx context.Context, text string) (juno.Code, error) {
	return g.tryBy(ctx, g.query, text)
}

// tryBy is try with another function that starts the query.
func (g *Gateway) tryBy(
	ctx context.Context, query func(context.Context, Ledger, juno.Query) (juno.Rows, error),
	text string,
) (_ juno.Code, err error) {
	defer func() { err = submit.ExplainByKey(ctx, err, g.checkSigner) }()
	rows, err := query(nearby.Deciding(ctx), g.byQuorum(), juno.Query{
		Text: "SELECT item FROM trial WHERE command = ? AND signers = ? AND what = 'code'",
		Args: juno.Args(juno.TextValue(text), juno.TextValue(g.options.Sign.Name())),
	})
	if err != nil {
		return "", err
	}
	defer rows.Close()
	if row, found := rows.Next(); found {
		return juno.Code(strings.Clone(row[0].Text)), nil
	}
	return "", rows.Err()
}

// withKey returns the submission's command, or the first one of its batch, as a group with a key.
func (s *submission) withKey(key scopedKey) string {
	return s.parsed.Fields().WithKey(key.String(), s.digest).String()
}

// signKeyed submits a text as a group with the key, so that the ledger decides which attempt is the
// first.
func (g *Gateway) signKeyed(
	w http.ResponseWriter, r *http.Request, key scopedKey, s *submission,
) error {
	text := s.withKey(key)
	if len(text) > juno.CommandTextBytesMax {
		return &problem{
			Status: http.StatusRequestEntityTooLarge,
			Title: fmt.Sprintf("Quoted and with its Idempotency-Key the command has %d bytes, at "+
				"most %d are allowed", len(text), juno.CommandTextBytesMax),
			Hint: `Retry it by a number in "request" instead.`,
		}
	}
	outcomes := make([]juno.Outcome, 1)
	var err error
	if s.batch != nil {
		outcomes, err = g.submitKeyedBatch(r, key, s, text)
	} else {
		outcomes[0], err = g.submitKeyed(r, text)
	}
	if err != nil {
		return err
	}
	o := &outcomes[0]
	if o.Result.Code == journal.CodeKeyReused {
		return g.refuseUsedKey(r, key)
	}
	// If an INSERT … SELECT has no valid rows, the empty command is submitted, which gets
	// CodeSyntax. That may have happened in this attempt (rowsErr), or in the first attempt, whose
	// outcome is now replayed.
	computed := s.digest != "" && s.SQL != ""
	if computed && o.Result.Code == juno.CodeSyntax && (o.Replayed || s.rowsErr != nil) {
		return withoutRows(s, o.Index)
	}
	return g.answerAll(w, r, g.options.Sign.Name(), s, outcomes)
}

// submitKeyed submits a group with a key. Without an error the ledger has read the key.
func (g *Gateway) submitKeyed(r *http.Request, text string) (juno.Outcome, error) {
	o, err := submitText(r.Context(), g.options.Sign, 0, text)
	return o, g.checkKeyWasRead(&o, err)
}

// checkKeyWasRead returns a problem if the submission of a keyed command has failed, or if the
// ledger refused the command before it looked at the key.
func (g *Gateway) checkKeyWasRead(o *juno.Outcome, err error) error {
	const again = "Send it again with the same Idempotency-Key: it is executed once."
	if err != nil {
		return unanswered(err, g.options.Sign.Name(), o.Request, again)
	}
	switch o.Result.Code {
	case juno.CodeBatch, juno.CodeExpired, codeUsed:
		// The ledger did not read the key, under which another attempt may have paid.
		return &problem{
			Status: http.StatusServiceUnavailable, Title: o.Result.Message,
			Code: string(o.Result.Code), Hint: again, after: time.Second,
		}
	}
	return nil
}

// codeUsed refuses a request number that was used before.
const codeUsed juno.Code = "E-USED"

func keyReused(key scopedKey) error {
	return &problem{
		Status: http.StatusUnprocessableEntity,
		Title:  "Idempotency-Key " + clip(key.given) + " came with another text before",
		Hint:   "Each command has a key of its own.",
		Code:   string(journal.CodeKeyReused),
	}
}

// completeReplay adds to a replayed outcome the details of the original log entry: its request
// number, its gas, and its value or message. The outcome is correct without them, so it is left
// unchanged if that entry cannot be read, as on a node that began from a later snapshot.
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
