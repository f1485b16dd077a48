package client_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

type signer interface {
	SubmitEach(context.Context, []string, juno.Mode, juno.Progress) ([]juno.Outcome, error)
	SubmitEachAt(context.Context, juno.RequestID, []string, juno.Mode, juno.Progress) (
		[]juno.Outcome, error)
}

// stranger returns a client with the key of bank and a directory of its own.
func (w *town) stranger(ctx context.Context) *client.Client {
	w.t.Helper()
	path := filepath.Join(w.t.TempDir(), "client")
	if err := os.MkdirAll(filepath.Join(path, "keys"), 0o700); err != nil {
		w.t.Fatal(err)
	}
	for _, name := range []string{"genesis", "keys/bank.key"} {
		b, err := os.ReadFile(filepath.Join(w.Paths[0], name))
		if err == nil {
			err = os.WriteFile(filepath.Join(path, name), b, 0o600)
		}
		if err != nil {
			w.t.Fatal(err)
		}
	}
	c, err := client.Connect(ctx, path, client.Options{Name: "bank"})
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(c.Close)
	client.BeginBehindUsedNumbers(c)
	return c
}

// Sixteen workers make equal payments through four programs that share only a key, one of them
// inside a node. Every call pays once, and can be repeated by its number from a new program.
func TestSharedKey(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testSharedKey)
}

func testSharedKey(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout/4)
	defer cancel()
	w := newTown(t, 4)
	inside, err := w.Nodes[0].Ledger.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	first := w.stranger(ctx)
	programs := []signer{first, w.stranger(ctx), w.stranger(ctx), inside}
	const text = "transfer(000->001, 1%1)"
	var mu sync.Mutex
	paid := make(map[juno.Index]juno.Outcome)
	var workers sync.WaitGroup
	for i := range 16 {
		workers.Go(func() {
			for n := range 6 {
				texts, mode := slices.Repeat([]string{text}, 1+n%2*4), juno.Single
				if len(texts) > 1 {
					mode = juno.Batch
				}
				outcomes, err := programs[i%len(programs)].SubmitEach(ctx, texts, mode, nil)
				if err != nil {
					t.Error(err)
				}
				mu.Lock()
				for _, o := range outcomes {
					if _, twice := paid[o.Index]; twice || o.Err != nil || o.Replayed {
						t.Errorf("%+v; acknowledged before: %t", o, twice)
					}
					paid[o.Index] = o
				}
				mu.Unlock()
			}
		})
	}
	workers.Wait()
	later, retried := w.stranger(ctx), 0
	for _, o := range paid {

		again, err := []signer{later, inside}[retried%2].SubmitEachAt(ctx, o.Request,
			[]string{text}, juno.Single, nil)
		if err != nil || again[0].Index != o.Index || !again[0].Replayed {
			t.Errorf("request %d again: %+v, %v; want entry %d", o.Request, again, err, o.Index)
		}
		if retried++; retried == 8 {
			again, err = later.SubmitEachAt(ctx, o.Request, []string{"other"}, juno.Single, nil)
			if err != nil || !errors.Is(again[0].Err, juno.ErrReused) {
				t.Errorf("another text under a chosen number: %+v, %v", again, err)
			}
			break
		}
	}
	if got, want := w.balance(ctx, first, "001"), fmt.Sprint(16*3*6); got != want {
		t.Errorf("%s payments were made, want %s", got, want)
	}
	if all := append(first.Evidence(), later.Evidence()...); len(all) > 0 {
		t.Errorf("honest nodes are accused: %v", all[0])
	}
}

// Another program uses a number far ahead, between two calls of this one.
func TestNumberTooOld(t *testing.T) { testcluster.Run(t, testNumberTooOld) }

func testNumberTooOld(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 1)
	c, other := w.stranger(ctx), w.stranger(ctx)
	w.pay(ctx, c, 1, juno.Single)
	for i, mode := range []juno.Mode{juno.Single, juno.Batch} {
		o, err := other.SubmitEachAt(ctx, juno.RequestID(i+1)<<20, []string{"ObserveAccounts"},
			juno.Single, nil)
		if err != nil || o[0].Err != nil {
			t.Fatal(o, err)
		}
		w.pay(ctx, c, 2, mode)
	}
	if got := w.balance(ctx, c, "001"); got != "5" {
		t.Errorf("%s payments were made, want 5", got)
	}
}
