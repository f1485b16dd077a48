package juno

import (
	"errors"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// recovered returns the genesis of a successor that continues the scene after entry 6.
func (s *scene) recovered() *Genesis {
	c := s.detached(Prepare, 6, 6)
	g := recoveredAfter(s.genesis, c.Pos)
	g.Recoveries[0].Certificate = c
	g.Recoveries[0].Approve(testKey(90))
	return g
}

// recoveredAfter returns a successor with one new voter, no certificate and no approvals.
func recoveredAfter(g *Genesis, head Pos, ends ...EpochChange) *Genesis {
	present := g.FirstConfig()
	next := *present
	next.Epoch += uint32(len(ends)) + 1
	next.Voters = []Member{{ID: 1, Address: "127.0.0.1:1", Public: testKey(70).Public()}}
	next.Observers, next.FirstLeader = nil, 1
	successor := *g
	successor.Recoveries = append(slices.Clone(g.Recoveries), Recovery{
		Epochs: ends, Term: TermOf(next.Epoch-1, 0), Time: g.Created + 1000,
		Change: ConfigChange{Previous: present.Hash(), Next: next, Predecessor: g.ID(), Head: head},
	})
	return &successor
}

// twiceRecovered has epochs 0 and 1 of the scene, epoch 2 of a successor, and begins epoch 3.
func (s *scene) twiceRecovered() *Genesis {
	end := EpochChange{Prev: s.hashes[7], Entry: *s.entry(8), Certificate: s.detached(Commit, 8, 8)}
	once := recoveredAfter(s.genesis, end.Certificate.Pos, end)
	return recoveredAfter(once, once.Recoveries[0].Pos())
}

func TestRecoveredGenesis(t *testing.T) {
	s := newScene(t, 4)
	g := s.twiceRecovered()
	back, err := ParseGenesis(AppendGenesis(nil, g))
	if err != nil || back.ID() != g.ID() || len(back.Recoveries) != 2 {
		t.Fatalf("read again: %+v, %v", back, err)
	}
	once := g.Predecessor()
	if !reflect.DeepEqual(once.Predecessor(), s.genesis) || s.genesis.Predecessor() != nil {
		t.Errorf("the first predecessor is %+v", once.Predecessor())
	}
	ids := []ClusterID{s.cluster, s.cluster, once.ID(), g.ID(), g.ID()}
	for epoch, want := range ids {
		if got := g.IDOf(uint32(epoch)); got != want {
			t.Errorf("epoch %d signs under %s, want %s", epoch, got, want)
		}
	}
	if len(slices.Compact(ids)) != 3 || g.Origin() != s.cluster || g.FirstConfig().Epoch != 3 {
		t.Errorf("identities %v, origin %s, epoch %d", ids, g.Origin(), g.FirstConfig().Epoch)
	}
	inherited := g.Epochs(nil)
	for i, e := range inherited {
		if c := e.Certificate; e.Entry.ChainHash(e.Prev) != c.Pos.Hash ||
			c.Pos.Index != Index(8+i) || (len(c.Votes) == 0) != (i > 0) {
			t.Errorf("end of epoch %d: %+v", i, c)
		}
	}
	known := make([]EpochChange, 4) // what it says of inherited epochs does not count
	known[3].Entry.Index = 99
	if all := g.Epochs(known); len(inherited) != 3 ||
		!reflect.DeepEqual(all, append(inherited, known[3])) {
		t.Errorf("epochs: %+v", all)
	}
}

// TestRecoveredID: the identity covers what a recovery decides, and not how that is proven.
func TestRecoveredID(t *testing.T) {
	s := newScene(t, 1)
	for what, change := range map[string]func(*Recovery){
		"term":        func(r *Recovery) { r.Term++ },
		"time":        func(r *Recovery) { r.Time++ },
		"head":        func(r *Recovery) { r.Change.Head.Hash[0]++ },
		"index":       func(r *Recovery) { r.Change.Head.Index++ },
		"previous":    func(r *Recovery) { r.Change.Previous[0]++ },
		"predecessor": func(r *Recovery) { r.Change.Predecessor[0]++ },
		"voter":       func(r *Recovery) { r.Change.Next.Voters[0].Public = testKey(71).Public() },
		"":            func(r *Recovery) { r.Certificate, r.Approvals, r.Halts = nil, nil, nil },
	} {
		g := s.recovered()
		change(&g.Recoveries[0])
		if same := g.ID() == s.recovered().ID(); same != (what == "") {
			t.Errorf("another %q gives the same identity: %t", what, same)
		}
	}
}

func TestRecoveriesCheck(t *testing.T) {
	s := newScene(t, 4)
	first := func(g *Genesis) *Recovery { return &g.Recoveries[0] }
	last := func(g *Genesis) *Recovery { return &g.Recoveries[1] }
	for want, change := range map[string]func(*Genesis){
		"recovery 1: it continues": func(g *Genesis) { g.Nonce[31]++ },
		"recovery 2: it continues": func(g *Genesis) { first(g).Time++ },
		"want the end of epoch 0":  func(g *Genesis) { first(g).Epochs = nil },
		"term 3.0 and epoch 3":     func(g *Genesis) { last(g).Term = TermOf(3, 0) },
		"term 2.0 and epoch 4":     func(g *Genesis) { last(g).Change.Next.Epoch++ },
		"recovery 2: membership":   func(g *Genesis) { last(g).Change.Next.Voters = nil },
		"small order":              func(g *Genesis) { clear(g.FirstConfig().Voters[0].Public[:]) },
		"time -1":                  func(g *Genesis) { last(g).Time = -1 },
		"after entry 92233":        func(g *Genesis) { last(g).Change.Head.Index = math.MaxInt64 },
	} {
		g := s.twiceRecovered()
		change(g)
		if err := g.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got error %v", want, err)
		}
		if _, err := ParseGenesis(AppendGenesis(nil, g)); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: read with error %v", want, err)
		}
	}
}

