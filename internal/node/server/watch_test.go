package server

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/cluster/wire"
)

// eventsOf returns the events that were written as JSON, each with the fields that are named.
func eventsOf(t *testing.T, written []byte, fields ...string) []string {
	t.Helper()
	var all []string
	for line := range bytes.Lines(written) {
		m := make(map[string]any)
		if err := json.Unmarshal(line, &m); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		text, ok := m["event"].(string)
		if !ok || m["time"] == nil || m["level"] == nil || m["msg"] == nil {
			t.Errorf("%s: want time, level, msg and event", line)
		}
		for _, f := range fields {
			if s, ok := m[f].(string); ok {
				text += " " + s
			}
		}
		all = append(all, text)
	}
	return all
}

// TestWatcher shows a watcher one state of a node after the other, and wants each change told once.
func TestWatcher(t *testing.T) {
	var out bytes.Buffer
	w := &watcher{
		journal: journal{slog.New(slog.NewJSONHandler(&out, nil))},
	}
	start := time.UnixMilli(1_000_000)
	now, wall, free := start, start.UnixMilli(), int64(2*juno.DiskLowBytes)
	s := cluster.Status{}
	s.Config = &juno.EpochConfig{}
	pass := func(d time.Duration) {
		now, wall = now.Add(d), wall+d.Milliseconds()
		w.look(now, wall, &s, free)
	}
	for _, c := range []struct {
		change func()
		want   string // of events, with commas
	}{
		{func() {}, ""},
		{func() { s.Term, s.Leader, s.TermKnown = 5, 2, true }, "leader"},
		{func() { s.Reachable = true }, "quorum_reached"},
		{func() { s.Reachable = false }, ""},
		{func() { s.Committed.Index++; pass(quorumLostAfter) }, ""}, // it catches up
		{func() { s.Fetched++; pass(quorumLostAfter) }, ""},
		{func() { pass(quorumLostAfter) }, "quorum_lost"},
		{func() { s.Reachable = true }, "quorum_reached"},
		{func() { s.Observing = true }, "not_voting"},
		{func() { s.Forgotten = true }, "not_voting"},
		{func() { s.Halted = true }, "halted"},
		{func() { s.Halted = false }, "resumed"},
		{func() { s.Evidence++ }, "evidence"},
		{func() { s.Quarantine = "a quorum contradicts it" }, "quarantine"},
		{func() { s.Role = consensus.Leader }, "leader"},
		{func() { s.Alarms = []cluster.AlarmStatus{{Text: "a"}, {Text: "b"}} }, "alarm,alarm"},
		{func() { s.Alarms = append(s.Alarms[1:], cluster.AlarmStatus{Text: "c"}) }, "alarm"},
		{func() { s.Fetching = 700 }, "transfer_begun"},
		{func() { pass(progressEvery) }, "transfer_progress"},
		{func() { s.Fetching = 0 }, "transfer_failed"},
		{func() { s.Fetching = 700 }, "transfer_begun"},
		{func() { s.Fetching = 800 }, "transfer_begun"},
		{func() { s.Fetching, s.Committed.Index = 0, 800 }, "transfer_done"},
		{func() { s.DiskWait = diskSlowAfter }, ""},
		{func() { s.DiskWait++ }, "disk_slow"},
		{func() { s.DiskWait = 0 }, "disk_answers"},
		{func() { free = juno.DiskLowBytes - 1 }, "disk_low"},
		{func() { free = juno.DiskLowBytes }, ""}, // it is not told again and again at the limit
		{func() { free = 2 * juno.DiskLowBytes }, "disk_enough"},
		{func() { w.lookAtInodes(true) }, "disk_low"},
		{func() { w.lookAtInodes(true) }, ""},
		{func() { w.lookAtInodes(false) }, "disk_enough"},
		{func() { wall += 1001 }, "clock"},
		{func() { wall -= 1000 }, ""},
		{func() { s.Committed.Index = catchupBegins + 1 }, "catchup_begun"},
		{func() { pass(progressEvery) }, "catchup_progress"},
		{func() { s.Applied.Index = s.Committed.Index }, "catchup_done"},
	} {
		out.Reset()
		c.change()
		for range 2 { // the second time nothing is new
			if newsOf(&s) != w.before {
				w.changed(now, &s)
			}
			pass(lookEvery)
		}
		got := strings.Join(eventsOf(t, out.Bytes()), ",")
		if got != c.want {
			t.Errorf("got %q, want %q:\n%s", got, c.want, &out)
		}
	}
}

