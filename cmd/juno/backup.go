package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"regexp"

	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/keys/inventory"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/coverage"
	"juno/internal/storage/takeover"
	"juno/internal/sys/inside"
	"juno/vfs"
)

var backupVerb = cli.Verb{
	Name:    "backup",
	Summary: "copy a ledger directory with its keys, even while it is in use",
	Help: `  juno backup books /mnt/backup/books-monday
  juno verify /mnt/backup/books-monday
  juno backup --books tenants /mnt/backup/tenants-monday

The copy contains the keys and every command acknowledged before the backup began. It omits what can
be rebuilt by replay. juno restore makes a ledger of it again.

--books copies every book of a gateway, with its tokens and its name, and juno restore --books
restores them all. A book that fails does not stop the others, and gives exit code 1.
`,
	Args:  "[DIR] COPY",
	Setup: setupBackup,
}

func setupBackup(set *flag.FlagSet) cli.Action {
	root := booksFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		if books, err := checkBooksCall(set, words, "COPY"); err != nil {
			return err
		} else if books {
			return backupBooks(ctx, c, *root, words[0])
		}
		return backup(ctx, c, words)
	}
}

func backup(ctx context.Context, c cli.Console, words []string) error {
	warnOfRemote(c, words[1])
	progress := phases{console: c}
	d, last, err := datadir.InternalBackup(inside.Key{}, words[0], words[1], func(bytes int64) {
		progress.report("MiB copied", int(bytes>>20), 0)
	})
	progress.stop()
	if err != nil {
		return err
	}
	warnOutdated(c, words[0])
	keys := "and its keys"
	if warnOfKeys(ctx, c, d) {
		if _, err := d.NodePublic(); err != nil {
			keys = "but no node key"
		}
	}
	if last == 0 {
		fmt.Fprintf(c.Out, "%s has the keys of ledger %s, and no entries\n", d.Path,
			d.Genesis.ID().Short())
		return nil
	}
	fmt.Fprintf(c.Out, "%s has ledger %s up to entry %d, %s; check it with: juno verify "+
		"%s\n", d.Path, d.Genesis.ID().Short(), last, keys, shellWord(d.Path))
	return nil
}

// remoteName matches what scp or tar would not take for a folder, and no time such as T17:00.
var remoteName = regexp.MustCompile(`^(-$|[\w.-]+@[\w.-]+:|[\w.-]{2,}:(\D|$))`)

// warnOfRemote says that a destination such as host:/backup is on this machine.
func warnOfRemote(c cli.Console, path string) {
	if remoteName.MatchString(path) && !archivefile.IsBucket(path) { // a URL is used or refused
		fmt.Fprintf(c.Err, "warning: %s names a folder on this machine; to copy to another, mount "+
			"it, run rsync afterwards, or use juno archive with s3://\n", shellWord(path))
	}
}

// warnOutdated says so if a directory is retired or fenced, has a damaged control file, or knows
// that history is lost.
func warnOutdated(c cli.Console, path string) {
	printWarnings(c, takeover.DamagedFiles(vfs.OS{}, path))
	if text := takeover.Outdated(vfs.OS{}, path); text != "" {
		warnTo(c)(text)
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return
	}
	settings, _ := dir.Settings(os.LookupEnv) // bad ones name no archive
	tracker := coverage.Tracker{
		FS: vfs.OS{}, Dir: dir, Archive: settings.Archive, LogKept: settings.LogKept,
	}
	if text := cmp.Or(tracker.Loss(), tracker.Doubt()); text != "" {
		warnTo(c)(text)
	}
}

// warnOfKeys names the key files of a directory that cannot sign, and reports whether it has any.
func warnOfKeys(ctx context.Context, c cli.Console, dir *datadir.Directory) bool {
	problems := inventory.Compare(ctx, dir, dir, 0)
	for _, text := range problems {
		warnTo(c)(text)
	}
	return len(problems) > 0
}
