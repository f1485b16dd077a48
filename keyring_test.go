package juno

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"juno/internal/test/testenv"
)

func testRing(t testing.TB) *Keyring {
	t.Helper()
	ring, err := testGenesis(4).Keyring()
	if err != nil {
		t.Fatal(err)
	}
	return ring
}

// ringState is all that can be seen of a keyring.
func ringState(k *Keyring) string {
	s := fmt.Sprint(k.Records())
	for _, r := range k.Records() {
		found, ok := k.Lookup(r.ID)
		s += fmt.Sprint(found, ok)
		for _, i := range []Index{0, 1, 5, 10, 20} {
			s += fmt.Sprint(k.Current(r.Subject, i))
		}
	}
	return s
}

// TestKeyringUndo makes changes as a log would, and takes them back to every earlier index: the
// keyring must be the one that it was there.
func TestKeyringUndo(t *testing.T) {
	testenv.Slow(t)
	rapid.Check(t, func(t *rapid.T) {
		g := testGenesis(4)
		ring, err := g.Keyring()
		if err != nil {
			t.Fatal(err)
		}
		at, next := Index(1), 1000
		before := map[Index]string{0: ringState(ring), 1: ringState(ring)}
		for range rapid.IntRange(0, 30).Draw(t, "changes") {
			step := Index(rapid.IntRange(0, 2).Draw(t, "step"))
			for i := range step {
				before[at+i] = ringState(ring)
			}
			at += step
			if rapid.Bool().Draw(t, "introduce") {
				subject := rapid.SampledFrom([]string{"alice", "bob", "carol"}).Draw(t, "subject")
				r := KeyRecord{Subject: subject, Role: RoleClient, Public: testKey(next).Public()}
				if rapid.IntRange(0, 4).Draw(t, "again") > 0 {
					next++
				}
				_ = ring.introduce(r, at) // refused if the key was introduced before
			} else {
				all := ring.Records()
				_ = ring.revoke(rapid.SampledFrom(all).Draw(t, "revoked").ID, KeyID{9}, at)
			}
			before[at] = ringState(ring)
		}
		for index := at; ; index-- {
			ring.TruncateTo(index)
			if got, want := ringState(ring), before[index]; got != want {
				t.Fatalf("taken back to %d:\n%s\nit was\n%s", index, got, want)
			}
			if index == 0 {
				break
			}
		}
		if len(ring.changes) != 0 || len(ring.byID) != len(g.Clients) ||
			len(ring.bySubject) != len(g.Clients) {
			t.Fatalf("something is left over: %+v", ring)
		}
	})
}

func TestKeyringValidity(t *testing.T) {
	ring := testRing(t)
	bob := testKey(2)
	id := bob.Public().ID()
	if err := ring.revoke(id, KeyID{1}, 10); err != nil {
		t.Fatal(err)
	}
	next := testKey(22)
	if err := ring.introduce(KeyRecord{
		Subject: "bob", Role: RoleClient, Public: next.Public(),
		IntroducedBy: id,
	}, 10); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		key   PrivateKey
		index Index
		want  error
	}{
		{bob, 0, ErrKeyNotValid}, // genesis keys begin with entry 1
		{bob, 1, nil},
		{bob, 10, nil}, // the entry that ends it is still signed by it
		{bob, 11, ErrKeyNotValid},
		{next, 10, ErrKeyNotValid},
		{next, 11, nil},
		{next, 1 << 60, nil},
		{testKey(3), 11, ErrUnknownKey},
	} {
		e := Seal(c.key, ring.Cluster(), KindCommand, []byte("body"))
		v, err := ring.Open(e, c.index)
		if !errors.Is(err, c.want) || (c.want == nil && v.Signer().Subject != "bob") {
			t.Errorf("%s at %d: error %v, want %v", c.key, c.index, err, c.want)
		}
		if c.want != nil && v.Signer() != (KeyRecord{}) {
			t.Errorf("%s at %d: refused, and yet verified", c.key, c.index)
		}
	}
	if err := ring.revoke(id, KeyID{1}, 12); !errors.Is(err, ErrKeyNotValid) {
		t.Errorf("a key that ended is ended again: %v", err)
	}
	if err := ring.revoke(KeyID{7}, KeyID{1}, 12); !errors.Is(err, ErrUnknownKey) {
		t.Errorf("an unknown key is ended: %v", err)
	}
	if err := ring.introduce(KeyRecord{Subject: "eve", Public: bob.Public()}, 12); !errors.Is(err,
		ErrKeyExists) {
		t.Errorf("a key that ended comes back: %v", err)
	}
}

