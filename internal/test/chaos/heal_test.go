//go:build linux

package chaos

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/client"
)

var (
	away  = flag.Duration("away", 0, "TestHeal: how long a node is away under load; 0: no test")
	how   = flag.String("how", "cut", "TestHeal: cut, a node without connections, or kill")
	whom  = flag.Int("whom", 4, "TestHeal: the node that is away; 1 leads at first")
	pays  = flag.Int("rate", 4000, "TestHeal: payments a second that clients offer")
	ready = flag.String("juno", "", "TestHeal, Cities: program that nodes run; empty: it is built")
	long  = flag.Int("text", 0, "TestHeal: bytes that every payment is made longer by")
	slow  = flag.Int("slow", 1, "TestHeal: how many times slower the machine is made")
)

const (
	healTills   = 4
	healBatch   = 40
	healWindow  = time.Second
	healWarm    = 30 * time.Second // until caches and memory are what they usually are
	healRest    = time.Minute      // after which the helpers' memory is looked at again
	healPatient = 10 * time.Minute
)

// TestHeal measures what it costs live clients that a node was away for a while and catches up:
//
//	go test ./chaos -count=1 -v -timeout 0 -run 'TestHeal$' -away 25s
func TestHeal(t *testing.T) {
	if *away == 0 {
		t.Skip("a measurement; it wants -away")
	}
	b := binaries{honest: *ready}
	if *ready == "" {
		b = build(t)
	}
	home := filepath.Join(t.TempDir(), "books")
	w := found(t, home, plan{nodes: 4}, b)
	w.start()
	c, err := client.Connect(t.Context(), home, client.Options{Name: clientName(0)})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	h := &healing{town: w, client: c, ill: w.nodes[*whom-1]}
	ctx, cancel := context.WithCancel(t.Context())
	tills := h.pay(ctx, t)
	defer tills.Wait()
	defer cancel()
	if *slow > 1 {
		h.brake(ctx)
	}
	h.measure(ctx, t)
}

// brake lets every node run for a part of the time only, each by turns of its own.
func (h *healing) brake(ctx context.Context) {
	const turn = 10 * time.Millisecond
	for _, n := range h.town.nodes {
		go func() {
			for ctx.Err() == nil {
				_ = n.signal(syscall.SIGSTOP) // a node that was killed has no process to signal
				pause(ctx, turn*time.Duration(*slow-1))
				_ = n.signal(syscall.SIGCONT)
				pause(ctx, turn)
			}
			_ = n.signal(syscall.SIGCONT)
		}()
	}
}

// healing is one measurement.
type healing struct {
	town   *town
	client *client.Client
	ill    *instance

	used [4]int // processor time of each node when it was last looked at, in 1/100 s

	mu    sync.Mutex
	acks  []ack
	taken []taken
}

// taken is how much memory one of the others took at most at a moment.
type taken struct {
	at    time.Time
	bytes int64
}

// ack is an acknowledged batch.
type ack struct {
	begun, told time.Time
}

// pay keeps clients busy until ctx ends.
func (h *healing) pay(ctx context.Context, t *testing.T) *sync.WaitGroup {
	texts := make([]string, healBatch)
	for i := range texts {
		texts[i] = payment{}.text() + strings.Repeat(" ", *long)
	}
	var group sync.WaitGroup
	for range healTills {
		group.Go(func() {
			every := time.NewTicker(time.Second * healTills * healBatch / time.Duration(*pays))
			defer every.Stop()
			for ctx.Err() == nil {
				begun := time.Now()
				outcomes, err := h.client.SubmitEach(ctx, texts, juno.Batch, nil)
				if ctx.Err() != nil {
					return
				}
				for i := range outcomes {
					err = errors.Join(err, outcomes[i].Err)
				}
				if err != nil {
					t.Log(err)
					continue
				}
				h.mu.Lock()
				h.acks = append(h.acks, ack{begun, time.Now()})
				h.mu.Unlock()
				<-every.C
			}
		})
	}
	return &group
}

func (h *healing) measure(ctx context.Context, t *testing.T) {
	go h.watch(ctx)
	pause(ctx, healWarm)
	begun := time.Now()
	pause(ctx, healWarm)
	left := time.Now()
	before := h.say("before", begun, left)
	lines := &nemesis{town: h.town}
	which := func(a, b juno.NodeID) bool { return a == h.ill.id || b == h.ill.id }
	if *how == "kill" {
		if err := h.ill.kill(); err != nil {
			t.Fatal(err)
		}
		pause(ctx, *away)
		if err := h.ill.start(); err != nil {
			t.Fatal(err)
		}
	} else {
		lines.cut(ctx, *away, which)
	}
	healed := time.Now()
	absent := h.say("away", left, healed)
	h.await(ctx, t)
	now := time.Now()
	healing := h.say("healing", healed, now)
	pause(ctx, healRest)
	after := h.say("after", now, time.Now())
	rested := h.peak(time.Now().Add(-healWarm), time.Now())
	usual := (before.rate + after.rate) / 2 // other work on the machine comes and goes
	memory := float64(max(before.memory, absent.memory))
	fmt.Printf("healing took %.0f s and %.0f %% of the throughput (goal: at most 30); longest "+
		"pause %v (under 1 s); memory of the others %.2f times that of before (1.3), %.2f a "+
		"minute later\n",
		now.Sub(healed).Seconds(), 100*(1-healing.rate/usual),
		healing.longest.Round(time.Millisecond), float64(healing.memory)/memory,
		float64(rested)/memory)
}

