package importer

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/internal/command"
	"juno/internal/command/journal"
)

// Below juno.RulesAtomic there are neither payment ids nor atomic batches, so an import holds a
// lease while it posts (ADR 0057). The lease is built from named guards, the ledger's conditions of
// authority. A guard that is "always" can be redefined by anyone, and one that is "never" by
// nobody.
//
// The lease is a numbered sequence of such guards. Step n changes guard n to "never", which can be
// done only once, and defines guard n+1 as "always". Even steps acquire the lease, and odd ones
// release it.
//
// Each entry is sent together with a fence: a statement that redefines the guard of the releasing
// step, and so fails once that step is taken. Any other import can therefore revoke the lease of a
// killed or stalled import, by taking that step.

// How long an import waits for the holder of the lease, and how often it looks.
const leaseWait, leasePoll = time.Second, 50 * time.Millisecond

// defineGuard returns the expression that defines the guard of a step as "always" or "never".
func (p *Plan) defineGuard(step int, guard string) string {
	return fmt.Sprintf("(define-guard! %q %s)", p.turnID(step), guard)
}

// leaseStep returns the command of a step. Its nonce keeps it from counting as a retry of another
// process's step.
func (p *Plan) leaseStep(step int) string { return p.leaseCommand(step, rand.Text()) }

// leaseProbe is leaseStep for a trial. Its nonce is fixed, so that it can be prefetched.
func (p *Plan) leaseProbe(step int) string { return p.leaseCommand(step, p.probeNonce) }

func (p *Plan) leaseCommand(step int, nonce string) string {
	c := command.Do("(do " + p.defineGuard(step, "never") + p.defineGuard(step+1, "always") + ")")
	c.Nonce = nonce
	return c.String()
}

// fence returns the statement that is refused once this import's lease has been released or
// revoked.
func (p *Plan) fence() string { return "Do " + journal.Quote(p.defineGuard(p.lease, "always")) }

// fenced returns a command that applies an entry only if the fence is accepted too.
func fenced(entry, fence string) string { return "Group { " + entry + "; " + fence + " }" }

// isStepTaken reports whether some import has taken a step, whose guard is then "never".
func (p *Plan) isStepTaken(b *books, step int) (bool, error) {
	code, _, err := b.try(p.leaseProbe(step))
	return code == juno.CodeAuth, err
}

// planLease finds the next step of the lease. It does so under all rules, because an import may
// have acquired the lease before the ledger was upgraded.
func (c *checker) planLease() (err error) {
	c.lease, err = firstFree(func(step int) (bool, error) { return c.isStepTaken(c.books, step) })
	return err
}

// takeStep takes the step p.lease. If another import has taken it, it returns the error of
// overtaken.
func (p *Plan) takeStep(ctx context.Context) error {
	c := new(chunk)
	c.add(p.leaseStep(p.lease), record)
	err := p.submit(ctx, c, &Result{})
	if refused, ok := errors.AsType[*refusedError](err); ok && refused.code == juno.CodeAuth {
		return p.overtaken()
	}
	return err
}

// revokeLease waits for another import's lease to end, and ends it after leaseWait. That import may
// have posted since the check, so revokeLease never returns nil: its error makes the caller plan
// again.
func (p *Plan) revokeLease(ctx context.Context) error {
	for range leaseWait / leasePoll {
		if released, err := p.isStepTaken(p.newest(ctx), p.lease); released || err != nil {
			return cmp.Or(err, p.overtaken())
		}
		time.Sleep(leasePoll)
	}
	return cmp.Or(p.takeStep(ctx), p.overtaken())
}

// applyLeased acquires the lease, applies the plan entry by entry, and releases the lease.
func (p *Plan) applyLeased(ctx context.Context, r *Result, progress func()) error {
	if err := p.takeStep(ctx); err != nil {
		return err
	}
	p.lease++
	err := p.sendFenced(ctx, r, progress)
	if _, refused := errors.AsType[*refusedError](err); err != nil && !refused {
		return err // the ledger cannot be reached, and the next import revokes the lease
	}
	// Release the lease. If that fails, the lease may have been revoked, which would also explain a
	// refusal.
	lost := p.takeStep(ctx)
	if lost == nil {
		p.lease++
	} else if err != nil {
		return lost
	}
	return err
}

// sendFenced submits the plan's commands while the import holds the lease. The creations need no
// fence, because they cannot be applied twice.
func (p *Plan) sendFenced(ctx context.Context, r *Result, progress func()) error {
	// If the ledger was upgraded since the check, other imports no longer take the lease, so the
	// file is planned again.
	now := p.newest(ctx)
	if err := now.load(); err != nil || now.rules >= juno.RulesAtomic {
		return cmp.Or(err, p.overtaken())
	}
	fence := p.fence()
	return p.eachChunk(ctx, func(c *chunk) error {
		if c.entries[0] == creation {
			return p.submit(ctx, c, &Result{})
		}
		for i, entry := range c.texts {
			c.texts[i] = fenced(entry, fence)
		}
		defer progress()
		return p.submit(ctx, c, r)
	})
}