// TestOpenAll wants the same answers as of Open, one by one, in any mixture.
func TestOpenAll(t *testing.T) {
	ring := testRing(t)
	alice, bob, cluster := testKey(1), testKey(2), ring.Cluster()
	good := Seal(alice, cluster, KindCommand, []byte("one"))
	otherBody, otherKind, otherKey := good, good, good
	otherBody.Body = []byte("two")
	otherKind.Kind = KindBatch
	otherKey.Key = bob.Public().ID()
	all := []Envelope{
		good, otherBody, otherKind, otherKey,
		Seal(alice, Hash{1}, KindCommand, []byte("another cluster")),
		Seal(bob, cluster, KindBatch, nil),
		Seal(testKey(3), cluster, KindCommand, []byte("nobody")),
	}
	batch := NewBatchVerifier(0)
	for range 2 { // the batch is used again
		for i, o := range ring.OpenAllWith(batch, all, 5) {
			v, err := ring.Open(all[i], 5)
			if fmt.Sprint(o.Err) != fmt.Sprint(err) || o.Verified.Signer() != v.Signer() {
				t.Errorf("statement %d: together %v, alone %v", i, o.Err, err)
			}
			if want := i == 0 || i == 5; (o.Err == nil) != want {
				t.Errorf("statement %d: error %v", i, o.Err)
			}
		}
	}
	if got := ring.OpenAll(nil, 5); len(got) != 0 {
		t.Errorf("nothing gives %v", got)
	}
}

func TestNewKeyringRefuses(t *testing.T) {
	r := KeyRecord{Subject: "a", Role: RoleClient, Public: testKey(1).Public()}
	if _, err := NewKeyring(Hash{}, []KeyRecord{r}); err == nil {
		t.Error("a record whose id is not its key's is taken")
	}
	r.ID = r.Public.ID()
	if _, err := NewKeyring(Hash{}, []KeyRecord{r, r}); !errors.Is(err, ErrKeyExists) {
		t.Errorf("a key twice: error %v", err)
	}
}

// TestKeyringInvariants wants a keyring that is used against its contract to stop the program.
func TestKeyringInvariants(t *testing.T) {
	for what, f := range map[string]func(*Keyring){
		"a change before the last one": func(k *Keyring) {
			_ = k.introduce(KeyRecord{Subject: "a", Public: testKey(7).Public()}, 4)
		},
		"undoing what is committed": func(k *Keyring) { k.Forget(5); k.TruncateTo(4) },
		"a change below what is settled": func(k *Keyring) {
			k.Forget(9)
			_ = k.revoke(testKey(2).Public().ID(), KeyID{}, 8)
		},
	} {
		ring := testRing(t)
		err := ring.introduce(KeyRecord{Subject: "x", Public: testKey(6).Public()}, 5)
		if err != nil {
			t.Fatal(err)
		}
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s: no panic", what)
				}
			}()
			f(ring)
		}()
	}
}

func TestKeyringForget(t *testing.T) {
	ring := testRing(t)
	for i := range 10 {
		r := KeyRecord{Subject: "x", Role: RoleClient, Public: testKey(100 + i).Public()}
		if err := ring.introduce(r, Index(i)); err != nil {
			t.Fatal(err)
		}
	}
	ring.Forget(4)
	if n := len(ring.changes); n != 5 {
		t.Errorf("%d changes are kept, want those at 5 to 9", n)
	}
	ring.TruncateTo(4)
	if n := len(ring.Records()); n != 2+5 {
		t.Errorf("%d keys, want 2 of genesis and those of 0 to 4", n)
	}
}

