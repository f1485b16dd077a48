package client_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/cluster/rpc"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestMomentsStay asks a cluster for the state at the present time while others write, in every
// consistency, and once more when nobody writes: no answer may have changed.
func TestMomentsStay(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testMomentsStay)
}

func testMomentsStay(t *testing.T) {
	// Each takes seconds under the race detector on a busy machine. A ledger in one process answers
	// thousands of them: see the test of this name in embedded.
	const questions = 30
	ctx, cancel := context.WithTimeout(t.Context(), 2*testTimeout)
	defer cancel()
	w := newTown(t, 4)
	bank := w.client(ctx, "bank")
	w.pay(ctx, bank, 1, juno.Single)
	ask := func(c *client.Client, at juno.Millis, how client.Consistency) string {
		rows, err := c.Query(ctx, juno.Query{
			Text: "SELECT balance, index_at(?1) FROM accounts AS OF ?1 WHERE name = '001'",
			Args: juno.Args(juno.TimeValue(at)),
		}, how)
		if err != nil {
			t.Errorf("%s, %s: %v", at, how, err)
			return ""
		}
		defer rows.Close()
		row, ok := rows.Next()
		if !ok {
			t.Errorf("%s, %s: no row, %v", at, how, rows.Err())
			return ""
		}
		return fmt.Sprint(row[0].Text, " at ", row[1].Integer)
	}
	stop := make(chan struct{})
	var writing, asking sync.WaitGroup
	writing.Go(func() {
		for {
			select {
			case <-stop:
				return
			default:
				w.pay(ctx, bank, 3, juno.Single)
			}
		}
	})
	answers := map[juno.Millis]string{}
	var mu sync.Mutex
	for _, how := range []client.Consistency{client.Quorum, client.Ordered, client.Local} {
		alice := w.client(ctx, "alice")
		asking.Go(func() {
			for range questions {
				at := juno.Millis(time.Now().UnixMilli())
				answer := ask(alice, at, how)
				mu.Lock()
				if first := answers[at]; first != "" && first != answer {
					t.Errorf("%s, %s: %s, another one heard %s", at, how, answer, first)
				}
				answers[at] = answer
				mu.Unlock()
			}
		})
	}
	asking.Wait()
	close(stop)
	writing.Wait()
	for at, first := range answers {
		if again := ask(bank, at, client.Quorum); again != first {
			t.Errorf("%s: %s, and later %s", at, first, again)
		}
	}
	// Nobody writes any more: the question itself brings the entry that ends the moment.
	for _, how := range []client.Consistency{client.Quorum, client.Ordered, client.Local} {
		at := juno.Millis(time.Now().UnixMilli())
		if first, again := ask(bank, at, how), ask(bank, at, client.Quorum); first != again {
			t.Errorf("%s, %s: %s, and later %s", at, how, first, again)
		}
	}
}

// A node is down and nobody writes: that the present moment has not passed yet is what the others
// say, in every form of the question, and the one that is down is not waited for.
func TestMomentWithoutANode(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testMomentWithoutANode)
}

func testMomentWithoutANode(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	bank := w.client(ctx, "bank")
	w.pay(ctx, bank, 1, juno.Single)
	w.Stop(4)
	for _, text := range []string{
		"SELECT count(*) FROM accounts AS OF TIMESTAMP '%s'",
		"SELECT index_at('%s')",
		"SELECT index_at(substr('at %s', 4))",
		"SELECT count(*) FROM statement('001', 1, '%s')",
		"SELECT index_at(now()) /* %s */",
	} {
		text = fmt.Sprintf(text, juno.Millis(time.Now().UnixMilli()))
		rows, err := bank.Query(ctx, juno.Query{Text: text}, client.Quorum)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		if row, ok := rows.Next(); !ok || row[0].Integer == 0 {
			t.Errorf("%s: %v, %v", text, row, rows.Err())
		}
		if err := rows.Close(); err != nil {
			t.Error(err)
		}
	}
	// Nor is it asked for the receipt of an entry that nobody has. It would be asked last, and its
	// timeout would be the error in the place of the others' answer.
	if _, err := bank.Receipt(ctx, 99999); !errors.As(err, new(*rpc.Error)) {
		t.Errorf("receipt of an entry to come: %v, want the answer of a node", err)
	}
}
