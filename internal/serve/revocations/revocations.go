// Package revocations makes a token that was revoked on the primary of a single-node ledger invalid
// on its standbys and restored copies, each of which reads a token file of its own.
//
// The primary keeps a list of revoked lines in the archive, beside its tail. Every gateway refuses
// the lines that another directory has put on that list. Only the directory that has revoked a line
// takes it off again, when the line returns to its file. The list has only hashes, and can only
// take rights away, so the archive need not be trusted to admit anybody.
//
// The books of a root have their token files in their directories; see package bookarchive.
package revocations

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"sync"

	"juno/datadir"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/controlfile"
	"juno/internal/storage/copymark"
	"juno/internal/storage/tail"
	"juno/internal/storage/takeover"
	"juno/vfs"
)

// FileName is the control file of a ledger's directory that holds its record, as JSON.
const FileName = "tokens.revoked"

// bytesMax bounds a record and a list. It suffices for half a million tokens.
const bytesMax = 64 << 20

// record is what a directory knows of revocations. Each slice has sorted hashes of lines. For
// example, after alice's line was deleted here and bob's on another machine, Own has alice's hash,
// Others has bob's, and Had has both.
type record struct {
	// Number is the newest list that was read or written.
	Number uint64 `json:"number"`
	// Had has every line that the token file is known to have had.
	Had []string `json:"had,omitempty"`
	// Own has the lines that this directory may have put on the list, and Others the rest of it.
	Own    []string `json:"own,omitempty"`
	Others []string `json:"others,omitempty"`
}

// ErrUnread is wrapped by the error of an exchange after which a revoked line may still be valid.
var ErrUnread = errors.New("cannot look for tokens that were revoked on another machine")

// Shared is the revocations of one directory. Filter and Changed may run beside Exchange.
type Shared struct {
	dir *datadir.Directory
	// lists is nil if the directory has no archive.
	lists *lists
	// primary stays true after a standby has taken over, so that a last revocation still counts.
	primary bool
	// record is the present knowledge, and stored is the content of the file.
	record, stored record

	mu sync.Mutex
	// lines has the hashes of the token file.
	lines []string
	// refused is record.Others, and filtered is its value at the last call of Filter.
	refused, filtered []string
}

// Open returns the revocations of a directory.
func Open(dir *datadir.Directory) (*Shared, error) {
	s := &Shared{dir: dir}
	// Without the record, every line on the list counts as revoked by another directory.
	s.record, _ = controlfile.ReadJSON[record](vfs.OS{}, s.path(), bytesMax)
	s.stored, s.refused = s.record, s.record.Others
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil || settings.Archive == "" {
		return s, err
	}
	store, err := archivefile.Open(settings.Archive)
	if err != nil {
		return nil, err
	}
	s.lists = &lists{folder: tail.In(store, dir.Genesis.ID()).Folder}
	return s, nil
}

func (s *Shared) path() string { return filepath.Join(s.dir.Path, FileName) }

// Filter takes the present content of the token file. It returns that without the lines which
// another directory has revoked, and the names of their tokens.
func (s *Shared) Filter(tokens []byte) (_ []byte, revoked []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lines, s.filtered = bookroot.LineHashes(tokens), s.refused
	return bookroot.Revoke(tokens, func(hash string) bool { return has(s.refused, hash) })
}

// Changed reports whether Filter may give another result than at its last call.
func (s *Shared) Changed() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return !slices.Equal(s.refused, s.filtered)
}

// Exchange reads the archive's newest list. A primary also adds the lines that have left its token
// file. Filter must have been called before, and calls of Exchange must not overlap.
func (s *Shared) Exchange(ctx context.Context) error {
	bound, copied := takeover.IsBound(vfs.OS{}, s.dir.Path), copymark.IsSet(vfs.OS{}, s.dir.Path)
	if s.lists == nil || !bound && !copied {
		return nil
	}
	s.primary = s.primary || !copied
	s.mu.Lock()
	lines := s.lines
	s.mu.Unlock()
	s.record.Had = union(s.record.Had, lines)
	err := errListTaken
	for errors.Is(err, errListTaken) && ctx.Err() == nil {
		if err = s.pull(ctx); err == nil && s.primary {
			err = s.push(ctx, lines)
		}
	}
	// After the end of ctx, the directory may have been opened again.
	if ctx.Err() != nil {
		return fmt.Errorf("%w: %w", ErrUnread, ctx.Err())
	}
	return errors.Join(err, s.store())
}

func (s *Shared) pull(ctx context.Context) error {
	if err := s.lists.update(ctx); err != nil {
		return fmt.Errorf("%w: %w", ErrUnread, err)
	}
	r, others := &s.record, without(s.lists.newest, s.record.Own)
	// Only a later list can take a line off. An earlier one is of a new or a rolled-back archive.
	if s.lists.number <= r.Number {
		others = union(others, r.Others)
	}
	r.Number, r.Others = s.lists.number, others
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refused = others
	return nil
}

func (s *Shared) push(ctx context.Context, lines []string) error {
	r := &s.record
	own := without(without(r.Had, lines), r.Others)
	if all := union(own, r.Others); !slices.Equal(all, s.lists.newest) {
		// The lines are recorded first, so that they can be taken off after an upload whose outcome
		// is unknown. A full disk must not delay a revocation, and Exchange reports it.
		r.Own = union(r.Own, own)
		_ = s.store()
		if err := s.lists.add(ctx, all); err != nil {
			return fmt.Errorf("the archive lacks the revoked tokens, so a standby may still admit "+
				"them: %w", err)
		}
	}
	r.Number, r.Own = s.lists.number, own
	return nil
}

func (s *Shared) store() error {
	if reflect.DeepEqual(s.record, s.stored) {
		return nil
	}
	err := controlfile.WriteJSON(vfs.OS{}, s.path(), s.record)
	if err == nil {
		s.stored = s.record
	}
	return err
}

func has(sorted []string, hash string) bool {
	_, found := slices.BinarySearch(sorted, hash)
	return found
}

// union returns the sorted hashes that are in a or in b, or nil if there are none.
func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// without returns the hashes of a that the sorted slice b lacks, or nil if there are none.
func without(a, b []string) (rest []string) {
	for _, hash := range a {
		if !has(b, hash) {
			rest = append(rest, hash)
		}
	}
	return rest
}
