package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"

	"juno/datadir"
	"juno/internal/admin/backup"
	"juno/internal/admin/inventory"
	"juno/internal/archive/coverage"
	"juno/internal/cli"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

var backupVerb = cli.Verb{
	Name:    "backup",
	Summary: "copy a ledger directory with its keys, even while it is in use",
	Help: `  juno backup books /mnt/backup/books-monday
  juno verify /mnt/backup/books-monday
  juno backup --books tenants /mnt/backup/tenants-monday

The copy contains the keys and every command acknowledged before the backup began. It accepts no
writes, and juno restore makes a ledger from it again. It has state/ only if the log is shortened,
because nothing else may have the earlier history then. From 10,000 entries on, the copy of a single
node also has a recent snapshot, with which a restore begins. See docs/operate/BACKUP.md.

If a key file is damaged, missing or outdated, the copy is made, but the exit code is 1.

--books copies every book of a gateway, with its tokens and its name, and juno restore --books
restores them all. A book that fails does not stop the others, and gives exit code 1.
`,
	Args:  "[DIR] COPY",
	Setup: setupBackup,
}

func setupBackup(set *flag.FlagSet) cli.Action {
	root := booksFlag(set)
	acceptKeys := set.Bool("accept-unusable-keys", false, unusableKeysUsage)
	return func(ctx context.Context, c cli.Console, words []string) error {
		if books, err := checkBooksCall(set, words, "COPY"); err != nil {
			return err
		} else if books {
			return backupBooks(ctx, c, *root, words[0], *acceptKeys)
		}
		return backUp(ctx, c, words, *acceptKeys)
	}
}

// backUp copies the directory words[0] to words[1], and prints what the copy contains.
func backUp(ctx context.Context, c cli.Console, words []string, acceptKeys bool) error {
	if err := cli.RefuseRemote(words[1]); err != nil {
		return err
	}
	progress := phases{console: c}
	d, last, err := backup.Run(ctx, words[0], words[1], func(bytes int64) {
		progress.report("MiB copied", int(bytes>>20), 0)
	}, warnTo(c))
	progress.stop()
	if err != nil {
		return err
	}
	warnOutdated(c, words[0])
	if err := checkBackupKeys(ctx, c, d, acceptKeys); err != nil {
		return err
	}
	keys := "and its keys"
	if _, err := d.NodePublic(); err != nil {
		keys = "but no node key"
	}
	// The directory is a clients' directory, or its log is empty.
	if last == 0 {
		fmt.Fprintf(c.Out, "%s has the keys of ledger %s, and no entries\n", d.Path,
			d.Genesis.ID().Short())
		return nil
	}
	check := shellWord(d.Path)
	if !d.HasKeys() {
		check += " --ledger " + d.Genesis.ID().String()
	}
	fmt.Fprintf(c.Out, "%s has ledger %s up to entry %d, %s; check it with: juno verify "+
		"%s\n", d.Path, d.Genesis.ID().Short(), last, keys, check)
	return nil
}

// warnOutdated prints a warning if a directory is retired or fenced, has a damaged control file, or
// has recorded a loss of history or another problem with its archive.
func warnOutdated(c cli.Console, path string) {
	printWarnings(c, takeover.DamagedFiles(vfs.OS{}, path))
	if text := takeover.Outdated(vfs.OS{}, path); text != "" {
		warnTo(c)(text)
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return
	}
	// If a setting is invalid, only the ones that were read before the error apply.
	settings, _ := dir.Settings(os.LookupEnv)
	tracker := coverage.Tracker{
		FS: vfs.OS{}, Dir: dir, Archive: settings.Archive, LogKept: settings.LogKept,
	}
	if text := cmp.Or(tracker.Loss(), tracker.Warning()); text != "" {
		warnTo(c)(text)
	}
}

// warnOfKeys warns of each key file of a directory that cannot sign, and returns the problems.
func warnOfKeys(ctx context.Context, c cli.Console, dir *datadir.Directory) inventory.Problems {
	problems := inventory.Compare(ctx, dir, dir)
	for _, p := range problems {
		warnTo(c)(p.Text)
	}
	return problems
}

// checkBackupKeys fails for a backup with a key that cannot sign, unless accept is set. The backup
// stays, because it may be the only copy of the entries.
func checkBackupKeys(
	ctx context.Context, c cli.Console, copied *datadir.Directory, accept bool,
) error {
	if !warnOfKeys(ctx, c, copied).Lasting() || accept {
		return nil
	}
	return fmt.Errorf("%s has the entries, but a key that cannot sign. Correct the original's "+
		"file, and take another backup. To accept such a backup, add --accept-unusable-keys",
		copied.Path)
}

const unusableKeysUsage = "succeed even if a key file is damaged, missing or outdated"
