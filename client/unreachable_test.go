package client

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// TestLeaderIsUnreachable cuts only the client's link to the leader. Its followers forward.
func TestLeaderIsUnreachable(t *testing.T) {
	for name, reported := range map[string]bool{"reported": true, "never heard": false} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, 4)
				c := w.open(func(cfg *clientConfig) {
					cfg.Dial = func(
						n Node, got func([]byte), changed func(error),
					) (nodeConn, error) {
						if n.ID != 1 {
							return w.dial(n, got, changed)
						}
						conn, err := w.dial(n, func([]byte) {}, changed)
						return mute{conn}, err
					}
				})
				first := hedgeMin + 2*retryTick
				if reported {
					c.links[1].onChange(io.EOF)
					first = retryTick
				}
				for i, most := range []time.Duration{first, retryTick, retryTick} {
					began := time.Now()
					outcomes, err := c.SubmitEach(t.Context(), adds(1), juno.Single, nil)
					if err != nil || outcomes[0].Err != nil {
						t.Fatal(outcomes, err)
					}
					if took := time.Since(began); took > most {
						t.Errorf("write %d took %v, want at most %v", i+1, took, most)
					}
				}
				w.wantAsked(3, 3, 2, 3, 4)
			})
		})
	}
}
