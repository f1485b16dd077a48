package witness

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/text/redact"
	"juno/verify"
)

// Place is a witness's public key and address.
type Place struct {
	Key *verify.NoteKey
	URL string // without /add-checkpoint
}

// Answer is the result of asking one witness.
type Answer struct {
	Witness string
	// Size is the number of entries that the witness has cosigned. It is 0 if Err is set.
	Size juno.Index
	Err  error
	// Forgot is not 0 if the witness has forgotten an earlier cosignature, and is then the number
	// of entries that it had cosigned. That suggests that its disk was rolled back, and its
	// operator should be informed.
	Forgot juno.Index
}

// String describes the result in one line.
func (a *Answer) String() string {
	text := fmt.Sprintf("%s: cosigned entries 1 to %d", juno.Clean(a.Witness), a.Size)
	if a.Err != nil {
		text = fmt.Sprintf("%s: NOT cosigned: %s", juno.Clean(a.Witness), juno.Clean(a.Err.Error()))
	}
	if a.Forgot > 0 {
		text += fmt.Sprintf("; it had cosigned %d and has forgotten that: its disk was "+
			"rolled back; tell its operator", a.Forgot)
	}
	return text
}

// Alarm reports whether the answer needs immediate attention: the witness has seen a fork, or has
// forgotten a cosignature.
func (a *Answer) Alarm() bool { return a.Forgot > 0 || errors.Is(a.Err, ErrForked) }

// ErrForked means that a witness has cosigned another history of this ledger.
var ErrForked = errors.New("the witness has cosigned another history of this ledger: somebody " +
	"else writes with its keys, or this directory was restored from an old copy and went on")

// ErrAhead means that a witness has cosigned more entries than this copy of the ledger has. The
// error of such an Answer also wraps a *ConflictError, which has the size that the witness reports.
var ErrAhead = errors.New("the witness has cosigned more entries of this ledger than are here: " +
	"another node is ahead, or this directory was restored from an old copy")

// aheadError is ErrAhead with the witness's answer to a request to cosign size entries.
type aheadError struct {
	conflict *ConflictError
	size     juno.Index
}

// Error implements error.
func (e *aheadError) Error() string {
	return fmt.Sprintf("%v: %d, and %d", ErrAhead, e.conflict.Size, e.size)
}

// Unwrap returns what the error is to errors.Is and errors.As.
func (e *aheadError) Unwrap() []error { return []error{ErrAhead, e.conflict} }

// askTime is the timeout for one witness.
const askTime = 15 * time.Second

// client sends the requests to witnesses. It follows no redirects, so that a witness cannot direct
// a request to another address.
var client = &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error {
	return http.ErrUseLastResponse
}}

// Ask asks the witnesses to cosign the first size entries of the ledger, which must all be
// committed, and stores their cosignatures. key is the node's key. Only one process may ask at a
// time. The error reports a local failure; the result for each witness is in its Answer.
func (l *Ledger) Ask(
	ctx context.Context, places []Place, key juno.PrivateKey, size juno.Index,
) ([]Answer, error) {
	if err := vfs.MkdirAllSync(l.fsys, l.dir); err != nil {
		return nil, err
	}
	lock, err := l.fsys.Lock(l.dir)
	if err != nil {
		return nil, fmt.Errorf("ask witnesses: %w", err)
	}
	defer lock.Close()
	before, err := l.read()
	if err != nil {
		return nil, err
	}
	q := &question{ledger: l, head: verify.TreeHead{
		Origin: verify.OriginOf(l.ledger), Size: uint64(size),
	}}
	if err := l.withTree(func(t *Tree) (err error) {
		q.head.Root, err = t.Root(size)
		return err
	}); err != nil {
		return nil, fmt.Errorf("ask witnesses: %w", err)
	}
	public, err := KeyOf(l.ledger, key.Public())
	if err != nil {
		return nil, err
	}
	signature := key.Sign([]byte(q.head.String()))
	q.signed = q.head.String() + "\n" + public.SignatureLine(signature[:])

	answers, lines := make([]Answer, len(places)), make([]string, len(places))
	var group sync.WaitGroup
	for i, p := range places {
		group.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, askTime)
			defer cancel()
			answers[i], lines[i] = q.ask(ctx, p, cosignedBy(before, p.Key.Name()))
		})
	}
	group.Wait()
	next := kept{signed: q.signed, size: size, by: make(map[string]bool)}
	// Collect the cosignatures under one checkpoint, and store it if there are any.
	for i, line := range lines {
		if line == "" {
			continue
		}
		// A checkpoint that is too long could not be read again.
		if _, err := verify.OpenCheckpoint([]byte(next.signed + line)); err != nil {
			answers[i].Size, answers[i].Err = 0, fmt.Errorf("too many witnesses: %w", err)
			continue
		}
		next.signed += line
		next.by[places[i].Key.Name()] = true
	}
	if len(next.by) > 0 {
		err = l.keep(next)
	}
	return answers, errors.Join(err, l.save())
}

