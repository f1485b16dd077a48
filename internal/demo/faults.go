package demo

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/client"
	"juno/cluster/rpc"
)

const (
	// loadFor is how long the demo watches the load to measure its rate.
	loadFor = time.Second
	// cutFor is how long a node is cut off. It is longer than the first election timeout.
	cutFor = 2 * time.Second
)

// crash kills the leader under load, and checks afterwards that every acknowledged payment is in
// the ledger.
func (d *clusterRun) crash(ctx context.Context) error {
	d.say("kill -9 of the leader, under load")
	err := d.show(ctx, d.shell, "CreateCurrency USD 2", `Group { Open "customer"; Open "shop" }`,
		"AdjustAccount customer 10000000 USD")
	if err != nil {
		return err
	}
	fmt.Fprintln(d.Out)
	d.printf("the load: %s", loadPayment)
	d.load = startLoad(ctx, d.ledger.Client)
	if _, err := d.awaitPaid(ctx); err != nil {
		return fmt.Errorf("no payment is acknowledged: %w", err)
	}
	if err := d.rate(ctx); err != nil {
		return err
	}
	leader, err := d.leader(ctx)
	if err != nil {
		return err
	}
	before := d.load.last()
	hash, err := d.hashAt(ctx, before.index)
	if err != nil {
		return err
	}
	victim := d.nodes[leader.Node.ID-1]
	victim.killed = true
	d.load.mark()
	victim.Kill()
	d.printf("killed %s, which led in term %s", victim.id, leader.Report.Term)
	if err := d.recovery(ctx, leader.Node.ID); err != nil {
		return err
	}
	if err := d.rate(ctx); err != nil {
		return err
	}
	after, err := d.hashAt(ctx, before.index)
	if err != nil {
		return err
	}
	if after != hash {
		return fmt.Errorf("entry %d was %s before the kill, and is %s", before.index, hash, after)
	}
	d.printf("entry %d, acknowledged before the kill, has the hash %.8s as before", before.index,
		hash)
	return d.count(ctx)
}

// recovery waits until a payment that was sent after the kill is acknowledged, and checks that
// another node than old leads.
func (d *clusterRun) recovery(ctx context.Context, old juno.NodeID) error {
	took, err := d.awaitPaid(ctx)
	if err != nil {
		return fmt.Errorf("no payment is acknowledged since the leader is gone: %w", err)
	}
	leader, err := d.leader(ctx)
	if err != nil {
		return err
	}
	if leader.Node.ID == old {
		return fmt.Errorf("%s was killed, and is said to lead", old)
	}
	d.printf("the first payment made after that was acknowledged %s after the kill: %s leads "+
		"in term %s", brief(took), leader.Node.ID, leader.Report.Term)
	d.conclude(usePayments, "payments resumed %s after kill -9 of the leader", brief(took))
	return nil
}

// awaitPaid waits for a payment that was made since the load was marked, and returns how long that
// took.
func (d *clusterRun) awaitPaid(ctx context.Context) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, waitTimeout)
	defer cancel()
	return d.load.awaitFresh(ctx)
}