// watch notes how much memory the others take, until ctx ends.
func (h *healing) watch(ctx context.Context) {
	for ctx.Err() == nil {
		bytes := h.memory()
		h.mu.Lock()
		h.taken = append(h.taken, taken{time.Now(), bytes})
		h.mu.Unlock()
		pause(ctx, 200*time.Millisecond)
	}
}

// peak returns the most memory that one of the others took between two moments.
func (h *healing) peak(from, to time.Time) (most int64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, m := range h.taken {
		if m.at.After(from) && m.at.Before(to) {
			most = max(most, m.bytes)
		}
	}
	return most
}

// await waits until the node has what the others have.
func (h *healing) await(ctx context.Context, t *testing.T) {
	begun, said := time.Now(), time.Now()
	for time.Since(begun) < healPatient {
		within, cancel := context.WithTimeout(ctx, time.Second)
		executed := make(map[juno.NodeID]int64)
		leader := ""
		for _, s := range h.client.Status(within) {
			if s.Err != nil {
				continue
			}
			executed[s.Node.ID] = int64(s.Report.Executed)
			if s.Report.Role == "leader" {
				leader += s.Node.ID.String()
			}
		}
		cancel()
		most := int64(0)
		for _, at := range executed {
			most = max(most, at)
		}
		if time.Since(said) > time.Second {
			said = time.Now()
			fmt.Printf("  %4.1f s: %s at %d, %d behind; %s leads; others %d MB, it %d MB\n",
				time.Since(begun).Seconds(), h.ill.id, executed[h.ill.id],
				most-executed[h.ill.id], leader, h.memory()>>20, resident(h.ill.pid())>>20)
		}
		if at := executed[h.ill.id]; at > 0 && most-at < int64(*pays)/4 {
			return
		}
		pause(ctx, 100*time.Millisecond)
	}
	t.Errorf("%s has not caught up after %v", h.ill.id, healPatient)
}

// phase is what clients saw between two moments, and the most memory that one of the others took.
type phase struct {
	rate    float64       // payments a second
	longest time.Duration // without an acknowledgement
	memory  int64
}

// say prints a phase.
func (h *healing) say(what string, from, to time.Time) phase {
	memory := h.peak(from, to)
	h.mu.Lock()
	defer h.mu.Unlock()
	count, slowest, last, pause := 0, time.Duration(0), from, time.Duration(0)
	windows := make([]int, int(to.Sub(from)/healWindow)+1)
	for _, a := range h.acks {
		if a.told.Before(from) || a.told.After(to) {
			continue
		}
		count++
		slowest = max(slowest, a.told.Sub(a.begun))
		pause, last = max(pause, a.told.Sub(last)), a.told
		windows[a.told.Sub(from)/healWindow] += healBatch
	}
	worst := windows
	if len(windows) > 1 {
		worst = windows[:len(windows)-1] // the last one is not whole
	}
	rate := float64(count*healBatch) / to.Sub(from).Seconds()
	fmt.Printf("%-8s %5.1f s: %6.0f payments/s, in the worst second %d; longest pause %v, slowest "+
		"answer %v; processors: %s; memory of the others at most %d MB\n", what,
		to.Sub(from).Seconds(), rate, slices.Min(worst), pause.Round(time.Millisecond),
		slowest.Round(time.Millisecond), h.processors(to.Sub(from)), memory>>20)
	return phase{rate, pause, memory}
}

// centisecondsOf returns the CPU time of a process.
func centisecondsOf(pid int) int {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	columns := strings.Fields(string(text))
	if len(columns) <= 14 {
		return 0
	}
	user, _ := strconv.Atoi(columns[13])
	system, _ := strconv.Atoi(columns[14])
	return user + system
}

// processors returns how many processors each node has used since the last call.
func (h *healing) processors(within time.Duration) string {
	var said []string
	for i, n := range h.town.nodes {
		used := centisecondsOf(n.pid())
		said = append(said, fmt.Sprintf("%.2f",
			float64(used-h.used[i])/100/within.Seconds()))
		h.used[i] = used
	}
	return strings.Join(said, " ")
}

// memory returns the most that a node other than the ill one has in memory, in bytes.
func (h *healing) memory() (most int64) {
	for _, n := range h.town.nodes {
		if n != h.ill {
			most = max(most, resident(n.pid()))
		}
	}
	return most
}

// resident returns the bytes that a process has in memory, 0 if it is gone.
func resident(pid int) int64 {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid))
	columns := strings.Fields(string(text))
	if err != nil || len(columns) < 2 {
		return 0
	}
	pages, _ := strconv.ParseInt(columns[1], 10, 64)
	return pages * int64(os.Getpagesize())
}
