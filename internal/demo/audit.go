package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// audit queries balances at past entries, and proves an entry to somebody who has nothing but the
// ledger's id.
func (d *clusterRun) audit(ctx context.Context) error {
	d.say("Audit: any point in time, in rows that f+1 nodes have signed")
	err := d.show(ctx, d.shell,
		fmt.Sprintf("SELECT %d AS at, name, balance FROM accounts AS OF %d WHERE name = '001' "+
			"UNION ALL SELECT %d, name, balance FROM accounts AS OF %d WHERE name = '001' "+
			"UNION ALL SELECT last_index(), name, balance FROM accounts WHERE name = '001'",
			d.early, d.early, d.middle, d.middle),
		"SELECT log_index, change, delta, balance, actor, committed_at FROM accounts_history "+
			"WHERE name = '000' ORDER BY log_index LIMIT 5",
		"SELECT term, leader, count(*) AS entries FROM log GROUP BY term, leader ORDER BY 1")
	if err != nil {
		return err
	}
	if err := d.receipt(ctx); err != nil {
		return err
	}
	d.conclude(useAudit, "SQL read a balance as of entries %d and %d", d.early, d.middle)
	d.conclude(useAudit, "a receipt proved one payment, offline")
	return nil
}

// receipt saves the proof of the last payment of the load in a file, and verifies it offline.
func (d *clusterRun) receipt(ctx context.Context) error {
	p := d.load.last()
	text, err := d.ledger.Receipt(ctx, p.index)
	if err != nil {
		return err
	}
	path := filepath.Join(d.path, "receipt.json")
	if err := os.WriteFile(path, text, 0o600); err != nil {
		return err
	}
	ledger := d.ledger.Cluster().String()
	fmt.Fprintln(d.Out)
	d.printf("receipt.json: the proof of entry %d, a payment; whoever gets it needs the ledger's",
		p.index)
	d.printf("id and no node:")
	fmt.Fprintln(d.Out)
	d.printf("juno verify receipt.json --ledger %s", ledger)
	return d.tools.Call(ctx, d.inner(), "verify", path, "--ledger", ledger)
}

// verify stops all nodes, and checks their directories from the files alone.
func (d *clusterRun) verify(ctx context.Context) error {
	d.say("All nodes stop; their directories are verified offline, without a key")
	d.disconnect()
	if err := d.stopAll(); err != nil {
		return err
	}
	d.printf("%d processes ended with exit code 0", len(d.nodes))
	if err := d.call(ctx, d.path, "verify", d.nodes[0].path); err != nil {
		return err
	}
	for _, n := range d.nodes[1:] {
		if err := d.quietly(ctx, d.path, "verify", n.path); err != nil {
			return err
		}
	}
	d.conclude(useAudit, "the directories of all %d nodes were verified, offline", len(d.nodes))
	return nil
}

// stopAll stops all nodes concurrently. It returns an error unless each ends with exit code 0.
func (d *clusterRun) stopAll() error {
	ended := make(chan error, len(d.nodes))
	for _, n := range d.nodes {
		go func() { ended <- n.Stop() }()
	}
	var all []error
	for range d.nodes {
		all = append(all, <-ended)
	}
	return errors.Join(all...)
}

// tamper shows that the verifier finds a flipped bit in a copy of one node's directory.
func (d *clusterRun) tamper(ctx context.Context) error {
	n := d.nodes[len(d.nodes)-1]
	d.say("One bit flipped in a copy of %s", n.id)
	return d.flip(ctx, n.path, n.path+"-tampered")
}
