package servers

import (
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
		for _, mode := range []juno.Mode{juno.Single, juno.Batch, juno.Atomic} {
			pause := r.upTo(200 * time.Millisecond)
			payers.Go(func() {
				for ; !done.Load(); <-time.After(pause) {
					errWrite := applied(gateway.Submit(ctx, []string{text(), text()}, mode, nil))
					_, errRead := number(gateway.Query(ctx, count))
					if errWrite != nil || errRead != nil {
						r.Errorf("write: %v; read: %v", errWrite, errRead)
						return
					}
				}
			})
		}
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

		_, err = keys.Revoke(ctx, gateway.KeyID())
		r.check(err)
		<-time.After(5 * time.Second)
		_, errRead := gateway.Query(ctx, count)
		errWrite := applied(gateway.Submit(ctx, []string{text()}, juno.Single, nil))
		for _, err := range []error{errRead, errWrite} {
			if !errors.Is(err, juno.ErrSigner) || !strings.Contains(err.Error(), "revoked") {
				r.Errorf("with a revoked key: %v", err)
			}
		}
	})
}
