package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/cosign"
	"juno/internal/admin/successor"
	"juno/internal/cli"
	"juno/internal/directory/recovery"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
	"juno/verify"
)

var recoverVerb = cli.Verb{
	Name:    "recover",
	Summary: "continue a ledger under a new identity, after a lost quorum or restore --to",
	Help: `  juno recover inspect books node backup.juno s3://bucket/ledgers
  juno recover approve books plan --from node --member ann2.node.pub --member ben2.node.pub …
  juno recover approve books genesis2 --with plan --from node --member ann2.node.pub …
  juno recover adopt node genesis2 --ledger HASH       retire an old node
  juno recover adopt books genesis2 --ledger HASH      switch a clients' directory
  juno join node2 genesis2 --ledger HASH --key ann2.node
  juno recover seed node2 node
  juno recover fence books
  juno recover continue before books2                  all steps at once, for one node

books is a clients' directory. A source is the directory of a stopped node, a backup, an export or
an archive; entries that are damaged in one source are taken from the others. The ledger continues
after the highest certified entry of all sources, with new nodes and a new hash; the threshold of
administrators must approve. If the cluster still has a quorum, use juno node recover instead.
docs/operate/RECOVERY.md has the procedure.
`,
	Verbs: []cli.Verb{
		{
			Name: "inspect", Args: "DIR SOURCE...", Summary: "compare the sources of a recovery",
			Help: `  juno recover inspect books node backup.juno s3://bucket/ledgers

After a recovery, you can also name a source of the old ledger. If that source has certified entries
that the recovered ledger lacks, the command names them and exits with 1.
`,
			Setup: cli.NoFlags(inspectSources),
		},
		{
			Name: "approve", Args: "DIR FILE", Summary: "sign a recovery into a new file",
			Help: `  juno recover approve books plan --from node --member a.pub --member b.pub …
  juno recover approve books genesis2 --with plan --from node --member a.pub --member b.pub …

Every administrator gives the same key requests of the new nodes with --member, and any sources of
their own with --from. With the last approval, FILE is the genesis of the recovered ledger. That
cannot be undone: it also lets any administrator halt the old ledger permanently.

It lists the pending entries whose deadline has passed. A lost command may have voided one, so if
any entry is pending, the recovered ledger holds its deadlines until juno resume. If the sources
were halted by juno freeze, it begins halted. If they cannot show that, the command asks to confirm.
`,
			Setup: setupApprove,
		},
		{
			Name: "adopt", Args: "DIR GENESIS",
			Summary: "switch a clients' directory to the recovered ledger, or retire an old node",
			Help:    "  juno recover adopt books genesis2 --ledger HASH\n", Setup: setupAdopt,
		},
		{
			Name: "seed", Args: "NODEDIR SOURCE...",
			Summary: "give a new node the recovered history",
			Help: `  juno recover seed node2 node

At least one node must be seeded before its first start. The others fetch the history from it.
Further sources supply what the first lacks. If they all begin with a snapshot, the archive in the
settings of NODEDIR must have the earlier entries, unless --accept-loss gives them up.
`,
			Setup: setupSeed,
		},
		{
			Name: "fence", Args: "DIR", Summary: "permanently halt old nodes that have returned",
			Help: "  juno recover fence books\n", Setup: setupFence,
		},
		continueVerb,
	},
}

// warnTo returns a function that prints a warning on standard error.
func warnTo(c cli.Console) func(string) {
	return func(text string) { printWarnings(c, []string{text}) }
}

// openSources verifies the sources of a recovery, each of which may supply the entries that another
// one lacks. It returns all of them, and best, the one with the highest certified entry, after
// which the ledger would continue. best is nil if there are no paths.
func openSources(ctx context.Context, c cli.Console, g *juno.Genesis, paths []string) (
	all []*successor.Source, best *successor.Source, err error,
) {
	for _, path := range paths {
		s, err := successor.OpenSource(ctx, g, path, warnTo(c), paths...)
		if err != nil {
			return nil, nil, err
		}
		all = append(all, s)
	}
	if len(all) > 0 {
		best, err = successor.Best(ctx, all)
	}
	return all, best, err
}

