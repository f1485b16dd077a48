package main

import (
	"context"
	"errors"
	"slices"
	"time"

	"juno/internal/admin/bookroot"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
)

// booksArchiver archives every book of a root to one location. The books share o.Store, because a
// store in a folder locks that folder against every other store while it writes a file.
type booksArchiver struct {
	c    cli.Console
	root string
	o    archiver.Options
	// open keeps each book's archiver between rounds, because a new one lists the whole archive.
	open map[string]*bookArchiver
	// warned has the warnings about the root that were printed, so that later rounds do not repeat
	// them.
	warned []string
}

// bookArchiver is the open log of one book, and its archiver.
type bookArchiver struct {
	*archiver.Archiver
	log *node.Ledger
}

// archiveBooks is juno archive for all books of a root. With o.Repeats, every round looks for books
// that were added, replaced or removed.
func archiveBooks(
	ctx context.Context, c cli.Console, root string, o archiver.Options, every time.Duration,
) error {
	if err := bookroot.Check(root); err != nil {
		return err
	}
	a := &booksArchiver{c: c, root: root, o: o, open: map[string]*bookArchiver{}}
	defer a.closeExcept(nil)
	return exitWithBooks(c, repeat(ctx, c, o.Repeats, every, func() error { return nil }, a.round))
}

// round runs one round for every book that is in the root now.
func (a *booksArchiver) round(ctx context.Context) error {
	books, err := bookroot.List(a.root, a.warnOnce)
	if err != nil {
		return err
	}
	a.closeExcept(books)
	return eachBook(ctx, a.c, books, func(c cli.Console, b bookroot.Book) error {
		// Report a book that has a problem, such as the wrong name, and do not archive it. It may
		// be a copy of another book, whose entries must not get into the archive of the original.
		if b.Problem != nil {
			return b.Problem
		}
		book, err := a.archiverOf(ctx, c, b)
		if err != nil {
			return err
		}
		return book.RoundWithSnapshot(ctx)
	})
}

// archiverOf returns an archiver that sees the newest entries of a book.
func (a *booksArchiver) archiverOf(
	ctx context.Context, c cli.Console, b bookroot.Book,
) (*bookArchiver, error) {
	if book := a.open[b.Name]; book != nil {
		retired := archiver.RefuseRetired(book.log.Directory()) != nil
		if !retired && refreshReader(c, book.log) == nil {
			return book, nil
		}
		// A restore may have replaced the directory. Any other fault shows when it is opened again.
		a.close(b.Name)
	}
	log, err := backend.OpenLog(backendOptions(c), b.Path)
	if err != nil {
		return nil, err
	}
	o := a.o
	o.Output, o.Book = archiverOutput(c), true
	book := &bookArchiver{log: log}
	if book.Archiver, err = newArchiver(ctx, c, log, o); err != nil {
		return nil, errors.Join(err, log.Close())
	}
	a.open[b.Name] = book
	return book, nil
}

// closeExcept closes the logs of all books that are not listed.
func (a *booksArchiver) closeExcept(books []bookroot.Book) {
	for name := range a.open {
		if !slices.ContainsFunc(books, func(b bookroot.Book) bool { return b.Name == name }) {
			a.close(name)
		}
	}
}

func (a *booksArchiver) close(name string) {
	a.open[name].Stop()
	_ = a.open[name].log.Close() // it was only read
	delete(a.open, name)
}

func (a *booksArchiver) warnOnce(text string) {
	if !slices.Contains(a.warned, text) {
		a.warned = append(a.warned, text)
		warnTo(a.c)(text)
	}
}
