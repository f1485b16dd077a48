package node

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/internal/command/replay"
	"juno/internal/directory/recovery"
	"juno/internal/write/submit"
)

// Register creates a client with a new key, which is stored in the directory. Only an operator may
// do that. If an earlier call took effect after its caller had stopped waiting, Register completes
// it, and the outcome is marked Replayed.
func (c *Client) Register(
	ctx context.Context, name string, role juno.Role,
) (juno.Outcome, error) {
	return c.RegisterWith(ctx, name, role, juno.ClientLimits{})
}

// RegisterWith is Register for a client that has a scope or a quota from its first entry on.
func (c *Client) RegisterWith(
	ctx context.Context, name string, role juno.Role, limits juno.ClientLimits,
) (juno.Outcome, error) {
	return c.changeKeys(ctx, name, func(k *submit.Keys) (juno.Outcome, error) {
		return k.RegisterWith(ctx, name, role, limits)
	})
}

// Rotate gives the client a new key, and ends the current one, which signs the change. If an
// earlier call took effect after its caller had stopped waiting, Rotate completes it, and the
// outcome is marked Replayed.
func (c *Client) Rotate(ctx context.Context) (juno.Outcome, error) {
	return c.changeKeys(ctx, c.name, func(k *submit.Keys) (juno.Outcome, error) {
		return k.Rotate(ctx)
	})
}

// RotateTo is like Rotate, but takes the new key from a key file, which is copied into the
// directory. Use it to move to a key in an SSH agent, or to replace such a key.
func (c *Client) RotateTo(ctx context.Context, file string) (juno.Outcome, error) {
	return c.changeKeys(ctx, c.name, func(k *submit.Keys) (juno.Outcome, error) {
		return k.RotateTo(ctx, file)
	})
}

// Revoke ends a key permanently. A client may revoke its own keys, and an operator the keys of
// other clients. Under client protection, revoking another operator's key needs the approval of
// administrators; see SendKeyOp.
func (c *Client) Revoke(ctx context.Context, id juno.KeyID) (juno.Outcome, error) {
	return c.changeKeys(ctx, "", func(k *submit.Keys) (juno.Outcome, error) {
		return k.Revoke(ctx, id)
	})
}

// Enrol registers a client from its key request, so that only its owner ever has the private key.
// Only an operator may do that. If the key is already enrolled, the outcome is marked Replayed.
func (c *Client) Enrol(ctx context.Context, r *juno.KeyRequest) (juno.Outcome, error) {
	return c.changeKeys(ctx, r.Name, func(k *submit.Keys) (juno.Outcome, error) {
		return k.Enrol(ctx, r)
	})
}

// SendKeyOp numbers, signs and submits a change made by juno.NewKeyOp, or a revocation, with the
// approvals that it has. If its new key is enrolled already, the outcome is Replayed.
func (c *Client) SendKeyOp(ctx context.Context, op juno.KeyOp) (juno.Outcome, error) {
	return c.changeKeys(ctx, op.Subject, func(k *submit.Keys) (juno.Outcome, error) {
		return k.Send(ctx, op)
	})
}