// inspectSources implements juno recover inspect. It prints the head that a recovery from the
// sources would have. For a source of a predecessor, it prints the entries that the recovery has
// lost.
func inspectSources(ctx context.Context, c cli.Console, words []string) error {
	dir, err := datadir.Open(words[0])
	if err != nil {
		return err
	}
	var current []*successor.Source
	var lost error
	for _, path := range words[1:] {
		// foreign is the first error which says that the path belongs to another ledger.
		var foreign error
		found := false
		// An archive can have the ledger and its predecessors.
		for g := dir.Genesis; g != nil; g = g.Predecessor() {
			s, err := successor.OpenSource(ctx, g, path, warnTo(c), words[1:]...)
			switch {
			case errors.Is(err, verify.ErrPin):
				foreign = cmp.Or(foreign, err)
				continue
			case err != nil:
				return err
			case g == dir.Genesis:
				current = append(current, s)
			// The source has the history of one of this ledger's predecessors. Compare it with the
			// recovery that ended that predecessor.
			default:
				fmt.Fprintf(c.Out, "%s has the superseded ledger %s, which is no source for a "+
					"recovery of this one\n", s.Source, g.ID().Short())
				lost = cmp.Or(printLost(ctx, c, recovery.Ends(dir.Genesis, g.ID()), s), lost)
			}
			found = true
		}
		if !found {
			return foreign
		}
	}
	if len(current) > 0 {
		best, err := successor.Best(ctx, current)
		if err != nil {
			return err
		}
		printSources(c, current)
		printHead(c, dir, best.Head, current)
		// A copy that was restored to a point in time (Rewound) leaves later entries behind on
		// purpose.
		if !successor.ModeOf(best, current).Rewound {
			warnOfArchived(ctx, c, best.Pos.Index, current, words[1:])
		}
	}
	return lost
}

func setupApprove(set *flag.FlagSet) cli.Action {
	var from, members texts
	set.Var(&from, "from", "a `source` of the history; may be repeated")
	set.Var(&members, "member", "the request `file` of a new node; repeat it for every voter")
	with := set.String("with", "", "add to the approvals in this `file`")
	by := set.String("by", "", "sign as these administrators, `a,b`")
	mode, yes := recoveryModeFlags(set), yesFlag(set)
	return func(ctx context.Context, c cli.Console, args []string) error {
		if len(members) == 0 || len(from) == 0 && *with == "" {
			return cli.Usagef("want --member for every new node, and --from or --with")
		}
		if _, err := os.Lstat(args[1]); err == nil {
			return fmt.Errorf("%s exists: name a new file, and read approvals with --with", args[1])
		}
		dir, err := datadir.Open(args[0])
		if err != nil {
			return err
		}
		// A temporary copy that does not fit into TMPDIR is made beside the output file.
		mode.spare = filepath.Dir(args[1])
		plan, sources, err := planRecovery(ctx, c, dir.Genesis, from, members, *with, mode)
		if err != nil {
			return err
		}
		loses := printRecovery(c, dir, plan, sources)
		// A restore to a point in time leaves later entries behind on purpose.
		loses = !plan.Head.Mode.Rewound &&
			(warnOfArchived(ctx, c, plan.Head.Pos.Index, sources, from) || loses)
		if loses || mode.haltUnknown {
			err := confirm(c, *yes, "Approve all the same?", "nothing was approved")
			if err != nil {
				return err
			}
		}
		keys, err := cosign.AdminKeys(dir.Path, words(*by), plan.Head.Members)
		if err != nil {
			return err
		}
		names, err := plan.Approve(keys)
		if err != nil {
			return err
		}
		if err := plan.Write(args[1]); err != nil {
			return err
		}
		printApprovals(c, dir, plan, names, args[1])
		return nil
	}
}

// planRecovery returns the plan of a recovery, which is the successor's genesis with the approvals
// so far, and the verified sources. The argument with is the value of --with. If it is empty, the
// plan is a new one. Otherwise it is read from that file, and must match the key requests in
// members. The best source in from must neither go beyond the plan's head nor contradict it.
func planRecovery(
	ctx context.Context, c cli.Console, g *juno.Genesis, from, members []string, with string,
	mode *recoveryMode,
) (plan *successor.Plan, sources []*successor.Source, err error) {
	nodes, err := readRequests(members)
	if err != nil {
		return nil, nil, err
	}
	sources, best, err := openSources(ctx, c, g, from)
	if err != nil {
		return nil, nil, err
	}
	printSources(c, sources)
	now := juno.Millis(time.Now().UnixMilli())
	if best != nil {
		if _, err := mode.choose(ctx, c, best, sources); err != nil {
			return nil, nil, err
		}
	}
	if with == "" {
		plan, err = successor.NewPlan(g, best.Head, nodes, now)
	} else if plan, err = successor.ReadPlan(g, with, best, nodes, now); err == nil {
		err = mode.review(with, plan, best)
	}
	return plan, sources, err
}

