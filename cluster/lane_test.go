package cluster

import (
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/command/cost"
)

// gatedMachine executes one entry for each token, and one at a time.
type gatedMachine struct {
	*memMachine
	tokens chan struct{}
	over   atomic.Bool
	lag    atomic.Int64 // bytes, with nothing stored
}

func (m *gatedMachine) ApplySome(entries []juno.Entry) ([]juno.Result, error) {
	if entries[0].Type == juno.EntryCommand {
		<-m.tokens
	}
	return m.Apply(entries[:1])
}

func (m *gatedMachine) OverQuota(client string) bool { return client == "alice" && m.over.Load() }

func (m *gatedMachine) Lag() (juno.Index, int) { return 0, int(m.lag.Load()) }

// gatedHouse is a house with the clients alice and bob, whose machine waits for tokens.
func gatedHouse(t *testing.T) (*house, *gatedMachine) {
	h := newHouse(t)
	_ = h.n.Stop()
	h.genesis.Clients = append(h.genesis.Clients,
		juno.ClientKey{Name: "bob", Role: juno.RoleClient, Public: bob.Public()})
	h.log, h.machine = newMemLog(h.genesis), &memMachine{}
	m := &gatedMachine{memMachine: h.machine, tokens: make(chan struct{}, 1000)}
	h.bounded = m
	h.start()
	t.Cleanup(func() { close(m.tokens) })
	return h, m
}

var bob = juno.NewPrivateKey([32]byte{3})

func (h *house) send(key juno.PrivateKey, request int, text string) *Proposal {
	h.t.Helper()
	c := juno.Command{
		Request: juno.RequestID(request), Language: juno.CommandLanguage(text), Text: text,
	}
	c.Sign(key, h.genesis.ID())
	p, err := NewProposal(juno.EntryCommand, c.Payload())
	if err == nil {
		_, err = h.n.Submit(p)
	}
	if err != nil {
		h.t.Fatal(err)
	}
	return p
}

// logged returns how many commands are in the log once the node has nothing more to do.
func (h *house) logged() (n int) {
	<-time.After(5 * tickEvery) // of synctest's clock
	synctest.Wait()
	for _, times := range h.commandsInLog() {
		n += times
	}
	return n
}

func TestAPaymentWaitsForOneBudgetOfAnotherClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, m := gatedHouse(t)
		var programs []*Proposal
		for i := range 100 {
			programs = append(programs, h.send(h.alice, i+1, "(burn)"))
		}
		window := int(cost.Budget / programs[0].cost)
		if got := h.logged(); got != window {
			t.Fatalf("%d programs are in the log and not executed, want %d", got, window)
		}
		payment := h.send(bob, 1000, "transfer(a->b, 1 USD)")
		if got := h.logged(); got != window+1 {
			t.Fatalf("%d commands are in the log, want the payment after %d", got, window)
		}
		for range len(programs) + 1 {
			m.tokens <- struct{}{}
		}
		paid, err := wait(payment)
		if err != nil {
			t.Fatal(err)
		}
		before, previous := 0, juno.Index(0)
		for i, p := range programs {
			o, err := wait(p)
			if err != nil || o[0].Index <= previous {
				t.Fatalf("program %d: %+v, %v; want it after entry %d", i, o, err, previous)
			}
			if previous = o[0].Index; previous < paid[0].Index {
				before++
			}
		}
		if before != window {
			t.Errorf("%d programs were executed before the payment, want %d", before, window)
		}
	})
}

func TestOnlyTheLeaderOverdrawsALane(t *testing.T) {
	h := newHouse(t)
	const most = cost.Budget + overdraftMax
	const payment, program = false, true
	for _, c := range []struct {
		name             string
		variable         bool
		inLane, cost     int64
		leader, follower bool
	}{
		{"within the budget", program, cost.Budget / 2, cost.Budget / 2, true, true},
		{"in an empty lane", program, 0, cost.Budget, true, true},
		{"at the limit", payment, most / 2, most / 2, true, false},
		{"beyond the limit", payment, most / 2, most/2 + 1, false, false},
		{"a program", program, cost.Budget - 1, 2, false, false},
		{"after a proposal that runs alone", payment, cost.Budget, 1, false, false},
		{"a proposal that runs alone", payment, 1, cost.Budget, false, false},
	} {
		l, q := lane{cost: c.inLane}, h.command(1, "a command")
		q.cost, q.variable = c.cost, c.variable
		leader, follower := l.hasSpaceFor(q, true), l.hasSpaceFor(q, false)
		if leader != c.leader || follower != c.follower {
			t.Errorf("%s: the leader releases it: %t, a follower: %t; want %t, %t", c.name, leader,
				follower, c.leader, c.follower)
		}
	}
}

func TestThreeBatchesOfPaymentsEnterTheLogTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, _ := gatedHouse(t)
		for i := range 4 {
			p := h.batch(juno.RequestID(i+1), 1)
			p.cost, p.variable = (cost.Budget+overdraftMax)/3, false
			if _, err := h.n.Submit(p); err != nil {
				t.Fatal(err)
			}
		}
		if got := h.logged(); got != 3 {
			t.Errorf("%d batches are in the log and not executed, want 3", got)
		}
	})
}

