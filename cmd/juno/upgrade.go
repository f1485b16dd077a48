package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"juno"
	"juno/client"
	"juno/internal/admin/cosign"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/serve/backend"
)

var upgradeVerb = cli.Verb{
	Name:    "upgrade",
	Summary: "raise a ledger to the newest rules version",
	Help: `  juno upgrade books                  a ledger in one directory, not in use
  juno upgrade --connect town         a cluster
  juno upgrade --connect town --sign-only up --by ann        and on another machine:
  juno upgrade --connect town --with up --by ben

A ledger whose rules version is below 6 takes no writes other than plain command texts. Install this
release on every node: the upgrade is refused unless every voter reports that it can run the new
rules. Administrators approve it; in a ledger that has none, the key of its node does.

From version 8 on, the status of an account also applies to the accounts below it. If that would
stop payments, the command lists those accounts, and asks.

An upgrade cannot be undone. Afterwards earlier releases refuse the ledger's log, backups and
exports. See docs/operate/UPGRADING.md.
`,
	Args:  "[DIR]",
	Setup: setupUpgrade,
}

func setupUpgrade(set *flag.FlagSet) cli.Action {
	far := set.String("connect", "", "upgrade the cluster of this client `directory`")
	s, yes := signingFlags(set), yesFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		path, _, err := place(words, *far, "")
		if err != nil {
			return err
		}
		party, err := cosign.Open(path, nil)
		if err != nil {
			return err
		}
		change := &juno.ModeChange{Rules: juno.RulesVersion()}
		switch {
		case party.Members().AdminThreshold > 0:
			return changeMode(ctx, c, path, s, change, func(
				ctx context.Context, c cli.Console, k *backend.Remote, change *juno.ModeChange,
			) error {
				return upgradeCluster(ctx, c, k, change, *yes)
			})
		case *far != "" || *s.by != "" || *s.signOnly != "" || *s.with != "":
			return cli.Usagef("%s has no administrators, so its node approves the upgrade: stop "+
				"the node and run juno upgrade with its directory, without flags", path)
		}
		change.Nonce = nowMillis()
		return upgradeDirectory(ctx, c, path, change, *yes)
	}
}

// upgradeDirectory upgrades a ledger of one node and no administrators.
func upgradeDirectory(
	ctx context.Context, c cli.Console, path string, change *juno.ModeChange, yes bool,
) (err error) {
	if current, err := isCurrentCopy(ctx, c, path); current || err != nil {
		return err
	}
	ledger, err := openLedger(c, path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	report, err := ledger.Report(ctx)
	if err != nil {
		return err
	}
	if report.Rules >= int(change.Rules) {
		fmt.Fprintf(c.Out, "the ledger has rules version %d already\n", report.Rules)
		// An earlier run may have been interrupted before the last step of the upgrade.
		return finishUpgrade(ctx, ledger, *change)
	}
	if err := confirmTrees(ctx, c, ledger, report.Rules, yes); err != nil {
		return err
	}
	index, err := proposeUpgrade(ctx, ledger, *change)
	if err == nil {
		err = finishUpgrade(ctx, ledger, *change)
	}
	if err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "upgraded to rules version %d, entry %d\n", change.Rules, index)
	warnOfStopped(ctx, c, ledger)
	return nil
}

// isCurrentCopy reports whether a directory is a copy that already has the newest rules version,
// and then prints that. Any other copy refuses the upgrade.
func isCurrentCopy(ctx context.Context, c cli.Console, path string) (bool, error) {
	if !backend.IsCopy(path) {
		return false, nil
	}
	reader, err := openPresent(c, path)
	if err != nil {
		return false, err
	}
	defer reader.Close()
	report, err := reader.Report(ctx)
	if err != nil || report.Rules < int(juno.RulesVersion()) {
		return false, err
	}
	fmt.Fprintf(c.Out, "the ledger has rules version %d already\n", report.Rules)
	return true, nil
}

// proposeUpgrade signs a change with the node's key, submits it, and returns the index of its
// entry.
func proposeUpgrade(
	ctx context.Context, ledger *node.Ledger, change juno.ModeChange,
) (juno.Index, error) {
	key, err := ledger.Directory().NodeKey()
	if err != nil {
		return 0, err
	}
	change.Approve(key, ledger.Directory().Genesis.ID())
	o, err := ledger.Propose(ctx, juno.EntryMode, change.Payload())
	if err == nil {
		err = outcomeError(&o)
	}
	return o.Index, err
}

