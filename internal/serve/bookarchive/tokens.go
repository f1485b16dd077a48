package bookarchive

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"sync"

	"juno"
	"juno/datadir"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/controlfile"
	"juno/internal/storage/copymark"
	"juno/internal/storage/takeover"
	"juno/objects"
	"juno/vfs"
)

// A token can be revoked in two places: in a book's own file, and in the archive's list, by another
// directory of that book. Neither revocation may be undone by the other place. So a book remembers
// which lines it has seen in the archive, and merges as a version control system does: it takes
// only those lines from a list that it has not seen before.

// seen is the content of the file bookroot.SeenName, as in {Number: 3, Lines: two hashes}. Lines
// has the hashes of that list, and of the lines that the book has tried to archive since.
type seen struct {
	Number uint64   `json:"number"`
	Lines  []string `json:"lines"`
}

const seenBytesMax = 64 << 20

// Book is the directory of a book, such as tenants/north.
type Book struct {
	path, name string
	genesis    *juno.Genesis
	// archive is the book's setting of that name. Only the lists there are merged, because another
	// archive may be outdated, and numbers its lists differently.
	archive string
	key     MasterKey
	// errKey is why the master key cannot be used. Revocations must be archived in spite of it.
	errKey error
}

// Open returns the book in a directory. Its master key is in the directory above.
func Open(dir *datadir.Directory) *Book {
	full := archivefile.Absolute(dir.Path)
	b := &Book{path: dir.Path, name: filepath.Base(full), genesis: dir.Genesis}
	b.key, b.errKey = KeyOfRoot(filepath.Dir(full))
	settings, _ := dir.Settings(os.LookupEnv) // whoever opens the ledger reports invalid ones
	b.archive = settings.Archive
	return b
}

// IsOwn reports whether an address is the book's setting archive.
func (b *Book) IsOwn(address string) bool { return archivefile.Same(b.archive, address) }

// hasTail reports whether the book commits its entries in a store.
func (b *Book) hasTail(store objects.Store) bool {
	return b.IsOwn(store.String()) && takeover.IsBound(vfs.OS{}, b.path)
}

// turns has a channel of capacity 1 for the path of each book, which is full while this process
// exchanges that book's tokens with the archive. Unlike a mutex, it lets a caller give up.
var turns sync.Map

