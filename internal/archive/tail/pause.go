package tail

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"juno"
)

// A busy primary creates the next name as soon as it has the previous one, so a claim from a slower
// machine loses every race. An operator's promotion therefore asks the primary for a pause.

const (
	// requestBytesMax is more than the length of an object without entries.
	requestBytesMax = 1 << 10
)

func requestName(session Session, number uint64) string {
	return fmt.Sprintf("pause-%s-%d", session, number)
}

// askForPause stores the next request to the session of an object. voter is the only voter there.
func (m *Member) askForPause(ctx context.Context, last *Object, voter juno.Member) error {
	for number := uint64(1); ; number++ {
		request := &Object{Kind: KindPause, Number: number, Session: last.Session}
		encoded, err := m.seal(request, voter)
		if err == nil {
			err = m.Folder.CreateOnce(ctx, requestName(last.Session, number), encoded)
		}
		if !errors.Is(err, fs.ErrExist) {
			return err
		}
	}
}

// isAskedToPause reads the session's next request, and reports whether that exists and is valid.
// Only Keep calls it.
func (w *Writer) isAskedToPause(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, slowAfter)
	defer cancel()
	number := w.requests + 1
	encoded, err := w.m.Folder.Read(ctx, requestName(w.session, number), requestBytesMax)
	if err != nil && !isTooLong(err) {
		return false
	}
	// A forged request is passed over, because the next real one takes the name after it.
	w.requests = number
	o, err := parseObject(encoded)
	if err != nil || o.Kind != KindPause || o.Session != w.session || o.Number != number {
		return false
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	return o.isSignedBy(w.voter.Public, w.m.Ledger)
}

// pause uploads nothing for pauseFor. It returns ErrTaken as soon as the claim is there.
func (w *Writer) pause(ctx context.Context) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, pauseFor)
	defer cancel()
	for sleep(ctx, pausePoll) {
		// Any other error, and a forged object, are left to the next upload.
		o, err := w.m.read(ctx, w.number.Load()+1)
		if err == nil && o.isSignedBy(w.voter.Public, w.m.Ledger) {
			w.failure = w.m.taken(o.Number)
			break
		}
	}
	return w.failure
}
