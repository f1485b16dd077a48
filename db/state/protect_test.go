package state

import (
	"errors"
	"strings"
	"testing"

	"juno"
)

var keyCarol, keyCarol2 = juno.NewPrivateKey(seed(61)), juno.NewPrivateKey(seed(62))

// byRequest returns the change that enrols a key, in place of old if that is given.
func byRequest(
	name string, role juno.Role, key juno.PrivateKey, old ...juno.PrivateKey,
) juno.KeyOp {
	r := juno.KeyRequest{Name: name, Role: role}
	r.Sign(key)
	if len(old) > 0 {
		return juno.NewKeyOp(&r, old[0].Public().ID())
	}
	return juno.NewKeyOp(&r, juno.KeyID{})
}

// sent returns the payload of a change with those approvals, as a client sends it.
func (l *ledger) sent(o juno.KeyOp, by juno.PrivateKey, admins ...juno.PrivateKey) []byte {
	for _, admin := range admins {
		o.Approve(admin, l.genesis.ID())
	}
	o.Request = l.command(by, "").Request
	o.Sign(by, nil, l.genesis.ID())
	return o.Payload()
}

func (l *ledger) protection(on bool, nonce uint64) []byte {
	change := juno.ModeChange{ProtectClients: &on, Nonce: nonce}
	change.Approve(keyAdmin, l.genesis.ID())
	return change.Payload()
}

// protectionStep executes a line of a script.
func (l *ledger) protectionStep(word, name string) juno.Result {
	switch word {
	case "protect":
		return l.apply(juno.EntryMode, l.protection(name == "on", uint64(l.last)))
	case "enrol":
		o := byRequest(name, juno.RoleClient, signersByName[name])
		return l.apply(juno.EntryKeyOp, l.sent(o, keyOperator))
	}
	l.requests[signersByName[name+"2"].Public().ID()] = 100 // the client has used some
	o := byRequest(name, juno.RoleClient, signersByName[name+"2"], signersByName[name])
	return l.apply(juno.EntryKeyOp, l.sent(o, keyBob, keyAdmin))
}

func chainOf(t *testing.T, rules uint8, protected bool) *chain {
	g := testGenesis(false)
	g.Contracts, g.ProtectClients = rules, protected
	g, err := juno.ParseGenesis(juno.AppendGenesis(nil, g))
	if err != nil || g.ProtectClients != protected {
		t.Fatalf("genesis %+v: %v", g, err)
	}
	p, err := NewPrefix(g)
	if err != nil {
		t.Fatal(err)
	}
	return &chain{ledger: newLedgerOf(t, g), prefix: p}
}

// both gives an entry to the prefix, takes it back, and gives it to the prefix and the machine. A
// prefix that is loaded from the state takes the place of the first, which it must agree with.
func (c *chain) both(typ juno.EntryType, payload []byte) {
	c.t.Helper()
	before, rules := c.dump(c.prefix), c.prefix.rules
	c.append(typ, payload)
	c.prefix.TruncateTo(c.prefix.Last() - 1)
	if after := c.dump(c.prefix); after != before || c.prefix.rules != rules {
		c.t.Errorf("taken back:\n%swant\n%s", after, before)
	}
	c.append(typ, payload)
	if r := c.apply(typ, payload); r != accepted {
		c.t.Errorf("executed: %+v", r)
	}
	loaded, err := LoadPrefix(c.view)
	if err != nil {
		c.t.Fatal(err)
	}
	for _, r := range c.prefix.ring.Records() {
		if got, _ := loaded.ring.Lookup(r.ID); got != r {
			c.t.Errorf("the state has key %+v, the prefix %+v", got, r)
		}
	}
	if loaded.mode != c.prefix.mode || max(loaded.rules, 2) != max(c.prefix.rules, 2) {
		c.t.Errorf("the state has mode %+v, the prefix %+v", loaded.mode, c.prefix.mode)
	}
	c.prefix = loaded
}

func revocation(name string, key juno.PrivateKey) juno.KeyOp {
	return juno.KeyOp{
		Action: juno.KeyRevoke, Subject: name, Role: juno.RoleClient, Ends: key.Public().ID(),
	}
}

// TestOperatorAlone has the key changes that client protection takes from an operator.
func TestOperatorAlone(t *testing.T) {
	olga, fresh := juno.NewPrivateKey(seed(64)), keyCarol
	old := func(c *chain, name string, role juno.Role) []byte {
		o := juno.KeyOp{Action: juno.KeyRegister, Request: 100, Subject: name, Role: role}
		return c.keyOp(o, keyOperator, &fresh)
	}
	for what, payload := range map[string]func(*chain) []byte{
		"register again": func(c *chain) []byte { return old(c, "bob", juno.RoleClient) },
		"new operator":   func(c *chain) []byte { return old(c, "dan", juno.RoleOperator) },
		"enrol an operator": func(c *chain) []byte {
			return c.sent(byRequest("dan", juno.RoleOperator, fresh), keyOperator)
		},
		"replace a valid key": func(c *chain) []byte {
			return c.sent(byRequest("alice", juno.RoleClient, fresh, keyAlice), keyOperator)
		},
		"replace a revoked key": func(c *chain) []byte {
			return c.sent(byRequest("bob", juno.RoleClient, fresh, keyBob), keyOperator)
		},
		"revoke an operator as if it were a client": func(c *chain) []byte {
			return c.sent(revocation("olga", olga), keyOperator)
		},
	} {
		c := chainOf(t, juno.RulesJournal, true)
		c.both(juno.EntryKeyOp, c.sent(byRequest("olga", juno.RoleOperator, olga), keyBob,
			keyAdmin))
		c.both(juno.EntryKeyOp, c.sent(byRequest("carol", juno.RoleClient, keyCarol2), keyOperator))
		c.both(juno.EntryKeyOp, c.sent(revocation("bob", keyBob), keyOperator))
		c.refuse(what, juno.EntryKeyOp, payload(c), juno.ErrNotApproved)
		c.both(juno.EntryMode, c.protection(false, 1))
		c.both(juno.EntryKeyOp, payload(c))
	}
}

