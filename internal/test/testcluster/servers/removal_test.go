package servers

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/node/health"
	"juno/internal/node/server"
	"juno/internal/query/nearby"
	"juno/internal/serve/backend"
	"juno/internal/test/testcluster"
)

// A node is removed while its own port writes. No call hangs, what is reported as not sent is in no
// log, and the node names its removal, also after a restart.
func TestRemovalUnderLoad(t *testing.T) {
	eachSeed(t, func(r run) {
		ctx, cancel := context.WithTimeout(r.Context(), time.Minute)
		defer cancel()
		id := juno.NodeID(1 + r.seed%2*2) // the leader, or a follower
		options := datadir.Options{Home: r.TempDir(), Admins: []string{"ann"}}
		var events bytes.Buffer
		var address string // which the membership no longer gives at the restart
		c := New(r, testcluster.Create(r, 4, options, testcluster.OwnClient),
			func(at juno.NodeID, o *server.Options) {
				if at == id {
					o.Log, o.Listen = slog.New(slog.NewTextHandler(&events, nil)), address
				}
			})
		c.StartAll()
		c.Settle()
		for other := range juno.NodeID(4) {
			testcluster.NetworkOf(r.T).Delay(id, other+1, 20*time.Millisecond)
		}
		node := c.Nodes[id-1]
		member, _ := node.Ledger.Membership().Voter(id)
		address = member.Address
		port := backend.NewNode(backend.Options{Err: io.Discard}, node.Ledger, node.Report)
		defer port.Disconnect()
		signer, err := port.Signer(fmt.Sprint("client", int(id)))
		r.check(err)
		write := func(name string) error {
			return applied(signer.SubmitEach(ctx, []string{"CreateAccount " + name},
				juno.Single, nil))
		}
		r.check(write("first"))

		var callers sync.WaitGroup
		var unsent [4]string
		for i := range unsent {
			pause := r.upTo(30 * time.Millisecond)
			callers.Go(func() {
				for n := 0; unsent[i] == "" && ctx.Err() == nil; n++ {
					<-time.After(pause)
					name := fmt.Sprintf("a%d_%d", i, n)
					if err := write(name); err != nil && !errors.Is(err, juno.ErrUnknown) {
						unsent[i] = name
					}
				}
			})
		}
		callers.Go(func() { // as the COMMIT of a transaction reads
			for err := error(nil); err == nil; <-time.After(time.Millisecond) {
				_, err = number(port.Query(nearby.Deciding(ctx), juno.Query{Text: "SELECT 1"}))
			}
		})
		<-time.After(r.upTo(time.Second))
		other := c.Nodes[1].Ledger
		change, err := other.Draft(juno.RemoveMember(id))
		r.check(err)
		dir, err := datadir.Open(options.Home)
		r.check(err)
		admin, err := dir.AdminKey("ann")
		r.check(err)
		change.Approve(admin, dir.Genesis.ID())
		_, err = other.Propose(ctx, juno.EntryConfig, change.Payload())
		r.check(err)
		callers.Wait()
		if ctx.Err() != nil {
			r.Fatal("calls at the removed node hang")
		}

		check := func() {
			r.Helper()
			err := write("last")
			if !errors.Is(err, juno.ErrNoQuorum) || errors.Is(err, juno.ErrUnknown) ||
				!strings.Contains(err.Error(), "removed") {
				r.Errorf("a new write: %v", err)
			}
			<-time.After(10 * time.Second)
			report, err := node.Report(ctx)
			r.check(err)
			all := health.Obstacles(report)
			if len(all) != 1 || !strings.Contains(all[0], "removed") {
				r.Errorf("not ready because of %q", all)
			}
			c.Stop(id)
		}
		check()
		c.Start(id)
		node = c.Nodes[id-1]
		signer, err = backend.NewLocal(node.Ledger).Signer(signer.Name())
		r.check(err)
		check()
		if log := events.String(); strings.Contains(log, "quorum_lost") ||
			strings.Count(log, "removed from the cluster") != 2 {
			r.Errorf("the log of the removed node:\n%s", log)
		}
		for _, name := range unsent {
			q := juno.Query{Text: "SELECT count(*) FROM accounts WHERE name = '" + name + "'"}
			if n, err := number(other.Query(ctx, q)); n != 0 || err != nil {
				r.Errorf("%s was not sent, and exists %d times (%v)", name, n, err)
			}
		}
	})
}
