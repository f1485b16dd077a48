package state

import (
	"errors"
	"testing"

	"juno"
)

// succeed makes the chain one of a successor that continues it after its last entry.
func (c *chain) succeed() *juno.Recovery {
	head := juno.Pos{Hash: c.genesis.Origin()}
	for i := range c.entries {
		head = juno.Pos{Index: head.Index + 1, Hash: c.entries[i].ChainHash(head.Hash)}
	}
	change := juno.ConfigChange{
		Previous: c.prefix.Config().Hash(), Next: *c.prefix.Config(), Predecessor: c.genesis.ID(),
		Head: head,
	}
	change.Next.Epoch++
	g := *c.genesis
	g.Recoveries = []juno.Recovery{{Time: g.Created, Change: change}}
	c.genesis = &g
	c.prefix.Inherit(&g)
	return &g.Recoveries[0]
}

func TestRecoveryStandsOnlyInItsPlace(t *testing.T) {
	c := newChain(t)
	predecessor := *c
	predecessor.ledger = newLedger(t, true)
	c.append(juno.EntryCommand, c.signed(keyAlice, 1, pay))
	r := c.succeed()
	other := r.Change
	other.Next.CheckpointEvery++
	c.refuse("a lost command", juno.EntryCommand, predecessor.signed(keyAlice, 2, pay), ErrPayload)
	c.refuse("a lost change", juno.EntryConfig, predecessor.configChange(), ErrPayload)
	c.refuse("another recovery", juno.EntryConfig, other.Payload(), ErrPayload)
	c.append(juno.EntryConfig, r.Change.Payload())
	c.refuse("the recovery again", juno.EntryConfig, r.Change.Payload(), juno.ErrRecovery)
	c.refuse("an inherited request number", juno.EntryCommand, c.signed(keyAlice, 1, pay), nil)
	old := c.entry(juno.EntryCommand, predecessor.signed(keyAlice, 2, pay))
	if err := c.prefix.Verify([]juno.Entry{*old}); !errors.Is(err, juno.ErrBadSignature) {
		t.Errorf("a command that was signed for the predecessor: %v", err)
	}
	c.append(juno.EntryCommand, c.signed(keyAlice, 2, pay))

	pinned := newChain(t)
	pinned.append(juno.EntryCommand, c.entries[0].Payload)
	pinned.refuse("in the predecessor", juno.EntryConfig, r.Change.Payload(), juno.ErrRecovery)
}

func TestRecoveryNeedsAWholeHead(t *testing.T) {
	c := newChain(t)
	c.append(juno.EntryBatchHead, c.batch(keyAlice, 1, pay, pay)[0])
	c.refuse("in a batch", juno.EntryConfig, c.succeed().Change.Payload(), ErrPayload)

	c = newChain(t)
	r := c.succeed()
	r.Change.Previous[0] ^= 1
	c.refuse("after another membership", juno.EntryConfig, r.Change.Payload(), ErrPayload)
}

// TestRecoveryAndHalts: a recovery ends only the permanent halt. The prefix and the state agree on
// that and on the identity, and the prefix can take the entry back.
func TestRecoveryAndHalts(t *testing.T) {
	for nonce, want := range map[uint64]Mode{
		7:               {Halted: true, Nonce: 7, Set: 1},
		juno.FinalNonce: {Set: 2},
	} {
		c := newChain(t)
		c.append(juno.EntryMode, c.modeChange(true, nonce))
		before, r := c.dump(c.prefix), c.succeed()
		c.append(juno.EntryConfig, r.Change.Payload())
		for i := range c.entries {
			if _, err := c.machine.Apply(c.view, &c.entries[i], &c.fx); err != nil {
				t.Fatal(err)
			}
			c.view.put(t, &c.fx)
		}
		loaded, err := LoadPrefix(c.view)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range []*Prefix{c.prefix, loaded} {
			id := p.Keyring().Cluster()
			if p.Mode() != want || id != c.genesis.ID() || p.Config().Epoch != 1 {
				t.Errorf("halt %d: ledger %s, %s", nonce, id, c.dump(p))
			}
		}
		c.prefix.TruncateTo(1)
		if c.dump(c.prefix) != before || c.prefix.Keyring().Cluster() != r.Change.Predecessor {
			t.Errorf("halt %d, taken back: %s", nonce, c.dump(c.prefix))
		}
	}
}