// TestKeyOpTable is who may change which key.
func TestKeyOpTable(t *testing.T) {
	alice, bob, carol := testKey(1), testKey(2), testKey(3) // alice is an operator
	fresh := testKey(30)
	ended := testKey(31)
	for _, c := range []struct {
		name   string
		op     KeyOp
		signer PrivateKey
		key    *PrivateKey
		want   error // errAny for "refused, whatever the words"
	}{
		{"operator registers", KeyOp{Action: KeyRegister, Subject: "dan"}, alice, &fresh, nil},
		{"client registers", KeyOp{Action: KeyRegister, Subject: "dan"}, bob, &fresh, errAny},
		{
			"registers one that is there",
			KeyOp{Action: KeyRegister, Subject: "bob"},
			alice, &fresh,
			ErrKeyExists,
		},
		{
			"registers one whose keys ended",
			KeyOp{Action: KeyRegister, Subject: "ex"},
			alice, &fresh,
			nil,
		},
		{
			"registers a known key",
			KeyOp{Action: KeyRegister, Subject: "dan"},
			alice, &bob,
			ErrKeyExists,
		},
		{
			"registers an ended key",
			KeyOp{Action: KeyRegister, Subject: "dan"},
			alice, &ended,
			ErrKeyExists,
		},
		{
			"stranger registers",
			KeyOp{Action: KeyRegister, Subject: "dan"},
			carol, &fresh,
			ErrUnknownKey,
		},
		{
			"ended key registers",
			KeyOp{Action: KeyRegister, Subject: "dan"},
			ended, &fresh,
			ErrKeyNotValid,
		},
		{
			"registers an operator",
			KeyOp{Action: KeyRegister, Subject: "dan", Role: RoleOperator},
			alice, &fresh, nil,
		},
		{
			"rotates his own",
			KeyOp{Action: KeyRotate, Subject: "bob", Ends: bob.Public().ID()},
			bob,
			&fresh, nil,
		},
		{"operator rotates another's", KeyOp{
			Action: KeyRotate, Subject: "bob",
			Ends: bob.Public().ID(),
		}, alice, &fresh, errAny},
		{"rotates under another name", KeyOp{
			Action: KeyRotate, Subject: "alice",
			Ends: bob.Public().ID(),
		}, bob, &fresh, ErrKeyNotValid},
		{"rotates to a higher role", KeyOp{
			Action: KeyRotate, Subject: "bob", Role: RoleOperator,
			Ends: bob.Public().ID(),
		}, bob, &fresh, errAny},
		{"rotates to his own key", KeyOp{
			Action: KeyRotate, Subject: "bob",
			Ends: bob.Public().ID(),
		}, bob, &bob, ErrKeyExists},
		{
			"revokes his own",
			KeyOp{Action: KeyRevoke, Subject: "bob", Ends: bob.Public().ID()},
			bob,
			nil, nil,
		},
		{"operator revokes another's", KeyOp{
			Action: KeyRevoke, Subject: "bob",
			Ends: bob.Public().ID(),
		}, alice, nil, nil},
		{"client revokes another's", KeyOp{
			Action: KeyRevoke, Subject: "alice",
			Ends: alice.Public().ID(),
		}, bob, nil, errAny},
		{
			"revokes an ended key",
			KeyOp{Action: KeyRevoke, Subject: "ex", Ends: ended.Public().ID()},
			alice, nil, ErrKeyNotValid,
		},
		{
			"revokes an unknown key",
			KeyOp{Action: KeyRevoke, Subject: "bob", Ends: KeyID{7}},
			alice,
			nil, ErrKeyNotValid,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			ring := testRing(t)
			ex := KeyRecord{Subject: "ex", Role: RoleClient, Public: ended.Public()}
			if err := errors.Join(ring.introduce(ex, 1),
				ring.revoke(ended.Public().ID(), alice.Public().ID(), 2)); err != nil {
				t.Fatal(err)
			}
			before := ringState(ring)
			op := c.op
			op.Request = 1
			if op.Role == 0 {
				op.Role = RoleClient
			}
			op.Sign(c.signer, c.key, ring.Cluster())
			parsed, err := ParseKeyOp(op.Payload())
			if err != nil || parsed != op {
				t.Fatalf("the change comes back as %+v, %v", parsed, err)
			}
			_, err = parsed.Verify(KeyPolicy{}, ring, 5)
			switch {
			case c.want == nil && err != nil, c.want != nil && err == nil,
				c.want != errAny && !errors.Is(err, c.want):
				t.Fatalf("error %v, want %v", err, c.want)
			case ringState(ring) != before:
				t.Fatal("judging changed the keyring")
			case err != nil:
				return
			}
			applyAndCheck(t, ring, &parsed)
		})
	}
}

