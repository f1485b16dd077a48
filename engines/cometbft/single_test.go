package cometbft

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/test/testcluster"
)

// runAlone starts CometBFT for one node of a ledger. settings are lines of its config.toml, and
// what takes their place.
func runAlone(
	t *testing.T, path string, hook func(*node.EngineOptions), settings ...string,
) (*node.Ledger, *Node) {
	t.Helper()
	address := testcluster.Address(t, 1)
	home := filepath.Join(path, HomeName)
	if _, err := CreatePeer(home, address); err != nil {
		t.Fatal(err)
	}
	if err := CreateHome(home, "node1", address, nil); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(configPath(home))
	if err != nil {
		t.Fatal(err)
	}
	changed := strings.NewReplacer(settings...).Replace(string(text))
	if err := os.WriteFile(configPath(home), []byte(changed), 0o600); err != nil {
		t.Fatal(err)
	}
	dir, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	var n *Node
	engine := Engine(home, dir.Genesis, nil)
	start := engine.Start
	engine.Start = func(o node.EngineOptions) (node.Node, error) {
		if hook != nil {
			hook(&o)
		}
		started, err := start(o)
		if err == nil {
			n = started.(*Node)
		}
		return started, err
	}
	l, err := node.Open(path, node.Options{Engine: engine})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l, n
}

// TestFullMempool: a command that waits already is not refused because there is no room for it
// twice.
func TestFullMempool(t *testing.T) {
	a := newAssembly(t)
	if err := a.nodes[0].Close(); err != nil {
		t.Fatal(err)
	}
	// Three of its voters are away, so nothing leaves the mempool.
	_, n := runAlone(t, a.nodes[0].path, nil, "\nsize = 20000\n", "\nsize = 1\n")
	submit := func(tx []byte) (*cluster.Ticket, error) {
		parsed, err := parseTransaction(tx)
		if err != nil {
			t.Fatal(err)
		}
		return n.Submit(parsed.proposal)
	}
	waits := func(ticket *cluster.Ticket, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		over, end := context.WithCancel(t.Context())
		end()
		if _, err := ticket.Wait(over); !errors.Is(err, juno.ErrUnknown) {
			t.Fatalf("it does not wait: %v", err)
		}
	}
	one, other := a.command("CreateAccount a"), a.command("CreateAccount b")
	first, err := submit(one)
	waits(first, err)
	for range 2 {
		if _, err := submit(other); !errors.Is(err, juno.ErrBusy) {
			t.Fatalf("a command for which there is no room: %v, want %v", err, juno.ErrBusy)
		}
		again, err := submit(one)
		waits(again, err)
		waits(first, nil)
	}
}

// TestConsensusFailure: a validator that CometBFT lets vote no more ends, and says why. A file of
// heights that cannot be written is no reason.
func TestConsensusFailure(t *testing.T) {
	_, path := newPair(t)
	var broken atomic.Bool
	l, n := runAlone(t, path, func(o *node.EngineOptions) {
		hash := o.StateHash
		o.StateHash = func(ctx context.Context) (juno.Pos, juno.Hash, error) {
			if broken.Load() {
				panic("the disk is on fire")
			}
			return hash(ctx)
		}
	})
	n.mu.Lock()
	n.committed.path, n.committed.noted = filepath.Join(path, "nowhere", "executed"), -heightsEvery
	n.mu.Unlock()
	bank, err := l.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	within, cancel := context.WithTimeout(t.Context(), testcluster.Timeout)
	defer cancel()
	for _, text := range []string{"CreateAccount a", "CreateAccount b"} {
		out, err := bank.SubmitEach(within, []string{text}, juno.Single, nil)
		if err != nil || out[0].Err != nil {
			t.Fatalf("without a file of heights: %v %v", out, err)
		}
	}
	broken.Store(true)
	go func() { _, _ = bank.SubmitEach(within, []string{"CreateAccount c"}, juno.Single, nil) }()
	select {
	case <-n.Failed():
	case <-within.Done():
		t.Fatal("a node that does not vote any more goes on")
	}
	if err := n.Err(); !strings.Contains(err.Error(), "the disk is on fire") {
		t.Errorf("it ends with %v", err)
	}
}

// TestTooManyHeights: a node that was stopped while it took over a state, and then executes all
// blocks, forgets up to where it would have been.
func TestTooManyHeights(t *testing.T) {
	_, path := newPair(t)
	home := filepath.Join(path, HomeName)
	if err := os.Mkdir(home, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := (&heights{path: noted(home), reached: 5000}).write(); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{"CreateAccount a", "CreateAccount b"} {
		l, _ := runAlone(t, path, nil)
		bank, err := l.Client("bank")
		if err != nil {
			t.Fatal(err)
		}
		out, err := bank.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		if err != nil || out[0].Err != nil {
			t.Fatal(out, err)
		}
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// CometBFT's goroutines that serve peers may read a block after the node has stopped.
func TestBlockIsReadAfterStop(t *testing.T) {
	_, path := newPair(t)
	l, n := runAlone(t, path, nil)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if commit := n.comet.BlockStore().LoadSeenCommit(1000); commit != nil {
		t.Errorf("got the commit %v, want none", commit)
	}
}
