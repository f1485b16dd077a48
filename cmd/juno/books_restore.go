package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/restore"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/backend"
	"juno/internal/serve/bookarchive"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

// singleRestoreFlags are the flags of juno restore that do not go with --books.
var singleRestoreFlags = []string{
	"as", "connect", "keys", "known", "ledger", "partial", "sandbox", "to", "trust-state", "update",
	"writer",
}

// booksRestore has the flags that juno restore takes only with --books.
type booksRestore struct {
	oldTokens, yes bool
	masterKey      string
}

func addBooksRestore(set *flag.FlagSet) *booksRestore {
	r := new(booksRestore)
	set.BoolVar(&r.oldTokens, "accept-old-tokens", false,
		"with --books, restore tokens even if no archive says which were revoked")
	set.StringVar(&r.masterKey, "master-key", "",
		"with --books, the `file` with the master key of the books that were created by API")
	set.BoolVar(&r.yes, "yes", false, "with --books, accept that the archive has further ledgers")
	return r
}

// checkBooksRestore refuses those flags without --books.
func checkBooksRestore(set *flag.FlagSet, books bool) error {
	for _, name := range []string{"accept-old-tokens", "master-key", "yes"} {
		if !books && cli.GivenFlags(set)[name] {
			return cli.Usagef("--%s applies only with --books", name)
		}
	}
	return refuseEmpty(set, "master-key")
}

// run restores every book that a root lacks, and may update the others. o.Sources[0] is the root of
// a backup or an archive, and the other sources come from --from.
func (r *booksRestore) run(
	ctx context.Context, c cli.Console, root string, o restore.Options,
) (err error) {
	source, archives := o.Sources[0], o.Sources
	var books []bookroot.Book
	if salvage.KindOf(source) != salvage.Archive {
		archives = archives[1:]
		if books, err = bookroot.List(source, warnTo(c)); err != nil {
			return err
		}
	}
	if err := checkRestoreRoot(source, root); err != nil {
		return err
	}
	if err := r.installKey(ctx, source, root, archives); err != nil {
		return err
	}
	// If this command is repeated, restoreBook updates the books that were already restored.
	o.Repeatable = true
	derived, unfound := findDerived(ctx, root, archives, o)
	for _, name := range slices.Sorted(maps.Keys(derived)) {
		// A backup that has the book may also have its rotated keys, unless its copy has failed.
		at := slices.IndexFunc(books, func(b bookroot.Book) bool { return b.Name == name })
		if at < 0 {
			books = append(books, bookroot.Book{Name: name})
		} else if books[at].Genesis != nil {
			delete(derived, name)
		}
	}
	names := bookroot.NewNames(root)
	err = eachBook(ctx, c, books, func(named cli.Console, b bookroot.Book) error {
		named = withTerminal(named, c, b.Name)
		if from := derived[b.Name]; from != nil {
			return from.restore(ctx, named, b.Name)
		} else if b.Problem != nil {
			return b.Problem
		}
		o.Sources = slices.Concat([]string{b.Path}, archives)
		return restoreBook(ctx, named, b, root, names, o, r.oldTokens)
	})
	// The ledgers of the books that could not be looked for would all be reported as further ones.
	left := false
	if unfound == nil {
		left, unfound = warnOfUnrestored(ctx, c, root, archives, books)
	}
	if err != nil {
		if unfound != nil {
			warnTo(c)(unfound.Error())
		}
		return exitWithBooks(c, err)
	}
	if unfound != nil {
		return unfound
	}
	if left {
		printBooksTakeover(ctx, c, root, archives)
		return confirm(c, r.yes, "Go on without these ledgers?", "these ledgers were not restored")
	}
	// A mistyped bucket must not pass for a successful restore.
	if len(books) == 0 {
		return fmt.Errorf("%s %w", salvage.NameOf(source), bookroot.ErrEmpty)
	}
	fmt.Fprintf(c.Out, "%s has every book of %s\n", root, salvage.NameOf(source))
	printBooksTakeover(ctx, c, root, archives)
	return nil
}

// printBooksTakeover prints the command that lets the copies in a root take over. There are several
// only if some books need other flags than the rest.
func printBooksTakeover(ctx context.Context, c cli.Console, root string, sources []string) {
	archive := ""
	isArchive := func(source string) bool { return salvage.KindOf(source) == salvage.Archive }
	if i := slices.IndexFunc(sources, isArchive); i >= 0 {
		archive = sources[i]
	}
	commands := map[string]bool{}
	books, _ := bookroot.List(root, func(string) {}) // the books that have failed were reported
	for _, b := range books {
		if !backend.IsCopy(b.Path) {
			continue
		}
		withGuard(c, b.Path, func(guard *takeover.Guard) {
			// The command names the whole root in place of the book's directory.
			quote := func(path string) string {
				if path == guard.Dir {
					return "--books " + shellWord(root)
				}
				return shellWord(path)
			}
			commands[takeoverAdvice(ctx, guard, archive, quote)] = true
		})
	}
	for _, command := range slices.Sorted(maps.Keys(commands)) {
		fmt.Fprintln(c.Out, "the restored books are copies, and accept no writes"+command)
	}
}

