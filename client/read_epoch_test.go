package client

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// TestReadAtAChangeOfMembers ends the epoch just before a read, or while the nodes run it.
func TestReadAtAChangeOfMembers(t *testing.T) {
	query := func(how Consistency, at juno.Index) func(*testing.T, *Client) {
		return func(t *testing.T, c *Client) {
			r, err := c.Query(t.Context(), juno.Query{Text: "SELECT 1", At: at}, how)
			if err != nil {
				t.Fatal(err)
			}
			if got := sum(t, r, 1); got != 1 {
				t.Errorf("read %d, want 1", got)
			}
		}
	}
	for name, read := range map[string]func(*testing.T, *Client){
		"quorum": query(Quorum, 0), "local": query(Local, 0), "at an index": query(Quorum, 1),
		"newest": func(t *testing.T, c *Client) {
			if _, err := c.Newest(t.Context()); err != nil {
				t.Error(err)
			}
		},
	} {
		for _, after := range []time.Duration{0, 5 * time.Millisecond} {
			t.Run(name+" "+after.String(), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					w := newWorld(t, 4)
					c := w.open()
					outcomes, err := c.SubmitEach(context.Background(), adds(1), juno.Single, nil)
					wantSums(t, outcomes, err, 1)
					for id := range juno.NodeID(4) {
						w.change(id+1, func(n *fakeNode) { n.slowSQL = 2 * after })
					}
					c.demote(c.links[1]) // it leaves, and node2 gets another key
					c.demote(c.links[2])
					if after == 0 {
						w.reconfigure()
					} else {
						w.wait.Go(func() {
							<-time.After(after)
							w.reconfigure()
						})
					}
					began := time.Now()
					read(t, c)
					if took := time.Since(began); took > hedgeMin {
						t.Errorf("took %v of virtual time, want at most %v", took, hedgeMin)
					}
					wantNoEvidence(t, c)
					<-time.After(2 * after)
				})
			})
		}
	}
}