func TestProgramsWaitUntilTheirWritesAreStored(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, m := gatedHouse(t)
		m.lag.Store(lagBytesMin)
		var last *Proposal
		for i := range 30 {
			m.tokens <- struct{}{}
			last = h.send(h.alice, i+1, "(write)")
		}
		m.tokens <- struct{}{}
		if _, err := wait(h.send(bob, 1000, "transfer(a->b, 1 USD)")); err != nil {
			t.Fatal(err)
		}
		if got, want := h.logged(), int(cost.Budget/last.cost)+1; got != want {
			t.Errorf("%d commands are in the log, want %d", got, want)
		}
		m.lag.Store(lagBytesMin - 1)
		if got := h.logged(); got != 31 {
			t.Errorf("%d commands are in the log after the lag has passed, want 31", got)
		}
	})
}

// slowResults is a gatedMachine whose results cannot be read back until it is released.
type slowResults struct {
	*gatedMachine
	release chan struct{}
}

func (m slowResults) Result(i juno.Index) (juno.Result, error) {
	<-m.release
	return m.gatedMachine.Result(i)
}

// TestExecutionNeverWaitsForTheStore: neither a batch that is executed in parts, nor its retry.
func TestExecutionNeverWaitsForTheStore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, m := gatedHouse(t)
		_ = h.n.Stop()
		slow := slowResults{m, make(chan struct{})}
		h.bounded = slow
		h.start()
		for range 11 {
			m.tokens <- struct{}{}
		}
		first := h.must(h.batch(1, 10))
		retry := h.batch(1, 10)
		if _, err := h.n.Submit(retry); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if _, err := wait(h.send(bob, 1000, "transfer(a->b, 1 USD)")); err != nil {
			t.Fatal(err)
		}
		close(slow.release)
		if again, err := wait(retry); err != nil || !slices.Equal(again, replayed(first)) {
			t.Errorf("the retry: %+v, %v; want %+v", again, err, first)
		}
	})
}

func TestHeldProposalsAreRetriedAndStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, m := gatedHouse(t)
		var last *Proposal
		for i := range 30 {
			last = h.send(h.alice, i+1, "(burn)")
		}
		again := h.send(h.alice, 30, "(burn)")
		if _, err := wait(h.send(h.alice, 30, "(other)")); !errors.Is(err, juno.ErrReused) {
			t.Errorf("another text under a held number: %v", err)
		}
		go func() { _ = h.n.Stop() }()
		for _, p := range []*Proposal{last, again} {
			if _, err := wait(p); !errors.Is(err, ErrStopped) {
				t.Errorf("a held proposal of a stopping node: %v, want %v", err, ErrStopped)
			}
		}
		for range 30 {
			m.tokens <- struct{}{}
		}
	})
}

func TestAClientOverItsQuotaGetsATrickle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, m := gatedHouse(t)
		m.over.Store(true)
		text := "transfer(a->b, 1 USD)"
		for len(text) < 8<<10 {
			text = "memo" + text
		}
		for i := range 10 {
			m.tokens <- struct{}{}
			h.send(h.alice, i+1, text)
		}
		<-time.After(5 * time.Second)
		if got := h.logged(); got != 3 {
			t.Errorf("%d commands of 8 KiB in 5 s, want 3", got)
		}
		m.over.Store(false)
		if got := h.logged(); got != 10 {
			t.Errorf("%d commands after the quota was raised, want 10", got)
		}
	})
}

// TestServedClientsDoNotDeposeTheLeader is rule P3 at a follower.
func TestServedClientsDoNotDeposeTheLeader(t *testing.T) {
	h := newHouse(t)
	ring, _ := h.genesis.Keyring()
	n := &Node{cfg: Config{Limits: consensus.DefaultLimits(), Machine: h.machine}}
	n.validator = &signatureValidator{Validator: &memValidator{ring: ring}}
	n.pool = newPool(func() uint64 { return n.ticks })
	waiting := h.command(99, "CreateAccount a")
	signer, _ := ring.Lookup(waiting.key)
	n.pool.hold(waiting, &signer)
	n.pool.admit(waiting)
	n.ticks = 400
	for _, c := range []struct {
		text string
		age  uint64
	}{{"CreateAccount b", 400}, {"ObserveAccounts", 0}} {
		for range cost.Budget / 2 / cost.Program {
			n.restartAgesIfServed(h.command(1, c.text).entries)
		}
		if got, _ := n.pool.OldestTicks(); got != c.age {
			t.Errorf("after ten times %s the age is %d, want %d", c.text, got, c.age)
		}
	}
}

func TestOneKeyLeavesRoomInTheBacklog(t *testing.T) {
	for _, limit := range []load{{keyCommandsMax, 1}, {1, keyBytesMax}} {
		var b backlog
		a, other := juno.KeyID{1}, juno.KeyID{2}
		if !b.take(a, limit) || b.take(a, load{1, 1}) || !b.take(other, load{1, 1}) {
			t.Errorf("limit %+v: want it taken, nothing more of that key, and another's", limit)
		}
		if b.give(a, limit); !b.take(a, limit) {
			t.Errorf("limit %+v is not free again", limit)
		}
	}
}
