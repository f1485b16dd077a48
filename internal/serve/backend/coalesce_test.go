package backend

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/write/submit"
)

// heldSigner numbers and signs as clients do. Each call then waits for the test.
type heldSigner struct {
	Signer
	unnumbered chan struct{} // if not nil, calls wait for it before they take numbers

	mu    sync.Mutex
	next  juno.RequestID
	calls []*heldCall
}

type heldCall struct {
	texts    []string
	mode     juno.Mode
	outcomes []juno.Outcome // successes; the test may change them before it releases the call
	release  chan struct{}
}

func (s *heldSigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, _ juno.Progress,
) ([]juno.Outcome, error) {
	commands, err := submit.Commands(texts)
	if err != nil {
		return nil, err
	}
	if s.unnumbered != nil {
		<-s.unnumbered
	}
	k := &heldCall{texts: texts, mode: mode, release: make(chan struct{})}
	_, err = submit.Each(ctx, &submit.Submission{Commands: commands, Mode: mode, BatchMax: 1024},
		func(_ juno.RequestID, n int) (juno.RequestID, juno.PrivateKey, error) {
			s.mu.Lock()
			defer s.mu.Unlock()
			for _, text := range texts {
				s.next++
				k.outcomes = append(k.outcomes, juno.Outcome{
					Request: s.next, Index: juno.Index(s.next), Result: juno.Result{Value: text},
				})
			}
			return k.outcomes[0].Request, juno.NewPrivateKey([32]byte{1}), nil
		}, func(submit.Unit) bool { return true }, func(int, []bool) {})
	if err == nil {
		s.mu.Lock()
		s.calls = append(s.calls, k)
		s.mu.Unlock()
		select {
		case <-k.release:
			return k.outcomes, nil
		case <-ctx.Done():
			err = juno.ErrUnknown
		}
	}
	return slices.Repeat([]juno.Outcome{{Err: err}}, len(texts)), nil
}

func (s *heldSigner) SubmitEachAt(
	ctx context.Context, _ juno.RequestID, texts []string, mode juno.Mode, _ juno.Progress,
) ([]juno.Outcome, error) {
	return s.SubmitEach(ctx, texts, mode, nil)
}

// sent returns the calls so far, once everything waits.
func (s *heldSigner) sent(t *testing.T, want int) []*heldCall {
	t.Helper()
	synctest.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.calls) != want {
		t.Fatalf("%d calls were sent, want %d", len(s.calls), want)
	}
	return s.calls
}

// start submits a text in the background.
func start(ctx context.Context, s Signer, text string) <-chan juno.Outcome {
	got := make(chan juno.Outcome, 1)
	go func() {
		outcomes, err := s.SubmitEach(ctx, []string{text}, juno.Single, nil)
		if err != nil {
			outcomes = []juno.Outcome{{Err: err}}
		}
		got <- outcomes[0]
	}()
	synctest.Wait()
	return got
}

func payment(n int) string { return fmt.Sprintf("transfer(a->b, %d USD)", n) }

// busy returns a coalescer whose further writes wait, until the test ends one of its lone writes.
func busy(t *testing.T) (Signer, *heldSigner) {
	held := &heldSigner{}
	c := Coalesce(held)
	for i := range flightsMax {
		start(t.Context(), c, payment(0))
		if k := held.sent(t, i+1)[i]; k.mode != juno.Single {
			t.Errorf("a lone write is sent in mode %v", k.mode)
		}
	}
	return c, held
}

