package servers

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/admin/enrol"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
)

// sharedKey is a cluster, and two clients' directories that hold the same key of shop.
type sharedKey struct {
	run
	cluster *Cluster
	paths   [2]string
}

func newSharedKey(r run) *sharedKey {
	options := datadir.Options{Clients: []string{"bank", "shop"}}
	s := &sharedKey{run: r, cluster: Start(r, 4, options)}
	for id := range juno.NodeID(4) {
		testcluster.NetworkOf(r.T).Delay(testcluster.Clients, id+1, 50*time.Millisecond)
	}
	for i := range s.paths {
		s.paths[i] = filepath.Join(r.TempDir(), "gateway")
		s.join(s.paths[i], keyOfShop(s.cluster.Paths[0]))
	}
	return s
}

func keyOfShop(path string) string { return filepath.Join(path, "keys", "shop.key") }

// join is juno join PATH --key FILE --replace.
func (s *sharedKey) join(path, file string) {
	s.Helper()
	l, err := enrol.ReadLedger(s.cluster.Paths[0])
	s.check(err)
	_, err = l.Join(path, []string{file}, true)
	s.check(err)
}

// rotate is juno key rotate PATH, with --to FILE unless that is empty.
func (s *sharedKey) rotate(path, file string) {
	s.Helper()
	keys, err := client.OpenKeys(path, client.Options{Name: "shop"})
	s.check(err)
	defer keys.Close()
	if file == "" {
		_, err = keys.Rotate(s.Context())
	} else {
		_, err = keys.RotateTo(s.Context(), file)
	}
	s.check(err)
}

func (s *sharedKey) gateway(path string) *backend.Remote {
	g, err := backend.Connect(s.Context(), backend.Options{Err: io.Discard}, path, "shop")
	s.check(err)
	s.Cleanup(func() { g.Close() })
	g.Track()
	s.check(g.Meet(s.Context()))
	return g
}

type submitFunc func(context.Context, []string, juno.Mode, juno.Progress) ([]juno.Outcome, error)

// The procedure of docs/operate/KEYS.md: every directory gets the next key, and then one rotates.
// No write fails at a gateway or at a node's own port, and the log has each once.
func TestRotationOfASharedKey(t *testing.T) {
	eachSeed(t, func(r run) {
		s, ctx := newSharedKey(r), r.Context()
		first, second := s.gateway(s.paths[0]), s.gateway(s.paths[1])
		own, err := backend.NewLocal(s.cluster.Nodes[0].Ledger).Signer("shop")
		r.check(err)
		var sent atomic.Int64
		var done atomic.Bool
		var payers sync.WaitGroup
		defer payers.Wait()
		defer done.Store(true)
		text := func() string { return fmt.Sprint("CreateAccount a", sent.Add(1)) }
		r.check(applied(first.SubmitEach(ctx, []string{text()}, juno.Single, nil)))
		for i, submit := range []submitFunc{first.SubmitEach, second.SubmitEach, own.SubmitEach} {
			for _, mode := range []juno.Mode{juno.Single, juno.Atomic} {
				pause := 100*time.Millisecond + r.upTo(300*time.Millisecond)
				payers.Go(func() {
					for ; !done.Load(); <-time.After(pause) {
						if err := applied(submit(ctx, []string{text()}, mode, nil)); err != nil {
							r.Errorf("gateway %d: %v", i+1, err)
							return
						}
					}
				})
			}
		}
		elsewhere := r.TempDir() // where the next key is generated
		s.join(elsewhere, keyOfShop(s.paths[0]))
		dir, err := datadir.Open(elsewhere)
		r.check(err)
		key, _, err := dir.DrawKey("shop", "shop")
		r.check(err)
		r.check(dir.AdoptKey("shop"))
		for _, path := range []string{s.paths[0], s.paths[1], s.cluster.Paths[0]} {
			s.join(path, keyOfShop(elsewhere))
			<-time.After(r.upTo(time.Second))
		}
		s.rotate(s.paths[0], keyOfShop(elsewhere))
		id := key.Public().ID()
		testcluster.Await(r, "the new key", func() bool { return second.KeyID() == id })
		s.rotate(s.paths[1], keyOfShop(elsewhere))
		done.Store(true)
		payers.Wait()
		count := juno.Query{Text: "SELECT count(*) FROM commands WHERE kind = 'CreateAccount'"}
		if got, err := number(second.Client.Query(ctx, count, client.Quorum)); got != sent.Load() {
			r.Errorf("%d commands in the log (%v), want %d", got, err, sent.Load())
		}
	})
}

// A write is under way when its gateway finds that its key has ended. The new key comes later, and
// completes the write.
func TestWriteAwaitsALateKey(t *testing.T) {
	eachSeed(t, func(r run) {
		s, ctx := newSharedKey(r), r.Context()
		late := s.gateway(s.paths[1])
		write := func(text string) error {
			return applied(late.SubmitEach(ctx, []string{text}, juno.Single, nil))
		}
		r.check(write("CreateAccount a"))
		s.rotate(s.paths[0], "")
		result := make(chan error, 1)
		go func() { result <- write("CreateAccount b") }()
		check, err := backend.NewKeyCheck(late, "shop")
		r.check(err)
		testcluster.Await(r, "the key's end", func() bool { return check.CheckKey(ctx) != nil })
		<-time.After(r.upTo(5 * time.Second))
		s.join(s.paths[1], keyOfShop(s.paths[0]))
		r.check(<-result)
	})
}

// Each key that the nodes refuse costs five seconds of virtual time. Replaced keys add none to a
// rotation that another directory has begun.
func TestReplacedKeysDelayNoRotation(t *testing.T) {
	eachSeed(t, func(r run) {
		s := newSharedKey(r)
		for earlier := range 4 {
			s.rotate(s.paths[0], "")
			s.join(s.paths[1], keyOfShop(s.paths[0]))
			began := time.Now()
			s.rotate(s.paths[1], keyOfShop(s.paths[0]))
			if refused := int(time.Since(began) / (5 * time.Second)); refused > 1 {
				r.Errorf("after %d rotations, %d keys were waited for", earlier, refused)
			}
		}
	})
}

// A program that has just sent something takes the next request number without asking the voters.
// If a gateway with the same key has used that number meanwhile, the change gets another one.
func TestKeyChangeWhoseNumberIsTaken(t *testing.T) {
	eachSeed(t, func(r run) {
		ctx, bank := r.Context(), client.Options{Name: "bank"}
		s := &sharedKey{run: r, cluster: Start(r, 4, datadir.Options{Clients: []string{"bank"}})}
		path := r.TempDir()
		s.join(path, filepath.Join(s.cluster.Paths[0], "keys", "bank.key"))
		keys, err := client.OpenKeys(path, bank)
		r.check(err)
		defer keys.Close()
		gateway, err := client.Connect(ctx, s.cluster.Paths[0], bank)
		r.check(err)
		defer gateway.Close()
		r.check(applied(gateway.SubmitEach(ctx, []string{"CreateAccount a"}, juno.Single, nil)))

		first, err := keys.Register(ctx, "shop", juno.RoleClient)
		r.check(err)
		taken, texts := first.Request+1, []string{"CreateAccount b"}
		r.check(applied(gateway.SubmitEachAt(ctx, taken, texts, juno.Single, nil)))
		rotation, err := keys.Rotate(ctx)
		if err != nil || rotation.Result.Status != juno.StatusOK || rotation.Request <= taken {
			r.Errorf("after the gateway took number %d, the rotation gives %+v, %v", taken,
				rotation, err)
		}
	})
}