func TestApprovedKeyChanges(t *testing.T) {
	c := chainOf(t, juno.RulesJournal, true)
	replace := byRequest("ops", juno.RoleOperator, keyCarol, keyOperator)
	withheld := byRequest("ops", juno.RoleOperator, keyCarol2, keyOperator)
	c.refuse("by a client alone", juno.EntryKeyOp, c.sent(replace, keyBob), nil)
	c.refuse("approved by a node", juno.EntryKeyOp, c.sent(replace, keyBob, keyNode),
		juno.ErrNotApproved)
	c.refuse("by its subject", juno.EntryKeyOp, c.sent(replace, keyOperator, keyAdmin), nil)
	c.refuse("another's key", juno.EntryKeyOp,
		c.sent(byRequest("bob", juno.RoleClient, keyCarol, keyAlice), keyAlice, keyAdmin),
		juno.ErrKeyNotValid)
	elsewhere := replace
	elsewhere.Approve(keyAdmin, juno.ClusterID{1})
	c.refuse("approved elsewhere", juno.EntryKeyOp, c.sent(elsewhere, keyBob), juno.ErrNotApproved)
	replace.Approve(keyAdmin, c.genesis.ID())
	for what, change := range map[string]func(*juno.KeyOp){
		"role": func(o *juno.KeyOp) { o.Role = juno.RoleClient },
		"key": func(o *juno.KeyOp) {
			o.Public, o.Possessed = withheld.Public, withheld.Possessed
		},
		"client": func(o *juno.KeyOp) { o.Subject, o.Ends = "alice", keyAlice.Public().ID() },
	} {
		changed := replace
		change(&changed)
		c.refuse("another "+what, juno.EntryKeyOp, c.sent(changed, keyBob), juno.ErrNotApproved)
	}

	// A thief rotates the key after the administrators have signed.
	rotate := juno.KeyOp{
		Action: juno.KeyRotate, Request: 100, Subject: "ops", Role: juno.RoleOperator,
		Ends: keyOperator.Public().ID(),
	}
	c.both(juno.EntryKeyOp, c.keyOp(rotate, keyOperator, &keyFresh))
	c.both(juno.EntryKeyOp, c.sent(replace, keyBob))
	keys := c.prefix.ring.Current("ops", c.prefix.Last()+1)
	if len(keys) != 1 || keys[0].Public != keyCarol.Public() {
		t.Errorf("keys of ops: %+v", keys)
	}
	c.refuse("replayed", juno.EntryKeyOp, c.sent(replace, keyAlice), juno.ErrKeyNotValid)
	c.refuse("withheld", juno.EntryKeyOp, c.sent(withheld, keyAlice, keyAdmin), juno.ErrKeyNotValid)
	c.both(juno.EntryKeyOp, c.sent(revocation("ops", keyCarol), keyAlice, keyAdmin))
	c.refuse("revoked twice", juno.EntryKeyOp,
		c.sent(revocation("ops", keyCarol), keyBob, keyAdmin), juno.ErrKeyNotValid)
}

func TestProtectionChange(t *testing.T) {
	c := chainOf(t, juno.ContractsVersion, false)
	enrol := c.sent(byRequest("carol", juno.RoleClient, keyCarol), keyOperator)
	for typ, payload := range map[juno.EntryType][]byte{
		juno.EntryKeyOp: enrol, juno.EntryMode: c.protection(true, 1),
	} {
		err := c.prefix.Append(c.entry(typ, payload))
		if err == nil || !strings.Contains(err.Error(), "juno upgrade") {
			t.Errorf("%s under rules version 2: %v", typ, err)
		}
	}
	if _, err := ProtectNonce(c.view); !errors.Is(err, errProtectRules) {
		t.Errorf("nonce under rules version 2: %v", err)
	}
	upgrade := juno.ModeChange{Rules: juno.RulesJournal, Nonce: 1}
	upgrade.Approve(keyAdmin, c.genesis.ID())
	c.both(juno.EntryMode, upgrade.Payload())
	c.both(juno.EntryKeyOp, enrol)

	c.both(juno.EntryMode, c.modeChange(true, 5))
	c.both(juno.EntryMode, c.protection(true, 9))
	c.refuse("older", juno.EntryMode, c.protection(false, 8), nil)
	unapproved := juno.ModeChange{ProtectClients: new(false), Nonce: 10}
	unapproved.Approve(keyOperator, c.genesis.ID())
	c.refuse("by an operator", juno.EntryMode, unapproved.Payload(), juno.ErrNotApproved)
	c.refuse("halted", juno.EntryCommand, c.signed(keyAlice, 50, pay), juno.ErrHalted)
	c.both(juno.EntryMode, c.modeChange(false, 6))
	c.prefix.HaltedBy(juno.FinalNonce)
	m := c.prefix.Mode().recovered(&juno.ConfigChange{}, juno.RulesJournal)
	if !m.Protected || m.ProtectNonce != 9 || m.Halted {
		t.Errorf("after a resume, a halt and a recovery: %+v", m)
	}
}
