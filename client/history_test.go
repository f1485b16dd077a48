package client

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/anishathalye/porcupine"

	"juno"
	"juno/internal/test/testenv"
)

// adder is the sequential machine: an input adds, 0 reads; the output is the sum after it.
var adder = porcupine.Model{
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		sum := state.(int) + input.(int)
		return output.(int) == sum, sum
	},
	DescribeOperation: func(in, out any) string { return fmt.Sprintf("+%d=%d", in, out) },
}

// TestHistory lets one client's goroutines add and read in all ways at once, while the leader
// changes and a node lies, and wants a history that one machine could have made.
func TestHistory(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(5) {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t, 4)
			w.change(2, func(n *fakeNode) {
				n.delay, n.liesSQL = 0, true
				n.lie = func(_ *juno.Entry, r *juno.Result) { r.Value = "7" }
			})
			c := w.open()
			for i, leader := range []juno.NodeID{3, 4, 1} {
				time.AfterFunc(time.Duration(i+1)*20*time.Millisecond, func() { w.elect(leader) })
			}
			var mu sync.Mutex
			var history []porcupine.Operation
			var wait sync.WaitGroup
			for g := range 6 {
				dice := rand.New(rand.NewPCG(seed, uint64(g)))
				wait.Go(func() {
					for range 10 {
						op := operate(t, c, g, dice)
						mu.Lock()
						history = append(history, op)
						mu.Unlock()
					}
				})
			}
			wait.Wait()
			if !porcupine.CheckOperations(adder, history) {
				t.Errorf("seed %d: no machine has this history: %+v", seed, history)
			}
			wantEvidence(t, c, 2, contradiction)
		})
	}
}

// operate does one thing: adds something, or reads by a command or by a query.
func operate(t *testing.T, c *Client, id int, dice *rand.Rand) porcupine.Operation {
	op := porcupine.Operation{ClientId: id, Input: 0, Call: time.Now().UnixNano()}
	ctx := context.Background()
	var err error
	value := ""
	switch dice.IntN(3) {
	case 0:
		by := dice.IntN(9) + 1
		op.Input = by
		value, err = one(
			c.SubmitEach(ctx, []string{"add " + strconv.Itoa(by)}, juno.Mode(dice.IntN(2)), nil),
		)
	case 1:
		value, err = one(c.SubmitEach(ctx, []string{"get"}, juno.Single, nil))
	default:
		var r *Rows
		how := Consistency(dice.IntN(2)) // Quorum or Ordered
		if r, err = c.Query(ctx, juno.Query{Text: "SELECT 1"}, how); err == nil {
			value = strconv.FormatInt(sum(t, r, 1), 10)
		}
	}
	if err != nil {
		t.Errorf("%+v: %v", op, err)
		value = "-1"
	}
	op.Return = time.Now().UnixNano()
	op.Output, _ = strconv.Atoi(value)
	return op
}

func one(outcomes []juno.Outcome, err error) (string, error) {
	if err != nil {
		return "", err
	}
	return outcomes[0].Result.Value, outcomes[0].Err
}

// The readers' answers arrive late, so another client's commands are acknowledged during a round of
// positions. A read that joined that round would miss them.
func TestHistoryOfSharedReads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		for _, n := range w.nodes {
			w.change(n.id, func(n *fakeNode) {
				n.delay, n.liesSQL, n.falseQC = 0, n.id == 2, n.id == 2
			})
		}
		writer, reader := w.open(), w.open(func(cfg *clientConfig) {
			cfg.Dial = func(to Node, receive func([]byte), changed func(error)) (nodeConn, error) {
				late := w.cable(receive)
				t.Cleanup(late.close)
				return w.dial(to, func(f []byte) { late.send(f, 9*time.Millisecond) }, changed)
			}
		})
		const reads = 12
		history := make([]porcupine.Operation, 2*reads)
		record := func(i, input int, do func() (string, error)) {
			op := porcupine.Operation{ClientId: i, Input: input, Call: time.Now().UnixNano()}
			value, err := do()
			if err != nil {
				t.Error(err)
			}
			op.Return = time.Now().UnixNano()
			op.Output, _ = strconv.Atoi(value)
			history[i] = op
		}
		add := func() (string, error) {
			return one(writer.SubmitEach(t.Context(), []string{"add 1"}, juno.Single, nil))
		}
		read := func() (string, error) {
			r, err := reader.Query(t.Context(), juno.Query{Text: "SELECT 1"}, Quorum)
			if err != nil {
				return "", err
			}
			return fmt.Sprint(sum(t, r, 1)), nil
		}
		var wait sync.WaitGroup
		for i := range reads {
			record(i, 1, add)
			<-time.After(time.Microsecond) // operations that touch count as concurrent
			wait.Go(func() { record(reads+i, 0, read) })
		}
		wait.Wait()
		if !porcupine.CheckOperations(adder, history) {
			t.Errorf("no machine has this history: %+v", history)
		}
		if rounds := reader.rounds.begun.Load(); rounds == 0 || rounds > reads/2 {
			t.Errorf("%d reads took %d shared rounds", reads, rounds)
		}
	})
}

func TestWaitingReadCountsTheVoters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		w.change(3, func(n *fakeNode) { n.dead = true })
		w.change(4, func(n *fakeNode) { n.dead = true })
		var wait sync.WaitGroup
		for _, timeout := range []time.Duration{hedgeMax / 2, hedgeMax / 4} {
			wait.Go(func() {
				ctx, cancel := context.WithTimeout(t.Context(), timeout)
				defer cancel()
				if _, err := c.readIndex(ctx); !strings.Contains(fmt.Sprint(err), " 2 voters") {
					t.Errorf("after %s: %v", timeout, err)
				}
			})
			synctest.Wait()
		}
		wait.Wait()
	})
}

func TestOnlyTheSameCertificateIsRemembered(t *testing.T) {
	var proofs recentProofs
	good, other := &juno.QuorumCertificate{Votes: make([]juno.SignedVote, 1)}, errors.New("checked")
	pass, fail := func() error { return nil }, func() error { return other }
	for range 2 {
		if proofs.check(good, fail) == nil {
			t.Error("a certificate that has failed is remembered")
		}
	}
	if proofs.check(good, pass) != nil || proofs.check(good, fail) != nil {
		t.Error("a certificate that has passed is checked again")
	}
	for i := range byte(255) {
		good.Votes[0].Signature[0] = i + 1
		if proofs.check(good, fail) == nil {
			t.Fatal("a certificate with another signature passes")
		}
	}
}
