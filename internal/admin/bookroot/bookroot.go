// Package bookroot reads the directory that juno gateway --books serves, which is called the root.
//
// A book is a subdirectory of the root with one tenant's ledger and a file of tokens. Two records
// keep a ledger from being served to the wrong tenant. [Names] binds each ledger to the name of its
// book, and a [Binding] binds a token file to its ledger. The gateway checks both before it opens a
// book. [List] makes the same checks for the subcommands that work on all books.
//
// docs/internals/FORMATS.md describes the files.
package bookroot

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/directory/copymark"
)

const (
	// TokensName is the file without which a book is not served.
	TokensName = "tokens"
	// SeenName is the file in which package revocations records what a directory knows.
	SeenName = copymark.RevocationsName
	// GenesisName is the file that makes a directory a ledger.
	GenesisName = "genesis"
)

// namePattern needs no escaping in a URL or a cookie, and fits PostgreSQL's names of databases.
var namePattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^[A-Za-z0-9_][A-Za-z0-9_.-]{0,62}$`)
})

// ErrName describes the names that IsName accepts, except that IsName also refuses a leading dot.
var ErrName = errors.New("the name of a book has up to 63 of the characters A-Z a-z 0-9 _ . -, " +
	"and does not begin with -")

// ErrEmpty is wrapped by the error of List for a root without books.
var ErrEmpty = errors.New("has no books")

// IsName reports whether a text is a valid name for a book.
func IsName(name string) bool { return namePattern().MatchString(name) }

// Book is one subdirectory of a root, such as tenants/north.
type Book struct {
	Name, Path string
	// Genesis is nil if the directory is missing, or has no readable ledger.
	Genesis *juno.Genesis
	// Tokens is the content of the token file. Closed says that there is no such file.
	Tokens []byte
	Closed bool
	// Seen is the content of the file SeenName, or nil.
	Seen []byte
	// Problem is why the book cannot be served under its name, or nil. Being closed is not a
	// problem.
	Problem error
}

// Check fails unless a path is a directory that can be a root.
func Check(root string) error {
	if _, err := os.ReadDir(root); err != nil {
		return fmt.Errorf("--books: %w", err)
	}
	if _, err := os.Stat(filepath.Join(root, GenesisName)); err == nil {
		return cli.Usagef("--books %s is a ledger: name the directory above the ledgers", root)
	}
	return nil
}

// IsRoot reports whether a directory looks like a root. It must not be a ledger itself. It must
// have the folder of stored names, or a subdirectory with both a ledger and a token file.
func IsRoot(path string) bool {
	if Check(path) != nil {
		return false
	}
	if _, err := os.Stat(filepath.Join(path, namesFolder)); err == nil {
		return true
	}
	entries, _ := os.ReadDir(path) // Check has read it
	return slices.ContainsFunc(entries, func(entry fs.DirEntry) bool {
		b, _ := read(path, entry.Name())
		return b.Genesis != nil && !b.Closed
	})
}

// List returns the books of a root in the order of their names, and changes nothing. It fails if
// there are none.
//
// A book that was served and whose directory is gone is listed with a problem. A closed copy of
// another book, such as north-damaged beside north, is left out with a call of warn.
func List(root string, warn func(string)) ([]Book, error) {
	if err := Check(root); err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(root)
	if err != nil {
		return nil, err
	}
	names, err := readNames(root)
	if err != nil {
		return nil, err
	}
	var found []Book
	for _, entry := range entries {
		if b, isBook := read(root, entry.Name()); isBook {
			found = append(found, b)
		}
	}
	books := slices.Concat(checkNames(root, found, names, warn), missing(root, found, names))
	slices.SortFunc(books, func(a, b Book) int { return strings.Compare(a.Name, b.Name) })
	if len(books) == 0 {
		// An empty mount point must not pass for a successful backup.
		return nil, fmt.Errorf("--books: %s %w", root, ErrEmpty)
	}
	return books, nil
}

// read returns the book in a subdirectory. isBook is false unless the subdirectory has a genesis
// file or a token file, or cannot be read. It is always false for lost+found and for a name with a
// leading dot. read does not check the stored names.
func read(root, name string) (b Book, isBook bool) {
	b = Book{Name: name, Path: filepath.Join(root, name)}
	info, err := os.Stat(b.Path)
	// Only the superuser can read lost+found, so it would look like an unreadable book.
	if err != nil || !info.IsDir() || strings.HasPrefix(name, ".") || name == "lost+found" {
		return b, false
	}
	// A line that Seen has and Tokens lacks counts as revoked. So Seen is read first, and cannot
	// have a line that was only added meanwhile.
	b.Seen, _ = readRegular(filepath.Join(b.Path, SeenName))
	tokensPath := filepath.Join(b.Path, TokensName)
	b.Tokens, b.Problem = readRegular(tokensPath)
	if errors.Is(b.Problem, fs.ErrNotExist) {
		b.Closed, b.Problem = true, nil
	}
	dir, err := datadir.Open(b.Path)
	if err != nil {
		_, errGenesis := os.Stat(filepath.Join(b.Path, GenesisName))
		b.Problem = err
		return b, !b.Closed || !errors.Is(errGenesis, fs.ErrNotExist)
	}
	b.Genesis = dir.Genesis
	if !IsName(name) {
		b.Problem = ErrName
	} else if b.Problem == nil {
		b.Problem = ReadBinding(b.Tokens).Check(b.Genesis, tokensPath)
	}
	return b, true
}

// readRegular refuses a pipe, because opening one can block for ever.
func readRegular(path string) ([]byte, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file", path)
	}
	return os.ReadFile(path)
}

// checkNames gives a problem to each book whose ledger belongs to another name, and removes the
// closed copies.
func checkNames(
	root string, found []Book, names map[juno.ClusterID]string, warn func(string),
) (books []Book) {
	// holders lists, for each ledger, the subdirectories that have it.
	holders := map[juno.ClusterID][]Book{}
	for _, b := range found {
		if b.Genesis != nil {
			holders[b.Genesis.ID()] = append(holders[b.Genesis.ID()], b)
		}
	}
	for _, b := range found {
		if b.Genesis == nil {
			books = append(books, b)
			continue
		}
		id := b.Genesis.ID()
		name, served := names[id]
		// The rival is another subdirectory with the same ledger and a claim to it. If the ledger
		// has a stored name, it is the one with that name. Otherwise it is one with a token file.
		rival := slices.IndexFunc(holders[id], func(other Book) bool {
			if served {
				return other.Name != b.Name && other.Name == name
			}
			return other.Name != b.Name && !other.Closed
		})
		switch {
		case rival >= 0 && b.Closed:
			warn(fmt.Sprintf("%s is left out: it is a copy of the book %s", b.Path,
				holders[id][rival].Name))
			continue
		case served && name != b.Name:
			b.Problem = otherNameError(root, id, name, b.Path)
		case rival >= 0:
			b.Problem = fmt.Errorf("the book %s has the same ledger, and neither was served yet: "+
				"move the copy out of %s", holders[id][rival].Name, root)
		}
		books = append(books, b)
	}
	return books
}

// missing returns a book for each stored name of which neither the name nor the ledger is among the
// found books.
func missing(root string, found []Book, names map[juno.ClusterID]string) (books []Book) {
	for id, name := range names {
		// A ledger that is present under another name is reported there.
		present := slices.ContainsFunc(found, func(b Book) bool {
			return b.Name == name || b.Genesis != nil && b.Genesis.ID() == id
		})
		if !present {
			path := filepath.Join(root, name)
			books = append(books, Book{Name: name, Path: path, Problem: fmt.Errorf(
				"%s is missing: restore it with juno restore --books, from a backup that has it; "+
					"if you have deleted that book, delete %s too", path, namePath(root, id))})
		}
	}
	return books
}
