package servers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
)

// A key is rotated while a gateway pays and reads with it. No call fails, and the log has each
// acknowledged command once. After a revocation, calls fail at once and name the key.
func TestKeyChangesUnderLoad(t *testing.T) {
	eachSeed(t, func(r run) {
		ctx := r.Context()
		c := Start(r, 4, datadir.Options{Clients: []string{"bank", "shop"}})
		c.Stop(1) // its directory has the clients' keys, and a rotation locks it
		for id := range juno.NodeID(4) {
			testcluster.NetworkOf(r.T).Delay(testcluster.Clients, id+1, 50*time.Millisecond)
		}
		gateway, err := backend.Connect(ctx, backend.Options{Err: io.Discard}, c.Paths[0], "shop")
		r.check(err)
		defer gateway.Close()
		gateway.Track()
		r.check(gateway.Meet(ctx))
		keys, err := client.OpenKeys(c.Paths[0], client.Options{Name: "shop"})
		r.check(err)
		defer keys.Close()

		count := juno.Query{Text: "SELECT count(*) FROM commands WHERE kind = 'CreateAccount'"}
		var sent atomic.Int64
		var done atomic.Bool
		var payers sync.WaitGroup
		text := func() string { return fmt.Sprint("CreateAccount a", sent.Add(1)) }
		r.check(applied(gateway.SubmitEach(ctx, []string{text()}, juno.Single, nil)))
		for _, mode := range []juno.Mode{juno.Single, juno.Batch, juno.Atomic} {
			pause := r.upTo(200 * time.Millisecond)
			payers.Go(func() {
				for ; !done.Load(); <-time.After(pause) {
					errWrite := applied(gateway.SubmitEach(ctx, []string{text(), text()},
						mode, nil))
					_, errRead := number(gateway.Query(ctx, count))
					if errWrite != nil || errRead != nil {
						r.Errorf("write: %v; read: %v", errWrite, errRead)
						return
					}
				}
			})
		}
		// Reads at a fixed index are always on their way to a voter, and ask the next one later.
		readUntil := func(stop func() bool) (err error) {
			within, cancel := context.WithTimeout(ctx, time.Minute)
			defer cancel()
			for ; err == nil && !stop(); <-time.After(5 * time.Millisecond) {
				_, err = number(gateway.Query(within, juno.Query{Text: "SELECT 1", At: 1}))
			}
			return cmp.Or(within.Err(), err)
		}
		payers.Go(func() {
			if err := readUntil(done.Load); err != nil {
				r.Errorf("a read during a rotation: %v", err)
			}
		})
		for range 2 {
			<-time.After(r.upTo(time.Second))
			old := gateway.KeyID()
			_, err := keys.Rotate(ctx)
			r.check(err)
			testcluster.Await(r, "the new key", func() bool { return gateway.KeyID() != old })
		}
		done.Store(true)
		payers.Wait()
		if got, err := number(gateway.Query(ctx, count)); err != nil || got != sent.Load() {
			r.Errorf("%d commands in the log (%v), want %d", got, err, sent.Load())
		}

		inFlight := make(chan error, 1)
		go func() { inFlight <- readUntil(func() bool { return false }) }()
		_, err = keys.Revoke(ctx, gateway.KeyID())
		r.check(err)
		<-time.After(5 * time.Second)
		_, errRead := gateway.Query(ctx, count)
		errWrite := applied(gateway.SubmitEach(ctx, []string{text()}, juno.Single, nil))
		for _, err := range []error{errRead, errWrite, <-inFlight} {
			if !errors.Is(err, juno.ErrSigner) || !strings.Contains(err.Error(), "revoked") {
				r.Errorf("with a revoked key: %v", err)
			}
		}
	})
}

// OnChange describes the client's present connections, whichever key has made them.
func TestOnChangeFollowsARotation(t *testing.T) {
	eachSeed(t, func(r run) {
		ctx := r.Context()
		c := Start(r, 4, datadir.Options{Clients: []string{"bank", "shop"}})
		c.Stop(1) // its directory has the clients' keys, and a rotation locks it
		var up [5]atomic.Bool
		shop, err := client.Connect(ctx, c.Paths[0], client.Options{
			Name:     "shop",
			OnChange: func(node juno.NodeID, problem error) { up[node].Store(problem == nil) },
		})
		r.check(err)
		defer shop.Close()
		shop.FollowKey()
		keys, err := client.OpenKeys(c.Paths[0], client.Options{Name: "shop"})
		r.check(err)
		defer keys.Close()
		old := shop.KeyID()
		_, err = keys.Rotate(ctx)
		r.check(err)
		testcluster.Await(r, "the new key", func() bool { return shop.KeyID() != old })
		testcluster.Await(r, "the connection to node 2", up[2].Load)
		c.Stop(2)
		testcluster.Await(r, "the loss of node 2", func() bool { return !up[2].Load() })
		c.Start(2)
		testcluster.Await(r, "the return of node 2", up[2].Load)
	})
}
