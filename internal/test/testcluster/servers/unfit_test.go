package servers

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
)

// failoverWithin is how soon a client with one healthy address must go on, in virtual time.
const failoverWithin = 30 * time.Second

// unfitness is a way to make a node unfit while the other three commit.
type unfitness struct {
	name  string
	cause func(f *fleet, id juno.NodeID)
	// readStatus is the status of a local read at that node afterwards.
	readStatus int
	// waits is true if a write waits at that node, because the node cannot know whether the others
	// have a quorum. Only --write-timeout ends such a write.
	waits bool
}

var unfitnesses = []unfitness{
	{name: "removed", readStatus: http.StatusOK, cause: func(f *fleet, id juno.NodeID) {
		f.changeMembers(id, juno.RemoveMember(id))
	}},
	{name: "removed while stopped", readStatus: http.StatusOK, cause: (*fleet).removeWhileStopped},
	{name: "replaced", readStatus: http.StatusOK, cause: func(f *fleet, id juno.NodeID) {
		member, _ := f.Nodes[id-1].Ledger.Membership().Voter(id)
		key := juno.NewPrivateKey([juno.SeedBytes]byte{1})
		member.Public = key.Public()
		f.changeMembers(id, juno.ReplaceMember(member), key)
	}},
	{name: "cut off", readStatus: http.StatusOK, waits: true, cause: (*fleet).cutOff},
	{name: "quarantined", readStatus: http.StatusServiceUnavailable, cause: (*fleet).quarantine},
	{name: "out of disk", readStatus: http.StatusOK, cause: func(f *fleet, id juno.NodeID) {
		f.disks[id-1].Before(func(vfs.Op) error { return errors.New("no space left on device") })
	}},
}

// Property 28: while the ledger commits, a client with one healthy address makes progress on every
// port, and its feed skips no entry.
func TestUnfitNodeSendsClientsElsewhere(t *testing.T) {
	for _, way := range unfitnesses {
		t.Run(way.name, func(t *testing.T) {
			eachSeed(t, func(r run) { testUnfitNode(r, way) })
		})
	}
}

func testUnfitNode(r run, way unfitness) {
	f := newFleet(r, way.waits)
	unfit := juno.NodeID(1 + (r.seed-1)%4) // The first seed takes the leader.
	healthy := otherThan(unfit)
	delivered := f.follow(unfit, healthy)
	f.awaitDelivery(delivered, f.pay(healthy))

	way.cause(f, unfit)
	deadline := time.After(failoverWithin)
	last := f.pay(healthy)
	<-deadline
	if got := juno.Index(delivered.Load()); got < last {
		r.Errorf("the feed has delivered %d of %d entries", got, last)
	}
	if got := f.writableHost(unfit, healthy); got != healthy {
		r.Errorf("a list of PostgreSQL hosts has chosen %s", got)
	}
	f.wantStatus(unfit, "/readyz", "", http.StatusServiceUnavailable)
	f.wantStatus(unfit, "/v1/commands", oneDollar, http.StatusServiceUnavailable)
	f.wantStatus(unfit, "/v1/query?sql=SELECT+1", "", http.StatusServiceUnavailable)
	f.wantStatus(unfit, "/v1/query?sql=SELECT+1&read=local", "", way.readStatus)
	f.wantStatus(unfit, fmt.Sprintf("/v1/entries?from=%d&follow=1", last+1), "",
		http.StatusServiceUnavailable)
	// The entries that the node has are stale reads like any other.
	f.wantStatus(unfit, "/v1/entries?from=1&limit=2&follow=1", "", way.readStatus)
}

// None of these is a fault of one node, so a client would gain nothing by leaving.
func TestFeedOutlastsIdlenessHaltsAndElections(t *testing.T) {
	eachSeed(t, func(r run) {
		f := newFleet(r, false)
		ended := f.countEndedFeeds(gatewayID, 2, 3, observerID)
		check := func(after string) {
			r.Helper()
			<-time.After(failoverWithin)
			if n := ended.Load(); n > 0 {
				r.Fatalf("%d feeds have ended after %s", n, after)
			}
			if got := f.writableHost(observerID, 2); got != observerID {
				r.Errorf("after %s, the observer reports that it is read-only", after)
			}
		}
		check("idleness")
		f.cutOff(1)
		f.pay(2)
		check("an election")
		halt := juno.ModeChange{Nonce: 1, Halted: true}
		halt.Approve(f.admin, f.id)
		r.check(f.Nodes[1].Ledger.Halt(&halt))
		check("a halt")
		f.wantStatus(3, "/readyz", "", http.StatusServiceUnavailable)
	})
}

