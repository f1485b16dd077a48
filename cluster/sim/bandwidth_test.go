package sim

import (
	"math"
	"strings"
	"testing"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/test/testenv"
)

// slowLink is a node that misses a part of the log, and fetches it with the limits of production.
type slowLink struct {
	name       string
	kilobits   int    // per second, of every node's link
	text       int    // bytes of a command
	batch      int    // commands under one certificate
	missed     int    // kilobytes
	writeEvery Micros // a command of 4 KiB while the node catches up; 0 for none
	absence    int    // see absences
	usedMin    int    // percent of the link that the needed bytes must take
}

// TestCatchUpOverASlowLink counts all bytes that pass the link of a node until it has caught up,
// and the virtual time that this takes. Every message is delayed by 40 ms.
func TestCatchUpOverASlowLink(t *testing.T) {
	testenv.Slow(t)
	const long = juno.CommandTextBytesMax
	cases := testenv.Size(t, 1, math.MaxInt)
	for i, l := range []slowLink{
		{"8 Mbit/s", 8000, 4 << 10, 64, 6000, 0, 0, 70},
		{"short entries", 8000, 20, 1000, 2000, 0, 0, 70},
		{"long entries", 8000, long, 8, 6000, 0, 0, 70},
		{"another term", 8000, 4 << 10, 64, 6000, 0, 1, 70},
		{"replaced", 8000, 4 << 10, 64, 6000, 0, 2, 70},
		{"writes", 8000, 4 << 10, 64, 6000, 50 * millisecond, 0, 70},
		{"2 Mbit/s", 2000, 4 << 10, 64, 6000, 0, 0, 70},
		{"2 Mbit/s and writes", 2000, 4 << 10, 64, 6000, 100 * millisecond, 1, 60},
		{"16 s between certificates", 2000, long, 60, 7500, 0, 0, 70},
		{"256 kbit/s", 256, 4 << 10, 16, 2000, 0, 0, 60},
	} {
		if i == cases {
			break
		}
		t.Run(l.name, func(t *testing.T) {
			defer func() {
				if caught := recover(); caught != nil {
					t.Fatal(caught)
				}
			}()
			received, needed, took := l.run(uint64(1 + i))
			used := int(Micros(needed) * second / took * 100 / Micros(l.kilobits*1000/8))
			t.Logf("%d bytes in %s: %d%% of the link, received %.2f times", needed, took, used,
				float64(received)/float64(needed))
			if received > needed*13/10 {
				t.Errorf("received %d bytes for %d, want at most 1.3 times", received, needed)
			}
			if used < l.usedMin {
				t.Errorf("used %d%% of the link, want at least %d%%", used, l.usedMin)
			}
		})
	}
}

// run returns the bytes that the node received, the size of the entries that it needed, and the
// time that it took.
func (l slowLink) run(seed uint64) (received, needed int, took Micros) {
	w := newWorld(Plan{
		Seed: seed, Voters: 4, Limit: 200 * second, Limits: consensus.DefaultLimits(),
		CheckpointEvery: 1 << 40, Disk: Disk{SyncMin: 50, SyncMax: millisecond},
		Net: Net{DelayMin: 40 * millisecond, DelayMax: 40 * millisecond},
	})
	for _, n := range w.nodes {
		n.start()
	}
	w.await("no first entry", func() bool { return w.executedByAll(1) })
	away := w.nodes[(int(w.leader().id)+2)%len(w.nodes)]
	away.crash(false)
	c := &client{w: w, seal: secretKeyOf(holderClient, 0)}
	for w.committedBytes() < l.missed*1000 {
		want := juno.Index(len(w.oracle.golden)-1) + c.write(l.batch, l.text)
		w.await("a batch is not committed", func() bool { return w.executedByAll(want) })
	}
	absences[l.absence].end(w, away)
	w.plan.Net.bytesPerSecond = l.kilobits * 1000 / 8
	var write func()
	write = func() {
		c.write(1, 4<<10)
		w.queue.plan(w.now+l.writeEvery, write)
	}
	if l.writeEvery > 0 {
		write()
	}
	began := w.now
	away.start()
	w.await("it does not catch up", func() bool {
		return int(away.executed)+3 >= len(w.oracle.golden)-1
	})
	return w.links.bottlenecks[away.id].bytes, w.committedBytes(), w.now - began
}

// write sends commands with texts of a size to the leader, and returns the number of their entries.
func (c *client) write(count, size int) juno.Index {
	entries := c.commands(count, size)
	if leader := c.w.leader(); leader != nil {
		c.w.requestFrom(leader.id, newRequest(entries...))
	}
	return juno.Index(len(entries))
}

// commands signs the client's next commands, with texts of a size.
func (c *client) commands(count, size int) []juno.Entry {
	const text = "ObserveAccount a"
	commands := make([]juno.Command, count)
	for i := range commands {
		commands[i] = juno.Command{
			Language: juno.DetectLanguage(text), Text: text + strings.Repeat(" ", size-len(text)),
		}
	}
	entries := c.sign(c.next+1, commands)
	c.next += juno.RequestID(count)
	return entries
}

// committedBytes returns the size of the history after its first entry.
func (w *World) committedBytes() (size int) {
	var encoded []byte
	for _, b := range w.oracle.golden[2:] {
		encoded = juno.AppendEntry(encoded[:0], &b.entry)
		size += len(encoded)
	}
	return size
}
