package bookarchive

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"juno"
	"juno/internal/admin/bookroot"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
)

const (
	// namesFolder has a file with the ledger's hash for each derived book. The store lets only one
	// gateway create a file, so two gateways cannot give one name to two ledgers.
	namesFolder = "books"
	// keyCheckName is the file in namesFolder by which a master key is recognized. No book has a
	// name that begins with a hyphen.
	keyCheckName = "-master-key"
	// firstName is the file in namesFolder that names the root which creates the first book.
	firstName    = "-first"
	nameBytesMax = 1024
)

var (
	// ErrOtherKey means that the books of an archive have another master key.
	ErrOtherKey = errors.New("the archive's books have another master key")
	// ErrNameTaken means that an archive has a book's name for another ledger.
	ErrNameTaken = errors.New("the archive has another ledger under this name")
	// ErrNotFirst means that another root creates the first book of an archive.
	ErrNotFirst = errors.New("another gateway has become the primary")
)

// Names returns the names of an archive's derived books, in ascending order.
func Names(ctx context.Context, store objects.Store) ([]string, error) {
	names, err := objects.FolderOf(store, namesFolder).Names(ctx, "")
	if errors.Is(err, objects.ErrNoFolder) {
		return nil, nil
	}
	return slices.DeleteFunc(names, func(name string) bool { return !bookroot.IsName(name) }), err
}

// readName returns the text of a file in namesFolder, or "" if there is none.
func readName(ctx context.Context, store objects.Store, name string) (string, error) {
	text, err := objects.ReadFile(ctx, store, namesFolder+"/"+name, nameBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return strings.TrimSpace(string(text)), err
}

// claimName stores a text in namesFolder unless the file exists, and returns the file's text.
func claimName(
	ctx context.Context, store objects.Store, name, text string, hasTail bool,
) (string, error) {
	if has, err := readName(ctx, store, name); has != "" || err != nil {
		return has, err
	}
	if err := objects.FolderOf(store, namesFolder).Make(); err != nil {
		return "", err
	}
	put := archivefile.Put
	if hasTail {
		put = archivefile.PutOnce
	}
	if err := put(ctx, store, namesFolder+"/"+name, []byte(text+"\n")); err != nil {
		return "", err
	}
	return readName(ctx, store, name)
}

func (k MasterKey) checkValue() string { return fmt.Sprintf("%x", k.derive(nil, "check")) }

// Check returns an ErrOtherKey unless an archive has this master key, or none yet.
func (k MasterKey) Check(ctx context.Context, store objects.Store) error {
	has, err := readName(ctx, store, keyCheckName)
	if err == nil && has != "" && has != k.checkValue() {
		return fmt.Errorf("%w: use the key that you saved for %s. Another root needs an archive "+
			"of its own", ErrOtherKey, store)
	}
	return err
}

// ClaimFirst gives one root the right to create the first book of an archive. For every other root
// it returns an ErrNotFirst. A root is recognized by its host and its path.
func ClaimFirst(ctx context.Context, store objects.Store, root string) error {
	host, err := os.Hostname()
	if err != nil {
		return err
	}
	own := fmt.Sprintf("%x", sha256.Sum256([]byte(host+" "+archivefile.Absolute(root))))
	has, err := claimName(ctx, store, firstName, own, true)
	if err == nil && has != own {
		return fmt.Errorf("%w: call that one. If it is gone, delete %s/%s/%s", ErrNotFirst, store,
			namesFolder, firstName)
	}
	return err
}

func nameTaken(store objects.Store, name, ledger string) error {
	return fmt.Errorf("%w, %.8s: restore it with juno restore --books. If you have deleted or "+
		"renamed that book, delete %s/%s/%s", ErrNameTaken, juno.Clean(ledger), store, namesFolder,
		name)
}

// register makes an archive remember the master key.
func (k MasterKey) register(ctx context.Context, store objects.Store, hasTail bool) error {
	has, err := claimName(ctx, store, keyCheckName, k.checkValue(), hasTail)
	if err == nil && has != k.checkValue() {
		return ErrOtherKey
	}
	return err
}

// register makes the archive name a derived book. A book that was created in this archive has its
// name already, but one that was renamed or moved there has not.
func (b *Book) register(ctx context.Context, store objects.Store) error {
	if err := b.key.register(ctx, store, b.hasTail(store)); err != nil {
		return err
	}
	ledger := b.genesis.ID().String()
	has, err := claimName(ctx, store, b.name, ledger, b.hasTail(store))
	if err == nil && has != ledger {
		return nameTaken(store, b.name, has)
	}
	return err
}

// Archived is a derived book as its archive has it.
type Archived struct {
	Genesis *juno.Genesis
	// Record is the newest one. A newer list may lack some of its tokens.
	Record
}

// Find returns the derived book of a name, or nil if that book has since got another name, or if
// its creation is not finished.
func (k MasterKey) Find(ctx context.Context, store objects.Store, name string) (*Archived, error) {
	text, err := readName(ctx, store, name)
	if err != nil {
		return nil, err
	}
	ledger, err := juno.ParseHash(text)
	if err != nil {
		return nil, fmt.Errorf("%s/%s/%s is damaged: %w", store, namesFolder, name, err)
	}
	if g, err := Unfinished(ctx, store, ledger); g != nil || err != nil {
		return nil, err
	}
	r, err := k.newestRecord(ctx, store, ledger)
	if err != nil {
		return nil, err
	}
	g := archivefile.Genesis(ctx, store, ledger)
	switch {
	case r == nil || g == nil || !k.Derives(g):
		return nil, fmt.Errorf("the files of ledger %s in %s are missing or cannot be read. If "+
			"you have deleted that book, delete %[2]s/%s/%s too", ledger, store, namesFolder, name)
	case r.Name != name:
		return nil, nil
	}
	return &Archived{g, *r}, nil
}

// newestRecord returns the newest record of a ledger, or nil. A process that could not read the
// master key may have stored lists after it.
func (k MasterKey) newestRecord(
	ctx context.Context, store objects.Store, ledger juno.ClusterID,
) (*Record, error) {
	number, err := archivefile.LastTokenList(ctx, store, ledger)
	for ; err == nil && number > 0; number-- {
		var list *archivefile.TokenList
		// The numbers have a gap where the archive was moved or rolled back.
		list, err = archivefile.ReadTokenList(ctx, store, ledger, number)
		if errors.Is(err, fs.ErrNotExist) {
			err = nil
		}
		if list == nil {
			continue
		}
		if r := k.decrypt(list.Encrypted, ledger, number); r != nil {
			return r, nil
		}
	}
	return nil, err
}
