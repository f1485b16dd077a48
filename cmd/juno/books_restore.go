package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/recovery/restore"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/takeover"
	"juno/objects"
	"juno/snapshot"
	"juno/vfs"
)

// singleRestoreFlags are the flags of juno restore that do not go with --books.
var singleRestoreFlags = []string{
	"as", "connect", "every", "follow", "keys", "known", "ledger", "partial", "sandbox", "to",
	"trust-state", "update", "writer",
}

// restoreBooks restores every book of a backup that a root lacks, and may update the others.
// o.Sources[0] is the root of the backup, and the other sources come from --from. oldTokens is
// --accept-old-tokens.
func restoreBooks(
	ctx context.Context, c cli.Console, root string, o restore.Options, oldTokens bool,
) error {
	source, others := o.Sources[0], o.Sources[1:]
	if salvage.KindOf(source) == salvage.Archive {
		return fmt.Errorf("%s is an archive, which has no keys, tokens or names: give a backup "+
			"of juno backup --books as SOURCE, and the archive as --from", salvage.NameOf(source))
	}
	books, err := bookroot.List(source, warnTo(c))
	if err != nil {
		return err
	}
	if err := checkRestoreRoot(source, root); err != nil {
		return err
	}
	names := bookroot.NewNames(root)
	// If this command is repeated, restoreBook updates the books that were already restored.
	o.Repeatable = true
	err = eachBook(ctx, c, books, func(named cli.Console, b bookroot.Book) error {
		if b.Problem != nil {
			return b.Problem
		}
		o.Sources = slices.Concat([]string{b.Path}, others)
		return restoreBook(ctx, withTerminal(named, c, b.Name), b, root, names, o, oldTokens)
	})
	for _, other := range others {
		for _, id := range furtherLedgers(ctx, c, other, books) {
			warnTo(c)(fmt.Sprintf("the archive also has a ledger that the backup lacks, perhaps "+
				"a newer book; to get a read-only copy: juno restore %s NEWDIR --ledger %s",
				shellWord(salvage.NameOf(other)), id))
		}
	}
	if err != nil {
		return exitWithBooks(c, err)
	}
	fmt.Fprintf(c.Out, "%s has every book of %s\n", root, source)
	return nil
}

// checkRestoreRoot creates the root into which a backup is restored, unless it exists.
func checkRestoreRoot(source, root string) error {
	if archivefile.IsBucket(root) {
		return cli.Usagef("the books are restored to a folder, not to a URL")
	}
	if err := vfs.MkdirAllSync(vfs.OS{}, root); err != nil {
		return err
	}
	from, errFrom := os.Stat(source)
	to, errTo := os.Stat(root)
	if errFrom == nil && errTo == nil && os.SameFile(from, to) {
		return cli.Usagef("%s is the backup itself: name another directory", root)
	}
	return bookroot.Check(root)
}

// restoreBook restores one book, or updates it if the root has it already.
func restoreBook(
	ctx context.Context, c cli.Console, b bookroot.Book, root string, names *bookroot.Names,
	o restore.Options, oldTokens bool,
) error {
	id, path := b.Genesis.ID(), filepath.Join(root, b.Name)
	tokens := &restoredTokens{
		c: c, backup: b, path: path, waiting: filepath.Join(root, fmt.Sprintf(".%s.tokens", id)),
		acceptsLoss: o.AcceptLoss,
	}
	dir, errOpen := datadir.Open(path)
	if errOpen == nil && dir.Genesis.ID() != id {
		return fmt.Errorf("%s has another ledger, %s, and is left as it is", path,
			dir.Genesis.ID().Short())
	}
	// A root records one permanent name for each ledger, so that two copies of it cannot both be
	// served.
	if err := bookroot.CheckName(root, b); err != nil {
		return err
	}
	present, unchecked := errOpen == nil, tokens.findRevoked(ctx, o.Sources[1:])
	if !present && unchecked != nil && !oldTokens {
		return tokens.refuseUnchecked(unchecked)
	}
	if err := names.Claim(id, b.Name, warnTo(c)); err != nil {
		return err
	}
	var err error
	if present {
		err = updateBook(ctx, c, path, o)
	} else {
		err = restoreLedgerOfBook(ctx, c, tokens, o)
	}
	if err != nil {
		return err
	}
	if !present && unchecked != nil {
		tokens.warnOfUnchecked()
	} else if unchecked != nil && !errors.Is(unchecked, errNoTokenList) && backend.IsCopy(path) {
		if !oldTokens {
			return fmt.Errorf("cannot look for tokens that were revoked: %w. Repeat the command "+
				"when the archive can be read, or add --accept-old-tokens", unchecked)
		}
		tokens.warnOfUnchecked()
	}
	return tokens.install()
}

