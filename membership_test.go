package juno

import (
	"errors"
	"math"
	"slices"
	"strings"
	"testing"
)

// TestQuorumTable is the table of docs/internals/SPECIFICATION.md §3.1.
func TestQuorumTable(t *testing.T) {
	for _, c := range [][3]int{
		{1, 0, 1},
		{2, 0, 2},
		{3, 0, 2},
		{4, 1, 3},
		{5, 1, 4},
		{6, 1, 4},
		{7, 2, 5},
		{8, 2, 6},
		{9, 2, 6},
		{10, 3, 7},
		{11, 3, 8},
		{12, 3, 8},
		{13, 4, 9},
		{16, 5, 11},
		{20, 6, 14},
		{31, 10, 21},
		{100, 33, 67},
	} {
		if f, q := Faulty(c[0]), quorum(c[0]); f != c[1] || q != c[2] {
			t.Errorf("n=%d: f=%d q=%d, want f=%d q=%d", c[0], f, q, c[1], c[2])
		}
	}
	if f := Faulty(0); f != 0 {
		t.Errorf("f of nobody is %d", f)
	}
}

// TestQuorumsMeet is what quorums are for: two of them share a correct voter, the correct voters
// alone are one, and there is no smaller one that would do.
func TestQuorumsMeet(t *testing.T) {
	for n := 1; n <= VotersMax; n++ {
		f, q := Faulty(n), quorum(n)
		if 2*q-n < f+1 {
			t.Errorf("n=%d: quorums of %d share %d voters, %d can be faulty", n, q, 2*q-n, f)
		}
		if n-f < q {
			t.Errorf("n=%d: %d correct voters are no quorum of %d", n, n-f, q)
		}
		if 2*(q-1)-n >= f+1 {
			t.Errorf("n=%d: %d voters would do, the quorum is %d", n, q-1, q)
		}
		if 3*f >= n || 3*(f+1) < n {
			t.Errorf("n=%d: f=%d", n, f)
		}
	}
}

func TestLeader(t *testing.T) {
	for n := 1; n <= 13; n++ {
		c := testGenesis(n).Config
		for _, first := range c.Voters {
			c.FirstLeader = first.ID
			if got := c.Leader(TermOf(3, 0)); got != first.ID {
				t.Errorf("n=%d: round 0 is led by %s, want %s", n, got, first.ID)
			}
			seen := make(map[NodeID]bool)
			for round := uint32(math.MaxUint32 - 5); round != 40; round++ {
				l := c.Leader(TermOf(0, round))
				at := c.voterIndex(l)
				want := (uint64(c.voterIndex(first.ID)) + uint64(round)) % uint64(n)
				if uint64(at) != want {
					t.Fatalf("n=%d: round %d is led by voter %d, want %d", n, round, at, want)
				}
				seen[l] = true
			}
			if len(seen) != n {
				t.Errorf("n=%d: %d voters lead", n, len(seen))
			}
		}
	}
}

func TestMembers(t *testing.T) {
	c := testGenesis(4).Config
	if m, voting, ok := c.Member(3); !ok || !voting || m.ID != 3 {
		t.Errorf("member 3: %v %t %t", m, voting, ok)
	}
	if m, voting, ok := c.Member(200); !ok || voting || m.ID != 200 {
		t.Errorf("member 200: %v %t %t", m, voting, ok)
	}
	if _, _, ok := c.Member(5); ok {
		t.Error("there is a member 5")
	}
	if _, ok := c.Voter(200); ok {
		t.Error("an observer votes")
	}
	ring, err := c.Keyring(testGenesis(4).ID())
	if err != nil {
		t.Fatal(err)
	}
	for subject, role := range map[string]Role{
		"node1": RoleNode, "node200": RoleNode,
		"ada": RoleAdmin,
	} {
		if keys := ring.Current(subject, 1<<40); len(keys) != 1 || keys[0].Role != role {
			t.Errorf("keys of %s: %v", subject, keys)
		}
	}
}

