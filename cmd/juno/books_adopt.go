package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/restore"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/cli"
	"juno/internal/serve/bookarchive"
	"juno/internal/sys/vfs"
)

// This file restores the books that a managing token has created, from nothing but their archive
// and the master key. juno restore --books does that, and so does a standby for each new book.

const (
	// newBooksPoll is how often a standby gateway looks for new books.
	newBooksPoll = 2 * time.Second
	// newBookRetry is the pause before it looks again at a book that is closed, or has failed.
	newBookRetry = time.Minute
	// adoptingName is the folder of a root that has the derived keys during a restore.
	adoptingName = ".restoring"
)

var errNoMasterKey = errors.New("the archive has books that need their master key")

// adoption restores derived books (package bookarchive) from an archive into a root.
type adoption struct {
	root    string
	address string // of the archive
	store   objects.Store
	key     bookarchive.MasterKey
	// options apply to each restore. Their Sources begin with the archive.
	options restore.Options
	// follows says that the root is a standby. It leaves out the books that are closed or that it
	// has had, because those may have been handed over.
	follows bool
}

// newAdoption also returns the names of the archive's derived books. If there are any, it fails
// unless the root has their master key.
func newAdoption(
	ctx context.Context, root, address string, store objects.Store,
) (_ *adoption, names []string, err error) {
	a := &adoption{root: root, address: address, store: store}
	a.options.Sources, a.options.Repeatable = []string{address}, true
	if names, err = bookarchive.Names(ctx, store); err != nil || len(names) == 0 {
		return a, nil, err
	}
	if a.key, err = bookarchive.KeyOfRoot(root); err == nil && a.key == nil {
		err = fmt.Errorf("%w: copy it to %s", errNoMasterKey,
			filepath.Join(root, bookarchive.MasterKeyName))
	}
	if err == nil {
		err = a.key.Check(ctx, store)
	}
	return a, names, err
}

// lacking returns the named books that a standby must restore. A restore that was interrupted
// has left its tokens in the root.
func (a *adoption) lacking(names []string) (lacking []bookroot.Book, _ error) {
	served, err := bookroot.Served(a.root)
	for _, name := range names {
		_, errDir := os.Lstat(filepath.Join(a.root, name))
		file, known := served[name]
		_, errWaiting := os.Lstat(waitingTokens(a.root, filepath.Base(file)))
		if errDir != nil && !known || known && errWaiting == nil {
			lacking = append(lacking, bookroot.Book{Name: name})
		}
	}
	return lacking, err
}

// restore restores or updates the book of a name.
func (a *adoption) restore(ctx context.Context, c cli.Console, name string) error {
	found, err := a.key.Find(ctx, a.store, name)
	if err != nil || found == nil || found.Closed && a.follows {
		return err
	}
	folder := filepath.Join(a.root, adoptingName)
	if err := vfs.MkdirAllSync(vfs.OS{}, folder); err != nil {
		return err
	}
	// A gateway and juno promote may both find that the book is missing.
	lock, err := bookroot.AwaitLock(ctx, folder)
	if err != nil {
		return err
	}
	defer lock.Close()
	keys := filepath.Join(folder, "keys")
	defer os.RemoveAll(keys)
	if err := a.writeKeys(keys, found); err != nil {
		return err
	}
	o := a.options
	o.Import.Pinned = found.Genesis.ID()
	if _, err := datadir.Open(filepath.Join(a.root, name)); err != nil {
		o.Import.Keys = keys
	}
	b := bookroot.Book{
		Name: name, Path: keys, Genesis: found.Genesis, Tokens: found.Tokens, Closed: found.Closed,
	}
	return restoreBook(ctx, c, b, a.root, bookroot.NewNames(a.root), o, false)
}

// writeKeys replaces a folder by one with the derived keys and the settings of a book.
func (a *adoption) writeKeys(path string, b *bookarchive.Archived) error {
	if err := os.RemoveAll(path); err != nil {
		return err
	}
	if err := a.key.WriteKeys(path, b.Genesis, b.Settings); err != nil || !a.follows {
		return err
	}
	// A standby's operator has named the archive, which may have another path on this machine.
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	return dir.SetArchive(archivefile.Absolute(a.address))
}

// forgetDerivedKeys makes a restored book take new keys from its own directory, and not from the
// temporary folder of an adoption.
func forgetDerivedKeys(path string) error {
	state := tail.ReadState(vfs.OS{}, path)
	if filepath.Base(filepath.Dir(state.Keys)) != adoptingName {
		return nil
	}
	state.Keys = ""
	return state.Write(vfs.OS{}, path)
}

// newBooks returns the derived books of an archive that a standby's root lacks.
func newBooks(
	ctx context.Context, root, address string, store objects.Store,
) (*adoption, []bookroot.Book, error) {
	a, names, errKey := newAdoption(ctx, root, address, store)
	a.follows = true
	books, err := a.lacking(names)
	books = slices.DeleteFunc(books, func(b bookroot.Book) bool {
		unfinished, _ := bookarchive.IsUnfinished(ctx, store, b.Name) // a restore reports a failure
		return unfinished
	})
	// A root that has all books needs no master key.
	if len(books) == 0 && len(names) > 0 {
		errKey = nil
	}
	return a, books, errors.Join(errKey, err)
}

// followNewBooks restores each new book of an archive into the root of a gateway, which then serves
// it as a standby. It goes on until stop is called.
func followNewBooks(
	ctx context.Context, root, address string, store objects.Store, log *slog.Logger,
) (stop func()) {
	quiet := cli.Console{Out: io.Discard, Err: io.Discard}
	tried, warned := map[string]time.Time{}, ""
	return every(ctx, newBooksPoll, func(ctx context.Context) {
		a, books, err := newBooks(ctx, root, address, store)
		if err != nil {
			if text := juno.Clean(err.Error()); text != warned && ctx.Err() == nil {
				log.Warn("cannot look for the primary's new books: "+text, "event", "warning")
				warned = text
			}
			return
		}
		warned = ""
		for _, b := range books {
			if time.Since(tried[b.Name]) < newBookRetry {
				continue
			}
			tried[b.Name] = time.Now()
			if err := a.restore(ctx, quiet, b.Name); err != nil && ctx.Err() == nil {
				log.Warn(fmt.Sprintf("cannot follow a new book: %s; for details, run: juno "+
					"restore --books %s %s", juno.Clean(err.Error()), store, root),
					"book", b.Name, "event", "warning")
			}
		}
	})
}

// every calls do in a new goroutine, at once and then after each pause, until stop is called.
func every(ctx context.Context, pause time.Duration, do func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() {
		for ctx.Err() == nil {
			do(ctx)
			select {
			case <-ctx.Done():
			case <-time.After(pause):
			}
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}