var errAny = errors.New("any error")

// applyAndCheck makes a change at index 5 and wants it to take effect at 6.
func applyAndCheck(t *testing.T, ring *Keyring, op *KeyOp) {
	t.Helper()
	before := ringState(ring)
	if err := op.Apply(ring, 5); err != nil {
		t.Fatal(err)
	}
	if op.Action != KeyRegister {
		if _, err := ring.Signer(op.Ends, 6); !errors.Is(err, ErrKeyNotValid) {
			t.Errorf("the key that ended: %v", err)
		}
	}
	if op.Action != KeyRevoke {
		r, err := ring.Signer(op.Public.ID(), 6)
		if err != nil || r.Subject != op.Subject || r.Role != op.Role || r.IntroducedBy != op.Key {
			t.Errorf("the new key: %+v, %v", r, err)
		}
	}
	if _, err := op.Verify(KeyPolicy{}, ring, 6); err == nil {
		t.Error("the same change is allowed twice")
	}
	ring.TruncateTo(4)
	if ringState(ring) != before {
		t.Error("the change cannot be undone")
	}
}

// TestKeyOpForgeries wants every signature of a key change to be checked, and over everything.
func TestKeyOpForgeries(t *testing.T) {
	ring := testRing(t)
	fresh, other := testKey(30), testKey(31)
	sign := func(change func(*KeyOp)) *KeyOp {
		op := &KeyOp{Action: KeyRegister, Request: 9, Subject: "dan", Role: RoleClient}
		op.Sign(testKey(1), &fresh, ring.Cluster())
		change(op)
		return op
	}
	if _, err := sign(func(*KeyOp) {}).Verify(KeyPolicy{}, ring, 5); err != nil {
		t.Fatal(err)
	}
	resign := func(o *KeyOp) { // the signer signs whatever stands there
		o.Signature = Seal(testKey(1), ring.Cluster(), kindKeyOp, o.signedBody()).Signature
	}
	for what, change := range map[string]func(*KeyOp){
		"signature":        func(o *KeyOp) { o.Signature[0] ^= 1 },
		"subject":          func(o *KeyOp) { o.Subject = "eve" },
		"role":             func(o *KeyOp) { o.Role = RoleOperator },
		"request":          func(o *KeyOp) { o.Request++ },
		"proof":            func(o *KeyOp) { o.Possessed[0] ^= 1; resign(o) },
		"another's key":    func(o *KeyOp) { o.Public = other.Public(); resign(o) },
		"proof of another": func(o *KeyOp) { o.Subject = "eve"; resign(o) },
		"other kind": func(o *KeyOp) {
			o.Signature = Seal(testKey(1), ring.Cluster(), KindCommand, o.signedBody()).Signature
		},
		"key of small order": func(o *KeyOp) {
			// Under the identity as a key, R = identity and S = 0 sign everything.
			o.Public, o.Possessed = PublicKey{1}, Signature{1}
			resign(o)
		},
	} {
		if _, err := sign(change).Verify(KeyPolicy{}, ring, 5); err == nil {
			t.Errorf("%s: accepted", what)
		}
	}
	if !VerifySignature(PublicKey{1}, []byte("anything"), Signature{1}) {
		t.Error("the key of small order does not sign everything; the test above tests nothing")
	}
}

