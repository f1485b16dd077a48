package revocations

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"time"

	"juno"
	"juno/internal/admin/bookroot"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// TrustFor is how long a gateway admits tokens after it has last read the archive's lists. That
// outlasts a restart of the store. So a revocation counts everywhere this long after its upload.
const TrustFor = 30 * time.Second

// ReloadWithin is how long a gateway may take to notice a revocation in its own directory, and to
// end the reads of the token.
const ReloadWithin = 2 * time.Second

var (
	// ErrUnread is wrapped by an error after which a revoked line may still be valid.
	ErrUnread = errors.New("cannot look for tokens that were revoked on another machine")
	// ErrRolledBack is an ErrUnread for a copy that has seen a newer list than its archive has.
	ErrRolledBack = fmt.Errorf("%w: the archive has lost its newest list of tokens. If the "+
		"primary still uses that archive, restart it", ErrUnread)
)

// Archive is the place of a directory's lists.
type Archive struct {
	Store  objects.Store
	Ledger juno.ClusterID
	// Foreign says that Store is not the directory's setting archive. Its lists are never merged,
	// because they may be outdated, and have other numbers.
	Foreign bool
	// Cipher is nil unless the lists contain the token file itself.
	Cipher Cipher
}

// Cipher stores a token file in a list, so that only the directories of a book can read it.
type Cipher interface {
	// Encrypt returns the field Encrypted of a list.
	Encrypt(file File, number uint64) []byte
	// Decrypt returns the token file of a list, or nil.
	Decrypt(list *archivefile.TokenList) []byte
	// Matches reports whether a list has all that Encrypt would store.
	Matches(list *archivefile.TokenList, file File) bool
}

// File is a token file as it is now.
type File struct {
	Tokens []byte
	// Closed says that a book admits nobody, because its file is missing or cannot be used.
	Closed bool
}

// turns has a channel of capacity 1 for the path of each directory, which is full while this
// process exchanges its lists with the archive. Unlike a mutex, it lets a caller give up.
var turns sync.Map

func (d *Directory) lock(ctx context.Context) (unlock func(), _ error) {
	stored, _ := turns.LoadOrStore(filepath.Clean(d.path), make(chan struct{}, 1))
	turn := stored.(chan struct{})
	select {
	case turn <- struct{}{}:
		return func() { <-turn }, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("%w: %w", ErrUnread, ctx.Err())
	}
}

// IsCurrent reports whether the archive has answered that no list follows the last one that the
// directory has seen. That costs much less than the listing of Pull.
func (d *Directory) IsCurrent(ctx context.Context, a Archive) bool {
	has, err := archivefile.HasTokenList(ctx, a.Store, a.Ledger, d.stored().Number+1)
	return err == nil && !has
}

// Pull merges the archive's newest list, as Merge does.
func (d *Directory) Pull(ctx context.Context, a Archive) (revoked []string, _ error) {
	unlock, err := d.lock(ctx)
	if err != nil {
		return nil, err
	}
	defer unlock()
	newest, err := d.newest(ctx, a)
	if err != nil {
		return nil, err
	}
	// A listing cannot tell a ledger without lists from a folder that is not mounted.
	if newest.Number == 0 {
		if _, err := archivefile.HasTokenList(ctx, a.Store, a.Ledger, 1); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrUnread, err)
		}
	}
	if newest.Number < d.stored().Number && copymark.IsSet(vfs.OS{}, d.path) {
		return nil, ErrRolledBack
	}
	return d.mergeFrom(ctx, a, newest)
}

// newest returns the archive's newest list. Its Lines are nil if there is none, or if it cannot be
// read and the directory can do without it.
func (d *Directory) newest(ctx context.Context, a Archive) (*archivefile.TokenList, error) {
	last, err := archivefile.LastTokenList(ctx, a.Store, a.Ledger)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnread, err)
	} else if last == 0 {
		return &archivefile.TokenList{}, nil
	}
	list, err := archivefile.ReadTokenList(ctx, a.Store, a.Ledger, last)
	if err == nil {
		return list, nil
	}
	// The primary of a book adds a new list after one that is damaged or cold, because its
	// promotion has merged the lists of other directories.
	seen, damaged := d.stored().Number, errors.Is(err, archivefile.ErrListDamaged)
	needless := d.book && (damaged || seen == 0) && !copymark.IsSet(vfs.OS{}, d.path)
	if a.Foreign || last <= seen || needless {
		return &archivefile.TokenList{Number: last}, nil
	}
	if damaged && !d.book {
		err = fmt.Errorf("%w. Remove it, and delete the revoked tokens from every token file", err)
	}
	return nil, fmt.Errorf("%w: %w", ErrUnread, err)
}

