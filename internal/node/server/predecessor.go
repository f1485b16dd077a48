package server

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/cluster/tls"
	"juno/cluster/wire"
	"juno/cluster/zmq"
	"juno/verify"
)

// The nodes of a recovered ledger's predecessor must not go on running, so each new node probes the
// last addresses of its voters. They do not admit the probe, but the handshake still proves that
// they run with their keys. These constants are the interval and the time limit of the probes.
const (
	predecessorEvery  = 30 * time.Second
	predecessorWithin = 5 * time.Second
)

var dialers = map[juno.Transport]func(wire.DialConfig) (*wire.Conn, error){
	juno.TransportZeroMQ: zmq.Dial, juno.TransportTLS: tls.Dial,
}

// returned holds an alarm for each node of the predecessor that answered the last probe.
type returned struct {
	mu     sync.Mutex
	alarms map[juno.NodeID]juno.AlarmReport
}

func (r *returned) report() (all []juno.AlarmReport) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, id := range slices.Sorted(maps.Keys(r.alarms)) {
		all = append(all, r.alarms[id])
	}
	return all
}

// note records whether a node of the predecessor is running. It returns true if the node is running
// and had no alarm yet.
func (r *returned) note(id juno.NodeID, runs bool, text string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, ran := r.alarms[id]
	if !runs {
		delete(r.alarms, id)
		return false
	}
	if r.alarms == nil {
		r.alarms = make(map[juno.NodeID]juno.AlarmReport)
	}
	r.alarms[id] = juno.AlarmReport{Time: juno.Millis(time.Now().UnixMilli()), Text: text}
	return !ran
}

// awaitsHistory returns why the node does not vote while its log, which ends at last, has not
// passed the last entry that the newest recovery kept. That includes a log that ends exactly at
// that entry. Otherwise it returns "".
func (s *Server) awaitsHistory(last juno.Index) string {
	all := s.Ledger.Directory().Genesis.Recoveries
	if len(all) == 0 || last > all[len(all)-1].Change.Head.Index {
		return ""
	}
	head := all[len(all)-1].Change.Head.Index
	return fmt.Sprintf("it has %d of the %d recovered entries, and fetches the others from a node "+
		"that has them; if none has, see juno recover seed", last, head)
}

// watchPredecessor raises an alarm while a voter of the predecessor runs, until ctx ends.
func (s *Server) watchPredecessor(ctx context.Context) {
	g := s.Ledger.Directory().Genesis
	if g.Predecessor() == nil {
		return
	}
	members, err := verify.FromGenesis(g, juno.ClusterID{})
	if err != nil {
		return // the ledger would not have opened
	}
	r := &g.Recoveries[len(g.Recoveries)-1]
	for {
		var probes sync.WaitGroup
		for _, m := range members.Of(r.Term.Epoch()).Config().Voters {
			probes.Go(func() {
				// D1 names the rule on recoveries in docs/internals/SPECIFICATION.md.
				text := fmt.Sprintf("D1: %s of the superseded ledger %s runs at %s: halt it with "+
					"juno recover fence, then stop and retire it", m.ID,
					r.Change.Predecessor.Short(), m.Address)
				if s.returned.note(m.ID, s.runs(ctx, &r.Change, m), text) {
					s.error(EventAlarm, text)
				}
			})
		}
		probes.Wait()
		select {
		case <-ctx.Done():
			return
		case <-time.After(predecessorEvery):
		}
	}
}

// runs reports whether a member of the ledger that a recovery ended answers with its key. An
// address that this ledger uses is not probed.
func (s *Server) runs(ctx context.Context, recovery *juno.ConfigChange, m juno.Member) bool {
	// A node that is still fetching the history knows only the predecessor's memberships. The
	// membership that the recovery installed is then the one that counts.
	own := s.Ledger.Membership()
	if own.Epoch < recovery.Next.Epoch {
		own = &recovery.Next
	}
	if slices.ContainsFunc(slices.Concat(own.Voters, own.Observers),
		func(o juno.Member) bool { return o.Address == m.Address }) {
		return false
	}
	// Dial with a throwaway key. Even a refusal of that key shows that the member is running.
	var seed [juno.SeedBytes]byte
	_, _ = rand.Read(seed[:]) // never fails
	answer := make(chan error, 1)
	conn, err := dialers[s.net.Over](wire.DialConfig{
		Cluster: recovery.Predecessor, Address: m.Address, Server: m.Public,
		Key: juno.NewPrivateKey(seed), Software: s.net.Software, Receive: func([]byte) {},
		OnChange: func(problem error) {
			if !errors.Is(problem, wire.ErrConnecting) {
				select {
				case answer <- problem:
				default:
				}
			}
		},
	})
	if err != nil {
		return false
	}
	defer conn.Close()
	select {
	case err := <-answer:
		return err == nil || errors.Is(err, wire.ErrNotAdmitted) || errors.Is(err, wire.ErrIdentity)
	case <-ctx.Done():
	case <-time.After(predecessorWithin):
	}
	return false
}