func TestRecoveriesLimits(t *testing.T) {
	g := testGenesis(1)
	plain, recovered := AppendGenesis(nil, g), AppendGenesis(nil, recoveredAfter(g, Pos{}))
	for what, b := range map[string][]byte{
		"no recovery": slices.Concat([]byte{recoveredVersion}, plain, []byte{0}),
		"nested":      append([]byte{recoveredVersion}, recovered...),
	} {
		if _, err := ParseGenesis(b); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: %v", what, err)
		}
	}
	for n := range Index(recoveriesMax + 1) {
		if g = recoveredAfter(g, Pos{Index: n}); n < recoveriesMax-1 {
			continue
		}
		_, err := ParseGenesis(AppendGenesis(nil, g))
		if fits := n < recoveriesMax; (err == nil) != fits || (g.Check() == nil) != fits {
			t.Errorf("%d recoveries: %v, %v", n+1, err, g.Check())
		}
	}
}

// TestRecoveryApprovals: the approvals count for one recovery, and never extend the predecessor.
func TestRecoveryApprovals(t *testing.T) {
	s := newScene(t, 4)
	present := s.genesis.Config
	present.AdminThreshold = 1
	r := s.recovered().Recoveries[0]
	if err := errors.Join(r.CheckApprovals(&present),
		r.Halt().Verify(&present, s.cluster, FinalNonce-1)); err != nil {
		t.Fatal(err)
	}
	for what, change := range map[string]func(*Recovery){
		"another recovery": func(r *Recovery) { r.Time++ },
		"no approval":      func(r *Recovery) { r.Approvals = nil },
		"no halt":          func(r *Recovery) { r.Halts = nil },
		"exchanged":        func(r *Recovery) { r.Approvals, r.Halts = r.Halts, r.Approvals },
		"a voter's": func(r *Recovery) {
			r.Approvals, r.Halts = nil, nil
			r.Approve(testKey(70))
		},
	} {
		other := r
		change(&other)
		if err := other.CheckApprovals(&present); !errors.Is(err, ErrNotApproved) {
			t.Errorf("%s: %v", what, err)
		}
	}
	r.Change.Approve(testKey(90), s.cluster)
	r.Change.Possess(testKey(70), s.cluster)
	if err := r.Change.Verify(&present, s.cluster); !errors.Is(err, ErrRecovery) {
		t.Errorf("as a change of the predecessor: %v", err)
	}
	payload := r.Change.Payload()
	clear(payload[len(payload)-2*HashBytes-8:][:HashBytes])
	if _, err := ParseConfigChange(payload); !errors.Is(err, ErrMalformed) {
		t.Errorf("without a predecessor: %v", err)
	}
}
