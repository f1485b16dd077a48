package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"path/filepath"

	"juno/datadir"
	"juno/internal/admin/successor"
	"juno/internal/cli"
	"juno/internal/directory/recovery"
	"juno/internal/node"
)

var continueVerb = cli.Verb{
	Name: "continue", Args: "COPY NEWDIR",
	Summary: "continue a single-node ledger that was restored to a point in time",
	Help: `  juno restore books before --to 2027-03-31T14:05:00Z
  juno recover continue before books2

NEWDIR gets the history, the settings and the clients' keys of COPY, with a new identity and a new
node key. Its genesis records that later entries were left behind. COPY is not changed. If any
entry is pending, NEWDIR holds its deadlines until juno resume. See docs/operate/BACKUP.md.
`,
	Setup: setupContinue,
}

// setupContinue is the setup of juno recover continue. It makes a successor of a single-node ledger
// from a copy that ends at the point of juno restore --to. Such a copy is called rewound.
func setupContinue(set *flag.FlagSet) cli.Action {
	keysPath := set.String("keys", "",
		"take keys and settings from this `directory`, not from COPY")
	mode, yes := recoveryModeFlags(set), yesFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		keys, err := datadir.Open(cmp.Or(*keysPath, words[0]))
		if err != nil {
			return err
		}
		all, from, err := openSources(ctx, c, keys.Genesis, words[:1])
		switch {
		case err != nil:
			return err
		case len(from.Members.Voters) > 1:
			return fmt.Errorf("%s is of a cluster: use juno recover approve with --from %[1]s",
				words[0])
		case !successor.HasNodeKey(keys):
			return fmt.Errorf("%s: %w; only the ledger's keys can continue it. Add --keys DIR, "+
				"where DIR is a backup that has them. If they are lost, the ledger can only be "+
				"read and verified", keys.NodeKeyPath(), datadir.ErrNoKey)
		case !successor.ModeOf(from, all).Rewound:
			return fmt.Errorf("%s was not restored to a point in time: first run juno restore "+
				"%s COPY --to INDEX|TIME", words[0], shellWord(words[0]))
		}
		if *keysPath != "" {
			from.ConsultKeys(ctx, keys)
		}
		o, err := mode.choose(ctx, c, from, all)
		if err == nil && mode.haltUnknown {
			err = confirm(c, *yes, "Continue all the same?", "the ledger was not continued")
		}
		if err != nil {
			return err
		}
		progress := phases{console: c}
		g, err := successor.Continue(ctx, from, keys, words[1],
			node.Options{Warn: warnTo(c), Progress: progress.of("executing")})
		progress.stop()
		if err != nil {
			return explainRestore(c, words[0], words[1], err)
		}
		fmt.Fprintf(c.Out, "%s continues ledger %s after entry %d, as ledger %s\n", words[1],
			keys.Genesis.ID().Short(), from.Pos.Index, g.ID())
		printRecoveryMode(c, recovery.Mode{Halted: from.Mode.Halted})
		o.advise(c.Out, words[1], from.Mode.HoldDeadlines)
		fmt.Fprintf(c.Out, "next: back up its keys, and retire the original: juno recover "+
			"adopt DIR %s --ledger %s\n", shellWord(filepath.Join(words[1], "genesis")), g.ID())
		return nil
	}
}
