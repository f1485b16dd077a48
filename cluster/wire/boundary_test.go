package wire

import (
	"fmt"
	"testing"
	"time"

	"juno"
)

// fullBudget returns the budget of a node with a high open-file limit.
func fullBudget(t *testing.T) budget {
	b, err := budgetOf(65536, 1, 3)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestHandshakeBoundaries(t *testing.T) {
	now := time.Now()
	for limit, address := range map[int]func(int) string{
		64:  func(int) string { return "10.0.0.1" },
		256: func(n int) string { return fmt.Sprintf("10.0.%d.%d", n/256, n%256) },
	} {
		e := newEnds(fullBudget(t))
		for n := 1; n <= limit+1; n++ {
			if e.connect(n, address(n), now); len(e.closed) != max(0, n-limit) {
				t.Fatalf("%d connections of %d: closed %d", n, limit, e.closed)
			}
		}
	}
	e := newEnds(fullBudget(t))
	e.connect(1, "10.0.0.1", now)
	for i, after := range []time.Duration{5*time.Second - 1, 5 * time.Second} {
		if e.tick(now.Add(after)); len(e.closed) != i {
			t.Errorf("after %s: closed %d", after, e.closed)
		}
	}
}

func TestConnectionBoundaries(t *testing.T) {
	for r, limit := range map[role]int{roleClient: 1024, roleAdmin: 32} {
		e, now := newEnds(fullBudget(t)), time.Now()
		l := &Listener{Gate: e.Gate, cfg: Config{RequestRateMax: 1}, uses: keyUses{}}
		for n := 1; n <= limit+1; n++ {
			reason := l.checkLimits(juno.PublicKey{byte(n), byte(n >> 8)}, r == roleAdmin, now)
			if (reason == "") != (n <= limit) {
				t.Fatalf("connection %d of %d: %q", n, limit, reason)
			}
			e.welcome(e.connect(n, "10.0.0.1", now), r)
		}
		if reason := l.checkLimits(juno.PublicKey{}, r != roleAdmin, now); reason != "" {
			t.Errorf("the other role is refused: %s", reason)
		}
	}
}

func TestKeyBoundaries(t *testing.T) {
	key, now := juno.PublicKey{1}, time.Now()
	l := &Listener{Gate: newGate(fullBudget(t)), uses: keyUses{}}
	u := l.uses.of(key, RequestRateDefault, now)
	for _, u.conns = range []int{15, 16} {
		if reason := l.checkLimits(key, false, now); (reason == "") != (u.conns < 16) {
			t.Errorf("connection %d of a key: %q", u.conns+1, reason)
		}
	}
	if at, above := u.spend(64<<20, now), u.spend(1, now); !at || above {
		t.Errorf("64 MiB in a second: %t; one byte more: %t", at, above)
	}
}