func TestRecordsAreCopies(t *testing.T) {
	ring := testRing(t)
	before := ringState(ring)
	ring.Records()[0].Subject = "changed"
	ring.Current("alice", 1)[0].Subject = "changed"
	if ringState(ring) != before || !slices.Equal(ring.Records(), testRing(t).Records()) {
		t.Error("a caller changed the keyring")
	}
}

// testGenesis returns a ledger of n voters (keys 50+i), one observer, two admins (keys 90, 91),
// and the clients alice (operator, key 1) and bob (client, key 2).
func testGenesis(n int) *Genesis {
	g := &Genesis{Created: 1_700_000_000_000, Nonce: repeated(7), Config: EpochConfig{
		FirstLeader: 1, AdminThreshold: 2, CheckpointEvery: 10_000,
		Admins: []Admin{{"ada", testKey(90).Public()}, {"bela", testKey(91).Public()}},
	}}
	for i := 1; i <= n; i++ {
		g.Config.Voters = append(g.Config.Voters, Member{
			NodeID(i),
			fmt.Sprintf("127.0.0.1:%d", 7000+i), testKey(50 + i).Public(),
		})
	}
	g.Config.Observers = []Member{{200, "", testKey(49).Public()}}
	g.Clients = []ClientKey{
		{"alice", RoleOperator, testKey(1).Public()}, {"bob", RoleClient, testKey(2).Public()},
	}
	return g
}

// testConfigChange adds a voter (node100, key 300) to present, with all that Judge asks for.
func testConfigChange(present *EpochConfig, cluster ClusterID) *ConfigChange {
	next := *present
	next.Epoch++
	joining := testKey(300)
	next.Voters = append(next.Voters[:len(next.Voters):len(next.Voters)],
		Member{100, "127.0.0.1:7100", joining.Public()})
	c := &ConfigChange{Previous: present.Hash(), Next: next}
	c.Possess(joining, cluster)
	c.Approve(testKey(90), cluster)
	c.Approve(testKey(91), cluster)
	return c
}

// scene is a log of ten entries with everything in it. Entries 1 to 6 are of term 0.0, 7 and 8 of
// term 0.1, 9 and 10 of term 1.0.
type scene struct {
	t       testing.TB
	genesis *Genesis
	cluster ClusterID
	configs []EpochConfig // by epoch
	rings   []*Keyring    // by epoch
	entries []Entry       // entries[i] has index i+1
	hashes  []Hash        // hashes[i] is the chain hash at index i
}

func newScene(t testing.TB, voters int) *scene {
	t.Helper()
	g := testGenesis(voters)
	s := &scene{t: t, genesis: g, cluster: g.ID(), hashes: []Hash{g.ID()}}
	single := &Command{
		Request: 7, Expires: 300, Language: LanguageHoplite,
		Text: "transfer(alice->bob, 12.50)",
	}
	single.Sign(testKey(1), s.cluster)
	carol := testKey(21)
	register := &KeyOp{Action: KeyRegister, Request: 8, Subject: "carol", Role: RoleClient}
	register.Sign(testKey(1), &carol, s.cluster)
	head, batched := SignBatch(testKey(2), s.cluster, 8, []Command{
		{Text: "CreateAccount zoë"}, {Text: "ObserveAccounts"},
	})
	change := testConfigChange(&g.Config, s.cluster)
	late := &Command{Request: 1, Text: "ObserveAccount alice"}
	late.Sign(carol, s.cluster)
	s.add(TermOf(0, 0), EntryTermStart, repeatedBytes(0xec))
	s.add(TermOf(0, 0), EntryCommand, single.Payload())
	s.add(TermOf(0, 0), EntryKeyOp, register.Payload())
	s.add(TermOf(0, 0), EntryBatchHead, head.Payload())
	s.add(TermOf(0, 0), EntryCommand, batched[0])
	s.add(TermOf(0, 0), EntryCommand, batched[1])
	s.add(TermOf(0, 1), EntryTermStart, repeatedBytes(0xed))
	s.add(TermOf(0, 1), EntryConfig, change.Payload())
	s.add(TermOf(1, 0), EntryTermStart, repeatedBytes(0xee))
	s.add(TermOf(1, 0), EntryCommand, late.Payload())
	s.configs = []EpochConfig{g.Config, change.Next}
	for i := range s.configs {
		ring, err := s.configs[i].Keyring(s.cluster)
		if err != nil {
			t.Fatal(err)
		}
		s.rings = append(s.rings, ring)
	}
	return s
}

