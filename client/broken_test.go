package client

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"

	"juno/cluster/rpc"
)

// mute takes frames and never answers.
type mute struct{ nodeConn }

func (mute) Send([]byte) bool { return true }

// A node that is killed forgets its queries, so they must not be waited for.
func TestReadEndsWithItsConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &Client{
			stop: context.Background(), calls: make(map[uint64]*call), changed: make(chan struct{}),
		}
		l, q := &link{client: c, conn: mute{}}, rpc.Query{Text: "SELECT 1"}
		l.onChange(nil)
		answer := make(chan said)
		go func() { answer <- c.gather(t.Context(), l, q) }()
		synctest.Wait()
		l.onChange(io.EOF)
		if a := <-answer; !errors.Is(a.err, ErrNoQuorum) {
			t.Errorf("a query in flight: %v", a.err)
		}
		if a := c.gatherAgain(t.Context(), l, q); !errors.Is(a.err, io.EOF) {
			t.Errorf("the rows of a node that is down: %v", a.err)
		}
	})
}