func setupAdopt(set *flag.FlagSet) cli.Action {
	hash := ledgerFlag(set, "the new ledger's `hash`, as agreed with the other parties")
	return func(ctx context.Context, c cli.Console, words []string) error {
		if *hash == "" {
			return cli.Usagef("want --ledger HASH: check the genesis with juno genesis %s, and "+
				"compare its hash with the other parties", words[1])
		}
		l, err := ledgerToJoin(words[1], *hash, "")
		if err != nil {
			return err
		}
		dir, err := datadir.Open(words[0])
		if err != nil {
			return err
		}
		retired, err := successor.Adopt(dir, l.Genesis, warnTo(c))
		switch {
		case err != nil:
			return err
		case !retired:
			fmt.Fprintf(c.Out, "%s belongs to ledger %s now; restart the programs that use it\n",
				dir.Path, l.Genesis.ID())
			return nil
		}
		fmt.Fprintf(c.Out, "%s is retired: it can be read, and its node does not start again\n",
			dir.Path)
		// The directory is already retired, so a failure to list its lost entries is only a
		// warning.
		s, err := successor.OpenSource(ctx, dir.Genesis, dir.Path, warnTo(c))
		if err == nil {
			err = printLost(ctx, c, recovery.Supersedes(l.Genesis, dir.Genesis), s)
		}
		if err != nil {
			warnTo(c)(err.Error())
		}
		return nil
	}
}

// openSuccessor opens a directory of a recovered ledger.
func openSuccessor(path string) (*datadir.Directory, error) {
	dir, err := datadir.Open(path)
	if err == nil && dir.Genesis.Predecessor() == nil {
		err = fmt.Errorf("%s is not a directory of a recovered ledger: see juno recover adopt, "+
			"and juno join", path)
	}
	return dir, err
}

// openSeed returns the first source that has certified entries up to head, or else the last source.
func openSeed(
	ctx context.Context, c cli.Console, g *juno.Genesis, head juno.Index, paths []string,
) (from *successor.Source, err error) {
	// The loop below may stop at the first source, so check now that the others can be opened.
	for _, path := range paths[1:] {
		if _, err := salvage.Open(ctx, path, g.ID(), warnTo(c)); err != nil {
			return nil, err
		}
	}
	for _, path := range paths {
		from, err = successor.OpenSource(ctx, g, path, warnTo(c), paths...)
		if err != nil || from.Pos.Index >= head {
			break
		}
	}
	return from, err
}

func setupSeed(set *flag.FlagSet) cli.Action {
	accept := set.Bool("accept-loss", false, "go without the early entries that no source has")
	return func(ctx context.Context, c cli.Console, words []string) error {
		return seedNode(ctx, c, words, *accept)
	}
}

// seedNode implements juno recover seed. It copies the predecessor's history, up to the head of the
// recovery, into the directory of a new node.
func seedNode(ctx context.Context, c cli.Console, words []string, acceptLoss bool) error {
	dir, err := openSuccessor(words[0])
	if err != nil {
		return err
	}
	// r is the recovery by which this ledger has replaced its predecessor.
	r := recovery.Ends(dir.Genesis, dir.Genesis.Predecessor().ID())
	from, err := openSeed(ctx, c, dir.Genesis.Predecessor(), r.Change.Head.Index, words[1:])
	if err != nil {
		return err
	}
	if err := successor.Seed(ctx, dir, from, acceptLoss); err != nil {
		return err
	}
	archiver.InheritRound(dir, words[1], warnTo(c))
	// The source has entries after the head, which the recovered ledger lacks.
	if from.Held > r.Change.Head.Index {
		if err := printLost(ctx, c, r, from); err != nil {
			warnTo(c)(err.Error())
		}
	}
	fmt.Fprintf(c.Out, "%s has the history up to entry %d\nnext: juno server %[1]s\n", dir.Path,
		r.Change.Head.Index)
	return nil
}

// setupFence is the setup of juno recover fence. It sends the permanent halt that the successor's
// genesis contains to the predecessor's nodes, and fails if one of them responds without reporting
// that halt.
func setupFence(set *flag.FlagSet) cli.Action {
	by := set.String("by", "", "connect as the administrator with this `name`")
	wait := set.Duration("wait", 5*time.Second, "keep trying for this `duration`")
	return func(ctx context.Context, c cli.Console, args []string) error {
		dir, err := openSuccessor(args[0])
		if err != nil {
			return err
		}
		ctx, cancel := context.WithTimeout(ctx, *wait)
		defer cancel()
		nodes, err := successor.Fence(ctx, dir, words(*by),
			backend.ClientOptions(backendOptions(c), ""))
		if err != nil {
			return err
		}
		var running error
		for i := range nodes {
			n, state := &nodes[i], "does not answer"
			if successor.Fenced(n) {
				state = fmt.Sprintf("halted permanently at entry %d", n.Report.Committed)
			} else if successor.Runs(n) {
				state = "runs, and is NOT halted"
				running = errors.New("a node of the superseded ledger is not halted: have its " +
					"owner stop and retire it")
			}
			fmt.Fprintf(c.Out, "old %s at %s: %s\n", n.Node.ID, juno.Clean(n.Node.Address), state)
		}
		return running
	}
}