func TestMembershipCheck(t *testing.T) {
	for want, change := range map[string]func(*EpochConfig){
		"":                func(*EpochConfig) {},
		"0 voters":        func(c *EpochConfig) { c.Voters = nil },
		"first leader":    func(c *EpochConfig) { c.FirstLeader = 200 },
		"can never sign":  func(c *EpochConfig) { c.AdminThreshold = 3 },
		"-1 of 2 admins":  func(c *EpochConfig) { c.AdminThreshold = -1 },
		"every 0 entries": func(c *EpochConfig) { c.CheckpointEvery = 0 },
		"must be sorted":  func(c *EpochConfig) { slices.Reverse(c.Voters) },
		"sorted, each once": func(c *EpochConfig) {
			c.Observers = append(c.Observers, c.Observers[0])
		},
		"admins must be":    func(c *EpochConfig) { slices.Reverse(c.Admins) },
		"both votes":        func(c *EpochConfig) { c.Observers[0].ID = 2 },
		"each once":         func(c *EpochConfig) { c.Voters[0].ID = 0; c.FirstLeader = 0 },
		"exists already":    func(c *EpochConfig) { c.Voters[1].Public = c.Voters[0].Public },
		"as a key of":       func(c *EpochConfig) { c.Admins[1].Public = c.Voters[0].Public },
		"control character": func(c *EpochConfig) { c.Voters[0].Address = "a\r\nb" },
		"at most 256": func(c *EpochConfig) {
			c.Voters[0].Address = strings.Repeat("a", 257)
		},
		"admin: name": func(c *EpochConfig) { c.Admins[0].Name = "" },
	} {
		c := testGenesis(4).Config
		change(&c)
		err := c.Check()
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got error %v", want, err)
		}
	}
}

func TestGenesisCheck(t *testing.T) {
	for want, change := range map[string]func(*Genesis){
		"":                  func(*Genesis) {},
		"epoch 1":           func(g *Genesis) { g.Config.Epoch = 1 },
		"created at -1":     func(g *Genesis) { g.Created = -1 },
		"there twice":       func(g *Genesis) { g.Clients[1].Name = "alice" },
		"has role node":     func(g *Genesis) { g.Clients[1].Role = RoleNode },
		"0 bytes":           func(g *Genesis) { g.Clients[1].Name = "" },
		"small order":       func(g *Genesis) { g.Clients[1].Public = PublicKey{} },
		"node1: public key": func(g *Genesis) { g.Config.Voters[0].Public = PublicKey{1} },
		"not a point":       func(g *Genesis) { g.Config.Admins[0].Public = PublicKey{2} },
		"exists already":    func(g *Genesis) { g.Clients[1].Public = g.Clients[0].Public },
		"at most 10000":     func(g *Genesis) { g.Clients = make([]ClientKey, 10_001) },
		"membership":        func(g *Genesis) { g.Config.Voters = nil },
	} {
		g := testGenesis(4)
		change(g)
		err := g.Check()
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got error %v", want, err)
		}
	}
}

// TestGenesisID wants everything in a genesis to be in its name.
func TestGenesisID(t *testing.T) {
	names := map[ClusterID]string{testGenesis(4).ID(): "as it is"}
	for what, change := range map[string]func(*Genesis){
		"created": func(g *Genesis) { g.Created++ },
		"nonce":   func(g *Genesis) { g.Nonce[31]++ },
		"open":    func(g *Genesis) { g.Open = true },
		"voter":   func(g *Genesis) { g.Config.Voters[3].Address += "0" },
		"client":  func(g *Genesis) { g.Clients[1].Role = RoleOperator },
	} {
		g := testGenesis(4)
		change(g)
		if other, taken := names[g.ID()]; taken {
			t.Errorf("another %s gives the same id as %s", what, other)
		}
		names[g.ID()] = what
	}
}

