package cluster

import (
	"errors"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/cluster/consensus"
	"juno/db/state"
	"juno/internal/directory/recovery"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// recovered returns a ledger of one voter that has executed request 1, and the genesis of a
// successor of two voters with their keys.
func recovered(t *testing.T) (old *house, g *juno.Genesis, keys []juno.PrivateKey) {
	admin := juno.NewPrivateKey([32]byte{9})
	old = newHouse(t)
	must(0, old.n.Stop())
	old.genesis.Config.Admins = []juno.Admin{{Name: "ann", Public: admin.Public()}}
	old.genesis.Config.AdminThreshold = 1
	old.log, old.machine = newMemLog(old.genesis), &memMachine{}
	old.start()
	old.must(old.command(1, "x"))
	must(0, old.n.Flush(t.Context()))
	head := must(recovery.Prove(old.genesis, &recovery.Source{Certificates: old.log.proofs}))
	var voters []juno.Member
	for id := range juno.NodeID(2) {
		keys = append(keys, juno.NewPrivateKey([32]byte{10, byte(id)}))
		voters = append(voters, juno.Member{ID: id + 1, Public: keys[id].Public()})
	}
	g = must(recovery.Draft(old.genesis, head, voters, 1000))
	g.Recoveries[0].Approve(admin)
	return old, g, keys
}

// startSuccessor starts a node of a successor with the real validator, on a log that has these
// entries and, if there are any, the recovery.
func startSuccessor(
	t *testing.T, g *juno.Genesis, id juno.NodeID, key juno.PrivateKey, s *Switch, all []juno.Entry,
) *Node {
	log, prefix := newMemLog(g.Predecessor()), must(state.NewPrefix(g))
	if end := g.Recoveries[0].End(); len(all) > 0 {
		r := juno.EpochRecord{Payload: end.Entry.Payload, Certificate: end.Certificate}
		all = append(all[:len(all):len(all)], end.Entry)
		must(0, log.Write(Group{Entries: all, Records: []juno.Record{r.Record()}}))
	}
	for i := range all {
		must(0, prefix.Append(&all[i]))
	}
	st := log.stored()
	st.Ledger = g
	n := must(Start(Config{
		ID: id, Key: key, Cluster: g.ID(), Limits: consensus.DefaultLimits(), Stored: st, Log: log,
		Machine: &memMachine{}, Validator: prefix, Connect: s.Connect,
		Clock: func() juno.Millis { return 1000 }, Rand: rand.New(rand.NewPCG(1, uint64(id))),
	}))
	t.Cleanup(func() { _ = n.Stop() })
	return n
}

// A node that is still in an inherited epoch admits what is signed for the successor, and nothing
// else, although it has the number of the predecessor's only voter.
func TestAdmissionInInheritedEpoch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old, g, keys := recovered(t)
		lines := NewSwitch()
		h := &house{t: t, genesis: g, alice: old.alice}
		h.n = startSuccessor(t, g, 1, keys[0], lines, nil)
		if _, err := h.submit(old.command(2, "y")); !errors.Is(err, juno.ErrBadSignature) {
			t.Errorf("a command of the predecessor: %v", err)
		}
		again := must(h.n.Submit(h.command(1, "x")))
		fresh := must(h.n.Submit(h.command(2, "y")))
		<-time.After(5 * time.Second) // of synctest's clock, with several sweeps
		if s := h.n.Status(); !s.Inherited || s.Role != consensus.Observer || s.Last.Index != 0 {
			t.Fatalf("without a peer: %+v", s)
		}

		startSuccessor(t, g, 2, keys[1], lines, old.log.entries)
		recovery := g.Recoveries[0].Entry()
		if out := must(again.Wait(t.Context())); out[0].Index >= recovery.Index {
			t.Errorf("the request of before was executed again: %+v", out)
		}
		if out := must(fresh.Wait(t.Context())); out[0].Index <= recovery.Index {
			t.Errorf("the new request: %+v", out)
		}
		if _, err := h.submit(old.command(3, "z")); !errors.Is(err, juno.ErrBadSignature) {
			t.Errorf("a command of the predecessor, later: %v", err)
		}
		for _, live := range []*house{old, h} {
			_, err := live.submit(must(NewProposal(juno.EntryConfig, recovery.Payload)))
			if !errors.Is(err, juno.ErrRecovery) {
				t.Errorf("a recovery as a proposal: %v", err)
			}
		}
	})
}

func TestPermanentHalt(t *testing.T) {
	h, g, _ := recovered(t)
	resume := &juno.ModeChange{Nonce: juno.FinalNonce}
	resume.Approve(juno.NewPrivateKey([32]byte{9}), h.genesis.ID())
	for range 2 { // before and after a restart
		must(0, h.n.Halt(g.Recoveries[0].Halt()))
		for _, p := range []*Proposal{
			h.command(2, "y"), must(NewProposal(juno.EntryMode, resume.Payload())),
		} {
			if _, err := h.submit(p); !errors.Is(err, juno.ErrHalted) {
				t.Errorf("a proposal of type %s: %v", p.entries[0].Type, err)
			}
		}
		must(0, h.n.Stop())
		h.start()
		if s := h.n.Status(); !s.Superseded || s.Last != g.Recoveries[0].Change.Head {
			t.Errorf("after a restart: %+v", s)
		}
	}
}