// finishUpgrade submits the change repeatedly, each time with a higher number, until the upgrade is
// complete. An upgrade may take several steps, and each entry performs one. In a ledger that is in
// use, the ordinary writes perform these steps.
func finishUpgrade(ctx context.Context, ledger *node.Ledger, change juno.ModeChange) error {
	for {
		rows, err := ledger.Query(ctx,
			juno.Query{Text: "SELECT 1 FROM settings WHERE name = 'upgrading'"})
		if err != nil {
			return err
		}
		_, upgrading := rows.Next()
		err = rows.Err()
		rows.Close()
		if err != nil || !upgrading {
			return err
		}
		change.Nonce++
		if _, err := proposeUpgrade(ctx, ledger, change); err != nil {
			return err
		}
	}
}

// upgradeStatusWithin is how long the command waits for the nodes to report their rules versions.
const upgradeStatusWithin = 10 * time.Second

// upgradeCluster submits an approved upgrade, if every voter can run the rules.
func upgradeCluster(
	ctx context.Context, c cli.Console, k *backend.Remote, change *juno.ModeChange, yes bool,
) error {
	within, cancel := context.WithTimeout(ctx, upgradeStatusWithin)
	nodes := k.Client.Status(within)
	cancel()
	// Only a voter can block the upgrade. An observer that is not ready gives a warning.
	var obstacles []error
	// rules becomes the lowest rules version that a voter reports.
	rules := int(change.Rules)
	for i := range nodes {
		n := &nodes[i]
		switch err := upgradeObstacle(n, int(change.Rules)); {
		case err != nil && n.Voter:
			obstacles = append(obstacles, err)
		case err != nil:
			fmt.Fprintf(c.Err, "warning: observer %v\n", err)
		}
		if n.Voter && n.Err != nil {
			rules = 0
		} else if n.Voter {
			rules = min(rules, n.Report.Rules)
		}
	}
	if rules == int(change.Rules) {
		fmt.Fprintf(c.Out, "the ledger has rules version %d already\n", change.Rules)
		return nil
	}
	if len(obstacles) > 0 {
		return fmt.Errorf("not upgraded:\n%w", errors.Join(obstacles...))
	}
	if err := confirmTrees(ctx, c, k, rules, yes); err != nil {
		return err
	}
	said, err := submitMode(ctx, k, change)
	if err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "upgraded to rules version %d; confirmed by %d of %d voters\n", change.Rules,
		said, len(k.Members().Voters))
	warnOfStopped(ctx, c, k)
	return nil
}

// upgradeObstacle returns why a node is not ready for a rules version, or nil.
func upgradeObstacle(n *client.NodeStatus, rules int) error {
	switch {
	case n.Err != nil:
		return fmt.Errorf("%s does not answer (%w): start it with this release, or remove it",
			n.Node.ID, n.Err)
	case n.Report.RulesMax < rules:
		return fmt.Errorf("%s runs %s, which cannot run rules version %d: install this "+
			"release there", n.Node.ID, juno.Clean(n.Report.Version), rules)
	case n.Report.Halted:
		return fmt.Errorf("%s is halted, and an upgrade would end that: run juno resume first",
			n.Node.ID)
	}
	return nil
}

// warnOfStopped warns of the scheduled payments that an upgrade has stopped, because their keys had
// been revoked or replaced. The upgrade has succeeded, so a failure is only a warning too.
func warnOfStopped(ctx context.Context, c cli.Console, ledger backend.Queried) {
	const from = " FROM pending_entries WHERE state = 'pending' AND error_code = 'E-KEY'"
	row, err := oneRow(ctx, ledger, juno.Query{Text: "SELECT count(*)" + from}, 1)
	if err != nil {
		fmt.Fprintf(c.Err, "warning: the stopped scheduled payments cannot be counted: %v\n", err)
	} else if row != nil && row[0].Integer > 0 {
		fmt.Fprintf(c.Err, "warning: scheduled payments that will expire unpaid, because their "+
			"keys were revoked or replaced: %d\n  to list them: SELECT *%s\n  void them, and "+
			"schedule the wanted ones again under new references\n", row[0].Integer, from)
	}
}
