package embedded

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster"
	"juno/internal/command/replay"
	"juno/internal/command/submit"
	"juno/internal/recovery"
)

// Register makes a new client with a key of its own, which is kept in the directory. Only an
// operator can. An earlier call that took effect after its caller had stopped waiting is finished;
// then the outcome is Replayed.
func (c *Client) Register(
	ctx context.Context, name string, role juno.Role,
) (juno.Outcome, error) {
	return c.changeKeys(ctx, name, func(k *submit.Keys) (juno.Outcome, error) {
		return k.Register(ctx, name, role)
	})
}

// Rotate gives the client a new key, which the present one introduces; that one ends. An earlier
// call that took effect after its caller had stopped waiting is finished; then the outcome is
// Replayed.
func (c *Client) Rotate(ctx context.Context) (juno.Outcome, error) {
	return c.changeKeys(ctx, c.name, func(k *submit.Keys) (juno.Outcome, error) {
		return k.Rotate(ctx)
	})
}

// RotateTo is Rotate with the key of a key file as the new key; the file is copied into the
// directory. It is how a key moves into an SSH agent, and how an agent's key is replaced.
func (c *Client) RotateTo(ctx context.Context, file string) (juno.Outcome, error) {
	return c.changeKeys(ctx, c.name, func(k *submit.Keys) (juno.Outcome, error) {
		return k.RotateTo(ctx, file)
	})
}

// Revoke ends a key for good: the client's own, or for an operator that of any client.
func (c *Client) Revoke(ctx context.Context, id juno.KeyID) (juno.Outcome, error) {
	return c.changeKeys(ctx, "", func(k *submit.Keys) (juno.Outcome, error) {
		return k.Revoke(ctx, id)
	})
}

// Enrol introduces a client by its request, so that only its owner ever has the private key. Only
// an operator can. If the key is enrolled already, the outcome is Replayed.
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

// changeKeys makes one change of keys, once an earlier one of name that is still under way has an
// outcome. No command is signed meanwhile: one with the old key after the change would be refused.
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

// keyLedger is the ledger as changes of a client's keys see it. The caller holds the client's mu.
type keyLedger struct {
	*Ledger
	client *Client
}

// Record implements submit.Records.
func (k keyLedger) Record(_ context.Context, id juno.KeyID) (*juno.KeyRecord, error) {
	if r, known := k.node.Key(id); known {
		return &r, nil
	}
	return nil, nil
}

// Complete implements submit.Records.
func (k keyLedger) Complete() bool { return k.alone() }

// alone reports whether there never was another node, so that the log here knows of everything.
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
	ticket, err := k.node.Submit(p)
	if err != nil {
		return juno.Outcome{}, err
	}
	o, err := await(ctx, ticket)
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

// await returns what became of the one request of a ticket.
func await(ctx context.Context, ticket *cluster.Ticket) (juno.Outcome, error) {
	outcomes, err := ticket.Wait(ctx)
	if err != nil {
		return juno.Outcome{}, err
	}
	o := outcomes[0]
	replay.Resolve(&o)
	return o, nil
}

// finishKeyChanges finishes what a process that ended in the middle of a change of keys has left.
// The ring is that of the end of the log.
func (l *Ledger) finishKeyChanges(ring *juno.Keyring) error {
	names, err := l.dir.PendingNames()
	if err != nil {
		return err
	}
	records := ringRecords{ring, l.alone()}
	for _, name := range names {
		if _, err := submit.Settle(context.Background(), l.dir, records, name); err != nil {
			return err
		}
	}
	return nil
}

// ringRecords is a keyring as submit.Records.
type ringRecords struct {
	ring  *juno.Keyring
	alone bool
}

// Record implements submit.Records.
func (r ringRecords) Record(_ context.Context, id juno.KeyID) (*juno.KeyRecord, error) {
	if k, known := r.ring.Lookup(id); known {
		return &k, nil
	}
	return nil, nil
}

// Complete implements submit.Records.
func (r ringRecords) Complete() bool { return r.alone }