// installKey gives the root the master key of --master-key, or else the backup's key. A wrong key
// is refused first, so that it does not stay in the way of the right one.
func (r *booksRestore) installKey(
	ctx context.Context, source, root string, archives []string,
) error {
	if r.masterKey == "" {
		return copyMasterKey(source, root)
	}
	key, err := bookarchive.ReadKey(r.masterKey)
	if err != nil {
		return err
	}
	for _, address := range archives {
		if salvage.KindOf(address) != salvage.Archive {
			continue
		}
		store, err := objects.Open(address, vfs.OS{})
		if err == nil {
			err = key.Check(ctx, store)
		}
		if err != nil {
			return fmt.Errorf("--master-key %s: %w", r.masterKey, err)
		}
	}
	return key.Install(root)
}

// findDerived returns, by name, the books that the master key can restore from some sources.
func findDerived(
	ctx context.Context, root string, sources []string, o restore.Options,
) (_ map[string]*adoption, failed error) {
	found := map[string]*adoption{}
	for i, address := range slices.Backward(sources) {
		if salvage.KindOf(address) != salvage.Archive {
			continue
		}
		store, err := objects.Open(address, vfs.OS{})
		var a *adoption
		var names []string
		if err == nil {
			a, names, err = newAdoption(ctx, root, address, store)
		}
		if err != nil {
			failed = fmt.Errorf("cannot check whether the archive has further books: %w", err)
			if errors.Is(err, errNoMasterKey) {
				failed = fmt.Errorf("%w: add --master-key FILE", errNoMasterKey)
			}
			continue
		}
		a.options = o
		a.options.Sources = slices.Concat([]string{address}, sources[:i], sources[i+1:])
		for _, name := range names {
			found[name] = a
		}
	}
	return found, failed
}

// warnOfUnrestored names the ledgers of some archives that neither the root nor the backup has, and
// reports whether there are any.
func warnOfUnrestored(
	ctx context.Context, c cli.Console, root string, archives []string, backup []bookroot.Book,
) (left bool, failed error) {
	restored, _ := bookroot.List(root, func(string) {}) // the books that have failed were reported
	for _, address := range archives {
		further, err := furtherLedgers(ctx, address, slices.Concat(backup, restored))
		failed = cmp.Or(failed, err)
		for _, id := range further {
			left = true
			warnTo(c)(fmt.Sprintf("the archive also has a ledger that was not restored. If juno "+
				"init has made it, only a backup has its keys. To get a read-only copy: juno "+
				"restore %s NEWDIR --ledger %s", shellWord(salvage.NameOf(address)), id))
		}
	}
	return left, failed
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
	if err := bookroot.Check(root); err != nil {
		return err
	}
	return bookroot.Mark(root)
}

// restoreBook restores one book, or updates it if the root has it already.
func restoreBook(
	ctx context.Context, c cli.Console, b bookroot.Book, root string, names *bookroot.Names,
	o restore.Options, oldTokens bool,
) error {
	id, path := b.Genesis.ID(), filepath.Join(root, b.Name)
	tokens := &restoredTokens{
		c: c, backup: b, path: path, waiting: waitingTokens(root, id.String()),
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
	present, unchecked := errOpen == nil, tokens.findLists(ctx, o.Sources)
	if !present && unchecked != nil && !oldTokens {
		return tokens.refuseUnchecked(unchecked)
	}
	var err error
	// The staged tokens show that a restore was interrupted, so they come before the name.
	if !present {
		err = tokens.stage()
	}
	if err == nil {
		err = names.Claim(id, b.Name, warnTo(c))
	}
	if err == nil && present {
		err = updateBook(ctx, c, path, o)
	} else if err == nil {
		err = restoreLedgerOfBook(ctx, c, path, o)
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

// restoreLedgerOfBook restores the ledger of a book that a root lacks.
func restoreLedgerOfBook(ctx context.Context, c cli.Console, path string, o restore.Options) error {
	err := runBookRestore(ctx, c, path, o)
	if errors.Is(err, snapshot.ErrCorrupt) {
		return refuseSource(c, o.Sources[0], err)
	} else if err != nil {
		return err
	}
	return forgetDerivedKeys(path)
}

// furtherLedgers returns the ledgers that an archive has besides some books. Nothing else would
// tell the operator of a tenant that was added after the backup from which those books come.
func furtherLedgers(
	ctx context.Context, address string, books []bookroot.Book,
) ([]juno.ClusterID, error) {
	if salvage.KindOf(address) != salvage.Archive {
		return nil, nil
	}
	var archived []juno.ClusterID
	store, err := objects.Open(address, vfs.OS{})
	if err == nil {
		archived, err = archivefile.Ledgers(ctx, store)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot check whether the archive has further books: %w", err)
	}
	// The predecessors of a recovered book have their own files in the archive, and are no further
	// books.
	known := map[juno.ClusterID]bool{}
	for _, b := range books {
		for g := b.Genesis; g != nil; g = g.Predecessor() {
			known[g.ID()] = true
		}
	}
	return slices.DeleteFunc(archived, func(id juno.ClusterID) bool {
		if known[id] {
			return true
		}
		// Nobody has been told of a book whose creation is not finished. A failure shows none.
		unfinished, _ := bookarchive.Unfinished(ctx, store, id)
		return unfinished != nil
	}), nil
}