// cosignedBy returns the most entries that a witness has cosigned, as far as is known.
func cosignedBy(all []kept, name string) (size juno.Index) {
	for _, k := range all {
		if k.by[name] {
			size = max(size, k.size)
		}
	}
	return size
}

// question is a checkpoint that witnesses are asked to cosign.
type question struct {
	ledger *Ledger
	head   verify.TreeHead
	signed string // the text of head, with the node's signature
}

// triesMax bounds the requests to one witness. A request is repeated when the witness reports
// another previous size than the one that the proof began with, unless that size is beyond the
// checkpoint.
const triesMax = 4

// ask asks one witness, and returns its signature line, or "" if it did not cosign. known is the
// number of entries that the witness is known to have cosigned before.
func (q *question) ask(ctx context.Context, p Place, known juno.Index) (a Answer, line string) {
	a.Witness = p.Key.Name()
	size, old := juno.Index(q.head.Size), min(known, juno.Index(q.head.Size))
	for range triesMax {
		var conflict *ConflictError
		line, a.Err = q.post(ctx, p, old)
		if a.Err == nil {
			a.Size = size
			return a, line
		}
		if !errors.As(a.Err, &conflict) {
			return a, ""
		}
		seen := juno.Index(conflict.Size)
		if seen < known { // rule: witness-forgot
			a.Forgot = known
		}
		// A conflict at the size that the proof began with means that the witness has another tree.
		// Otherwise ask again from the size that it reports, unless that is beyond this checkpoint.
		switch {
		case seen == old:
			a.Err = ErrForked
			return a, ""
		case seen > size:
			a.Err = &aheadError{conflict, size}
			return a, ""
		}
		old = seen
	}
	return a, ""
}

// answerBytesMax bounds the answer of a witness, which may sign with several keys.
const answerBytesMax = 32 << 10

// post sends one request, with the proof that the checkpoint continues the first old entries. The
// error is a *ConflictError if the witness last cosigned another number of entries.
func (q *question) post(ctx context.Context, p Place, old juno.Index) (line string, err error) {
	r := request{old: uint64(old), signed: q.signed}
	if err := q.ledger.withTree(func(t *Tree) (err error) {
		r.proof, err = t.Growth(old, juno.Index(q.head.Size))
		return err
	}); err != nil {
		return "", err
	}
	address := strings.TrimSuffix(p.URL, "/") + "/add-checkpoint"
	post, err := http.NewRequestWithContext(ctx, http.MethodPost, address,
		strings.NewReader(r.String()))
	if err != nil {
		return "", redact.Error(err)
	}
	post.Header.Set("Content-Type", "text/plain; charset=utf-8")
	answer, err := client.Do(post)
	if err != nil {
		return "", redact.Error(err)
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(io.LimitReader(answer.Body, answerBytesMax+1))
	if err != nil {
		return "", err
	}
	if len(body) > answerBytesMax {
		return "", fmt.Errorf("an answer of more than %d bytes", answerBytesMax)
	}
	if answer.StatusCode != http.StatusOK && answer.StatusCode != http.StatusConflict {
		body = []byte(redact.Text(string(body), p.URL)) // it may quote the request
	}
	return q.read(p.Key, answer.StatusCode, string(body))
}

// read interprets the HTTP response of a witness. It returns the witness's verified signature line,
// or the error that the status stands for.
func (q *question) read(key *verify.NoteKey, status int, body string) (string, error) {
	switch status {
	case http.StatusOK:
		c, err := verify.OpenCheckpoint([]byte(q.signed+body), key)
		if err == nil && len(c.By) == 0 { // rule: witness-other
			err = fmt.Errorf("it signed with another key than %s", key)
		}
		if err != nil {
			return "", err
		}
		return c.Lines[0], nil
	case http.StatusConflict:
		size, err := verify.ParseTreeSize(strings.TrimSuffix(body, "\n"))
		if err != nil {
			return "", fmt.Errorf("status 409: %w", err)
		}
		return "", &ConflictError{Size: size}
	case http.StatusUnprocessableEntity:
		// The witness has refused the proof, or has cosigned another root for the same size.
		return "", ErrForked
	case http.StatusNotFound, http.StatusForbidden:
		return "", fmt.Errorf("it does not know this ledger, or this node's key: tell its "+
			"operator the key that juno witness key shows (status %d)", status)
	}
	return "", fmt.Errorf("status %d: %s", status, juno.Clean(strings.TrimSpace(body)))
}
