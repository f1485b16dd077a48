package witness

import (
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
	"juno/verify"
)

// Witness.Add refuses a request with one of these errors, or with a ConflictError. Any other error,
// such as ErrHead, is a failure of the witness.
var (
	// ErrRequest means that the request is malformed, that its old size exceeds its checkpoint's
	// size, or that its checkpoint would be too long with the witness's signature.
	ErrRequest = errors.New("bad request")
	// ErrLog means that the witness does not know the log.
	ErrLog = errors.New("unknown log")
	// ErrSigner means that the checkpoint is not signed by a key that the witness knows for the
	// log, or has an invalid signature under such a key.
	ErrSigner = errors.New("not signed with a known key of the log")
	// ErrProof means that the request fails to prove that the tree continues the one that was
	// cosigned last.
	ErrProof = errors.New("not the history that was cosigned before")
)

// ConflictError reports the size of the tree that the witness cosigned last for a log. The proof in
// a request must begin at that size.
type ConflictError struct {
	Size uint64
	// Err is ErrTwoHistories where another tree of that very size was cosigned.
	Err error
}

// Error implements error.
func (e *ConflictError) Error() string {
	if e.Err != nil {
		return e.Err.Error()
	}
	return fmt.Sprintf("the head that was cosigned last has %d entries", e.Size)
}

// Unwrap returns what the conflict is about.
func (e *ConflictError) Unwrap() error { return e.Err }

// request is what a log asks for: to cosign a checkpoint that continues an older one.
type request struct {
	old    uint64
	proof  []juno.Hash
	signed string // checkpoint
}

// proofMax is the most hashes in the consistency proof of a request, as tlog-witness specifies.
const proofMax = 63

// String returns the body of an add-checkpoint request.
func (r *request) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "old %d\n", r.old)
	for i := range r.proof {
		b.WriteString(base64.StdEncoding.EncodeToString(r.proof[i][:]) + "\n")
	}
	return b.String() + "\n" + r.signed
}

func parseRequest(body string) (r request, err error) {
	head, signed, ok := strings.Cut(body, "\n\n")
	lines := strings.Split(head, "\n")
	size, isOld := strings.CutPrefix(lines[0], "old ")
	if !ok || !isOld || len(lines) > 1+proofMax {
		return r, fmt.Errorf("%w: want a line \"old SIZE\", at most %d hashes, an empty line and "+
			"a checkpoint", ErrRequest, proofMax)
	}
	r.signed = signed
	if r.old, err = verify.ParseTreeSize(size); err != nil {
		return r, fmt.Errorf("%w: %w", ErrRequest, err)
	}
	for _, line := range lines[1:] {
		h, err := verify.ParseTreeHash(line)
		if err != nil {
			return r, fmt.Errorf("%w: %w", ErrRequest, err)
		}
		r.proof = append(r.proof, h)
	}
	return r, nil
}

// Add cosigns a checkpoint that continues the one that was cosigned last. body is the body of an
// add-checkpoint request. Add returns the signature line, which is durable by then. It also returns
// the checkpoint, and may do so even with an error.
func (w *Witness) Add(body string) (line string, c *verify.Checkpoint, err error) {
	r, err := parseRequest(body)
	if err != nil {
		return "", nil, err
	}
	if c, err = w.open(r.signed); err != nil {
		return "", c, err
	}
	if r.old > c.Size { // rule: witness-shrink
		return "", c, fmt.Errorf("%w: %d entries do not grow to %d", ErrRequest, r.old, c.Size)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.failed != nil { // rule: witness-failed
		return "", c, w.failed
	}
	if err := w.continues(&r, c); err != nil {
		return "", c, err
	}
	if line, err = w.cosign(c.Text); err != nil {
		return "", c, err
	}
	signed := c.Text + "\n" + strings.Join(c.Lines, "") + line
	// With one more signature the checkpoint may be too long to be parsed. Storing it would then
	// block this log for ever.
	if _, err := verify.OpenCheckpoint([]byte(signed), w.name); err != nil { // rule: witness-long
		return "", c, fmt.Errorf("%w: with this witness's signature: %w", ErrRequest, err)
	}
	err = vfs.WriteFile(w.fsys, w.headPath(originHash(c.Origin)), []byte(signed))
	if err != nil {
		w.failed = fmt.Errorf("the witness cannot keep what it cosigns, and stops: %w", err)
		close(w.done)
		return "", c, w.failed
	}
	return line, c, nil
}

// continues returns an error unless the request proves that c continues the checkpoint that was
// cosigned last.
func (w *Witness) continues(r *request, c *verify.Checkpoint) error {
	_, last, err := w.head(originHash(c.Origin))
	if err != nil {
		return err
	}
	if r.old != last.Size { // rule: witness-old
		return &ConflictError{Size: last.Size}
	}
	err = CheckGrowth(r.proof, last.Size, last.Root, c.Size, c.Root)
	if errors.Is(err, ErrTwoHistories) {
		return &ConflictError{Size: last.Size, Err: err}
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrProof, err)
	}
	return nil
}

// Done is closed when the witness has stopped because it could not store a head. Failed says why.
// Close does not close it.
func (w *Witness) Done() <-chan struct{} { return w.done }

// Failed returns why the witness cosigns no more: it was closed, or could not store a head. It
// returns nil while the witness works.
func (w *Witness) Failed() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.failed
}

// open parses a checkpoint, and verifies that a log that the witness knows has signed it.
func (w *Witness) open(signed string) (*verify.Checkpoint, error) {
	// Parse the checkpoint without keys first, because its origin decides which keys may sign it.
	c, err := verify.OpenCheckpoint([]byte(signed))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrRequest, err)
	}
	keys, err := w.keysOf(c.Origin)
	if err != nil {
		return nil, err
	}
	if len(keys) == 0 { // rule: witness-log
		return c, ErrLog
	}
	known, err := verify.OpenCheckpoint([]byte(signed), keys...)
	if err != nil {
		return c, fmt.Errorf("%w: %w", ErrSigner, err)
	}
	if len(known.By) == 0 { // rule: witness-signer
		return c, ErrSigner
	}
	return known, nil
}

// cosign returns the line with the witness's signature over a checkpoint.
func (w *Witness) cosign(text string) (string, error) {
	at := uint64(w.now()) / 1000
	message, err := w.name.Cosigned(text, at)
	if err != nil {
		return "", err
	}
	signature, err := w.sign(message)
	return w.name.SignatureLine(append(binary.BigEndian.AppendUint64(nil, at), signature...)), err
}