// Of the members that do not listen when a node starts, only those that stay away are reported.
func TestLinksAtTheStart(t *testing.T) {
	var out bytes.Buffer
	l := links{journal: journal{slog.New(slog.NewJSONHandler(&out, nil))}, starting: true}
	l.changed(wire.PeerStatus{Peer: wire.Peer{ID: 2}, Problem: wire.ErrUnreachable})
	l.changed(wire.PeerStatus{Peer: wire.Peer{ID: 3}, Problem: wire.ErrUnreachable})
	l.changed(wire.PeerStatus{Peer: wire.Peer{ID: 2}, Connected: true})
	l.endStart()
	want := []string{"connected node2", "unreachable node3"}
	if got := eventsOf(t, out.Bytes(), "peer"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestLinks wants a connection's fate told, and an unreachable member not with every attempt.
func TestLinks(t *testing.T) {
	var out bytes.Buffer
	l := links{journal: journal{slog.New(slog.NewJSONHandler(&out, nil))}}
	refused := errors.New("refused\x1b[2J")
	for _, p := range []wire.PeerStatus{
		{Problem: wire.ErrConnecting},
		{Problem: refused},
		{Problem: refused},
		{Connected: true},
		{Connected: true},
		{Problem: wire.ErrClosed},
		{Problem: refused},
		{Problem: refused},
		{Connected: true},
	} {
		p.ID = 2
		l.changed(p)
	}
	want := []string{
		"unreachable node2", "connected node2", "disconnected node2", "reconnected node2",
	}
	if got := eventsOf(t, out.Bytes(), "peer"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if strings.Contains(out.String(), "u001b") {
		t.Errorf("a control character of another node: %s", &out)
	}
}

// A connection that breaks all the time, as where two processes use one key, has few lines a
// minute, and they say how many changes have none.
func TestFlappingLink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		l := links{journal: journal{slog.New(slog.NewJSONHandler(&out, nil))}}
		for n := range 6000 { // ten minutes
			p := wire.PeerStatus{Connected: n%2 == 0, Problem: fmt.Errorf("try %d", n)}
			p.ID = 2
			l.changed(p)
			<-time.After(100 * time.Millisecond)
		}
		got := eventsOf(t, out.Bytes(), "peer")
		if len(got) < 90 || len(got) > 110 {
			t.Errorf("%d lines in ten minutes, want 10 in each", len(got))
		}
		if !strings.Contains(out.String(), `"omitted":59`) {
			t.Errorf("no line says how many changes have none:\n%.2000s", &out)
		}
	})
}

// Operators look for events by the names that the documentation has.
func TestEventsAreDocumented(t *testing.T) {
	source, err := os.ReadFile("events.go")
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "operate", "METRICS.md"))
	if err != nil {
		t.Fatal(err)
	}
	names := regexp.MustCompile(`Event\s+= "(\w+)"`).FindAllSubmatch(source, -1)
	if len(names) < 20 {
		t.Errorf("%d events, want all of them", len(names))
	}
	for _, name := range names {
		if !bytes.Contains(page, fmt.Appendf(nil, "`%s`", name[1])) {
			t.Errorf("docs/operate/METRICS.md does not name the event %s", name[1])
		}
	}
}

func TestOffsetIsLoggedOnce(t *testing.T) {
	var out strings.Builder
	w := &watcher{journal: journal{slog.New(slog.NewTextHandler(&out, nil))}}
	for _, offset := range []juno.Millis{-40, -60_000, -61_000, 0, 5000} {
		s := &cluster.Status{}
		s.ClockOffset, s.Leader = offset, 2
		w.lookAtOffset(s)
	}
	got := out.String()
	if strings.Count(got, "\n") != 1 ||
		!strings.Contains(got, "event=clock offset=-1m0s leader=node2") {
		t.Errorf("got %q", got)
	}
}
