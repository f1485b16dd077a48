package server

import (
	"fmt"
	"slices"
	"sync"
	"testing"

	"juno"
	"juno/cluster"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// hill is wires in one process: what they are told, and what arrived.
type hill struct {
	t     *testing.T
	wires []*transport // by id less 1
	lines []cluster.Transport
	keys  [][]juno.PrivateKey // of each node, newest first

	mu  sync.Mutex
	got map[string]bool // "from>to text"
}

func testKey(n byte) juno.PrivateKey { return juno.NewPrivateKey([juno.SeedBytes]byte{n}) }

// overEach runs a test over each transport.
func overEach(t *testing.T, test func(t *testing.T, over juno.Transport)) {
	t.Parallel()
	for over := range listeners {
		testcluster.Subtest(t, string(over), func(t *testing.T) { test(t, over) })
	}
}

// newHill connects nodes of an epoch 0, and gives each of them another key, which is not in force.
func newHill(t *testing.T, over juno.Transport, n int) (*hill, *juno.EpochConfig) {
	h := &hill{t: t, got: make(map[string]bool)}
	config := &juno.EpochConfig{FirstLeader: 1, CheckpointEvery: 100}
	for i := range n {
		h.keys = append(h.keys, []juno.PrivateKey{testKey(byte(100 + i)), testKey(byte(i + 1))})
		config.Voters = append(config.Voters, juno.Member{
			ID: juno.NodeID(i + 1), Public: h.keys[i][1].Public(),
			Address: testcluster.Address(t, 1),
		})
	}
	for i := range n {
		id := juno.NodeID(i + 1)
		w := &transport{Software: "test", Over: over, Warn: func(text string) {
			t.Logf("%s warns: %s", id,
				text)
		}}
		line, err := w.Connect(cluster.TransportConfig{
			ID: id, Cluster: juno.ClusterID{1}, Config: config,
			Secret: func(public juno.PublicKey) (key juno.PrivateKey, ok bool) {
				at := slices.IndexFunc(h.keys[i], func(k juno.PrivateKey) bool {
					return k.Public() == public
				})
				if at < 0 {
					return key, false
				}
				return h.keys[i][at], true
			},
			Keys: func() []juno.PrivateKey { return h.keys[i] },
			Deliver: func(from juno.NodeID, frame []byte) {
				h.mu.Lock()
				defer h.mu.Unlock()
				h.got[fmt.Sprintf("%s>%s %s", from, id, frame)] = true
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		h.wires, h.lines = append(h.wires, w), append(h.lines, line)
		t.Cleanup(func() {
			if err := line.Close(); err != nil {
				t.Errorf("close %s: %v", id, err)
			}
		})
	}
	return h, config
}

// say sends a text again and again until it has arrived.
func (h *hill) say(from, to juno.NodeID, text string) {
	h.t.Helper()
	what := fmt.Sprintf("%s>%s %s", from, to, text)
	err := testcluster.Until(what, func() bool {
		h.lines[from-1].Send(to, cluster.LaneVotes, []byte(text))
		h.mu.Lock()
		defer h.mu.Unlock()
		return h.got[what]
	})
	if err != nil {
		h.t.Fatalf("%v: %+v", err, h.wires[from-1].Endpoint().Status())
	}
}

// awaitKey waits until a node speaks under a key.
func (h *hill) awaitKey(id juno.NodeID, want juno.PublicKey) {
	h.t.Helper()
	w := h.wires[id-1]
	testcluster.Await(h.t, fmt.Sprintf("%s to use key %s", id, want.ID()), func() bool {
		w.mu.Lock()
		defer w.mu.Unlock()
		return w.key.Public() == want
	})
}

// rotated returns the membership after config, in which a node has its newest key.
func (h *hill) rotated(config *juno.EpochConfig, id juno.NodeID) *juno.EpochConfig {
	next := *config
	next.Epoch++
	next.Voters = slices.Clone(config.Voters)
	next.Voters[id-1].Public = h.keys[id-1][0].Public()
	return &next
}

// A node that is the only one to know that its key was rotated is not heard under the new one, and
// nobody who needs what it knows reaches it. It speaks under the old one until they know it, too.
// It used to be cut off for good, and with one more node down so was the cluster.
func TestOnlyOneKnowsItsNewKey(t *testing.T) {
	testenv.Slow(t)
	overEach(t, func(t *testing.T, over juno.Transport) {
		h, config := newHill(t, over, 4)
		h.say(2, 1, "first")
		h.say(1, 2, "first")
		next := h.rotated(config, 2)
		h.lines[1].SetMembers(next)
		h.say(2, 1, "in the grace")
		h.say(3, 2, "in the grace")
		h.awaitKey(2, h.keys[1][0].Public()) // the grace ends, and nobody admits it
		h.awaitKey(2, h.keys[1][1].Public()) // so it tries the one before
		h.say(2, 1, "under the old key")
		h.say(3, 2, "under the old key")
		for _, i := range []int{0, 2, 3} {
			h.lines[i].SetMembers(next)
		}
		h.awaitKey(2, h.keys[1][0].Public())
		for _, other := range []juno.NodeID{1, 3, 4} {
			h.say(2, other, "under the new key")
			h.say(other, 2, "to the new key")
		}
	})
}

// A key that was rotated while the node was down is found among those that it has.
func TestNewKeyIsFound(t *testing.T) {
	testenv.Slow(t)
	overEach(t, func(t *testing.T, over juno.Transport) {
		h, config := newHill(t, over, 4)
		next := h.rotated(config, 4)
		for _, i := range []int{0, 1, 2} {
			h.lines[i].SetMembers(next)
		}
		h.awaitKey(4, h.keys[3][0].Public())
		h.say(1, 4, "welcome")
		h.say(4, 2, "thank you")
	})
}

// A node that the membership moves to another address of its machine listens there by itself.
func TestAddressChanges(t *testing.T) {
	overEach(t, func(t *testing.T, over juno.Transport) {
		h, config := newHill(t, over, 4)
		h.say(1, 2, "first")
		next := *config
		next.Epoch++
		next.Voters = slices.Clone(config.Voters)
		next.Voters[1].Address = testcluster.Address(t, 1)
		for _, line := range h.lines {
			line.SetMembers(&next)
		}
		h.say(1, 2, "where it was, or where it is")
		testcluster.Await(t, "node2 to listen at its new address", func() bool {
			e := h.wires[1].Endpoint()
			return e != nil && e.Address() == next.Voters[1].Address
		})
		h.say(3, 2, "at the new address")
	})
}

// A node that was replaced must leave the voter's new address to its replacement.
func TestReplacedNodeKeepsItsAddress(t *testing.T) {
	overEach(t, func(t *testing.T, over juno.Transport) {
		h, config := newHill(t, over, 1)
		next := *config
		next.Epoch, next.Voters = 1, []juno.Member{
			{ID: 1, Public: testKey(50).Public(), Address: testcluster.Address(t, 1)},
		}
		line := outgoing{h.wires[0]}
		line.SetMembers(&next)
		line.settle(&next)
		if got, want := line.Address(1), config.Voters[0].Address; got != want {
			t.Errorf("the replaced node listens on %s, want %s", got, want)
		}
	})
}
