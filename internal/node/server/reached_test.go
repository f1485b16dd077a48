package server

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/cluster/wire"
)

func TestNodeSaysWhichVotersReachIt(t *testing.T) {
	var log strings.Builder
	r := newReachedBy(journal{slog.New(slog.NewTextHandler(&log, nil))})
	config := &juno.EpochConfig{
		Voters: []juno.Member{{ID: 1, Address: "ann:7101"}, {ID: 2}, {ID: 3}, {ID: 4}, {ID: 5}},
	}
	longAgo := time.Now().Add(-time.Hour)
	links := map[juno.NodeID]wire.PeerStatus{
		2: {FramesIn: 1},
		3: {Connected: true, Since: longAgo},                   // It runs, and cannot connect.
		4: {Since: longAgo},                                    // It is down.
		5: {Connected: true, Since: time.Now().Add(time.Hour)}, // It has just started.
	}
	want := func(events ...string) {
		t.Helper()
		log.Reset()
		r.observe(1, "127.0.1.1:7101", config, links)
		for _, event := range events {
			if !strings.Contains(log.String(), event) {
				t.Errorf("the log lacks %q: %s", event, &log)
			}
		}
		if got := strings.Count(log.String(), "\n"); got != len(events) {
			t.Errorf("the log has %d lines, want %d: %s", got, len(events), &log)
		}
	}
	want("event=reached peer=node2", "event=not_reached peer=node3")
	want()
	links[3] = wire.PeerStatus{Connected: true, FramesIn: 1}
	want("event=reached peer=node3")
}