// An observer is a read replica. While it is cut off, it answers local reads from the state that it
// has, with a warning, on both ports. It does so before and after it counts as unfit.
func TestObserverServesStaleReads(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		f := newFleet(run{T: t}, false)
		const count = "SELECT count(*) FROM transfers"
		f.pay(2)
		f.Settle()
		session := f.login("any", observerID)
		defer session.Close(t.Context())
		ask := func(conn *pgconn.PgConn) string {
			results, err := conn.Exec(t.Context(), "SET juno.read = local; "+count).ReadAll()
			f.check(err)
			return string(results[1].Rows[0][0])
		}
		known := ask(session)
		f.cutOff(observerID)
		f.pay(2)
		for _, step := range []struct {
			wait  time.Duration
			unfit string
		}{{unfit.GracePeriod / 2, ""}, {failoverWithin, "1"}} {
			<-time.After(step.wait)
			path := "/v1/query?read=local&sql=" + url.QueryEscape(count)
			response := f.request(observerID, path, "")
			body, err := io.ReadAll(response.Body)
			f.check(errors.Join(err, response.Body.Close()))
			if !strings.Contains(string(body), `"rows":[[`+known+`]]`) ||
				!strings.Contains(response.Header.Get("Juno-Warning"), "may be stale") ||
				response.Header.Get("Juno-Unfit") != step.unfit {
				t.Errorf("after %s: %s %v %s", step.wait, response.Status, response.Header, body)
			}
			fresh := f.login("any", observerID)
			if before, after := ask(session), ask(fresh); before != known || after != known {
				t.Errorf("after %s, an old and a new session count %s and %s payments, want %s",
					step.wait, before, after, known)
			}
			f.check(fresh.Close(t.Context()))
		}
	})
}

// A quarantined node goes on voting, so the cluster commits with one more node down.
func TestGatewayPaysWithOneNodeQuarantinedAndOneDown(t *testing.T) {
	eachSeed(t, func(r run) {
		f := newFleet(r, false)
		quarantined := juno.NodeID(1 + (r.seed-1)%4)
		f.quarantine(quarantined)
		f.stop(otherThan(quarantined))
		<-time.After(failoverWithin)
		f.wantStatus(gatewayID, "/v1/commands", oneDollar, http.StatusOK)
		f.wantStatus(gatewayID, "/readyz", "", http.StatusOK)
	})
}

// A gateway that has lost its cluster is as unfit as a node that has.
func TestGatewayWithoutClusterEndsItsFeeds(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		f := newFleet(run{T: t}, false)
		delivered := f.follow(gatewayID, 2)
		f.awaitDelivery(delivered, f.pay(2))
		// Ports belong to no node, so this cuts only the gateway's links to the nodes.
		f.net.Partition([]juno.NodeID{testcluster.Clients}, []juno.NodeID{1, 2, 3, 4, observerID})
		f.awaitDelivery(delivered, f.pay(2))
		if got := f.writableHost(gatewayID, 2); got != 2 {
			t.Errorf("a list of PostgreSQL hosts has chosen %s", got)
		}
	})
}

// A session that has begun during an outage must not stay read-only, or a pool with a single host
// would be useless afterwards.
func TestSessionWritesAfterItsNodeHasRecovered(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		f := newFleet(run{T: t}, false)
		f.cutOff(2)
		<-time.After(failoverWithin)
		conn := f.login("any", 2)
		defer conn.Close(t.Context())
		const readOnly = "default_transaction_read_only"
		if got := conn.ParameterStatus(readOnly); got != "on" {
			t.Errorf("during the outage, %s is %s", readOnly, got)
		}
		f.net.Heal()
		<-time.After(failoverWithin)
		_, err := conn.Exec(t.Context(), "INSERT INTO transfers (source, target, amount, "+
			"currency) VALUES ('cash', 'shop', 1, 'USD')").ReadAll()
		if got := conn.ParameterStatus(readOnly); got != "off" || err != nil {
			t.Errorf("after the outage, %s is %s, and a write gives %v", readOnly, got, err)
		}
	})
}