func TestCoalesceKeepsCallersApart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, held := busy(t)
		early, cancelEarly := context.WithCancel(t.Context())
		late, cancelLate := context.WithCancel(t.Context())
		queued, flying := start(early, c, payment(1)), start(late, c, payment(2))
		good := start(t.Context(), c, payment(3))
		collided, over := start(t.Context(), c, payment(4)), start(t.Context(), c, payment(5))
		if o := <-start(t.Context(), c, "\xff"); o.Err == nil {
			t.Errorf("a bad text: %+v", o)
		}
		cancelEarly()
		if o := <-queued; !errors.Is(o.Err, context.Canceled) || errors.Is(o.Err, juno.ErrUnknown) {
			t.Errorf("canceled in the queue: %+v", o)
		}
		close(held.sent(t, flightsMax)[0].release)
		b := held.sent(t, flightsMax+1)[flightsMax]
		if want := []string{payment(2), payment(3), payment(4), payment(5)}; b.mode != juno.Batch ||
			!slices.Equal(b.texts, want) {
			t.Fatalf("sent %q in mode %v, want a batch of %q", b.texts, b.mode, want)
		}
		cancelLate()
		o := <-flying
		if !errors.Is(o.Err, juno.ErrUnknown) || o.Request != b.outcomes[0].Request {
			t.Errorf("canceled in flight: %+v", o)
		}
		go func() { _, _ = c.SubmitEachAt(t.Context(), o.Request, b.texts[:1], juno.Single, nil) }()
		held.sent(t, flightsMax+1) // the retry does not overtake the batch
		b.outcomes[0].Err, b.outcomes[2].Err = juno.ErrReused, juno.ErrReused
		b.outcomes[3].Result.Code = juno.CodeBatch
		close(b.release)
		for _, k := range held.sent(t, flightsMax+4)[flightsMax+1:] { // the retry, 4 and 5
			close(k.release)
		}
		for i, got := range []<-chan juno.Outcome{good, collided, over} {
			if o := <-got; o.Err != nil || o.Result.Code != "" || o.Result.Value != payment(i+3) {
				t.Errorf("payment %d: %+v", i+3, o)
			}
		}
	})
}

// A caller that was told "not sent" is not sent, though its batch was about to be numbered.
func TestCoalesceCancelBeforeNumbers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, held := busy(t)
		held.unnumbered = make(chan struct{})
		ctx, cancel := context.WithCancel(t.Context())
		gone, stays := start(ctx, c, payment(1)), start(t.Context(), c, payment(2))
		<-time.After(coalesceWait) // the longest wait
		synctest.Wait()
		cancel()
		if o := <-gone; o.Err == nil || errors.Is(o.Err, juno.ErrUnknown) {
			t.Errorf("canceled: %+v", o)
		}
		close(held.unnumbered)
		k := held.sent(t, flightsMax+1)[flightsMax]
		close(k.release)
		if o := <-stays; len(k.texts) != 1 || o.Result.Value != payment(2) {
			t.Errorf("sent %q; the other caller got %+v", k.texts, o)
		}
	})
}

func TestCoalesceBoundsCost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, held := busy(t)
		start(t.Context(), c, `(transfer! "a" "b" "USD" 1)`)
		start(t.Context(), c, payment(1)+strings.Repeat(" ", 60<<10))
		held.sent(t, flightsMax+2) // both go alone, at once
		worst, _ := coalescible([]string{payment(1)}, juno.Single)
		most := coalesceCostMax / worst
		for range most {
			start(t.Context(), c, payment(1))
		}
		held.sent(t, flightsMax+2)
		start(t.Context(), c, payment(1))
		if k := held.sent(t, flightsMax+3)[flightsMax+2]; len(k.texts) != most {
			t.Errorf("a full batch has %d commands, want %d", len(k.texts), most)
		}
	})
}

// On a real ledger, each caller of a batch gets its own result, and can retry by its number.
func TestCoalesceOnLedger(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "books")
	if _, err := datadir.Create(dir, datadir.Options{Open: true}); err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(dir, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	signer, err := NewLocal(ledger).Signer("operator")
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{"CreateAccount a", "AdjustAccount nobody 1%1", "CreateAccount b"}
	c := &coalescer{Signer: signer, wait: time.Hour, flights: flightsMax}
	var b *batch
	for _, text := range texts {
		b = c.join(&write{ctx: t.Context(), text: text}, 1)
	}
	c.landed(nil)
	<-b.done
	for i, w := range b.writes {
		o := w.outcome
		if ok := o.Result.Status == juno.StatusOK; w.err != nil || o.Err != nil || ok != (i != 1) ||
			o.Request != w.request {
			t.Errorf("%s as request %d: %+v, %v", w.text, w.request, o, w.err)
		}
		again, err := c.SubmitEachAt(t.Context(), w.request, texts[i:i+1], juno.Single, nil)
		if err != nil || !again[0].Replayed || again[0].Index != o.Index {
			t.Errorf("%s again: %+v, %v", w.text, again, err)
		}
	}
}
