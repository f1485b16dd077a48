package bookarchive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/directory/copymark"
	"juno/internal/sys/vfs"
)

// A gateway can fail at any step while it creates a book, and the caller then repeats the call
// there or at the other gateway. One name must still stand for one ledger. So the steps are:
//
//  1. Store the genesis, and claim the name for it. The store lets only one genesis win.
//  2. Make the directory from the genesis that has won. It commits even its first entry through the
//     tail, so several such directories cannot differ, and the tail chooses their primary.
//  3. Archive the first entries and the first list of tokens. That finishes the creation.
//
// A book gets no token before its first entries are archived, so an unfinished one has no payment.

const (
	// genesisName is the file in the folder of a book's tail that has its genesis during the
	// creation. That folder is the only one in which the credentials may delete.
	genesisName = "genesis"
	// genesisBytesMax is far above the size of a genesis with one node and one client.
	genesisBytesMax = 64 << 10
)

// ErrClaimUnknown means that the archive has failed, and may have a book's name since.
var ErrClaimUnknown = errors.New("the archive may have the name")

// CreateClaimed is Create for a book that commits its entries in an archive. It claims the name
// there, or else takes the ledger of an unfinished creation. It returns an ErrNameTaken if the
// archive has a finished book with that name. The path must not exist.
func (k MasterKey) CreateClaimed(
	ctx context.Context, store objects.Store, name, path, client string,
) (*datadir.Directory, error) {
	dir, err := k.Create(path, client)
	if err != nil {
		return nil, err
	}
	ledger, err := k.claim(ctx, store, name, dir.Genesis)
	if err == nil && ledger != dir.Genesis.ID() {
		dir, err = k.adopt(ctx, store, name, path, ledger)
	}
	if err != nil {
		return nil, err
	}
	// A primary creates no folder of its archive, because that may be an empty mount point.
	if err := objects.FolderOf(store, ledger.String()).Make(); err != nil {
		return nil, err
	}
	if err := dir.SetArchive(archivefile.Absolute(store.String())); err != nil {
		return nil, err
	}
	if err := tail.NewState().Write(vfs.OS{}, path); err != nil {
		return nil, err
	}
	return dir, copymark.RecordIdentity(vfs.OS{}, path)
}

// claim gives a name to a genesis unless it is taken, and returns the ledger that has it then.
func (k MasterKey) claim(
	ctx context.Context, store objects.Store, name string, g *juno.Genesis,
) (none juno.ClusterID, _ error) {
	has, err := readName(ctx, store, name)
	if err == nil && has == "" {
		has, err = k.claimFree(ctx, store, name, g)
	}
	if err != nil {
		return none, err
	}
	ledger, err := juno.ParseHash(has)
	if err != nil {
		return none, nameTaken(store, name, has)
	}
	return ledger, nil
}

// claimFree is claim for a name that was free a moment ago. It returns the text of its file.
func (k MasterKey) claimFree(
	ctx context.Context, store objects.Store, name string, g *juno.Genesis,
) (none string, _ error) {
	own := tail.In(store, g.ID())
	if err := own.Try(ctx); err != nil {
		return none, err
	}
	// The superuser gives new names to the archive's owner, and knows an archive by such a folder.
	if err := objects.FolderOf(store, g.ID().String()).Make(); err != nil {
		return none, err
	}
	if err := k.register(ctx, store, true); err != nil {
		return none, err
	}
	// The genesis comes before the name, so that whoever finds the name can make the directory.
	err := own.Folder.CreateOnce(ctx, genesisName, juno.AppendGenesis(nil, g))
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return none, err
	}
	has, err := claimName(ctx, store, name, g.ID().String(), true)
	if err != nil {
		return none, fmt.Errorf("%w: %w", ErrClaimUnknown, err)
	}
	return has, nil
}

// adopt replaces a new directory by one of the ledger that has a name, if that is unfinished.
func (k MasterKey) adopt(
	ctx context.Context, store objects.Store, name, path string, ledger juno.ClusterID,
) (*datadir.Directory, error) {
	g, err := Unfinished(ctx, store, ledger)
	if err != nil {
		return nil, err
	} else if g == nil || !k.Derives(g) || len(g.Clients) != 1 {
		return nil, nameTaken(store, name, ledger.String())
	}
	if err := os.RemoveAll(path); err != nil {
		return nil, err
	}
	dir, err := k.create(path, g.Clients[0].Name, g.Nonce, g.Created)
	if err == nil && dir.Genesis.ID() != ledger {
		err = fmt.Errorf("%w, which another release of juno has begun to create: repeat the call "+
			"at its gateway. If that is gone, delete %s/%s/%s", ErrNameTaken, store, namesFolder,
			name)
	}
	return dir, err
}

// Unfinished returns the genesis of a book whose creation has begun and is not finished. It returns
// nil for any other ledger, also for one whose files are lost.
func Unfinished(
	ctx context.Context, store objects.Store, ledger juno.ClusterID,
) (*juno.Genesis, error) {
	folder := tail.In(store, ledger).Folder
	encoded, err := folder.Read(ctx, genesisName, genesisBytesMax)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, objects.ErrNoFolder) ||
		objects.IsCold(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	// The gateway may have failed before it has deleted the genesis, or may lack the permission.
	lists, errLists := archivefile.LastTokenList(ctx, store, ledger)
	hasEntries, err := hasParts(ctx, store, ledger)
	if err = cmp.Or(errLists, err); err != nil || lists > 0 && hasEntries {
		return nil, err
	}
	g, err := juno.ParseGenesis(encoded)
	if err != nil || g.ID() != ledger {
		return nil, fmt.Errorf("%s/%s is damaged", folder, genesisName)
	}
	return g, nil
}

// IsUnfinished reports whether a name belongs to a book whose creation is not finished.
func IsUnfinished(ctx context.Context, store objects.Store, name string) (bool, error) {
	text, err := readName(ctx, store, name)
	ledger, errText := juno.ParseHash(text)
	if err != nil || errText != nil { // whoever restores a damaged name reports it
		return false, err
	}
	g, err := Unfinished(ctx, store, ledger)
	return g != nil, err
}

// HasBooks reports whether an archive has a derived book whose creation is finished.
func HasBooks(ctx context.Context, store objects.Store) (bool, error) {
	names, err := Names(ctx, store)
	for _, name := range names {
		if unfinished, err := IsUnfinished(ctx, store, name); err != nil || !unfinished {
			return err == nil, err
		}
	}
	return false, err
}

// hasParts reports whether a round has archived entries of a ledger.
func hasParts(ctx context.Context, store objects.Store, ledger juno.ClusterID) (bool, error) {
	l, err := archivefile.ListWhile(ctx, store, ledger, 0,
		func(*archivefile.Listing, archivefile.Part) bool { return false })
	return err == nil && l.Cut, err
}

// NoteFinished deletes the genesis of a book whose creation is finished, so that a later loss of
// its files does not look like an unfinished creation. It does nothing if the store refuses.
func NoteFinished(ctx context.Context, store objects.Store, ledger juno.ClusterID) {
	_ = tail.In(store, ledger).Folder.Remove(ctx, genesisName)
}
