package client

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/test/testenv"
)

// longAdds returns commands that span more than the window, and take more than a frame.
func longAdds() []string {
	texts := adds(windowRequests + 1000)
	for i := range texts {
		texts[i] = "add " + strings.Repeat("0", 900) + "1"
	}
	return texts
}

// tap makes a client tell out of every frame that it sends, and receive only what in lets pass.
func tap(out func(Node, []byte), in func(rpc.Header, rpc.Response) bool) func(*clientConfig) {
	return func(cfg *clientConfig) {
		dial := cfg.Dial
		cfg.Dial = func(n Node, receive func([]byte), changed func(error)) (nodeConn, error) {
			conn, err := dial(n, func(frame []byte) {
				if h, r, _ := rpc.ParseResponse(frame); in == nil || in(h, r) {
					receive(frame)
				}
			}, changed)
			return tapped{conn, func(frame []byte) { out(n, frame) }}, err
		}
	}
}

type tapped struct {
	nodeConn
	out func([]byte)
}

func (c tapped) Send(frame []byte) bool {
	c.out(frame)
	return len(frame) <= rpc.FrameBytesMax && c.nodeConn.Send(frame)
}

func TestALargeBatchIsSentOnceOverASlowLink(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.change(1, func(n *fakeNode) { n.delay = 3 * time.Second })
		w.commit = 20 * time.Second
		var sent atomic.Int64
		c := w.open(tap(func(_ Node, frame []byte) { sent.Add(int64(len(frame))) }, nil))
		// A leader that has never answered counts as down, so its first answer must have arrived.
		if err := c.await(t.Context(), func() bool { return c.links[1].info != nil }); err != nil {
			t.Fatal(err)
		}
		texts := longAdds()
		outcomes, err := c.SubmitEach(t.Context(), texts, juno.Atomic, nil)
		wantSums(t, outcomes, err, len(texts))
		if most := int64(len(texts) * len(texts[0]) * 11 / 10); sent.Load() > most {
			t.Errorf("%d bytes were sent, want at most %d", sent.Load(), most)
		}
	})
}

func TestALargeBatchGoesToAllIfTheLeaderDropsIt(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		w.change(1, func(n *fakeNode) { n.drops = 1 })
		texts := longAdds()
		outcomes, err := c.SubmitEach(t.Context(), texts, juno.Atomic, nil)
		wantSums(t, outcomes, err, len(texts))
		w.wantAsked(1, 1, 1, 2, 3, 4)
	})
}

// firstSheet drops the answers to a batch after the first sheet, except those that were asked for
// if so.
func firstSheet(asked bool) func(rpc.Header, rpc.Response) bool {
	return func(h rpc.Header, r rpc.Response) bool {
		a, ok := r.(*rpc.Answers)
		return !ok || len(a.Sheet.Items[0].Result.Value) <= 1 || asked && h.Number != 0
	}
}

func TestLostResultsOfALargeBatchAreAskedFor(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		texts := longAdds()
		c := w.open(tap(func(Node, []byte) {}, firstSheet(true)))
		outcomes, err := c.SubmitEach(t.Context(), texts, juno.Atomic, nil)
		wantSums(t, outcomes, err, len(texts))
		w.wantAsked(0, 0, 2, 3, 4)
	})
}

func TestOutcomesOfAnAtomicBatchAreAllKnownOrAllUnknown(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		c := newWorld(t, 4).open(tap(func(Node, []byte) {}, firstSheet(false)))
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		outcomes, err := c.SubmitEach(ctx, longAdds(), juno.Atomic, nil)
		if err != nil {
			t.Fatal(err)
		}
		for i, o := range outcomes {
			if !errors.Is(o.Err, juno.ErrUnknown) || o.Request == 0 {
				t.Fatalf("command %d: %+v, want an unknown outcome with its number", i, o)
			}
		}
	})
}

func TestALongBatchTakesItsTurnAmongOtherCalls(t *testing.T) {
	testenv.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		var stop atomic.Bool
		var others sync.WaitGroup
		for i := range 8 {
			others.Go(func() {
				<-time.After(time.Duration(i) * 300 * time.Microsecond)
				for !stop.Load() {
					outcomes, err := c.SubmitEach(t.Context(), []string{"get"}, juno.Single, nil)
					if err != nil || outcomes[0].Err != nil {
						t.Errorf("another call: %v, %+v", err, outcomes)
						return
					}
				}
			})
		}
		<-time.After(20 * time.Millisecond)
		texts := longAdds()
		outcomes, err := c.SubmitEach(t.Context(), texts, juno.Atomic, nil)
		<-time.After(20 * time.Millisecond)
		stop.Store(true)
		others.Wait()
		wantSums(t, outcomes, err, len(texts))
		highest := juno.RequestID(0)
		for _, e := range w.entries {
			ask, _ := juno.AskOf(&e)
			if highest = max(highest, ask.Request); highest-ask.Request >= windowRequests {
				t.Fatalf("entry %d: request %d after %d", e.Index, ask.Request, highest)
			}
		}
	})
}

func TestALongCallGoesInParts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newWorld(t, 4).open(tap(func(Node, []byte) {}, nil))
		long := &rpc.Query{Text: strings.Repeat(" ", rpc.FrameBytesMax)}
		_, err := c.ask(t.Context(), c.all()[0], long)
		if !errors.Is(err, rpc.ErrMalformed) || !strings.Contains(err.Error(), "4194304") {
			t.Errorf("error %v, want the node's verdict on the text", err)
		}
	})
}