func (b *Book) lock(ctx context.Context) (unlock func(), _ error) {
	stored, _ := turns.LoadOrStore(filepath.Clean(b.path), make(chan struct{}, 1))
	turn := stored.(chan struct{})
	select {
	case turn <- struct{}{}:
		return func() { <-turn }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Pull merges the archive's newest list into the book's tokens, and returns the names of the tokens
// that it has revoked.
func (b *Book) Pull(ctx context.Context, store objects.Store) (revoked []string, _ error) {
	unlock, err := b.lock(ctx)
	if err != nil {
		return nil, err
	}
	defer unlock()
	_, revoked, err = b.pull(ctx, store)
	return revoked, err
}

// pull is Pull, and also returns the list. Its Lines are nil if there is none that can be read.
func (b *Book) pull(
	ctx context.Context, store objects.Store,
) (_ *archivefile.TokenList, revoked []string, _ error) {
	last, err := archivefile.LastTokenList(ctx, store, b.genesis.ID())
	if err != nil || last == 0 {
		return &archivefile.TokenList{}, nil, err
	}
	list, err := archivefile.ReadTokenList(ctx, store, b.genesis.ID(), last)
	own := b.IsOwn(store.String())
	if err == nil && own {
		revoked, err = b.Merge(list)
		return list, revoked, err
	} else if err == nil {
		return list, nil, nil
	}
	// A primary adds a new list after one that is damaged or cold. It must not do so after a list
	// that it has not seen, and that a second attempt could read.
	before := b.readSeen()
	needless := errors.Is(err, archivefile.ErrListDamaged) || before.Lines == nil
	if !own || last <= before.Number || needless && !copymark.IsSet(vfs.OS{}, b.path) {
		err = nil
	}
	return &archivefile.TokenList{Number: last}, nil, err
}

// IsCurrent reports whether the archive has answered that no list follows the last one that the
// book has seen. That costs much less than the listing of Pull.
func (b *Book) IsCurrent(ctx context.Context, store objects.Store) bool {
	_, err := archivefile.ReadTokenList(ctx, store, b.genesis.ID(), b.readSeen().Number+1)
	return errors.Is(err, fs.ErrNotExist)
}

// Merge is Pull for a list that the caller has read in the book's own archive.
// It does not change a closed book.
//
// A copy loses every token that the list lacks. The primary may have tokens that are not archived
// yet, so it loses only those that it has seen in an earlier list.
func (b *Book) Merge(list *archivefile.TokenList) (revoked []string, _ error) {
	before, isCopy := b.readSeen(), copymark.IsSet(vfs.OS{}, b.path)
	if before.Lines == nil && !isCopy {
		return nil, nil // nothing shows that the list is newer than the primary's own file
	}
	listed, known := bookroot.SetOf(list.Lines), bookroot.SetOf(before.Lines)
	next := seen{Number: list.Number}
	err := bookroot.EditTokens(b.path, func(tokens []byte) ([]byte, error) {
		tokens, revoked = bookroot.Revoke(tokens, func(hash string) bool {
			return !listed[hash] && (isCopy || known[hash] && list.Number > before.Number)
		})
		// An archive that was rolled back may list a token that was revoked since.
		if list.Number >= before.Number {
			unseen := slices.DeleteFunc(slices.Clone(list.Lines),
				func(hash string) bool { return known[hash] })
			r := cmp.Or(b.key.decrypt(list.Encrypted, b.genesis.ID(), list.Number), &Record{})
			tokens = bookroot.Admit(tokens, r.Tokens, unseen)
		}
		// A line that a copy could not get stays unseen, because a master key may arrive later.
		has := bookroot.SetOf(bookroot.LineHashes(tokens))
		next.Lines = slices.DeleteFunc(append([]string{}, list.Lines...),
			func(hash string) bool { return isCopy && !known[hash] && !has[hash] })
		return tokens, nil
	})
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil
	case err != nil || list.Number < before.Number:
		return revoked, err
	case list.Number == before.Number:
		// An upload whose outcome is unknown may still add the next list.
		next.Lines = union(next.Lines, before.Lines)
	}
	return revoked, b.writeSeen(next)
}

// Push makes the book's tokens the archive's newest list, unless they are already. The book must be
// the primary. With a master key the list gets a record, and a derived book gets its name.
func (b *Book) Push(ctx context.Context, store objects.Store) error {
	unlock, err := b.lock(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	if b.key != nil {
		if b.errKey = b.key.Check(ctx, store); errors.Is(b.errKey, ErrOtherKey) {
			b.key = nil
		}
	}
	r, err := b.push(ctx, store)
	for errors.Is(err, archivefile.ErrListTaken) && ctx.Err() == nil {
		r, err = b.push(ctx, store)
	}
	if err = cmp.Or(err, b.errKey); err != nil || r.Closed || !b.key.Derives(b.genesis) {
		return err
	}
	// The name comes last, so that the archive has the whole book as soon as it names it.
	return b.register(ctx, store)
}

// push makes one attempt to add a list, and returns what the newest list says.
func (b *Book) push(ctx context.Context, store objects.Store) (*Record, error) {
	newest, _, err := b.pull(ctx, store)
	if err != nil {
		return nil, err
	}
	id, last := b.genesis.ID(), newest.Number
	noteSeen := b.writeSeen
	if !b.IsOwn(store.String()) {
		noteSeen = func(seen) error { return nil }
	}
	r := b.record()
	// A directory that was lost or moved meanwhile has not revoked its tokens.
	if _, err := datadir.Open(b.path); err != nil {
		return nil, err
	}
	next := &archivefile.TokenList{Number: last + 1, Lines: bookroot.LineHashes(r.Tokens)}
	if newest.Lines != nil && slices.Equal(newest.Lines, next.Lines) &&
		(b.key == nil || reflect.DeepEqual(b.key.decrypt(newest.Encrypted, id, last), r)) {
		_ = noteSeen(seen{last, next.Lines}) // see below
		return r, nil
	}
	// The lines count as seen before the upload. If its outcome stays unknown, and one of them is
	// then revoked here, no merge brings it back. A directory that cannot store this, as on a full
	// disk, must still archive its revocations, and does so without a record.
	errSeen := noteSeen(seen{last, union(newest.Lines, next.Lines, b.readSeen().Lines)})
	if b.key != nil && errSeen == nil {
		next.Encrypted = b.key.encrypt(r, id, next.Number)
	}
	err = archivefile.PutTokenList(ctx, store, id, next, b.hasTail(store))
	if err != nil {
		return nil, err
	}
	// After a failure here, the next merge finds only lines that the book has seen.
	_ = noteSeen(seen{next.Number, next.Lines})
	if b.key == nil {
		return r, nil
	}
	return r, errSeen
}

// Fingerprint returns a value that changes whenever Push would store something else.
func (b *Book) Fingerprint() [sha256.Size]byte {
	text, _ := json.Marshal([]any{b.record(), b.key})
	return sha256.Sum256(text)
}

// record returns the book as it is now. A token file that is missing, unreadable or meant for
// another ledger admits nobody, and so gives no tokens.
func (b *Book) record() *Record {
	tokens, err := bookroot.ReadTokens(b.path)
	if err != nil || bookroot.ReadBinding(tokens).Check(b.genesis, b.path) != nil {
		tokens = nil
	}
	tokens, _ = bookroot.WithoutRevoked(b.path, tokens)
	// Without its settings, a restored book has the default ones.
	settings, _ := os.ReadFile(filepath.Join(b.path, settingsName))
	return &Record{b.name, errors.Is(err, fs.ErrNotExist), tokens, settings}
}

// readSeen returns a value whose Lines are nil if the file is missing or damaged.
func (b *Book) readSeen() seen {
	s, _ := controlfile.ReadJSON[seen](vfs.OS{}, filepath.Join(b.path, bookroot.SeenName),
		seenBytesMax)
	return s
}

func (b *Book) writeSeen(s seen) error {
	if reflect.DeepEqual(s, b.readSeen()) {
		return nil
	}
	return bookroot.WithTokensLocked(b.path, func() error {
		return controlfile.WriteJSON(vfs.OS{}, filepath.Join(b.path, bookroot.SeenName), s)
	})
}

// union returns the sorted hashes of some lists. The result is not nil.
func union(lists ...[]string) []string {
	all := append([]string{}, slices.Concat(lists...)...)
	slices.Sort(all)
	return slices.Compact(all)
}
