package demo

import "context"

// pending reserves money on the cluster, and pays a part of it.
func (d *clusterRun) pending(ctx context.Context) error {
	d.say("A pending entry: 100 USD are reserved for shop, which takes 30; the rest is released")
	return d.show(ctx, d.shell,
		`Post ref "deposit" pending for 7 days debit "customer" 100 USD, credit "shop" 100 USD`,
		"SELECT name, balance, pending_debits, available FROM accounts WHERE name = 'customer'",
		`Capture "deposit" ref "damage" amount 30 USD`,
		"SELECT reference, state, captured, released FROM pending_entries")
}