// changeKeys calls change to make one key change. If an earlier change for the client called name,
// other than a revocation, has an unknown outcome, it first waits for that outcome. c cannot get
// its key to sign commands meanwhile, because the ledger would refuse a command with the old key
// after the change.
func (c *Client) changeKeys(
	ctx context.Context, name string, change func(*submit.Keys) (juno.Outcome, error),
) (juno.Outcome, error) {
	l := c.ledger
	l.changing.Lock()
	defer l.changing.Unlock()
	if ticket := l.undecided[name]; ticket != nil {
		if _, err := ticket.Wait(ctx); errors.Is(err, juno.ErrUnknown) {
			return juno.Outcome{}, fmt.Errorf("an earlier change of the key of %s: %w", name, err)
		}
		delete(l.undecided, name)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return change(&submit.Keys{
		Dir: l.dir, Ledger: keyLedger{l, c}, Name: c.name, Key: c.key,
	})
}

// keyLedger implements submit.Ledger for the key changes that one client sends. The caller holds
// Ledger.changing and the client's mu.
type keyLedger struct {
	*Ledger
	client *Client
}

// Record implements submit.Records. If the entry that brings the key is not committed, it waits
// until that entry is committed or another leader has replaced it.
func (k keyLedger) Record(ctx context.Context, id juno.KeyID) (*juno.KeyRecord, error) {
	var record *juno.KeyRecord
	err := k.node.Watch(ctx, func(s *cluster.Status) bool {
		record = nil
		if r, known := k.node.Key(id); known {
			record = &r
		}
		return record == nil || record.From <= s.Committed.Index+1
	})
	if err != nil {
		return nil, fmt.Errorf("the entry that brings key %s: %w: %w", id, juno.ErrUnknown, err)
	}
	return record, nil
}

// Complete implements submit.Records.
func (k keyLedger) Complete() bool { return k.alone() }

// alone reports whether the ledger has one voter, and a membership that cannot change. This log
// then has every entry that exists.
func (l *Ledger) alone() bool { return recovery.Alone(l.dir.Genesis) }

// Submit implements submit.Ledger.
func (k keyLedger) Submit(
	ctx context.Context, op juno.KeyOp, key juno.PrivateKey, next *juno.PrivateKey,
) (juno.Outcome, error) {
	highest, err := k.node.Highest(k.client.name)
	if err != nil {
		return juno.Outcome{}, err
	}
	op.Request, err = k.client.reserved.Take(ctx, k.client.beyond(highest), 1)
	if err != nil {
		return juno.Outcome{}, err
	}
	k.client.next = op.Request + 1
	if err := submit.SignKeyOp(ctx, &op, key, next, k.cluster); err != nil {
		return juno.Outcome{}, err
	}
	p, err := cluster.NewProposal(juno.EntryKeyOp, op.Payload())
	if err != nil {
		return juno.Outcome{}, err
	}
	ticket, err := k.SubmitProposal(p)
	if err != nil {
		return juno.Outcome{}, err
	}
	o, err := await(ctx, ticket)
	// Keep the ticket, so that the next change for this client can wait for the outcome.
	if errors.Is(err, juno.ErrUnknown) && op.Action != juno.KeyRevoke {
		k.undecided[op.Subject] = ticket
	}
	o.Request = op.Request
	return o, err
}

// Adopted implements submit.Ledger.
func (k keyLedger) Adopted(name string, key juno.PrivateKey) {
	if name == k.client.name {
		k.client.key = key
		return
	}
	k.mu.Lock()
	c := k.clients[name]
	k.mu.Unlock()
	if c != nil {
		c.mu.Lock()
		c.key = key
		c.mu.Unlock()
	}
}

// await waits for a ticket, and returns the outcome of its first request.
func await(ctx context.Context, ticket *cluster.Ticket) (juno.Outcome, error) {
	outcomes, err := ticket.Wait(ctx)
	if err != nil {
		return juno.Outcome{}, err
	}
	o := outcomes[0]
	replay.Resolve(&o)
	return o, nil
}

// finishKeyChanges completes or discards the key changes that an interrupted process has left in
// keys/; see submit.Settle. ring is the keyring at the end of the log. A change after the entry
// final stays unfinished, because another leader may yet replace it.
func (l *Ledger) finishKeyChanges(ring *juno.Keyring, final juno.Index) error {
	names, err := l.dir.PendingNames()
	if err != nil {
		return err
	}
	records := ringRecords{ring, final, l.alone()}
	for _, name := range names {
		if _, err := submit.Settle(context.Background(), l.dir, records, name); err != nil {
			return err
		}
	}
	return nil
}

// finalIndex returns the newest entry of the stored log that is known to stay in it.
func (l *Ledger) finalIndex(stored *consensus.Stored, peers bool) juno.Index {
	if !peers {
		return l.log.wal().LastIndex()
	}
	final := l.db().Applied()
	for _, r := range stored.Records {
		if r.Kind == juno.RecordProof {
			final = max(final, r.Index)
		}
	}
	return final
}

// ringRecords adapts a keyring to submit.Records. It omits the keys that came after the entry
// final.
type ringRecords struct {
	ring  *juno.Keyring
	final juno.Index
	alone bool
}

// Record implements submit.Records.
func (r ringRecords) Record(_ context.Context, id juno.KeyID) (*juno.KeyRecord, error) {
	if k, known := r.ring.Lookup(id); known && k.From <= r.final+1 {
		return &k, nil
	}
	return nil, nil
}

// Complete implements submit.Records.
func (r ringRecords) Complete() bool { return r.alone }
