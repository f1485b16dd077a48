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

	"juno"
	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/revocations"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// This file puts a Record into the lists of package revocations, which exchanges and merges them.

// Book is the directory of a book, such as tenants/north.
type Book struct {
	path, name string
	genesis    *juno.Genesis
	tokens     *revocations.Directory
	// archive is the book's setting of that name.
	archive string
	key     MasterKey
	// errKey is why the master key cannot be used. Revocations must be archived in spite of it.
	errKey error
}

// Open returns the book in a directory. Its master key is in the directory above.
func Open(dir *datadir.Directory) *Book {
	full := archivefile.Absolute(dir.Path)
	b := &Book{
		path: dir.Path, name: filepath.Base(full), genesis: dir.Genesis,
		tokens: revocations.OfBook(dir.Path),
	}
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

func (b *Book) listsIn(store objects.Store) revocations.Archive {
	a := revocations.Archive{
		Store: store, Ledger: b.genesis.ID(), Foreign: !b.IsOwn(store.String()),
	}
	if b.key != nil {
		a.Cipher = recordCipher{b}
	}
	return a
}

// Pull merges the archive's newest list into the book's tokens, and returns the names of the tokens
// that it has revoked.
func (b *Book) Pull(ctx context.Context, store objects.Store) (revoked []string, _ error) {
	return b.tokens.Pull(ctx, b.listsIn(store))
}

// Merge is Pull for a list that the caller has read in the book's own archive.
func (b *Book) Merge(list *archivefile.TokenList) (revoked []string, _ error) {
	return b.tokens.Merge(list, recordCipher{b}.Decrypt(list))
}

// Push makes the book's tokens the archive's newest list, unless they are already. The book must be
// the primary. With a master key the list gets a record, and a derived book gets its name.
func (b *Book) Push(ctx context.Context, store objects.Store) error {
	if b.key != nil {
		if b.errKey = b.key.Check(ctx, store); errors.Is(b.errKey, ErrOtherKey) {
			b.key = nil
		}
	}
	err := b.tokens.Push(ctx, b.listsIn(store), func() (revocations.File, error) {
		file := b.file()
		// A directory that was lost or moved meanwhile has not revoked its tokens.
		_, err := datadir.Open(b.path)
		return file, err
	})
	if err = cmp.Or(err, b.errKey); err != nil || b.lacksFile() || !b.key.Derives(b.genesis) {
		return err
	}
	// A new name comes last, so that the archive has the whole book as soon as it names it.
	return b.register(ctx, store)
}

// Fingerprint returns a value that changes whenever Push would store something else.
func (b *Book) Fingerprint() [sha256.Size]byte {
	file := b.file()
	file.Tokens, _ = b.tokens.Filter(file.Tokens)
	text, _ := json.Marshal([]any{b.record(file), b.key})
	return sha256.Sum256(text)
}

// file returns the token file. One that is missing, unreadable or meant for another ledger admits
// nobody, and so gives no tokens.
func (b *Book) file() revocations.File {
	tokens, err := bookroot.ReadTokens(b.path)
	if err != nil || bookroot.ReadBinding(tokens).Check(b.genesis, b.path) != nil {
		return revocations.File{Closed: true}
	}
	return revocations.File{Tokens: tokens}
}

func (b *Book) lacksFile() bool {
	_, err := os.Stat(filepath.Join(b.path, bookroot.TokensName))
	return errors.Is(err, fs.ErrNotExist)
}

// record returns the book as it is with a token file.
func (b *Book) record(file revocations.File) *Record {
	// Without its settings, a restored book has the default ones.
	settings, _ := os.ReadFile(filepath.Join(b.path, settingsName))
	return &Record{b.name, file.Closed && b.lacksFile(), file.Tokens, settings}
}

// recordCipher is the revocations.Cipher of a book's master key.
type recordCipher struct{ *Book }

// Encrypt implements revocations.Cipher.
func (c recordCipher) Encrypt(file revocations.File, number uint64) []byte {
	return c.key.encrypt(c.record(file), c.genesis.ID(), number)
}

// Decrypt implements revocations.Cipher.
func (c recordCipher) Decrypt(list *archivefile.TokenList) []byte {
	return cmp.Or(c.recordOf(list), &Record{}).Tokens
}

// Matches implements revocations.Cipher.
func (c recordCipher) Matches(list *archivefile.TokenList, file revocations.File) bool {
	return reflect.DeepEqual(c.recordOf(list), c.record(file))
}

func (c recordCipher) recordOf(list *archivefile.TokenList) *Record {
	return c.key.decrypt(list.Encrypted, c.genesis.ID(), list.Number)
}