// Followers share the lines of the newest entries. Those that a node has read from a state that was
// rejected later must not be served again.
func TestQuarantineDiscardsTheLinesOfFeeds(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		f := newFleet(run{T: t}, false)
		const path = "/v1/entries?from=1&limit=2&follow=1"
		f.wantStatus(2, path, "", http.StatusOK)
		f.quarantine(2)
		f.wantStatus(2, path, "", http.StatusServiceUnavailable)
		f.contradicted.Store(0)
		f.pay(1)
		<-time.After(failoverWithin)
		f.wantStatus(2, path, "", http.StatusOK)
	})
}

// The ports of a node that starts with a rejected state open, and refuse from the first request on.
func TestQuarantineOutlastsARestart(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		f := newFleet(run{T: t}, false)
		f.quarantine(2)
		f.stop(2)
		f.Start(2)
		f.serveNode(2)
		f.wantStatus(2, "/v1/query?sql=SELECT+1", "", http.StatusServiceUnavailable)
		f.wantStatus(2, "/v1/commands", oneDollar, http.StatusServiceUnavailable)
		f.contradicted.Store(0)
		f.pay(1)
		<-time.After(failoverWithin)
		f.pay(2)
	})
}

// A browser connects again after a stream has ended, but never after an error status.
func TestUnfitNodeEndsServerSentEventsWithoutAnError(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		f := newFleet(run{T: t}, false)
		f.cutOff(2)
		<-time.After(failoverWithin)
		ctx, cancel := context.WithTimeout(t.Context(), failoverWithin)
		defer cancel()
		request, err := http.NewRequestWithContext(ctx, http.MethodGet,
			"http://"+f.options[2].HTTP+"/v1/entries?from=1000", nil)
		f.check(err)
		request.Header.Set("Accept", "text/event-stream")
		response, err := f.http.Do(request)
		f.check(err)
		defer response.Body.Close()
		if _, err := io.ReadAll(response.Body); err != nil || response.StatusCode != http.StatusOK {
			t.Errorf("status %s, and the stream ends with %v", response.Status, err)
		}
	})
}

// A node learns only after some seconds that the others refuse its key. A write that it has
// accepted meanwhile must end too.
func TestRefusedKeyEndsAWaitingWrite(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		f := newFleet(run{T: t}, false)
		f.removeWhileStopped(2)
		f.wantStatus(2, "/v1/commands", oneDollar, http.StatusGatewayTimeout)
	})
}

// While two of four voters are down, no server is better off than another. So feeds wait, and a
// driver that asks for a writable host can log in and read.
func TestLostQuorumSendsNoClientAway(t *testing.T) {
	eachSeed(t, func(r run) {
		f := newFleet(r, false)
		down := juno.NodeID(1 + (r.seed-1)%4) // The first seed takes the leader.
		running := otherThan(otherThan(down))
		servers := []juno.NodeID{gatewayID, running, observerID}
		ended := f.countEndedFeeds(servers...)
		f.stop(down)
		f.stop(otherThan(down))
		<-time.After(2 * failoverWithin)
		for _, id := range servers {
			f.wantStatus(id, "/readyz", "", http.StatusServiceUnavailable)
			conn := f.login("read-write", id)
			const read = "SET juno.read = local; SELECT count(*) FROM accounts"
			_, err := conn.Exec(r.Context(), read).ReadAll()
			r.check(err)
			r.check(conn.Close(r.Context()))
		}
		f.Start(down)
		f.pay(running)
		<-time.After(failoverWithin)
		if n := ended.Load(); n > 0 {
			r.Errorf("%d feeds have ended", n)
		}
	})
}

// A node that hears one other voter may be the only one that lacks a quorum.
func TestPartlyConnectedNodeKeepsUpOrEndsItsFeeds(t *testing.T) {
	eachSeed(t, func(r run) {
		f := newFleet(r, false)
		delivered := f.follow(4, 2)
		f.awaitDelivery(delivered, f.pay(2))
		f.net.Partition([]juno.NodeID{4}, []juno.NodeID{1, 2})
		<-time.After(failoverWithin)
		f.awaitDelivery(delivered, f.pay(2))
	})
}
