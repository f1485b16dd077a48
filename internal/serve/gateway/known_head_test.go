package gateway

import (
	"testing"

	"juno"
)

// laggingHead is a cluster right after a write: entry 2 is known only to whoever waits for it.
type laggingHead struct{ Cluster }

func (laggingHead) Head() juno.Head      { return juno.Head{Pos: juno.Pos{Index: 2}} }
func (laggingHead) KnownHead() juno.Head { return juno.Head{Pos: juno.Pos{Index: 1}} }

func TestWritesDoNotWaitForTheHead(t *testing.T) {
	g := &Gateway{ledger: laggingHead{}}
	for pattern, want := range map[string]juno.Index{
		"POST /v1/commands": 1, "GET /livez": 1, "POST /v1/query": 1,
		"GET /v1/head": 2, "GET /v1/entries": 2,
	} {
		var got juno.Index
		for _, r := range g.routes() {
			if r.pattern == pattern {
				got = g.headFor(&r).Index
			}
		}
		if got != want {
			t.Errorf("%s names entry %d, want %d", pattern, got, want)
		}
	}
}