func (d *Directory) mergeFrom(
	ctx context.Context, a Archive, list *archivefile.TokenList,
) (revoked []string, _ error) {
	// After the end of ctx, the directory may have been closed and replaced.
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnread, err)
	}
	if a.Foreign || list.Lines == nil {
		return nil, nil
	}
	var file []byte
	if a.Cipher != nil {
		file = a.Cipher.Decrypt(list)
	}
	return d.Merge(list, file)
}

// Note remembers the lines of a file of --tokens. Once one of them is missing, Push revokes it.
func (d *Directory) Note(tokens []byte) error {
	lines := bookroot.LineHashes(tokens)
	return d.update(func(r *record) {
		r.Had = union(r.Had, lines)
		r.Deleted = bookroot.Difference(r.Had, lines)
		r.noteNames(tokens)
		r.applyDeferred(tokens)
	})
}

// ApplyInherited applies the revocations of names that a restored copy has inherited to its first
// token file. Note does that too, but a gateway without an archive notes no lines.
func (d *Directory) ApplyInherited(tokens []byte) error {
	return d.update(func(r *record) { r.applyDeferred(tokens) })
}

// Push merges the archive's newest list, and then adds one for the token file that read returns,
// unless that would say the same. The directory must be the primary.
func (d *Directory) Push(ctx context.Context, a Archive, read func() (File, error)) error {
	unlock, err := d.lock(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	for {
		if err := d.push(ctx, a, read); !errors.Is(err, archivefile.ErrListTaken) {
			return err
		}
	}
}

// push makes one attempt to add a list.
func (d *Directory) push(ctx context.Context, a Archive, read func() (File, error)) error {
	newest, err := d.newest(ctx, a)
	if err != nil {
		return err
	}
	if _, err := d.mergeFrom(ctx, a, newest); errors.Is(err, ErrUnread) {
		return err
	}
	file, err := read()
	if err != nil {
		return err
	}
	file.Tokens, _ = d.Filter(file.Tokens)
	r, update := d.read(), d.update
	if a.Foreign {
		r.Number, r.Inherited, update = 0, 0, func(func(*record)) error { return nil }
	}
	// The numbers go on after a rollback of the archive, because a standby ignores a lower one.
	next := d.listOf(r, file)
	next.Number = max(newest.Number, r.Number, r.Inherited) + 1
	stored := func(number uint64) func(*record) {
		return func(r *record) { r.Number, r.Lines, r.Uploading = number, next.Lines, "" }
	}
	if newest.Lines != nil && newest.Number >= r.Number && digest(newest) == digest(next) &&
		(a.Cipher == nil || a.Cipher.Matches(newest, file)) {
		_ = update(stored(newest.Number)) // see below
		return nil
	}
	// The lines count as seen before the upload. If its outcome stays unknown, and one of them is
	// then revoked here, no merge brings it back. A directory that cannot store this, as on a full
	// disk, must still archive its revocations, and does so without the file.
	errSeen := update(func(r *record) {
		r.Lines, r.Uploading = union(r.Lines, next.Lines), digest(next)
	})
	if a.Cipher != nil && errSeen == nil {
		next.Encrypted = a.Cipher.Encrypt(file, next.Number)
	}
	hasTail := !a.Foreign && takeover.IsBound(vfs.OS{}, d.path)
	if err := archivefile.PutTokenList(ctx, a.Store, a.Ledger, next, hasTail); err != nil {
		return err
	}
	// After a failure here, the next merge finds only lines that the directory has seen.
	_ = update(stored(next.Number))
	if a.Cipher == nil {
		return nil
	}
	return errSeen
}

// listOf returns the list for a file without revoked lines. It has no number yet.
func (d *Directory) listOf(r record, file File) *archivefile.TokenList {
	list := &archivefile.TokenList{
		Lines: bookroot.LineHashes(file.Tokens), Complete: d.book, Closed: file.Closed,
	}
	if !d.book {
		list.Revoked = union(r.Revoked, bookroot.Difference(r.Had, list.Lines))
		list.Named = union(r.Named)
	}
	return list
}
