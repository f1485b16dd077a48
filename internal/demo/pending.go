package demo

import "context"

// pending reserves money on the cluster, and pays a part of it.
func (d *clusterRun) pending(ctx context.Context) error {
	d.say("A pending entry: 100 dollars are reserved for 001, who takes 30; the rest is released")
	return d.show(ctx, d.shell,
		`Post ref "deposit" pending for 7 days debit "000" 100 XXX, credit "001" 100 XXX`,
		"SELECT name, balance, pending_debits, available FROM accounts WHERE name = '000'",
		`Capture "deposit" ref "damage" amount 30 XXX`,
		"SELECT reference, state, captured, released FROM pending_entries")
}