func TestConfigChange(t *testing.T) {
	g := testGenesis(4)
	present, cluster := &g.Config, g.ID()
	good := func() *ConfigChange { return testConfigChange(present, cluster) }
	parsed, err := ParseConfigChange(good().Payload())
	if err != nil {
		t.Fatal(err)
	}
	if err := parsed.Verify(present, cluster); err != nil {
		t.Fatal(err)
	}
	approve := func(c *ConfigChange) {
		c.Approvals = nil
		c.Approve(testKey(91), cluster)
		c.Approve(testKey(90), cluster)
	}
	again := func(c *ConfigChange) {
		c.Possessed = nil
		c.Possess(testKey(300), cluster)
		approve(c)
	}
	for name, change := range map[string]func(*ConfigChange){
		"one approval":       func(c *ConfigChange) { c.Approvals = c.Approvals[:1] },
		"one approval twice": func(c *ConfigChange) { c.Approvals[1] = c.Approvals[0] },
		"no approvals":       func(c *ConfigChange) { c.Approvals = nil },
		"approval of a node": func(c *ConfigChange) { c.Approve(testKey(51), cluster) },
		"approval of nobody": func(c *ConfigChange) { c.Approve(testKey(5), cluster) },
		"approval elsewhere": func(c *ConfigChange) { c.Approve(testKey(90), Hash{1}) },
		"approval damaged":   func(c *ConfigChange) { c.Approvals[0].Signature[1] ^= 1 },
		"approved before":    func(c *ConfigChange) { c.Next.CheckpointEvery++ },
		"another base":       func(c *ConfigChange) { c.Previous[0] ^= 1; again(c) },
		"the same epoch":     func(c *ConfigChange) { c.Next.Epoch = 0; again(c) },
		"two epochs on":      func(c *ConfigChange) { c.Next.Epoch = 2; again(c) },
		"no proof":           func(c *ConfigChange) { c.Possessed = nil },
		"proof damaged":      func(c *ConfigChange) { c.Possessed[0].Signature[1] ^= 1 },
		"proof of a known key": func(c *ConfigChange) {
			c.Possess(testKey(51), cluster)
		},
		"proof of a stranger": func(c *ConfigChange) { c.Possess(testKey(5), cluster) },
		"key of small order": func(c *ConfigChange) {
			c.Next.Voters = slices.Clone(c.Next.Voters)
			c.Next.Voters[4].Public = PublicKey{1}
			c.Possessed = []Approval{{PublicKey{1}.ID(), Signature{1}}}
			approve(c)
		},
	} {
		c := good()
		change(c)
		if err := c.Verify(present, cluster); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
	frozen := *present
	frozen.AdminThreshold = 0
	c := testConfigChange(&frozen, cluster)
	if err := c.Verify(&frozen, cluster); !errors.Is(err, ErrNotApproved) {
		t.Errorf("a frozen membership was changed: %v", err)
	}
}

// A struct that a program builds has not passed the decoder, which refuses a repeated key.
func TestAdministratorCountsOnce(t *testing.T) {
	s := newScene(t, 4)
	present := s.genesis.Config
	present.AdminThreshold = 2
	m := &ModeChange{Halted: true, Nonce: 1}
	m.Approve(testKey(90), s.cluster)
	m.Approvals = slices.Repeat(m.Approvals, 2)
	if err := m.Verify(&present, s.cluster, 0); !errors.Is(err, ErrNotApproved) {
		t.Errorf("a halt with one approval twice: %v, want ErrNotApproved", err)
	}
	r := s.recovered().Recoveries[0]
	r.Approvals, r.Halts = slices.Repeat(r.Approvals[:1], 2), slices.Repeat(r.Halts[:1], 2)
	if err := r.CheckApprovals(&present); !errors.Is(err, ErrNotApproved) {
		t.Errorf("a recovery with one approval twice: %v, want ErrNotApproved", err)
	}
	m.Approve(testKey(91), s.cluster)
	if err := m.Verify(&present, s.cluster, 0); err != nil {
		t.Errorf("two administrators, one of them twice: %v", err)
	}
}

// TestApprovalsHaveOneOrder: two orders of the same approvals would be two encodings.
func TestApprovalsHaveOneOrder(t *testing.T) {
	m := &ModeChange{Nonce: 1}
	m.Approve(testKey(90), Hash{})
	m.Approve(testKey(91), Hash{})
	other := &ModeChange{Nonce: 1}
	other.Approve(testKey(91), Hash{})
	other.Approve(testKey(90), Hash{})
	other.Approve(testKey(90), Hash{})
	if string(m.Payload()) != string(other.Payload()) || len(other.Approvals) != 2 {
		t.Error("the order of signing is visible")
	}
	for _, bad := range [][]Approval{
		{m.Approvals[1], m.Approvals[0]}, {m.Approvals[0], m.Approvals[0]},
	} {
		m.Approvals = bad
		if _, err := ParseModeChange(m.Payload()); !errors.Is(err, ErrMalformed) {
			t.Errorf("approvals out of order: %v", err)
		}
	}
}

func TestModeChange(t *testing.T) {
	g := testGenesis(4)
	cluster := g.ID()
	make := func(change func(*ModeChange), signers ...int) *ModeChange {
		m := &ModeChange{Halted: true, Nonce: 7, Reason: "audit"}
		for _, s := range signers {
			m.Approve(testKey(s), cluster)
		}
		change(m)
		return m
	}
	same := func(*ModeChange) {}
	for name, c := range map[string]struct {
		m      *ModeChange
		newest uint64
		ok     bool
	}{
		"approved":          {make(same, 90, 91), 6, true},
		"one approval":      {make(same, 90), 6, false},
		"a node's approval": {make(same, 90, 51), 6, false},
		"replayed":          {make(same, 90, 91), 7, false},
		"other reason":      {make(func(m *ModeChange) { m.Reason = "x" }, 90, 91), 6, false},
		"other mode":        {make(func(m *ModeChange) { m.Halted = false }, 90, 91), 6, false},
		"other nonce":       {make(func(m *ModeChange) { m.Nonce++ }, 90, 91), 6, false},
	} {
		parsed, err := ParseModeChange(c.m.Payload())
		if err != nil {
			t.Fatal(err)
		}
		if err := parsed.Verify(&g.Config, cluster, c.newest); (err == nil) != c.ok {
			t.Errorf("%s: %v", name, err)
		}
	}
	long := &ModeChange{Nonce: 1, Reason: strings.Repeat("x", modeReasonBytesMax+1)}
	if _, err := ParseModeChange(long.Payload()); err == nil {
		t.Error("a reason beyond its limit is taken")
	}
}

// verify checks a certificate of the scene: against its log, or without one if it is detached.
func (s *scene) verify(c *QuorumCertificate) error {
	epoch := min(int(c.Term.Epoch()), len(s.configs)-1)
	if c.Detached {
		return c.Verify(&s.configs[epoch], s.rings[epoch], nil)
	}
	return c.Verify(&s.configs[epoch], s.rings[epoch], s)
}

func TestCertificatesAccepted(t *testing.T) {
	for _, voters := range []int{1, 2, 3, 4, 5, 7, 10} {
		s := newScene(t, voters)
		for _, kind := range []CertificateKind{Prepare, Commit} {
			for i := Index(1); i <= 10; i++ {
				if err := s.verify(s.certificate(kind, i)); err != nil {
					t.Errorf("%d voters, index %d: %v", voters, i, err)
				}
				for far := i; far <= 10 && s.entry(far).Term == s.entry(i).Term; far++ {
					if err := s.verify(s.detached(kind, i, far)); err != nil {
						t.Errorf("%d voters, index %d, votes up to %d: %v", voters, i, far, err)
					}
				}
			}
		}
	}
}

// TestTermMatch is rule F1 of docs/internals/SPECIFICATION.md: votes of a later term do not count
// for an entry of an earlier one, unless the entry ends their epoch.
func TestTermMatch(t *testing.T) {
	s := newScene(t, 4)
	later := func(index Index, term Term) *QuorumCertificate {
		c := s.certificate(Commit, index)
		c.Term = term
		for i := range c.Votes {
			c.Votes[i] = s.vote(c.Votes[i].Node, term, Commit, index)
		}
		return c
	}
	if err := s.verify(later(5, TermOf(0, 1))); err == nil ||
		!strings.Contains(err.Error(), "the entry is of term 0.0") {
		t.Errorf("votes of term 0.1 for an entry of term 0.0: %v", err)
	}
	if err := s.verify(later(8, TermOf(0, 2))); err != nil {
		t.Errorf("votes of term 0.2 for the membership change of term 0.1: %v", err)
	}
	if err := s.verify(later(8, TermOf(1, 0))); err == nil {
		t.Error("votes of epoch 1 for the membership change of epoch 0 count")
	}
	// A vote of term 0.1 for a position above an entry of term 0.0 does not count for that entry.
	c := s.certificate(Commit, 5)
	c.Term = TermOf(0, 1)
	for i := range c.Votes {
		c.Votes[i] = s.vote(c.Votes[i].Node, c.Term, Commit, 7)
	}
	if err := s.verify(c); err == nil {
		t.Error("votes of term 0.1 at its own entry count for an entry of term 0.0 below it")
	}
}

// TestVotesAhead lets votes be for later positions of the same chain, and of no other.
func TestVotesAhead(t *testing.T) {
	s := newScene(t, 4)
	c := s.certificate(Commit, 3)
	for i := range c.Votes {
		c.Votes[i] = s.vote(c.Votes[i].Node, 0, Commit, Index(3+i))
	}
	if err := s.verify(c); err != nil {
		t.Errorf("votes for 3, 4 and 5: %v", err)
	}
	c.Votes[2] = s.vote(3, 0, Commit, 2)
	if err := s.verify(c); err == nil {
		t.Error("a vote for the index before counts")
	}
	accepted := s.certificate(Prepare, 3)
	accepted.Kind = Commit
	if err := s.verify(accepted); err == nil {
		t.Error("accepted counts as prepared")
	}
	prepared := s.certificate(Commit, 3)
	prepared.Kind = Prepare
	if err := s.verify(prepared); err != nil {
		t.Errorf("prepared does not count as accepted: %v", err)
	}
}

// corruptions change one thing each of a valid certificate of four voters at index 5.
func corruptions(s *scene) map[string]func(*QuorumCertificate) {
	resign := func(c *QuorumCertificate, i int, node NodeID, change func(*Vote)) {
		vote := c.Votes[i].Vote
		if vote.Prepared != nil {
			p := *vote.Prepared
			vote.Prepared = &p
		}
		change(&vote)
		c.Votes[i] = SignVote(nodeKey(node), s.cluster, vote)
	}
	return map[string]func(*QuorumCertificate){
		"one vote less":      func(c *QuorumCertificate) { c.Votes = c.Votes[:len(c.Votes)-1] },
		"no votes":           func(c *QuorumCertificate) { c.Votes = nil },
		"the same vote":      func(c *QuorumCertificate) { c.Votes[2] = c.Votes[1] },
		"one more, a double": func(c *QuorumCertificate) { c.Votes = append(c.Votes, c.Votes[0]) },
		"kind 0":             func(c *QuorumCertificate) { c.Kind = 0 },
		"kind 3":             func(c *QuorumCertificate) { c.Kind = 3 },
		"another term":       func(c *QuorumCertificate) { c.Term = TermOf(0, 1) },
		"another epoch":      func(c *QuorumCertificate) { c.Term = TermOf(1, 0) },
		"index 0":            func(c *QuorumCertificate) { c.Pos.Index = 0 },
		"the index before":   func(c *QuorumCertificate) { c.Pos.Index-- },
		"another hash":       func(c *QuorumCertificate) { c.Pos.Hash[9] ^= 1 },
		"vote: term": func(c *QuorumCertificate) {
			resign(c, 0, 1, func(v *Vote) { v.Term = 1 })
		},
		"vote: hash": func(c *QuorumCertificate) {
			resign(c, 0, 1, func(v *Vote) { v.Prepared.Hash[0] ^= 1 })
		},
		"vote: index too far": func(c *QuorumCertificate) {
			resign(c, 0, 1, func(v *Vote) { v.Prepared.Index += 1000 })
		},
		"vote: not prepared": func(c *QuorumCertificate) {
			resign(c, 0, 1, func(v *Vote) { v.Prepared = nil })
		},
		"vote: nothing": func(c *QuorumCertificate) {
			resign(c, 0, 1, func(v *Vote) { v.Prepared, v.Accepted = nil, nil })
		},
		"vote: of an observer": func(c *QuorumCertificate) {
			c.Votes[0].Node = 200
			c.Votes[0] = SignVote(testKey(49), s.cluster, c.Votes[0].Vote)
		},
		"vote: of nobody": func(c *QuorumCertificate) {
			resign(c, 0, 1, func(v *Vote) { v.Node = 77 })
		},
		"vote: in another": func(c *QuorumCertificate) { resign(c, 0, 2, func(*Vote) {}) },
		"vote: of an admin": func(c *QuorumCertificate) {
			c.Votes[0] = SignVote(testKey(90), s.cluster, c.Votes[0].Vote)
		},
		"vote: of a stranger": func(c *QuorumCertificate) {
			c.Votes[0] = SignVote(testKey(5), s.cluster, c.Votes[0].Vote)
		},
		"vote: in another cluster": func(c *QuorumCertificate) {
			c.Votes[0] = SignVote(nodeKey(1), Hash{1}, c.Votes[0].Vote)
		},
		"vote: under another kind": func(c *QuorumCertificate) {
			e := Seal(nodeKey(1), s.cluster, KindTermChange, c.Votes[0].Body())
			c.Votes[0].Signature = e.Signature
		},
		"vote: signature":  func(c *QuorumCertificate) { c.Votes[0].Signature[40] ^= 1 },
		"vote: key id":     func(c *QuorumCertificate) { c.Votes[0].Key[0] ^= 1 },
		"vote: unsigned":   func(c *QuorumCertificate) { c.Votes[0].Committed.Index++ },
		"vote: other node": func(c *QuorumCertificate) { c.Votes[0].Node = 4 },
	}
}

func TestCertificatesRefused(t *testing.T) {
	s := newScene(t, 4)
	for name, corrupt := range corruptions(s) {
		for _, detached := range []bool{false, true} {
			c := s.certificate(Commit, 5)
			if detached {
				c = s.detached(Commit, 5, 6)
			}
			if err := s.verify(c); err != nil {
				t.Fatal(err)
			}
			corrupt(c)
			if err := s.verify(c); err == nil {
				t.Errorf("%s (detached: %t): accepted", name, detached)
			}
		}
	}
	for name, corrupt := range map[string]func(*QuorumCertificate){
		"previous hash":   func(c *QuorumCertificate) { c.PrevHash[0] ^= 1 },
		"head: term":      func(c *QuorumCertificate) { c.Head.Term++ },
		"head: time":      func(c *QuorumCertificate) { c.Head.Time++ },
		"head: type":      func(c *QuorumCertificate) { c.Head.Type = EntryConfig },
		"head: payload":   func(c *QuorumCertificate) { c.Head.PayloadHash[0] ^= 1 },
		"link":            func(c *QuorumCertificate) { c.Headers[0].Time++ },
		"no links":        func(c *QuorumCertificate) { c.Headers = nil },
		"not detached":    func(c *QuorumCertificate) { c.Detached = false },
		"links backwards": func(c *QuorumCertificate) { slices.Reverse(c.Headers) },
	} {
		c := s.detached(Commit, 4, 6)
		corrupt(c)
		if err := c.Verify(&s.configs[0], s.rings[0], nil); err == nil {
			t.Errorf("detached, %s: accepted", name)
		}
	}
	c := s.certificate(Commit, 5)
	if err := c.Verify(&s.configs[0], s.rings[1], s); err != nil {
		t.Errorf("with the keys of a later epoch that still has these voters: %v", err)
	}
	other := newScene(t, 5)
	if err := c.Verify(&other.configs[0], other.rings[0], s); err == nil {
		t.Error("a quorum of four voters is one of five")
	}
}

// TestCertificateOfTooFew counts down from the quorum for every size.
func TestCertificateOfTooFew(t *testing.T) {
	for n := 1; n <= 13; n++ {
		s := newScene(t, n)
		c := s.certificate(Commit, 5)
		for c.Votes = c.Votes[:len(c.Votes)-1]; ; c.Votes = c.Votes[:len(c.Votes)-1] {
			if err := s.verify(c); err == nil {
				t.Errorf("n=%d: %d votes are a quorum", n, len(c.Votes))
			}
			if len(c.Votes) == 0 {
				break
			}
		}
	}
}

// TestDetach wants every certificate to stand alone once it is detached, with no more links than
// its votes need.
func TestDetach(t *testing.T) {
	s := newScene(t, 4)
	for far := Index(3); far <= 6; far++ {
		c := s.certificate(Commit, 3)
		c.Votes[1] = s.vote(2, 0, Commit, far)
		// A position beyond the prepared one is nothing that a commit needs.
		beyond := s.pos(6)
		vote := c.Votes[2].Vote
		vote.Accepted = &beyond
		c.Votes[2] = SignVote(nodeKey(3), s.cluster, vote)
		d, err := c.Detach(s)
		if err != nil {
			t.Fatal(err)
		}
		if err := d.Verify(&s.configs[0], s.rings[0], nil); err != nil {
			t.Errorf("votes up to %d: %v", far, err)
		}
		if got, want := len(d.Headers), int(far-3); got != want {
			t.Errorf("votes up to %d: %d links, want %d", far, got, want)
		}
		if again, err := d.Detach(nil); err != nil || again != d {
			t.Errorf("a detached certificate is detached again: %v", err)
		}
	}
	c := s.certificate(Commit, 3)
	far := Pos{Index: 3 + certificateHeadersMax + 1}
	vote := c.Votes[0].Vote
	vote.Prepared, vote.Accepted = &far, &far
	c.Votes[0] = SignVote(nodeKey(1), s.cluster, vote)
	if _, err := c.Detach(s); err == nil {
		t.Error("more links than are allowed")
	}
}