func repeated(b byte) [32]byte { return [32]byte(repeatedBytes(b)) }

func repeatedBytes(b byte) []byte { return bytes.Repeat([]byte{b}, 32) }

func (s *scene) add(term Term, kind EntryType, payload []byte) {
	n := len(s.entries)
	e := Entry{
		Index: Index(n + 1), Term: term, Time: s.genesis.Created + Millis(1000+n),
		Type: kind, Payload: payload,
	}
	s.entries = append(s.entries, e)
	s.hashes = append(s.hashes, e.ChainHash(s.hashes[n]))
}

// HashAt and HeaderAt make the scene a History.
func (s *scene) HashAt(i Index) (Hash, bool) {
	if i >= Index(len(s.hashes)) {
		return Hash{}, false
	}
	return s.hashes[i], true
}

func (s *scene) HeaderAt(i Index) (EntryHeader, bool) {
	if i == 0 || i > Index(len(s.entries)) {
		return EntryHeader{}, false
	}
	return s.entries[i-1].Header(), true
}

func (s *scene) entry(i Index) *Entry { return &s.entries[i-1] }

func (s *scene) pos(i Index) Pos { return Pos{i, s.hashes[i]} }

// nodeKey is the key of a voter of testGenesis or testConfigChange.
func nodeKey(id NodeID) PrivateKey {
	if id == 100 {
		return testKey(300)
	}
	return testKey(50 + int(id))
}

// vote is the vote of a voter that supports a certificate of that kind and term at index.
func (s *scene) vote(node NodeID, term Term, kind CertificateKind, index Index) SignedVote {
	p := s.pos(index)
	c := Vote{Term: term, Node: node, Accepted: &p, Committed: s.pos(0)}
	if kind == Commit {
		c.Prepared = &p
	}
	return SignVote(nodeKey(node), s.cluster, c)
}

// certificate returns one of a quorum's votes, all for index itself, of the term of the entry.
func (s *scene) certificate(kind CertificateKind, index Index) *QuorumCertificate {
	term := s.entry(index).Term
	cfg := &s.configs[term.Epoch()]
	c := &QuorumCertificate{Term: term, Pos: s.pos(index), Kind: kind}
	for _, m := range cfg.Voters[:cfg.Quorum()] {
		c.Votes = append(c.Votes, s.vote(m.ID, term, kind, index))
	}
	return c
}

// detached returns a certificate at index that can be checked without the log; its last vote is
// for a later position, furthest.
func (s *scene) detached(kind CertificateKind, index, furthest Index) *QuorumCertificate {
	c := s.certificate(kind, index)
	last := &c.Votes[len(c.Votes)-1]
	*last = s.vote(last.Node, c.Term, kind, furthest)
	c.Detached, c.PrevHash, c.Head = true, s.hashes[index-1], s.entry(index).Header()
	for i := index + 1; i <= furthest; i++ {
		c.Headers = append(c.Headers, s.entry(i).Header())
	}
	return c
}

// answer is a voter's word on the command at index.
func (s *scene) answer(node NodeID, index Index, r Result) Answer {
	c, err := ParseCommand(s.entry(index).Payload)
	if err != nil {
		s.t.Fatal(err)
	}
	client := map[KeyID]string{
		testKey(1).Public().ID(): "alice", testKey(2).Public().ID(): "bob",
		testKey(21).Public().ID(): "carol",
	}[c.Key]
	a := Answer{
		Node: node, Client: client, Request: c.Request,
		Command: CommandID(s.entry(index).Payload), Pos: s.pos(index), Result: r,
	}
	a.Sign(nodeKey(node), s.cluster)
	return a
}
