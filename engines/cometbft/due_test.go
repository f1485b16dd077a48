package cometbft

import (
	"fmt"
	"slices"
	"testing"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"

	"juno"
	"juno/cluster"
	"juno/internal/command/cost"
)

// Without empty blocks, only the deadline can make CometBFT propose.
func TestDeadlinesPassOnAnIdleChain(t *testing.T) {
	_, path := newPair(t)
	l, n := runAlone(t, path, nil, `create_empty_blocks_interval = "5s"`,
		`create_empty_blocks_interval = "1h"`)
	bank, err := l.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{`Open "a"`, `Open "b"`, "AdjustAccount a 40 XXX"}
	for i := range 40 {
		texts = append(texts, fmt.Sprintf(`Post ref "r%d" pending for 2 seconds %s `+
			`debit "a" 1 XXX, credit "b" 1 XXX`, i, []string{"", "then capture"}[i/20]))
	}
	outcomes, err := bank.SubmitEach(t.Context(), texts, juno.Batch, nil)
	if err != nil || outcomes[42].Result.Status != juno.StatusOK {
		t.Fatalf("%+v, %v", outcomes, err)
	}
	err = l.Watch(t.Context(), func(*cluster.Status) bool {
		n.mu.Lock()
		defer n.mu.Unlock()
		return !n.dueBy(time.Now().Add(time.Hour))
	})
	if err != nil {
		t.Fatal(err)
	}
	const payments = "SELECT count(*), min(log_index) FROM transfers WHERE target = 'b'"
	rows, err := l.Query(t.Context(), juno.Query{Text: payments})
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	row, _ := rows.Next()
	if row[0].Integer != 20 {
		t.Fatalf("%d payments, want 20", row[0].Integer)
	}
	r, err := l.Receipt(t.Context(), juno.Index(row[1].Integer))
	if err != nil || r.Result == nil || r.Entry.Time < outcomes[42].Time+2000 {
		t.Errorf("%+v, %v", r, err)
	}
}

func TestOnlyAProposerBringsSteps(t *testing.T) {
	_, path := newPair(t)
	n := drive(t, path, nil).node
	steps := func(count int, payload string) []byte {
		e := juno.Entry{Type: juno.EntryNoop, Payload: []byte(payload)}
		return appendTransaction(nil, slices.Repeat([]juno.Entry{e}, count))
	}
	for i, txs := range [][][]byte{
		{steps(cost.StepsMax, "")},
		{steps(cost.StepsMax+1, "")},
		{steps(1, "x")},
		{steps(1, ""), steps(2, "")},
	} {
		if err := n.accept(txs); (err == nil) != (i == 0) {
			t.Errorf("block %d: %v", i, err)
		}
	}
	r, err := n.CheckTx(t.Context(), &abci.RequestCheckTx{Tx: steps(1, "")})
	if err != nil || r.Code != codeRefused {
		t.Errorf("the mempool takes steps: %+v, %v", r, err)
	}
}

func TestAProposerWaitsForACurrentTime(t *testing.T) {
	_, path := newPair(t)
	n, now := drive(t, path, nil).node, time.Now()
	tx := appendTransaction(nil, []juno.Entry{{Type: juno.EntryNoop}})
	proposes := func(lag time.Duration) bool {
		return len(n.propose(&abci.RequestPrepareProposal{
			Txs: [][]byte{tx}, Time: now.Add(-lag), MaxTxBytes: 1 << 20,
		}, now)) > 0
	}
	for range 2 {
		for i := range deferralsMax + 2 {
			if got := proposes(time.Hour); got != (i >= deferralsMax) {
				t.Errorf("late block %d: proposes %v", i, got)
			}
		}
		if !proposes(blockLagMax) {
			t.Error("a current block is empty")
		}
	}
}

// overdueMachine has a deadline that passed long ago.
type overdueMachine struct{ cluster.Machine }

func (overdueMachine) Due() (juno.Millis, bool) { return 1, true }

func TestADroppedWakeIsSentAgain(t *testing.T) {
	_, path := newPair(t)
	n, now := drive(t, path, nil).node, time.Now()
	n.options.Machine = overdueMachine{n.options.Machine}
	first := n.nextWake(now)
	if first == nil || n.nextWake(now.Add(dueLook)) != nil {
		t.Fatal("want one transaction at a time")
	}
	if again := n.nextWake(now.Add(wakeAgain)); again == nil || slices.Equal(again, first) {
		t.Errorf("after %x, which the mempool has not checked again: %x", first, again)
	}
}