// rate watches the load for loadFor, and prints the payments per second.
func (d *clusterRun) rate(ctx context.Context) error {
	begun, before := time.Now(), d.load.count()
	if err := pause(ctx, loadFor); err != nil {
		return err
	}
	paid := d.load.count() - before
	d.printf("%.0f payments/s, each acknowledged by a quorum",
		float64(paid)/time.Since(begun).Seconds())
	return nil
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// count ends the load and compares the acknowledged payments with the ledger. Each must be at the
// entry that its acknowledgement named, and the shop must have one dollar for each.
func (d *clusterRun) count(ctx context.Context) error {
	if err := d.load.stop(); err != nil {
		return err
	}
	all := d.load.all
	for part := range slices.Chunk(all, rpc.AskRequestsMax) {
		if err := d.stillThere(ctx, part); err != nil {
			return err
		}
	}
	d.paid += len(all)
	balance, err := d.one(ctx, "SELECT balance FROM accounts WHERE name = 'shop'")
	if err != nil {
		return err
	}
	if want := fmt.Sprint(d.paid); balance != want {
		return fmt.Errorf("shop has %s USD, %s payments of one were acknowledged", balance, want)
	}
	d.printf("%d payments were acknowledged in this step (%d of them asked for again): every one",
		len(all), d.load.again)
	d.printf("is at the entry that its answer named, and shop has %s USD, one for each so far:",
		balance)
	d.printf("nothing was lost, nothing ran twice")
	return nil
}

// stillThere checks that f+1 nodes confirm each acknowledged payment at the same entry. Busy nodes
// may leave some outcomes unknown, so it asks again for those as long as it makes progress.
func (d *clusterRun) stillThere(ctx context.Context, all []paid) error {
	for open := all; len(open) > 0; {
		requests := make([]juno.RequestID, len(open))
		for i, p := range open {
			requests[i] = p.request
		}
		outcomes, err := d.ledger.Ask(ctx, requests...)
		if err != nil {
			return err
		}
		var left []paid
		for i, o := range outcomes {
			p := open[i]
			switch {
			case errors.Is(o.Err, juno.ErrUnknown):
				left = append(left, p)
			case o.Err != nil || o.Index != p.index || o.Result.Status != juno.StatusOK:
				return fmt.Errorf("lost: payment %d was acknowledged at entry %d, now the "+
					"cluster says %d, %s (%w)", p.request, p.index, o.Index, o.Result.Status, o.Err)
			}
		}
		if len(left) == len(open) {
			return fmt.Errorf("nobody says what became of %d payments: %w", len(left),
				outcomes[0].Err)
		}
		open = left
	}
	return nil
}

// restart starts the killed node again, and waits until it has what it missed.
func (d *clusterRun) restart(ctx context.Context) error {
	var victim *member
	for _, n := range d.nodes {
		if n.killed {
			victim = n
		}
	}
	d.say("%s starts again, under load", victim.id)
	d.load = startLoad(ctx, d.ledger.Client)
	started := time.Now()
	if err := victim.start(); err != nil {
		return err
	}
	victim.killed = false
	if err := d.caughtUp(ctx, victim.id, started); err != nil {
		return err
	}
	return d.rate(ctx)
}

// caughtUp waits until a node has executed what the cluster has by now. The load continues, so this
// may take long on a busy machine. It fails only if the node stops making progress, or if ctx
// ends.
func (d *clusterRun) caughtUp(ctx context.Context, id juno.NodeID, since time.Time) error {
	target, has := d.ledger.Head().Index, juno.Index(0)
	for has < target {
		before := has
		what := fmt.Sprintf("%s, which has executed entry %d, gets on to %d", id, has, target)
		err := d.await(ctx, what, func(all []client.NodeStatus) bool {
			for _, n := range all {
				if n.Node.ID == id {
					has = max(has, n.Report.Executed)
				}
			}
			return has > before
		})
		if err != nil {
			return err
		}
	}
	d.printf("%s has caught up after %s, with entry %d", id, brief(time.Since(since)), has)
	return nil
}

// cutOff pauses the process of a follower for cutFor. Its connections stay open, but it is silent.
func (d *clusterRun) cutOff(ctx context.Context) error {
	leader, err := d.leader(ctx)
	if err != nil {
		return err
	}
	// Node ids count from 1, so this is the node after the leader.
	n := d.nodes[int(leader.Node.ID)%len(d.nodes)]
	d.say("%s is cut off for %s, under load", n.id, cutFor)
	if err := n.Signal(signalPause); err != nil {
		return fmt.Errorf("stop %s: %w", n.id, err)
	}
	d.load.mark()
	before := d.load.count()
	if err := pause(ctx, cutFor); err != nil {
		return err
	}
	d.printf("the other three went on: %d payments, of which none waited for more than %s",
		d.load.count()-before, brief(d.load.longest()))
	if err := n.Signal(signalResume); err != nil {
		return fmt.Errorf("continue %s: %w", n.id, err)
	}
	if err := d.caughtUp(ctx, n.id, time.Now()); err != nil {
		return err
	}
	return d.count(ctx)
}

// hashAt asks a quorum for the chain hash at an entry.
func (d *clusterRun) hashAt(ctx context.Context, index juno.Index) (string, error) {
	return d.one(ctx, "SELECT hash FROM log WHERE log_index = ?", juno.IndexValue(index))
}

// one asks a quorum for a single value.
func (d *clusterRun) one(
	ctx context.Context, text string, values ...juno.Value,
) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, waitTimeout)
	defer cancel()
	rows, err := d.ledger.Client.Query(ctx, juno.Query{Text: text, Args: juno.Args(values...)},
		client.Quorum)
	if err != nil {
		return "", fmt.Errorf("%s: %w", text, err)
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok || len(row) != 1 {
		return "", errors.Join(fmt.Errorf("%s: no value", text), rows.Err())
	}
	return row[0].Plain(), nil
}
