package serve

import (
	"context"
	"errors"
	"sync"

	"juno"
	"juno/gateway"
	"juno/internal/command/calltag"
	"juno/internal/serve/backend"
	"juno/postgres"
)

// A client library and the server may sign with the same key, and so share its request numbers. The
// library counts its numbers up until it meets one that is taken. It verifies the receipt of that
// command, and then continues above all used numbers. The libraries of release 0.3.0 cannot verify
// the receipt of an atomic batch, and no request distinguishes them from later libraries. So the
// server puts a marker, a command without effect, between the library's numbers and the numbers of
// its own batches.
//
// A library also skips ahead once it is 2,048 numbers behind, which is half of the window of
// numbers that the ledger accepts. Forcing such a skip would need no marker, but two of them would
// make the numbers of all commands in flight too old.
const (
	markerText = `(list "request number marker")`
	// markerAhead is how many commands a library sends before it meets the marker, and thus before
	// another is needed.
	markerAhead = 256
	// markerGap is how many numbers after the marker stay free, for the other threads of a library
	// while one verifies the receipt.
	markerGap = 128
	// stuckAfter is how often a library must have sent the same command under a taken number before
	// it counts as unable to verify the conflict. By default a library gives up after eight
	// attempts.
	stuckAfter = 4
	// conflictsKept bounds the commands in sharedKey.conflicts. A full map is emptied.
	conflictsKept = 4096
)

// sharedKey keeps the request numbers of client libraries apart from the numbers of the server's
// atomic batches.
type sharedKey struct {
	client string // the client of --sign-as, or empty

	marking sync.Mutex     // held while a marker is sent, so that no batch overtakes it
	marker  juno.RequestID // the number of the newest marker, or 0; guarded by marking

	mu sync.Mutex
	// relayed is the highest number that a library of that client has chosen automatically and used
	// for a single command through this book.
	relayed juno.RequestID
	// conflicts counts, by a command's signature, how often it has found its number taken.
	conflicts map[juno.Signature]int
}

// relay submits a payload that a client has signed. The atomic batches of other programs have no
// marker before them. A library that is stuck at such a batch gets juno.ErrTooOld, which needs no
// proof: it then signs again if the command has a reference.
func (k *sharedKey) relay(
	ctx context.Context, ledger gateway.Ledger, client string, payload []byte,
) (juno.Outcome, error) {
	o, err := ledger.Submit(ctx, payload)
	c, notCommand := juno.ParseCommand(payload)
	// Only a single command whose number a library has chosen automatically matters here. The field
	// Expires says that (see package calltag).
	if notCommand != nil || !calltag.IsAutomatic(uint64(c.Expires)) {
		return o, err
	}
	switch failed := errors.Join(err, o.Err); {
	case failed == nil && client == k.client:
		k.mu.Lock()
		k.relayed = max(k.relayed, c.Request)
		k.mu.Unlock()
	case errors.Is(failed, juno.ErrReused) && k.countConflict(c.Signature) >= stuckAfter &&
		inAtomicBatch(ctx, ledger, client, c.Request):
		return juno.Outcome{}, juno.ErrTooOld
	}
	return o, err
}

// countConflict records that a command has found its number taken, and returns how often it has.
func (k *sharedKey) countConflict(command juno.Signature) int {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.conflicts == nil || len(k.conflicts) >= conflictsKept {
		k.conflicts = map[juno.Signature]int{}
	}
	k.conflicts[command]++
	return k.conflicts[command]
}

// inAtomicBatch reports whether a request is known to be a command of an atomic batch.
func inAtomicBatch(
	ctx context.Context, ledger gateway.Ledger, client string, request juno.RequestID,
) bool {
	index, err := backend.OneInteger(ctx, ledger, juno.Query{
		Text: "SELECT log_index FROM commands WHERE client = ? AND request_id = ?",
		Args: juno.Args(juno.TextValue(client), juno.IntegerValue(int64(request))),
	})
	if err != nil || index == 0 {
		return false
	}
	text, err := ledger.Receipt(ctx, juno.Index(index))
	if err != nil {
		return false
	}
	r, err := juno.ParseReceipt(text)
	return err == nil && r.Batch != nil && r.Batch.Head.Atomic
}

// mark sends a marker, unless no library has passed the previous one. It returns no error, because
// the batch that follows is valid without a marker. A failure that also affects the batch is
// reported by the batch.
func (k *sharedKey) mark(ctx context.Context, signer postgres.Signer) {
	k.marking.Lock()
	defer k.marking.Unlock()
	k.mu.Lock()
	relayed := k.relayed
	k.mu.Unlock()
	if relayed <= k.marker {
		return
	}
	number := relayed + markerAhead
	outcomes, err := signer.SubmitAt(ctx, number, []string{markerText}, juno.Single, nil)
	// Another command under that number serves as well.
	if err == nil && (outcomes[0].Err == nil || errors.Is(outcomes[0].Err, juno.ErrReused)) {
		k.marker = number
		_, _ = signer.Reserve(ctx, markerGap)
	}
}

// markingSigner sends a marker before an atomic batch that needs one. It does so only in Submit,
// because the caller of SubmitAt has chosen the numbers already.
type markingSigner struct {
	postgres.Signer
	shared *sharedKey
}

// Submit implements postgres.Signer.
func (s markingSigner) Submit(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if mode == juno.Atomic {
		s.shared.mark(ctx, s.Signer)
	}
	return s.Signer.Submit(ctx, texts, mode, progress)
}