// updateBook appends the entries that a restored book lacks, from the first archive of --from that
// is ahead of it. It does not change a book that has taken over, or that a gateway updates.
func updateBook(ctx context.Context, c cli.Console, path string, o restore.Options) error {
	if backend.HasStandby(path) {
		fmt.Fprintf(c.Out, "%s is a running standby, and is not restored again\n", path)
		return nil
	}
	var unread error
	newer := slices.IndexFunc(o.Sources, func(source string) (isNewer bool) {
		if backend.IsCopy(path) && salvage.KindOf(source) == salvage.Archive {
			withGuard(c, path, func(guard *takeover.Guard) {
				found := guard.Compare(ctx, source)
				if isNewer = found.Behind(); !isNewer && found.Err != nil {
					unread = fmt.Errorf("%s is not updated from %s, and may lack entries: %w. "+
						"Repeat the command when that archive can be read, or without it",
						path, salvage.NameOf(source), found.Err)
				}
			})
		}
		return isNewer
	})
	if newer < 0 && unread != nil {
		return unread
	}
	if newer < 0 {
		fmt.Fprintf(c.Out, "%s has this ledger already, and is not restored again\n", path)
		return nil
	}
	if o.HoldDeadlines {
		warnTo(c)("an update holds no deadlines: give --hold-deadlines to juno promote")
	}
	o.Sources, o.Import.Update, o.HoldDeadlines = o.Sources[newer:newer+1], true, false
	return cmp.Or(runBookRestore(ctx, c, path, o), unread)
}

// runBookRestore restores or updates the ledger of one book, and prints its last entry.
func runBookRestore(ctx context.Context, c cli.Console, path string, o restore.Options) error {
	o.Warn = warnTo(c)
	r, err := restoreOnce(ctx, c, path, o)
	if err != nil {
		return explainFailure(c, path, o, err)
	}
	r.isBook = true
	r.print(c)
	return nil
}

// restoreLedgerOfBook stages a book's tokens, and then restores its ledger.
func restoreLedgerOfBook(
	ctx context.Context, c cli.Console, tokens *restoredTokens, o restore.Options,
) error {
	if err := tokens.stage(); err != nil {
		return err
	}
	err := runBookRestore(ctx, c, tokens.path, o)
	if errors.Is(err, snapshot.ErrCorrupt) {
		return refuseSource(c, tokens.backup.Path, err)
	}
	return err
}

// furtherLedgers returns the ledgers that an archive has besides some books. Nothing else would
// tell the operator of a tenant that was added after the backup from which those books come.
func furtherLedgers(
	ctx context.Context, c cli.Console, address string, books []bookroot.Book,
) []juno.ClusterID {
	if salvage.KindOf(address) != salvage.Archive {
		return nil
	}
	var archived []juno.ClusterID
	store, err := objects.Open(address, vfs.OS{})
	if err == nil {
		archived, err = archivefile.Ledgers(ctx, store)
	}
	if err != nil {
		warnTo(c)("cannot check whether the archive has further books: " + err.Error())
	}
	// The predecessors of a recovered book have their own files in the archive, and are no further
	// books.
	known := map[juno.ClusterID]bool{}
	for _, b := range books {
		for g := b.Genesis; g != nil; g = g.Predecessor() {
			known[g.ID()] = true
		}
	}
	return slices.DeleteFunc(archived, func(id juno.ClusterID) bool { return known[id] })
}
